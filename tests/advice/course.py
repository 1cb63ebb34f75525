"""Reads the course's files."""

import json
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
LANGUAGES = ("en", "zh")


def read_text(pattern):
    """Returns the text of the one file below lessons/ that matches the pattern."""
    file, = (ROOT / "lessons").glob(pattern)
    return file.read_text(encoding="utf-8")


def read_json(pattern):
    return json.loads(read_text(pattern))


def lesson(identifier):
    """Returns a lesson, review, drill or challenge."""
    return read_json(f"**/{identifier}-*.json")


def chapter(number, language):
    return read_text(f"chapters/{number:02}-*.{language}.md")


def excerpt(number, source, language):
    """Returns the code that a chapter quotes from recipes/examples."""
    _, after = chapter(number, language).split(f"<!-- source: {source} -->\n", 1)
    return after.split("```")[1].split("\n", 1)[1]


def with_id(items, identifier):
    found, = (item for item in items if item["id"] == identifier)
    return found
