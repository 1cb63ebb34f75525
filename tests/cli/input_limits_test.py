"""Input beyond each file limit in docs/limits.md is refused within a cap on memory and CPU time."""

import json
import os
import resource
import subprocess
import tempfile
import unittest
from pathlib import Path

MIB = 1 << 20
MEMORY_BYTES = 1024 * MIB
CPU_SECONDS = 20  # CPU time, unlike elapsed time, does not depend on the machine's load.


def apply_caps():
    resource.setrlimit(resource.RLIMIT_AS, (MEMORY_BYTES, MEMORY_BYTES))
    resource.setrlimit(resource.RLIMIT_CPU, (CPU_SECONDS, CPU_SECONDS))
    resource.setrlimit(resource.RLIMIT_CORE, (0, 0))


def scenario(**members):
    return json.dumps({"clients": [{"id": "A"}], "time_max_ms": 100, **members})


def trace(*lines, **members):
    header = {"lockstep_trace": 1, "source": "live", "scenario": json.loads(scenario()), "initial": {}, **members}
    events = [{"i": index, "t_us": 0, "lane": "A", "kind": "started", **line} for index, line in enumerate(lines)]
    return "".join(json.dumps(line) + "\n" for line in [header, *events])


def console(commands, count):
    return [{"ids": {"prefix": "C", "count": count}, "recipe": "console", "options": {"commands": commands}}]


class InputLimits(unittest.TestCase):
    def play(self, text, *options, padded_to=None):
        with tempfile.TemporaryDirectory() as home:
            path = Path(home, "input.json")
            path.write_text(text, encoding="utf-8")
            if padded_to:
                os.truncate(path, padded_to)
            return subprocess.run([os.environ["LOCKSTEP_BINARY"], "play", path, *options], preexec_fn=apply_caps,
                                  env={"HOME": home, "LANG": "en_US.UTF-8"}, capture_output=True, encoding="utf-8")

    def assert_refused(self, text, message, padded_to=None):
        result = self.play(text, padded_to=padded_to)
        self.assertEqual((result.returncode, result.stdout[:200]), (2, ""), result.stderr[:200])
        self.assertIn(message, result.stderr.partition("input.json")[2][:500])

    def assert_played(self, text, *options):
        result = self.play(text, *options)
        self.assertEqual(result.returncode, 0, result.stderr[:200])

    def test_file_size(self):
        self.assert_refused("{\n", "256 M", padded_to=2 * MEMORY_BYTES)

    def test_json_size(self):
        self.assert_refused("{\n", "32 M", padded_to=32 * MIB + 1)

    def test_trace_line_size(self):
        self.assert_refused(trace(), "32 M", padded_to=2 * MEMORY_BYTES)

    def test_nesting(self):
        for text in ("[" * 65, '{"a":' * MIB, trace() + "[" * MIB + "\n"):
            self.assert_refused(text, "64")

    def test_array_length(self):
        self.assert_refused('{"clients":[' + "0," * (10 * MIB) + "0]}", "100000 elements")

    def test_value_count(self):
        row = "[" + "{}," * 999 + "{}],"
        self.assert_refused('{"clients":[' + row * 11_000 + "0]}", "4000000 values")

    def test_client_count(self):
        self.assert_refused(scenario(clients=console([], 10_000) * 1000), "10000")

    def test_expanded_clients(self):
        self.assert_refused(scenario(clients=console(["set /a " + "x" * MIB], 10_000)), "256 MiB")

    def test_server_count(self):
        self.assert_refused(scenario(servers=[f"zk{n}" for n in range(8)]), "7")
        replicas = [{"id": f"r{n}", "replica_of": "r99999"} for n in range(100_000)]
        self.assert_refused(scenario(servers=replicas), "7")

    def test_step_count(self):
        self.assert_refused(scenario(steps=[{"do": ["pause A"]}] * 1001), "1000")

    def test_command_count(self):
        self.assert_refused(scenario(clients=console(["ls /"] * 91, 1)), "90")

    def test_id_length(self):
        self.assert_played(scenario(clients=[{"id": "\U00020000" * 32}]))
        self.assert_refused(scenario(clients=[{"id": "a" * MIB}]), "1 to 32")
        self.assert_refused(scenario(steps=[{"do": ["cut " + "-" * (2 * MIB)]}]), "/steps/0/do/0")

    def test_lock_path_length(self):
        self.assert_played(scenario(lock_path="/" + "a" * 4095))
        self.assert_refused(scenario(lock_path="/a" * MIB), "4096 bytes")

    def test_lock_path_characters(self):
        self.assert_played(scenario(lock_path="/库存", lock_data="x" * (2 * MIB)))
        for character in "\x85\ue000\U0001f600":
            self.assert_refused(scenario(lock_path="/" + character), "ZooKeeper does not allow")

    def test_event_count(self):
        self.assert_refused(trace(events=20_000_001), "20000000")

    def test_trace_that_removes_a_working_client(self):
        works = {"delta": {"clients": {"A": {"process": "running", "belief": "holding", "works": True}}}}
        for name in ("text", "json", "csv", "mermaid", "shiviz"):
            self.assert_played(trace(works, {"delta": {"clients": {"A": None}}}), "--format", name)


if __name__ == "__main__":
    unittest.main()
