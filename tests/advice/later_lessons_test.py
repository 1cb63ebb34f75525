"""The fixes of L36 to L51 are safe to copy. tests/examples runs their Java and PostgreSQL listings."""

import copy
import json
import re
import sqlite3
import tempfile
import unittest
from pathlib import Path

from course import HERE, LANGUAGES, ROOT, lockstep, read_json, read_text

STOCK = "/resources/db/value"
ROLL_BACK = {"en": "roll back", "zh": "回滚"}
PRIMARY = {"en": "on the primary", "zh": "主库"}
RERUN = {"en": "until th(e|at) record exists", "zh": "直到记录存在"}


def lesson(name):
    return read_json(f"{name}-*.json")


def step(name, step_id):
    found, = (one for one in lesson(name)["steps"] if one["id"] == step_id)
    return found


def outcome(name, step_id, number):
    turn = step(name, step_id)["turn"]
    return turn.get("act", turn.get("pick"))[number - 1]["outcomes"][0]


def listing(name, step_id):
    return "\n".join(line["java"] for line in step(name, step_id)["code"] if line.get("diff") != "removed")


def scenario(name):
    return json.loads((HERE / "scenarios" / f"{name}.json").read_text(encoding="utf-8"))


def quoted(text, start):
    """Returns the one piece of inline code that starts with these words."""
    code, = re.findall(f"`({start}[^`]*)`", text)
    return code


class AdviceTest(unittest.TestCase):
    def assert_says(self, text, *patterns):
        """A pattern is the same in both languages, or has one for each."""
        for language in LANGUAGES:
            for pattern in patterns:
                self.assertRegex(text[language], pattern if isinstance(pattern, str) else pattern[language])

    def assert_ends_with(self, run, values):
        claims = [{"id": f"claim-{n}", "when": "end", "at": at, "is": value}
                  for n, (at, value) in enumerate(values.items())]
        file = Path(self.enterContext(tempfile.TemporaryDirectory()), "run.json")
        file.write_text(json.dumps({**run, "claims": claims}))
        result = lockstep("check", file, "--lang", "en")
        self.assertEqual(result.returncode, 0, result.stdout + result.stderr)

    def database(self, schema):
        database = sqlite3.connect(":memory:")
        self.addCleanup(database.close)
        database.executescript(schema)
        return database


class LeakedLock(AdviceTest):
    def test_the_leaking_thread_and_a_lease_time_are_exceptions(self):
        self.assert_says(step("L47", "waiters-time-out")["text"], {"en": "reenter", "zh": "重入"}, "`leaseTime`")

    def test_the_alert_does_not_rely_on_the_queue_length(self):
        run = lesson("L47")["scenario"]
        run["clients"][0]["options"]["releases"] = 0
        self.assert_ends_with(run, {"/facts/queue_length": 1, "/clients/C/belief": "timed_out"})
        for text in lesson("L47")["summary"], step("L32", "monitoring")["text"]:
            self.assert_says(text, {"en": "first node's age", "zh": "队首节点的存在时长"})


class ConditionalUpdate(AdviceTest):
    def test_the_statement_of_l36_does_not_oversell_where_a_bare_subtraction_does(self):
        self.assert_ends_with(scenario("decrement-below-zero"), {STOCK: -10})
        for language in LANGUAGES:
            statement = quoted(outcome("L36", "lost-update", 1)["text"][language], "UPDATE")
            database = self.database("CREATE TABLE item (id, stock); INSERT INTO item VALUES (1, 40)")
            self.assertEqual([database.execute(statement).rowcount for _ in range(2)], [1, 0])
            self.assertEqual(database.execute("SELECT stock FROM item").fetchone(), (10,))

    def test_it_is_shown_with_its_condition_and_its_rollback(self):
        for screen in (outcome("L36", "lost-update", 1), step("L36", "atomic-decrement"),
                       step("L38", "conditional-update"), step("L45", "atomic-update")):
            self.assert_says(screen["text"], "AND stock >= ", ROLL_BACK)
        for screen in outcome("L37", "client-check", 1), step("L42", "write-rejected"), step("L44", "in-production"):
            self.assert_says(screen["text"], ROLL_BACK)


