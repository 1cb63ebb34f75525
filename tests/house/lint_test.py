"""Checks which files are linted, and that each linter reports a fault."""

import json
import re
import shutil
import tempfile
import unittest
from pathlib import Path

import lint

NULL_AS_ZERO = "inline int* pointer() { return 0; }\n"
UNTYPED = "def same(value):\n    return value\n"


def run_lint(files, exempt="", cache=None):
    """Lints a new tree of these files, without Git history. Returns the names that were checked, and the output."""
    with tempfile.TemporaryDirectory() as folder:
        root = Path(folder)
        for name in (".clang-format", ".clang-tidy", ".flake8"):
            shutil.copy(Path(__file__).resolve().parents[2] / name, root)
        database = [{"directory": folder, "file": name, "command": f"c++ -std=c++23 {flags} -c {root}/{name}"}
                    for name, flags in (("app/a.cpp", ""), ("app/0/a.cpp", f"-DONE=1 -isystem {root}/library"))]
        files = {**files, "tests/house/lint_exempt.txt": exempt, "build/compile_commands.json": json.dumps(database)}
        for name, text in files.items():
            (root / name).parent.mkdir(parents=True, exist_ok=True)
            (root / name).write_text(text)
        build = root / "build"
        checked, outputs = lint.lint(root, build, lint.find_new_files(root),
                                     lint.open_cache(root, build, cache or build / "cache"))
        return {str(path) for path in checked}, "".join(outputs)


def failures(files, exempt=""):
    return run_lint(files, exempt)[1]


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


class SyntaxTest(unittest.TestCase):
    """A line that must be reported ends with a comment that names the finding."""

    DECLARATIONS = """\
#include <library.h>
struct Text {
  ~Text();
};
Text text();
void act();
int count();
"""
    LIBRARY = """\
#define LIBRARY_CHECK(x) ((x) ? (void)0 : (void)1)
#define LIBRARY_BOTH(x) ((void)0, (x))
#define LIBRARY_ZERO 0
inline int library() { return (void)0, 1; }
"""

    def check(self, code):
        source = self.DECLARATIONS + code
        lines = enumerate(source.splitlines(), start=1)
        expected = [(str(number), line.partition("// ")[2]) for number, line in lines if "// " in line]
        output = failures({"app/0/a.cpp": source, "library/library.h": self.LIBRARY}, exempt="library/library.h")
        self.assertNotIn("clang-diagnostic-error", output)
        self.assertEqual(expected, re.findall(r"app/0/a.cpp:(\d+):.*\[lockstep-(comma|conditional)-", output))

    def test_comma_operator(self):
        self.check("""\
#define OWN_BOTH() (act(), act())  // comma
int commas(int i, int j) {
  act(), act();  // comma
  for (; i < j; ++i, --j) act();  // comma
  const auto generic = [](auto value) { return act(), value; };  // comma
  LIBRARY_CHECK((act(), true));  // comma
  i = (LIBRARY_ZERO, count());  // comma
  OWN_BOTH();
  return act(), count();  // comma
}
template <class T>
void never_instantiated(T value) {
  value.first(), value.second();  // comma
}
""")

    def test_conditional_expression_as_a_statement(self):
        self.check("""\
void conditionals(bool on, int (&numbers)[2]) {
  on ? act() : act();  // conditional
  on ? count() : count();  // conditional
  (on ? text() : text());  // conditional
  (void)(on ? count() : count());  // conditional
  if (on) on ? count() : count();  // conditional
  else on ? count() : count();  // conditional
  for (; on; on ? count() : count()) act();  // conditional
  for (; on;) on ? count() : count();  // conditional
  for (int number : numbers) number ? count() : count();  // conditional
  while (on) on ? count() : count();  // conditional
  do on ? count() : count();  // conditional
  while (on);
  switch (count()) {
    case 0: on ? count() : count();  // conditional
    default: on ? count() : count();  // conditional
  }
  const auto generic = [](auto value) { value ? value.first() : value.second(); };  // conditional
  return on ? act() : act();  // conditional
}
""")

    def test_other_commas_and_conditional_values_are_accepted(self):
        self.check("""\
template <class... T>
void fold(T... values) {
  (values(), ...);
}
int accepted(bool on, int first, int second) {
  fold(act, act);
  int numbers[] = {1, 2}, other = 3;
  const char* words = "act(), act(); on ? act() : act();";
  LIBRARY_CHECK(on);
  LIBRARY_BOTH(count());
  other = on ? first : second;
  (on ? first : second) = 1;
  if (on ? first : second) act();
  while (on ? first : second) act();
  return on ? first : second;
}
""")

    def test_headers_tests_and_entry_points_are_checked_unless_exempt(self):
        comma = "inline int second(int i) { return ++i, i; }\n"
        files = {"app/new.h": comma, "app/old.h": comma.replace("second", "older"), "tests/a.cpp": comma,
                 "app/a.cpp": '#include "new.h"\n#include "old.h"\n', "app/main.cpp": comma + "int main() {}\n",
                 "app/windows/a.cpp": comma, "app/web/a.cpp": "#include <emscripten.h>\n" + comma}
        output = failures(files, exempt="app/old.h")
        reported = re.findall(r"((?:app|tests)/[\w/.]+):.*\[lockstep-comma-operator", output)
        self.assertEqual(set(files) - {"app/a.cpp", "app/old.h"}, set(reported))


