"""Advice keeps the conditions that it needs with real libraries, shared objects and database transactions."""

import unittest

from conditions_test import error, term
from course import read_json, read_text
from reading_test import AdviceTest, card

REQUEST_ID = ("request ID", "请求 ID")


def step(lesson, identifier):
    found, = [one for one in read_json(f"{lesson}-*.json")["steps"] if one["id"] == identifier]
    return found


def listing(lesson, identifier):
    return " ".join(line["java"] for line in step(lesson, identifier)["code"])


class Databases(AdviceTest):
    def test_the_claim_commits_before_the_work(self):
        self.assertRegex(listing("L22", "claim-first"), r"acquire.*db.begin.*db.claim.*db.read.*db.commit.*work.run")
        phrase = ("before the work", "提交后再执行业务")
        self.assert_chapter_says(6, phrase, ("keeps the row locked", "占着行锁"))
        for text in step("L22", "claim-first")["text"], read_json("L22-*.json")["summary"], card("Q30")["full"]:
            self.assert_says(text, phrase)

    def test_a_named_lock_is_released_after_the_commit(self):
        self.assert_says(card("Q71")["full"], ("commit, and only then unlock", "提交，最后再解锁"))

    def test_an_advisory_lock_needs_read_committed_and_a_timeout(self):
        self.assertIn("READ COMMITTED", listing("L51", "pg-session"))
        self.assert_says(card("Q71")["full"], "READ COMMITTED")
        self.assert_chapter_says(10, "READ COMMITTED", "idle_in_transaction_session_timeout")

    def test_a_task_without_a_lease_can_be_claimed(self):
        self.assertIn("lease IS NULL OR", listing("L38", "with-claims"))

    def test_the_caller_rolls_back_after_a_duplicate_key(self):
        self.assert_says(card("Q50")["full"], ("roll back the whole transaction", "回滚整个事务"))
        for phrase in "rolls back on a duplicate key", "唯一键冲突或":
            self.assertIn(phrase, read_text("L24-*.json"))


class Libraries(AdviceTest):
    def test_a_retry_can_conflict_with_its_own_write(self):
        phrases = ("own write", "自己的写入"), REQUEST_ID
        self.assert_chapter_says(7, *phrases)
        for text in (term("bad-version"), error("bad-version")["cause"], step("L34", "retry-accepted")["text"],
                     card("Q56")["full"]):
            self.assert_says(text, *phrases)

    def test_a_release_can_throw_after_the_commit(self):
        phrases = ("can throw after the commit", "在提交之后抛出异常"), REQUEST_ID
        self.assert_chapter_says(8, *phrases)
        self.assert_says(step("L45", "both-deducted")["text"], *phrases)

    def test_the_listener_also_covers_the_wait(self):
        phrase = ("before `acquire()`", "`acquire()` 之前")
        self.assert_chapter_says(8, phrase, ("old session's node", "旧会话的节点"))
        self.assert_says(error("state-lost")["cause"], phrase)

    def test_sharing_an_object_has_limits(self):
        self.assert_chapter_says(8, ("create one per call", "每次调用新建一个"))
        self.assert_says(error("not-acquired")["cause"], ("another thread", "其他线程"))
        self.assert_says(card("Q70")["full"], ("its own session", "独立的 Session"))

    def test_an_acl_also_restricts_shared_parents(self):
        self.assert_chapter_says(10, ("its own top-level path", "独立的顶层路径"))

    def test_a_downgrade_needs_a_recent_curator(self):
        self.assert_says(term("inter-process-read-write-lock"), "Curator 5.5")

    def test_a_failed_release_is_explained(self):
        self.assert_says(error("retries-exhausted")["cause"], ("in the background", "在后台"), "kazoo")
        self.assert_says(error("not-locked-by-thread")["cause"], ("usually avoids", "通常能避免"))
        self.assert_says(term("no-node"), ("retried delete", "重试删除"), ("already lost", "已经丢失"))


class Diagnosis(AdviceTest):
    def test_a_changing_stack_can_hide_a_leak(self):
        self.assert_chapter_says(10, ("no thread is in the critical section", "没有线程在临界区内"))

    def test_an_open_connection_does_not_rule_out_a_host_failure(self):
        for phrase in "a host failure would not", "主机宕机不会":
            self.assertIn(phrase, read_text("drills/D01-*.json"))

    def test_a_client_waits_before_it_reconnects(self):
        for phrase in "a second or two apart", "相隔一两秒":
            self.assertIn(phrase, read_text("drills/D07-*.json"))


if __name__ == "__main__":
    unittest.main()
