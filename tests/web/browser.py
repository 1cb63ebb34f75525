"""Drives a page in headless Chromium with real mouse and keyboard events."""

import json
import os
import shutil
import sys
import time
from importlib.util import find_spec
from pathlib import Path

# A snap, as on Ubuntu, cannot read the tests' temporary folders.
CHROMIUM = shutil.which("chromium")
if not CHROMIUM or CHROMIUM.startswith("/snap/") or not shutil.which("chromedriver") or not find_spec("selenium"):
    print("TEST_SKIPPED:", "/".join(Path(sys.argv[0]).parts[-2:]), "needs chromium-driver and python3-selenium")
    sys.exit()

from selenium import webdriver  # noqa: E402
from selenium.webdriver.chrome.service import Service  # noqa: E402

ROOT = Path(__file__).resolve().parents[2]
PAGE = ROOT / "build-web/lockstep.html"
FLAGS = ["--headless", "--disable-gpu", "--enable-unsafe-swiftshader", "--disable-quic", "--no-first-run",
         "--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-dev-shm-usage",
         "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1"]
PATIENCE_S = 240
# Chromium logs this to the console when the page is hosted without lockstep-worker.js.
MISSING_WORKER = "(404) was received when fetching the script"
# A new screen ignores these keys, and a click on Continue, until a person could have seen it.
GUARDED_KEYS = {"Enter", "PageDown", "w"}
MODIFIERS = {"alt": 1, "ctrl": 2, "meta": 4, "shift": 8}


def wait_for(condition, what, seconds=PATIENCE_S):
    deadline = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"waited in vain for {what}")
        time.sleep(0.05)
    return result


