"""Votes and a class's events reach the disk while the program runs."""

import os
import sys
import unittest
from pathlib import Path
from unittest import mock

from hosted_class import HostedClass, Phone, wait_until
from hosted_vote import HostedVote, Voter

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from preload import preload_environment  # noqa: E402

# Instead of syncing NAME.jsonl, this copies it to NAME.jsonl.disk, which is what a power failure would leave.
COPY_ON_SYNC = r"""
#include <stdio.h>
#include <string.h>
#include <unistd.h>

int fsync(int file) {
  char link[64], path[4096] = "";
  snprintf(link, sizeof link, "/proc/self/fd/%d", file);
  if (readlink(link, path, sizeof path - 8) < 0 || !strstr(path, ".jsonl")) return 0;
  FILE* from = fopen(path, "r");
  FILE* to = fopen(strcat(path, ".disk"), "a");
  for (int byte; (byte = getc(from)) != EOF;) putc(byte, to);
  fclose(from);
  return fclose(to);
}
"""


def wait_for_disk(path, text):
    disk = Path(f"{path}.disk")
    wait_until(f"{text} on the disk", lambda: disk.exists() and text in disk.read_bytes())


class Sync(unittest.TestCase):
    def test_votes(self):
        room = self.enterContext(HostedVote())
        room.environment.update(preload_environment(room.home, COPY_ON_SYNC))
        steps = [{"present": ["checkpoint:6"]}, {"key": "o"}, {"frames": 1}, {"where": "presenter/vote"}]
        room.drive([*steps, {"picture": "pause"}])
        self.assertIsNone(Voter(room, "Ann").vote(0))
        wait_for_disk(room.home / "votes.jsonl", b'"Ann"')

    def test_class_recording(self):
        room = self.enterContext(HostedClass())
        with mock.patch.dict(os.environ, preload_environment(room.home, COPY_ON_SYNC)):
            room.open()
        Phone(room, "Ann").press("q")
        wait_for_disk(room.recording, b'"acquired"')


if __name__ == "__main__":
    unittest.main()