class CacheTest(unittest.TestCase):
    """Each run is in another folder, as the clones of CI are."""

    FILES = {"app/a.cpp": '#include "near.h"\nint twice(Value value) { return 2 * value; }\n',
             "app/near.h": '#pragma once\n#include "far.h"\n', "app/far.h": "#pragma once\nusing Value = int;\n",
             "app/b.cpp": "constexpr int kOne = 1;\n"}

    def setUp(self):
        self.cache = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.assertEqual((set(self.FILES), ""), self.lint_with({}))

    def lint_with(self, changes):
        return run_lint({**self.FILES, **changes}, cache=self.cache)

    def test_only_changed_files_are_checked_again(self):
        self.assertEqual((set(), ""), self.lint_with({}))
        self.assertEqual(({"app/b.cpp"}, ""), self.lint_with({"app/b.cpp": "constexpr int kTwo = 2;\n"}))

    def test_a_header_that_is_included_indirectly_counts(self):
        checked, output = self.lint_with({"app/far.h": "#pragma once\nusing Value = double;\n"})
        self.assertEqual({"app/a.cpp", "app/near.h", "app/far.h"}, checked)
        self.assertRegex(output, "app/a.cpp.*narrowing")

    def test_a_failure_is_reported_every_time(self):
        for _ in range(2):
            self.assertIn("modernize-use-nullptr", self.lint_with({"app/b.cpp": NULL_AS_ZERO})[1])

    def test_rejected_syntax_is_reported_every_time(self):
        for _ in range(2):
            self.assertIn("comma-operator", self.lint_with({"app/b.cpp": "int next(int i) { return ++i, i; }\n"})[1])

    def test_a_failure_in_a_header_is_reported_every_time(self):
        header = self.FILES["app/far.h"] + NULL_AS_ZERO
        for _ in range(2):
            self.assertIn("modernize-use-nullptr", self.lint_with({"app/far.h": header})[1])

    def test_files_of_other_units_pass_despite_a_failure(self):
        files = {"app/b.cpp": "constexpr int kTwo = 2;\n", "tests/a.cpp": NULL_AS_ZERO}
        self.assertEqual(set(files), self.lint_with(files)[0])
        self.assertEqual({"tests/a.cpp"}, self.lint_with(files)[0])

    def test_other_settings_check_everything(self):
        self.assertEqual(set(self.FILES), self.lint_with({".clang-tidy": "Checks: bugprone-*\n"})[0])

    def test_a_name_that_clashes_with_an_unchanged_file_is_reported(self):
        self.assertIn("redefinition", self.lint_with({"app/c.cpp": "constexpr int kOne = 1;\n"})[1])

    def test_a_python_file_is_checked_again_with_the_modules_beside_it(self):
        files = {"tests/a.py": "import b\n\nnumber: int = b.VALUE\n", "tests/b.py": "VALUE = 1\n"}
        self.assertEqual("", self.lint_with(files)[1])
        self.assertIn("tests/a.py", self.lint_with({**files, "tests/b.py": 'VALUE = "one"\n'})[1])


if __name__ == "__main__":
    unittest.main()
