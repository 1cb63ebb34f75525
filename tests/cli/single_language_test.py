"""A user's lesson in only one language is shown in that language, whichever one Lockstep uses."""

import json
import shutil
import unittest

from commands_test import CHINESE, OWN_LESSONS, read_json
from handout_test import HandoutTest

OTHER = {"en": "zh", "zh": "en"}


def without(language, value):
    if isinstance(value, dict):
        return {key: without(language, member) for key, member in value.items() if key != language}
    return [without(language, member) for member in value] if isinstance(value, list) else value


class SingleLanguageTest(HandoutTest):
    def lesson(self, language):
        both = read_json(self.program.home / "lessons/L39-device-gateway.json")
        return {**without(OTHER[language], both), "id": "M07"}


class Commands(SingleLanguageTest):
    def test_commands(self):
        (self.program.home / OWN_LESSONS).mkdir(parents=True, exist_ok=True)
        for language, other in OTHER.items():
            lesson = self.lesson(language)
            title, label = lesson["title"][language], lesson["scenario"]["resource"]["label"][language]
            self.save(lesson, f"{OWN_LESSONS}/M07-mine.json")
            self.program.output(f"check M07 --lang {other}")
            self.assertIn(f"M07  {title}", self.program.output(f"list --lang {other}"))
            header = json.loads(self.program.output(f"play M07 --format json --lang {other}").splitlines()[0])
            self.assertEqual(header["scenario"]["resource"]["label"], {"en": label, "zh": label})
            self.program.environment["LANG"] = {"en": "en_US.UTF-8", "zh": "zh_CN.UTF-8"}[other]
            self.assertEqual(self.program.output("play M07"), self.program.output(f"play L39 --lang {language}"))
            self.assertEqual(self.program.output(f"play M07 --lang {other}"), self.program.output("play L39"))
            page = self.pages(f"M07 --lang {other}")[0]
            self.assertIn(title, page)
            self.assertIn({"en": "Prediction 1", "zh": "预测 1"}[language], page)
            if language == "en":
                self.assertNotRegex(page + self.pages("M07 --answer-sheet --lang zh")[0], CHINESE)

    def test_a_mistake_is_reported_once_where_it_is(self):
        for language, other in OTHER.items():
            wrong = [({language: value}, f"/summary/{language}") for value in ("**open", "", 5)]
            for text, place in [*wrong, ({other: "text"}, "/summary")]:
                [line] = self.error("check " + self.save({**self.lesson(language), "summary": text})).splitlines()
                self.assertIn(f"#{place}: ", line)

    def test_the_patch_of_an_option_needs_only_that_language(self):
        lesson = {**without("zh", read_json(self.program.home / "lessons/L53-flash-sale-interview.json")), "id": "M07"}
        [step] = [step for step in lesson["steps"] if step["id"] == "crowd"]
        step["turn"]["act"][0]["patch"].append({"op": "replace", "path": "/resource/label", "value": {"en": "items"}})
        self.program.output("check " + self.save(lesson))

    def test_a_leftover_translation_is_ignored(self):
        lesson = self.lesson("en")
        lesson["title"]["zh"] = "旧标题"
        self.assertIn(lesson["title"]["en"], self.pages(self.save(lesson) + " --lang zh")[0])

    def test_the_built_in_course_needs_both(self):
        prefix = self.program.home / "installed"
        data = prefix / "share/lockstep-course"
        shutil.copytree(self.program.data / "assets", data / "assets")
        (data / "lessons").mkdir()
        (prefix / "bin").mkdir()
        self.program.binary = shutil.copy(self.program.binary, prefix / "bin")
        self.save({**self.lesson("en"), "id": "L39"}, data / "lessons/L39-device-gateway.json")
        self.assertIn('"zh"', self.error("check L39"))


class Window(SingleLanguageTest):
    def test_window_and_presenter(self):
        steps = []
        for language, other in OTHER.items():
            lesson = self.lesson(language)
            lesson["steps"][0]["text"] = lesson["steps"][0]["headline"] = {language: f"Only {language}"}
            seen = [{"expect_on_screen": f"Only {language}"}, {"expect_on_screen": lesson["title"][language]},
                    {"expect_legible": True}]
            steps += [{"language": other}, {"open": self.save(lesson, f"{language}.json")}, *seen,
                      {"key": "f5"}, *seen, {"key": "escape"}]
        self.program.environment.update(LP_NUM_THREADS="1")
        self.program.start_display()
        self.program.output("drive " + self.save({"version": 5, "steps": steps}))


if __name__ == "__main__":
    unittest.main()
