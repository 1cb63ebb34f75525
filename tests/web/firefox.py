"""Drives a page in Firefox over WebDriver BiDi, because Debian has no geckodriver."""

import base64
import json
import os
import subprocess

import websocket

from browser import PATIENCE_S, LockstepActions, wait_for

PREFERENCES = {"network.dns.disabled": True, "network.proxy.type": 0, "webgl.force-enabled": True,
               "dom.w3c_touch_events.enabled": 1, "dom.disable_beforeunload": True}
KEYS = {"ctrl": "\ue009", "Enter": "\ue006", "Tab": "\ue004", "Escape": "\ue00c"}


class FirefoxPage(LockstepActions):
    def __init__(self, folder):
        profile = folder / "profile"
        profile.mkdir()
        (profile / "user.js").write_text(
            "".join(f"user_pref({json.dumps(name)}, {json.dumps(value)});\n" for name, value in PREFERENCES.items()))
        # Without a display, Firefox has no WebGL.
        self.process = subprocess.Popen(
            ["xvfb-run", "-a", "-s", "-screen 0 1600x1400x24", "firefox-esr", "--no-remote", "--profile", profile,
             "--remote-debugging-port", "0", "about:blank"],
            env={**os.environ, "HOME": str(folder)}, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        server = profile / "WebDriverBiDiServer.json"
        wait_for(lambda: self.process.poll() is not None or server.exists() and server.stat().st_size, "Firefox")
        self.socket = websocket.create_connection(f"ws://127.0.0.1:{json.loads(server.read_text())['ws_port']}/session",
                                                  timeout=PATIENCE_S, suppress_origin=True, http_no_proxy=["*"])
        self.sent = 0
        self.logged = []
        self.send("session.new", capabilities={})
        self.send("session.subscribe", events=["log.entryAdded"])
        self.context = self.send("browsingContext.create", type="tab")["context"]
        self.resize(1366, 768)

    def close(self):
        self.send("browser.close")
        self.socket.close()
        self.process.wait()

    def send(self, method, **parameters):
        self.sent += 1
        self.socket.send(json.dumps({"id": self.sent, "method": method, "params": parameters}))
        while (reply := json.loads(self.socket.recv())).get("id") != self.sent:
            if reply.get("method") == "log.entryAdded" and reply["params"]["level"] == "error":
                self.logged.append(reply["params"]["text"])
        assert reply["type"] == "success", reply
        return reply["result"]

    def evaluate(self, expression, *arguments):
        script = f"(async function () {{ return JSON.stringify(await ({expression}) ?? null); }})"
        reply = self.send("script.evaluate", expression=f"{script}(...{json.dumps(arguments)})", awaitPromise=True,
                          target={"context": self.context})
        assert reply["type"] == "success", reply
        return json.loads(reply["result"]["value"])

    def errors(self):
        return self.logged

    def go(self, url):
        self.send("browsingContext.navigate", context=self.context, url=url, wait="complete")

    def refresh(self):
        self.send("browsingContext.reload", context=self.context, wait="complete")

    def url(self):
        return self.send("browsingContext.getTree", root=self.context)["contexts"][0]["url"]

    def resize(self, width, height, ratio=1, touch=False):
        self.send("browsingContext.setViewport", context=self.context, viewport={"width": width, "height": height},
                  devicePixelRatio=ratio)

    def screenshot(self):
        return base64.b64decode(self.send("browsingContext.captureScreenshot", context=self.context)["data"])

    def perform(self, source, actions):
        self.send("input.performActions", context=self.context, actions=[{**source, "actions": actions}])

    def stroke(self, kind, points):
        first, *rest = [{"type": "pointerMove", "x": round(at["x"]), "y": round(at["y"])} for at in points]
        rest += [{"type": "pause", "duration": 200}] if rest else []
        self.perform({"type": "pointer", "id": kind, "parameters": {"pointerType": kind}},
                     [first, {"type": "pointerDown", "button": 0}, *rest, {"type": "pointerUp", "button": 0}])

    def touch(self, points):
        self.stroke("touch", points)

    def click(self, item):
        self.wait_out_press_guard()
        self.stroke("mouse", [self.position(item)])
        self.settle()

    def send_keys(self, chord):
        keys = [KEYS.get(name, name) for name in chord.split("+")]
        self.perform({"type": "key", "id": "keyboard"}, [{"type": "keyDown", "value": key} for key in keys]
                     + [{"type": "keyUp", "value": key} for key in reversed(keys)])

    def upload(self, path):
        chooser = self.send("script.evaluate", expression="chooser", awaitPromise=False,
                            target={"context": self.context})["result"]
        self.send("input.setFiles", context=self.context, element={"sharedId": chooser["sharedId"]}, files=[str(path)])
