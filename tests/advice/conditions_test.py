"""Statements in the chapters, cards, glossary, known errors, checkpoints and manual keep their conditions."""

import unittest

from course import ROOT
from reading_test import AdviceTest, card, cases, entry, template


def term(identifier):
    return entry("glossary/*.json", identifier)["text"]


def error(identifier):
    return entry("errors/*.json", identifier)


def manual(name):
    return " ".join((ROOT / "docs" / name).read_text(encoding="utf-8").split())


class Conditions(AdviceTest):
    """A pair has the English and the Chinese wording. A string is the same in both."""

    def test_a_fair_lock_serves_one_thread_and_signals_on_every_event(self):
        self.assert_chapter_says(3, ("serves one thread", "只能供一个线程"))
        self.assert_chapter_says(4, ("its own `FairLock`", "自己的 `FairLock`"), ("on every event", "每个事件"))
        self.assert_chapter_says(5, ("one thread per object", "只能供一个线程"))

    def test_reentry_raises_a_redisson_token(self):
        self.assert_chapter_says(8, ("take the token once", "Token 只取一次"))
        self.assert_says(card("Q32")["full"], ("raises the token on reentry", "重入时 Token 会递增"))

    def test_a_master_without_replicas_grants_the_lock_alone(self):
        phrases = ("grants the lock alone", "独自授予锁"), "min-replicas-to-write"
        self.assert_chapter_says(8, *phrases)
        self.assert_says(card("Q64")["full"], *phrases)

    def test_the_timeout_is_one_and_a_half_pauses_plus_a_reconnect(self):
        phrases = ("1.5 times", "1.5 倍"), ("to reconnect", "重连")
        self.assert_chapter_says(5, *phrases)
        self.assert_says(card("Q03")["brief"], *phrases)
        self.assert_says(card("Q03")["full"], *phrases)
        self.assert_says(template(5, "pause-survivors")["why"], ("two thirds", "三分之二"))

    def test_local_expiry_needs_every_connection_to_fail(self):
        self.assert_chapter_says(5, ("no server accepts a connection", "没有任何服务器接受连接"))
        for text in card("Q06")["brief"], card("Q06")["full"], card("Q29")["full"], term("expiry"):
            self.assert_says(text, ("no server accepts a connection", "连不上任何服务器"))
        self.assertIn("no server accepts a connection", manual("compatibility.md"))

    def test_the_timeout_messages_depend_on_the_version(self):
        silent, socket = error("server-silent"), error("socket-error")
        self.assert_says(silent["cause"], "3.9.3", "connection timed out", ("closed for good", "永久关闭"))
        self.assertIn("Client connection timed out", [one["text"].split(",")[0] for one in silent["messages"]])
        self.assertIn("except it is a SessionExpiredException or SessionTimeoutException",
                      socket["messages"][0]["text"])
        self.assert_says(socket["cause"], "3.9.3", "SessionTimeoutException")

    def test_an_overflow_can_give_two_holders(self):
        remedy = ("stop the clients and recreate the parent", "停止客户端，重建父节点")
        self.assert_chapter_says(2, ("two holders", "两个持有者"), remedy)
        self.assert_says(card("Q08")["full"], ("two clients can hold the lock", "两个持有者"), remedy)

    def test_a_timed_acquire_and_a_leak_have_their_limits(self):
        self.assert_chapter_says(8, ("only the wait in the queue", "只限制排队等待"),
                                 ("even after its session has expired", "即使会话已经过期"))
        self.assert_says(card("Q80")["brief"], ("without a lease time", "未指定 leaseTime"))
        self.assert_says(card("Q80")["full"], ("even after the session expires", "即使会话过期"))

    def test_a_cache_lock_has_a_deadline_and_caches_empty_results(self):
        phrases = ("empty results", "空结果"), ("fallback", "降级")
        self.assert_chapter_says(10, *phrases)
        self.assert_says(card("Q57")["full"], *phrases)
        self.assert_says(term("cache-stampede"), ("for that key, with a timeout", "按 key 带超时"))

    def test_no_read_is_strictly_fresh(self):
        self.assert_says(template(9, "stale-read")["setup"], ("the leader does not change", "Leader 始终没有变化"))
        self.assert_says(term("sync"), ("almost always", "几乎总"))
        self.assert_chapter_says(2, ("eventually catches up", "最终"), "CuratorCache")

    def test_the_runbooks_ask_every_server(self):
        self.assert_chapter_says(10, ("ask every server", "逐台查询"), ("can overload", "可能压垮"))
        self.assert_says(card("Q54")["full"], ("on every server", "每台服务器"))
        self.assert_says(term("wchp"), ("can overload", "可能压垮"))

    def test_a_waiting_owner_may_be_behind_its_own_node(self):
        phrase = ("behind its own node, after a retried create or a nested acquire", "重试创建或嵌套加锁")
        self.assert_chapter_says(10, phrase)
        self.assert_says(card("Q54")["full"], phrase)

    def test_the_rightful_holder_can_be_rejected(self):
        self.assert_chapter_says(10, ("rightful holder is rejected too", "合法的持有者也会被拒绝"))
        self.assert_says(card("Q55")["full"], ("clocks", "时钟"), ("equal tokens", "相等的 Token"))

    def test_a_leak_is_found_by_age_and_timeouts(self):
        self.assert_chapter_says(10, ("Alert on the age of the first node", "对队首节点的存在时长"))
        self.assert_says(cases(10, "read-metrics")[0]["why"], ("first node's age", "队首节点的存在时长"))
        self.assert_says(card("Q80")["full"], ("the holder's age", "当前持锁时长"))

    def test_reports_are_cited_for_their_real_cause(self):
        self.assert_chapter_says(5, ("namespace twice", "命名空间加了两次"))
        self.assertNotIn("`find-unsynced` | CURATOR-264", manual("bug-reports.md"))
        self.assertIn("issues/6510) | Derived", manual("bug-reports.md"))


if __name__ == "__main__":
    unittest.main()
