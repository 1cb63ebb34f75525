"""Uses build-web/lockstep.html in Chromium and compares its results with the desktop program's."""

import base64
import json
import os
import struct
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from browser import PAGE, ROOT, LockstepPage, wait_for

sys.path.append(str(ROOT / "tests/support"))
from course_files import quote  # noqa: E402
from sampling import sample  # noqa: E402

PROGRESS = "lockstep:/browser/.local/share/lockstep/progress.json"


def read_json(path):
    return json.loads(path.read_text(encoding="utf-8"))


class PageCase(unittest.TestCase):
    preferences: dict[str, int] = {}

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.page = LockstepPage(self.folder, preferences=self.preferences)
        self.addCleanup(self.page.close)

    def tearDown(self):
        self.assertEqual(self.page.errors(), [])
        self.assertEqual(set(self.page.requests()), {PAGE.as_uri()})

    def desktop(self, *arguments):
        return subprocess.check_output([os.environ["LOCKSTEP_BINARY"], *arguments], env={"HOME": str(self.folder)})

    def write(self, name, content):
        (self.folder / name).write_text(json.dumps(content), encoding="utf-8")
        return self.folder / name

    def see(self, text):
        self.page.wait("app.shows(arguments[0])", text)

    def open_menu(self):
        if "top/more" not in self.page.items():
            self.page.press("ctrl+h")
        self.page.click("top/more")

    def export_progress(self):
        self.open_menu()
        self.page.click("more/export")
        return json.loads(self.page.take_download("lockstep-progress*.json"))


class Smoke(PageCase):
    def test_a_lesson_runs_as_on_the_desktop(self):
        page = self.page
        page.resize(800, 600)
        page.load()
        self.see("home/picture")  # Without a link, an early first frame leaves it out.
        page.load("lang=zh")
        self.see("home/quick-path")
        self.assertEqual(page.evaluate("app.illegible()"), "")
        page.follow("lesson=L18&route=1&lang=en")
        page.press(*"]]]]", "Enter")
        self.assertEqual(page.fragment(), "lesson=L18&route=2&at=first-write&lang=en")
        page.follow("lesson=L18&step=1")
        page.press("e", "j")
        self.assertEqual(page.take_download("*.jsonl"), self.desktop("play", "L18", "--format", "json"))

    def test_the_home_picture_plays(self):
        page = self.page
        page.load("lang=en")
        for tag in ('meta[name="description"]', 'meta[property="og:description"]'):
            self.assertIn("ZooKeeper", page.evaluate("document.querySelector(arguments[0]).content", tag))
        self.see("home/pause")
        page.click("home/pause", settle=False)
        self.see("home/replay")
        self.see("The stock should be")
        page.click("home/quick-path")
        self.see("path/continue")


