"""Real time from an input to its result in the window and the browser, on the two sizes of bench_commands.py.

Painting is left out, since bench_window measures it.
"""

import argparse
import tempfile
import time
from contextlib import closing, contextmanager
from itertools import product
from pathlib import Path
from typing import NamedTuple

from bench_commands import CROWD, LONG, PLAN, SCALES, SOME_LESSONS, STUDENTS, Case, Inputs
from desktop import Desktop
from visitor import Visitor

SIZE = (1366, 768)


class Feature(NamedTuple):
    """An action is a key, "click ITEM", "type TEXT", "open FILE" or "choose ITEM FILE". The last is timed."""
    name: str
    actions: tuple[str, ...]
    result: str = ""  # the item or text to wait for; by default, the next frame
    in_browser: bool = True


def run_features(file: str) -> list[Feature]:
    return [
        Feature("Open", (f"open {file}",), "light/1"),
        Feature("Details", ("F3",)),
        Feature("Go to the end", ("End",), "The run has ended"),
        Feature("Inspector", ("F4",)),
        Feature("Why", ("F6",)),
        Feature("Log", ("F7",)),
        Feature("History", ("F8",)),
        Feature("Metrics", ("F10",)),
        Feature("Previous key event", ("shift+ArrowLeft",)),
        Feature("Find events", ("q", "type acquires")),
        Feature("Export panel", ("Escape", "End", "e"), "take/png"),
        Feature("Export a picture", ("click take/png",), ".png"),
        Feature("Export the trace", ("click take/trace",), "run.jsonl"),
        Feature("Export a diagram", ("click take/mermaid",), ".mmd"),
        Feature("Go to the start", ("Escape", "Home")),
    ]


SANDBOX = [
    Feature("Crash a client", ("End", "shift+ArrowLeft", "Tab", "k"), "light/1"),
    Feature("Undo", ("ctrl+z",), "light/1"),
    Feature("Switch fencing", ("f",), "light/1"),
]
LECTURE = [
    Feature("Open in the editor", ("click area/teach", "choose teach/open plan.json"), "editor/part/1"),
    Feature("Select a scene", ("click editor/part/3",), "editor/step/1"),
    Feature("Move it", ("click editor/down",)),
    Feature("Undo", ("click editor/undo",)),
    Feature("Present", ("click editor/present",)),
    Feature("Next slide", ("PageDown",)),
    Feature("Save the notes", ("Escape", "click editor/print-notes"), "-notes.html"),
    Feature("Save the handout", ("click editor/print-handout",), "-handout.pdf", in_browser=False),
]
HOMEWORK = [
    Feature("Open", ("open week.json",), "homework/name"),
    Feature("List the items", ("type Anna", "Enter"), "homework/item/L01"),
    Feature("Start an item", ("click homework/item/L01",), "homework/return"),
    Feature("Return", ("click homework/return",), "homework/item/L01"),
]
GRADEBOOK = [
    Feature("Score", ("click area/teach", "choose teach/assignment/other assignment.json",
                      "choose teach/score hand-ins"), "Scores of", in_browser=False),
]
PAGES = [
    Feature("Import progress", ("open progress.json",)),
    Feature("Search", ("ctrl+f", "type why does a paused client write twice")),
    Feature("Open a lesson", ("ctrl+a", "type L37", "Enter")),
    Feature("Next step", ("Enter",)),
    Feature("Chapter text", ("y",)),
    Feature("Glossary", ("g",)),
    Feature("Drills", ("click top/home", "o"), "drill/D01"),
    Feature("Open a drill", ("click drill/D01",)),
    Feature("Code reviews", ("click top/home", "shift+i"), "review/R01"),
    Feature("Open a review", ("click review/R01",)),
    Feature("Checkpoint", ("click top/home", "click home/overview", "k")),
    Feature("Interview", ("click area/interview",), "interview/mock"),
    Feature("Teach", ("click area/teach",)),
    Feature("Sandbox", ("ctrl+b",)),
]
COURSE = "The course"  # It has only one size.
JOURNEYS = {
    LONG: run_features("long.json") + SANDBOX,
    CROWD: run_features("crowd.json") + SANDBOX,
    f"A trace of {LONG}": run_features("long.jsonl"),
    PLAN: LECTURE,
    f"An assignment of {SOME_LESSONS}": HOMEWORK,
    f"{STUDENTS} students": GRADEBOOK,
    COURSE: PAGES,
}


def prepare(user, action: str, folder: Path):
    """Does what comes before the action's decisive input, and returns a function that gives that input."""
    verb, _, argument = action.partition(" ")
    if verb == "open" and isinstance(user, Desktop):
        user.type_path(folder / argument)
        return lambda: user.press("Enter")
    if verb == "open":
        return lambda: user.open_file(folder / argument)
    if verb == "choose":
        item, file = argument.split()
        user.scroll_to(item)
        if not isinstance(user, Desktop):
            return lambda: user.page.choose(item, folder / file)
        user.click(item)
        user.press("ctrl+a")
        user.type(str(folder / file))
        return lambda: user.press("Enter")
    if verb == "type":
        user.type(argument[:-1])
        return lambda: user.type(argument[-1])
    if verb == "click":
        user.scroll_to(argument)
        return lambda: user.click(argument)
    return lambda: user.press(action)


def seconds_of(user, feature: Feature, folder: Path) -> float:
    if not isinstance(user, Desktop):
        user.page.evaluate("hideMessage()")  # The banner about a large file would take the next Escape.
    for action in feature.actions:
        act = prepare(user, action, folder)
        user.look()
        start = time.monotonic()
        act()
    user.see(feature.result)
    return time.monotonic() - start


@contextmanager
def window():
    with Desktop("x".join(map(str, SIZE))) as user:
        user.launch("--lang en")
        yield user


@contextmanager
def browser():
    with tempfile.TemporaryDirectory() as home, closing((user := Visitor(Path(home))).page):
        user.page.resize(*SIZE)
        user.page.load("lang=en")
        yield user


def journey_cells(start, features: list[Feature], folder: Path) -> list[str]:
    """Each journey has a new profile, and its features follow one another."""
    with start() as user:
        return [f"{seconds_of(user, feature, folder):.2f}" if feature.in_browser or start is window else ""
                for feature in features]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", metavar="TEXT", default="", help="time only the inputs that contain this text")
    parser.add_argument("--no-browser", action="store_true", help="time only the window")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        sizes = [Inputs(Path(folder, str(scale)), scale) for scale in SCALES]
        for inputs in sizes:
            inputs.run(Case("assignment {lessons} --title Week --out week.json"))
        print("| Ordinary input | Feature | Window, s | Ten times as large | Browser, s | Ten times as large |")
        print("| --- | --- |" + " ---: |" * 4)
        for name, features in JOURNEYS.items():
            if options.only not in name:
                continue
            columns = []
            for start, inputs in product((window, browser), sizes):
                is_left_out = (name == COURSE and inputs.scale > 1) or (start is browser and options.no_browser)
                columns.append([""] * len(features) if is_left_out else journey_cells(start, features, inputs.folder))
            for feature, *cells in zip(features, *columns):
                print("|", " | ".join([name, feature.name, *cells]), "|", flush=True)


if __name__ == "__main__":
    main()
