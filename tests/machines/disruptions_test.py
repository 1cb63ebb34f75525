"""Host names with dead addresses, a server that loses its data, and a machine that stalls."""

import json
import os
import re
import shlex
import shutil
import signal
import socket
import subprocess
import time
import unittest
from contextlib import ExitStack
from ctypes.util import find_library
from pathlib import Path

from machines_test import BINARY, REDIS, REDIS_RUN, TIMEOUT, ZOOKEEPER_RUN, MachineTest, ask, scenario, wait_until

STALL_MS = 2200  # just above StallDetector::kThreshold


class HostNames(MachineTest):
    def resolve_localhost(self, *addresses):
        library = find_library("nss_wrapper")
        self.assertTrue(library, "install libnss-wrapper")
        hosts = self.write("hosts", "".join(f"{address} localhost\n" for address in addresses))
        self.environment.update(LD_PRELOAD=library, NSS_WRAPPER_HOSTS=str(hosts), NSS_WRAPPER_DISABLE_DEEPBIND="1",
                                ASAN_OPTIONS="verify_asan_link_order=0")

    def check_run(self, run, option, port):
        self.assertIn("all clients have finished", self.play(0, run, option, f"localhost:{port}").lower())

    def test_redis_listens_only_on_the_last_address(self):
        port = self.start_redis()
        for first in "::1", "127.0.0.2":
            with self.subTest(first):
                self.resolve_localhost(first, "127.0.0.1")
                self.check_run(REDIS_RUN, "--redis", port)

    def test_no_address_accepts(self):
        port = self.start_redis()
        self.resolve_localhost("::1", "127.0.0.2")
        self.assertIn("Connection refused", self.play(3, REDIS_RUN, "--redis", f"localhost:{port}"))

    def test_zookeeper_listens_only_on_the_last_address(self):
        port = self.start_zookeeper("4lw.commands.whitelist=*").split(":")[1]
        self.resolve_localhost("::1", "127.0.0.1")
        self.check_run(ZOOKEEPER_RUN, "--connect", port)
        seen = json.loads(self.lockstep(0, "watch", f"localhost:{port}", "/queue", "--once", "--format", "json"))
        self.assertEqual(seen["not_told"], [])

    def test_a_silent_address_leaves_time_for_the_next(self):
        port = self.start_redis()
        # Linux drops connection attempts while the backlog is full.
        self.stack.enter_context(socket.create_server(("127.0.0.2", port), backlog=0))
        self.stack.enter_context(socket.create_connection(("127.0.0.2", port)))
        self.resolve_localhost("127.0.0.2", *["127.0.0.1"] * 7)  # More addresses shorten the wait for each.
        self.check_run(REDIS_RUN, "--redis", port)


class BackgroundTest(MachineTest):
    def launch(self, name, *arguments, stderr=None):
        """Returns the process and a function that reads its output so far."""
        path = self.folder / name
        with path.open("w") as output:
            process = self.stack.enter_context(
                subprocess.Popen([BINARY, *arguments, "--lang", "en"], stdout=output, stderr=stderr,
                                 env=self.environment))
        self.stack.callback(process.kill)
        return process, path.read_text


class Restarts(BackgroundTest):
    def hold(self, address, name):
        client = self.kazoo(address)
        client.create("/queue/lock-", name, ephemeral=True, sequence=True, makepath=True)
        return client

    def test_watch_follows_a_server_that_restarts_with_empty_data(self):
        address = self.start_zookeeper()
        old = self.hold(address, b"old")
        for _ in range(20):  # Keeps the new server's zxid below the old one.
            old.set("/", b"")
        _, text = self.launch("text", "watch", address, "/queue")
        _, lines = self.launch("json", "watch", address, "/queue", "--format", "json")
        wait_until(lambda: "(old) holds" in text() and '"old"' in lines())
        self.assertNotIn("new_session", lines())

        self.zookeeper.kill()
        self.zookeeper.wait()
        old.stop()
        shutil.rmtree(self.folder / "data")
        self.start_zookeeper(port=int(address.split(":")[1]))
        self.hold(address, b"new")  # The node gets the same name as before.

        wait_until(lambda: "(new) holds" in text() and re.search('"new".*\n', lines()))
        self.assertIn("restarted with empty or older data", text())
        seen = json.loads(re.search('.*"new".*', lines())[0])
        self.assertEqual((seen["connected"], seen["new_session"]["cause"]), (True, "data-reset"))

    def test_watch_does_not_rule_out_a_reset_that_new_writes_have_hidden(self):
        address = self.start_zookeeper()
        old = self.hold(address, b"old")
        watch, lines = self.launch("json", "watch", address, "/queue", "--format", "json")
        wait_until(lambda: '"old"' in lines())

        watch.send_signal(signal.SIGSTOP)
        self.zookeeper.kill()
        self.zookeeper.wait()
        old.stop()
        shutil.rmtree(self.folder / "data")
        self.start_zookeeper(port=int(address.split(":")[1]))
        other = self.kazoo(address)
        for _ in range(20):  # Takes the new server's zxid past the old one.
            other.set("/", b"")
        self.hold(address, b"new")
        watch.send_signal(signal.SIGCONT)

        wait_until(lambda: re.search('"new".*\n', lines()))
        self.assertEqual(json.loads(re.search('.*"new".*', lines())[0])["new_session"]["cause"], "unknown")

    def test_a_kazoo_reader_is_unknown_if_the_server_reports_no_watches(self):
        address = self.start_zookeeper()
        for name in "a__rlock__", "b__lock__":
            self.kazoo(address).create(f"/queue/{name}", ephemeral=True, sequence=True, makepath=True)
        [seen] = json.loads(self.lockstep(0, "watch", address, "/queue", "--once", "--format", "json"))["directories"]
        self.assertEqual([node["state"] for node in seen["nodes"]], ["unknown", "waits"])
        self.assertEqual([hint["id"] for hint in seen["hints"]], ["later-writer"])


