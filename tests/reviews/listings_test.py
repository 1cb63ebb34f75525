"""Compiles every review's listing and fixes exactly as shown, and runs them on real servers."""

import json
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from ports import free_port  # noqa: E402

HERE = Path(__file__).resolve().parent
REVIEWS = {lesson["id"]: lesson["review"]
           for path in sorted(HERE.parents[1].glob("lessons/reviews/*.json"))
           for lesson in [json.loads(path.read_text(encoding="utf-8"))]}
JARS = ["zookeeper", "slf4j-nop", "guava", "curator-client", "curator-framework", "curator-recipes",
        "spring3-core", "spring3-beans", "spring3-aop", "spring3-jdbc", "spring3-transaction", "aopalliance",
        "commons-logging", "h2"]  # Compiling does not need H2.
CLASSPATH = ":".join(f"/usr/share/java/{jar}.jar" for jar in JARS)
HOST = "127.0.0.1"

IMPORTS = """
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Comparator.comparing;
import static java.util.concurrent.TimeUnit.*;
import static org.apache.zookeeper.CreateMode.*;
import static org.apache.zookeeper.Watcher.Event.EventType.*;
import static org.apache.zookeeper.ZooDefs.Ids.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.recipes.leader.*;
import org.apache.curator.framework.recipes.locks.*;
import org.apache.curator.framework.state.ConnectionState;
import org.apache.zookeeper.KeeperException.*;
import org.apache.zookeeper.Watcher.WatcherType;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.ZooKeeper.States;
import org.apache.zookeeper.data.Stat;
import org.redisson.api.*;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import redis.clients.jedis.*;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;
import reviews.Database;
import reviews.Payments;
import reviews.Store;
"""

# The outcome of the listing and then of each fix, as the explanations describe them.
OUTCOMES = {
    "R01": ["two holders", "two holders", "two holders", "ok"],
    "R02": ["blocks later clients", "waits for itself", "ok", "blocks later clients"],
    "R03": ["removes another client's lock", "removes another client's lock", "ok", "removes another client's lock"],
    "R04": ["ok"],
    "R05": ["blocks later clients", "ok", "blocks later clients", "removes another client's lock"],
    "R06": ["two holders", "two holders", "two holders", "ok"],
    "R07": ["2 nodes", "2 nodes", "ok", "2 nodes"],
    "R08": ["price is 70", "price is 70", "price is 70", "ok"],
    "R09": ["limit is 105", "ok", "limit is 105", "limit is 105"],
    "R10": ["two leaders", "two leaders", "ok", "two leaders"],
    "R11": ["ok"],
    "R12": ["waits forever", "two holders", "waits forever", "ok"],
    "R13": ["works without the lock", "removes another client's lock", "changes another client's TTL", "ok"],
    "R14": ["ok"],
    "R15": ["balance is 80", "does not roll back", "ok", "balance is 80"],
    "R16": ["two holders, and unlock throws", "ok", "blocks later clients after a crash", "two holders"],
}


def versions(review):
    """The listing, and then the listing with each fix."""
    yield review["code"]
    for fix in review.get("fixes", []):
        code = list(review["code"])
        for edit in reversed(fix["edits"]):
            start = edit["line"] - 1
            code[start:start + edit.get("remove", 0)] = edit.get("insert", [])
        yield code


def compile_all(folder):
    """Returns the class names of each review's versions."""
    classes = {}
    for name, review in REVIEWS.items():
        for number, code in enumerate(versions(review)):
            package = f"{name.lower()}_{number}"
            classes.setdefault(name, []).append(f"{package}.{code[0].split()[1]}")
            (folder / f"{package}.java").write_text(f"package {package};{IMPORTS}" + "\n".join(code), encoding="utf-8")
    sources = [*folder.glob("*.java"), *HERE.glob("**/*.java")]
    subprocess.check_call(["javac", "-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-proc:none", "-nowarn",
                           "-cp", CLASSPATH, "-d", str(folder), *map(str, sources)])
    return classes


class Compile(unittest.TestCase):
    def test_listings_and_fixes_compile(self):
        with tempfile.TemporaryDirectory() as folder:
            for names in compile_all(Path(folder)).values():
                for name in names:
                    self.assertTrue(Path(folder, name.replace(".", "/") + ".class").exists(), name)

    def test_the_files_answers_are_the_versions_that_work(self):
        answers = {name: ["faulty_lines" not in review] + [fix.get("right", False) for fix in review.get("fixes", [])]
                   for name, review in REVIEWS.items()}
        self.assertEqual(answers, {name: [one == "ok" for one in outcomes] for name, outcomes in OUTCOMES.items()})


class RealServers(unittest.TestCase):
    maxDiff = None

    def start_redis(self, folder):
        port = str(free_port())
        # Debian's redis-tools ships the server under another name.
        server = self.enterContext(subprocess.Popen(
            ["redis-server", "--bind", HOST, "--port", port, "--save", ""],
            executable=shutil.which("redis-check-rdb"), cwd=folder, stdout=subprocess.DEVNULL))
        self.addCleanup(server.kill)
        while subprocess.run(["redis-cli", "-h", HOST, "-p", port, "PING"], capture_output=True).stdout != b"PONG\n":
            self.assertIsNone(server.poll(), "Redis did not start")
            time.sleep(0.05)
        return port

    def test_each_version_has_its_outcome(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        classes = compile_all(Path(folder))
        output = subprocess.check_output(
            ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", f"{folder}:{CLASSPATH}", "reviews.Main",
             folder, self.start_redis(folder), *(name for names in classes.values() for name in names)], text=True)
        found = dict(line.split(": ", 1) for line in output.splitlines())
        self.assertEqual(OUTCOMES, {review: [found[name] for name in names] for review, names in classes.items()})


if __name__ == "__main__":
    unittest.main()
