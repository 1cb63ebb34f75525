"""Ends the main thread's timed waits early, and lets its clocks skip the rest."""

import datetime
import linecache
import queue
import re
import sys
import threading
import time
from typing import Any, Callable, Optional

from lockstep_probe import DUMP_INTERVAL_SECONDS, Probe, say

SPEED = 30
SHORTEST_SECONDS = 0.02
LONGEST_SECONDS = 1.0
FOREVER_SECONDS = 20 * 86400
LONG_WAIT_LOOKS = 4
TIMED_CALL = re.compile(r"timeout|\b(acquire|join|select|poll|recv)\([^)]")


def watch_for_long_waits(main: int, probe: Probe, sleep: Callable[[float], None]) -> None:
    """Reports it if the main thread stays in a timed wait of a C function, such as Lock.acquire(timeout=30)."""
    looks = 0
    while looks < LONG_WAIT_LOOKS:
        sleep(DUMP_INTERVAL_SECONDS)
        frame = sys._current_frames()[main]
        file = frame.f_code.co_filename
        is_shortened = file == __file__ or (file == threading.__file__ and frame.f_code.co_name == "wait")
        is_timed = not is_shortened and TIMED_CALL.search(linecache.getline(file, frame.f_lineno))
        looks = looks + 1 if probe.has_request and is_timed else 0
    probe.record_wait(frame)
    say("note long-wait")


def shorten_waits(probe: Probe) -> None:
    main = threading.get_ident()
    skipped: Optional[float] = None

    def shortened(asked: Optional[float]) -> Optional[float]:
        nonlocal skipped
        # Waits before the first request are for the connection.
        if threading.get_ident() != main or not probe.has_request or asked is None or not 0 < asked < FOREVER_SECONDS:
            return asked
        kept = min(asked, max(SHORTEST_SECONDS, min(LONGEST_SECONDS, asked / SPEED)))
        if skipped is None:
            say("note timed-wait")
        skipped = (skipped or 0) + asked - kept
        probe.record_wait()
        return kept

    def lead() -> float:
        return (skipped or 0) if threading.get_ident() == main else 0

    def skipping(clock: Callable[[], float]) -> Callable[[], float]:
        return lambda: clock() + lead()

    def skipping_ns(clock: Callable[[], int]) -> Callable[[], int]:
        return lambda: clock() + int(lead() * 1e9)

    class SimpleQueue(queue.SimpleQueue):  # type: ignore[type-arg]
        def get(self, block: bool = True, timeout: Optional[float] = None) -> Any:
            return super().get(block, shortened(timeout))

    class DateTime(datetime.datetime):
        @classmethod
        def now(cls, tz: Optional[datetime.tzinfo] = None) -> "DateTime":
            return cls.fromtimestamp(time.time(), tz)

        @classmethod
        def utcnow(cls) -> "DateTime":
            return cls.now(datetime.timezone.utc).replace(tzinfo=None)

    wait, sleep = threading.Condition.wait, time.sleep
    setattr(threading.Condition, "wait", lambda condition, timeout=None: wait(condition, shortened(timeout)))
    setattr(time, "sleep", lambda seconds: sleep(shortened(seconds) or 0))
    setattr(queue, "SimpleQueue", SimpleQueue)
    setattr(datetime, "datetime", DateTime)
    for module, name in (threading, "_time"), (queue, "time"):
        setattr(module, name, skipping(getattr(module, name)))
    for name in "time", "monotonic", "perf_counter":
        setattr(time, name, skipping(getattr(time, name)))
        setattr(time, name + "_ns", skipping_ns(getattr(time, name + "_ns")))
    threading.Thread(target=watch_for_long_waits, args=(main, probe, sleep), daemon=True).start()
    say("note short-waits")
