"""Runs CallSites.java with Curator, Spring and H2 on a real server."""

import contextlib
import os
import subprocess
import unittest

from harness import CALL_SITES, CLASSPATH, HOST, JAVA, Server

JARS = ["spring3-core", "spring3-beans", "spring3-aop", "spring3-jdbc",
        "spring3-transaction", "aopalliance", "commons-logging", "h2"]


class CallSites(unittest.TestCase):
    def test_each_bug_does_its_damage_and_its_fix_does_not(self):
        classpath = [CLASSPATH, *(f"/usr/share/java/{j}.jar" for j in JARS)]
        with contextlib.ExitStack() as stack:
            server = Server(stack)
            output = subprocess.check_output(
                [*JAVA, "-cp", ":".join(classpath), CALL_SITES, "lessons"],
                env={**os.environ,
                     "LOCKSTEP_CONNECT": f"{HOST}:{server.port}"},
                text=True, timeout=600)
        self.assertEqual(output.splitlines(), [
            "transaction-bug: stock 80",
            "transaction-fix: stock 50",
            "unchecked-bug: IllegalMonitorStateException, stock 80",
            "unchecked-fix: ok, stock 100",
            "leak-bug: IllegalStateException, next sale false",
            "leak-fix: IllegalStateException, next sale true",
            "nested-bug: sold false",
            "nested-fix: sold true",
            "schedule-bug: paid 200",
            "schedule-fix: paid 100",
            "no-record: paid 200",
            "with-record: paid 100",
            "joined-bug: stock 80",
            "joined-fix: IllegalStateException, stock 100",
            "overtaken: DuplicateKeyException, paid 100"])


if __name__ == "__main__":
    unittest.main()
