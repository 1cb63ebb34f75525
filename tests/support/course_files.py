"""Reads the course's files, so that a test need not repeat their wording. course_texts.h does this for C++."""

import json
import re
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
LANGUAGES = ("en", "zh")
# The program replaces numbers from the run, lesson ids and list markers, and shows each paragraph by itself.
NOT_SHOWN_AS_WRITTEN = re.compile(r"\{[^}]*\}|L\d\d|(?:^|\n)(?:- |\d+\. )|\n")


def course_file(name):
    """Returns a JSON file below lessons/ by its name, or by the part before a dash: "L18", "lecture-45" or "06"."""
    folder = ROOT / "lessons"
    file, = list(folder.rglob(f"{name}.json")) or folder.rglob(f"{name}-*.json")
    return json.loads(file.read_text(encoding="utf-8"))


def value_at(path):
    """Follows a file's name and then keys, ids or list positions: "L18/steps/a-paused/predict/options/0"."""
    name, *keys = path.split("/")
    value = course_file(name)
    for key in keys:
        if isinstance(value, dict):
            value = value[key]
        elif key.isdigit():
            value = value[int(key)]
        else:
            value, = (item for item in value if item["id"] == key)
    return value


def quote(path, language="en"):
    """Returns the longest part of a text that the program shows as it is written, without Markdown."""
    parts = NOT_SHOWN_AS_WRITTEN.split(re.sub("[*`]", "", value_at(path)[language]))
    return max(parts, key=len).strip()


def chapter(number, language):
    file, = (ROOT / "lessons" / "chapters").glob(f"{number:02}-*.{language}.md")
    return file.read_text(encoding="utf-8")


def headings(number, language="en"):
    """Returns a chapter's headings. The first is its title."""
    prose = re.sub(r"(?s)```.*?```", "", chapter(number, language))
    return re.findall(r"(?m)^#+ (.*)", prose)


def excerpt(number, source, language):
    """Returns the code that a chapter quotes from recipes/examples."""
    _, after = chapter(number, language).split(f"<!-- source: {source} -->\n", 1)
    return after.split("```")[1].split("\n", 1)[1]
