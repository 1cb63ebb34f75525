"""A user of the browser version, who can do what the user in desktop.py does."""

import json
import sys
from pathlib import Path

from activities import SIZE
from desktop import Screen, User

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "web"))
from browser import PAGE, LockstepPage  # noqa: E402, F401


class Visitor(User):
    def __init__(self, home):
        self.home = home
        self.page = LockstepPage(home, log_requests=False)
        self.page.resize(*SIZE)
        self.page.stop_painting()
        self.clock = None

    def look(self):
        self.page.evaluate("new Promise((done) => requestAnimationFrame(() => setTimeout(done)))")
        self.page.wait("!loop.requested || JSON.parse(app.screen()).playing")
        return Screen(self.page.evaluate("app.screen()"))

    def press(self, *chords):
        for chord in chords:
            is_typed = len(chord) == 1 and self.page.evaluate("app.status().typing")
            self.page.press_key(chord)
            if is_typed:
                self.page.send("Input.insertText", text=chord)
            self.look()

    def type(self, text):
        self.page.send("Input.insertText", text=text)
        self.look()

    def click(self, name):
        self.see(name)
        self.page.click(name, settle=False)
        self.page.send("Input.dispatchMouseEvent", type="mouseMoved", x=0, y=0)

    def scroll_to(self, name):
        screen = self.look()
        while name not in screen.items:
            self.page.send("Input.dispatchMouseEvent", type="mouseMoved", x=SIZE[0] // 2, y=SIZE[1] // 2)
            self.look()
            self.page.send("Input.dispatchMouseEvent", type="mouseWheel", x=SIZE[0] // 2, y=SIZE[1] // 2,
                           deltaX=0, deltaY=120)
            before, screen = screen, self.look()
            assert screen.lines != before.lines, f"{name} is not on the page: {list(screen.items)}"
        return screen

    def open_file(self, path):
        self.page.drop(path)

    def results(self):
        stored = self.page.evaluate("{...localStorage}")
        return {key: json.loads(text) for key, text in stored.items() if "progress" in key or "/homework/" in key}

    def come_back(self, _, days):
        if self.clock:
            self.page.send("Page.removeScriptToEvaluateOnNewDocument", **self.clock)
        source = f"{{ const now = Date.now; Date.now = () => now() + {days} * 86400000; }}"
        self.clock = self.page.send("Page.addScriptToEvaluateOnNewDocument", source=source)
        self.page.reload()
