"""Runs axe-core on each state of the voting page at 390x664, in both languages and both color schemes."""

import sys
import tempfile
import unittest
from pathlib import Path

from hosted_vote import PAUSE, RIGHT_ANSWER, HostedVote, Voter

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "web"))
import axe  # noqa: E402
from browser import Browser  # noqa: E402

NEXT = {"key": "right"}


class VotingPage(unittest.TestCase):
    maxDiff = None

    def open_phone(self, link):
        phone = Browser(Path(self.enterContext(tempfile.TemporaryDirectory())), ["--lang=en"], log_requests=False)
        self.addCleanup(phone.close)
        phone.resize(390, 664)
        phone.driver.get(link)
        return phone

    def click(self, phone, selector):
        phone.driver.find_element("css selector", selector).click()

    def join(self, phone, name):
        field = phone.driver.find_element("id", "name")
        field.clear()
        field.send_keys(name)
        self.click(phone, "#enter")

    def audit(self, phone, state, message, translated=True):
        """`message` is the page's name for a text that is shown in this state."""
        for language in ("en", "zh") if translated else ("en",):
            phone.wait("document.body.innerText.includes(words[arguments[0]][arguments[1]])", language, message)
            for scheme in "light", "dark":
                phone.send("Emulation.setEmulatedMedia", features=[{"name": "prefers-color-scheme", "value": scheme}])
                axe.audit(self, phone, f"{state}, {language}, {scheme}")
            if translated:
                self.click(phone, "#language")

    def test_every_state(self):
        room = self.enterContext(HostedVote())
        room.drive([{"present": ["lessons/L08-herd.json"]}, NEXT, NEXT, *PAUSE, NEXT, *PAUSE, NEXT, *PAUSE,
                    NEXT, NEXT, NEXT, *PAUSE])
        other = Voter(room, "Cy")
        ann, bo = self.open_phone(room.link), self.open_phone(room.link)
        self.audit(ann, "join", "welcome")
        self.join(ann, "Cy")
        self.audit(ann, "name taken", "taken", translated=False)
        self.join(ann, "Ann")
        self.join(bo, "Bo")
        self.audit(ann, "waiting", "waiting")

        room.next_pause()
        ann.wait("document.querySelector('.option') !== null")
        self.audit(ann, "open vote", "other")
        right = other.ballot()["options"].index(RIGHT_ANSWER)
        ann.wait("document.body.innerText.includes(arguments[0])", RIGHT_ANSWER)  # English replaces the options.
        self.click(ann, f".option:nth-child({right + 1})")
        bo.wait("document.querySelector('.option') !== null")
        self.click(bo, f".option:not(:nth-child({right + 1}))")
        self.audit(ann, "voted", "voted")
        bo.wait("'vote' in ballot")

        ann.send("Network.enable")
        ann.send("Network.setBlockedURLs", urls=["*/view?*"])
        ann.evaluate("again()")  # ends the long poll that is under way
        self.audit(ann, "reconnecting", "away")
        ann.send("Network.setBlockedURLs", urls=[])
        ann.wait("at('away').hidden")

        room.next_pause()
        self.audit(ann, "closed vote", "watch")
        room.next_pause()
        self.audit(ann, "right answer", "right")
        self.audit(bo, "wrong answer", "wrong")
        room.finish()
        self.audit(ann, "ended", "over")


if __name__ == "__main__":
    unittest.main()
