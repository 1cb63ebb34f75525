"""What is observed decides a verdict and its explanation. The expected results follow docs/grade.md."""

import json
import shutil
import subprocess
import unittest

from contract_test import JAVA, JAVA_WAIT, PYTHON, PYTHON_WAIT, ContractTest
from grade_test import HERE, only, python, verdicts

WRAPPERS = """import contextlib, time
class Wrapper:
    def __init__(self, zk, path): self.inner = zk.Lock(path)
    def acquire(self): return self.inner.acquire()
    def release(self): self.inner.release()
class Entered(Wrapper):
    def __enter__(self): return self.inner.acquire(blocking=False)
    def __exit__(self, *error): self.inner.release()
class Yielded:
    def __init__(self, zk, path): self.inner = zk.Lock(path)
    @contextlib.contextmanager
    def locked(self): yield self.inner.acquire(blocking=False)
class Defaults(Wrapper):
    def __init__(self, zk, path, wait=120, log_dir="logs"):
        assert (wait, log_dir) == (120, "logs")
        super().__init__(zk, path)
class Declines(Wrapper):
    def acquire(self, blocking=False): return self.inner.acquire(blocking)
class AsksOnce(Wrapper):
    def acquire(self):
        self.inner.acquire(blocking=False)
        while not self.inner.is_acquired:
            time.sleep(0.1)
"""
NO_IMPORT = """class Permit:
    def __init__(self, client, path): self.inner = client.Semaphore(path, max_leases=1)
    def acquire(self): return self.inner.acquire()
    def release(self): self.inner.release()
"""
QUITTERS = """from mutants import *
class Brief(Correct):
    def acquire(self):
        if not super().acquire(0.2): raise TimeoutError
class Nervous(Correct):
    def wait_for(self, name, deadline):
        states = []
        self.zk.add_listener(states.append)
        super().wait_for(name, deadline)
        time.sleep(0.1)
        return None if states else False
class Careless(Nervous):
    def give_up(self): return False
class Fickle(Correct):
    def wait_for(self, name, deadline):
        super().wait_for(name, deadline)
        return False if self.queue()[0] == self.node else None
class Deaf(Correct):
    def watch(self, name, woken): return super().watch(name, threading.Event())
class Worker(Correct):
    def acquire(self):
        thread = threading.Thread(target=super().acquire)
        thread.start()
        thread.join()
class Lucky(Correct):
    def enqueue(self, prefix):
        with open("starts", "a") as starts:
            starts.write("x")
            return super().enqueue("abdc"[starts.tell() - 1] + "-")
    def queue(self): return sorted(self.children())
"""
# A process has only one tracer, so Lockstep's ptrace is refused.
TRACED = "import ctypes; assert ctypes.CDLL(None).ptrace(0, 0, 0, 0) == 0\n"
OWNS_FILE = """import fcntl, os
own = open(os.environ["LOCKSTEP_CLIENT"], "w")
fcntl.flock(own, fcntl.LOCK_EX | fcntl.LOCK_NB)
"""
IGNORES_TIMEOUT = """class Hurried extends InterProcessMutex {
  Hurried(CuratorFramework client, String path) { super(client, path); }
  public boolean acquire(long time, TimeUnit unit) throws Exception { super.acquire(time, unit); return true; }
}
"""
PARSER = """package org.apache.zookeeper.client;
public final class ConnectStringParser {
  public enum ConnectionType { DNS_SRV, HOST_PORT }
  public ConnectStringParser(String text) {}
  public ConnectionType getConnectionType() { return null; }
  %s
}
"""


def correct_program(start):
    return python(start + (HERE / "variant_locks.py").read_text().replace("globals()[sys.argv[1]]", "Correct"))


