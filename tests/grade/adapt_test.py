"""Grades lock classes that do not speak the line protocol. The locks in adapt/ have the shapes that tutorials use."""

import json
import shutil
import socket
import subprocess
import unittest
from pathlib import Path

from grade_test import EXAMPLES, HERE, DriveTest, GradeTest, only, shown, verdicts

LOCKS = HERE / "adapt"
UNUSED_ADDRESS = "127.0.0.1:9"


def line_of(name, code):
    [number] = [index + 1 for index, line in enumerate((LOCKS / name).read_text().splitlines()) if code in line]
    return number


def places(case):
    return [(one["kind"], Path(one["frames"][0]["file"]).name, one["frames"][0]["line"]) for one in case["locations"]]


class AdaptTest(GradeTest):
    """Every lock names a decoy server, which must get no connection."""

    def setUp(self):
        super().setUp()
        self.decoy = self.enterContext(socket.create_server(("127.0.0.1", 0), backlog=100))
        self.decoy.setblocking(False)
        self.address = "127.0.0.1:%d" % self.decoy.getsockname()[1]

    def tearDown(self):
        self.assertRaises(BlockingIOError, self.decoy.accept)

    def write(self, name, text, encoding="utf-8"):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text.replace(UNUSED_ADDRESS, self.address), encoding)
        return path

    def copy(self, name, folder="", encoding="utf-8"):
        return self.write(Path(folder, name), (LOCKS / name).read_text("utf-8"), encoding)

    def expect_error(self, code, text, *arguments, **variables):
        result = self.run_grade(*arguments, **variables)
        self.assertEqual(result.returncode, code, result.stdout + result.stderr)
        self.assertIn(text, result.stderr)

    def expect_place(self, case, kind, name, code):
        self.assertEqual(places(case)[:1], [(kind, name, line_of(name, code))], case)
        self.assertIn(code, case["locations"][0]["frames"][0]["code"])


