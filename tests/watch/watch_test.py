"""Compares `lockstep watch` with the layouts in directories.json and with real Curator and kazoo clients."""

import json
import os
import subprocess
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from posixpath import basename, dirname

from kazoo.security import make_digest_acl

from libraries import TIMEOUT, Curator, Kazoo, follow, wait_until

BINARY = os.environ["LOCKSTEP_BINARY"]
PRIVATE = [make_digest_acl("user", "password", all=True)]


def start(stack, *arguments):
    process = stack.enter_context(subprocess.Popen([BINARY, *arguments], stdout=subprocess.PIPE, text=True))
    stack.callback(process.terminate)
    return process


def watch(*arguments, **options):
    return subprocess.check_output(
        [BINARY, "watch", *arguments, "--once", "--lang", "en"], text=True, timeout=TIMEOUT, **options)


def report(*arguments, **options):
    return json.loads(watch(*arguments, "--format", "json", **options))


def sessions(directory, state):
    return sorted(node.get("session", "") for node in directory["nodes"] if node["state"] == state)


class Watch(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        stack = cls.enterClassContext(ExitStack())
        cls.address = start(stack, "servers", "--count", "1").stdout.readline().strip()
        assert cls.address.startswith("127.0.0.1:"), "the server did not start"
        cls.kazoo = Kazoo(stack, cls.address)
        cls.curator = Curator(stack, cls.address)
        cls.client = cls.kazoo.clients[0]

    def look(self, path):
        return report(self.address, path)["directories"][0]

    def stream(self, *paths):
        """Starts a continuous watch. Returns a function that waits until a condition holds for every path."""
        stack, lines = self.enterContext(ExitStack()), []
        follow(stack, start(stack, "watch", self.address, *paths, "--format", "json"), lines.append)
        return lambda condition: wait_until(
            lambda: lines and all(map(condition, json.loads(lines[-1])["directories"])), lines)

    def release(self, library, index):
        wait_until(lambda: library.sessions[index] in library.held, "the lock")
        library.release(index)
        wait_until(lambda: library.sessions[index] not in library.held, "the release")

    def enqueue(self, library, recipes, path):
        """Starts the clients in order, each after the previous one has created a node."""
        def owners():
            for parent in filter(self.client.exists, (path, path + "/locks", path + "-__lock__")):
                stats = [self.client.exists(f"{parent}/{name}") for name in self.client.get_children(parent)]
                yield from (hex(stat.ephemeralOwner) for stat in stats if stat)

        for index, (recipe, session) in enumerate(zip(recipes, library.sessions)):
            library.acquire(index, recipe, path)
            wait_until(lambda: session in library.held or session in owners(), f"client {index} to queue")

    def compare(self, library, recipes, holder_counts, parts=()):
        """Releases the clients in order. `holder_counts` only tells when the library has settled at each step."""
        path = "/" + self._testMethodName
        self.client.create(path, b"2")  # A number that only kazoo's semaphore may treat as its permits.
        paths = [path, *(path + part for part in parts)]
        streamed = self.stream(*paths)
        for part in paths:
            self.client.ensure_path(part)  # Curator would create containers, which can vanish during the test.
        self.enqueue(library, recipes, path)
        for index, count in enumerate(holder_counts):
            wait_until(lambda: len(library.held) == count, f"{count} holders")
            expected = sorted(library.held), sorted(set(library.sessions[index:len(recipes)]) - library.held)
            streamed(lambda seen: (sessions(seen, "holds"), sessions(seen, "waits")) == expected)
            for seen in map(self.look, paths if index == 0 else []):
                self.assertEqual((sessions(seen, "holds"), sessions(seen, "waits")), expected)
                self.assertTrue(seen["holder_known"])
            self.release(library, index)
        streamed(lambda seen: seen["holder_known"] and seen["holding"] == seen["waiting"] == 0)

    def test_curator_mutex(self):
        self.compare(self.curator, ["mutex"] * 2, [1, 1])

    def test_curator_multi_lock(self):
        self.compare(self.curator, ["multi"] * 2, [1, 1])

    def test_curator_read_write_lock(self):
        self.compare(self.curator, ["read", "read", "write", "write", "read"], [2, 1, 1, 1, 1])

    def test_curator_semaphore(self):
        self.compare(self.curator, ["semaphore"] * 4, [2, 2, 2, 1], ["/leases", "/locks"])

    def test_curator_semaphore_mutex(self):
        self.compare(self.curator, ["semaphore-mutex"] * 3, [1, 1, 1], ["/leases", "/locks"])

    def test_curator_leader_latch(self):
        self.compare(self.curator, ["latch"] * 2, [1, 1])

    def test_curator_leader_selector(self):
        self.compare(self.curator, ["selector"] * 2, [1, 1])

    def test_kazoo_lock(self):
        self.compare(self.kazoo, ["Lock"] * 2, [1, 1])

    def test_kazoo_read_write_lock(self):
        self.compare(self.kazoo, ["WriteLock", "WriteLock", "ReadLock", "ReadLock"], [1, 1, 2, 1])

    def test_kazoo_semaphore(self):
        self.compare(self.kazoo, ["Semaphore"] * 4, [2, 2, 2, 1], ["-__lock__"])

    def test_kazoo_election(self):
        self.compare(self.kazoo, ["Election"] * 2, [1, 1])

    def test_curator_writer_that_also_reads_is_not_a_waiter(self):
        self.curator.acquire(0, "write-read", "/downgrade")
        self.addCleanup(self.release, self.curator, 0)
        wait_until(lambda: self.curator.held, "both locks")
        seen = self.look("/downgrade")
        self.assertEqual((len(seen["nodes"]), seen["waiting"]), (2, 0))
        self.assertEqual(set(sessions(seen, "holds")), self.curator.held)

    def test_curator_deprecated_semaphore_is_reported_with_a_caveat(self):
        self.enqueue(self.curator, ["old-semaphore"] * 2, "/old")
        for index in range(2):
            self.addCleanup(self.release, self.curator, index)
        wait_until(lambda: len(self.curator.held) == 2, "both leases")
        self.assertIn(sessions(self.look("/old"), "holds")[0], self.curator.held)
        assumed = self.look("/old")["assumed"]
        self.assertRegex(assumed, "^Assuming a lock.*InterProcessSemaphore")
        self.assertIn(assumed, watch(self.address, "/old"))
        stream = start(self.enterContext(ExitStack()), "watch", self.address, "/old", "--lang", "en").stdout
        self.assertIn(assumed, stream.readline() + stream.readline())

    def test_a_persistent_node_without_data_may_be_held(self):
        self.client.create("/flag")
        self.assertFalse(self.look("/flag")["holder_known"])
        self.assertIn("holder unknown", watch(self.address, "/flag"))
        self.client.delete(self.client.create("/flag/lock-", ephemeral=True, sequence=True))
        self.assertIn("free", watch(self.address, "/flag"))

    def test_a_stock_kazoo_lock_behind_curator_is_not_called_a_waiter(self):
        for library, recipe in (self.curator, "mutex"), (self.kazoo, "Lock"):
            library.acquire(0, recipe, "/mixed")
            self.addCleanup(self.release, library, 0)
            wait_until(lambda: library.held, "the lock")
        seen = self.look("/mixed")
        self.assertEqual([node["state"] for node in seen["nodes"]], ["holds", "unknown"])
        self.assertEqual([hint["id"] for hint in seen["hints"]], ["mixed-names"])

    def test_a_kazoo_reader_that_waits_for_a_later_writer(self):
        """The nodes and the watch are those of kazoo 2.8, whose later versions do not have this bug."""
        reader, writer = self.kazoo.clients[:2]
        reader.create("/late/a__rlock__", ephemeral=True, sequence=True, makepath=True)
        later = writer.create("/late/b__lock__", ephemeral=True, sequence=True)
        self.assertEqual([node["state"] for node in self.look("/late")["nodes"]], ["holds", "waits"])
        reader.get(later, lambda event: None)
        seen = self.look("/late")
        self.assertEqual([node["state"] for node in seen["nodes"]], ["waits", "waits"])
        self.assertEqual([hint["id"] for hint in seen["hints"]], ["later-writer"])

    def test_curator_waits_for_a_foreign_child(self):
        self.client.create("/blocked/0", makepath=True)
        self.enqueue(self.curator, ["mutex"], "/blocked")
        self.addCleanup(self.release, self.curator, 0)
        self.addCleanup(self.client.delete, "/blocked/0")
        wait_until(lambda: self.look("/blocked")["nodes"][1].get("watched_by"), "Curator to watch the child")
        seen = self.look("/blocked")
        self.assertEqual((self.curator.held, seen["holding"], seen["waiting"]), (set(), 0, 1))
        self.assertIn("blocked-by-child", [hint["id"] for hint in seen["hints"]])

    def test_layouts(self):
        cases = json.loads(Path(__file__).with_name("directories.json").read_text())
        with ThreadPoolExecutor(4) as pool:
            checks = {case["name"]: pool.submit(self.check_layout, case) for case in cases}
        for name, check in checks.items():
            with self.subTest(name):
                check.result()

    def check_layout(self, case):
        root = "/" + case["name"]
        for node in case["nodes"]:
            self.kazoo.clients["abcde".index(node.get("session", "a"))].create(
                root + node["path"], node.get("data", "").encode(), ephemeral="session" in node, makepath=True)
        connect = case.get("connect", "{server}{root}").format(server=self.address, root=root)
        [seen] = report(connect, case["watch"])["directories"]
        self.assertEqual(seen["layout"], case["layout"])
        self.assertEqual(seen["holder_known"], "unknown" not in case)
        for key, state in ("holders", "holds"), ("waiters", "waits"), ("unknown", "unknown"):
            names = [basename(node["name"]) for node in seen["nodes"] if node["state"] == state]
            self.assertCountEqual(names, case.get(key, []), key)
        self.assertEqual([hint["id"] for hint in seen["hints"]], case.get("hints", []))
        search = report(connect)
        self.assertTrue(search["whole"])
        self.assertEqual([lock["path"] for lock in search["locks"]], case["found"])
        if case["layout"] == "unknown":
            self.assertIn("holder unknown", watch(connect, case["watch"]))
            self.assertEqual(search["unrecognized"], [case["watch"]] if case["unknown"] else [])
            self.assertLessEqual(set(sessions(seen, "unknown")), set(self.kazoo.sessions))

    def test_single_node_changes_owner_between_listings(self):
        path = "/failover/ActiveStandbyElectorLock"
        self.client.create(path, ephemeral=True, makepath=True)
        streams = [self.stream(path), self.stream(dirname(path))]
        for index in range(2):
            for streamed in streams:
                streamed(lambda seen: sessions(seen, "holds") == [self.kazoo.sessions[index]])
            with self.kazoo.clients[index + 1].transaction() as takeover:
                takeover.delete(path)
                takeover.create(path, ephemeral=True)

    def test_search_reports_denied_subtrees(self):
        self.client.create("/acl/private/job/lock-", ephemeral=True, sequence=True, makepath=True)
        self.client.set_acls("/acl/private", PRIVATE)
        connect = self.address + "/acl"
        search = report(connect)
        self.assertEqual((search["whole"], search["denied"], search["locks"]), (False, ["/private"], []))
        self.assertIn("/private  not scanned", watch(connect))
        search = report(connect, "--auth-file", "-", input="user:password\n")
        self.assertEqual((search["whole"], search["locks"][0]["path"]), (True, "/private/job"))

    def test_lease_is_unknown_if_the_gate_is_denied(self):
        self.client.create("/hidden/leases/_c_1-lease-", ephemeral=True, sequence=True, makepath=True)
        self.client.create("/hidden/locks", acl=PRIVATE)
        seen = self.look("/hidden/leases")
        self.assertEqual((seen["holder_known"], seen["nodes"][0]["state"]), (False, "unknown"))

    def test_a_recording_names_no_holders_if_its_replay_would_show_wrong_ones(self):
        trace = Path(self.enterContext(tempfile.TemporaryDirectory()), "trace.jsonl")
        for name, warns in ("lock-", False), ("LOCK-SHARED-", True):
            for _ in range(2):
                self.client.create(f"/{name}/{name}", ephemeral=True, sequence=True, makepath=True)
            output = watch(self.address, "/" + name, "--out", trace, stderr=subprocess.STDOUT)
            self.assertEqual("cannot show who holds" in output, warns)
            replay = subprocess.check_output([BINARY, "play", trace, "--lang", "en"], text=True)
            self.assertIn(f"creates {name}0000000001", replay)
            self.assertIn("Holders: unknown" if warns else "Holders of", replay)


if __name__ == "__main__":
    unittest.main()