class Browser:
    def __init__(self, folder, flags=(), preferences=None, log_requests=True):
        self.downloads = folder / "downloads"
        self.downloads.mkdir(parents=True, exist_ok=True)
        options = webdriver.ChromeOptions()
        options.binary_location = CHROMIUM
        for flag in [*FLAGS, *flags, f"--user-data-dir={folder}/profile"]:
            options.add_argument(flag)
        if os.geteuid() == 0:
            options.add_argument("--no-sandbox")
        options.add_experimental_option("prefs", preferences or {})
        logs = {"browser": "SEVERE", "performance": "ALL" if log_requests else "OFF"}
        options.set_capability("goog:loggingPrefs", logs)
        self.driver = webdriver.Chrome(service=Service(shutil.which("chromedriver")), options=options)
        self.driver.set_script_timeout(PATIENCE_S)
        self.send("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(self.downloads))
        self.resize(1366, 768)

    def close(self):
        self.driver.quit()

    def send(self, method, **parameters):
        return self.driver.execute_cdp_cmd(method, parameters)

    def evaluate(self, expression, *arguments):
        return self.driver.execute_script(f"return {expression}", *arguments)

    def wait(self, expression, *arguments):
        return wait_for(lambda: self.evaluate(expression, *arguments), f"{expression} {arguments}")

    def resize(self, width, height, ratio=1, touch=False):
        self.send("Emulation.setDeviceMetricsOverride", width=width, height=height, deviceScaleFactor=ratio,
                  mobile=touch)
        self.send("Emulation.setTouchEmulationEnabled", enabled=touch)

    def stop_painting(self):
        """For tests that read no pixels. Software WebGL would take most of their time."""
        source = """for (const { prototype } of [WebGLRenderingContext, WebGL2RenderingContext])
                      prototype.clear = prototype.drawElements = () => {};"""
        self.send("Page.addScriptToEvaluateOnNewDocument", source=source)

    def errors(self):
        return [entry["message"] for entry in self.driver.get_log("browser")]

    def requests(self):
        events = [json.loads(entry["message"])["message"] for entry in self.driver.get_log("performance")]
        return [event["params"]["request"]["url"] for event in events
                if event["method"] == "Network.requestWillBeSent"
                and event["params"]["documentURL"].startswith("file:")]

    def take_download(self, pattern):
        path = wait_for(lambda: [path for path in self.downloads.glob(pattern) if path.stat().st_size], pattern)[0]
        content = path.read_bytes()
        path.unlink()
        return content


class LockstepActions:
    """What tests do with lockstep.html in any browser."""

    def wait(self, expression, *arguments):
        return wait_for(lambda: self.evaluate(expression, *arguments), f"{expression} {arguments}")

    def load(self, fragment="", url=PAGE.as_uri()):
        self.go("about:blank")
        self.go(f"{url}#{fragment}")
        self.wait_for_start()

    def reload(self):
        self.refresh()
        self.wait_for_start()

    def wait_for_start(self):
        self.wait("app !== null || loop.stopped")
        assert not self.evaluate("loop.stopped"), self.errors()
        self.evaluate("app.items(), requestFrame()")
        self.settle()

    def settle(self):
        self.wait("!loop.requested")

    def follow(self, fragment):
        self.evaluate("new Promise((done) => { onhashchange = () => done(); location.hash = arguments[0]; })", fragment)
        self.settle()

    def traverse(self, steps):
        self.evaluate("new Promise((done) => { onpopstate = () => done(); history.go(arguments[0]); })", steps)
        self.settle()

    def fragment(self):
        return self.evaluate("location.hash.slice(1)")

    def banner(self):
        return self.evaluate("document.getElementById('message').textContent")

    def items(self):
        return self.evaluate("app.items()")

    def shows(self, text):
        return self.evaluate("app.shows(arguments[0])", text)

    def position(self, item):
        items = self.items()
        assert item in items, f"{item} is not among {list(items)}"
        top, width, height = self.evaluate("[canvas.offsetTop, canvas.clientWidth, canvas.clientHeight]")
        return {"x": items[item]["x"] * width, "y": top + items[item]["y"] * height}

    def wait_out_press_guard(self):
        """Lets earlier input reach the screen, and then skips the time for which that screen is guarded."""
        self.evaluate("""(async () => {
          for (let frames = 0; loop.requested && frames < 3; ++frames) await new Promise(requestAnimationFrame);
          app.waitOutPressGuard();
        })()""")

    def press_key(self, chord):
        if chord.split("+")[-1] in GUARDED_KEYS:
            self.wait_out_press_guard()
        self.send_keys(chord)

    def press(self, *chords):
        for chord in chords:
            self.press_key(chord)
        self.settle()

    def tap(self, item):
        self.wait_out_press_guard()
        self.touch([self.position(item)])
        self.settle()

    def swipe(self, start, dx, dy):
        """The finger rests before it is lifted, so the page moves no further."""
        self.touch([{"x": start["x"] + dx * step / 3, "y": start["y"] + dy * step / 3} for step in range(4)])
        self.settle()


class LockstepPage(Browser, LockstepActions):
    def go(self, url):
        self.driver.get(url)

    def refresh(self):
        self.driver.refresh()

    def url(self):
        return self.driver.current_url

    def screenshot(self):
        return self.driver.get_screenshot_as_png()

    def touch(self, points, rest_s=0.2):
        """The events carry their own times, so the speed does not depend on the machine's."""
        start = time.time()
        for number, point in enumerate(points):
            self.send("Input.dispatchTouchEvent", type="touchMove" if number else "touchStart", touchPoints=[point],
                      timestamp=start + number / 100)
        self.send("Input.dispatchTouchEvent", type="touchEnd", touchPoints=[],
                  timestamp=start + len(points) / 100 + rest_s)

    def upload(self, path):
        self.driver.find_element("id", "chooser").send_keys(str(path))

    def click(self, item, settle=True):
        self.wait_out_press_guard()
        at = self.position(item)
        self.send("Input.dispatchMouseEvent", type="mouseMoved", **at)
        for kind, buttons in (("mousePressed", 1), ("mouseReleased", 0)):
            self.send("Input.dispatchMouseEvent", type=kind, button="left", buttons=buttons, clickCount=1, **at)
        if settle:
            self.settle()

    def scroll(self, item, pixels):
        frames = self.evaluate("loop.frames")
        self.send("Input.dispatchMouseEvent", type="mouseWheel", deltaX=0, deltaY=pixels, **self.position(item))
        self.wait("loop.frames > arguments[0] && !loop.requested", frames)

    def send_keys(self, chord):
        *modifiers, key = chord.split("+")
        code = ord(key.upper()) if len(key) == 1 else {"Tab": 9, "Enter": 13}.get(key, 0)
        for kind in ("rawKeyDown", "keyUp"):
            self.send("Input.dispatchKeyEvent", type=kind, key=key, modifiers=sum(map(MODIFIERS.get, modifiers)),
                      windowsVirtualKeyCode=code)

    def drop(self, path):
        for kind in ("dragEnter", "dragOver", "drop"):
            self.send("Input.dispatchDragEvent", type=kind, x=400, y=300,
                      data={"items": [], "files": [str(path)], "dragOperationsMask": 1})

    def choose(self, item, path):
        """Clicks an item that opens the browser's file chooser, and answers that."""
        self.evaluate("window.asked = false, chooser.onclick = () => !(window.asked = true), null")
        self.click(item)
        assert self.evaluate("window.asked"), f"{item} did not open the file chooser"
        self.upload(path)
