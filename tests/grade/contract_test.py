"""A lock's other methods, interrupts and nesting, and the explanation of a beginner's slip."""

import json
import os
import subprocess
import tempfile
import unittest
from pathlib import Path

from grade_test import EXAMPLES, HERE, GradeTest, events_of, only, verdicts

LOCKS = HERE / "contract"
CONTRACT = only("other-methods", "interrupt", "nested-lock")
JAVA = "QueueLock.java"
PYTHON = "queue_lock.py"
JAVA_WAIT = "gone.await();"
PYTHON_WAIT = "gone.wait()"
KAZOO = """import kazoo.recipe.lock
class Library(kazoo.recipe.lock.Lock): pass
class Hasty:
    def __init__(self, zk, path): self.mutex = zk.Lock(path)
    def acquire(self, blocking=True):
        self.mutex.acquire(blocking)
        return True
    def release(self): self.mutex.release()
"""
NEVER_WATCHES = """import threading
class DoorLock:
    def __init__(self, zk): self.zk = zk
    def acquire(self):
        while self.zk.exists("/door"):
            threading.Event().wait()
        self.zk.create("/door", ephemeral=True)
    def release(self): self.zk.delete("/door")
"""
THROWS_IN_MAIN = """import org.apache.zookeeper.*;
public class Own {
  public static void main(String[] arguments) throws Exception {
    new ZooKeeper(System.getenv("LOCKSTEP_CONNECT"), 4000, event -> {}).exists("/", false);
    if (arguments.length == 0) throw new IllegalStateException("no settings");
    System.out.println("lockstep: acquired");
  }
}
"""
WAITS_AFTER_NODE_EXISTS = """import threading
from kazoo.exceptions import NodeExistsError
class DoorLock:
    def __init__(self, zk): self.zk = zk
    def acquire(self):
        try:
            self.zk.create("/door", ephemeral=True)
        except NodeExistsError:
            threading.Event().wait()
    def release(self): self.zk.delete("/door")
"""


class ContractTest(GradeTest):
    def changed(self, name, *replacements):
        """A copy of the lock, with each text replaced by the one after it."""
        text = (LOCKS / name).read_text()
        for old, new in zip(replacements[::2], replacements[1::2], strict=True):
            self.assertIn(old, text)
            text = text.replace(old, new)
        file = Path(tempfile.mkdtemp(dir=self.folder), name)
        file.write_text(text)
        return file

    def expect_causes(self, table):
        """Each row has a file, its cases, and for each cause its name and a part of its line."""
        reports = self.reports([*only(*cases.split()), file] for file, cases, _ in table)
        for (file, _, expected), report in zip(table, reports):
            with self.subTest(expected):
                self.assertEqual([one["cause"] for one in report["causes"]], list(expected), report)
                for cause in report["causes"]:
                    self.assertIn(expected[cause["cause"]], cause["line"]["code"], cause)
        return reports


class Contract(ContractTest):
    def test_each_hole_has_its_cause_and_line(self):
        self.expect_causes([(LOCKS / "ApiHolesLock.java", "other-methods interrupt nested-lock", {
            "stub": "void lockInterruptibly() {}", "interrupt": "catch (InterruptedException e)",
            "nested": "zk.delete(", "clean_up": "news.await("})])