class Fencing(AdviceTest):
    def test_a_redis_counter_loses_a_sale_unless_the_holder_claims_first(self):
        run = scenario("counter-without-claim")
        self.assert_ends_with(run, {STOCK: 80, "/facts/writes_accepted": 2})
        for client in run["clients"]:
            client["job"]["claim_first"] = True
        self.assert_ends_with(run, {STOCK: 80, "/facts/writes_accepted": 1, "/facts/stale_writes_refused": 1})

    def test_a_restart_repeats_the_token(self):
        self.assert_ends_with(scenario("counter-restarts"), {STOCK: 70, "/ledger/1/token": 1, "/ledger/2/token": 1})
        for text in step("L36", "fencing-token")["text"], lesson("L36")["summary"]:
            self.assert_says(text, {"en": "restart or failover", "zh": "重启或主从切换"})

    def test_l36_lets_the_learner_run_both_failures_and_the_claim(self):
        early, claimed, restarted = step("L36", "write-rejected")["turn"]["act"]
        self.assertEqual(early["patch"][0]["value"], scenario("counter-without-claim")["steps"])
        self.assertEqual(claimed["patch"][0], early["patch"][0])
        self.assertEqual(restarted["patch"][0]["value"], scenario("counter-restarts")["steps"])
        self.assertEqual([act["outcomes"][0].get("harms", False) for act in (early, claimed, restarted)],
                         [True, False, True])

    def test_a_new_holder_records_its_token_and_reads_on_the_primary(self):
        for screen in (step("L36", "write-rejected"), outcome("L37", "stale-write", 2), step("L42", "write-rejected"),
                       step("L42", "early-write-accepted"), step("L44", "fencing")):
            self.assert_says(screen["text"], {"en": "claim|record", "zh": "登记|写入自己的 Token"}, PRIMARY)

    def test_compare_and_set_stores_the_random_value_first(self):
        self.assert_says(step("L36", "sanfilippo")["text"],
                         {"en": "first store the lock's random value", "zh": "先把锁的随机值写入"}, PRIMARY)

    def test_the_token_column_holds_a_czxid_and_has_a_default(self):
        for text in step("L42", "conditional-update")["text"], lesson("L42")["summary"]:
            self.assert_says(text, "BIGINT NOT NULL DEFAULT 0")
        self.assert_says(outcome("L37", "random-tokens", 2)["text"], "BIGINT")

    def test_stopping_a_holder_does_not_stop_its_write(self):
        for screen in outcome("L37", "manual-delete", 2), step("L37", "two-holders"):
            self.assert_says(screen["text"], {"en": "in flight", "zh": "已发出的"})


class ScheduledJob(AdviceTest):
    def test_the_insert_stops_the_second_payment_that_the_check_lets_through(self):
        self.assert_ends_with(scenario("job-check-then-pause"), {STOCK: 200})
        source = (ROOT / "recipes/examples/CallSites.java").read_text(encoding="utf-8")
        schema, = re.findall('"(CREATE TABLE run .*)"', source)
        for step_id in "with-record", "already-paid":
            code = listing("L49", step_id)
            self.assertRegex(code, r"(?s)transactions\.execute.*INSERT.*job, date.*primary key.*pay\(100\)")
            insert, = re.findall('"(INSERT.*)"', code)
            database = self.database(schema)
            for job in "interest", "fees":
                database.execute(insert, [job, "2025-01-31"])
            self.assertRaises(sqlite3.IntegrityError, database.execute, insert, ["interest", "2025-01-31"])
        self.assert_says(step("L49", "with-record")["text"], {"en": "scheduled date", "zh": "计划执行的日期"})

    def test_the_key_covers_only_its_own_database(self):
        self.assert_says(outcome("L49", "payment-recorded", 3)["text"], {"en": "same database", "zh": "同一个数据库"},
                         {"en": "idempotency key", "zh": "幂等键"})

    def test_a_skipped_job_pays_only_if_it_is_run_again(self):
        run = scenario("job-skipped-then-crash")
        self.assert_ends_with(run, {STOCK: 0})
        for name, start_ms in ("C", 10000), ("D", 15000):
            run["clients"].append({**copy.deepcopy(run["clients"][1]), "id": name, "start_ms": start_ms})
        self.assert_ends_with(run, {STOCK: 100, "/clients/D/belief": "released"})
        for text in step("L49", "already-paid")["text"], lesson("L49")["summary"]:
            self.assert_says(text, RERUN)


