"""Runs the bugs and fixes that lessons quote on a real server. The Java in listings/ forces each order of events."""

import contextlib
import subprocess
import unittest
from pathlib import Path

from harness import CLASSPATH, JAVA, Proxy, Server

CREATE, DELETE = 1, 2
LOST_REPLIES = {"L15-create-again": CREATE, "L15-find-own-node": CREATE, "L15-delete": DELETE}
# What the listing did, and the owners of the nodes that were then in the queue.
EXPECTED = {
    "L07-read-then-watch": "waits after [110]",
    "L07-watch-with-read": "waits after [110, 120]",
    "L07-poll": "waits after [110, 120]",
    "L09-ignore": "waits [C]",
    "L09-take-for-lock": "returns [A, C]",
    "L09-list-again": "returns [C]",
    "L10-no-recheck": "returns [A, C]",
    "L10-recheck": "returns [C]",
    "L11-wait-in-time": "returns [B]",
    "L11-wait": "waits [B]",
    "L11-timed-wait": "throws TimeoutException []",
    "L11-latch": "returns [B]",
    "L12-original": "returns [A, C]",
    "L12-recheck": "waits [C]",
    "L12-check-result": "returns [C]",
    "L12-one-line-later": "waits [C]",
    "L12-latch": "returns [C]",
    "L14-leave-node": "acquired false [A, B, C]",
    "L14-delete-node": "acquired false [A, B]",
    "L14-interrupt": "throws InterruptedException [A]",
    "L16-interrupt": "throws InterruptedException [A]",
    "L15-create-again": "acquired false [A, A]",
    "L15-find-own-node": "acquired true [A]",
    "L15-delete": "returns [B]",
    "L16-too-early": "A returns, B returns, stock 70",
    "L16-wait-for-reply": "A returns, B returns, stock 40",
    "L16-delete-first": "acquired false [B, C]",
    "L16-delete-own": "acquired false [A, B]",
    "L17-ignore": "returns [B], then returns, steps 2",
    "L17-suspend": "waits [B], then throws SessionExpiredException, steps 1",
    "L17-resume": "waits [A, B], then returns, steps 2",
    "L18-no-check": "returns [B], stock 60",
    "L18-client-checks": "returns [B], stock 60",
    "L18-fencing": "throws IllegalStateException [B], stock 40",
    "L20-less": "accepted true false, stock 90, stale accepted false",
    "L20-less-or-equal": "accepted true true, stock 85, stale accepted false",
    "L21-timestamp": "A returns [B], stock 70",
    "L21-czxid": "A throws IllegalStateException [B], stock 40",
    "L22-no-claim": "A returns [B], stock 90",
    "L22-claim": "A throws IllegalStateException [B], stock 90",
    "L24-no-request-id": "requests 2 [A], stock 40",
    "L24-request-id": "requests 2 [A], stock 70",
    "L26-no-listener": "worked true [C]",
    "L26-listener": "worked false [C]",
    "L26-listener-no-fault": "worked true []",
    "L40-one-check": "[returns, returns, returns] [], queries 3, cached Optional[7]",
    "L40-second-check": "[returns, returns, returns] [], queries 1, cached Optional[7]",
    "L40-missing-row": "[returns, returns, returns] [], queries 1, cached Optional.empty",
    "L40-key-locked": "cached [free]",
    "L46-result-ignored": "throws IllegalMonitorStateException [A], stock 80",
    "L46-result-checked": "returns [A], stock 100",
    "L46-lock-free": "returns [], stock 80",
    "L47-no-finally": "throws IllegalStateException [A], stock 70",
    "L47-finally": "throws IllegalStateException [], stock 70",
    "L48-new-object": "waits [A, A], stock 100",
    "L48-shared-object": "returns [], stock 70",
}


class Listings(unittest.TestCase):
    maxDiff = None

    def test_each_bug_does_its_damage_and_its_fix_does_not(self):
        with contextlib.ExitStack() as stack:
            server = Server(stack, sources=Path(__file__).with_name("listings").glob("*.java"))
            proxies = {case: Proxy(stack, server, opcode, f"/{case}/", instead_of_reply=lambda: None)
                       for case, opcode in LOST_REPLIES.items()}
            ports = [f"-Dport/{case}/A={proxy.port}" for case, proxy in proxies.items()]
            output = subprocess.check_output(
                [*JAVA, f"-Dport={server.port}", *ports, "-cp", f"{server.folder}:{CLASSPATH}", "Listings"],
                text=True, timeout=240)
        self.assertEqual(dict(line.split(": ") for line in output.splitlines()), EXPECTED)
        self.assertTrue(all(proxy.triggered for proxy in proxies.values()))


if __name__ == "__main__":
    unittest.main()