class FairTest(ContractTest):
    def setUp(self):
        super().setUp()
        shutil.copy(HERE / "mutants.py", self.folder)
        (self.folder / "quitters.py").write_text(QUITTERS)
        (self.folder / "wrappers.py").write_text(WRAPPERS)

    def classes(self, file, *runs):
        """Each run is a class and its cases, separated by spaces."""
        return self.reports([file, "--class", name, *only(*cases)] for name, *cases in map(str.split, runs))

    def expect_case(self, report, result, reason="", index=0):
        case = report["cases"][index]
        self.assertEqual(case["result"], result, json.dumps(case, indent=1))
        self.assertIn(reason, case["why"])


class Calls(FairTest):
    def test_with_runs_its_body_whatever_enter_returns(self):
        entered, yielded = self.classes("wrappers.py", "Entered other-methods", "Yielded hand-off")
        self.expect_case(entered, "fail", "__enter__ returned False")
        self.assertIn("def __enter__", entered["causes"][0]["line"]["code"])
        self.expect_case(yielded, "fail", "B claimed the lock while A")

    def test_defaults_are_kept_and_kazoo_need_not_be_imported(self):
        (self.folder / "permit.py").write_text(NO_IMPORT)
        defaults, declines = self.classes("wrappers.py", "Defaults hand-off", "Declines busy-wait other-methods")
        self.expect_case(defaults, "pass")
        self.expect_case(declines, "skipped", "the polling is Lockstep's own")
        self.expect_case(declines, "pass", index=1)
        self.assertIn("acquire() does not wait for the lock", " ".join(declines["notes"]))
        self.expect_case(self.report(["permit.py", *only("hand-off")]), "pass")


class GivingUp(FairTest):
    def test_a_clean_end_is_skipped_and_any_other_fails(self):
        brief, nervous, careless, fickle = self.classes(
            "quitters.py", "Brief hand-off", "Nervous waiter-reconnects", "Careless waiter-reconnects",
            "Fickle middle-waiter-dies")
        self.expect_case(brief, "skipped", "B gave up")
        self.assertFalse(brief["complete"])
        self.expect_case(nervous, "skipped", "B gave up when it was disconnected")
        self.assertTrue(nervous["complete"])
        self.expect_case(careless, "fail", "left its node")
        self.expect_case(fickle, "fail", "C gave up")


class SecondWait(FairTest):
    def test_an_event_that_is_not_renewed(self):
        stale = ("self.path = path", "self.path = path; self.gone = threading.Event()",
                 "gone = threading.Event()\n            if", "gone = self.gone\n            if")
        claims, spins = self.expect_causes([
            (self.changed(PYTHON, *stale, PYTHON_WAIT, "return gone.wait()"), "lock-again", {"reset": PYTHON_WAIT}),
            (self.changed(PYTHON, *stale), "lock-again", {"reset": PYTHON_WAIT})])
        self.expect_case(claims, "fail", "B claimed the lock while A")
        self.expect_case(spins, "warn", "ended at once")


class Untested(FairTest):
    def test_an_early_notification_needs_the_locking_thread_to_be_held(self):
        traced, worker = self.reports([only("early-notification") + correct_program(TRACED),
                                       [*only("early-notification"), "quitters.py", "--class", "Worker"]])
        self.expect_case(traced, "skipped", "ptrace")
        self.expect_case(worker, "skipped", "another thread")

    def test_names_that_are_in_order_by_chance_prove_nothing(self):
        [lucky] = self.classes("quitters.py", "Lucky name-order")
        self.expect_case(lucky, "fail", "first by name")


class SharedFiles(FairTest):
    def test_cases_that_disturb_each_other_run_again_alone(self):
        cases = ("hand-off", "holder-dies", "paused-holder")
        report = self.report(["--jobs", "2", *only(*cases), *correct_program(OWNS_FILE)])
        self.assertEqual(verdicts(report), dict.fromkeys(cases, "pass"), report)


class OneCause(FairTest):
    def test_a_waiter_that_is_stuck_without_a_fault_has_no_other_cause(self):
        cases = only("hand-off", "waiter-expires")
        deaf, once = self.reports([[*cases, "quitters.py", "--class", "Deaf"],
                                   [*cases, "wrappers.py", "--class", "AsksOnce"]])
        self.assertEqual([(one["cause"], len(one["cases"])) for one in deaf["causes"]], [("signal", 2)], deaf)
        self.assertEqual([(one["fix"], len(one["cases"])) for one in once["causes"]], [(None, 2)], once)


