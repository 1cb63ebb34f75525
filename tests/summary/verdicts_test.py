"""What `play`, `check` and `explore` say about runs whose right result is known."""

import json
import sys
import unittest
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "support"))
from commands import CommandTest  # noqa: E402

SEEDS = range(1, 11)
ENSEMBLE = ["zk1", "zk2", "zk3"]  # The last one leads.


def case(name):
    return json.loads((Path(__file__).parent / "cases" / f"{name}.json").read_text(encoding="utf-8"))


def shop(recipe, rounds=50, **client):
    """Two clients that take the lock again and again."""
    return [{"id": name, "recipe": recipe, "start_ms": start_ms, "options": {"rounds": rounds},
             "job": {"work_ms": 3000}, **client} for name, start_ms in (("A", 0), ("B", 100))]


def hung_redis_holder(ttl_ms, hang_ms, **options):
    options |= {"ttl_ms": ttl_ms, "retry_ms": 100}
    return {"clients": [{"id": "A", "recipe": "redis_lock", "options": options,
                         "job": {"work_ms": 200, "writes": [70]}},
                        {"id": "B", "recipe": "redis_lock", "options": options, "start_ms": 100,
                         "job": {"work_ms": 200, "writes": [40]}}],
            "steps": [{"at_line": {"client": "A", "line": "write"}, "do": ["hang A"]},
                      {"after_ms": hang_ms, "do": ["free A"]}],
            "faults": {"hang": 1}}


class VerdictTest(CommandTest):
    def brief(self, scenario, *options):
        return self.lockstep("play", scenario, "--brief", *options)

    def progress(self, scenario, seconds=None):
        """The last verdict on progress of a run that ends after this time."""
        text = self.brief(scenario | ({"time_max_ms": seconds * 1000} if seconds else {}))
        return [line.strip() for line in text.splitlines() if line.startswith("    Progress: ")][-1]


class Progress(VerdictTest):
    def test_a_redis_master_that_is_cut_off_blocks_its_clients(self):
        scenario = case("redis-master-cut-off")
        self.assertRegex(self.progress(scenario, 3), "at risk since 1.500 s: A and B cannot reach the lock service")
        self.assertIn("VIOLATED", self.progress(scenario))
        scenario["steps"].append({"after_ms": 3000, "do": ["promote r2"]})
        self.assertEqual(self.progress(scenario, 12), "Progress: holds")

    def test_a_redis_master_that_is_cut_off_with_one_client_blocks_the_other(self):
        scenario = case("redis-master-cut-off")
        scenario["clients"][0]["options"]["rounds"] = 2
        scenario["steps"][0]["do"] = ["partition r1,A"]
        self.assertRegex(self.progress(scenario, 3), "at risk .* B cannot reach the lock service")
        self.assertIn("VIOLATED", self.progress(scenario))
        scenario["steps"].append({"after_ms": 1000, "do": ["promote r2"]})
        self.assertEqual(self.progress(scenario, 12), "Progress: holds")

    def test_redlock_needs_a_majority_that_clients_can_reach(self):
        scenario = {"servers": ["r1", "r2", "r3", "r4", "r5"], "clients": shop("redlock", rounds=2),
                    "steps": [{"after_ms": 1500, "do": ["partition r1", "partition r2", "partition r3"]}]}
        self.assertIn("at risk", self.progress(scenario, 3))
        self.assertIn("VIOLATED", self.progress(scenario, 60))
        scenario["steps"][0]["do"].pop()
        self.assertEqual(self.progress(scenario, 60), "Progress: holds")

    def test_a_leader_that_is_cut_off_blocks_clients_until_a_majority_has_elected_another(self):
        scenario = {"servers": ENSEMBLE, "clients": shop("fair_lock", server="zk3", session_timeout_ms=30000),
                    "steps": [{"after_ms": 1500, "do": ["partition zk3"]}]}
        for seconds in (3, 8, 16):
            self.assertIn("at risk", self.progress(scenario, seconds), seconds)
        self.assertEqual(self.progress(scenario, 70), "Progress: holds")

    def test_a_client_that_is_cut_off_alone_does_not_count_as_stuck(self):
        scenario = {"clients": shop("fair_lock"), "steps": [{"after_ms": 1500, "do": ["partition B"]}]}
        self.assertEqual(self.progress(scenario, 60), "Progress: holds")

    def test_a_client_that_never_reached_a_server_is_named(self):
        scenario = case("never-connected")
        self.assertIn("A: since 0.100 s, never reached a server", self.brief(scenario))
        self.assertRegex(self.progress(scenario), "VIOLATED .* A never reached a server")
        scenario["clients"].append({"id": "B"})
        self.assertRegex(self.progress(scenario), "at risk .* A never reached a server")

    def test_progress_is_at_risk_if_only_a_paused_client_has_work_left(self):
        scenario = {"clients": [{"id": "A", "recipe": "leader_election"}],
                    "steps": [{"after_ms": 1000, "do": ["pause A"]}], "time_max_ms": 60000}
        self.assertIn("NO LEADER", self.brief(scenario))
        self.assertIn("at risk since 1.000 s: Nobody but A has work left", self.progress(scenario))

    def test_a_candidate_that_has_finished_its_job_has_not_dropped_out(self):
        text = self.brief(case("leader-false-red"))
        self.assertIn("Progress: holds", text)
        self.assertNotIn("NO LEADER", text)

    def test_a_waiter_that_is_overtaken_three_times_is_at_risk(self):
        for recipe in ("redis_lock", "single_node_lock"):
            scenario = {"clients": shop(recipe)}
            scenario["clients"][0]["job"]["work_ms"] = 1030
            scenario |= {"latency_ms": [1, 1], "step_ms": [1, 1]}  # A always asks again before B does.
            self.assertEqual(self.progress(scenario, 3), "Progress: holds", recipe)
            self.assertIn("B must keep waiting, while another client", self.progress(scenario, 4), recipe)
        self.assertEqual(self.progress({"clients": shop("fair_lock")}, 60), "Progress: holds")