class Course(PageCase):
    def click_through_l18(self, language):
        page = self.page
        lesson = read_json(ROOT / "lessons/L18-gc-pause.json")
        page.load(f"lesson=L18&lang={language}")
        self.assertIn(lesson["title"][language], page.driver.title)
        page.press(*"]]]]")
        for number, step in enumerate((step for segment in lesson["segments"] for step in segment["steps"]), 1):
            while "&verdict=" in page.fragment():
                self.assertEqual(page.evaluate("app.illegible()"), "")
                page.click("lesson/next")
            self.assertEqual(page.fragment(), f"lesson=L18&route={number}&at={step}&lang={language}")
            self.assertEqual(page.evaluate("app.illegible()"), "")
            if "lesson/option/1" in page.items():
                page.click("lesson/option/1")
                if "lesson/outcome" not in page.items():
                    self.see("lesson/verdict")
                    while f"&at={step}&lang=" not in page.fragment():  # The answer may have played through steps.
                        page.click("lesson/back")
            if "slider/1" in page.items():
                page.click("slider/1")
                page.click("lesson/next")  # "Do it for me", because the second slider has not been moved.
                self.see("lesson/conclusion")
            page.click("lesson/next")
        self.see("comparison/left*60")
        self.see("comparison/right*40")
        page.load()
        self.assertIn("finished", self.export_progress()["lessons"]["L18"])

    def test_the_reduced_motion_setting_shows_stills(self):
        page = self.page
        for setting, flies in (("no-preference", True), ("reduce", False)):
            page.send("Emulation.setEmulatedMedia", features=[{"name": "prefers-reduced-motion", "value": setting}])
            page.load("lesson=L18&route=6&lang=en")
            page.evaluate("""(window.flew = false, (function watch() {
                flew ||= 'message/B' in app.items(); requestAnimationFrame(watch); })())""")
            page.press("shift+p")
            self.assertEqual(page.evaluate("flew"), flies)

    def test_l18_in_english(self):
        self.click_through_l18("en")

    def test_l18_in_chinese(self):
        self.click_through_l18("zh")

    def visit_chapters_drills_cards_and_challenges(self, language):
        page = self.page
        page.load(f"lang={language}")
        page.click("home/quick-path")
        self.see("path/continue")
        page.press("o")
        page.click("drill/D01")
        self.see("drill/read/threads")
        page.press("i")
        page.click("interview/mock")
        page.press("Enter")
        self.assertEqual(page.evaluate("app.illegible()"), "")
        page.click("mock/round")
        page.click("review/no-bug")
        self.assertEqual(page.evaluate("app.illegible()"), "")
        page.follow("lesson=C01")
        page.press(*"]]]3")
        page.click("move/0")
        page.click("move/0")
        self.see("challenge/next")

    def test_activities_in_english(self):
        self.visit_chapters_drills_cards_and_challenges("en")

    def test_activities_in_chinese(self):
        self.visit_chapters_drills_cards_and_challenges("zh")

    def test_nothing_waits_for_reading_ahead(self):
        page = self.page
        page.send("Page.addScriptToEvaluateOnNewDocument", source="""{
            const later = setTimeout;
            setTimeout = (task, ...rest) => (task.name === "readAhead" ? 0 : later(task, ...rest));
        }""")

        def check_complete(fragment):
            page.load(fragment)
            first = page.items()
            self.assertTrue(page.evaluate("app.readAhead()"), "all of the course was read at the start")
            page.evaluate("(() => { while (app.readAhead()); requestFrame(); })()")
            page.settle()
            self.assertEqual(page.items(), first)

        check_complete("lang=en")
        answer = {"day": "2020-01-01", "right": True}
        page.evaluate("localStorage.setItem(arguments[0], arguments[1])", PROGRESS, json.dumps({
            "lockstep_progress": 1, "lessons": {"L18": {"parts": 99, "turn": 1, "finished": "2020-01-01"}},
            "challenges": {}, "interview": {"version": 0},
            "cards": {"Q29": {"2020-01-01": "little"}}, "reviews": {"R01": {"line": answer, "fix": answer}}}))
        check_complete("lang=en")
        page.load("lang=en")
        page.press("End")
        self.assertRegex(page.items()["home/interview"]["text"], r"\d questions? today")
        check_complete("lesson=L18&route=2&lang=en")
        page.load("lang=en")
        page.press("o")
        self.see("drill/D01")

    def test_starts_without_workers(self):
        self.page.send("Page.addScriptToEvaluateOnNewDocument", source="Worker = undefined")
        self.page.load("lang=en")
        self.see("home/continue")

    def test_presenter_and_notes(self):
        page = self.page
        page.load("lesson=L18&lang=en")
        page.press("F5")
        page.wait("document.fullscreenElement !== null")
        page.press("n")
        page.wait("new Set(notesWindow?.document.querySelector('canvas').getContext('2d')"
                  ".getImageData(0, 0, 400, 400).data).size > 20")
        page.press("n", "F5")
        self.see("top/home")

    def test_presenter_overview(self):
        page = self.page
        page.load("lesson=L08&lang=en")
        page.press("F5")
        page.click("presenter/overview")
        self.see("overview/step/3")
        self.assertFalse(page.shows(quote("L08/steps/all-wake/headline")))
        page.click("overview/step/3")
        self.see(quote("L08/steps/all-wake/headline"))
        page.press("g", "ArrowDown", "Enter")
        self.see("Lesson step 4 of")

    def test_links(self):
        page = self.page
        link = "lesson=L18&variant=no-check&step=3&at=a-paused&lang=en"
        page.load(link)
        for bad in ("lesson=L99", "lesson=L18&step=0", "lesson=L18&step=2x", "lesson=L18&variant=nope",
                    "lesson=L18&at=nowhere", "lang=fr", "step=2", "lesson=%zz"):
            page.follow(bad)
            self.assertIn(bad.split("=")[-1], page.banner())
            self.assertEqual(page.fragment(), link)
        page.follow("lesson=L03")
        self.assertEqual((page.banner(), page.fragment()), ("", "lesson=L03&route=1&at=shop&lang=en"))
        page.follow("lesson=L18&route=7")
        self.see("resource/db*60")
        page.click("top/world")
        self.see("need the desktop app")


