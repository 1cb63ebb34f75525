"""Runs the SQL that lessons, chapters and checkpoints show. tests/examples runs it on real database servers."""

import json
import re
import sqlite3
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from course_files import LANGUAGES, ROOT, course_file, excerpt, value_at  # noqa: E402

ENSEMBLE_ZXID = 2**32 + 8


def inline_code(content, start):
    """Returns the distinct pieces of inline code, in any text and language, that start with this pattern."""
    found = set(re.findall(f"`({start}[^`]*)`", json.dumps(content)))
    assert found, f"no inline code starts with {start}"
    return sorted(found)


class SqlTest(unittest.TestCase):
    def database(self, schema):
        database = sqlite3.connect(":memory:", isolation_level=None)
        self.addCleanup(database.close)
        database.executescript(schema)
        return database


class Lessons(SqlTest):
    def test_the_row_count_reports_a_stale_token(self):
        claim, = inline_code(course_file("L22"), "UPDATE ")
        condition, = inline_code(course_file("L22"), "token ")
        write = f"UPDATE stock SET value = value - 10 WHERE {condition}"
        database = self.database("CREATE TABLE stock (sku, value, token); INSERT INTO stock VALUES (1, 100, 0)")
        counts = [database.execute(statement, {"sku": 1, "t": token}).rowcount
                  for statement, token in ((claim, 2), (claim, 1), (write, 1), (write, 2), (claim, 2))]
        self.assertEqual(counts, [1, 0, 0, 1, 1])

    def test_the_conditional_decrement_does_not_oversell(self):
        for statement in inline_code(course_file("L36"), "UPDATE "):
            database = self.database("CREATE TABLE item (id, stock); INSERT INTO item VALUES (1, 40)")
            self.assertEqual([database.execute(statement).rowcount for _ in range(2)], [1, 0])
            self.assertEqual(database.execute("SELECT stock FROM item").fetchall(), [(10,)])

    def test_the_flash_sale_sells_the_last_item_once(self):
        for statement in inline_code(course_file("L53"), "UPDATE stock "):
            database = self.database((ROOT / "recipes/examples/fenced_update.sql").read_text(encoding="utf-8"))
            database.execute("UPDATE stock SET value = 1")
            self.assertEqual([database.execute(statement, {"sku": "sku-1"}).rowcount for _ in range(2)], [1, 0])
            self.assertEqual(database.execute("SELECT value FROM stock ORDER BY id").fetchall(), [(0,), (1,)])

    def test_the_run_record_admits_each_job_once_a_day(self):
        source = (ROOT / "recipes/examples/CallSites.java").read_text(encoding="utf-8")
        schema, = re.findall('"(CREATE TABLE run .*)"', source)
        code = "\n".join(line["java"] for step in course_file("L49")["steps"] for line in step.get("code", []))
        insert, = set(re.findall('"(INSERT.*)"', code))
        database = self.database(schema)
        for run in ("interest", "2025-01-31"), ("fees", "2025-01-31"), ("interest", "2025-02-01"):
            database.execute(insert, run)
        self.assertRaises(sqlite3.IntegrityError, database.execute, insert, ("interest", "2025-01-31"))

    def test_the_fenced_update_of_r08_needs_the_column_that_it_shows(self):
        fix, = (fix for fix in course_file("R08")["review"]["fixes"] if fix.get("right"))
        code = "\n".join(fix["edits"][0]["insert"])
        update = "".join(re.findall(r'"(.*?)"', code))
        shown, = re.findall(r"token BIGINT[A-Z \d]*", code)

        def rows_matched(column):
            database = self.database("CREATE TABLE item (id, price); INSERT INTO item VALUES (1, 100);"
                                     f"ALTER TABLE item ADD COLUMN {column}")
            newer_then_older = ENSEMBLE_ZXID, ENSEMBLE_ZXID - 2
            return [database.execute(update, (40, token, token)).rowcount for token in newer_then_older]

        self.assertEqual(rows_matched("token BIGINT"), [0, 0])
        self.assertEqual(rows_matched(shown), [1, 0])

    def test_the_atomic_update_of_the_first_checkpoint_changes_one_product(self):
        cases = value_at("01/questions/atomic-update/vary/case")
        for statement in inline_code([case[client] for case in cases for client in "ab"], "UPDATE "):
            database = self.database("CREATE TABLE item (id, stock); INSERT INTO item VALUES (1, 100), (2, 100)")
            self.assertEqual(database.execute(re.sub(r"\{n\.\d\}", "10", statement)).rowcount, 1)


class Chapters(SqlTest):
    def stock_table(self):
        """A table without a token column, as a reader has it before chapter 6."""
        return self.database("CREATE TABLE stock (id TEXT PRIMARY KEY, value INTEGER NOT NULL);"
                             "INSERT INTO stock VALUES ('sku-1', 100), ('sku-2', 15)")

    def run_excerpt(self, database, code):
        """Returns each value that the code selects, and whether a transaction was open at that point."""
        statements = re.sub(r"--.*", "", code).split(";")
        return [(row[0], database.in_transaction) for sql in statements for row in database.execute(sql)]

    def test_the_token_column_has_64_bits_and_matches_existing_rows(self):
        for language in LANGUAGES:
            database = self.stock_table()
            self.run_excerpt(database, excerpt(6, "fenced_update.sql#column", language))
            # SQLite stores 64 bits in any integer column, so the declared type is what other databases depend on.
            column = database.execute("SELECT type, \"notnull\" FROM pragma_table_info('stock') WHERE name = 'token'")
            self.assertEqual(column.fetchall(), [("BIGINT", 1)])
            write = database.execute("UPDATE stock SET value = 90 WHERE id = 'sku-1' AND token <= ?", [ENSEMBLE_ZXID])
            self.assertEqual(write.rowcount, 1)

    def test_the_claim_reports_its_result_and_reads_in_its_own_transaction(self):
        for language in LANGUAGES:
            database = self.stock_table()
            self.run_excerpt(database, excerpt(6, "fenced_update.sql#column", language))
            claim = excerpt(6, "fenced_update.sql#claim", language)
            self.assertEqual(self.run_excerpt(database, claim), [(1, True), (100, True)])
            self.assertFalse(database.in_transaction)
            database.execute("UPDATE stock SET token = 104")
            self.assertEqual(self.run_excerpt(database, claim)[0], (0, True))

    def test_the_decrement_reports_that_the_stock_is_too_low(self):
        for language in LANGUAGES:
            database = self.stock_table()
            decrement = excerpt(1, "fenced_update.sql#decrement", language)
            self.assertEqual(self.run_excerpt(database, decrement + decrement), [(1, False), (0, False)])
            self.assertEqual(database.execute("SELECT value FROM stock WHERE id = 'sku-2'").fetchall(), [(5,)])


if __name__ == "__main__":
    unittest.main()
