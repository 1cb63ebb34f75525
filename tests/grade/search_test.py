"""Grades the mutants in mutants.py. Each must fail the case that docs/grade.md names for its bug."""

import json
import re
import unittest
from pathlib import Path

from grade_test import HERE, SEARCH, GradeTest, events_of, only, verdicts

MUTANTS = HERE / "mutants.py"
DOCS = HERE.parents[1] / "docs"

# The mutant, its case, a pattern in the reason, and the code at the first location that is reported.
TAUGHT = [
    ("BelieveWakeUp", "middle-waiter-dies", "C claimed the lock while A", "zk.exists"),
    ("VanishedTakenForLock", "search-delay", r"B left the queue while C's request \(exists .*C claimed", "zk.exists"),
    ("VanishedIgnored", "vanished-predecessor", "no longer exists", "woken.wait"),
    ("ForgetEarlyEvents", "early-notification", "was notified that", "woken.wait"),
    ("IgnoreSessionEvents", "waiter-expires", "waiting for nothing", "woken.wait"),
    ("BelieveAfterReconnect", "waiter-expires", "B claimed the lock while A", "zk.exists"),
    ("SortByWholeName", "search-delay", "claimed the lock while", "get_children"),
    ("CreateAgain", "lost-create-reply", "A left the orphaned node", "zk.create"),
    ("ReleaseSmallest", "timed-try-lock", "B deleted .* which belonged to A", "zk.delete"),
    ("LeaveNodeOnTimeout", "timed-try-lock", "B left the orphaned node", "zk.exists"),
    ("FailedAcquireIgnored", "timed-try-lock", "B claimed the lock while A", "zk.delete"),
    ("ParentRace", "missing-parent", "B gave up", "zk.create"),
    ("TokenUuid", "search-delay", "is not greater than", "get_children"),
]
ERROR_HANDLING = [
    ("CreateErrorIsSuccess", "search-loss", r"\(create .*B claimed the lock while A", "zk.create"),
    ("CreateErrorLeavesNode", "search-loss", "before the reply arrived.*B left the orphaned node", "zk.create"),
    ("ListErrorLeavesNode", "search-loss", r"\(getChildren .*B left the orphaned node", "get_children"),
    ("SecondListErrorIsSuccess", "search-loss", r"\(getChildren .*C claimed the lock while A", "get_children"),
    ("WatchErrorIsSuccess", "search-loss", r"\(exists .*B claimed the lock while A", "zk.exists"),
    ("WatchErrorIgnored", "search-loss", r"\(exists .*waiting for nothing", "woken.wait"),
    ("WatchErrorLeavesNode", "search-loss", r"\(exists .*B left the orphaned node", "zk.exists"),
    ("DeleteErrorIgnored", "search-loss", r"\(delete .*A left the orphaned node", "zk.delete"),
    ("DeleteErrorDeletesFirst", "search-loss", "A deleted .* which belonged to B", "zk.delete"),
    ("ExpiryAtWatchIsSuccess", "search-expiry", r"\(exists .*B claimed the lock while A", "zk.exists"),
    ("SingleNodeErrorIsSuccess", "search-loss", r"\(create .*B claimed the lock without a", "zk.create"),
]
MISLEADING = [
    ("EntersAfterWaiting", "wait-timeout", "B claimed the lock while A", "zk.exists"),
    ("SharedTag", "search-loss", "took A's node", "get_children"),
    ("NeverLooksForItself", "waiter-expires", "B claimed the lock.*its own node was gone", "get_children"),
    ("ForgetsNode", "vanished-predecessor", "B's release threw", "self.remembered"),
]
# Each mutant's cause, and the code that decides. If a mutant leaves something out, that is the call that needs it.
DIAGNOSES = {
    "BelieveWakeUp": ("recheck", "and woken.wait()"),
    "VanishedTakenForLock": ("vanished", "return not self.watch"),
    "VanishedIgnored": ("vanished", "or True"),
    "ForgetEarlyEvents": ("early", "woken.clear()"),
    "IgnoreSessionEvents": ("expired", "woken.wait("),
    "BelieveAfterReconnect": ("recheck", "woken.wait("),
    "SortByWholeName": ("sort", "sorted(self.children())"),
    "CreateAgain": ("find_node", "zk.create"),
    "ReleaseSmallest": ("own_node", "self.queue()[0]"),
    "LeaveNodeOnTimeout": ("clean_up", "woken.wait("),
    "FailedAcquireIgnored": ("timeout", "woken.wait("),
    "ParentRace": ("parent", "self.zk.create(self.path)"),
    "TokenUuid": ("token", "uuid4().int"),
    "CreateErrorIsSuccess": ("error", "suppress(ConnectionLoss)"),
    "CreateErrorLeavesNode": ("find_node", "zk.create"),
    "ListErrorLeavesNode": ("clean_up", "return self.zk.get_children"),
    "SecondListErrorIsSuccess": ("error", "except ConnectionLoss"),
    "WatchErrorIsSuccess": ("error", "except ConnectionLoss"),
    "WatchErrorIgnored": ("error", "suppress(ConnectionLoss)"),
    "WatchErrorLeavesNode": ("clean_up", "return self.zk.exists"),
    "DeleteErrorIgnored": ("retry_delete", "zk.delete"),
    "DeleteErrorDeletesFirst": ("own_node", "delete(first)"),
    "ExpiryAtWatchIsSuccess": ("error", "except SessionExpiredError"),
    "SingleNodeErrorIsSuccess": ("error", "except ConnectionLoss"),
    "EntersAfterWaiting": ("timeout", "woken.wait(300)"),
    "SharedTag": ("unique_tag", "this-host-"),
    "NeverLooksForItself": ("own_check", "ahead = ["),
    "ForgetsNode": ("release", "self.remembered"),
}
MESSAGES = json.loads((DOCS.parent / "assets/i18n/en.json").read_text(encoding="utf-8"))