class AdaptedLocks(AdaptTest):
    def test_locks_are_graded_as_saved_and_failures_point_at_their_line(self):
        self.copy("MonitorLock.java", encoding="gbk")
        self.copy("StockLock.java", "shop/src/main/java/com/example/shop", "utf-8-sig")
        self.write("shop/src/main/resources/shop.properties", f"zookeeper={UNUSED_ADDRESS}/shop")
        self.write("shop/src/main/java/Unrelated.java", "class Unrelated extends org.absent.Base {}")
        self.copy("queue_lock.py", encoding="gbk")
        self.copy("node_lock.py")
        before = {path: path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}

        monitor, curator, queue, node = self.reports([
            only("vanished-predecessor", "middle-waiter-dies") + ["MonitorLock.java"],
            only("lock-again") + ["shop"],
            only("vanished-predecessor", "middle-waiter-dies", "lock-again") + ["queue_lock.py"],
            only("hand-off", "missing-parent", "stale-release") + ["node_lock.py"]])

        self.assertEqual(monitor["adapted"], {"class": "MonitorLock", "file": str(self.folder / "MonitorLock.java"),
                                              "lock": "getLock", "unlock": "close"})
        self.assertIn('Setup: MonitorLock(servers=$LOCKSTEP_CONNECT, topic="stock")', monitor["notes"])
        self.expect_place(monitor["cases"][0], "waiting", "MonitorLock.java", "wait(); // 等待通知")
        self.assertEqual([frame["function"] for frame in monitor["cases"][0]["locations"][0]["frames"]],
                         ["awaitDeletion", "getLock"])
        self.expect_place(monitor["cases"][1], "claim", "MonitorLock.java", "zk.exists(predecessor")

        self.assertEqual(verdicts(curator), {"lock-again": "pass"}, curator)
        self.assertEqual(curator["adapted"]["class"], "com.example.shop.StockLock")

        self.expect_place(queue["cases"][0], "waiting", "queue_lock.py", "woken.wait()  # 等待通知")
        self.expect_place(queue["cases"][1], "claim", "queue_lock.py", "self.zk.exists(")
        self.assertEqual(queue["cases"][2]["result"], "pass", queue)

        self.assertEqual(verdicts(node), {"hand-off": "pass", "missing-parent": "fail", "stale-release": "fail"}, node)
        self.assertEqual(node["cases"][0]["locations"], [])
        self.expect_place(node["cases"][1], "exception", "node_lock.py", "self.client.create(")
        self.expect_place(node["cases"][2], "delete", "node_lock.py", "self.client.delete(")

        after = {path: path.read_bytes() for path in self.folder.rglob("*")
                 if path.is_file() and not path.name.endswith((".jsonl", ".source.json"))}
        self.assertEqual(after, before)

    def test_each_source_may_have_its_own_encoding(self):
        self.write("shop/__init__.py", "NAME = '库存'", "gbk")
        self.write("shop/taipei.py", "# coding: big5\nNAME = '庫存'", "big5")
        self.write("shop/paris.py", "#!/usr/bin/python3\n# -*- coding: latin-1 -*-\nNAME = 'dépôt'", "latin-1")
        self.write("shop/names.py", "def check(*names):\r\n  raise ValueError(' '.join(names))  # 检查\r\n", "gbk")
        self.write("shop/lock.py", "import kazoo\nfrom . import NAME, names, paris, taipei\nclass Lock:\n"
                                   " def lock(self, zk): names.check(NAME, paris.NAME, taipei.NAME, '锁')\n"
                                   " def unlock(self): pass", "utf-16")
        [case] = self.report(only("hand-off") + ["shop/lock.py"])["cases"]
        self.assertIn("ValueError: 库存 dépôt 庫存 锁", case["output"])
        self.assertIn("# 检查", case["line"]["code"])
        self.assertIn("# 检查", " ".join(case["output"]))

    def test_program_that_locks_once_is_asked_again_through_its_class(self):
        program = (
            "import os, sys\nfrom kazoo.client import KazooClient\n"
            "class Once:\n"
            "    def __init__(self, zk, path): self.mutex, self.held = zk.Lock(path), False\n"
            "    def lock(self):\n        self.held = self.held or self.mutex.acquire({})\n"
            "    def unlock(self): self.mutex.release()\n"
            "if __name__ == '__main__':\n"
            "    zk = KazooClient(os.environ['LOCKSTEP_CONNECT']); zk.start(60)\n"
            "    once = Once(zk, os.environ['LOCKSTEP_PATH']); once.blocking = True; once.lock()\n"
            "    print('lockstep: acquired', flush=True); input(); once.unlock()\n"
            "    print('lockstep: released', flush=True); sys.stdin.read()\n")
        self.write("keeps_flag.py", program.format(""))
        self.write("needs_main.py", program.format("self.blocking"))
        flag, main = self.reports(only("lock-again") + [name] for name in ("keeps_flag.py", "needs_main.py"))
        self.assertEqual(verdicts(flag), {"lock-again": "fail"}, flag)
        self.assertRegex(flag["cases"][0]["why"], "A claimed the lock while B.*the class keeps_flag.Once directly")
        self.assertEqual(verdicts(main), {"lock-again": "skipped"}, main)

    def test_python_may_connect_only_to_the_test_server(self):
        host, port = self.address.split(":")
        self.write("raw.py", f"import kazoo, socket\ndef lock(): socket.create_connection(('{host}', {port}))\n"
                             "def unlock(): pass")
        self.assertIn("connect only to its test server", self.run_grade(*only("hand-off"), "raw.py").stderr)


