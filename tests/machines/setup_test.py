"""Computers that lack something: what `doctor`, the errors and the window say, and which JDK and address are chosen."""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import unittest
from pathlib import Path
from urllib.request import urlopen

ROOT = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tests" / name) for name in ("compat", "returning")]
from desktop import Desktop  # noqa: E402
from program import TIMEOUT_SECONDS, Program, wait_for  # noqa: E402

JAVA = Path(str(shutil.which("java"))).resolve()
JAVA_VERSION = int(re.findall(r'JAVA_VERSION="(\d+)', (JAVA.parents[1] / "release").read_text())[0])
INSTALLED = Path(os.environ["LOCKSTEP_BINARY"]).resolve().parent / "packaging/lockstep"  # It knows no checkout.
PERSONAL = "张三 private"


class SetupCase(unittest.TestCase):
    def setUp(self):
        self.program = self.enterContext(Program())
        self.folder = self.program.home / PERSONAL
        self.tools = self.folder / "tools"
        self.tools.mkdir(parents=True)
        for name in ("rm", "sleep"):  # The guard of a temporary folder runs them.
            (self.tools / name).symlink_to(shutil.which(name))
        self.program.environment.update(HOME=str(self.folder), LANG="C.UTF-8", LP_NUM_THREADS="1")

    def script(self, path, text):
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(f"#!/bin/sh\n{text}\n")
        path.chmod(0o700)

    def java(self, version, compiler=True, release=True):
        """The real Java under another version. Returns its bin folder."""
        home = self.folder / f"java-{version}-{compiler}"
        for name in ("java", "javac") if compiler else ("java",):
            self.script(home / "bin" / name,
                        f"""[ "$1" = -version ] && echo 'java version "{version}" 2024' >&2 || exec {JAVA} "$@" """)
        if release:
            (home / "release").write_text(f'IMPLEMENTOR="Test"\nJAVA_VERSION="{version}"\n')
        return home / "bin"

    def use_fonts(self, *folders):
        listed = "".join(f"<dir>/usr/share/fonts/{folder}</dir>" for folder in folders)
        (self.folder / "fonts.conf").write_text(f"<fontconfig>{listed}<cachedir>{self.folder}</cachedir></fontconfig>")
        self.program.environment["FONTCONFIG_FILE"] = str(self.folder / "fonts.conf")

    def use_path(self, *folders):
        self.program.environment["PATH"] = ":".join(map(str, [*folders, self.tools]))

    def unpack(self, *names):
        """Lays the program out as a download does, with these of the checkout's folders."""
        top = self.folder / "download"
        top.mkdir()
        self.program.binary = Path(shutil.copy(INSTALLED, top))
        for name in names:
            (top / name).symlink_to(ROOT / name)
        return top

    def doctor(self, code):
        """Returns each check's status, finding and remedies."""
        output = self.program.output("doctor --lang en", code)
        self.assertNotIn("private", output)
        self.assertNotIn(str(self.program.home), output)
        found = re.findall(r"^\[(\w+)\] +([^:]+): (.*)\n((?: +Remedy: .*\n)*)", output, re.MULTILINE)
        for status, name, _, remedies in found:
            self.assertEqual(remedies.count("\n"), status != "OK", name)
        return {name: f"{status} {text} {remedies.strip()}" for status, name, text, remedies in found}


