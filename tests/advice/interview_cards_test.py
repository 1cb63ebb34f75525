"""The designs and procedures in the interview cards keep the conditions that they need in production."""

import unittest

from reading_test import AdviceTest, card


class Designs(AdviceTest):
    def test_a_stock_lock_registers_its_token_before_it_reads(self):
        self.assert_says(card("Q50")["full"], ("token before reading from the primary", "先登记 Fencing Token 再读主库"))

    def test_a_gateway_does_not_treat_a_timeout_as_an_outcome(self):
        self.assert_says(card("Q51")["full"], ("even after a timeout", "即使超时也要确认结果"))

    def test_calls_with_side_effects_stay_inside_the_lock(self):
        self.assert_says(card("Q53")["brief"], ("work that doesn't need the lock", "不需要锁的操作"))
        self.assert_says(card("Q53")["full"], ("read-only calls", "只读调用"))

    def test_a_row_lock_needs_a_row_and_a_transaction(self):
        self.assert_says(card("Q71")["full"], ("row must exist", "记录必须存在"), ("auto-commit", "关闭自动提交"))

    def test_the_result_of_get_lock_is_checked(self):
        self.assert_says(card("Q71")["full"], ("must return 1", "返回 1 才算成功"))

    def test_a_late_release_cannot_delete_the_key_of_a_retry(self):
        self.assert_says(card("Q78")["full"], ("retry with a new ID", "新 ID 重试"))


class Libraries(AdviceTest):
    def test_a_release_after_a_failed_acquire_can_free_a_shared_mutex(self):
        self.assert_says(card("Q80")["full"], "InterProcessSemaphoreMutex")

    def test_sharing_an_object_helps_only_a_reentrant_lock_on_one_thread(self):
        self.assert_says(card("Q81")["brief"], ("pass one reentrant lock", "把可重入锁传给内层方法"))
        self.assert_says(card("Q81")["full"], ("stay on one thread", "不切换线程"))

    def test_a_multi_lock_gets_each_path_once(self):
        self.assert_says(card("Q83")["full"], ("remove duplicates", "去重"))


class Operations(AdviceTest):
    def test_a_lock_is_not_split_while_the_old_version_runs(self):
        self.assert_says(card("Q53")["full"], ("Stop the old version first", "先停掉旧版本"))

    def test_ls_does_not_show_the_queue_order(self):
        self.assert_says(card("Q54")["full"], ("by name, not by sequence number", "按名称而不是序号排序"))

    def test_servers_join_one_at_a_time(self):
        self.assert_says(card("Q73")["full"], ("one new server", "每次启动一台"), ("their own quorum", "自行组成多数派"))

    def test_session_ids_do_not_prove_a_deadlock(self):
        self.assert_says(card("Q83")["full"], ("confirm with thread dumps", "用线程栈确认"))


if __name__ == "__main__":
    unittest.main()