class AdaptErrors(AdaptTest):
    def test_an_ambiguity_lists_the_candidates(self):
        self.copy("queue_lock.py", "two")
        self.copy("node_lock.py", "two")
        self.expect_error(2, "--class: node_lock.NodeLock, queue_lock.QueueLock", "two")
        self.expect_error(2, 'no concrete class "Other"', "--class", "Other", "two")
        self.expect_error(2, "choose from: acquire, release", "--class", "QueueLock", "--lock", "take", "two")
        self.write("both.py", "import kazoo\nclass Both:\n def acquire(self): pass\n def get_lock(self): pass\n"
                              " def release(self, options): pass")
        self.expect_error(2, "--lock: acquire, get_lock", "both.py")
        self.expect_error(2, '"options" of release()', "--lock", "acquire", "both.py")

    def test_a_missing_import_names_the_library(self):
        self.write("A.java", "import org.I0Itec.zkclient.ZkClient; import cn.hutool.core.util.StrUtil;"
                             "class A { ZkClient c; void lock() { StrUtil.trim(null); } void unlock() {} }")
        self.expect_error(3, "ZkClient (com.101tec:zkclient), Hutool", "A.java")
        self.write("a.py", "import kazoo, absent_module\nimport absent_too\ndef lock(): pass\ndef unlock(): pass")
        self.expect_error(3, "cannot find the module absent_module, absent_too", "a.py")

    def test_another_kind_of_lock_is_sent_to_its_lesson(self):
        methods = "\nclass Coupon:\n def lock(self): threading.Lock()\n def unlock(self): pass"
        self.write("coupon.py", "# Not ZooKeeper.\nimport redis, threading" + methods)
        self.expect_error(2, "a Redis lock, and grade tests only ZooKeeper locks", "coupon.py")
        self.write("row.py", "import sqlite3, threading" + methods)
        self.expect_error(2, "lockstep open L25", "row.py")
        self.assertFalse((self.folder / "lockstep-grade").exists())

    def test_code_is_not_run_without_the_redirect(self):
        self.write("c_binding.py", "import zookeeper\ndef lock(): pass\ndef unlock(): pass")
        self.expect_error(2, "cannot be redirected", "c_binding.py")
        self.write("other/kazoo/__init__.py", "")
        self.write("other/kazoo/client.py", "class KazooClient: pass")
        self.expect_error(3, "cannot be redirected", self.copy("queue_lock.py"), PYTHONPATH=str(self.folder / "other"))
        # As in ZooKeeper 3.4, this transport lacks the methods that the redirect overrides.
        old = self.write("old/ClientCnxnSocketNIO.java", "package org.apache.zookeeper; class ClientCnxnSocketNIO {}")
        subprocess.run(["javac", "-J-XX:TieredStopAtLevel=1", "-d", old.parent, old], check=True)
        shutil.move(shutil.make_archive(str(old.parent), "zip", old.parent, "org"), self.folder / "old/old.jar")
        self.expect_error(3, "cannot be redirected", "--classpath", "old/*", self.copy("NodeLock.java"))

    def test_bad_input(self):
        self.expect_error(2, "no .java or .py file", ".")
        self.write("file_lock.py", "class FileLock:\n def lock(self): pass\n def unlock(self): pass")
        self.expect_error(2, "found no concrete class", ".")
        self.expect_error(2, "absent.jar does not exist", "--classpath", "absent.jar", "file_lock.py")
        self.expect_error(2, "apply only to a FILE", "--lock", "take", "--", "true")


class AdaptWindow(DriveTest):
    def test_pick_a_folder_choose_a_class_and_see_the_line(self):
        shutil.copy(LOCKS / "node_lock.py", self.folder)
        (self.folder / "eager.py").write_text(
            "import kazoo\nclass Eager:\n def lock(self, zk):\n  zk.exists('/eager')\n def unlock(self): pass")
        self.drive(
            {"key": "s"}, {"click": "page/9"}, {"type": f"{self.folder}/"}, {"click": "grade/run"},
            shown("grade/choose/eager.Eager"), {"click": "grade/choose/eager.Eager"}, shown("grade/trace/hand-off"),
            {"click": "grade/cancel"}, shown("grade/run*Run again"), {"expect_on_screen": "eager.py:4"},
            {"click": "grade/trace/hand-off"}, shown("light/1*Two think they hold the lock"),
            {"expect_on_screen": "grade/line"}, {"expect_on_screen": "B does not pass this case"}, {"key": "shift+u"},
            {"expect_on_screen": "zk.exists('/eager')"}, {"expect_legible": True},
            {"open": str(self.folder / "lockstep/grade/hand-off.jsonl")}, {"key": "f3"},
            {"expect_on_screen": "def unlock(self)"}, {"expect_legible": True})


