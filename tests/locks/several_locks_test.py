"""Scenarios with several locks, through the commands."""

import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from commands import CommandTest  # noqa: E402


def ring(size, **options):
    """Each client takes its own lock and then its neighbor's."""
    return {"faults": {}, "time_max_ms": 30000, "clients": [
        {"id": "ABC"[i], "recipe": "multi_lock", "job": {"work_ms": 100, "writes": [i]},
         "options": {"locks": [f"/locks/{i}", f"/locks/{(i + 1) % size}"], **options}} for i in range(size)]}


def products():
    """A has the older token, but writes after B, which uses another lock."""
    job = {"work_ms": 100, "changes": [1], "added_by": "resource"}
    return {"resource": {"rule": "greater"}, "clients": [{"id": "A", "lock_path": "/locks/x", "job": job},
                                                         {"id": "B", "start_ms": 1, "job": job}],
            "steps": [{"do": ["hold B>zk1", "hold A>db"]},
                      {"when": [{"at": "/clients/A/belief", "is": "holding"}], "do": ["let go B>zk1"]},
                      {"when": [{"at": "/clients/B/belief", "is": "released"}], "do": ["let go A>db"]}]}


def check_independent(test, *options):
    facts = test.end_of(products(), *options)["facts"]
    expected = {"writes_accepted": 2, "stale_writes_accepted": 0, "believers_max": 1, "grants_out_of_order": 0}
    test.assertEqual({name: facts[name] for name in expected}, expected)


class Simulated(CommandTest):
    def test_opposite_orders_deadlock_with_live_sessions(self):
        for size in (2, 3):
            facts = self.end_of(ring(size))["facts"]
            self.assertEqual((facts["deadlocked"], facts["sessions_expired"], facts["dangerous"]), (size, 0, 0))
        self.assertIn("Deadlock: A waits for B on /locks/1; B waits for C on /locks/2; C waits for A on /locks/0",
                      self.lockstep("play", self.folder / "run.jsonl", "--brief"))

    def test_the_summary_opens_with_a_deadlock_that_has_ended(self):
        scenario = ring(2) | {"steps": [{"after_ms": 5000, "do": ["cancel A"]}]}
        self.assertRegex(self.lockstep("play", scenario, "--brief"), r"Summary.*\n  Deadlock: A waits .* to 5.0\d+ s")

    def test_a_waiter_behind_the_cycle_is_not_on_it(self):
        scenario = ring(2)
        scenario["clients"].append({"id": "C", "lock_path": "/locks/0", "start_ms": 1000})
        facts = self.end_of(scenario)["facts"]
        self.assertEqual((facts["waiters"], facts["deadlocked"]), (3, 2))

    def test_the_search_finds_the_shortest_deadlock_and_none_in_sorted_order(self):
        for size in (2, 3):
            stuck, = self.failures(ring(size), "nobody_stuck")
            # Each client creates, lists and looks twice, goes on to its next lock, and sets one watch.
            self.assertEqual((stuck["stuck"], len(stuck["story"])), (list("ABC"[:size]), 8 * size))
            self.failures(ring(size, order="sorted"))
            self.failures(ring(size, acquire_timeout_ms=1000))

    def test_fencing_protects_a_paused_holder_of_two_locks(self):
        scenario = ring(2, order="sorted") | {"faults": {"pause": 1}}
        self.failures(scenario, "no_double_write")
        self.failures(scenario | {"resource": {"rule": "greater_or_equal"}})

    def test_a_client_that_gives_up_releases_what_it_has(self):
        timed = ring(2)
        timed["clients"][0]["options"]["acquire_timeout_ms"] = 1000
        for scenario, outcome in ((timed, "timed_out"),
                                  (ring(2) | {"steps": [{"after_ms": 1000, "do": ["cancel A"]}]}, "cancelled"),
                                  (ring(2) | {"steps": [{"after_ms": 1000, "do": ["expire A"]}]}, "lost")):
            end = self.end_of(scenario)
            self.assertEqual((self.beliefs(end), end["facts"]["queue_length"]), ([outcome, "released"], 0))

    def test_holders_and_tokens_are_per_lock(self):
        check_independent(self)
        self.failures(products())
        summary = self.lockstep("play", products(), "--brief")
        self.assertRegex(summary, r"/locks/sku-1.*:\n +B: .*\n.*none\n.*none\n.*/locks/x.*:\n +A: ")

    def test_one_lock_has_no_new_members(self):
        end = self.end_of({"clients": [{"id": "A"}]})
        self.assertFalse({"locks", "locks_held", "deadlocked"} & {*end["clients"]["A"], *end["facts"]})

    def test_bad_paths_are_refused_with_their_place(self):
        def several(*paths):
            return {"recipe": "multi_lock", "options": {"locks": paths}}
        for client, words in ((several(), "options/locks"), (several("/a", "b"), "options/locks/1"),
                              (several("/a", "/a"), "listed twice"), (several("/a", "/a/b"), "is below"),
                              (several("/a") | {"lock_path": "/b"}, "move this path"),
                              ({"lock_path": "/a/"}, "clients/0/lock_path"),
                              ({"recipe": "redis_lock", "lock_path": "/a"}, "ZooKeeper lock")):
            self.assertIn(words, self.lockstep("play", {"clients": [{"id": "A", **client}]}, code=2))
        many = [{"id": f"C{i}", "lock_path": f"/{i}"} for i in range(9)]
        self.assertIn("at most 8", self.lockstep("play", {"clients": many}, code=2))


class Live(CommandTest):
    def test_real_processes_deadlock_and_the_simulator_agrees(self):
        steps = [{"do": ["hold B>zk1"]}, {"at_line": {"client": "A", "line": "next"}, "do": ["hang A", "let go B>zk1"]},
                 {"when": [{"at": "/clients/B/belief", "is": "waiting"}], "do": ["free A"]},
                 {"when": [{"at": "/facts/deadlocked", "is": 2}], "do": ["cancel A"]}]
        scenario = ring(2) | {"steps": steps}
        scenario["clients"][1]["start_ms"] = 1
        end = self.end_of(scenario, "--backend", "live")
        self.assertEqual((self.beliefs(end), end["facts"]["stale_writes_accepted"]), (["cancelled", "released"], 0))
        self.lockstep("compare", self.folder / "run.jsonl")

    def test_the_real_database_compares_tokens_per_lock(self):
        check_independent(self, "--backend", "live")


if __name__ == "__main__":
    unittest.main()