class Doctor(SetupCase):
    def test_a_complete_computer(self):
        self.program.start_display()
        self.program.environment.update(TEMP="/lockstep", TMP="/share")  # Only the names match the data folder's.
        report = self.doctor(0)
        self.assertRegex(report["OpenGL"], r"^OK [34]\.\d.*llvmpipe")
        self.assertIn("OK progress is saved in ~/.local/share/lockstep", report["Data folder"])
        self.assertRegex(report["ZooKeeper"], r"^OK .*version 3\.\d")
        self.assertIn(f"OK your JDK {JAVA_VERSION} compiled", report["Java compiler"])
        self.assertRegex(report["Python"], r"^OK version 3\.\d.* with kazoo 2\.\d")
        self.assertEqual([report[name][:2] for name in ("Course", "Fonts", "Redis")], ["OK"] * 3)
        self.assertEqual(list((self.folder / ".local/share/lockstep").iterdir()), [])

    def test_a_bare_computer(self):
        self.use_path()
        (self.folder / "kazoo.py").write_text("raise ImportError")
        (self.folder / "fonts.conf").write_text("<fontconfig/>")
        self.program.environment.update(PYTHONPATH=str(self.folder), FONTCONFIG_FILE=str(self.folder / "fonts.conf"),
                                        XDG_DATA_HOME=str(self.folder / "kazoo.py"), WAYLAND_DISPLAY="wayland-9")
        report = self.doctor(3)
        for name, expected in {"OpenGL": "PROBLEM .*install xwayland", "Fonts": "PROBLEM .*install fonts-noto-cjk",
                               "Data folder": r"PROBLEM .*\$XDG_DATA_HOME/lockstep.*Remedy: .*XDG_DATA_HOME",
                               "ZooKeeper": "PROBLEM .*install default-jre-headless",
                               "Java compiler": "PROBLEM .*install default-jdk-headless",
                               "Python": "OPTIONAL .*no kazoo.*install python3-kazoo",
                               "Redis": "OPTIONAL .*install redis-tools"}.items():
            self.assertRegex(report[name], expected)
        chinese = self.program.output("doctor --lang zh", 3)
        self.assertIn("[问题] Java 编译器：未找到 JDK\n", chinese)

    def test_a_missing_icon_font(self):
        self.use_path()
        self.use_fonts("opentype/noto")
        self.assertRegex(self.doctor(3)["Fonts"], "PROBLEM no icon font.*install fonts-font-awesome")

    def test_a_server_that_does_not_start_is_quoted_without_personal_paths(self):
        self.script(self.folder / "jdk/bin/java", 'echo "cannot read $0 or $TMPDIR/zoo.cfg"; exit 1')
        self.program.environment.update(JAVA_HOME=str(self.folder / "jdk"), TMPDIR=str(self.tools))
        self.assertIn("cannot read $JAVA_HOME/bin/java or $TMPDIR/zoo.cfg", self.doctor(3)["ZooKeeper"])
        self.program.environment["JAVA_HOME"] = str(self.folder / "absent")
        self.assertIn("unset the environment variable JAVA_HOME", self.doctor(3)["ZooKeeper"])

    def test_errors_point_to_it(self):
        self.use_path()
        for command in ("play L18 --backend live", "play L27 --backend live", "open L18"):
            self.assertIn(f"run `{self.program.binary} doctor`", self.program.run(f"{command} --lang en").stderr)