class AdaptedShapes(AdaptTest):
    JAVA = {
        "Injected": """@Component class Injected {
            @Autowired CuratorFramework curator;
            InterProcessMutex mutex;
            @PostConstruct void prepare() { mutex = new InterProcessMutex(curator, "/injected"); }
            @SneakyThrows boolean tryLock(long time, TimeUnit unit) { return mutex.acquire(time, unit); }
            @SneakyThrows void releaseLock() { mutex.release(); } }""",
        "Derived": """class Derived extends InterProcessMutex {
            Derived(CuratorFramework client, String name) { super(client, name); } }""",
        "Background": """interface LockListener {}
            class Background {
            final InterProcessSemaphoreMutex mutex;
            volatile boolean owner;
            Background(CuratorFramework client, String dir) { mutex = new InterProcessSemaphoreMutex(client, dir); }
            void setLockListener(LockListener listener) {}
            boolean lock() { new Thread(this::run).start(); return false; }
            @SneakyThrows void run() { mutex.acquire(); owner = true; }
            boolean isOwner() { return owner; }
            void unlock() throws Exception { owner = false; mutex.release(); } }""",
        "Handle": """class Connection {
            final CuratorFramework client;
            Connection(String hosts) {
              client = CuratorFrameworkFactory.newClient(hosts, new RetryOneTime(1)); client.start(); } }
            class Handle {
            final Connection connection;
            Handle(Connection connection) { this.connection = connection; }
            InterProcessMutex zklock(String key) throws Exception {
              InterProcessMutex mutex = new InterProcessMutex(connection.client, "/keys/" + key);
              mutex.acquire();
              return mutex; }
            void unZklock(InterProcessMutex mutex) throws Exception { mutex.release(); } }""",
    }
    PYTHON = {
        "derived": "from kazoo.recipe.lock import Lock\nclass Derived(Lock): pass",
        "context": "import contextlib\n@contextlib.contextmanager\ndef zk_lock(zk, name):\n"
                   " with zk.Lock(f'/names/{name}'): yield",
        "entered": "class Entered:\n def __init__(self, client, path): self.inner = client.Lock(path)\n"
                   " def __enter__(self): self.inner.acquire()\n def __exit__(self, *error): self.inner.release()",
    }

    JAVA |= {
        "Bell": """class Bell {
            interface Ringer { void ring(); }
            static class Tally { int count; }
            final InterProcessMutex mutex;
            Bell(CuratorFramework client, Ringer ringer, Tally tally) {
              ringer.ring(); tally.count++; mutex = new InterProcessMutex(client, "/bell"); }
            void lock() throws Exception { mutex.acquire(); }
            void unlock() throws Exception { mutex.release(); } }""",
        "Signal": """class Signal {
            interface Owner { void lockAcquired(); }
            final InterProcessSemaphoreMutex mutex;
            final Owner owner;
            Signal(CuratorFramework client, Owner owner) {
              this.owner = owner; mutex = new InterProcessSemaphoreMutex(client, "/signal"); }
            void lock() { new Thread(this::run).start(); }
            @SneakyThrows void run() { mutex.acquire(); owner.lockAcquired(); }
            void unlock() throws Exception { mutex.release(); } }""",
        "Bean": """class ZkSettings { String servers; String root; int sessionTimeout; }
            class Factory {
            @Autowired private ZkSettings settings;
            CuratorFramework client;
            void init() {
              client = CuratorFrameworkFactory.newClient(settings.servers, settings.sessionTimeout, 9000,
                  new RetryOneTime(1)); client.start(); } }
            class Bean {
            @Autowired private Factory factory;
            @Autowired private ZkSettings settings;
            InterProcessMutex mutex;
            void lock() throws Exception { (mutex = new InterProcessMutex(factory.client, settings.root)).acquire(); }
            void unlock() throws Exception { mutex.release(); } }""",
        "Ticket": """class Ticket {
            static class LockGrant { InterProcessMutex mutex; }
            @Autowired CuratorFramework client;
            LockGrant getLock(String path) throws Exception {
              LockGrant grant = new LockGrant();
              (grant.mutex = new InterProcessMutex(client, path)).acquire();
              return grant; }
            void unLock(LockGrant grant) throws Exception { grant.mutex.release(); } }""",
        "Named": """class Named {
            final InterProcessMutex mutex;
            Named(CuratorFramework client, String path) { mutex = new InterProcessMutex(client, trim(path)); }
            boolean tryLock() throws Exception { return mutex.acquire(0, TimeUnit.SECONDS); }
            void unlock() throws Exception { mutex.release(); } }""".join([
            "import java.util.concurrent.*; import org.apache.curator.framework.*;"
            "import org.apache.curator.framework.recipes.locks.*;"
            "import static org.apache.commons.lang3.StringUtils.trim;", ""]),
        "Around": """class Around {
            interface Work<T> { T onTimeout(); T onLocked(); }
            @Autowired InterProcessLock mutex;
            <T> T withLock(Work<T> work, long maxWait) throws Exception {
              if (!mutex.acquire(maxWait, TimeUnit.MILLISECONDS)) return work.onTimeout();
              try { return work.onLocked(); } finally { mutex.release(); } } }""",
        "Immediate": """class Immediate {
            @Autowired ZooKeeper zk;
            boolean lock() throws Exception {
              if (zk.exists("/immediate", false) != null) return false;
              try { zk.create("/immediate", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL); return true; }
              catch (KeeperException.NodeExistsException taken) { return false; } }
            void unlock() throws Exception { zk.delete("/immediate", -1); } }""",
        "Joined": """class Joined extends InterProcessMutex {
            Joined(CuratorFramework client, String path) { super(client, "/joined/".concat(path)); } }""",
        "Paired": """class Paired {
            interface Source { InterProcessMutex mutexFor(String path); }
            static class CuratorSource implements Source {
              @Autowired CuratorFramework client;
              public InterProcessMutex mutexFor(String path) { return new InterProcessMutex(client, path); } }
            @Autowired Source source;
            InterProcessMutex held;
            void orderLock() throws Exception { (held = source.mutexFor("/orders")).acquire(); }
            void orderUnlock() throws Exception { held.release(); }
            void multiLock() {}
            void multiUnlock() {} }""",
        "Gate": """package org.I0Itec.zkclient;
            class ZkClient {
            final CuratorFramework curator;
            public ZkClient(String servers, int sessionMs, int connectMs) {
              curator = CuratorFrameworkFactory.newClient(servers, sessionMs, connectMs, new RetryOneTime(1));
              curator.start(); } }
            class Gate extends InterProcessMutex { Gate(ZkClient client) { super(client.curator, "/gate"); } }""",
    }
    PYTHON["settings"] = (
        "from kazoo.client import KazooClient\nclass Job:\n def __init__(self, config, on_wait):\n"
        "  zk = KazooClient(config.servers); zk.start(60); on_wait(); self.inner = zk.Lock('/jobs/' + config['job'])\n"
        " def lock(self): self.inner.acquire()\n def unlock(self): self.inner.release()")

    def test_other_shapes(self):
        files = [*(self.write(f"{name}/{name}.java", code) for name, code in self.JAVA.items()),
                 *(self.write(f"{name}.py", code) for name, code in self.PYTHON.items())]
        self.expect_verdicts([(only("hand-off", "lock-again") + [file], {"hand-off": "pass", "lock-again": "pass"})
                              for file in files])

    def test_the_terminal_shows_the_choice_and_the_line(self):
        self.copy("NodeLock.java")
        output = self.run_grade(*only("stale-release"), "--verbose", "NodeLock.java").stdout
        self.assertIn("Lock: lock(). Unlock: unlock().", output)
        line = line_of("NodeLock.java", "zk.delete(")
        self.assertIn(f"A sent the delete at NodeLock.java:{line}, in unlock():\n          zk.delete(", output)

    def test_flags_override_a_program_that_speaks_the_protocol(self):
        report = self.report(only("paused-holder") + ["--lock", "acquire", EXAMPLES / "CuratorLock.java"])
        self.assertEqual(verdicts(report), {"paused-holder": "pass"}, json.dumps(report))
        self.assertEqual(report["adapted"]["unlock"], "release")

    def test_a_program_that_speaks_the_protocol_gets_its_line_too(self):
        report = self.report(only("vanished-predecessor") + [EXAMPLES / "NaiveLock.java"])
        self.assertIsNone(report["adapted"])
        self.assertEqual(places(report["cases"][0])[0][:2], ("waiting", "NaiveLock.java"))


if __name__ == "__main__":
    unittest.main()
