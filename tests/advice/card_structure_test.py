"""The cards' listings equal the tested examples, and their points, tables and follow-ups are well formed."""

import graphlib
import json
import re
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from course_files import LANGUAGES, ROOT  # noqa: E402

CARDS = {card["id"]: card for file in sorted((ROOT / "lessons" / "interview").glob("*.json"))
         for card in json.loads(file.read_text(encoding="utf-8"))["cards"]}
LISTINGS = [(name, listing) for name, card in CARDS.items() for listing in card.get("listings", [])]
COMMENT_MARKS = {"java": "//", "lua": "--", "sql": "--", "shell": "#"}
REGION_MARK = re.compile(r"( *)(?://|--|#) (?:region (\S+)|endregion)")


def region(source):
    """Returns the lines of FILE#REGION, without the region's indentation."""
    file, name = source.split("#")
    regions: dict[str, list[str]] = {}
    open_regions = []
    for line in (ROOT / "recipes" / "examples" / file).read_text(encoding="utf-8").splitlines():
        mark = REGION_MARK.fullmatch(line)
        if not mark:
            for lines, indent in open_regions:
                lines.append(line[indent:])
        elif mark[2]:
            open_regions.append((regions.setdefault(mark[2], []), len(mark[1])))
        else:
            open_regions.pop()
    return "\n".join(regions[name])


def without_comments(code, language):
    string_or_comment = rf"""("[^"\n]*"|'[^'\n]*')|{COMMENT_MARKS[language]}.*"""
    lines = re.sub(string_or_comment, lambda match: match[1] or "", code).splitlines()
    return [line.rstrip() for line in lines if line.strip()]


def columns(line):
    return len(line) + sum(ord(character) >= 0x2E80 for character in line)


def with_key(key):
    return {name for name, card in CARDS.items() if card.get(key)}


class Listings(unittest.TestCase):
    def test_each_equals_its_source_apart_from_comments(self):
        for name, listing in LISTINGS:
            with self.subTest(name, title=listing["title"]["en"]):
                expected = region(listing["source"]) if "source" in listing else listing["code"]["en"]
                for language in LANGUAGES:
                    self.assertEqual(without_comments(listing["code"][language], listing["language"]),
                                     without_comments(expected, listing["language"]))

    def test_code_without_a_source_has_a_note(self):
        for name, listing in LISTINGS:
            if "source" not in listing:
                self.assertEqual(set(listing.get("note", {})), set(LANGUAGES), name)

    def test_the_cards_show_the_redisson_example_of_chapter_8(self):
        for name in "Q80", "Q93":
            self.assertEqual(CARDS[name]["listings"][-1]["code"]["en"], region("RedissonExample.java#usage"))

    def test_each_fits_on_a_card(self):
        for name, listing in LISTINGS:
            for language in LANGUAGES:
                lines = listing["code"][language].splitlines()
                self.assertLessEqual(len(lines), 28, name)
                self.assertLessEqual(max(map(columns, lines)), 72, name)

    def test_a_card_that_asks_for_code_shows_code(self):
        self.assertIn("Q78", with_key("asks_for_code"))
        self.assertLessEqual(with_key("asks_for_code"), with_key("listings"))


class Structure(unittest.TestCase):
    def test_at_least_three_points_are_required(self):
        for name, card in CARDS.items():
            self.assertGreaterEqual(sum(not point.get("bonus") for point in card["points"]), 3, name)

    def test_the_rows_of_a_table_are_equally_long(self):
        for name in with_key("table"):
            self.assertEqual(len({len(row) for row in CARDS[name]["table"]}), 1, name)

    def test_the_revision_sheet_has_one_comparison_and_two_locks(self):
        self.assertEqual(with_key("on_sheet") & with_key("table"), {"Q41"})
        self.assertEqual(with_key("on_sheet") & with_key("listings"), {"Q17", "Q78"})


class FollowUps(unittest.TestCase):
    def test_they_exist_and_form_no_cycle(self):
        graph = {name: card.get("deeper", []) for name, card in CARDS.items()}
        self.assertEqual(set(graphlib.TopologicalSorter(graph).static_order()), set(CARDS))

    def test_every_frequent_or_essential_card_has_one(self):
        frequent = {name for name, card in CARDS.items() if card.get("lists", 0) >= 3}
        self.assertLessEqual(frequent | with_key("essential"), with_key("deeper"))

    def test_the_first_choices_lead_through_four_cards_from_each_opener(self):
        for opener in "Q58", "Q17", "Q78", "Q63", "Q41", "Q87":
            name = opener
            for _ in range(3):
                self.assertIn("deeper", CARDS[name], f"from {opener}")
                name = CARDS[name]["deeper"][0]


if __name__ == "__main__":
    unittest.main()
