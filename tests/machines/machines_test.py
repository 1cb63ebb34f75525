"""Live runs with unusual locales and temporary folders, and with servers that fail or refuse clients."""

import json
import os
import shutil
import socket
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from contextlib import ExitStack, suppress
from pathlib import Path

from kazoo.client import KazooClient

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "compat"))
from program import free_port  # noqa: E402

BINARY = os.path.abspath(os.environ["LOCKSTEP_BINARY"])
JARS = Path("/usr/share/java")
JAVA = shutil.which("java")
REDIS = shutil.which("redis-check-rdb")
TIMEOUT = 240
MISSING_LOCALE = "xx_YY.UTF-8"
AWKWARD_NAME = "临时 目录\\u0041𠮷é=#!%20"


def scenario(count=1, work_ms=20, **client):
    clients = [{"id": chr(ord("A") + i), "job": {"work_ms": work_ms}, **client} for i in range(count)]
    return {"lock_path": "/queue", "clients": clients, **({"servers": ["r1"]} if client else {})}


ZOOKEEPER_RUN = scenario()
REDIS_RUN = scenario(recipe="redis_lock")


def ask(port, request):
    with socket.create_connection(("127.0.0.1", port), TIMEOUT) as connection:
        connection.sendall(request)
        return connection.recv(65536)


def wait_until(condition):
    deadline = time.monotonic() + TIMEOUT
    while True:
        with suppress(OSError):
            if condition():
                return
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.02)


