"""The browser version as a web page: addresses, history, touch and the text version, in Chromium and Firefox."""

import base64
import functools
import json
import os
import re
import shutil
import subprocess
import tempfile
import threading
import unittest
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from browser import MISSING_WORKER, PAGE, ROOT, LockstepPage, wait_for
from firefox import FirefoxPage

PHONE = (390, 664)
TABLET = (768, 1024)
# The width of a wide button's label, from a screenshot and the button's center. The fill is the color above the label.
LABEL_WIDTH = """(async (png, center) => {
  const image = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (letter) => letter.charCodeAt(0))]));
  const context = new OffscreenCanvas(innerWidth, innerHeight).getContext("2d");
  context.drawImage(image, 0, 0, innerWidth, innerHeight);
  const row = (dy) => new Uint32Array(context.getImageData(center.x - 100, center.y + dy, 200, 1).data.buffer);
  const fill = row(-15)[0];
  const isInk = (color) => color !== fill;
  return row(0).findLastIndex(isInk) - row(0).findIndex(isInk);
})(...arguments)"""


def scenario_fragment(text):
    return "sandbox=" + base64.urlsafe_b64encode(text.encode()).decode().rstrip("=")


def scenario_in(link):
    return json.loads(base64.urlsafe_b64decode(re.search(r"sandbox=([\w-]+)", link)[1] + "=="))


class QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *_):
        pass


