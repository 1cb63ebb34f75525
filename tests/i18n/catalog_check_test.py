"""Plants one fault at a time in a small project and expects catalog_check.py to report it."""

import json
import tempfile
import unittest
from pathlib import Path

from catalog_check import Checker


def findings(code="", en="{0} [0:step|steps]", zh="{0} 步", files=None):
    contents = {
        "assets/i18n/en.json": json.dumps({"run.steps": en}, indent=2),
        "assets/i18n/zh.json": json.dumps({"run.steps": zh} if zh else {}, indent=2),
        "app/a.cpp": 'i18n::tr(language, "run.steps", std::max(1\'000, n));  // "注释"\n' + code,
        **(files or {}),
    }
    with tempfile.TemporaryDirectory() as folder:
        for name, text in contents.items():
            Path(folder, name).parent.mkdir(parents=True, exist_ok=True)
            Path(folder, name).write_text(text, encoding="utf-8")
        return Checker(Path(folder)).run()


class CatalogCheckTest(unittest.TestCase):
    def expect(self, message, **fault):
        found = findings(**fault)
        self.assertEqual(len(found), 1, found)
        self.assertIn(message, found[0])

    def test_correct_project(self):
        self.assertEqual(findings('frame.say("run.steps", {n}); open("run.jsonl");'), [])

    def test_missing_keys(self):
        self.expect("zh.json: missing key run.steps", zh=None)
        self.expect("missing key rnu.steps", code='i18n::diagnostic("rnu.steps", 1);')
        self.expect("missing key run.stop", code='constexpr i18n::Key kKeys[] = {"run.stop"};')
        self.expect("missing key phone.join", files={"assets/a.html": 'MESSAGE("phone.join")'})
        self.expect("for: a name", files={"assets/a.schema.json": '{"items": {"description": "a name"}}'})

    def test_unused_key(self):
        self.expect("unused key run.steps", files={"app/a.cpp": '// "run.steps"'})

    def test_duplicate_key(self):
        self.expect("exactly one line", files={"assets/i18n/zh.json": '{\n"run.steps": "",\n"run.steps": "{0}"}'})

    def test_placeholders(self):
        self.expect("differ", zh="{1} 步")
        self.expect("differ", en="{0} [1:step|steps]")
        self.expect("unbalanced", zh="{0 步")
        self.expect("numbered", en="{n}", zh="{n}")

    def test_argument_counts(self):
        self.expect("gets 0", code='frame.words("run.steps");')
        self.expect("gets 2", code='frame.say("run.steps", {a, b});')
        self.expect("gets 2", code='i18n::both(done ? key : "run.steps", a, b);')

    def test_chinese_literals(self):
        self.expect("Chinese literal", code='label = "复制";')
        self.expect("Chinese literal", code='label = R"(，)";')


if __name__ == "__main__":
    unittest.main()
