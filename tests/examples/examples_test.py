"""Runs the programs in recipes/examples on real servers.

    examples_test.py [CLASS[.TEST]]

Set EXAMPLES_CLASSPATH to test other ZooKeeper and Curator jars than Debian's.
"""

import collections
import contextlib
import re
import shutil
import signal
import sqlite3
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness import (
    EXAMPLES, TIMEOUT, Program, Proxy, Server, running, wait_until)

CREATE2, DELETE, EXISTS, GET_DATA = 15, 2, 3, 4  # ZooDefs.OpCode
QUEUED = ["FairLock", "CuratorLock", "LeaderWorker", "kazoo_lock.py"]
CORRECT = QUEUED + ["SingleNodeLock"]


class ZooKeeper(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        stack = contextlib.ExitStack()
        cls.addClassCleanup(stack.close)
        cls.server = Server(stack)
        cls.zk = cls.server.client

    def setUp(self):
        self.stack = contextlib.ExitStack()
        self.addCleanup(self.stack.close)

    def path(self, name):
        return f"/{self.id()}/{name}"

    def start(self, name, **options):
        return Program(
            self.stack, self.server, name, self.path(name), **options)

    def nodes(self, name):
        names = self.zk.get_children(self.path(name))
        names.sort(key=lambda child: child[-10:])
        return [f"{self.path(name)}/{child}" for child in names]

    def enqueue(self, name):
        """Adds a contender that the test controls."""
        single = name == "SingleNodeLock"
        child = {"SingleNodeLock": "lock", "LeaderWorker": "latch-",
                 "kazoo_lock.py": "a__lock__"}.get(name, "lock-")
        return self.zk.create(f"{self.path(name)}/{child}", ephemeral=True,
                              sequence=not single, makepath=True)

    def assert_holds(self, program, name):
        token = int(program.expect("acquired"))
        [node] = self.nodes(name)
        self.assertEqual(token, self.zk.exists(node).czxid)
        return token

    def test_hand_off_starting_without_a_parent(self):
        for name in CORRECT + ["NaiveLock"]:
            with self.subTest(name):
                first = self.start(name)
                first.expect("acquired")
                second = self.start(name)
                self.server.wait_for_watch(self.nodes(name)[0], by_other=True)
                self.assertEqual(second.reports(), [])
                first.release()
                second.expect("acquired")
                second.release()
                self.assertEqual(self.nodes(name), [])

    def test_paused_holder_is_replaced_by_one_with_a_higher_token(self):
        for name in CORRECT:
            with self.subTest(name):
                first = self.start(name, session_ms=3000)
                old_token = self.assert_holds(first, name)
                first.process.send_signal(signal.SIGSTOP)
                second = self.start(name)
                self.assertGreater(self.assert_holds(second, name), old_token)
                first.process.send_signal(signal.SIGCONT)
                first.expect("lost")
                if name == "LeaderWorker":
                    wait_until(lambda: "job stopped" in first.lines(), name)
                if name in ["FairLock", "CuratorLock", "kazoo_lock.py"]:
                    first.send("release")
                    self.assertEqual(first.process.wait(TIMEOUT), 0)
                    self.assertEqual(first.reports()[-1], "lost")

    def test_waiter_keeps_waiting_when_the_middle_waiter_leaves(self):
        for name in QUEUED:
            with self.subTest(name):
                holder, middle = self.enqueue(name), self.enqueue(name)
                last = self.start(name)
                self.server.wait_for_watch(middle)
                self.zk.delete(middle)
                self.server.wait_for_watch(holder)
                self.assertEqual(last.reports(), [])
                self.zk.delete(holder)
                self.assert_holds(last, name)

    def test_naive_lock_watches_a_predecessor_that_is_gone(self):
        holder = self.enqueue("NaiveLock")
        proxy = Proxy(self.stack, self.server, EXISTS, holder,
                      before=lambda: self.zk.delete(holder))
        waiter = self.start("NaiveLock", port=proxy.port)
        self.server.wait_for_watch(holder)
        waiter.wait_for_stack_frame("Object.wait", "NaiveLock.acquire")
        self.assertEqual(len(self.nodes("NaiveLock")), 1)
        self.assertEqual(waiter.reports(), [])

    def test_naive_lock_admits_two_holders(self):
        holder, middle = self.enqueue("NaiveLock"), self.enqueue("NaiveLock")
        last = self.start("NaiveLock")
        self.server.wait_for_watch(middle)
        last.wait_for_stack_frame("Object.wait", "NaiveLock.acquire")
        self.zk.delete(middle)
        last.expect("acquired")
        self.assertEqual(self.nodes("NaiveLock")[0], holder)

    def test_holder_releases_just_before_the_watch_is_set(self):
        for name in ["FairLock", "SingleNodeLock"]:
            with self.subTest(name):
                holder = self.enqueue(name)
                proxy = Proxy(self.stack, self.server, GET_DATA, holder,
                              before=lambda: self.zk.delete(holder))
                self.assert_holds(self.start(name, port=proxy.port), name)

    def test_lost_create_reply_leaves_no_orphan(self):
        for name in ["FairLock", "SingleNodeLock"]:
            with self.subTest(name):
                self.zk.ensure_path(self.path(name))
                created = []
                proxy = Proxy(
                    self.stack, self.server, CREATE2, self.path(name),
                    instead_of_reply=lambda: created.extend(self.nodes(name)))
                self.assert_holds(self.start(name, port=proxy.port), name)
                self.assertEqual(self.nodes(name), created)

    def test_single_node_lock_waits_for_another_attempt_of_its_session(self):
        name = "SingleNodeLock"
        self.zk.ensure_path(self.path(name))
        node = f"{self.path(name)}/lock"
        # With other data, the node is what a second thread would have created.
        proxy = Proxy(
            self.stack, self.server, CREATE2, self.path(name),
            instead_of_reply=lambda: self.zk.set(node, b"another attempt"))
        waiter = self.start(name, port=proxy.port)
        self.server.wait_for_watch(node)
        other_token = self.zk.exists(node).czxid
        self.zk.delete(node)
        self.assertGreater(int(waiter.expect("acquired")), other_token)

    def test_lost_delete_reply_spares_the_next_holder(self):
        for name in ["FairLock", "SingleNodeLock"]:
            with self.subTest(name):
                proxy = Proxy(self.stack, self.server, DELETE, self.path(name),
                              instead_of_reply=lambda: self.enqueue(name))
                holder = self.start(name, port=proxy.port)
                holder.expect("acquired")
                holder.release()
                self.assertEqual(len(self.nodes(name)), 1)

    def test_waiter_leaves_the_queue_on_timeout(self):
        for name in ["FairLock", "CuratorLock", "kazoo_lock.py"]:
            with self.subTest(name):
                holder = self.enqueue(name)
                self.start(name, args=["1"]).expect("gave-up")
                self.assertEqual(self.nodes(name), [holder])

    def test_holder_pauses_then_resumes_or_stops(self):
        for name in ["FairLock", "CuratorLock"]:
            with self.subTest(name):
                proxy = Proxy(self.stack, self.server, DELETE, self.path(name))
                holder = self.start(name, port=proxy.port)
                token = self.assert_holds(holder, name)

                def write_while_cut_off(count):
                    proxy.cut = True
                    wait_until(lambda: holder.reports().count("suspended")
                               == count, "the disconnect")
                    holder.send("")
                    holder.wait_for_stack_frame("", f"{name}.confirmHeld")

                write_while_cut_off(1)
                self.assertEqual(holder.reports("write "), [])
                proxy.cut = False
                wait_until(lambda: holder.reports("write "), "the write")
                write_while_cut_off(2)
                self.zk.delete(self.nodes(name)[0])
                proxy.cut = False
                self.assertEqual(holder.process.wait(TIMEOUT), 0)
                self.assertEqual(
                    holder.reports("write "), [f"with token {token}"])
                self.assertEqual(
                    holder.reports()[1:], ["suspended", "suspended", "lost"])

    def test_releasing_a_deleted_node_reports_a_lost_lock(self):
        for name in ["FairLock", "CuratorLock"]:
            with self.subTest(name):
                holder = self.start(name)
                holder.expect("acquired")
                self.zk.delete(self.nodes(name)[0])
                successor = self.enqueue(name)
                holder.send("release")
                self.assertEqual(holder.process.wait(TIMEOUT), 0)
                self.assertEqual(holder.reports()[1:], ["lost"])
                self.assertEqual(self.nodes(name), [successor])

    def test_interrupted_waiter_leaves_the_queue_and_keeps_its_session(self):
        name = "InterruptedWaiter"
        holder = self.enqueue(name)
        waiter = self.start(name)
        waiter.expect("interrupted while creating")
        self.server.wait_for_watch(holder)
        # Number 1 was the node whose name the waiter never learned.
        self.assertEqual([int(node[-10:]) for node in self.nodes(name)], [0, 2])
        waiter.send("interrupt")
        waiter.expect("interrupted while waiting")
        self.assertEqual(self.nodes(name), [holder])
        self.zk.delete(holder)
        waiter.send("acquire")
        self.assert_holds(waiter, name)
        waiter.expect("not reentrant")

    def test_fair_lock_ignores_a_child_without_a_number(self):
        self.zk.create(self.path("FairLock") + "/note", makepath=True)
        holder = self.start("FairLock")
        holder.expect("acquired")
        holder.release()

    def test_leader_stops_its_job_before_it_resigns(self):
        leader = self.start("LeaderWorker")
        leader.expect("acquired")
        leader.release()
        self.assertEqual(
            leader.lines()[-2:], ["job stopped", "lockstep: released"])


class Sql(unittest.TestCase):
    def test_stale_write_is_rejected_and_the_other_row_is_untouched(self):
        output = subprocess.check_output(
            ["sqlite3", "-bail"], text=True,
            input=(EXAMPLES / "fenced_update.sql").read_text())
        self.assertEqual(output.split(), [
            "1", "1", "0", "sku-1|80|102", "sku-2|100|0",
            "1", "80", "1", "sku-1|80|103", "sku-2|90|0"])

    def test_each_update_in_the_course_changes_one_of_two_rows(self):
        lessons = EXAMPLES.parents[1] / "lessons"
        files = [*lessons.rglob("*.json"), *lessons.rglob("*.md")]
        # A statement can continue in a chapter's next Java string, or in the
        # next line of a lesson's listing.
        continued = (r'"\n +\+ "|"[^\n]*\n +\{"java": "(?= +WHERE)'
                     r'| RETURNING n \\\\gset')
        texts = {file.name: re.sub(continued, "", file.read_text("utf-8"))
                 for file in files}
        statements = {
            (name, sql.replace("\\n", "\n"))
            for name, text in texts.items()
            for sql in re.findall(r"UPDATE stock\s+SET[^`;\"]*", text)}
        self.assertTrue(statements)
        for name, sql in sorted(statements):
            with (self.subTest(name, sql=sql),
                  contextlib.closing(sqlite3.connect(":memory:")) as db):
                key = next(iter(re.findall(r"'(sku-\d+)'", sql)), 1)
                db.execute(
                    "CREATE TABLE stock (id, sku, value, n, quantity, token)")
                db.executemany(
                    "INSERT INTO stock VALUES (?, ?, 99, 99, 99, 0)",
                    [[key, key], ["other", "other"]])
                parameters = collections.defaultdict(lambda: 1)
                if "?" in sql:
                    parameters = [1] * sql.count("?")
                if sql.endswith("AND n = :n"):
                    parameters["n"] = 99
                if sql.endswith("AND value = ?"):
                    parameters[-1] = 99  # the value that was read
                # Only the reset of all tokens is meant for every row.
                rows = 2 if sql == "UPDATE stock SET token = 0" else 1
                self.assertEqual(db.execute(sql, parameters).rowcount, rows)


class Redis(unittest.TestCase):
    def test_only_the_owner_can_release(self):
        with contextlib.ExitStack() as stack:
            folder = stack.enter_context(tempfile.TemporaryDirectory())
            address = Path(folder, "socket")
            # Debian's redis-tools ships the server under another name.
            stack.enter_context(running(
                ["redis-server", "--port", "0", "--unixsocket", address],
                executable=shutil.which("redis-check-rdb"), cwd=folder,
                stdout=subprocess.DEVNULL))

            def redis(*words):
                return subprocess.run(
                    ["redis-cli", "-s", address, *words], text=True,
                    capture_output=True).stdout.strip()

            wait_until(lambda: redis("PING") == "PONG", "Redis to start")
            release = ["--eval", EXAMPLES / "redis_release.lua", "key", ","]
            redis("SET", "key", "B", "NX", "PX", "600000")
            self.assertEqual(redis(*release, "A"), "0")
            self.assertEqual(redis("GET", "key"), "B")
            self.assertEqual(redis(*release, "B"), "1")
            self.assertEqual(redis("EXISTS", "key"), "0")


if __name__ == "__main__":
    unittest.main()
