"""Redirects kazoo to the grader's relay, and records where the program makes its requests and where its threads are.

See app/grade/adapt/README.md for the format.
"""

import logging
import os
import socket
import sys
import threading
import time
import traceback
import weakref
from contextlib import suppress
from pathlib import Path
from types import FrameType
from typing import Any, Iterable, Optional

CONNECT = os.environ.get("LOCKSTEP_CONNECT", "127.0.0.1:2")  # Unset only for the check at the end of this file.
RELAY = (CONNECT.split(":")[0], int(CONNECT.split(":")[1]))
FREE_LOOPBACK_PORTS = (("127.0.0.1", 0), ("::1", 0))
DUMP_INTERVAL_SECONDS = 0.5
FRAMES_MAX = 40
CAUSES_MAX = 10


def say(message: str) -> None:
    """The user's code may have left a line unfinished, or replaced sys.stdout."""
    os.write(1, f"\nlockstep: {message}\n".encode())


def record_line(kind: str, detail: str, frames: Iterable[tuple[FrameType, int]]) -> str:
    places = [f"\t{frame.f_code.co_filename}\t{line}\t{frame.f_code.co_name}" for frame, line in frames]
    return f"{kind}\t{' '.join(detail.split())}{''.join(places[:FRAMES_MAX])}\n"


class Probe:
    def __init__(self, folder: Path) -> None:
        self.paused = False
        self.has_request = False
        self._noted: set[str] = set()
        self._log = open(folder / str(RELAY[1]), "wb", buffering=0)
        threading.Thread(target=self._dump_threads, name="lockstep-probe", daemon=True).start()

    def record_token(self, method: Any) -> None:
        if code := getattr(method, "__code__", None):
            self._write(f"token\t\t{code.co_filename}\t{code.co_firstlineno}\t{code.co_name}\n")

    def record_wait(self, frame: Optional[FrameType] = None) -> None:
        self._write(record_line("wait", "", traceback.walk_stack(frame or sys._getframe())))

    def record_watcher_exception(self, error: BaseException) -> None:
        frames = reversed(list(traceback.walk_tb(error.__traceback__)))
        self._write(record_line("watcher", type(error).__name__, frames))

    def record_request(self, name: str, is_connected: bool) -> None:
        self.has_request = True
        if self.paused:
            return
        frames = list(traceback.walk_stack(sys._getframe()))
        self._write(record_line("request", name, frames))
        files = [frame.f_code.co_filename.replace(os.sep, "/") for frame, _ in frames]
        if name.startswith("getchildren") and not is_connected:
            self._note("listed-after-disconnect")
        if any(file.endswith("/kazoo/recipe/lock.py") for file in files):
            self._note("recipe")
        if any(file.endswith("/kazoo/handlers/threading.py") for file in files):
            self._note("callback-request")

    def record_exception(self, error: BaseException) -> None:
        """With its causes, the first cause last."""
        cause: Optional[BaseException] = error
        for _ in range(CAUSES_MAX):
            if cause is None:
                return
            frames = reversed(list(traceback.walk_tb(cause.__traceback__)))
            self._write(record_line("exception", type(cause).__name__, frames))
            cause = cause.__cause__ or cause.__context__

    def _note(self, word: str) -> None:
        if word not in self._noted:
            self._noted.add(word)
            say(f"note {word}")

    def _dump_threads(self) -> None:
        previous = ""
        while True:
            time.sleep(DUMP_INTERVAL_SECONDS)
            frames = sys._current_frames()
            dump = "".join(record_line("thread", thread.name, traceback.walk_stack(frames[thread.ident]))
                           for thread in threading.enumerate()
                           if thread.ident in frames and thread is not threading.current_thread())
            if dump != previous:
                self._write("dump\n" + dump)
            previous = dump

    def _write(self, lines: str) -> None:
        self._log.write(lines.encode("utf-8", "surrogateescape"))


def redirect_kazoo(probe: Optional[Probe]) -> None:
    """Raises an exception if kazoo is missing, or if a client would still use another address."""
    from kazoo.client import KazooClient

    set_hosts, send = KazooClient.set_hosts, KazooClient._call

    def set_relay(client: Any, hosts: Any, *args: Any, **kwargs: Any) -> None:
        # Another server's chroot does not exist on the test server.
        keep = isinstance(hosts, str) and hosts.startswith(CONNECT + "/")
        set_hosts(client, hosts if keep else CONNECT, *args, **kwargs)

    def record_and_send(client: Any, request: Any, *args: Any, **kwargs: Any) -> Any:
        if probe:
            probe.record_request(type(request).__name__.lower(), client.connected)
        return send(client, request, *args, **kwargs)

    KazooClient.set_hosts = set_relay
    KazooClient._call = record_and_send
    if KazooClient("127.0.0.1:1").hosts != [RELAY]:  # A client connects only when it is started.
        raise RuntimeError("kazoo does not take its address from set_hosts()")
    KazooClient.hosts = property(lambda client: [RELAY], lambda client, hosts: None)


def report_watcher_errors(probe: Probe) -> None:
    """kazoo catches what a watch callback raises, and only logs it."""

    def notice(record: logging.LogRecord) -> bool:
        if record.exc_info and (error := record.exc_info[1]):
            probe.record_watcher_exception(error)
            say(f"note watcher-threw:{type(error).__name__}")
        return True

    logging.getLogger("kazoo.handlers.threading").addFilter(notice)


def refuse_other_connections() -> None:
    """Stops libraries other than kazoo, which cannot be redirected."""
    listeners: list[weakref.ref[socket.socket]] = []

    def is_own(address: tuple[Any, ...]) -> bool:
        """On Windows, socketpair() connects to a listener of the same process, on a port that the system chose."""
        for listener in listeners:
            with suppress(OSError):  # It is closed, or not bound yet.
                if (one := listener()) and one.getsockname()[:2] == address:
                    return True
        return False

    def audit(event: str, arguments: tuple[Any, ...]) -> None:
        if event not in ("socket.bind", "socket.connect") or not isinstance(arguments[1], tuple):
            return
        one, address = arguments[0], arguments[1][:2]
        if event == "socket.bind":
            if isinstance(one, socket.socket) and one.type == socket.SOCK_STREAM and address in FREE_LOOPBACK_PORTS:
                listeners.append(weakref.ref(one))
        elif address != RELAY and not is_own(address):
            raise ConnectionRefusedError(f"Lockstep lets a lock connect only to its test server, not to {arguments[1]}")

    sys.addaudithook(audit)


if __name__ == "__main__":
    redirect_kazoo(None)