class Screens(AdviceTest):
    def test_l38_needs_an_idempotency_key_whatever_the_lease(self):
        for step_id in "takeover", "lease-too-short":
            self.assert_says(step("L38", step_id)["text"], {"en": "idempotency key", "zh": "幂等键"})

    def test_l39_runs_one_command_at_a_time(self):
        self.assert_says(step("L39", "a-learns")["text"], {"en": "one at a time", "zh": "逐条"})

    def test_l41_recognizes_a_node_by_the_id_of_the_attempt(self):
        for screen in outcome("L41", "b-watches", 2), step("L41", "owner-check"):
            self.assert_says(screen["text"], {"en": "random ID of (this|each) attempt", "zh": "随机 ID"},
                             {"en": "share a session", "zh": "共用一个会话"})

    def test_l45_shows_the_template_and_rejects_an_open_transaction(self):
        self.assertNotIn("inTransaction", read_text("L45-*.json"))
        for step_id in "lock-outside", "commit-inside-lock":
            self.assertRegex(listing("L45", step_id),
                             r"(?s)isActualTransactionActive.*throw.*acquire.*transactions\.execute.*release")
        for text in step("L45", "commit-inside-lock")["text"], lesson("L45")["summary"]:
            self.assert_says(text, {"en": "o transaction may be open", "zh": "不能有已开启的事务"})

    def test_l48_shows_where_the_inner_method_gets_its_lock(self):
        for step_id in "shared-object", "hold-count":
            self.assertRegex(listing("L48", step_id), r"(?s)reserve\(lock, count\).*reserve\(InterProcessLock lock")

    def test_l36_finds_a_rejected_write_by_its_row_count(self):
        self.assert_says(outcome("L36", "write-rejected", 2)["text"], {"en": "row count", "zh": "行数"}, ROLL_BACK)

    def test_l45_never_lets_a_write_overtake_the_row_lock_of_an_open_transaction(self):
        slider, = step("L45", "commit-delay")["turn"]["vary"]["sliders"]
        run = lesson("L45")["scenario"]
        run["steps"][1]["after_ms"] = slider["to"]
        for client in run["clients"]:
            client["options"]["release_before_commit"] = True
        self.assert_ends_with(run, {"/ledger/1/client": "A", STOCK: 80})

    def test_l40_locks_one_key_with_a_deadline_and_caches_a_missing_row(self):
        self.assertRegex(listing("L40", "second-look"),
                         r"(?s)dir\+key.*if \(!lock\.acquire\(\w+, SECONDS\)\).*ofNullable.*fallback")
        self.assert_says(lesson("L40")["summary"], {"en": "empty results", "zh": "空结果"})

    def test_l51_explains_the_guard_of_its_helper(self):
        self.assert_says(step("L51", "etcd-txn")["text"], "`create_revision`", {"en": "revision 0", "zh": "当作 0"})

    def test_l50_warns_of_the_same_path_twice(self):
        self.assert_says(step("L50", "sort-paths")["text"], {"en": "one path twice", "zh": "同一路径出现两次"})

    def test_l51_locks_postgresql_in_one_transaction(self):
        self.assertRegex(listing("L51", "pg-session"), r"(?s)^BEGIN .*SET LOCAL.*pg_advisory_xact_lock.*COMMIT;$")
        for screen in outcome("L51", "pg-lease", 1), step("L51", "pg-session"):
            self.assert_says(screen["text"], {"en": "Nothing renews", "zh": "没有后台续约"})
        for step_id in "pg-lease", "pg-check":
            for key in "text", "premise":
                self.assert_says(step("L51", step_id)[key], {"en": "direct", "zh": "直连"})

    def test_l51_reads_dynamodb_consistently_and_counts_with_its_own_update(self):
        self.assertIn("get-item --consistent-read", listing("L51", "dynamodb-token"))
        self.assert_says(step("L51", "dynamodb-check")["text"], "ConsistentRead", "UpdateItem")

    def test_l51_reads_the_transitions_of_a_lease_together_with_its_holder(self):
        self.assert_says(step("L51", "k8s-check")["text"], "leaseTransitions", "holderIdentity",
                         {"en": "only if you are the holder", "zh": "只有持有者是自己"})


class TimedAcquire(AdviceTest):
    def test_the_timeout_does_not_cover_retries(self):
        self.assert_says(step("L46", "start")["text"], {"en": "retries can take longer", "zh": "重试可能耗时更久"})

    def test_a_safe_choice_keeps_the_timeout(self):
        checked = outcome("L46", "release-throws", 3)
        self.assertIn({"at": "/clients/B/belief", "is": "timed_out"}, checked["when"])
        self.assertIn("benefit", checked)


if __name__ == "__main__":
    unittest.main()