class Navigation:
    """The tests for both browsers."""

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.page = self.browser(self.folder)
        self.addCleanup(self.page.close)
        self.page.resize(1100, 700)

    def tearDown(self):
        self.assertEqual([error for error in self.page.errors()
                          if "book/" not in error and MISSING_WORKER not in error], [])

    def expect(self, fragment, item):
        self.assertEqual((self.page.fragment(), self.page.banner()), (fragment, ""))
        self.assertTrue(self.page.shows(item), f"{item} is not shown at {fragment}")

    def test_back_and_forward_visit_each_page_once(self):
        page = self.page
        page.load("lang=en")
        page.click("home/quick-path")
        page.click("path/L03")
        page.press(*"]]]]")
        page.click("lesson/next")
        page.press("o")
        page.click("drill/D01")
        visits = [("", "home/continue"), ("page=overview&item=00-quick-path&lang=en", "path/L03"),
                  ("lesson=L03&route=2&at=both-read&lang=en", "client/A"), ("page=drills&lang=en", "drill/D02"),
                  ("page=drills&item=D01&lang=en", "drill/all")]
        for visit in reversed(visits[:-1]):
            page.traverse(-1)
            self.expect(*visit)
        for visit in visits[1:]:
            page.traverse(1)
            self.expect(*visit)
        page.press("l")
        page.traverse(-1)
        self.expect("page=drills&lang=zh", "drill/D02")
        page.press("ctrl+f")
        page.traverse(-1)
        self.expect("lesson=L03&route=2&at=both-read&lang=zh", "client/A")
        self.assertFalse(page.shows("search/field"))

    def test_every_page_has_an_address(self):
        page = self.page
        page.load("page=nothing&lang=en")
        names = page.banner().split(": ")[-1].split(", ")
        self.assertLessEqual({"home", "chapter", "interview", "drills", "notes", "glossary", "example"}, set(names))
        example = min(path.name for path in (ROOT / "recipes/examples").glob("*.java"))
        items = {"chapter": "06-fencing", "overview": "04-races", "checkpoint": "06-fencing", "example": example}
        without_close_button = {"overview": "Race conditions", "lecture": "teach/new"}
        titles = set()
        for name in names:
            item = items.get(name)
            link = f"page={name}" + (f"&item={item}" if item else "")
            page.follow(link)
            if name == "home":
                self.expect("", "home/continue")
            else:
                self.expect(f"{link}&lang=en", without_close_button.get(name, "page/close"))
            titles.add(page.evaluate("document.title"))
        self.assertEqual(len(titles), len(names))
        for link, item in (("page=glossary&item=acl&lang=zh", "ACL"),
                           ("page=checkpoint&item=03-fair-lock&lang=en", "Question 1 of"),
                           ("page=reviews&item=R03&lang=en", "review/all"), ("moment=Q29&lang=en", "client/A")):
            page.follow(link)
            page.reload()
            self.expect(link, item)
        for bad in ("page=chapter&item=99-none", "page=drills&item=D99", "page=example&item=../x", "moment=Q999",
                    "page=checkpoint&item=99-none", "page=reviews&item=R99"):
            page.follow(bad)
            self.assertIn(bad.split("=")[-1], page.banner())
            self.assertEqual(page.fragment(), "moment=Q29&lang=en")
        page.follow("utm_source=mail&lesson=l18&step=3&fbclid=1")
        self.expect("lesson=L18&step=3&at=a-paused&lang=en", "client/A")

    def test_a_reload_stays_in_the_users_own_lessons(self):
        page = self.page
        lesson = json.loads((ROOT / "lessons/L18-gc-pause.json").read_text(encoding="utf-8"))
        path = self.folder / "我的 课&1.json"
        path.write_text(json.dumps({**lesson, "title": {"en": "Uploaded", "zh": "上传"}}), encoding="utf-8")
        page.load("lang=en")
        page.upload(path)
        page.wait("document.title.includes('Uploaded')")
        page.press(*"]]]]")
        page.click("lesson/next")
        link = page.fragment()
        self.assertRegex(link, "^file=.*&route=2&")
        page.reload()
        self.expect(link, "Uploaded")

        page.press("ctrl+s")
        page.follow("lesson=m01")
        page.reload()
        self.expect("lesson=M01&step=1&at=start&lang=en", "client/A")
        page.follow("file=/Downloads/other.json")
        self.assertIn("other.json is not stored in this browser", page.banner())

        source = base64.urlsafe_b64encode(path.read_bytes()).decode().rstrip("=")
        link = f"source={source}&route=3&at=a-paused&lang=en"
        page.follow(link)
        page.reload()
        self.expect(link, "Uploaded")

    def test_a_scenario_is_shared_as_a_link(self):
        page = self.page
        page.load(scenario_fragment('{"name": "库存", "clients": [{"id": "Q"}]}') + "&lang=en")
        self.assertTrue(page.shows("client/Q"))
        page.click("free/add")
        page.evaluate("copyText = (text) => { window.copied = text; }, null")
        page.click("free/more")
        page.click("menu/link")
        shared = scenario_in(page.evaluate("window.copied"))
        self.assertEqual((shared["name"], len(shared["clients"])), ("库存", 2))
        self.assertEqual(scenario_in(page.fragment()), shared)

        for bad, message in ((scenario_fragment('{"clients": 7}'), "/clients"),
                             (scenario_fragment('{"clients": [{"id": "Q"}, {"id": "Q"}]}'), "/clients/1"),
                             (scenario_fragment('{"clients": [{"id"'), "incomplete"), ("sandbox=!", "incomplete"),
                             (scenario_fragment('{"beats": []}'), "a lesson"), (scenario_fragment("[]"), "sandbox")):
            page.follow(bad)
            self.assertIn(message, page.banner())
            self.assertEqual(scenario_in(page.fragment()), shared)
        page.follow(scenario_fragment('{"clients": [{"id": "R"}]}'))
        self.assertFalse(page.shows("client/R"))
        page.click("dialog/discard")
        page.reload()
        self.assertTrue(page.shows("client/R"))

    def test_a_swipe_scrolls_and_only_a_tap_opens_a_figure(self):
        page = self.page
        page.resize(*TABLET, touch=True)
        page.load("page=chapter&item=00-quick-path&lang=en")
        page.tap("path/summary")
        while page.items().get("figure/1", {"y": 1})["y"] > 0.6:
            page.swipe({"x": 300, "y": 800}, 0, -150)
        before = page.position("figure/1")
        page.swipe(before, 0, -60)
        self.assertAlmostEqual(page.position("figure/1")["y"], before["y"] - 60, delta=2)
        page.swipe(page.position("figure/1"), 120, 0)
        self.expect("page=chapter&item=00-quick-path&lang=en", "figure/1")
        page.tap("figure/1")
        self.assertRegex(page.fragment(), "^lesson=")

    def test_the_narration_is_below_the_stage_in_portrait(self):
        page = self.page
        page.load("lesson=L18&route=5&lang=en")
        for size in (TABLET, PHONE):
            page.resize(*size, touch=True)
            page.wait("canvas.width === arguments[0] && !loop.requested", size[0])
            for _ in ("en", "zh"):
                self.assertGreater(page.position("lesson/back")["y"], page.position("resource/db")["y"])
                self.assertLess(page.position("lesson/back")["x"], size[0] / 4)
                self.assertEqual(page.evaluate("app.illegible()"), "")
                page.tap("top/language")

    def test_the_text_version_is_offered(self):
        page = self.page
        site = self.folder / "site"
        site.mkdir()
        shutil.copy(PAGE, site)
        server = self.enterContext(
            ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(QuietHandler, directory=site)))
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        folders = [site.as_uri(), f"http://127.0.0.1:{server.server_port}"]

        page.resize(*PHONE, touch=True)
        for folder in folders:
            page.load("lesson=L18&lang=en", f"{folder}/lockstep.html")
            self.assertEqual(page.evaluate("findBook().then(() => canvas.offsetTop)"), 0)
            page.press("Tab", "Enter")
            self.assertIn("lockstep book --out book", wait_for(page.banner, "the message"))

        self.publish_book(site / "book")
        for folder in folders:
            page.load("lesson=L18&lang=en", f"{folder}/lockstep.html")
            page.wait("canvas.offsetTop > 0 && canvas.height === canvas.clientHeight && !loop.requested")
            page.tap("top/language")
            self.assertEqual(page.evaluate("offerLink.href"), f"{folder}/book/zh/lessons/L18.html#at-start")
            for link, target in (("page=chapter&item=06-fencing", "chapters/06-fencing"), ("page=interview", "cards"),
                                 ("page=glossary", "glossary"), ("moment=error/no-node", "errors/no-node"),
                                 ("lesson=C01", "index")):
                page.follow(link)
                self.assertEqual(page.evaluate("offerLink.href"), f"{folder}/book/zh/{target}.html")
                self.assertTrue((site / f"book/zh/{target}.html").exists())
            page.touch([{"x": 40, "y": 22}])
            wait_for(lambda: page.url() == f"{folder}/book/zh/index.html", "the book")

        page.load("lang=en", f"{folders[1]}/lockstep.html")
        page.wait("canvas.offsetTop > 0")
        page.evaluate("offer.querySelector('button').click()")
        page.load("lesson=L18&lang=en", f"{folders[1]}/lockstep.html")
        self.assertEqual(page.evaluate("findBook().then(placeOffer).then(() => canvas.offsetTop)"), 0)

    def publish_book(self, folder):
        subprocess.run([os.environ["LOCKSTEP_BINARY"], "book", "--out", folder], check=True, capture_output=True,
                       env={"HOME": str(self.folder)})


