"""Runs advice that no lesson plays, once without the condition that it names and once with it."""

import re
import sys
import unittest
from pathlib import Path

sys.path.append(str(Path(__file__).resolve().parents[1] / "support"))
from commands import CommandTest  # noqa: E402
from course_files import ROOT, value_at  # noqa: E402

STOCK = "/resources/db/value"
ENSEMBLE = ["zk1", "zk2", "zk3"]


def client(name, start_ms=0, **members):
    return {"id": name, "start_ms": start_ms, **members}


def sale(items, **members):
    """A job that reads the stock, works, and writes the new value."""
    return {"work_ms": 500, "changes": [-items], **members}


def when(pointer, value, *actions, after_ms=0):
    return {"when": [{"at": pointer, "is": value}], "after_ms": after_ms, "do": actions}


def before_write(name, *actions):
    return {"at_line": {"client": name, "line": "write"}, "do": actions}


def ends(pointer, value):
    return {"when": "end", "at": pointer, "is": value}


def sometimes(pointer, value):
    return {"when": "sometimes", "at": pointer, "is": value}


class RunTest(CommandTest):
    def assert_claims(self, scenario, *claims):
        """Fails if a claim is false, or if a step of the scenario never ran."""
        named = [{"id": f"claim-{number}", **claim} for number, claim in enumerate(claims)]
        self.lockstep("check", {**scenario, "claims": named})
        self.assertEqual(self.messages, "")


