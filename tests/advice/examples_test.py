"""A reader can copy the examples, and deploy the stock service from chapter 10 and the manual."""

import re
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from course_files import LANGUAGES, ROOT, chapter, excerpt  # noqa: E402


class Examples(unittest.TestCase):
    def test_the_chapter_explains_the_variables_that_the_service_reads(self):
        for language in LANGUAGES:
            variables = re.findall(r'getenv\("(\w+)"\)', excerpt(10, "StockService.java", language))
            self.assertTrue(variables)
            for variable in variables:
                self.assertIn(f"`{variable}`", chapter(10, language))

    def test_each_database_has_the_address_of_its_own_driver(self):
        manual = (ROOT / "docs" / "examples.md").read_text(encoding="utf-8")
        for text in manual, *(chapter(10, language) for language in LANGUAGES):
            schemes = dict(re.findall(r"^- (\w+)[:：].*`jdbc:(\w+)://", text, re.M))
            self.assertEqual(schemes, {"MySQL": "mysql", "MariaDB": "mariadb", "PostgreSQL": "postgresql"})
            self.assertIn("com.mysql:mysql-connector-j", text)

    def test_no_example_keeps_a_mutex_in_a_field(self):
        # LockInternals wakes every thread that waits on one object. stock_service_test.py measures the cost.
        for file in (ROOT / "recipes" / "examples").glob("*.java"):
            code = file.read_text(encoding="utf-8")
            with self.subTest(file.name):
                for field in re.findall(r"^  private .*Mutex>? (\w+)", code, re.M):
                    self.assertNotRegex(code, rf"(?m)^ *(this\.)?{field} = new \w*Mutex\(|Map<.*Mutex> {field}")


if __name__ == "__main__":
    unittest.main()
