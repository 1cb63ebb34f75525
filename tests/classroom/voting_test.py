"""Votes on presented lessons. Expected answers are those of the lessons' runs."""

import csv
import io
import json
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from hosted_vote import PAUSE, RIGHT_ANSWER, HostedVote, Voter

HERD = "lessons/L08-herd.json"
NEXT = {"key": "right"}
TO_QUESTION = [NEXT, NEXT]  # plays to the second step, and jumps there
NAMES = ["Nguyễn Thị Hằng", "Nguye\u0302\u0303n", "مريم", "प्रिया", "O’Brien", "علی\u200cرضا", "山田\u3000太郎", "𠮷田",
         '=1+1,"x"', "<b>Ann</b>"]
BAD_NAMES = ["", " ", "\u3000", "\u200d", "\u0301", "a\u202eb", "a\u200bb", "a\nb", "a\x1b[2J", "a\uffff", "x" * 25]
LOG = [{"lockstep_votes": 1},
       {"kind": "question", "question": 1, "lesson": "L08", "text": "Who?", "options": ["-A", "B, C"]},
       {"kind": "vote", "question": 1, "round": 1, "participant": 1, "name": "@Ann", "option": 1, "time": "T"}]


def rows_of(text):
    return list(csv.DictReader(io.StringIO(text)))


class Voting(unittest.TestCase):
    def setUp(self):
        self.room = self.enterContext(HostedVote())

    def test_vote_discuss_vote_again(self):
        room = self.room
        room.drive([
            {"present": [HERD]}, {"expect_on_screen": "vote/code"}, *TO_QUESTION,
            {"expect_not_on_screen": "vote/code"}, *PAUSE,
            {"click": "vote/open"}, {"expect_on_screen": "vote/code"}, *PAUSE,
            {"frames": 1}, {"expect_on_screen": "10 of 10 have voted"}, {"expect_not_on_screen": "vote/bar/1"},
            {"key": "shift+o"}, NEXT, {"expect_not_on_screen": "vote/bar/1"}, {"expect_on_screen": "Discuss with"},
            {"key": "shift+o"}, {"expect_on_screen": "vote/bar/1*10"}, {"expect_legible": True}, *PAUSE,
            {"key": "o"}, *PAUSE,
            {"key": "shift+space"}, {"wait_until": {"on_screen": "vote/bar/1*10 → "}}, {"key": "o"}, *PAUSE,
            NEXT, {"expect_legible": True}, {"key": "e"}, {"key": "shift+e"}, *PAUSE,
            {"key": "q"}, {"click": "vote/end"}, {"click": "vote/end-sure"}, *PAUSE])
        voters = [Voter(room, name) for name in NAMES]
        ann = voters[-1]
        self.assertEqual(NAMES, [voter.view()["name"] for voter in voters])
        for name in BAD_NAMES:
            self.assertEqual({"problem": "unreadable"}, room.request("take", {"name": name}), repr(name))
        self.assertEqual({"problem": "taken"}, room.request("take", {"name": NAMES[0]}))
        self.assertIsNone(ann.ballot())
        self.assertEqual("closed", ann.vote(0, 1))

        room.next_pause()  # the first round
        self.assertEqual({"question", "options", "round", "open", "status"}, set(ann.ballot()))
        right = ann.ballot()["options"].index(RIGHT_ANSWER)
        self.assertEqual("no such option", ann.vote(3))
        self.assertIsNone(ann.vote(1))
        for voter in [*voters, ann]:
            self.assertIsNone(voter.vote(0))
        saved = rows_of(room.output("votes votes.jsonl"))
        self.assertEqual([("1", "")] * 10, [(row["option"], row["correct"]) for row in saved])

        room.next_pause()  # closed
        self.assertEqual(([10, 0, 0], "The teacher closed the vote."), (ann.ballot()["counts"], ann.ballot()["status"]))
        self.assertEqual("closed", ann.vote(1))

        room.next_pause()  # the second round
        self.assertNotIn("vote", ann.ballot())
        self.assertEqual("closed", ann.vote(right, 1))
        self.assertIsNone(ann.vote(right))
        self.assertIsNone(voters[0].vote((right + 1) % 3))

        room.next_pause()  # Playing has closed it. The run has shown the answer, but the slide has not.
        self.assertEqual("closed", ann.vote(0))
        self.assertFalse({"answer", "why"} & set(ann.ballot()))

        room.next_pause()  # revealed
        self.assertEqual(right, ann.ballot()["answer"])
        rows = rows_of(room.output("votes votes.jsonl"))
        self.assertEqual([*NAMES[:8], "'=1+1,\"x\"", NAMES[9]], [row["name"] for row in rows if row["round"] == "1"])
        self.assertEqual([(NAMES[0], "0"), (NAMES[9], "1")],
                         [(row["name"], row["correct"]) for row in rows if row["round"] == "2"])
        exported = {"anonymous" in path.name: rows_of(path.read_text(encoding="utf-8-sig"))
                    for path in room.home.glob("votes-*.csv")}
        anonymous = [{key: value for key, value in row.items() if key not in ("name", "time")} for row in rows]
        self.assertEqual({False: rows, True: anonymous}, exported)

        room.next_pause()  # ended
        self.assertEqual({"problem": "over"}, ann.view())
        self.assertEqual({"problem": "over"}, room.request("take", {"name": "Late"}))
        room.finish()

    def test_export(self):
        log = self.room.home / "votes.jsonl"
        text = "".join(json.dumps(record) + "\n" for record in LOG)
        log.write_text(text + '{"kind": "vo')
        self.assertEqual("lesson,question,question_text,round,participant,option,option_text,correct\n"
                         "L08,1,Who?,1,1,1,'-A,\n", self.room.output("votes votes.jsonl --anonymous"))
        self.room.output("votes votes.jsonl --out votes.jsonl", code=2)
        for damaged, message in [("", "not a vote log"), ("[1]\n", "not a vote log"), (text + "{\n", "line 4"),
                                 (text.replace('"option": 1', '"option": 3'), "line 3")]:
            log.write_text(damaged)
            result = self.room.run("votes votes.jsonl")
            self.assertEqual(2, result.returncode)
            self.assertIn(message, result.stderr)


