"""Measures the browser version in headless Chromium. Usage: bench_web.py NATIVE_BENCH_WEB"""

import subprocess
import sys
import tempfile
import time
from contextlib import closing, contextmanager
from pathlib import Path
from statistics import median

from browser import PAGE, ROOT, LockstepPage

REPEATS = 9
IDLE_SECONDS = 3


@contextmanager
def fresh_browser():
    # Logging requests makes the browser keep a copy of the page, which a user's does not.
    with tempfile.TemporaryDirectory() as folder, closing(LockstepPage(Path(folder), log_requests=False)) as browser:
        # The start of the graphics process is not part of any page.
        browser.evaluate("document.createElement('canvas').getContext('webgl2').getError()")
        yield browser


def times_ms(url, *marks):
    with fresh_browser() as browser:
        browser.driver.get(url)
        return [browser.wait("performance.getEntriesByName(arguments[0])[0]?.startTime", mark) for mark in marks]


def course_characters():
    files = [ROOT / "assets/i18n/zh.json", *ROOT.glob("lessons/**/*.json"), *ROOT.glob("lessons/chapters/*.zh.md")]
    return "".join({one for path in files for one in path.read_text(encoding="utf-8") if not one.isascii()})


def start_rows():
    bare_fonts = f"{PAGE.with_stem('bare_fonts').as_uri()}#{course_characters()}"
    samples = [times_ms(PAGE.as_uri(), "first frame", "ready") + times_ms(bare_fonts, "first frame")
               + times_ms(PAGE.with_stem("bare").as_uri(), "first frame") for _ in range(REPEATS)]
    ours, ready, *others = map(median, zip(*samples))
    for fonts, bare in zip(("the same fonts", "its built-in Latin font"), others):
        yield (f"First frame against bare Dear ImGui with {fonts}",
               f"{ours / bare:.1f}x ({ours:.0f} ms, {bare:.0f} ms)", "3x")
    yield "The whole home page, ready for input", f"{ready:.0f} ms", ""


def simulator_row(native_program):
    with fresh_browser() as browser:
        browser.driver.get(PAGE.with_stem("simulator").as_uri())
        browser.evaluate("loadProgram()")
        samples = [(browser.evaluate("program._events_per_second()"), float(subprocess.check_output([native_program])))
                   for _ in range(REPEATS)]
    web, native = map(median, zip(*samples))
    return "Simulator time against native", f"{native / web:.1f}x ({web:,.0f} and {native:,.0f} events/s)", "3x"


def idle_row():
    with fresh_browser() as page:
        page.load("lesson=L18")
        before = page.wait("!loop.requested && loop.timer === null && loop.frames")
        time.sleep(IDLE_SECONDS)
        return f"Frames in {IDLE_SECONDS} idle seconds", str(page.evaluate("loop.frames") - before), "0"


def main():
    size = ("Size", f"{PAGE.stat().st_size / 1e6:.1f} MB", "12 MB")
    for row in [("Browser version", "Result", "Budget"), ["---"] * 3, size, *start_rows(), simulator_row(sys.argv[1]),
                idle_row()]:
        print("|", " | ".join(row), "|")


if __name__ == "__main__":
    main()
