"""Presents lessons with voting on loopback, and votes as a phone would."""

import json
import sys
from pathlib import Path
from urllib.parse import urlsplit

from hosted_class import HostedClass, Phone

sys.path[:0] = [str(Path(__file__).resolve().parents[1] / folder) for folder in ("compat", "support")]
from course_files import quote  # noqa: E402
from program import Program  # noqa: E402

PAUSE = [{"where": "presenter/vote"}, {"picture": "pause"}]
# The first question of L08.
RIGHT_ANSWER = quote("L08/steps/watch-first-node/predict/options/0")
EXPLANATION = quote("L08/steps/watch-first-node/predict/why")


class HostedVote(Program):
    request = HostedClass.request

    def present(self, arguments):
        self.environment["LP_NUM_THREADS"] = "1"
        self.host = self.start(arguments)
        self.callback(self.host.kill)  # A paused script does not react to SIGTERM.
        self.link = self.host.stdout.readline().strip()
        assert self.link, "voting did not start"
        self.port = urlsplit(self.link).port

    def drive(self, steps, language="en"):
        """Runs the steps after starting to vote. At each PAUSE, the script waits for next_pause() or finish()."""
        steps = self.with_pauses(steps)
        script = {"version": 5, "steps": [{"language": language}, {"vote": "votes.jsonl"}, *steps]}
        (self.home / "vote.json").write_text(json.dumps(script), encoding="utf-8")
        self.start_display()
        self.present("drive vote.json")
        self.wait_for_pause()

    def wait_for_pause(self):
        assert self.host.stdout.readline(), "the script failed"

    def next_pause(self):
        self.end_pause()
        self.wait_for_pause()

    def finish(self):
        self.end_pause()
        assert self.host.wait() == 0, "the script failed"


class Voter(Phone):
    def ballot(self):
        return self.view()["ballot"]

    def vote(self, option, round_number=None):
        """Returns the problem, or None."""
        number = self.ballot()["round"] if round_number is None else round_number
        return self.room.request("vote", {"key": self.key, "option": option, "round": number}).get("problem")