class MachineTest(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.stack = self.enterContext(ExitStack())
        self.environment = {"HOME": str(self.folder), "PATH": os.environ["PATH"], "LANG": "C.UTF-8"}
        self.prefix = []

    def write(self, name, text):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(text)
        path.chmod(0o700)
        return path

    def lockstep(self, code, *arguments, lang="en", **variables):
        """Returns standard error and standard output."""
        result = subprocess.run([*self.prefix, BINARY, *arguments, "--lang", lang], cwd=self.folder, timeout=TIMEOUT,
                                env={**self.environment, **variables}, capture_output=True, encoding="utf-8",
                                errors="replace")
        self.assertEqual(result.returncode, code, result.stderr + result.stdout[-2000:])
        return result.stderr + result.stdout

    def play(self, code, run, *arguments, **variables):
        file = self.write("scenario.json", json.dumps(run))
        return self.lockstep(code, "play", file, "--backend", "live", *arguments, **variables)

    def replace_program(self, name, script):
        self.write(f"bin/{name}", script)
        self.environment["PATH"] = f"{self.folder}/bin:{os.environ['PATH']}"

    def start(self, command, **options):
        process = self.stack.enter_context(subprocess.Popen(command, stdout=subprocess.DEVNULL, **options))
        self.stack.callback(process.kill)
        return process

    def start_zookeeper(self, *settings, port=None):
        port = port or free_port()
        config = self.write("zoo.cfg", "\n".join([
            "tickTime=500", f"dataDir={self.folder}/data", f"clientPort={port}", "clientPortAddress=127.0.0.1",
            "admin.enableServer=false", "forceSync=no", *settings]))
        self.zookeeper = self.start([
            JAVA, "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{JARS}/zookeeper.jar:{JARS}/slf4j-nop.jar",
            "org.apache.zookeeper.server.ZooKeeperServerMain", config])
        wait_until(lambda: b"Mode:" in ask(port, b"srvr"))
        return f"127.0.0.1:{port}"

    def start_redis(self, *settings):
        port = free_port()
        self.start(["redis-server", "--port", str(port), "--bind", "127.0.0.1", "--dir", self.folder, "--save", "",
                    *settings], executable=REDIS, env=self.environment)
        wait_until(lambda: ask(port, b"PING\r\n"))
        return port

    def kazoo(self, address):
        client = KazooClient(address)
        client.start(TIMEOUT)
        self.stack.callback(client.stop)
        return client

    def mount_tmpfs(self, options):
        """Later commands see a new file system at TMPDIR, in a mount namespace of their own."""
        target = self.folder / "tmp"
        target.mkdir(exist_ok=True)
        self.environment["TMPDIR"] = str(target)
        self.prefix = ["unshare", "-rm", "sh", "-c", f'mount -t tmpfs -o {options} tmpfs "$TMPDIR" && exec "$@"', "-"]
        if subprocess.run([*self.prefix, "true"], env=self.environment).returncode != 0:
            self.skipTest("mount namespaces are not available")

    def check_tmpdir(self, name, run, *arguments, **variables):
        """Runs with a relative TMPDIR, and checks that nothing is left in it or beside it."""
        (self.folder / "parent" / name).mkdir(parents=True, exist_ok=True)
        before = sorted((self.folder / "parent").rglob("*"))
        output = self.play(0, run, *arguments, TMPDIR=f"./parent//{name}/", **variables)
        self.assertEqual(sorted((self.folder / "parent").rglob("*")), before)
        return output

    def upstream_home(self):
        """A folder laid out like Apache's releases, which log with Logback."""
        lib = self.folder / "下载" / "lib"
        lib.mkdir(parents=True)
        for name in ("zookeeper", "logback-classic", "logback-core"):
            shutil.copy(JARS / f"{name}.jar", lib)
        return str(lib.parent)


class Folders(MachineTest):
    def test_zookeeper_runs_in_any_folder_in_the_c_locale(self):
        self.check_tmpdir(AWKWARD_NAME, ZOOKEEPER_RUN, LANG="C")

    def test_redis_runs_in_any_folder_and_locale(self):
        # Redis 7.2 and later exit if this call fails.
        self.replace_program("redis-server", f"#!{sys.executable}\nimport locale, os, sys\n"
                             f"locale.setlocale(locale.LC_COLLATE, '')\nos.execv({REDIS!r}, sys.argv)\n")
        for variable in ("LANG", "LC_COLLATE", "LC_ALL"):
            with self.subTest(variable):
                self.check_tmpdir(AWKWARD_NAME, REDIS_RUN, **{variable: MISSING_LOCALE})

    def test_a_working_locale_is_passed_on_unchanged(self):
        self.replace_program("redis-server", '#!/bin/sh\necho "[$LANG][$LC_ALL]"\n')
        self.assertIn("[C.UTF-8][]", self.play(3, REDIS_RUN))

    def test_unusable_folders_are_explained(self):
        invalid = os.fsdecode(b"\xc1\xd9\xca\xb1")
        (self.folder / invalid).mkdir()
        self.write("file", "")
        for name, cause in (("missing", "No such file"), ("file", "Not a directory"), (invalid, "not valid UTF-8")):
            with self.subTest(cause):
                self.assertRegex(self.play(3, ZOOKEEPER_RUN, TMPDIR=name), cause + ".*set TMPDIR")
                self.assertRegex(self.lockstep(3, "servers", TMPDIR=name), cause + ".*set TMPDIR")
        self.assertEqual(list((self.folder / invalid).iterdir()), [])

    def test_full_and_read_only_folders_are_explained(self):
        for options, cause in (("size=4k", "No space left"), ("nr_inodes=2", "No space left"), ("ro", "Read-only")):
            self.mount_tmpfs(options)
            for output in (self.play(3, ZOOKEEPER_RUN), self.play(3, REDIS_RUN), self.lockstep(3, "servers"),
                           self.lockstep(3, "grade", "--", "true")):
                self.assertRegex(output, cause + ".*set TMPDIR")

    def test_a_disk_that_fills_up_later_is_explained_once(self):
        self.mount_tmpfs("size=1m")
        fill = 'cat /dev/zero >"$TMPDIR/filler"'
        self.replace_program("java", f"#!/bin/sh\n{fill}\nexit 2\n")
        self.assertEqual(self.play(3, ZOOKEEPER_RUN).count("the temporary folder is full"), 1)
        self.replace_program("redis-server", f'#!/bin/bash\n(sleep 0.5; {fill}) &\nexec -a redis-server {REDIS} "$@"\n')
        output = self.play(3, scenario(work_ms=20000, recipe="redis_lock"))
        self.assertEqual(output.count("the temporary folder is full"), 1)


class ServerFailures(MachineTest):
    def test_the_log_is_quoted(self):
        output = self.play(3, ZOOKEEPER_RUN, JAVA_TOOL_OPTIONS="-XX:+Nonsense")
        self.assertIn("Unrecognized VM option 'Nonsense'", output)
        self.replace_program("redis-server", f'#!/bin/bash\nexec -a redis-server {REDIS} "$@" --nonsense 1\n')
        self.assertRegex(self.play(3, REDIS_RUN), "exited during startup.*its log says: .*>>> 'nonsense")
        self.replace_program("redis-server", "#!/bin/sh\nexit 7\n")
        self.assertIn("(exit code 7); its log is empty", self.play(3, REDIS_RUN))

    def test_the_exit_of_any_member_ends_the_wait_for_a_quorum(self):
        self.replace_program("java", '#!/bin/sh\ncase "$*" in *zk3/zoo.cfg) echo no memory; exit 1;; esac\n'
                             'exec sleep 600\n')
        self.assertRegex(self.play(3, ZOOKEEPER_RUN, "--servers", "3"), "zk3: .*exited during startup.*no memory")

    def test_a_failed_restart_is_reported(self):
        self.replace_program("redis-server", '#!/bin/bash\nmkdir "$HOME/started" 2>&- || { echo broken; exit 1; }\n'
                             f'exec -a redis-server {REDIS} "$@"\n')
        steps = [{"when": [{"at": "/clients/A/belief", "is": "holding"}], "do": ["crash r1", "restart r1"]}]
        output = self.play(3, {**scenario(work_ms=5000, recipe="redis_lock"), "steps": steps})
        self.assertIn("its log says: ", output)
        self.assertIn("broken", output)


class RedisServers(MachineTest):
    def play_on(self, code, *ports, run=REDIS_RUN, **options):
        return self.play(code, run, "--redis", ",".join(f"127.0.0.1:{port}" for port in ports), **options)

    def test_refused_writes_name_the_setting(self):
        full = self.start_redis("--maxmemory", "1")
        self.assertIn("raise maxmemory", self.play_on(3, full))
        self.assertIn("调高 maxmemory", self.play_on(3, full, lang="zh"))
        self.assertIn("min-replicas-to-write", self.play_on(3, self.start_redis("--min-replicas-to-write", "1")))
        self.assertIn("maxclients", self.play_on(3, self.start_redis("--maxclients", "1")))

    def test_redlock_tolerates_a_minority_at_maxmemory(self):
        full = [self.start_redis("--maxmemory", "1") for _ in range(2)]
        healthy = [self.start_redis() for _ in range(2)]
        run = {**scenario(recipe="redlock"), "servers": ["r1", "r2", "r3"]}
        self.play_on(0, full[0], *healthy, run=run)
        self.assertIn("raise maxmemory", self.play_on(3, *full, healthy[0], run=run))

    def test_valkey_is_started_if_there_is_no_redis(self):
        self.write("bin/valkey-server", f'#!/bin/bash\n: >"$HOME/started"\nexec -a redis-server {REDIS} "$@"\n')
        self.assertIn("all clients have finished", self.play(0, REDIS_RUN, PATH=f"{self.folder}/bin").lower())
        self.assertTrue((self.folder / "started").exists())

    def test_valkey_has_its_own_name_and_version(self):
        info = b"# Server\r\nredis_version:7.2.4\r\nserver_name:valkey\r\nvalkey_version:9.1.0\r\n"  # from Valkey 9.1.0
        port = self.start_redis()
        listener = self.stack.enter_context(socket.create_server(("127.0.0.1", 0)))

        def forward(source, target):
            with suppress(OSError):
                while data := source.recv(65536):
                    if b"\r\nINFO\r\n" in data:
                        source.sendall(b"$%d\r\n%s\r\n" % (len(info), info))
                    else:
                        target.sendall(data)

        def accept():
            with suppress(OSError):
                while True:
                    ends = [listener.accept()[0], socket.create_connection(("127.0.0.1", port))]
                    for end in ends:
                        self.stack.enter_context(end)
                    for pair in (ends, ends[::-1]):
                        threading.Thread(target=forward, args=pair, daemon=True).start()

        threading.Thread(target=accept, daemon=True).start()
        self.assertIn("r1: Valkey 9.1.0 at", self.play_on(0, listener.getsockname()[1]))
        self.assertRegex(self.play_on(0, port), r"r1: Redis \d+\.\d+\.\d+ at")


class ZookeeperServers(MachineTest):
    def test_enforced_authentication(self):
        address = self.start_zookeeper("enforce.auth.enabled=true", "enforce.auth.schemes=digest")
        for output in (self.play(3, ZOOKEEPER_RUN, "--connect", address), self.lockstep(3, "watch", address),
                       self.lockstep(3, "watch", address, "/queue", "--once"),
                       self.lockstep(3, "watch", address, "/queue")):
            self.assertRegex(output, "enforce.auth.enabled.*--auth-file")
        login = ["--auth-file", self.write("login", "user:password\n")]
        self.lockstep(0, "watch", address, "/queue", "--once", *login)
        steps = [{"when": [{"at": "/clients/A/belief", "is": "holding"}], "do": ["expire A"]}]
        run = {**scenario(work_ms=1500), "steps": steps}
        output = self.play(0, run, "--connect", address, "--format", "json", *login)
        self.assertRegex(output, r'"kind": ?"expired"')

    def test_hard_quota_and_connection_limit(self):
        address = self.start_zookeeper("enforceQuota=true", "maxClientCnxns=4")
        admin = self.kazoo(address)
        admin.create("/queue")
        # What `setquota -N 1 /queue` stores.
        admin.create("/zookeeper/quota/queue/zookeeper_limits", b"count=-1,bytes=-1=;countHardLimit=1", makepath=True)
        admin.create("/zookeeper/quota/queue/zookeeper_stats", b"count=0,bytes=0")
        self.assertRegex(self.play(3, ZOOKEEPER_RUN, "--connect", address), "/queue/.*hard quota.*setquota")
        crowd = {**scenario(4, work_ms=20000), "lock_path": "/crowd"}
        # The server checks the limit before it counts a new connection, so simultaneous ones can all get in.
        for index, client in enumerate(crowd["clients"]):
            client["start_ms"] = 500 * index
        self.assertRegex(self.play(3, crowd, "--connect", address), "maxClientCnxns.*raise the limit")
        self.assertIsNone(admin.exists("/crowd"))


class JavaClients(MachineTest):
    def test_grade_in_chinese_folders_shows_only_the_programs_output(self):
        source = self.write("作业/Noisy.java", """
            public class Noisy {
              public static void main(String[] args) throws Exception {
                var zk = new org.apache.zookeeper.ZooKeeper(System.getenv("LOCKSTEP_CONNECT"), 6000, event -> {});
                org.slf4j.LoggerFactory.getLogger("mine").info("logged");
                zk.exists("/", false);
                System.err.println("printed");
                System.exit(1);
              }
            }""")
        temporary = self.folder / AWKWARD_NAME.replace("𠮷", "")
        temporary.mkdir()
        output = self.lockstep(1, "grade", source, "--case", "hand-off", "--format", "json", LANG=MISSING_LOCALE,
                               TMPDIR=temporary.name, ZOOKEEPER_HOME=self.upstream_home())
        self.assertEqual(json.loads(output[output.index("{"):])["cases"][0]["output"], ["INFO mine: logged", "printed"])
        self.assertEqual(list(temporary.iterdir()), [])

    def test_a_folder_that_java_cannot_use_is_not_blamed_on_the_program(self):
        source = self.write("Empty.java", "public class Empty { public static void main(String[] args) {} }")
        for name in ("a:b", "𠮷"):
            (self.folder / name).mkdir()
            self.assertRegex(self.lockstep(3, "grade", source, TMPDIR=name), "cannot load classes.*set TMPDIR")


class Lengthy(MachineTest):
    def test_an_ensemble_runs_in_any_folder(self):
        self.check_tmpdir(AWKWARD_NAME + ":\n", ZOOKEEPER_RUN, "--servers", "3", LC_TIME=MISSING_LOCALE,
                          JAVA_TOOL_OPTIONS="-Dfile.encoding=GBK")

    def test_the_server_logs_in_any_folder(self):
        (self.folder / AWKWARD_NAME).mkdir()
        for variables in ({}, {"ZOOKEEPER_HOME": self.upstream_home()}):
            output = self.play(3, ZOOKEEPER_RUN, TMPDIR=AWKWARD_NAME, **variables,
                               JAVA_TOOL_OPTIONS="-Dzookeeper.serverCnxnFactory=Nonsense")
            self.assertIn("Nonsense", output.split("its log says")[1].replace("Factory=Nonsense", ""))
            self.assertNotIn("DEBUG", output)

    def test_watch_names_the_connection_limit(self):
        address = self.start_zookeeper("maxClientCnxns=1")
        self.kazoo(address)
        for output in (self.play(3, ZOOKEEPER_RUN, "--connect", address), self.lockstep(3, "watch", address),
                       self.lockstep(3, "watch", address, "/queue", "--once")):
            self.assertIn("maxClientCnxns", output)


if __name__ == "__main__":
    unittest.main()