class FullClass(unittest.TestCase):
    def test_playlist_flood_and_limits(self):
        room = self.enterContext(HostedVote())
        to_next_lesson = [{"key": "o"}, {"follow": True}, NEXT, *TO_QUESTION]
        (room.home / "again.json").write_bytes((room.home / HERD).read_bytes())
        room.drive([{"present": [HERD, "again.json"]}, *TO_QUESTION, NEXT, *PAUSE,
                    {"frames": 1}, {"expect_on_screen": "300 of 300 have voted"}, *to_next_lesson, NEXT, *PAUSE])
        self.assertLess(len(list(Path(f"/proc/{room.host.pid}/task").iterdir())), 30)  # Idle threads.
        voters = [Voter(room, f"phone{number}") for number in range(300)]
        self.assertEqual({"problem": "full"}, room.request("take", {"name": "one more"}))
        flooder, poller = voters[:2]
        with ThreadPoolExecutor(100) as pool:
            self.assertEqual([None] * 300, list(pool.map(lambda voter: voter.vote(2, 1), voters)))
            while not (refused := [reply for reply in pool.map(lambda _: flooder.view(), range(100))
                                   if "problem" in reply]):
                continue
            self.assertEqual({"problem": "too_many_requests"}, refused[0])
            self.assertEqual(2, voters[2].ballot()["vote"])
            seen = poller.view()["seen"]
            polls = list(pool.map(lambda _: poller.view(seen).get("problem"), range(5)))
            self.assertEqual((2, 3), (polls.count(None), polls.count("too_many_requests")))
        room.next_pause()
        self.assertIsNone(voters[2].vote(1))
        room.host.kill()
        rows = rows_of(room.output("votes votes.jsonl"))
        self.assertEqual(300, sum(row["question"] == "1" for row in rows))
        self.assertEqual(("phone2", "2"), (rows[-1]["name"], rows[-1]["option"]))
        self.assertEqual(301, len(rows))


if __name__ == "__main__":
    unittest.main()