class Downloads(SetupCase):
    def test_the_program_alone_says_to_unpack_everything(self):
        self.unpack()
        for command in ("", "list", "play L18", "grade --init java"):
            result = self.program.run(f"{command} --lang en")
            self.assertEqual((result.returncode, len(result.stderr.splitlines())), (3, 1), result.stderr)
            self.assertIn("unpack the whole download", result.stderr)
        self.assertIn("unpack the whole download", self.doctor(3)["Course"])
        self.assertIn("Usage", self.program.output("play --help"))

    def test_a_suggested_command_runs_where_the_user_is(self):
        top = self.unpack("assets", "lessons", "recipes")

        def suggested(options):
            return shlex.split(self.program.output(f"grade --init java {options}").split("run: ")[1])

        self.assertEqual(suggested("--lang en --out a&b"),
                         [str(self.program.binary), "grade", "a&b/MyLock.java", "--chapter", "3", "--lang", "en"])
        self.program.environment.update(PATH=str(top), LANG="en_US.UTF-8")
        command = " ".join(suggested(""))
        self.assertEqual("lockstep grade MyLock.java --chapter 3", command)
        self.assertIn(command, (self.program.home / "MyLock.java").read_text(), "the starter suggests another command")
        (top / "bin").mkdir()
        self.program.binary.rename(top / "bin/lockstep")
        (top / "lockstep").symlink_to("bin/lockstep")  # As in the Linux archive.
        self.use_path()
        command = "./lockstep grade --init java --lang en"
        for expected in ("./lockstep grade ", "./lockstep doctor"):
            result = subprocess.run(command.split(), cwd=top, env=self.program.environment, text=True,
                                    stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=TIMEOUT_SECONDS)
            self.assertIn(expected, result.stdout)
            command = result.stdout.split("run: ")[-1] + " --lang en"

    def test_hints_use_the_name_by_which_it_was_started(self):
        (self.program.home / "my {0}").symlink_to(self.program.binary)
        for arguments, hint in (("play L99", "`'./my {0}' list`"), ("check --sede", "'./my {0}' check --help"),
                                ("play --help", "Usage: './my {0}' play "), ("generate man", ".B lockstep play "),
                                ("play --help", "Try: './my {0}' play L18"), ("generate man", "Try: lockstep play")):
            result = subprocess.run(["./my {0}", *arguments.split()], cwd=self.program.home, text=True,
                                    env=self.program.environment, capture_output=True, timeout=TIMEOUT_SECONDS)
            self.assertIn(hint, result.stdout + result.stderr)

    def test_without_opengl_a_message_box_offers_the_page(self):
        page = self.unpack("assets", "lessons") / "lockstep.html"
        page.touch()
        server = self.program.start("-displayfd 1 -extension GLX -nolisten tcp", executable="Xvfb")
        self.program.environment.update(DISPLAY=":" + server.stdout.readline().strip(), __EGL_VENDOR_LIBRARY_DIRS="")
        self.use_path()
        self.script(self.tools / "zenity", 'printf "%s\\n" "$@" > "$HOME/asked"')
        self.script(self.tools / "xdg-open", 'echo "$1" > "$HOME/opened"')
        self.assertIn(f"open {page}", self.program.run("--lang en").stderr)
        self.assertFalse((self.folder / "asked").exists(), "standard error was read, so no box is needed")
        code = subprocess.call([self.program.binary, "--lang", "en"], env=self.program.environment,
                               stderr=subprocess.DEVNULL, timeout=TIMEOUT_SECONDS)
        opened = self.folder / "opened"
        wait_for("the page", lambda: opened.exists() and opened.read_text() == f"{page}\n")
        self.assertEqual(code, 3)
        self.assertRegex((self.folder / "asked").read_text(), r"(?s)--question.*OpenGL 3\.3.*browser version now\?")
        (self.tools / "zenity").rename(self.tools / "xmessage")
        subprocess.call([self.program.binary, "--lang", "zh"], env=self.program.environment,
                        stderr=subprocess.DEVNULL, timeout=TIMEOUT_SECONDS)
        wait_for("xmessage", lambda: "Yes:0" in (self.folder / "asked").read_text())
        wait_for("its text", lambda: "browser version now?" in (self.folder / "asked").read_text())
        self.assertTrue((self.folder / "asked").read_text().isascii(), "xmessage has only Latin letters")

    def test_the_box_names_a_file_that_cannot_be_opened(self):
        self.program.start_display()
        self.use_path()
        asked = self.folder / "asked"
        for tool in ("xmessage", "kdialog", "zenity"):  # Each is preferred to those before it.
            self.script(self.tools / tool, 'echo "$0 $*" > "$HOME/asked"')
            for language in ("en", "zh"):
                asked.write_text("")
                code = subprocess.call([self.program.binary, "open", "no-such-file", "--lang", language],
                                       env=self.program.environment, stderr=subprocess.DEVNULL, timeout=TIMEOUT_SECONDS)
                text = wait_for(tool, asked.read_text)
                self.assertEqual(code, 2)
                self.assertRegex(text, f"{tool} .*no-such-file")
                self.assertNotRegex(text, "doctor|window")

    def test_wayland_without_xwayland(self):
        self.program.environment["WAYLAND_DISPLAY"] = "wayland-9"
        self.assertIn("Install XWayland", self.program.run("--lang en").stderr)


