"""The phone page in headless Chromium at 390x664, with 95 participants. $PICTURES names a folder for screenshots."""

import os
import signal
import sys
import tempfile
import unittest
from pathlib import Path

from hosted_class import HostedClass, Phone, wait_until
from hosted_vote import EXPLANATION, PAUSE, RIGHT_ANSWER, HostedVote, Voter

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "web"))
from browser import Browser  # noqa: E402

WIDTH, HEIGHT = 390, 664
NAMES = ["Nguyễn Thị Hằng", "مريم", "प्रिया", "O’Brien", "王小明", *(f"Student {number}" for number in range(89))]
SCENARIO = {"name": "class", "lock_path": "/class", "tick_ms": 2000,
            "clients": [{"id": "A", "session_timeout_ms": 40000, "job": {"until_told": True}}]}
NEXT = {"key": "right"}


class PhonePage(unittest.TestCase):
    def setUp(self):
        folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.page = Browser(folder, ["--lang=en", "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"])
        self.addCleanup(self.page.close)
        self.page.resize(WIDTH, HEIGHT)

    def find(self, selector):
        return self.page.driver.find_element("css selector", selector)

    def wait_for(self, text):
        self.page.wait("document.body.innerText.includes(arguments[0])", text)

    def join(self, link, name):
        self.page.driver.get(link)
        self.find("#name").send_keys(name)
        self.find("#enter").click()

    def assert_in_sight(self, name, selector):
        """In both languages."""
        for language in ("zh", "en"):
            before = self.find("body").text.splitlines()[2:]
            self.find("#language").click()
            wait_until("the other language", lambda: self.find("body").text.splitlines()[2] != before[0])
            if "PICTURES" in os.environ:
                self.page.driver.save_screenshot(f"{os.environ['PICTURES']}/{name}-{language}.png")
            boxes = self.page.evaluate("[...document.querySelectorAll(arguments[0])]"
                                       ".map(one => one.getBoundingClientRect())", selector)
            self.assertTrue(boxes)
            for box in boxes:
                self.assertTrue(0 <= box["top"] < box["bottom"] <= HEIGHT and box["right"] <= WIDTH, box)

    def test_voting(self):
        room = self.enterContext(HostedVote())
        room.drive([{"present": ["lessons/L08-herd.json"]}, NEXT, NEXT, *PAUSE, NEXT, *PAUSE,
                    {"frames": 1}, {"expect_on_screen": "95 of 95 have voted"}, NEXT, NEXT, NEXT, NEXT, *PAUSE])
        others = [Voter(room, name) for name in NAMES]
        self.join(room.link, "<b>Hằng</b>")
        self.wait_for("Waiting for the next question.")
        self.assertEqual("<b>Hằng</b>", self.find("#class").text)
        room.next_pause()
        self.wait_for("Voting is open.")
        self.assert_in_sight("vote-open", "#question, .option")
        right = others[0].ballot()["options"].index(RIGHT_ANSWER)
        for number, voter in enumerate(others):
            voter.vote(number % 3)
        self.find(f".option:nth-child({right + 1})").click()
        self.wait_for("Vote recorded.")
        self.page.driver.switch_to.new_window("tab")  # as if the code were scanned again
        self.page.resize(WIDTH, HEIGHT)
        self.page.driver.get(room.link)
        self.page.driver.refresh()
        self.wait_for("Vote recorded.")
        self.find(".option.chosen").click()
        room.next_pause()
        self.wait_for("Correct.")
        self.wait_for(EXPLANATION)
        self.assertEqual(95, sum(others[0].ballot()["counts"]))
        self.assert_in_sight("vote-answer", "#verdict, .option, #why")
        room.finish()
        self.wait_for("The class has ended.")

    def test_lock_queue(self):
        room = self.enterContext(HostedClass())
        room.open(SCENARIO)
        others = [Phone(room, name) for name in NAMES]
        for phone in others:
            phone.press("q")
        wait_until("the queue", lambda: len(others[0].view()["queue"]) == 94)
        self.join(room.link, "Zoë")
        self.wait_for("Join the queue")
        self.find("[data-action=q]").click()
        self.page.wait("document.querySelectorAll('#queue li').length === 95")
        self.assertEqual(NAMES[1:5], [name for name in NAMES[1:5] if name in self.find("#queue").text])
        self.assert_in_sight("queue", "#headline, #buttons button, #press-status, #truth")
        room.host.send_signal(signal.SIGINT)
        self.wait_for("The class has ended.")
        self.assertFalse(self.find("#door").is_displayed())

    def test_a_press_is_acknowledged_and_its_failure_is_shown(self):
        room = self.enterContext(HostedClass())
        room.open(SCENARIO)
        self.join(room.link, "Ann")
        self.wait_for("Join the queue")
        headline = self.find("#headline").text

        def press_join(fetch):
            """Returns the status right after the click. `fetch` stands in for the network."""
            return self.page.evaluate(f"""(() => {{
                const real = fetch;
                window.fetch = {fetch};
                document.querySelector('[data-action=q]').click();
                window.fetch = real;
                return document.getElementById('press-status').textContent;
            }})()""")

        for fetch, expected in (
                ("async () => { throw new TypeError(); }", "No reply from the server."),
                ("async () => new Response('{}', {status: 429})", "did not accept"),
                ("(_, {signal}) => new Promise((_, fail) => { signal.onabort = fail; })", "No reply from the server."),
                ("async () => new Response('', {status: 500})", "did not accept")):
            self.assertEqual("Sending...", press_join(fetch))
            self.wait_for(expected)
            self.assertEqual(headline, self.find("#headline").text)
            self.assertTrue(self.find("[data-action=q]").is_enabled())
        self.page.evaluate("window.statuses = [], new MutationObserver(() => statuses.push(at('press-status')"
                           ".textContent)).observe(at('press-status'), {childList: true})")
        self.assertEqual("Sending...", press_join("real"))
        self.wait_for("Release the lock")
        self.page.wait("statuses.at(-1) === ''")
        self.assertEqual(["Sending...", "The server received your request.", ""],
                         list(dict.fromkeys(self.page.evaluate("statuses"))))


if __name__ == "__main__":
    unittest.main()
