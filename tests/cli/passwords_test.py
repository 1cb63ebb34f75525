"""The passwords of console commands stay in scenarios, and appear in nothing that is made from them."""

import base64
import hashlib
import json
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "compat"))
from program import Program, json_lines  # noqa: E402

PASSWORD = "hunter2"
HASH = base64.b64encode(hashlib.sha1(f"shop:{PASSWORD}".encode()).digest()).decode()
LOGIN = f"addauth digest shop:{PASSWORD}"


def consoles(*commands):
    return {"clients": [{"id": name, "recipe": "console", "start_ms": 3000 * index, "options": {"commands": own}}
                        for index, (name, own) in enumerate(zip("ABC", commands))]}


SHOP = consoles([LOGIN, "create /vault x auth::cdrwa"], [f"addauth digest shop:{PASSWORD}x", "get /vault"],
                [LOGIN, "get /vault"])


class Passwords(unittest.TestCase):
    def setUp(self):
        self.program = self.enterContext(Program())

    def write(self, name, *lines):
        (self.program.home / name).write_text("".join(json.dumps(line) + "\n" for line in lines))

    def trace_of(self, scenario):
        self.write("own.json", scenario)
        return json_lines(self.program.output("play own.json --format json"))

    def write_unmasked_trace(self):
        """As version 0.5.0 saved it."""
        header, *events = self.trace_of(SHOP)
        for client, original in zip(header["scenario"]["clients"], SHOP["clients"]):
            client["options"]["commands"] = original["options"]["commands"]
        self.write("old.jsonl", header, *events)
        return events

    def test_no_format_has_a_password(self):
        self.write_unmasked_trace()
        for file in "own.json", "old.jsonl":
            for options in "--brief", *(f"--format {name}" for name in ("text", "json", "mermaid", "shiviz", "csv")):
                with self.subTest(file=file, options=options):
                    self.assertNotIn(PASSWORD, self.program.output(f"play {file} {options}"))
            self.assertIn("addauth digest shop:***", self.program.output(f"play {file} --brief"))

    def test_a_picture_has_no_password(self):
        events = self.write_unmasked_trace()
        reply = next(event for event in events if event.get("data", {}).get("what", "").startswith("reply"))
        self.program.output(f"draw old.jsonl --at {reply['i'] + 1} --out picture.svg")
        picture = (self.program.home / "picture.svg").read_text()
        self.assertIn("addauth", picture)
        self.assertNotIn(PASSWORD, picture)

    def test_the_window_has_no_password(self):
        self.write("own.json", consoles([LOGIN]))
        self.program.start_display()
        self.program.drive_steps([
            {"language": "en"}, {"open": "own.json"}, {"key": "ctrl+e"}, {"click": "tab/more"},
            {"expect_on_screen": "sandbox/options/commands*shop:"}, {"expect_not_on_screen": PASSWORD},
            {"click": "tab/code"}, {"expect_on_screen": "addauth digest"}, {"expect_not_on_screen": PASSWORD},
        ], "progress.json")

    def test_the_scenario_of_a_trace_runs_as_the_original(self):
        header, *events = self.trace_of(SHOP)
        self.assertIn("NoAuth", json.dumps([event for event in events if event["lane"] == "B"]))
        self.assertEqual(self.trace_of(header["scenario"]), [header, *events])

    def test_a_password_in_an_acl_or_a_mistyped_command_is_masked(self):
        acl = f"auth:shop:{PASSWORD}:cdrwa"
        trace = self.trace_of(consoles([LOGIN, f"create /vault x {acl}", f"setAcl /vault {acl}", "getAcl /vault"]))
        self.assertNotIn(PASSWORD, json.dumps(trace) + self.program.output("play own.json"))
        self.assertEqual(self.trace_of(trace[0]["scenario"]), trace)
        for command in LOGIN.replace("addauth", "addAuth"), f"setacl /vault world:anyone:r,{acl}":
            self.write("own.json", consoles([command]))
            result = self.program.run("play own.json")
            self.assertEqual(result.returncode, 2)
            self.assertNotIn(PASSWORD, result.stderr)

    def test_the_hash_in_an_acl_is_masked(self):
        trace = self.trace_of(consoles([f"create /vault x digest:shop:{HASH}:r", LOGIN, "get /vault"]))
        self.assertNotIn(HASH, json.dumps(trace) + self.program.output("play own.json"))
        self.assertNotIn("NoAuth", json.dumps(trace))
        self.write("masked.jsonl", {**trace[0], "source": "live"}, *trace[1:])
        self.assertIn("compare its scenario instead", self.program.run("compare masked.jsonl").stderr)

    def test_an_error_has_no_password(self):
        for command in (f"addauth shop:{PASSWORD}", f"addauth digest shop:a {PASSWORD}", f"{LOGIN}; ls /",
                        f"delete /a; {LOGIN}", f"addauth digest shop:a;{PASSWORD}"):
            self.write("own.json", consoles([command]))
            result = self.program.run("play own.json")
            self.assertEqual(result.returncode, 2, command)
            self.assertNotIn(PASSWORD, result.stderr)


if __name__ == "__main__":
    unittest.main()