class Timeouts(RunTest):
    def test_the_examples_timeout_outlasts_a_follower_that_is_cut_off_with_the_leader(self):
        def election(timeout_ms):
            candidate = {"recipe": "leader_election", "session_timeout_ms": timeout_ms, "job": {"work_ms": 60000}}
            return {"servers": ENSEMBLE, "time_max_ms": timeout_ms + 15000,
                    "clients": [client("A", server="zk1", **candidate), client("B", 500, server="zk2", **candidate)],
                    "steps": [when("/clients/B/belief", "waiting", "partition zk1,A", after_ms=1000)]}

        self.assert_claims(election(6000), sometimes("/facts/workers", 2))
        for example in "LatchExample.java", "MutexExample.java":
            code = (ROOT / "recipes" / "examples" / example).read_text(encoding="utf-8")
            timeout_ms, = re.findall(r"sessionTimeoutMs\(([\d_]+)\)", code)
            self.assert_claims(election(int(timeout_ms)), {"when": "always", "at": "/facts/workers", "max": 1},
                               sometimes("/clients/B/works", True))

    def test_a_session_needs_one_and_a_half_times_the_pause_plus_a_reconnect(self):
        pause_ms = 12000
        reconnect_ms = 2000

        def paused(timeout_ms, start_ms):
            return {"tick_ms": 1000, "time_max_ms": 40000,
                    "clients": [client("A", session_timeout_ms=timeout_ms, job={"work_ms": 30000})],
                    "steps": [{**when("/clients/A/belief", "holding", "pause A", after_ms=start_ms),
                               "for_ms": pause_ms}]}

        # The pause begins just before a heartbeat, so the session's timer has been running for a while.
        self.assert_claims(paused(pause_ms + reconnect_ms, 4400), sometimes("/sessions/A#1/life", "expired"))
        for start_ms in range(400, 8000, 1000):
            self.assert_claims(paused(pause_ms * 3 // 2 + reconnect_ms, start_ms), ends("/sessions/A#1/life", "live"))


class Tokens(RunTest):
    def test_a_czxid_of_an_ensemble_needs_a_64_bit_column(self):
        def run(servers):
            return {"servers": servers, "clients": [client("A", job=sale(10))]}

        self.assert_claims(run(["zk1"]), {"when": "end", "at": "/ledger/1/token", "max": 2**31 - 1})
        self.assert_claims(run(ENSEMBLE), {"when": "end", "at": "/ledger/1/token", "min": 2**32})

    def test_a_new_token_source_needs_a_reset_of_the_stored_token(self):
        old = client("A", options={"token": "clock", "clock_ahead_ms": 60000}, job=sale(10))
        new = client("B", 3000, options={"token": "czxid"}, job=sale(10))
        self.assert_claims({"clients": [old, new], "resource": {"rule": "greater_or_equal", "initial": 100}},
                           ends("/facts/writes_refused", 1), ends(STOCK, 90))
        # After the reset, the database has A's sale and no token.
        self.assert_claims({"clients": [new], "resource": {"rule": "greater_or_equal", "initial": 90}},
                           ends("/facts/writes_refused", 0), ends(STOCK, 80))

    def test_killing_a_holder_does_not_recall_its_write(self):
        def killed(rule):
            return {"clients": [client("A", job=sale(10)), client("B", 200, job=sale(30))],
                    "resource": {"rule": rule, "initial": 100},
                    "steps": [before_write("A", "hold A>db"), when("/clients/A/writes_sent", 1, "crash A"),
                              when(STOCK, 70, "let go A>db")]}

        self.assert_claims(killed("none"), ends(STOCK, 90))
        self.assert_claims(killed("greater_or_equal"), ends(STOCK, 70))

    def test_request_ids_do_not_replace_fencing(self):
        def paused(rule):
            return {"clients": [client("A", job=sale(10)), client("B", 200, job=sale(30))],
                    "resource": {"rule": rule, "initial": 100, "knows_requests": True},
                    "steps": [before_write("A", "pause A"), when(STOCK, 70, "resume A")]}

        self.assert_claims(paused("none"), ends(STOCK, 90))
        self.assert_claims(paused("greater_or_equal"), ends(STOCK, 70))


class Locks(RunTest):
    def test_old_and_new_code_exclude_each_other_only_on_the_same_path(self):
        def rollout(new_path):
            return {"clients": [client("A", lock_path="/locks/stock", job=sale(10)),
                                client("B", 200, lock_path=new_path, job=sale(30))],
                    "resource": {"initial": 100}}

        self.assert_claims(rollout("/locks/sku-1"), ends(STOCK, 70))
        self.assert_claims(rollout("/locks/stock"), ends(STOCK, 60))

    def test_a_leaked_lock_shows_in_timeouts_and_not_in_the_length_of_the_queue(self):
        def run(releases):
            holder = client("A", recipe="reentrant_mutex", options={"acquires": 1, "releases": releases}, job=sale(10))
            waiter = client("B", 200, options={"acquire_timeout_ms": 2000}, job=sale(30))
            return {"clients": [holder, waiter], "time_max_ms": 10000}

        self.assert_claims(run(0), ends("/facts/queue_length", 1), ends("/clients/B/belief", "timed_out"))
        self.assert_claims(run(1), ends("/facts/queue_length", 0), ends("/clients/B/belief", "released"))

    def test_a_skipped_job_pays_only_if_it_is_run_again(self):
        def instances(*starts_ms):
            payment = {"work_ms": 2000, "changes": [100], "added_by": "resource", "unless_written": True}
            return {"clients": [client(name, start_ms, options={"try_once": True}, job=payment)
                                for name, start_ms in zip("ABCD", starts_ms)],
                    "resource": {"initial": 0}, "steps": [{"after_ms": 1000, "do": ["crash A"]}]}

        self.assert_claims(instances(0, 500), ends(STOCK, 0))
        self.assert_claims(instances(0, 500, 10000, 15000), ends(STOCK, 100), ends("/clients/D/belief", "released"))

    def test_the_slider_of_l45_never_lets_a_write_overtake_the_row_lock_of_an_open_transaction(self):
        # The simulated database has no row locks, so a longer delay would show an order that no real one allows.
        slider, = value_at("L45/steps/commit-delay/turn/vary/sliders")
        scenario = value_at("L45/scenario")
        scenario["steps"][1]["after_ms"] = slider["to"]
        for seller in scenario["clients"]:
            seller["options"]["release_before_commit"] = True
        self.assert_claims(scenario, ends("/ledger/1/client", "A"), ends(STOCK, 80))


if __name__ == "__main__":
    unittest.main()