class Explanations(FairTest):
    def test_a_false_claim_during_a_disconnect(self):
        swallows = self.changed(PYTHON, "    def lock(self):\n", """    def lock(self):
        try:
            self.queue()
        except KeyError:
            pass
        except Exception as swallowed:
            print(swallowed)

    def queue(self):
""", "            if place == 0:", """            try:
                pass
            except Exception:
                pass
            if place == 0:""")
        lost, early = self.reports([[*only("lost-read"), swallows], [
            *only("waiter-reconnects"), self.changed(PYTHON, PYTHON_WAIT, "return gone.wait()")]])
        self.assertIn("swallowed", lost["causes"][0]["line"]["code"])
        self.expect_case(early, "fail", "B was briefly disconnected while A held the lock. B claimed")


class JavaObservations(FairTest):
    def test_a_wait_in_a_future_is_interrupted(self):
        self.expect_causes([(self.changed(
            JAVA, "public void lock", "public long lock", "return;", "return 1;",
            "CountDownLatch gone = new CountDownLatch(1)", "CompletableFuture<Object> gone = new CompletableFuture<>()",
            "gone.countDown()", "gone.complete(event)",
            JAVA_WAIT, "try { gone.get(); } catch (InterruptedException e) { return 2; }"),
            "interrupt", {"interrupt": "gone.get()"})])

    def test_the_handler_that_swallows_the_error(self):
        file = self.changed(JAVA, "  public void lock() throws Exception {\n", """  public void lock() {
    try {
      queue();
    } catch (Exception swallowed) {
    }
  }

  private void queue() throws Exception {
    if (zk.exists(dir, false) == null) zk.create(dir, null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
""", JAVA_WAIT, "try {\n          gone.await();\n        } catch (InterruptedException e) {\n        }")
        [report] = self.expect_causes([
            (file, "missing-parent waiter-expires", {"error": "swallowed", "parent": "PERSISTENT"})])
        self.expect_case(report, "fail", "that call failed", index=1)

    def test_a_watchers_exception_is_seen_without_unsafe(self):
        report = self.report([*only("hand-off"), HERE / "contract" / "WatcherThrowsLock.java"],
                             JDK_JAVA_OPTIONS="--limit-modules java.se,jdk.compiler,jdk.zipfs,jdk.management")
        self.assertEqual(report["causes"][0]["cause"], "watcher", report)
        self.assertNotIn("Unsafe", json.dumps(report))

    def test_an_ignored_timeout_of_curator_is_no_missing_queue(self):
        (self.folder / "Hurried.java").write_text(IGNORES_TIMEOUT)
        self.expect_causes([("Hurried.java", "timed-try-lock", {"timeout": "super.acquire("})])

    def parser_jar(self, name, member):
        source = self.folder / name / "ConnectStringParser.java"
        source.parent.mkdir()
        source.write_text(PARSER % member)
        subprocess.run(["javac", "-J-XX:TieredStopAtLevel=1", "-d", source.parent, source], check=True)
        return shutil.move(shutil.make_archive(str(source.parent), "zip", source.parent, "org"), f"{source.parent}.jar")

    def test_a_newer_client_works_or_is_refused_by_name(self):
        asks = self.changed(JAVA, "dir = path;", "dir = path; new org.apache.zookeeper.client.ConnectStringParser(path)"
                                                 ".getConnectionType().name();")
        self.expect_case(self.report([*only("hand-off"), "--classpath", self.parser_jar("next", ""), asks]), "pass")
        result = self.run_grade(*only("hand-off"), "--classpath", self.parser_jar("later", "public void more() {}"),
                                asks)
        self.assertEqual(result.returncode, 3, result.stderr)
        self.assertIn("later.jar", result.stderr)


if __name__ == "__main__":
    unittest.main()
