"""Follows the chapters as a reader does: every command and linked example, in order, on one server."""

import contextlib
import os
import re
import shlex
import shutil
import sqlite3
import subprocess
import unittest

from kazoo.exceptions import NoAuthError  # type: ignore

from harness import CALL_SITES, CLASSPATH, EXAMPLES, HOST, JAVA, STOCK_SERVICE, TIMEOUT, Server, running, wait_until

ROOT = EXAMPLES.parents[1]
STEP = re.compile(r"^```(\w+)\n(.*?)^```$|\]\(\.\./\.\./recipes/examples/(\w+\.(?:java|py))\)", re.S | re.M)
# Blocks that illustrate rather than run: an interleaving and pseudocode.
NOT_COMMANDS = ("A: read", "multi(")


def chapters(language):
    return sorted((ROOT / "lessons" / "chapters").glob(f"[0-9]*.{language}.md"))


class ReadingOrder(unittest.TestCase):
    def setUp(self):
        self.stack = self.enterContext(contextlib.ExitStack())
        self.server = Server(self.stack, container_check_ms=100)
        self.zk = self.server.client
        self.address = f"{HOST}:{self.server.port}"
        self.environment = {name: value for name, value in os.environ.items() if not name.startswith("LOCKSTEP_")}
        self.environment.update(LOCKSTEP_CONNECT=self.address, CLASSPATH=CLASSPATH)

    def shell(self, command, stdin=""):
        result = subprocess.run(["bash", "-ec", command], cwd=ROOT, env=self.environment, input=stdin, text=True,
                                stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=3 * TIMEOUT)
        self.assertEqual(result.returncode, 0, f"{command}\n{result.stdout}")
        return result.stdout

    def assert_locks(self, command):
        self.assertRegex(self.shell(command), r"(?s)lockstep: acquired.*lockstep: released")

    def run_example(self, name):
        command = ["/usr/bin/python3" if name.endswith(".py") else "java", EXAMPLES / name]
        # LeaderWorker leaves the election at the end of its input, so that must stay open until it leads.
        with running(command, cwd=ROOT, env=self.environment, text=True, stdin=subprocess.PIPE,
                     stdout=(log := self.enterContext(open(f"{self.server.folder}/log", "w+")))) as process:
            def output():
                with open(log.name) as text:
                    return text.read()

            wait_until(lambda: "lockstep: acquired" in output() or process.poll() is not None, name)
            process.communicate("release\n", TIMEOUT)
            self.assertRegex(output(), r"(?s)lockstep: acquired.*lockstep: released", name)
            self.assertEqual(process.returncode, 0, name)

    def zk_cli(self, commands):
        """zkCli.sh runs this class. It exits with the status of its last command, so errors are read from stderr."""
        result = subprocess.run(
            [*JAVA, "-cp", f"{CLASSPATH}:/usr/share/java/commons-cli.jar", "org.apache.zookeeper.ZooKeeperMain",
             "-server", self.address], input=commands, text=True, capture_output=True, timeout=TIMEOUT)
        self.assertEqual([line for line in result.stderr.splitlines() if not line.startswith("Created ")], [])
        self.assertEqual(result.stderr.count("Created "), len(re.findall(r"^create ", commands, re.M)))
        return result.stdout

    def start_redis(self):
        address = f"{self.server.folder}/redis"
        self.stack.enter_context(running(
            ["redis-server", "--port", "0", "--unixsocket", address], executable=shutil.which("redis-check-rdb"),
            cwd=self.server.folder, stdout=subprocess.DEVNULL))

        def redis(*words):
            return subprocess.run(["redis-cli", "-s", address, *words], text=True, capture_output=True).stdout.strip()

        wait_until(lambda: redis("PING") == "PONG", "Redis to start")
        return redis

    def test_chapters(self):
        redis = self.start_redis()
        database = self.enterContext(contextlib.closing(sqlite3.connect(":memory:")))
        database.executescript((EXAMPLES / "fenced_update.sql").read_text().split("-- endregion")[0])
        for chapter in chapters("en"):
            text = chapter.read_text("utf-8")
            for language, code, example in STEP.findall(text):
                with self.subTest(chapter.name, step=example or code):
                    if example == CALL_SITES.name:
                        continue  # It needs Spring and has its own paths; see call_sites_test.py.
                    if example == STOCK_SERVICE.name or code == (EXAMPLES / "stock_mysql.sql").read_text():
                        continue  # They need a database server; see stock_service_test.py.
                    if example:
                        self.run_example(example)
                    elif language == "sh":
                        self.assert_locks(code)
                    elif language == "sql":
                        database.executescript(code)
                    elif language == "lua":
                        self.assertEqual(redis("EVAL", code, "1", "lock:sku-1", "owner-id"), "1")
                    elif code.startswith("SET "):
                        self.assertEqual(redis(*shlex.split(code)), "OK")
                    elif language != "java" and not code.startswith(NOT_COMMANDS):
                        listed = re.findall(r"^\[.*\]$", self.zk_cli(code), re.M)
                        self.assertEqual(listed, re.findall(r"`ls` prints `(.*?)`", text))
        self.assertEqual(database.execute("SELECT * FROM stock ORDER BY id").fetchall(),
                         [("sku-1", 80, 103), ("sku-2", 90, 0)])
        self.assertIsNone(self.zk.exists("/demo"))
        self.assertEqual(self.zk.get_children("/locks/sku-1"), [])

        # Once the server has removed an empty container, the protected parent must still be there and still closed.
        curator = "java recipes/examples/CuratorLock.java"
        self.assert_locks(f"LOCKSTEP_PATH=/container {curator}")
        wait_until(lambda: not self.zk.exists("/container"), "the container's removal")
        for path in ["/inventory/sku-1/intruder", "/inventory/sku-2"]:
            self.assertRaises(NoAuthError, self.zk.create, path)

    def test_acl_provider_protects_a_parent_that_curator_creates(self):
        self.environment.update(LOCKSTEP_PATH="/new/lock", LOCKSTEP_DIGEST="inventory:example-password")
        with running(["java", EXAMPLES / "CuratorLock.java"], env=self.environment, stdin=subprocess.PIPE):
            [node] = wait_until(lambda: self.zk.exists("/new/lock") and self.zk.get_children("/new/lock"), "the node")
            self.assertRaises(NoAuthError, self.zk.delete, f"/new/lock/{node}")
            self.assertRaises(NoAuthError, self.zk.set, f"/new/lock/{node}", b"")
            self.assertRaises(NoAuthError, self.zk.create, "/new/other")

    def test_the_manual_runs_each_kind_of_lock_on_its_own_path(self):
        block, *_ = re.findall(r"```sh\n(.*?)```", (ROOT / "docs" / "examples.md").read_text("utf-8"), re.S)
        self.assertEqual(self.shell(block).count("lockstep: released"), 2)
        self.assertEqual(sorted(self.zk.get_children("/locks")), ["sku-1", "sku-2"])

    def test_locks_that_cannot_share_a_queue_have_different_default_paths(self):
        for program, name in (("java", "CuratorLock.java"), ("java", "SingleNodeLock.java"),
                              ("/usr/bin/python3", "kazoo_lock.py")):
            holder = self.enterContext(running([program, EXAMPLES / name], env=self.environment, text=True,
                                               stdin=subprocess.PIPE, stdout=subprocess.PIPE))
            self.assertIn("lockstep: acquired", holder.stdout.readline())
        holders = [len(self.zk.get_children(f"/locks/{name}")) for name in self.zk.get_children("/locks")]
        self.assertEqual(holders, [1, 1, 1])

    def test_both_languages_have_the_same_commands(self):
        def commands(chapter):
            steps = STEP.findall(chapter.read_text("utf-8"))
            return [code for language, code, _ in steps if language in ("text", "sh")]

        self.assertEqual([commands(one) for one in chapters("zh")], [commands(one) for one in chapters("en")])


if __name__ == "__main__":
    unittest.main()