class Stops(VerdictTest):
    def test_a_paused_client_runs_its_line_before_it_looks_at_its_clock(self):
        for recipe in ("redis_lock", "redlock"):
            scenario = case("redis-pause-at-write")
            for client in scenario["clients"]:
                client["recipe"] = recipe
                client["options"] = {"ttl_ms": 30000, "retry_ms": 1000}
            for seed in SEEDS:
                text = self.brief(scenario, "--seed", str(seed))
                self.assertIn("A: ACCEPTED", text, (recipe, seed))

    def test_a_hung_client_has_been_notified_before_it_waits(self):
        for seed in SEEDS:
            self.assertIn("STUCK", self.brief(case("early-event-by-seed"), "--seed", str(seed)), seed)

    def test_the_watchdog_of_a_hung_redis_client_keeps_its_lock(self):
        for options in ({}, {"release_from_other_thread": True}):
            scenario = hung_redis_holder(3000, 30000, **options)
            self.assertRegex(self.progress(scenario, 25), "VIOLATED .* A is hung and keeps the lock")
        scenario = hung_redis_holder(3000, 30000)
        self.assertEqual(self.end_of(scenario)["resources"]["db"]["value"], 40)
        self.failures(scenario)

    def test_a_hung_redis_client_loses_its_lock_without_a_watchdog_or_a_connection(self):
        self.assertEqual(self.end_of(hung_redis_holder(3000, 30000, no_watchdog=True))["facts"]["writes_accepted"], 1)
        scenario = hung_redis_holder(3000, 30000)
        scenario["steps"][0]["do"].append("cut A-r1")
        self.assertEqual(self.end_of(scenario)["facts"]["writes_accepted"], 1)