class UnusualLocks(ContractTest):
    def test_a_stub_is_found_in_a_class_that_connects_in_lock(self):
        file = self.changed(
            JAVA, "final ZooKeeper zk", "ZooKeeper zk", "ZooKeeper zk, String path", "String path", "this.zk = zk;", "",
            "    node = zk", '    zk = new ZooKeeper("127.0.0.1:9", 4000, event -> {});\n    node = zk',
            "  public void unlock", "  public void lockInterruptibly() {}\n  public void unlock")
        self.expect_causes([(file, "other-methods", {"stub": "void lockInterruptibly() {}"})])

    def test_sound_locks_pass_and_say_what_was_not_tried(self):
        (self.folder / "locks.py").write_text(KAZOO)
        sound, fair, curator, kazoo, hasty = self.reports([*CONTRACT, *lock] for lock in (
            [LOCKS / "SoundLock.java"], [EXAMPLES / "FairLock.java"], [EXAMPLES / "CuratorLock.java"],
            ["locks.py", "--class", "Library"], ["locks.py", "--class", "Hasty"]))
        for report, expected in ((sound, "pass pass pass"), (fair, "skipped pass pass"), (curator, "pass pass pass"),
                                 (kazoo, "pass skipped pass"), (hasty, "fail skipped pass")):
            self.assertEqual(" ".join(verdicts(report).values()), expected, json.dumps(report, indent=1))
        self.assertIn("Not tried: priorityLock(int), tryLock(long, TimeUnit), lockInterruptibly().",
                      " ".join(sound["notes"]))
        self.assertIn("not reentrant", fair["cases"][2]["why"])
        self.assertIn("acquire(blocking=False)", hasty["cases"][0]["why"])

    def test_a_guess_is_not_the_students_failure(self):
        for report in self.reports([*only("hand-off"), LOCKS / name]
                                   for name in ("TwoConstructorsLock.java", "TryThenWaitLock.java")):
            self.assertEqual(verdicts(report), {"hand-off": "pass"}, report)
        for file in (self.changed("TwoConstructorsLock.java", 'new TwoConstructorsLock(zk, "me")', "null"),
                     self.changed("TryThenWaitLock.java", "news.await();", "news.await(); throw new Exception();")):
            result = self.run_grade(file, *only("hand-off"))
            self.assertEqual(result.returncode, 2, result.stdout + result.stderr)
            self.assertIn("CHECK", result.stdout + result.stderr)


class OwnExceptions(ContractTest):
    def test_they_come_first_with_their_line(self):
        (self.folder / "door.py").write_text(NEVER_WATCHES)
        (self.folder / "taken.py").write_text(WAITS_AFTER_NODE_EXISTS)
        watcher, *_, in_root = self.expect_causes([
            (LOCKS / "WatcherThrowsLock.java", "hand-off", {"watcher": "news.countDown(); // throws"}),
            (LOCKS / "SwallowedWaitLock.java", "busy-wait", {"monitor": "news.wait();"}),
            (LOCKS / "RetriesExpiredLock.java", "waiter-expires", {"expired": "zk.exists("}),
            (self.changed(PYTHON, "lambda event: gone.set()", "gone.set"), "hand-off", {"callback": "watch=gone.set"}),
            ("taken.py", "hand-off two-threads", {"no_watch": "Event().wait()"}),
            ("door.py", "hand-off waiter-reconnects two-threads", {"no_watch": "Event().wait()"})])
        self.assertIn("Your watcher threw NullPointerException", watcher["causes"][0]["why"])
        trace = in_root["causes"][0]["trace"]
        drawn = subprocess.run([os.environ["LOCKSTEP_BINARY"], "draw", trace, "--out", "door.svg"],
                               cwd=self.folder, capture_output=True, text=True)
        self.assertEqual(drawn.returncode, 0, drawn.stderr)

    def test_a_program_that_ends_with_an_exception(self):
        (self.folder / "Own.java").write_text(THROWS_IN_MAIN)
        [cause] = self.report([*only("hand-off"), "Own.java"])["causes"]
        self.assertIn("throw new IllegalStateException", cause["line"]["code"])

    def test_the_list_of_children_is_misread(self):
        unsorted, *_ = self.expect_causes([
            (self.changed(PYTHON, "sorted(", "list("), "hand-off", {"unsorted": "get_children("}),
            (self.changed(JAVA, "indexOf(name)", "indexOf(node)"), "hand-off", {"full_path": "indexOf(node)"}),
            (self.changed(JAVA, "place == 0", "queue.get(0) == name"), "hand-off", {"first": "== name"}),
            (self.changed(PYTHON, 'self.path + "/" + names', "names"), "busy-wait", {"bare_name": "exists("}),
            (self.changed(PYTHON, '"/n-"', '"n-"'), "hand-off", {"outside": "create("})])
        self.assertIn("[n-0000000001, n-0000000000]", unsorted["causes"][0]["why"])
        self.assertIn(r"n-0000000001\nn-0000000000", json.dumps(events_of(unsorted["cases"][0])))