class Traces(PageCase):
    def test_every_lesson_matches_the_desktop(self):
        self.page.resize(800, 600)
        self.page.load("lesson=L01&lang=en")
        for path in sample(sorted(ROOT.glob("lessons/L*.json")), 8):
            with self.subTest(path.name):
                self.page.follow(f"lesson={read_json(path)['id']}&step=1")
                self.page.press("e", "j")
                self.assertEqual(self.page.take_download("*.jsonl"), self.desktop("play", path, "--format", "json"))


class Files(PageCase):
    def test_the_revision_sheet_of_the_whole_course_prints_on_at_most_four_pages(self):
        page = self.page
        lessons = {f"L{number:02}": {"parts": 1, "turn": number, "finished": "2026-01-10"} for number in range(1, 52)}
        progress = {"lockstep_progress": 1, "lessons": lessons, "challenges": {},
                    "cards": {card: {"2026-01-10": "little"} for card in ("Q17", "Q29", "Q34", "Q78")},
                    "interview": {"version": 0}}
        page.load()
        page.evaluate("localStorage.setItem(arguments[0], arguments[1])", PROGRESS, json.dumps(progress))
        for language in ("en", "zh"):
            page.load(f"lang={language}")
            self.open_menu()
            page.click("more/revision")
            sheet = page.take_download("lockstep-revision*.html")
            page.go("data:text/html;base64," + base64.b64encode(sheet).decode())
            self.assertGreaterEqual(page.evaluate("document.querySelectorAll('h2').length"), 5)
            for width, height in ((8.27, 11.69), (8.5, 11)):  # A4 and Letter
                pdf = base64.b64decode(page.send("Page.printToPDF", paperWidth=width, paperHeight=height)["data"])
                self.assertIn(pdf.count(b"/Type /Page\n"), (3, 4), (language, height))

    def test_the_plans_address_opens_it(self):
        self.page.load("page=interview&item=mock&lang=en")
        self.see("mock/minutes/20")

    def test_downloads_and_drops(self):
        page = self.page
        page.load("lesson=L18&step=3&lang=en")
        page.press("e", "p")
        self.assertEqual(struct.unpack(">x3s12xII", page.take_download("*.png")[:24]), (b"PNG", 1920, 1200))
        page.press("m")
        self.assertEqual(page.take_download("*.mmd"), self.desktop(*"play L18 --format mermaid --lang en".split()))
        self.see("need the desktop app")
        page.press("Escape")
        page.drop(self.write("broken.json", {"clients": 7}))
        self.see("broken.json")
        page.drop(self.write("场景.json", {"clients": [{"id": "Q"}]}))
        self.see("client/Q")
        page.follow("page=homework")
        page.choose("homework/open", self.write("chosen.json", {"clients": [{"id": "R"}]}))
        self.see("client/R")

    def test_a_file_that_a_reload_would_close_says_so(self):
        page = self.page
        page.load("lang=en")
        large = self.folder / "large.json"
        large.write_text(json.dumps({"clients": [{"id": "Q"}]}) + " " * 2 * 2 ** 20, encoding="utf-8")
        page.drop(large)
        self.see("client/Q")
        self.assertIn("large.json must be opened again after a reload", page.banner())
        page.drop(self.write("small.json", {"clients": [{"id": "R"}]}))
        self.see("client/R")
        self.assertEqual(page.banner(), "")

    def test_a_second_tab_changes_the_plan_that_the_first_has_saved(self):
        page = self.page
        page.load("page=interview&item=plan&lang=en")
        page.click("interview/in/7")
        first = page.driver.current_window_handle
        page.driver.switch_to.new_window("tab")
        page.resize(1366, 768)
        page.load("page=interview&item=plan&lang=en")
        page.click("interview/later")
        page.click("interview/later")
        saved = json.loads(page.evaluate("localStorage[arguments[0]]", PROGRESS))["interview"]
        page.driver.switch_to.window(first)
        page.wait("JSON.parse(storedFiles.get(arguments[0])).interview.version === 3", PROGRESS.partition(":")[2])
        page.click("interview/minutes/30")
        self.assertEqual(json.loads(page.evaluate("localStorage[arguments[0]]", PROGRESS))["interview"],
                         {"version": 4, "day": saved["day"], "minutes": 30})

    def test_sandbox_files_survive_a_reload(self):
        page = self.page
        page.load("lang=en")
        page.click("area/sandbox", settle=False)
        page.wait("app.screen().includes('tab/more')")
        page.click("transport/play")
        page.click("tab/more")
        page.click("sandbox/add-client")
        page.press("ctrl+s")
        page.press(*"mine", "Enter")
        page.load()
        page.click("area/sandbox")
        page.click("sandbox/open")
        page.press(*"mine", "Enter")
        self.see("client/C")

    def test_progress_moves_both_ways_and_survives_full_storage(self):
        page = self.page
        page.load("lesson=L18&lang=en")
        page.evaluate("(() => { for (let size = 2 ** 23; size >= 1; size /= 2) "
                      "try { localStorage[size] = 'x'.repeat(size); } catch {} })()")
        page.press(*"]]]]", "Enter")
        self.assertIn("storage is full", page.banner())
        page.press("Escape")
        progress = self.export_progress()
        self.desktop("progress", "--import", self.write("web.json", {**progress, "challenges": {"C01": 3}}))
        self.desktop("progress", "--export", self.folder / "desktop.json")
        page.evaluate("localStorage.clear()")
        page.wait("!app.status().unsaved && !loop.requested")  # The warning goes, which moves the buttons.
        self.open_menu()
        page.choose("more/import", self.folder / "desktop.json")
        wait_for(lambda: "C01" in page.evaluate("localStorage[arguments[0]] ?? ''", PROGRESS), "the import")
        page.load()
        restored = self.export_progress()
        self.assertEqual((list(restored["lessons"]), restored["challenges"]), (["L18"], {"C01": 3}))