class Chromium(Navigation, unittest.TestCase):
    browser = LockstepPage

    def test_a_fast_swipe_scrolls_on(self):
        page = self.page
        page.resize(*TABLET, touch=True)
        page.load("lang=en")
        page.resize(*PHONE, touch=True)
        page.wait("canvas.width === arguments[0] && !loop.requested", PHONE[0])
        self.assertFalse(page.shows("home/01-why-locks"))
        page.touch([{"x": 200, "y": 500 - 40 * step} for step in range(4)], rest_s=0)
        page.wait("app.shows('home/07-idempotency') && fling === null")

    def test_a_touch_screen_has_no_shortcuts_on_its_buttons(self):
        page = self.page
        widths = []
        for touch in False, True:
            page.resize(*PHONE, touch=touch)
            page.load("lesson=L18&route=1&lang=en")
            png = base64.b64encode(page.screenshot()).decode()
            widths.append(page.evaluate(LABEL_WIDTH, png, page.position("lesson/next")))
        self.assertTrue(20 < widths[1] < widths[0] - 20, widths)

    def test_back_returns_to_a_checkpoint_and_its_result_fits_a_phone(self):
        page = self.page
        page.load("page=checkpoint&item=03-fair-lock&lang=en")
        while "checkpoint/retry" not in page.items():
            page.press("ctrl+Enter", "r")  # "I don't know", and the run that explains the answer.
            self.assertTrue(page.shows("Back to: Checkpoint"))
            page.traverse(-1)
            if "checkpoint/next" in page.items():
                page.press("Enter")
        page.resize(360, 640, touch=True)
        page.load("page=overview&item=03-fair-lock&lang=en")
        page.evaluate("input.press('end'), requestFrame()")
        page.wait("app.shows('Best score') && !loop.requested")
        self.assertEqual(page.evaluate("app.illegible()"), "")

    def test_screen_readers_get_the_offer_first(self):
        self.page.load("lesson=L18&lang=en")
        nodes = self.page.send("Accessibility.getFullAXTree")["nodes"]
        names = {node["role"]["value"]: node["name"]["value"] for node in nodes if not node["ignored"]}
        self.assertEqual(names["link"], "Read the text version")
        self.page.press("Tab")
        self.assertTrue(self.page.evaluate("document.elementFromPoint(40, 22) === document.activeElement"))
        self.page.press("Tab", "g")
        self.expect("page=glossary&lang=en", "page/close")

    def test_the_offer_is_not_cut_off_on_a_phone(self):
        page = self.page
        page.resize(*PHONE, touch=True)
        for language in "en", "zh":
            page.load(f"lesson=L18&lang={language}")
            page.press("Tab")
            self.assertTrue(page.evaluate("document.activeElement === offerLink"))
            for element in "offer", "offer.firstChild":
                self.assertEqual(page.evaluate(f"[{element}.scrollWidth, {element}.scrollHeight]"),
                                 page.evaluate(f"[{element}.clientWidth, {element}.clientHeight]"))


class Firefox(Navigation, unittest.TestCase):
    browser = FirefoxPage


if __name__ == "__main__":
    unittest.main()
