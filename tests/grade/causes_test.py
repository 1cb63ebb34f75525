"""Timed waits, threads, other guesses, and the report that is grouped by cause."""

import re
import unittest
from concurrent.futures import ThreadPoolExecutor

from grade_test import EXAMPLES, HERE, GradeTest, only, verdicts

BEAN = HERE / "adapt" / "BeanLock.java"
NEW = only("wait-timeout", "two-threads")
LOCKS = """from mutants import *
class Five(BelieveWakeUp, CreateAgain, ParentRace, DeleteErrorIgnored, ListErrorLeavesNode):
    def release(self): print("noise\\n" * 50); super().release()
class Named(Correct):
    def __init__(self, zk, path, node_name): self.zk, self.path, self.name = zk, path, node_name
    def enqueue(self, prefix):
        self.create(self.name + "-")
        return next(name for name in self.queue() if name.startswith(self.name + "-"))
class Kazoo:
    def __init__(self, zk, path): self.mutex = zk.Lock(path)
    def lock(self): self.mutex.acquire()
    def unlock(self): self.mutex.release()
class Raising(Kazoo):
    def lock(self): self.mutex.acquire(); int("order")
class Counting(Kazoo):
    def lock(self): self.mutex.is_acquired or self.mutex.acquire()
"""


class Causes(GradeTest):
    def test_java(self):
        source = BEAN.read_text()
        (self.folder / "Parked.java").write_text(re.sub(
            r"if \(zk.exists.*\n.*\n", 'CompletableFuture<Object> done = new CompletableFuture<>();'
            'zk.addWatch(path + "/" + ahead, done::complete, AddWatchMode.PERSISTENT); {done.get(9, TimeUnit.MINUTES);',
            source))
        (self.folder / "Closing.java").write_text(
            source.replace("while (", "if (").replace("-1);", "-1);\n    zk.close();"))
        naive, closing, bean, parked, curator = self.reports([
            [*only("lost-delete"), EXAMPLES / "NaiveLock.java"],
            [*only("two-threads", "paused-holder"), "Closing.java"],
            [*NEW, BEAN], [*only("vanished-predecessor", "wait-timeout"), "Parked.java"],
            [*NEW, EXAMPLES / "CuratorLock.java"]])
        self.assertEqual([(one["result"], one["cause"], one["line"]["code"][:10]) for one in bean["causes"]],
                         [("fail", "timeout", "gone.await"), ("fail", "threads", "node = zk.")], bean)
        self.assertEqual([(one["result"], one["cause"], one["line"]["code"]) for one in closing["causes"]],
                         [("fail", "reuse", "zk.close();"), ("warn", "token", "return;")], closing)
        self.assertIn("zk.delete", naive["causes"][0]["line"]["code"])
        self.assertEqual(set(verdicts(curator).values()), {"pass"}, curator)
        for case, reason in zip(parked["cases"], ("uses addWatch", "cannot shorten"), strict=True):
            self.assertEqual(case["result"], "skipped", case)
            self.assertIn(reason, case["why"])

    def test_python(self):
        (self.folder / "mutants.py").write_text((HERE / "mutants.py").read_text())
        (self.folder / "locks.py").write_text(LOCKS)
        with ThreadPoolExecutor() as pool:
            five = pool.submit(self.run_grade, "locks.py", "--class", "Five", *only(
                "missing-parent", "middle-waiter-dies", "lost-create-reply", "lost-delete", "lost-read",
                "waiter-expires"))
            raising = pool.submit(self.run_grade, "locks.py", "--class", "Raising", *only("hand-off"))
            named, kazoo, counting = self.reports([*cases, "locks.py", "--class", name] for name, cases in (
                ("Named", only("hand-off")), ("Kazoo", NEW), ("Counting", only("two-threads"))))
        self.assertEqual(verdicts(named), {"hand-off": "pass"}, named)
        self.assertIn("each client now gets its own", " ".join(named["notes"]))
        self.assertNotIn("fail", verdicts(kazoo).values(), kazoo)
        self.assertEqual(verdicts(counting), {"two-threads": "warn"})
        self.assertIn("Both threads held the lock", counting["cases"][0]["why"])

        self.assertIn("ValueError: invalid literal", raising.result().stdout)
        self.assertNotIn("Usual fix", raising.result().stdout)

        text = five.result().stdout
        self.assertEqual(re.findall(r"(?m)^(\d)\. FAIL", text), list("12345"), text)
        self.assertEqual(re.search("Cases: (.*)", text)[1], "middle-waiter-dies, waiter-expires")
        self.assertLessEqual(len(text.splitlines()), 40)
        self.assertNotIn("noise", text)
        self.assertNotIn("Passing", text)
        details = (self.folder / "lockstep-grade" / "grade-details.txt").read_text()
        self.assertIn("noise", details)
        self.assertIn("/lockstep open ", details)
        self.assertNotIn(" lockstep open ", details)


if __name__ == "__main__":
    unittest.main()
