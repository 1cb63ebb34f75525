"""Checks which files are linted, and that each linter reports a fault."""

import json
import shutil
import tempfile
import unittest
from pathlib import Path

import lint

NULL_AS_ZERO = "inline int* pointer() { return 0; }\n"
UNTYPED = "def same(value):\n    return value\n"


def failures(files, exempt=""):
    """Lints a tree that consists of these files and has no Git history."""
    with tempfile.TemporaryDirectory() as folder:
        root = Path(folder)
        for name in (".clang-format", ".clang-tidy", ".flake8"):
            shutil.copy(Path(__file__).resolve().parents[2] / name, root)
        database = [{"directory": folder, "file": name, "command": f"c++ -std=c++20 {flags} -c {root}/{name}"}
                    for name, flags in (("app/a.cpp", ""), ("app/0/a.cpp", f"-DONE=1 -isystem {root}/library"))]
        files = {**files, "tests/house/lint_exempt.txt": exempt, "build/compile_commands.json": json.dumps(database)}
        for name, text in files.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text)
        return "".join(lint.lint(root, root / "build", lint.find_new_files(root)))


class LintTest(unittest.TestCase):
    def test_formatting_is_checked_in_tests_too(self):
        self.assertIn("clang-format-violations", failures({"tests/a.cpp": "int  x;\n"}))

    def test_sources_and_headers_are_analysed(self):
        for files in ({"app/a.cpp": NULL_AS_ZERO}, {"app/a.h": NULL_AS_ZERO},
                      {"app/a.cpp": NULL_AS_ZERO, "app/b.cpp": ""},
                      {"app/a.h": NULL_AS_ZERO, "app/a.cpp": '#include "a.h"\n'}):
            with self.subTest(files=list(files)):
                self.assertIn("modernize-use-nullptr", failures(files))

    def test_files_of_different_targets_keep_their_flags(self):
        files = {"app/0/a.cpp": "#include <two.h>\nconstexpr int kThree = ONE + kTwo;\n", "app/a.cpp": "",
                 "library/two.h": "constexpr int kTwo = 2;\n"}
        self.assertEqual("", failures(files, exempt="library/two.h"))

    def test_header_that_only_an_exempt_header_includes(self):
        files = {"app/layer/a.h": '#pragma once\n#include "old.h"\n', "app/layer/old.h": '#include "z.h"\n',
                 "app/layer/z.h": "#pragma once\nconstexpr int kOne = 1;\n", "app/layer/part/a.cpp": ""}
        self.assertEqual("", failures(files, exempt="app/layer/old.h"))

    def test_exempt_header_is_ignored_when_included(self):
        self.assertEqual("", failures({"app/a.h": NULL_AS_ZERO, "app/a.cpp": '#include "a.h"\n'}, exempt="app/a.h"))

    def test_moved_file_stays_exempt(self):
        self.assertEqual("", failures({"app/new/a.cpp": NULL_AS_ZERO}, exempt="app/a.cpp"))

    def test_new_file_with_an_exempt_name_is_checked(self):
        self.assertIn("app/new/a.cpp", failures({"app/a.cpp": "", "app/new/a.cpp": NULL_AS_ZERO}, exempt="app/a.cpp"))

    def test_python_needs_annotations_only_outside_tests(self):
        output = failures({"recipes/a.py": UNTYPED, "tests/a.py": UNTYPED, "tests/b.py": "import os\n"})
        self.assertRegex(output, "recipes/a.py.*no-untyped-def")
        self.assertRegex(output, "tests/b.py.*F401")
        self.assertNotIn("tests/a.py", output)


if __name__ == "__main__":
    unittest.main()
