"""Hosts a class with $LOCKSTEP_BINARY on loopback, and joins it as a phone or a terminal would."""

import json
import os
import resource
import socket
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from pathlib import Path
from urllib.parse import urlsplit

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from ports import free_port  # noqa: E402

TIMEOUT_SECONDS = 120


def wait_until(description, condition):
    """Returns the first true result of `condition`."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while not (result := condition()):
        assert time.monotonic() < deadline, f"timed out waiting for {description}"
        time.sleep(0.05)
    return result


def use_desktop_file_limit():
    resource.setrlimit(resource.RLIMIT_NOFILE, (1024, resource.getrlimit(resource.RLIMIT_NOFILE)[1]))


class HostedClass(ExitStack):
    def __init__(self):
        super().__init__()
        self.home = Path(self.enter_context(tempfile.TemporaryDirectory()))
        self.recording = self.home / "class.jsonl"

    def start(self, *arguments):
        """Starts a command that is stopped when this context ends."""
        process = self.enter_context(subprocess.Popen(
            [os.environ["LOCKSTEP_BINARY"], *arguments, "--lang", "en"], env={**os.environ, "HOME": str(self.home)},
            stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.PIPE, encoding="utf-8",
            pipesize=1 << 20, preexec_fn=use_desktop_file_limit))
        self.callback(process.terminate)
        return process

    def open(self, scenario=None):
        self.port = free_port()
        options = ["--web", str(self.port), "--out", str(self.recording)]
        if scenario:
            (self.home / "scenario.json").write_text(json.dumps(scenario))
            options += ["--scenario", str(self.home / "scenario.json")]
        self.host = self.start("servers", *options)
        self.link = self.host.stdout.readline().strip()
        assert self.link, self.host.stderr.read()

    def request(self, route, body=None):
        """Returns the JSON reply. Plain sockets leave more CPU time to the server than http.client does."""
        method, payload = ("GET", "") if body is None else ("POST", json.dumps(body))
        with socket.create_connection(("127.0.0.1", self.port), TIMEOUT_SECONDS) as connection:
            connection.sendall(f"{method} {urlsplit(self.link).path}/{route} HTTP/1.1\r\nHost: 127.0.0.1\r\n"
                               f"Connection: close\r\nContent-Length: {len(payload)}\r\n\r\n{payload}".encode())
            reply = b"".join(iter(lambda: connection.recv(65536), b""))
        return json.loads(reply.partition(b"\r\n\r\n")[2])


class Room:
    """A class that another test started, given by its link."""

    request = HostedClass.request

    def __init__(self, link):
        self.link = link
        self.port = urlsplit(link).port


class Phone:
    def __init__(self, room, name):
        self.room = room
        self.key = room.request("take", {"name": name})["key"]

    def press(self, action):
        reply = self.room.request("press", {"key": self.key, "action": action})
        assert reply == {}, reply

    def view(self, seen=""):
        return self.room.request(f"view?key={self.key}&lang=en&seen={seen}")

    def wait_for_mood(self, mood):
        wait_until(f"mood {mood}", lambda: self.view()["mood"] == mood)
