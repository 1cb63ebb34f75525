"""Exports the book with a teacher's lessons, for the tests to read."""

import json
import sys
import unittest
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
sys.path.append(str(TESTS / "compat"))
from program import OWN_LESSON, Program, read_json  # noqa: E402

MARKUP = "</title><script>document.title = 'run'</script><img src=x onerror=\"document.title = 'run'\"> & 1 < 2"
CROWD = 12


def both(text):
    return {"en": text, "zh": text}


def lesson_with_markup(lesson):
    """Has markup in every kind of text."""
    text = both(MARKUP)
    lesson.update(id="M01", title=text, summary=text, objectives=[text])
    lesson["scenario"]["resource"]["label"] = both("<b>&")
    for beat in lesson["steps"]:
        beat["text"] = text
        if "predict" in beat:
            beat["predict"].update(ask=text, why=text)
            beat["predict"]["options"][0].update(text)
    return lesson


def crowded_lesson():
    """Has more clients than a phone has room for, reuses a built-in id, and has a verdict without a step."""
    last = f"C{CROWD}"
    question = {"ask": both("How many hold the lock?"), "why": both("The lock is exclusive."),
                "options": [{**both("One"), "value": 1}, {**both("Two"), "value": 2}],
                "answer": {"at": "/facts/holders", "until": [{"at": "/facts/grants", "is": 1}]}}
    return {"lockstep_lesson": 2, "id": "L18", "title": both("A crowd"), "group": "basics", "minutes": 1,
            "objectives": [both("Queue")],
            "scenario": {"clients": [{"id": f"C{number + 1}"} for number in range(CROWD)]},
            "steps": [{"id": "start", "text": both("Nobody has started."), "predict": question},
                      {"id": "end", "text": both("Everybody is done."), "at_end": True, "focus": f"/clients/{last}"}],
            "claims": [{"id": "served", "text": both("All are served"), "when": "end", "at": "/facts/grants",
                        "is": CROWD}],
            "variants": [{"id": "one", "title": both("One client"), "breaks": ["served"],
                          "patch": [{"op": "replace", "path": "/clients", "value": [{"id": last}]}]}],
            "summary": both("Done.")}


def large_lesson():
    """Does not fit into a link."""
    lesson = {**crowded_lesson(), "id": "M02", "title": both("Large"), "scenario": {"clients": [{"id": "A"}]}}
    lesson["steps"] = [{"id": "start", "text": both("Start.")}, {"id": "end", "text": both("End."), "at_end": True}]
    lesson["claims"] = [{**lesson["claims"][0], "id": f"claim-{number}", "text": both("Served. " * 200), "is": 1}
                        for number in range(15)]
    lesson["variants"][0]["breaks"] = ["claim-0"]
    return lesson


class BookTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.program = cls.enterClassContext(Program())
        cls.program.timeout_seconds = 900  # The export runs at low priority, beside the tests on real servers.
        home = cls.program.home
        cls.lessons = {lesson["id"]: lesson for lesson in map(read_json, (home / "lessons").glob("*.json"))}
        (home / "mine").mkdir()
        marked_up = lesson_with_markup(read_json(OWN_LESSON))
        (home / "mine/a.json").write_text(json.dumps(marked_up))
        (home / "mine/b.json").write_text(json.dumps(crowded_lesson()))
        (home / "mine/c.json").write_text(json.dumps(large_lesson()))
        cls.book = home / "site/book"
        cls.prepare()
        cls.result = cls.program.run("book mine L03 --out site/book")
        assert cls.result.returncode == 0, cls.result.stderr

    @classmethod
    def prepare(cls):
        """Runs before the export."""
