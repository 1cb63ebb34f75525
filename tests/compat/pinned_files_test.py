"""The pinned files match pinned.sha256. When a test of one fails, fix the program and leave the file as it is."""

import hashlib
import unittest

from program import HERE

FOLDERS = ("saved-19706c9a", "saved-cf05ed09", "saved-28441a8c")


class PinnedFiles(unittest.TestCase):
    maxDiff = None

    def test_none_is_edited_removed_or_unlisted(self):
        listed = set((HERE / "pinned.sha256").read_text(encoding="utf-8").splitlines())
        found = {f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.relative_to(HERE).as_posix()}"
                 for folder in FOLDERS for file in (HERE / folder).rglob("*")
                 if file.is_file() and file.name != "README.md"}
        self.assertEqual(listed, found, __doc__)


if __name__ == "__main__":
    unittest.main()
