"""Reduces the Windows JDK from fetch_jdk to what the ZooKeeper server and `grade` need."""

import re
import subprocess
from pathlib import Path

from java_modules import JAVA_MODULES, UNUSED_JAVA_FILES

# Windows 10 has the Universal C runtime. It lacks vcruntime140.dll and vcruntime140_1.dll, which are in java.base.
UNUSED_FILES = ("/java.desktop/lib/*.dll,/java.base/lib/api-ms-*,/java.base/lib/ucrtbase.dll,"
                "/java.base/lib/msvcp140.dll,/java.base/lib/jvm.lib,/*/bin/javaw.exe,/*/bin/k*.exe")
UTF8_SETTINGS = (b'<asmv3:windowsSettings><activeCodePage xmlns="http://schemas.microsoft.com/SMI/2019/WindowsSettings"'
                 b">UTF-8</activeCodePage></asmv3:windowsSettings>")


def use_utf8_code_page(launcher: Path) -> None:
    """Java cannot start from a folder whose name is outside its code page, such as Chinese on an English Windows.

    The manifest's display settings, which a server does not need, make room for the code page, so no offset changes.
    """
    program = launcher.read_bytes()
    settings = re.search(rb"<asmv3:windowsSettings.*?</asmv3:windowsSettings>", program, re.DOTALL)
    if settings is None or len(settings[0]) < len(UTF8_SETTINGS):
        raise SystemExit(f"{launcher}: its manifest has no room for the UTF-8 code page")
    launcher.write_bytes(program.replace(settings[0], UTF8_SETTINGS.ljust(len(settings[0]))))


def make_runtime(jdk: Path, folder: Path) -> None:
    # The zip compresses better than jlink does, and uncompressed classes load faster.
    subprocess.run([jdk / "host/lib/jvm/bin/jlink", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC",
                    "--module-path", jdk / "win-64/Library/lib/jvm/jmods", "--add-modules", JAVA_MODULES,
                    "--strip-java-debug-attributes", "--no-header-files", "--no-man-pages",
                    f"--exclude-files={UNUSED_FILES},{UNUSED_JAVA_FILES}", "--output", folder], check=True)
    use_utf8_code_page(folder / "bin/java.exe")