def run_of(name, *cases):
    return [*only(*cases), "--jobs", "3", "--class", name, MUTANTS]


class MutantTest(GradeTest):
    def expect_failures(self, table):
        for (name, _, reason, code), report in zip(table, self.reports(run_of(*row[:2]) for row in table)):
            with self.subTest(name):
                [case] = report["cases"]
                self.assertEqual(case["result"], "fail", case)
                self.assertRegex(case["why"], reason)
                self.assertIn(code, case["locations"][0]["frames"][0]["code"])
                cause, line = DIAGNOSES[name]
                self.assertEqual((case["cause"], case["fix"]), (cause, MESSAGES["grade.fix." + cause]), case["why"])
                self.assertIn(line, case["line"]["code"])
                self.assertEqual(events_of(case)[-1]["cause"], case["event"])


class AllTaughtBugs(MutantTest):
    def test_each_one_fails(self):
        self.expect_failures(TAUGHT + MISLEADING)


class TaughtBugs(MutantTest):
    def test_every_sixth_one_fails(self):
        self.expect_failures(TAUGHT[::6])

    def test_every_mutant_has_a_diagnosis(self):
        self.assertCountEqual(DIAGNOSES, re.findall(r"class (\w+)\(Correct\)", MUTANTS.read_text()))

    def test_every_bug_in_the_manual_has_a_mutant_or_is_listed_as_out_of_reach(self):
        rows = (DOCS / "recipes.md").read_text().partition("\n## Bugs\n")[2].splitlines()
        bugs = {name for row in rows if row.startswith("| `") for name in re.findall(r"`(.+?)`", row.split("|")[1])}
        section = (DOCS / "grade.md").read_text().partition("\n### Bugs that it cannot find\n")[2].partition("\n#")[0]
        listed = "".join(row.split("|")[1] for row in section.splitlines() if row.startswith("|"))
        mutants = {re.sub(r"\B([A-Z])", r"-\1", row[0]).lower() for row in TAUGHT}
        self.assertLessEqual(mutants, bugs)
        patterns = [name.replace("*", ".*") for name in re.findall(r"`(.+?)`", listed)]
        self.assertEqual({bug for bug in bugs if not any(re.fullmatch(one, bug) for one in patterns)}, mutants)


class Search(MutantTest):
    def test_a_correct_lock_passes_and_each_distinct_failure_is_reported_once(self):
        (self.folder / "mutants.py").write_text(MUTANTS.read_text())
        (self.folder / "three.py").write_text(
            "from mutants import *\nclass Three(CreateAgain, WatchErrorIsSuccess, DeleteErrorDeletesFirst): pass")
        correct, three = self.reports([run_of("Correct", "timed-try-lock", *SEARCH),
                                       [*only("lost-create-reply", "search-loss"), "three.py"]])
        self.assertEqual(set(verdicts(correct).values()), {"pass"}, json.dumps(correct, indent=1))
        # It sends exists, create, getChildren and exists to acquire, the last two again when the waiter ahead leaves,
        # getChildren when the holder releases, and a delete. A create and a delete can also lose their reply.
        self.assertEqual([case["orders"] for case in correct["cases"][1:]], [4 + 4 + 2, 8 + 2, 8])
        self.assertIn("The search tried 28 orders of events.", correct["notes"])
        self.assertTrue(correct["complete"])

        known, found = three["cases"]
        failures = [found, *found["other_failures"]]
        self.assertIn("orphaned node", known["why"])
        self.assertEqual([(one["lesson"], one["locations"][0]["kind"], Path(one["trace"]).name) for one in failures],
                         [("L15", "claim", "search-loss.jsonl"), ("L16", "delete", "search-loss-2.jsonl")], failures)
        self.assertTrue(all(events_of(one) for one in failures))


class ErrorHandling(MutantTest):
    def test_each_one_fails(self):
        for start in range(0, len(ERROR_HANDLING), 3):
            self.expect_failures(ERROR_HANDLING[start:start + 3])


class Attribution(MutantTest):
    def test_a_short_session_does_not_hide_an_orphan(self):
        (self.folder / "mutants.py").write_text(MUTANTS.read_text())
        (self.folder / "blink.py").write_text(
            "from mutants import *\nfrom kazoo.client import KazooClient\nclass Blink(Correct):\n"
            " def __init__(self, path):\n  self.zk, self.path = KazooClient(timeout=0.9), path; self.zk.start(60)")
        (self.folder / "hurried.py").write_text(
            "from mutants import *\nclass Hurried(CreateAgain):\n def acquire(self): return super().acquire(4)")
        blink, hurried = self.reports([[*only("hand-off"), "blink.py"], [*only("lost-create-reply"), "hurried.py"]])
        self.assertEqual(set(re.findall(r'"timeout_us":(\d+)', Path(blink["cases"][0]["trace"]).read_text())) - {"0"},
                         {"4000000"})
        [case] = hurried["cases"]
        self.assertIn("A left the orphaned node", case["why"])
        self.assertEqual(case["locations"][0]["kind"], "create")


if __name__ == "__main__":
    unittest.main()
