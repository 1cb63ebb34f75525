"""Runs the manual's commands with $LOCKSTEP_BINARY, as command_rules.py specifies. Arguments: Quick or Slow."""

import functools
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from command_rules import RULES, rule_for
from pages import ROOT, manual

BINARY = Path(os.environ["LOCKSTEP_BINARY"]).resolve()
INPUTS = ("lessons", "recipes/examples", "tests/measured", "tests/mistakes", "tests/reports")
OPTION = re.compile(r"--[a-z][a-z-]*")


def normalized(commands):
    return [re.sub(r"^(app/run(?! --web)|build/lockstep)\b", "lockstep", command) for command in commands]


def run(command, home):
    environment = {"HOME": str(home), "PATH": f"{BINARY.parent}:{os.environ['PATH']}", "LANG": "C.UTF-8"}
    return subprocess.run(["bash", "-c", command], cwd=home, env=environment, stdin=subprocess.DEVNULL,
                          capture_output=True, encoding="utf-8", timeout=280)


@functools.cache
def help_text(name):
    with tempfile.TemporaryDirectory() as home:
        return run(f"lockstep {name} --help", home).stdout


class CommandTest(unittest.TestCase):
    def run_manual(self, slow):
        count = 0
        for page in manual(ROOT):
            selected = [(command, rule) for command in normalized(page.commands())
                        if (rule := rule_for(command)) and not rule.not_run and rule.slow == slow]
            if selected:
                with tempfile.TemporaryDirectory() as home:
                    self.run_page(page, selected, Path(home))
            count += len(selected)
        self.assertGreater(count, 0)
        print(f"ran {count} commands")

    def run_page(self, page, selected, home):
        for folder in INPUTS:  # copied, so that no command can write to the checkout
            shutil.copytree(ROOT / folder, home / folder, ignore=shutil.ignore_patterns("figures"))
        (home / "assets").mkdir()
        for name, content in page.files():
            (home / name).write_text(content, encoding="utf-8")
        for command, rule in selected:
            with self.subTest(page=page.path.name, command=command):
                run(rule.setup, home).check_returncode()
                result = run(re.sub(r"\[FILE\.\.\.\]|\b(FILE|TRACE)\b", rule.file, command), home)
                self.assertEqual(result.returncode, rule.exit_code, result.stdout[-2000:] + result.stderr)
                for name in re.findall(r"(?:--out|>) (\S+)", command):
                    self.assertGreater((home / name).stat().st_size, 0)


class Quick(CommandTest):
    def test_commands(self):
        self.run_manual(slow=False)

    def test_every_command_has_a_rule_and_every_rule_is_used(self):
        rules = {command: rule_for(command) for page in manual(ROOT) for command in normalized(page.commands())}
        self.assertEqual([command for command, rule in rules.items() if not rule], [],
                         "add a rule to command_rules.py, or label the block as text")
        self.assertEqual([rule.pattern for rule in RULES if rule not in rules.values()], [])
        for command, rule in rules.items():
            if rule.not_run:
                print(f"not run: {command} ({rule.not_run})")

    def test_mentioned_commands_and_options_exist(self):
        for page in manual(ROOT):
            for command in normalized(page.commands() + page.spans()):
                if match := re.match(r"lockstep\s+([a-z]+(?!\S)|)", command):
                    with self.subTest(page=page.path.name, command=command):
                        text = help_text(match[1])
                        self.assertIn(f"Usage: lockstep {match[1]}", text)
                        self.assertLessEqual(set(OPTION.findall(command)), set(OPTION.findall(text)))

    def test_reference_lists_every_command(self):
        reference = (ROOT / "docs/commands.md").read_text(encoding="utf-8")
        names = re.findall(r"^  ([a-z]+)  ", help_text(""), re.MULTILINE)
        self.assertIn("play", names)
        self.assertEqual([name for name in names if f"`{name}" not in reference], [])


class Slow(CommandTest):
    def test_commands(self):
        self.run_manual(slow=True)


if __name__ == "__main__":
    unittest.main()
