"""What the commands say about reported failures."""

import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from commands import CommandTest  # noqa: E402

LOCKS = ("fair_lock", "single_node_lock", "semaphore", "multi_lock", "redis_lock", "redlock")


def report(name):
    return Path(__file__).with_name(name + ".json")


def two_sales(recipe, first=None, second=None):
    """A sells 30 of 100 items, and then B sells 20."""
    clients = [{"id": "A", "recipe": recipe, "options": first or {}, "job": {"work_ms": 2000, "changes": [-30]}},
               {"id": "B", "recipe": recipe, "options": second or {}, "start_ms": 500, "job": {"changes": [-20]}}]
    scenario = {"clients": clients, "resource": {"initial": 100}, "faults": {}, "time_max_ms": 40000}
    return scenario | {"semaphore": {"lock_data": "1"}, "redlock": {"servers": ["r1", "r2", "r3"]}}.get(recipe, {})


class Answers(CommandTest):
    def test_a_delete_can_fail_after_its_session_has_moved(self):
        stuck, = self.failures(report("explore-misses-lost-delete"), "nobody_stuck")
        self.assertEqual(stuck["stuck"], ["B"])
        self.assertIn("SessionMoved", self.lockstep("explore", report("explore-misses-lost-delete"), code=1))

    def test_a_second_round_is_not_a_retry(self):
        for name in ("semaphore-second-round-dropped", "semaphore-second-round-called-retry"):
            end = self.end_of(report(name))
            self.assertEqual((end["resources"]["db"]["value"], end["facts"]["writes_repeated"]), (98, 0))

    def test_local_expiry_is_the_decision_of_the_library(self):
        text = self.lockstep("play", report("local-expiry-worded-as-fact"), "--brief")
        self.assertIn("A's client library gives up on its session", text)
        self.assertNotIn("learns that its session", text)

    def test_an_election_without_a_leader_is_reported(self):
        self.assertIn("no client has led /locks/sku-1 since 5.000 s",
                      self.lockstep("play", report("no-leader-unreported"), "--brief"))
        self.failures(report("no-leader-unreported"), "somebody_leads")
        self.failures(report("standby-leaves-election"), "somebody_leads")

    def test_the_search_finds_the_adopted_node(self):
        self.failures(report("restart-adopts-old-node"), "one_holder")


class CallSites(CommandTest):
    def test_a_release_before_the_commit_loses_an_update(self):
        slow_commit = {"steps": [{"at_line": {"client": "A", "line": "write"}, "do": ["hang A"]},
                                 {"after_ms": 2000, "do": ["free A"]}]}
        for recipe in LOCKS:
            for bug, stock in ((True, 70), (False, 50)):
                end = self.end_of(two_sales(recipe, {"release_before_commit": bug}) | slow_commit)
                self.assertEqual(end["resources"]["db"]["value"], stock, recipe)
        self.failures(two_sales("redis_lock", {"release_before_commit": True}),
                      "no_double_write", "one_holder", "no_lost_change")

    def test_a_write_right_after_the_release_is_stale_on_real_redis(self):
        bug = {"release_before_commit": True}
        end = self.end_of(two_sales("redis_lock", bug, bug), "--backend", "live")
        self.assertEqual(end["facts"]["stale_writes_accepted"], 2)

    def test_a_second_redis_acquire_is_explored_while_a_renewal_is_unanswered(self):
        scenario = two_sales("redis_lock", {"not_reentrant": True}) | {"servers": ["r1"], "faults": {"cut A>r1": 1}}
        self.assertIn("FAILS", self.lockstep("explore", scenario, code=1).upper())

    def test_an_ignored_timeout_makes_two_holders(self):
        for recipe in LOCKS:
            end = self.end_of(two_sales(recipe, second={"acquire_timeout_ms": 500, "ignore_failed_acquire": True}))
            self.assertEqual((end["facts"]["believers_max"], end["clients"]["B"]["call_site"]), (2, "release_threw"))

    def test_a_lock_that_is_not_released_blocks_others_unless_its_lease_ends(self):
        for recipe in LOCKS:
            for bug in ("never_release", "release_from_other_thread"):
                self.assertEqual(self.beliefs(self.end_of(two_sales(recipe, {bug: True}))),
                                 ["lost", "released"] if recipe == "redlock" else ["holding", "waiting"], recipe)

    def test_a_redis_lock_that_is_not_reentrant_waits_for_its_own_key(self):
        for more, beliefs, stock in (({}, "waiting", 100), ({"acquire_timeout_ms": 3000}, "released", 80),
                                     ({"no_watchdog": True}, "released", 50)):
            end = self.end_of(two_sales("redis_lock", {"not_reentrant": True, **more}))
            self.assertEqual((self.beliefs(end), end["resources"]["db"]["value"]), ([beliefs] * 2, stock), more)


if __name__ == "__main__":
    unittest.main()
