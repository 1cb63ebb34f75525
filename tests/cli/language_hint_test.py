"""Without a locale, results are in Chinese, and one line on stderr says how to choose the language."""

import unittest

from commands_test import CommandTest


class LanguageHint(CommandTest):
    def run_with(self, arguments, **locale):
        self.program.environment.pop("LANG", None)
        self.program.environment.pop("LC_ALL", None)
        self.program.environment.update(locale)
        return self.program.run(arguments)

    def test_locales_without_a_language(self):
        chinese = self.run_with("play L18 --brief --lang zh").stdout
        for locale in {}, {"LANG": "C.UTF-8"}, {"LANG": "C"}, {"LANG": "POSIX"}, {"LANG": "en_US", "LC_ALL": "C"}:
            result = self.run_with("play L18 --brief", **locale)
            self.assertEqual((0, chinese), (result.returncode, result.stdout))
            self.assertRegex(result.stderr, r"\Alockstep: [ -~]*--lang en[ -~]*\n\Z")

    def test_other_commands(self):
        for arguments in "list", "cards", "progress", "check L18", "explore L18 --format json":
            self.assertEqual(1, self.run_with(arguments).stderr.count("--lang en"), arguments)

    def test_check_reports_problems_in_the_language_of_its_results(self):
        (self.program.home / "broken.json").write_text("{")
        chinese = self.run_with("check L18 broken.json --lang zh").stderr.splitlines()
        *messages, hint = self.run_with("check L18 broken.json").stderr.splitlines()
        self.assertEqual(chinese, messages)
        self.assertIn("choose one with --lang en", hint)

    def test_present_prints_in_the_saved_language_of_its_window(self):
        settings = self.program.home / ".config/lockstep/window.json"
        settings.parent.mkdir(parents=True)
        settings.write_text('{"language": "zh"}')
        command = "present L18 --out -"
        chinese, english = (self.run_with(f"{command} --lang {language}").stderr for language in ("zh", "en"))
        self.assertNotEqual(chinese, english)
        self.assertEqual(chinese, self.run_with(command, LANG="en_US.UTF-8").stderr)

    def test_no_hint_if_a_language_was_chosen(self):
        for option, locale in ("--lang zh", "C"), ("--lang=en", "C"), ("", "zh_CN.UTF-8"), ("", "de_DE.UTF-8"):
            self.assertEqual("", self.run_with(f"play L18 --brief {option}", LANG=locale).stderr)

    def test_no_hint_without_chinese_results(self):
        for arguments in "--version", "play --help", "play L18 --format json", "play L18 --format=csv", \
                "progress --export -", "generate bash":
            self.assertEqual("", self.run_with(arguments).stderr, arguments)
        self.assertRegex(self.run_with("play missing.json").stderr, r"\Alockstep: missing.json: .*\n\Z")


if __name__ == "__main__":
    unittest.main()