class BlockedStorage(PageCase):
    preferences = {"profile.default_content_setting_values.cookies": 2}

    def test_is_reported_and_progress_can_be_exported(self):
        self.page.load("lesson=L18&lang=en")
        self.assertIn("storage is blocked", self.page.banner())
        self.page.press("Escape", *"]]]]", "Enter")
        self.assertIn("L18", self.export_progress()["lessons"])


class Input(PageCase):
    def test_input_method_and_clipboard(self):
        page = self.page
        page.load("lesson=L18&lang=zh")
        page.press("/")
        page.send("Input.imeSetComposition", text="xiongmao", selectionStart=8, selectionEnd=8)
        page.send("Input.insertText", text="熊猫")
        page.settle()
        self.assertEqual(page.items()["search/field"]["text"], "熊猫")
        self.assertEqual(page.evaluate("app.illegible()"), "")
        page.press("meta+a", "ctrl+c", "End")
        page.press("ctrl+v")
        self.see("search/field*熊猫熊猫")

    def test_characters_beyond_the_course_use_the_fonts_of_the_device(self):
        page = self.page
        page.load("lesson=L18&lang=zh")
        page.press("/")
        page.send("Input.insertText", text="喆鎖ロック락Ж")
        page.settle()
        self.assertEqual(page.evaluate("app.illegible()"), "")
        page.send("Input.insertText", text="\u0378")  # not assigned in Unicode
        page.settle()
        self.assertIn("\u0378", page.evaluate("app.illegible()"))

    def test_scale_licenses_and_idling(self):
        page = self.page
        page.load("lang=en")
        page.resize(1000, 600, 2)
        page.wait("canvas.width === 2000 && canvas.height === 1200 && !loop.requested")
        self.open_menu()
        page.click("more/licenses")
        self.assertIn("SIL OPEN FONT LICENSE", page.evaluate("licenses.open && licenses.textContent.toUpperCase()"))
        page.wait("!loop.requested && loop.timer === null")
        self.assertLess(PAGE.stat().st_size, 12_000_000)


class Explorer(PageCase):
    def test_counterexample_and_memory_limit(self):
        page = self.page
        page.resize(1000, 700)
        page.load("lesson=L18&variant=no-check&lang=en")
        page.press("F9")
        page.click("explore/start")
        self.see("violated")
        clients = [{"id": name, "session_timeout_ms": 4000 + 100 * number} for number, name in enumerate("QRSTUVWX")]
        page.drop(self.write("large.json", {"clients": clients, "faults": {"pause": 2, "crash": 2, "cut": 2}}))
        self.see("client/Q")
        page.press("F9")
        page.click("explore/start", settle=False)
        page.click("top/language", settle=False)
        page.wait("chinese")
        # Software rendering would take most of each frame. A narrower page would look for the book.
        page.resize(640, 60)
        # Filling the memory takes minutes of CPU time, and this test runs at a low priority.
        wait_for(lambda: not page.evaluate("loop.requested"), "the search to end", seconds=800)
        page.resize(1000, 700)
        self.see("最多使用 512 MiB")


if __name__ == "__main__":
    unittest.main()
