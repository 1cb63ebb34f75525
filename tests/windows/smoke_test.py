"""The zip is complete, and plays L18 on its own Java runtime and ZooKeeper. Needs no Linux build."""

import json
import re
import struct
import subprocess
import zipfile

from wine import ROOT, ZIP, WindowsCase, main

# Part of Windows 10 itself. Wine also has Visual C++'s runtime, so it would not show that the zip lacks it.
SYSTEM_DLLS = re.compile(
    r"(api-ms-win-.*|advapi32|bcrypt|comctl32|comdlg32|dwmapi|dwrite|gdi32|imm32|iphlpapi|kernel32|msimg32|msvcrt"
    r"|mswsock|ntdll|ole32|oleaut32|pdh|powrprof|psapi|secur32|shell32|shlwapi|user32|userenv|usp10|version|winhttp"
    r"|winmm|ws2_32|wsock32)\.dll")


def imports(binary):
    headers = subprocess.check_output(["x86_64-w64-mingw32-objdump", "--private-headers", binary], text=True)
    return {name.lower() for name in re.findall(r"DLL Name: (\S+)", headers)}


class Smoke(WindowsCase):
    def test_contents(self):
        self.assertLess(ZIP.stat().st_size, 100_000_000)
        with zipfile.ZipFile(ZIP) as archive:
            names = archive.namelist()
        self.assertEqual(len(names), len({name.lower() for name in names}), "names differ only in case")
        self.assertEqual([], [name for name in names if re.search(r'[<>:"\\|?*]', name)])
        for name in ("LICENSE", "lockstep.html", "docs/windows.md", "recipes/examples/FairLock.java",
                     "runtime/licenses/README.txt", "runtime/java/legal/java.base/LICENSE",
                     "runtime/fonts/NotoSansCJK-Regular.ttc", "runtime/fonts/FontAwesome.otf",
                     "runtime/fonts/LICENSE-fonts-font-awesome.txt"):
            self.assertTrue((self.installed.top / name).is_file(), name)

    def test_needs_only_dlls_of_windows(self):
        java = list((self.installed.top / "runtime/java/bin").rglob("*.*"))
        bundled = {file.name.lower() for file in java}
        needed = imports(self.installed.top / "lockstep.exe").union(*(imports(file) - bundled for file in java))
        self.assertIn("kernel32.dll", needed)
        self.assertEqual([], [name for name in needed if not SYSTEM_DLLS.fullmatch(name)])

    def test_icon_and_version(self):
        resources = subprocess.check_output(["x86_64-w64-mingw32-windres", "-O", "rc", "-i",
                                             self.installed.top / "lockstep.exe"], text=True)
        self.assertTrue(re.search(r'"GLFW_ICON" (ICON|14) ', resources), "no icon")
        self.assertIn(f'"ProductVersion", "{ZIP.name.split("-")[1]}"', resources)

    def test_doctor_compiles_java_without_a_jdk_and_names_an_old_windows(self):
        self.report_windows_10(build=18363)  # version 1909
        report = self.windows("doctor", "--lang", "en", code=3).decode()
        self.assertRegex(report, r"the included JDK \d+ compiled")
        self.assertRegex(report, r"\[PROBLEM\] +System: .*version 2004.*\n +Remedy: update Windows")

    def test_png_export(self):
        self.windows("draw", "L18", "--at", "8.5s", "--size", "960x540", "--lang", "zh", "--out", "舞台 图.png")
        picture = (self.folder / "舞台 图.png").read_bytes()
        self.assertEqual((b"\x89PNG\r\n\x1a\n", 960, 540), struct.unpack(">8s8xII", picture[:24]))
        self.assertGreater(len(picture), 20_000, "the picture is almost empty")

    def test_gc_pause_live(self):
        self.assertIn(b"L18: passed", self.windows("check", "L18", "--backend", "live", "--lang", "en"))

    def test_gc_pause_route_live_in_the_window(self):
        steps = json.loads((ROOT / "tests/gui/drives/live_lesson.json").read_text(encoding="utf-8"))["steps"]
        self.windows("drive", self.script(*steps), "--lang", "en")


if __name__ == "__main__":
    main()
