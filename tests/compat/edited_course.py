"""Makes a copy of $LOCKSTEP_BINARY with an edited course, as a later release might have it.

The edits go by position in each file, so that they still apply after a lesson is rewritten. To run a test on the copy:

    LOCKSTEP_BINARY=$(python3 tests/compat/edited_course.py FOLDER) python3 tests/compat/saved_28441a8c_test.py
"""

import json
import os
import re
import shutil
import sys
import tempfile
from contextlib import contextmanager
from pathlib import Path
from unittest import mock

from program import Program, read_json

# By lesson: the positions in its script, from 0, of the steps to remove. Saved places, notes and votes refer to them.
REMOVED_POSITIONS = {"L03": [2], "L04": [7], "L08": [3], "L18": [2, 6], "L19": [4]}
# In these lessons, the database's values are multiplied, and with them the answers to some questions.
SCALED_LESSONS = ("L01", "L03", "L18", "L19")
SCALE = 10
STORED_NUMBERS = ("initial", "writes", "changes", "should_be")
STORED_VALUE = re.compile(r"/(resources/[^/]+|ledger/\d+)/value$")
CHECKPOINT = "06-fencing"
# Saved interviews have asked these. The card is removed, and the review's listing gets another first line.
REMOVED_CARD = "Q43"
RELISTED_REVIEW = "R01"


def lesson_file(data, lesson_id):
    file, = (data / "lessons").glob(f"{lesson_id}-*.json")
    return file


def script_of(lesson):
    """The ids of the steps that are presented, in order."""
    in_segments = [step for segment in lesson.get("segments", []) for step in segment["steps"]]
    return in_segments or lesson.get("base_steps") or [step["id"] for step in lesson["steps"]]


def objects_in(value):
    """Every JSON object in the value, at any depth."""
    if isinstance(value, dict):
        yield value
    if isinstance(value, (dict, list)):
        for member in list(value.values() if isinstance(value, dict) else value):
            yield from objects_in(member)


@contextmanager
def editing(file):
    content = read_json(file)
    yield content
    file.write_text(json.dumps(content, ensure_ascii=False), encoding="utf-8")


def remove_step(lesson, step_id):
    removed, = (step for step in lesson["steps"] if step["id"] == step_id)
    lesson["steps"].remove(removed)
    for step in lesson["steps"]:
        if "predict" in removed and step.get("repeat_question") == removed["predict"].get("id", step_id):
            del step["repeat_question"]
    for parent in objects_in(lesson):
        for name in ("steps", "base_steps", "covers"):
            if step_id in parent.get(name, []):
                parent[name].remove(step_id)
                if not parent[name]:
                    del parent[name]


def reorder_options(lesson):
    """Reverses the options of every question and turn, the sliders and their cases, and a code review's fixes."""
    for step in lesson["steps"]:
        turn = step.get("turn", {})
        for options in (step.get("predict", {}).get("options"), turn.get("pick"), turn.get("act"),
                        turn.get("vary", {}).get("sliders")):
            if options:
                options.reverse()
        for option in turn.get("act", []):
            option.pop("live", None)  # Only the first option may have it.
    for sweep in lesson.get("sweeps", []):
        sweep["cases"].reverse()
    lesson.get("review", {}).get("fixes", []).reverse()


def extend_sliders(lesson):
    """Adds a position before each slider's first, so that every value moves to another position."""
    for step in lesson["steps"]:
        for slider in step.get("turn", {}).get("vary", {}).get("sliders", []):
            if "from" in slider and slider["from"] > slider.get("step", 1):
                slider.setdefault("start", slider["from"])
                slider["from"] -= slider.get("step", 1)


def scale_members(parent, *names):
    for name in names:
        value = parent.get(name)
        if isinstance(value, list):
            parent[name] = [SCALE * number for number in value]
        elif isinstance(value, int) and not isinstance(value, bool):
            parent[name] = SCALE * value


def scale_stored_values(lesson):
    """Multiplies what clients write, and every condition and answer about it, so that all steps are still reached."""
    for parent in objects_in(lesson):
        scale_members(parent, *STORED_NUMBERS)
        if parent.get("path", "").rpartition("/")[2] in STORED_NUMBERS:
            scale_members(parent, "value")
        if STORED_VALUE.search(parent.get("at", "")):
            scale_members(parent, "is", "not", "min", "max")
        if STORED_VALUE.search(parent.get("answer", {}).get("at", "")):
            for option in parent["options"]:
                scale_members(option, "value")


def edit_checkpoint(folder):
    """A seed then selects other templates, other cases of them, and other numbers."""
    with editing(folder / f"{CHECKPOINT}.json") as checkpoint:
        checkpoint["questions"].reverse()
        for template in checkpoint["questions"]:
            template.get("vary", {}).get("case", []).reverse()
    with editing(folder / "shared.json") as shared:
        shared["vary"]["stock"] = [stock + 100 for stock in shared["vary"]["stock"]]


def edit_cards(topic, released):
    """Each card gets 0.5.0's points and wrong answers in reverse order, without the point that was last."""
    topic["cards"] = [card for card in topic["cards"] if card["id"] != REMOVED_CARD]
    for card in topic["cards"]:
        if REMOVED_CARD in card.get("deeper", []):
            del card["deeper"]
        card.update(released.get(card["id"], {}))
        card["points"].reverse()
        card["wrong"].reverse()
        if len(card["points"]) > 2:
            del card["points"][0]


def insert_first_line(review):
    review["code"].insert(0, "// An added line.")
    for name in ("suspects", "faulty_lines"):
        review[name] = [line + 1 for line in review[name]]
    for fix in review["fixes"]:
        for edit in fix["edits"]:
            edit["line"] += 1


def make_edited_course(folder):
    """Fills the folder with the program and its edited course. Returns the program's path."""
    with Program() as original:
        folder.mkdir(parents=True, exist_ok=True)
        shutil.copytree(original.data / "lessons", folder / "lessons")
        for name in ("assets", "recipes"):
            (folder / name).symlink_to(original.data / name)
        binary = Path(shutil.copy(original.binary, folder))
    for file in (*folder.glob("lessons/L*.json"), *folder.glob("lessons/reviews/R*.json")):
        with editing(file) as lesson:
            script = list(script_of(lesson))
            for position in REMOVED_POSITIONS.get(lesson["id"], []):
                remove_step(lesson, script[min(position, len(script) - 1)])
            reorder_options(lesson)
            extend_sliders(lesson)
            if lesson["id"] in SCALED_LESSONS:
                scale_stored_values(lesson)
            if lesson["id"] == RELISTED_REVIEW:
                insert_first_line(lesson["review"])
    released_cards = read_json(folder / "assets/migration/interview-0.5.0.json")["cards"]
    for file in folder.glob("lessons/interview/*.json"):
        with editing(file) as topic:
            edit_cards(topic, released_cards)
    for file in folder.glob("lessons/drills/*.json"):
        with editing(file) as drill:
            drill["title"] = {"en": "Another title", "zh": "Another title"}
    edit_checkpoint(folder / "lessons/checkpoints")
    return binary


@contextmanager
def edited_course():
    """Within this context, every new Program runs on the edited course. Yields the folder that has it."""
    with tempfile.TemporaryDirectory() as name:
        folder = Path(name).resolve()
        with mock.patch.dict(os.environ, LOCKSTEP_BINARY=str(make_edited_course(folder))):
            yield folder


if __name__ == "__main__":
    print(make_edited_course(Path(sys.argv[1]).resolve()))
