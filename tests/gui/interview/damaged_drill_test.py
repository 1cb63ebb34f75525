"""Authors add drills to the bundled folder, so the window must report an error in any of them at start."""

import json
import shutil
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[2] / "compat"))
from program import Program, read_json  # noqa: E402


class DamagedDrill(unittest.TestCase):
    def test_a_misspelled_member_is_reported_with_its_file(self):
        with Program() as program:
            copy = program.home / "copy"
            shutil.copytree(program.data / "lessons", copy / "lessons")
            (copy / "assets").symlink_to(program.data / "assets")
            program.binary = shutil.copy(program.binary, copy)
            drill = max((copy / "lessons/drills").glob("D*.json"))
            drill.write_text(json.dumps({**read_json(drill), "tittle": "A typo"}))
            steps = [{"frames": 1}, {"expect_on_screen": f"{drill.name}#/tittle"}]
            (program.home / "steps.json").write_text(json.dumps({"version": 5, "steps": steps}))
            program.start_blank_display()
            program.output("drive steps.json")


if __name__ == "__main__":
    unittest.main()