class CommandLine(BackgroundTest):
    def test_a_password_in_a_url_is_not_in_the_process_list(self):
        port = self.start_redis("--requirepass", "hunter@2")
        file = self.write("run.json", json.dumps(scenario(work_ms=30000, recipe="redis_lock")))
        play, _ = self.launch("out", "play", file, "--backend", "live", f"--redis=redis://:hunter@2@127.0.0.1:{port}")
        self.stack.callback(play.wait, TIMEOUT)
        self.stack.callback(play.terminate)
        wait_until(lambda: ask(port, b"AUTH hunter@2\r\nEXISTS /queue\r\n").endswith(b":1\r\n"))
        shown = Path(f"/proc/{play.pid}/cmdline").read_text()
        self.assertIn(f"redis://*********@127.0.0.1:{port}", shown)
        self.assertNotIn("hunter", shown)


class Stalls(BackgroundTest):
    def with_claim(self, run):
        claim = {"id": "one-worker", "when": "always", "at": "/facts/workers", "max": 1}
        return self.write("my run.json", json.dumps({**run, "claims": [claim]}))

    def long_redis_run(self):
        self.replace_program("redis-server", f'#!/bin/bash\necho "$@" >~/redis\nexec -a redis-server {REDIS} "$@"\n')
        return self.with_claim(scenario(work_ms=30000, recipe="redis_lock"))

    def freeze_when_locked(self, process):
        def locked():
            port = re.search(r"--port (\d+) ", (self.folder / "redis").read_text())
            return port and ask(int(port[1]), b"EXISTS /queue\r\n") == b":1\r\n"

        wait_until(locked)
        children = [int(pid) for path in Path(f"/proc/{process.pid}/task").glob("*/children")
                    for pid in path.read_text().split()]
        with ExitStack() as frozen:
            for pid in process.pid, *children:
                os.kill(pid, signal.SIGSTOP)
                frozen.callback(os.kill, pid, signal.SIGCONT)
            time.sleep(STALL_MS / 1000)  # the fault itself

    def test_play_reports_a_frozen_run(self):
        play, output = self.launch("output", "play", "--backend", "live", self.long_redis_run(),
                                   stderr=subprocess.STDOUT)
        self.freeze_when_locked(play)
        self.assertEqual(play.wait(TIMEOUT), 3, output())
        self.assertRegex(output(), r"The machine stalled for \d+ s")

    def test_a_frozen_run_has_no_verdict(self):
        file = self.long_redis_run()
        check, output = self.launch("output", "check", "--backend", "live", file)
        self.freeze_when_locked(check)
        self.assertEqual(check.wait(TIMEOUT), 3, output())
        self.assertRegex(output(), r"no verdict. The machine stalled for \d+ s")
        self.assertIn("0 passed, 0 failed, 0 skipped, 1 without a verdict", output())
        rerun = shlex.split(output().partition("run again: ")[2])
        self.assertEqual(rerun, [os.environ["LOCKSTEP_BINARY"], "check", "--backend", "live", str(file)])

    def test_injected_pauses_are_not_a_stall(self):
        steps = [{"when": [{"at": "/clients/A/belief", "is": "holding"}], "do": ["pause A", "pause r1"]},
                 {"after_ms": STALL_MS, "do": ["resume r1", "resume A"]}]
        file = self.with_claim({**scenario(work_ms=300, recipe="redis_lock"), "steps": steps})
        self.assertIn("1 passed", self.lockstep(0, "check", "--backend", "live", file))


if __name__ == "__main__":
    unittest.main()