class Compilers(SetupCase):
    def test_a_jdk_after_a_jre_or_an_old_jdk(self):
        self.use_path(self.java("21.0.1", compiler=False), self.java("1.8.0_402"), self.java("17.0.2", release=False))
        self.assertIn("OK your JDK 17 compiled", self.doctor(3)["Java compiler"])

    def test_the_version_that_was_found_is_named(self):
        self.program.output("grade --init java")
        for folder, expected in ((self.java("1.8.0_402"), "JDK 8 was found, but version 11 or newer is needed"),
                                 (self.java("21.0.1", compiler=False), "Java 21 was found, but it has no compiler")):
            self.use_path(folder)
            result = self.program.run("grade MyLock.java --lang en")
            self.assertEqual(result.returncode, 3)
            self.assertIn(expected, result.stderr)

    def test_a_download_uses_its_own_unless_the_user_has_a_newer_one(self):
        runtime = self.unpack("assets", "lessons", "recipes") / "runtime"
        runtime.mkdir()
        (runtime / "java").symlink_to(JAVA.parents[1])
        self.use_path(self.java("1.8.0_402"))
        self.program.environment["JAVA_HOME"] = str(self.java("11.0.2").parent)
        self.assertIn(f"OK the included JDK {JAVA_VERSION} compiled", self.doctor(3)["Java compiler"])
        self.program.environment["JAVA_HOME"] = str(self.tools)
        self.assertIn("JAVA_HOME was ignored", self.doctor(3)["Java compiler"])
        del self.program.environment["JAVA_HOME"]
        self.use_path(self.java("1.8.0_402"), self.java(f"{JAVA_VERSION + 4}.0.1"))
        self.assertIn(f"OK your JDK {JAVA_VERSION + 4} compiled", self.doctor(3)["Java compiler"])

    def test_python_in_a_gbk_locale_and_with_the_socket_pair_of_windows(self):
        (self.program.home / "pair_lock.py").write_text("""
import socket

from kazoo.client import KazooClient

class PairLock:
    def __init__(self, client: KazooClient):
        self.client = client

    def acquire(self):
        self.client.exists("/")
        listener = socket.create_server(("127.0.0.1", 0))
        socket.create_connection(listener.getsockname()).close()
        address = listener.getsockname()
        listener.close()
        print("已连接自己")
        socket.create_connection(address)

    def release(self):
        self.client.delete("/lock")
""", encoding="utf-8")
        self.program.environment["PYTHONIOENCODING"] = "gbk"
        output = self.program.output("grade pair_lock.py --case hand-off --verbose --lang en", 1)
        self.assertRegex(output, r"(?s)已连接自己.*connect only to its test server|connect only to its test.*已连接自己")


