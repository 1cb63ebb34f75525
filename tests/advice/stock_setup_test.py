"""A reader can run and deploy the stock service from chapter 10 and the manual."""

import re
import unittest

from course import LANGUAGES, ROOT
from reading_test import AdviceTest, chapter, excerpt


class StockSetup(AdviceTest):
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

    def test_the_open_acl_is_a_limit(self):
        self.assert_chapter_says(10, ("`/stock-locks` has an open ACL", "`/stock-locks` 的 ACL 是完全开放的"))

    def test_the_age_of_a_node_includes_its_wait(self):
        self.assert_chapter_says(10, ("includes the time spent waiting", "包含排队等待的时间"))


if __name__ == "__main__":
    unittest.main()
