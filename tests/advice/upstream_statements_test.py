"""Statements keep the conditions and exceptions that upstream source and real servers have shown."""

import re
import unittest

from course import ROOT, read_json
from reading_test import AdviceTest, card


class Statements(AdviceTest):
    def test_an_order_with_a_foreign_key_locks_the_stock_row_first(self):
        # FlashSale in tests/examples/other_servers_test.py runs the deadlock and this remedy.
        phrases = ("foreign key", "外键"), "FOR UPDATE", ("deadlock", "死锁")
        self.assert_says(read_json("L53-*.json")["model_answer"], *phrases)
        self.assert_says(card("Q85")["full"], *phrases)
        self.assert_chapter_says(7, *phrases)

    def test_a_retried_unlock_cancels_the_renewal_of_outer_holds(self):
        # Redisson 4.7.0: ServiceManager.execute() repeats unlockAsync0(), which calls cancelExpirationRenewal().
        phrases = ("no replica acknowledges", "没有任何从节点确认"), ("each attempt cancels", "每次尝试都")
        self.assert_says(card("Q90")["full"], *phrases)
        self.assert_chapter_says(8, *phrases)

    def test_an_operator_can_end_a_session(self):
        # ZooKeeper 3.8.6 and 3.9.5: ConnectionBean.terminateSession().
        self.assert_chapter_says(5, "JMX", "`terminateSession`")

    def test_a_master_without_replicas_grants_the_lock_alone(self):
        # Redisson 4.7.0: CommandAsyncService.syncedEval() fails only if availableSlaves > 0.
        self.assert_says(card("Q94")["full"], ("grants the lock alone", "独自授予锁"))

    def test_newer_servers_compare_and_delete_in_one_command(self):
        # src/commands/delex.json in Redis, and src/commands/delifeq.json in Valkey.
        phrases = "Redis 8.4", "`DELEX key IFEQ id`", "Valkey 9.0", "`DELIFEQ key id`"
        self.assert_says(card("Q91")["full"], *phrases)
        self.assert_chapter_says(8, *phrases)

    def test_a_3_9_server_does_not_replay_a_persistent_watch(self):
        # ZooKeeper 3.9.5: DataTree.setWatches().
        self.assert_says(card("Q14")["full"], ("3.8 or 3.9 server only restores", "3.8 和 3.9 版本都只恢复注册"))


class SharedMutex(AdviceTest):
    """LockInternals wakes every thread that waits on one object. stock_service_test.py measures the cost."""

    def test_no_example_creates_a_mutex_for_a_field(self):
        for file in (ROOT / "recipes" / "examples").glob("*.java"):
            code = file.read_text(encoding="utf-8")
            with self.subTest(file.name):
                for field in re.findall(r"^  private .*Mutex>? (\w+)", code, re.M):
                    self.assertNotRegex(code, rf"(?m)^ *(this\.)?{field} = new \w*Mutex\(|Map<.*Mutex> {field}")

    def test_the_cards_create_the_mutex_in_the_call(self):
        for identifier in "Q17", "Q80":
            listing, = [one for one in card(identifier)["listings"] if one.get("source") == "CallSites.java#checked"]
            self.assert_says(listing["code"], "var mutex = new InterProcessMutex(")

    def test_a_nested_call_gets_the_callers_object(self):
        self.assert_says(read_json("L48-*.json")["summary"], ("Pass that object", "传给内层方法"))
        self.assert_says(card("Q81")["full"], ("wouldn't share one object", "不要让多个线程共用"))
        self.assert_chapter_says(8, ("Do not share that object between threads", "不要把锁对象放在字段"))


if __name__ == "__main__":
    unittest.main()