class Slips(ContractTest):
    def test_the_other_slips_of_the_first_stage(self):
        self.expect_causes([
            (self.changed(JAVA, "Collections.sort(queue);", "", "/n-", "/node-"), "herd", {"unsorted": "getChildren("}),
            (self.changed(JAVA, 'dir + "/" + queue', "queue"), "hand-off", {"bare_name": "exists("}),
            (self.changed(JAVA, "gone.countDown()", "{}"), "hand-off", {"signal": JAVA_WAIT}),
            (self.changed(JAVA, "    node = zk", "    String node = zk", "zk.delete(", "if (node != null) zk.delete("),
             "hand-off", {"release": "String node = zk.create("}),
            (self.changed(PYTHON, "index(name)", "index(self.node)"), "hand-off", {"full_path": "index(self.node)"}),
            (self.changed(PYTHON, "delete(self.node)", 'delete(self.node.split("/")[-1])'), "hand-off",
             {"bare_name": "delete("}),
            (self.changed(PYTHON, "place = names.index(name)", "place = names.index(name) if name in names else 1",
                          "if self.zk.exists(", "if names and self.zk.retry(self.zk.exists, ",
                          "sorted(self.zk.get_children(self.path))",
                          'sorted(self.zk.retry(self.zk.get_children, self.path)) or ["n-0000000000"]'),
             "waiter-expires", {"expired": ""})])


class Waits(ContractTest):
    def test_other_clocks_and_queues_run_out_too(self):
        self.expect_causes([
            (self.changed(JAVA, "    while (true)",
                          "    Instant end = Instant.now().plusSeconds(30);\n    while (true)",
                          JAVA_WAIT, "gone.await(Duration.between(Instant.now(), end).toMillis(), "
                          "TimeUnit.MILLISECONDS);\nif (!Instant.now().isBefore(end)) throw new TimeoutException();"),
             "wait-timeout", {"clean_up": "gone.await("}),
            (self.changed(PYTHON, "import threading", "import threading, time", "        while True",
                          "        end = time.perf_counter() + 30\n        while True", PYTHON_WAIT,
                          "gone.wait(end - time.perf_counter())\n"
                          "            if time.perf_counter() >= end: return False"),
             "wait-timeout", {"clean_up": "gone.wait("}),
            (self.changed(PYTHON, "import threading", "import queue", "threading.Event()", "queue.SimpleQueue()",
                          "gone.set()", "gone.put(1)", PYTHON_WAIT,
                          "try: gone.get(timeout=30)\n                except queue.Empty: return True"),
             "wait-timeout", {"timeout": "gone.get("})])

    def test_a_wait_that_cannot_be_shortened_is_named(self):
        own_wait = ("  public void unlock",
                    '  void wait(String why) {}\n  void rest() { wait("a"); }\n  public void unlock')
        partly, claims, python = self.reports([*only("wait-timeout"), file] for file in (
            self.changed(JAVA, *own_wait),
            self.changed(JAVA, *own_wait, JAVA_WAIT, "if (!gone.await(30, TimeUnit.SECONDS)) return;"),
            self.changed(PYTHON, "threading.Event()", "threading.Lock(); gone.acquire()", "gone.set()",
                         "gone.release()", PYTHON_WAIT, "gone.acquire(timeout=30)")))
        self.assertEqual(verdicts(partly), {"wait-timeout": "pass"})
        self.assertIn("could not rewrite QueueLock.java:35", " ".join(partly["notes"]))
        self.assertEqual(verdicts(claims), {"wait-timeout": "fail"})
        self.assertEqual(verdicts(python), {"wait-timeout": "skipped"})
        self.assertIn("cannot shorten", python["cases"][0]["why"])


if __name__ == "__main__":
    unittest.main()
