"""The pinned files match pinned.sha256. When a test of one fails, fix the program and leave the file as it is."""

import hashlib
import json
import re
import unittest

from program import HERE, read_json

FOLDERS = ("drives", "saved-19706c9a", "saved-cf05ed09", "saved-28441a8c")
GUI_DRIVES = HERE.parent / "gui/drives"
ITEM_ID = re.compile(r"[a-z]+/[^ *]*(?=\*|$)")
ITEM_STEPS = ("click", "context", "hover", "where", "expect_on_screen", "expect_not_on_screen")


def without_wording(step):
    """What a step says apart from wording and layout. None if nothing is left."""
    (action, value), = step.items()
    if action == "wait_until" and "on_screen" in value:
        value = value["on_screen"]
    elif action in ("drag", "scroll"):
        value = value[0]
    elif action in ("type", "expect_pixel"):
        return None
    elif action not in ITEM_STEPS:
        return step
    item = ITEM_ID.match(value)
    return item and {action: item[0]}


def script_digest(script):
    """Covers a drive script's version, keys, item ids and conditions."""
    steps = [kept for step in script["steps"] if (kept := without_wording(step))]
    return hashlib.sha256(json.dumps([script["version"], steps], sort_keys=True).encode()).hexdigest()


class PinnedFiles(unittest.TestCase):
    maxDiff = None

    def test_none_is_edited_removed_or_unlisted(self):
        listed = set((HERE / "pinned.sha256").read_text(encoding="utf-8").splitlines())
        found = {f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.relative_to(HERE).as_posix()}"
                 for folder in FOLDERS for file in (HERE / folder).rglob("*")
                 if file.is_file() and file.name != "README.md"}
        self.assertEqual(listed, found, __doc__)

    def test_released_scripts_of_the_gui_tests_change_only_their_wording(self):
        pinned = read_json(HERE / "drives/gui-cf05ed09.json")
        self.assertEqual(pinned, {name: script_digest(read_json(GUI_DRIVES / name)) for name in pinned},
                         "see drives/README.md")


if __name__ == "__main__":
    unittest.main()