class Window(SetupCase):
    def setUp(self):
        super().setUp()
        self.program.start_display()

    def drive(self, *steps):
        script = {"version": 5, "steps": [{"language": "en"}, *steps]}
        (self.program.home / "steps.json").write_text(json.dumps(script))
        self.program.output("drive steps.json")

    def test_a_missing_font_is_named_at_the_start(self):
        for folder, package in (("opentype/noto", "fonts-font-awesome"), ("opentype/font-awesome", "fonts-noto-cjk")):
            self.use_fonts("truetype/dejavu", folder)
            (self.program.home / "steps.json").write_text(json.dumps({"steps": [{"expect_on_screen": package}]}))
            self.program.output("drive steps.json")

    def test_a_missing_server_or_compiler_is_named_before_the_start(self):
        self.use_path(self.java("17.0.2", compiler=False))
        self.drive({"open": "lessons/L27-redis.json"}, {"interactive": 1}, {"click": "top/world"},
                   {"expect_on_screen": "connect/address"}, {"expect_on_screen": "install redis-tools"},
                   {"click": "connect/local"}, {"expect_disabled": "connect/start"}, {"click": "connect/external"},
                   {"key": "escape"}, {"open": "lessons/L26-curator-mutex.json"}, {"click": "top/world"},
                   {"expect_not_on_screen": "connect/address"}, {"expect_enabled": "connect/start"},
                   {"click": "connect/curator"}, {"expect_on_screen": "Java 17 was found, but it has no compiler"},
                   {"expect_disabled": "connect/start"}, {"expect_legible": True})

    def test_a_missing_tool_is_named_before_grading(self):
        self.use_path(self.java("17.0.2", compiler=False))
        (self.folder / "kazoo.py").write_text("raise ImportError")
        self.program.environment["PYTHONPATH"] = str(self.folder)
        self.drive({"interactive": 1}, {"key": "s"}, {"click": "page/9"}, {"click": "grade/naive"},
                   {"wait_until": {"on_screen": "A tool is missing: Java 17 was found", "frames": 100000}},
                   {"click": "grade/path"}, {"key": "ctrl+a"}, {"type": str(ROOT / "recipes/examples/kazoo_lock.py")},
                   {"wait_until": {"on_screen": "install python3-kazoo", "frames": 100000}}, {"expect_legible": True})


class Network(SetupCase):
    """Runs in a network namespace of its own, which has a cable to nowhere. Only the second adapter has a gateway."""

    SETUP = """ip link set lo up && hostname not-in-hosts && ip link add wsl0 type veth peer name wlan0 &&
        ip address add 198.51.100.1/24 dev wsl0 && ip address add 192.0.2.5/24 dev wlan0 &&
        ip link set wsl0 up && ip link set wlan0 up && ip route add default via 192.0.2.1 && exec "$@" """

    def test_doctor_prefers_the_gateway_and_sends_nothing(self):
        self.assertIn("OK 192.0.2.5 (wlan0)", self.doctor(3)["Address for phones"])
        names, values = [line.split() for line in Path("/proc/net/snmp").read_text().splitlines() if line[:4] == "Udp:"]
        self.assertEqual(values[names.index("OutDatagrams")], "0")
        self.assertNotIn("192.0.2.1", Path("/proc/net/arp").read_text(), "the gateway was looked for")

    def test_the_vote_button_names_adapters_and_gives_a_hint_until_a_phone_joins(self):
        with Desktop() as teacher:
            teacher.launch("present L08 --lang en")
            teacher.press("q")
            screen = teacher.see("vote/start")
            rows = sorted((item["y"], name) for name, item in screen.items.items() if name.startswith("vote/address/"))
            self.assertEqual([name[13:] for _, name in rows], ["192.0.2.5", "198.51.100.1", "127.0.0.1"])
            self.assertTrue(screen.shows("wlan0") and screen.shows("wsl0"))
            teacher.press("o")
            screen = teacher.see("vote/code")
            self.assertFalse(screen.shows("No phone has joined"))
            self.assertEqual(teacher.see("No phone has joined").illegible, "")
            urlopen(screen.items["vote/code"]["text"] + "/take", b'{"name": "Ann"}', TIMEOUT_SECONDS).close()
            self.assertFalse(teacher.see("1 joined").shows("No phone has joined"))


if __name__ == "__main__":
    if sys.argv[1:] == ["Network"]:
        # Root needs no user namespace, and cannot have one in a chroot.
        isolated = ["unshare", "-nu" if os.geteuid() == 0 else "-rnu", "sh", "-c", Network.SETUP, "-"]
        if subprocess.run([*isolated, "true"]).returncode != 0:
            print("TEST_SKIPPED: machines/setup/Network needs network namespaces and iproute2")
            sys.exit()
        os.execvp("unshare", [*isolated, sys.executable, "-B", __file__, "-v", "Network"])
    unittest.main()