class Explanations(VerdictTest):
    def test_a_session_timeout_that_the_server_changes_is_reported(self):
        scenario = case("timeout-clamped")
        self.assertIn("zk1 lowers A's session timeout from 60.000 s to 40.000 s", self.brief(scenario))
        scenario["clients"][0]["session_timeout_ms"] = 1000
        self.assertIn("zk1 raises A's session timeout from 1.000 s to 4.000 s", self.brief(scenario))
        scenario["clients"][0]["session_timeout_ms"] = 40000
        self.assertNotIn("session timeout", self.brief(scenario))

    def test_an_impossible_action_is_reported(self):
        scenario = {"clients": [{"id": "A"}], "steps": [{"after_ms": 10, "do": ["resume A"]}],
                    "claims": [{"id": "one", "when": "always", "at": "/facts/believers", "max": 1}]}
        self.assertIn("not possible, and were skipped:\n    0.010 s: resume A", self.brief(scenario))
        self.lockstep("check", scenario)
        self.assertIn('"resume A" was not possible at 0.010 s', self.messages)

    def test_the_deletion_of_a_container_has_a_verb(self):
        self.assertIn("zk1 commits zxid 0x9: deletes /locks/order-1", self.brief(case("container-reaped")))

    def test_too_many_faults_are_refused_with_the_limit(self):
        self.assertIn("9 members; expected at most 8", self.lockstep("explore", case("nine-faults"), code=2))

    def test_a_sale_that_is_lost_after_a_failed_acquire_is_blamed_on_that(self):
        self.assertRegex(self.lockstep("play", "L46", "--variant", "result-ignored", "--brief"),
                         "Data: VIOLATED .* ignored that its acquire had failed")


class Explorer(VerdictTest):
    def test_a_rejected_valid_write_fails(self):
        scenario = case("explore-valid-write-rejected")
        self.assertIn("Data: VIOLATED", self.brief(scenario))
        self.failures(scenario, "no_valid_write_rejected")
        self.failures(scenario | {"resource": {"rule": "greater_or_equal"}})

    def test_a_rejected_valid_token_fails(self):
        clients = [{"id": name, "options": {"token": "uuid"}, "job": {"writes": [1], "claim_first": True}}
                   for name in "AB"]
        self.failures({"clients": clients, "resource": {"rule": "claimed"}, "faults": {}}, "no_valid_write_rejected")

    def test_a_write_of_an_earlier_turn_is_rightly_rejected(self):
        scenario = {"clients": [{"id": "A", "options": {"after_expiry": "requeue"}, "job": {"writes": [1]}},
                                {"id": "B", "start_ms": 100, "job": {"writes": [2]}}],
                    "resource": {"rule": "greater_or_equal"}, "faults": {"hold A>db": 1, "expire A": 1},
                    "steps": [{"at_line": {"client": "A", "line": "write"}, "do": ["hold A>db"]},
                              {"after_ms": 100, "do": ["expire A"]},
                              {"when": [{"at": "/facts/grants", "is": 3}], "do": ["let go A>db"]}]}
        self.assertEqual(self.end_of(scenario)["facts"]["writes_refused"], 1)
        self.assertIn("Data: holds", self.brief(scenario))
        self.failures(scenario)

    def test_a_write_that_would_fall_below_zero_is_rightly_rejected(self):
        clients = [{"id": name, "job": {"changes": [-1], "added_by": "resource"}} for name in "AB"]
        self.failures({"clients": clients, "resource": {"initial": 1, "never_negative": True}, "faults": {}})

    def test_a_leader_that_stops_after_its_session_expires_leaves_a_standby(self):
        scenario = case("fail-stop-leader")
        self.failures(scenario)
        scenario["faults"]["crash B"] = 1
        self.failures(scenario, "somebody_leads")


class RealServer(VerdictTest):
    def test_the_watchdog_of_a_hung_client_keeps_its_lock_on_real_redis(self):
        end = self.end_of(hung_redis_holder(1500, 3000), "--backend", "live")
        self.assertEqual([write["client"] for write in end["ledger"].values()], ["A", "B"])
        self.assertEqual(end["facts"]["believers_max"], 1)


if __name__ == "__main__":
    unittest.main()
