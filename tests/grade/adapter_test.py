"""Locks that Lockstep cannot call by itself get an adapter and no verdict. See "Adapters" in docs/grade.md."""

import json
import re
import shlex
import unittest
from xml.etree import ElementTree

from adapt_test import UNUSED_ADDRESS, AdaptTest, places
from grade_test import DriveTest, only, shown, verdicts

TENANT = """package shop;
public class Tenant {
  static class Options { String root = "/tenants/"; }
  @Autowired private Options options;
  final CuratorFramework client = CuratorFrameworkFactory.newClient("%s", new RetryOneTime(1));
  public void start() { client.start(); }
  InterProcessMutex lock(String key) throws Exception {
    InterProcessMutex mutex = new InterProcessMutex(client, options.root + key.split(":")[1]);
    mutex.acquire();
    return mutex;
  }
  void unlock(InterProcessMutex mutex) throws Exception { mutex.release(); }
}
""" % UNUSED_ADDRESS
POOL = """from kazoo.client import KazooClient
class Job:
    def __init__(self, options):
        zk = KazooClient("%s")
        zk.start(60)
        self.inner = zk.Lock(options.build_path())
    def acquire(self, timeout=None): return self.inner.acquire(timeout=timeout)
    def release(self): self.inner.release()
Job(None).acquire()
""" % UNUSED_ADDRESS


class AdapterTest(AdaptTest):
    def draft(self, source):
        """Returns the adapter and the printed command's arguments."""
        result = self.run_grade("--format", "gradescope", source)
        self.assertEqual(result.returncode, 2, result.stdout + result.stderr)
        self.assertNotIn("score", json.loads(result.stdout))
        self.assertNotIn("FAIL", result.stdout + result.stderr)
        self.message = result.stderr
        arguments = shlex.split(re.search("Then run: .*?lockstep grade (.*)", result.stderr)[1])
        self.assertEqual(arguments[-2:], ["--lang", "en"])  # run_grade() adds these again.
        return self.folder / arguments[0], arguments[:-2]


class Adapters(AdapterTest):
    def test_a_wrong_guess_in_java(self):
        self.write("my shop/Tenant.java", TENANT)
        adapter, arguments = self.draft("my shop/Tenant.java")
        self.assertIn('guessed: options = <shop.Tenant$Options>; key = "stock"', self.message)
        self.assertIn("ArrayIndexOutOfBoundsException at Tenant.java:8", self.message)
        self.assertRegex(self.message, r'\d+: var result = lock.lock\("stock"\);  // CHECK String key')
        result = self.run_grade("--format", "junit", *arguments)
        suite = ElementTree.fromstring(result.stdout)
        self.assertEqual((result.returncode, suite.get("failures"), suite.get("errors")), (2, "0", "1"))

        edited = adapter.read_text().replace('"stock"', '"acme:stock"')
        adapter.write_text(edited)
        self.assertEqual(verdicts(self.report(only("hand-off") + arguments)), {"hand-off": "pass"})
        self.draft("my shop/Tenant.java")
        self.assertEqual(adapter.read_text(), edited)

    def test_an_unknown_argument_in_python(self):
        self.write("job-lock.py", POOL)
        adapter, arguments = self.draft("job-lock.py")
        adapter.write_text(adapter.read_text().replace(
            "options=None", "type('Options', (), {'build_path': lambda: '/jobs/one'})"))
        report = self.report(only("hand-off", "timed-try-lock") + arguments)
        self.assertEqual(set(verdicts(report).values()), {"pass"}, report)


class AdapterGuesses(AdapterTest):
    def test_an_unedited_adapter_gives_no_verdict(self):
        self.write("later.py", "import kazoo, threading\nclass Later:\n"
                               " def __init__(self, zk): self.inner = zk.Lock('/l')\n"
                               " def acquire(self, on_granted):\n  self.inner.contenders()\n"
                               "  threading.Timer(1, lambda: on_granted()).start()\n def release(self): pass")
        self.write("Url.java", "import org.apache.zookeeper.*;\npublic class Url {\n"
                               " static class Settings { Settings(String url) { url.split(\"//\")[1].trim(); } }\n"
                               " ZooKeeper zk; public Url(Settings s) {} void lock() {} void unlock() {} }")
        for source, mark in ("later.py", "CHECK on_granted"), ("Url.java", "CHECK how this object is set up"):
            with self.subTest(source):
                _, arguments = self.draft(source)
                self.assertIn(mark, self.message)
                self.draft(arguments[0])

    def test_a_path_for_a_parameter_of_another_name_is_a_guess(self):
        self.write("keyed.py", "class Keyed:\n def lock(self, zk, key):\n  assert '/' not in key\n  zk.Lock(key)\n"
                               " def unlock(self): pass")
        self.draft("keyed.py")
        self.assertIn("guessed: key = $LOCKSTEP_PATH", self.message)

    def test_a_script_without_a_lock_class(self):
        self.write("nightly.py", f"from kazoo.client import KazooClient\nzk = KazooClient('{UNUSED_ADDRESS}')\n"
                                 "zk.start()\nwith zk.Lock('/nightly'): print('working')")
        adapter, arguments = self.draft("nightly.py")
        lines = iter(["self.held = self.client.Lock('/nightly'); self.held.acquire()", "self.held.release()"])
        adapter.write_text(re.sub("raise NotImplementedError.*", lambda _: next(lines), adapter.read_text()))
        self.assertEqual(verdicts(self.report(only("hand-off") + arguments)), {"hand-off": "pass"})

    def test_a_lock_that_fails_without_a_guess_gets_a_verdict_at_its_first_cause(self):
        self.write("own.py", "import kazoo\nclass Own:\n def __init__(self, zk): self.zk = zk\n def lock(self):\n"
                             "  try:\n   self.zk.get('/absent')\n  except Exception as error:\n"
                             "   raise RuntimeError from error\n def unlock(self): pass")
        [case] = self.report(only("hand-off") + ["own.py"])["cases"]
        self.assertEqual((case["result"], places(case)), ("fail", [("exception", "own.py", 6)]))

    def test_parts_are_no_candidates_and_real_locks_can_all_be_graded(self):
        body = "\n def __init__(self, zk): self.inner = zk.Lock('/l')\n def lock(self): self.inner.acquire()\n" \
               " def close(self): self.inner.release()\n"
        self.write("locks.py", f"class Core:{body}class _Queue:{body}class ReadLock:{body}"
                               "class Fair(Core): pass\nclass Eager(Core):\n def lock(self): self.inner.contenders()")
        self.expect_error(2, "--class: locks.Fair, locks.Eager; or grade each with --class all", "locks.py")
        output = self.run_grade("--class", "all", *only("hand-off", "lock-again"), "locks.py").stdout
        self.assertRegex(output, "locks locks.Fair  100%")
        self.assertRegex(output, "locks locks.Eager  0%")
        self.assertIn("close() ends the object",
                      (self.folder / "lockstep-grade/reports/locks locks.Fair/report.txt").read_text())


class AdapterWindow(DriveTest):
    def test_the_page_offers_the_adapter_and_runs_it(self):
        (self.folder / "job.py").write_text(POOL)
        self.drive(
            {"key": "s"}, {"click": "page/9"}, {"click": "grade/file/job.py"}, {"key": "enter"},
            shown("grade/adapter/run"), {"expect_on_screen": "# CHECK options"}, {"expect_legible": True},
            {"click": "grade/adapter/run"}, shown("still passes a placeholder"), {"expect_legible": True})


if __name__ == "__main__":
    unittest.main()
