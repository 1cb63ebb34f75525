"""Runs the etcd, PostgreSQL and MySQL listings of L51, L38 and L53 on real servers, which tests/run --all unpacks.

The stock is 100. A sells 30 and is paused between its read and its write, and B sells 10.
"""

import json
import re
import shutil
import unittest

from harness import EXAMPLES, HOST, TIMEOUT, free_port, wait_until
from unpacked_servers import MariaDbTest, PostgreSqlTest, ServerTest, unpacked


def regions(file, *names):
    text = (EXAMPLES / file).read_text()
    return "".join(re.findall(rf"-- region {name}\n(.*?)-- endregion", text, re.S)[0] for name in names)


def session_lock(*names):
    return regions("advisory_session_lock.sql", *names)


def transaction_lock(*names):
    return regions("advisory_lock.sql", *names)


class Etcd(ServerTest):
    CLIENT_FOLDER = "etcd-client/usr/bin"
    SELL = ("sh", EXAMPLES / "etcd_stock.sh")

    def setUp(self):
        super().setUp()
        etcd = unpacked("etcd-server/usr/bin/etcd")
        clients, peers = (f"http://{HOST}:{free_port()}" for _ in range(2))
        self.environment.update(ETCDCTL_ENDPOINTS=clients, WORK="true")
        self.start_server(
            [etcd, "--data-dir=data", f"--listen-client-urls={clients}", f"--advertise-client-urls={clients}",
             f"--listen-peer-urls={peers}", f"--initial-advertise-peer-urls={peers}",
             f"--initial-cluster=default={peers}"],
            lambda: self.call("etcdctl", "put", "stock", "100", check=False) == "OK")

    def stock(self):
        return self.call("etcdctl", "get", "--print-value-only", "stock")

    def overtake_paused_holder(self, mode):
        """Returns etcd's answer to A's write."""
        a = self.start_client(*self.SELL, mode, "30", WORK="touch has-read; until [ -e go ]; do sleep 0.05; done")
        wait_until((self.folder / "has-read").exists, "A's read")
        with self.paused(a):
            self.call(*self.SELL, mode, "10")
            self.assertEqual(self.stock(), "90")
            (self.folder / "go").touch()
        return a.communicate(timeout=TIMEOUT)[0].splitlines()

    def test_a_plain_put_erases_the_next_holders_sale(self):
        self.assertIn("OK", self.overtake_paused_holder("plain"))
        self.assertEqual(self.stock(), "70")

    def test_a_transaction_rejects_the_stale_write_and_accepts_a_new_attempt(self):
        self.assertIn("FAILURE", self.overtake_paused_holder("checked"))
        self.assertEqual(self.stock(), "90")
        self.assertIn("SUCCESS", self.call(*self.SELL, "checked", "30"))
        self.assertEqual(self.stock(), "60")

    def test_a_put_that_bypasses_the_lock_fails_the_transaction_and_is_kept(self):
        self.environment["WORK"] = "etcdctl put stock 150"
        self.assertIn("FAILURE", self.call(*self.SELL, "checked", "30"))
        self.assertEqual(self.stock(), "150")

    def test_work_that_outlasts_the_ttl_keeps_the_lock(self):
        self.environment["WORK"] = "sleep 10"
        self.assertIn("SUCCESS", self.call(*self.SELL, "checked", "30"))


class PostgreSql(PostgreSqlTest):
    SALE = ("begin", "lease", "read", "write", "release")

    def start_pooler(self):
        """From now on, clients connect through PgBouncer in transaction mode."""
        program = shutil.copy(unpacked("pgbouncer/usr/sbin/pgbouncer"), self.folder)
        port = free_port()
        files = {
            "users.txt": f'"postgres" "{self.environment["PGPASSWORD"]}"\n',
            "pgbouncer.ini": f"""[databases]
postgres = host={HOST} port={self.environment["PGPORT"]}
[pgbouncer]
pool_mode = transaction
listen_addr = {HOST}
listen_port = {port}
unix_socket_dir =
auth_type = scram-sha-256
auth_file = users.txt
"""}
        for name, text in files.items():
            (self.folder / name).write_text(text)
            (self.folder / name).chmod(0o644)
        self.environment["PGPORT"] = str(port)
        self.start_server([program, "pgbouncer.ini"], self.answers, **self.account)

    def stock(self):
        return self.sql("SELECT n FROM stock")

    def sell_with_session_lock(self, count):
        self.sql(session_lock("lease", "read", "write", "release"), sold=count)

    def open_session(self, statements):
        """Returns a client that has run them and is still connected."""
        client = self.start_client(*self.PSQL, "--set=sold=30")
        client.stdin.write(statements + "\\! touch has-run\n")
        client.stdin.flush()
        wait_until((self.folder / "has-run").exists, statements)
        return client

    def overtake_paused_holder(self):
        a = self.open_session(transaction_lock("schema") + session_lock("lease", "read"))
        with self.paused(a):
            self.sell_with_session_lock(10)
            self.assertEqual(self.stock(), "90")
        return a

    def test_the_whole_listings_sell(self):
        for file in "advisory_lock.sql", "advisory_session_lock.sql":
            self.sql((EXAMPLES / file).read_text(), sold=30)
            self.assertEqual(self.stock(), "70", file)
            self.sql("DROP TABLE stock")

    def test_behind_a_pooler_the_session_lock_loses_a_sale_without_an_error(self):
        self.start_pooler()
        a = self.open_session(transaction_lock("schema") + session_lock("read"))
        self.sql(session_lock("read", "write", "release"), sold=10)
        self.assertEqual(self.stock(), "90")
        a.communicate(session_lock("write", "release"), TIMEOUT)
        self.assertEqual((a.returncode, self.stock()), (0, "70"))

    def test_behind_a_pooler_the_transaction_lock_makes_the_next_seller_wait(self):
        self.start_pooler()
        a = self.open_session(transaction_lock("schema", "begin", "read"))  # No lease, so that a slow machine passes.
        b = self.start_client(*self.PSQL, "--set=sold=10")
        b.stdin.write(transaction_lock(*self.SALE))
        b.stdin.flush()
        wait_until(lambda: self.sql("SELECT pid FROM pg_locks WHERE locktype = 'advisory' AND NOT granted"), "B's wait")
        a.communicate(transaction_lock("write", "release"), TIMEOUT)
        b.communicate(timeout=TIMEOUT)
        self.assertEqual((a.returncode, b.returncode, self.stock()), (0, 0, "60"))

    def test_behind_a_pooler_the_lease_ends_even_a_healthy_holder_whose_write_then_fails(self):
        self.start_pooler()
        a = self.open_session(transaction_lock("schema", "begin", "lease", "read"))
        self.sql(transaction_lock(*self.SALE), sold=10)
        output = a.communicate(transaction_lock("write", "release"), TIMEOUT)[0]
        self.assertIn("connection to server was lost", output)
        self.assertEqual(self.stock(), "90")
        self.sql(transaction_lock(*self.SALE), sold=30)
        self.assertEqual(self.stock(), "60")

    def test_an_update_that_bypasses_the_transaction_lock_fails_the_sale_and_is_kept(self):
        a = self.open_session(transaction_lock("schema", "begin", "read"))
        self.sql("UPDATE stock SET n = n + 50")
        output = a.communicate(transaction_lock("write", "release"), TIMEOUT)[0]
        self.assertEqual(self.stock(), "150")
        self.assertIn("no rows returned", output)

    def test_other_timeouts_leave_the_lock_with_a_paused_holder(self):
        a = self.open_session(transaction_lock("schema") + "SET statement_timeout = '2s'; SET lock_timeout = '2s';\n"
                              + session_lock("read"))
        with self.paused(a):
            wait_until(lambda: self.sql("SELECT pid FROM pg_stat_activity WHERE state = 'idle' "
                                        "AND state_change < now() - interval '3s'"), "both timeouts to pass")
            self.assertEqual(self.sql("SELECT pg_try_advisory_lock(1)"), "f")

    def test_a_write_on_another_connection_erases_the_next_holders_sale(self):
        self.overtake_paused_holder().communicate("\\connect\n" + session_lock("write"), TIMEOUT)
        self.assertEqual(self.stock(), "70")

    def test_a_write_on_the_locks_connection_fails_and_a_new_attempt_succeeds(self):
        output = self.overtake_paused_holder().communicate(session_lock("write"), TIMEOUT)[0]
        self.assertIn("connection to server was lost", output)
        self.assertEqual(self.stock(), "90")
        self.sell_with_session_lock(30)
        self.assertEqual(self.stock(), "60")

    def test_a_new_task_is_claimed_with_or_without_the_test_for_null(self):
        claim = regions("claim_task.sql", "claim")
        released = claim.replace("lease IS NULL OR ", "")
        self.assertNotEqual(released, claim)
        claims = self.sql("BEGIN;" + (EXAMPLES / "claim_task.sql").read_text() + released
                          + "UPDATE task SET lease = NULL WHERE id = 'T3';" + claim + "ROLLBACK;")
        self.assertEqual(claims.split(), ["T1", "T2", "T3"])

    def test_a_claim_skips_locked_rows_and_expires(self):
        claim = regions("claim_task.sql", "claim")
        # now() stands still in a transaction, so no lease expires between these claims.
        claims = self.sql("BEGIN;" + (EXAMPLES / "claim_task.sql").read_text() + 3 * claim + "COMMIT;")
        self.assertEqual(claims.split(), ["T1", "T2", "T3"])
        wait_until(lambda: self.sql("SELECT bool_and(lease < now()) FROM task") == "t", "the leases to expire")
        a = self.open_session("BEGIN;" + claim)
        self.assertEqual(self.sql(claim), "T2")
        waiter = self.start_client(*self.PSQL, "-c", claim.replace(" SKIP LOCKED", ""))
        wait_until(lambda: self.sql("SELECT pid FROM pg_locks WHERE NOT granted"), "a plain FOR UPDATE to wait")
        self.assertEqual(a.communicate("ROLLBACK;", TIMEOUT)[0], "T1\n")
        self.assertEqual(waiter.communicate(timeout=TIMEOUT)[0], "T1\n")


class MariaDb(MariaDbTest):
    FIND = regions("claim_task_mysql.sql", "find")
    LEASE = regions("claim_task_mysql.sql", "lease")

    def setUp(self):
        super().setUp()
        self.sql(regions("claim_task_mysql.sql", "schema"))

    def find(self, clock=""):
        """Returns a client whose transaction is still open, and the task that it found, or ""."""
        client = self.start_client(*self.client, "--unbuffered", "--init-command=SET innodb_lock_wait_timeout = 5")
        client.stdin.write(clock + self.FIND + "SELECT '';\n")
        client.stdin.flush()
        return client, client.stdout.readline().strip()

    def lease(self, client, task):
        output = client.communicate(self.LEASE.replace("?", f"'{task}'") if task else "ROLLBACK;", TIMEOUT)[0]
        self.assertEqual(client.returncode, 0, output)
        return task

    def claim_at(self, seconds):
        """Fixes the session's NOW(3), so that the result does not depend on the machine's speed."""
        return self.lease(*self.find(f"SET timestamp = {1_700_000_000 + seconds};"))

    def test_the_lessons_table_has_the_same_statements(self):
        lesson = json.loads((EXAMPLES.parents[1] / "lessons/L38-claims-not-locks.json").read_text(encoding="utf-8"))
        table, = [step["table"] for step in lesson["steps"] if step["id"] == "parallel-work"]
        for language in "en", "zh":
            self.assertEqual(" ".join(row[1][language] for row in table[1:]).split(), (self.FIND + self.LEASE).split())

    def test_an_unfinished_task_is_claimed_again_after_three_seconds(self):
        self.assertEqual([self.claim_at(0) for _ in range(3)], ["T1", "T2", "T3"])
        self.assertEqual(self.sql("SELECT DISTINCT owner FROM task"), "A")
        self.assertEqual(self.claim_at(2.9), "")
        self.sql("UPDATE task SET done = true WHERE id = 'T1'")
        self.assertEqual(self.claim_at(3.1), "T2")

    def test_a_claim_skips_the_row_that_another_worker_is_claiming(self):
        a, task = self.find()
        self.assertEqual(task, "T1")
        self.assertEqual(self.lease(*self.find()), "T2")
        plain = self.start_client(*self.client, "--init-command=SET innodb_lock_wait_timeout = 1")
        self.assertIn("Lock wait timeout", plain.communicate(self.FIND.replace(" SKIP LOCKED", ""), TIMEOUT)[0])
        self.lease(a, task)
        self.assertEqual(self.sql("SELECT id FROM task WHERE lease IS NULL"), "T3")


class NamedLock(MariaDbTest):
    def setUp(self):
        super().setUp()
        self.sql(self.listing("schema"))

    def listing(self, *names, sold=0):
        return regions("named_lock_mysql.sql", *names).replace("?", str(sold))

    def sell(self, count):
        """Waits longer than the listing does, so that a slow machine passes."""
        sale = self.listing("lease", "lock", "read", "write", "release", sold=count)
        self.assertEqual(self.sql(sale.replace("'sku-1', 10", "'sku-1', 40")).split(), ["1", "1"])

    def hold(self, statements):
        """Returns an idle client that has run them and has the lock."""
        client = self.start_client(*self.client, "--unbuffered", "--skip-reconnect")
        client.stdin.write(statements + "SELECT 'idle';\n")
        client.stdin.flush()
        self.assertEqual([client.stdout.readline() for _ in range(2)], ["1\n", "idle\n"])
        return client

    def test_an_idle_holder_loses_the_lock_and_cannot_write_on_its_connection(self):
        a = self.hold(self.listing("lease", "lock", "read"))
        self.sell(10)
        self.assertIn("ERROR", a.communicate(self.listing("write", sold=30), TIMEOUT)[0])
        self.assertEqual(self.sql("SELECT n FROM stock"), "90")
        self.sell(30)
        self.assertEqual(self.sql("SELECT n FROM stock"), "60")

    def test_an_update_that_bypasses_the_lock_fails_the_sale_and_is_kept(self):
        a = self.hold(self.listing("lock", "read"))
        self.sql("UPDATE stock SET n = n + 50")
        output = a.communicate(self.listing("write", sold=30) + "SELECT ROW_COUNT();", TIMEOUT)[0]
        self.assertEqual((output, self.sql("SELECT n FROM stock")), ("0\n", "150"))

    def test_a_commit_keeps_the_lock_and_another_connection_can_still_write(self):
        self.hold("BEGIN;" + self.listing("lock") + "COMMIT;")
        self.assertEqual(self.sql("SELECT GET_LOCK('sku-1', 0)"), "0")
        self.sql(self.listing("read", "write", sold=30))
        self.assertEqual(self.sql("SELECT n FROM stock"), "70")


class FlashSale(MariaDbTest):
    """Two orders run the transaction of L53 and Q85: each inserts its ID, and then deducts."""

    ANSWER = json.loads((EXAMPLES.parents[1] / "lessons/L53-flash-sale-interview.json").read_bytes())["model_answer"]
    DEDUCT = re.findall("`(UPDATE stock [^`]*)`", ANSWER["en"])[0].replace(":sku", "'sku-1'") + "; COMMIT;"
    FOREIGN_KEY = "ALTER TABLE sale ADD FOREIGN KEY (sku) REFERENCES stock (id)"

    def setUp(self):
        super().setUp()
        self.sql((EXAMPLES / "stock_mysql.sql").read_text())

    def begin_order(self, order_id, before_insert):
        """Returns a client that has inserted the order, or that waits for a row lock."""
        client = self.start_client(*self.client, "--unbuffered")
        client.stdin.write(f"BEGIN; {before_insert} INSERT INTO sale VALUES ('{order_id}', 'sku-1', 1, 'SOLD');\n")
        client.stdin.flush()
        wait_until(lambda: self.has_inserted(order_id) or self.has_waiter(), f"the order {order_id}")
        return client

    def has_inserted(self, order_id):
        return self.sql("SET TRANSACTION ISOLATION LEVEL READ UNCOMMITTED;"
                        f"SELECT 1 FROM sale WHERE request_id = '{order_id}'")

    def has_waiter(self):
        return self.sql("SHOW GLOBAL STATUS LIKE 'Innodb_row_lock_current_waits'").split()[1] != "0"

    def run_two_orders(self, before_insert=""):
        """Returns the error numbers and the stock."""
        clients = [self.begin_order(order_id, before_insert) for order_id in "AB"]
        for client in clients:
            client.stdin.write(self.DEDUCT + "\n")
            client.stdin.flush()
        output = "".join(client.communicate(timeout=TIMEOUT)[0] for client in clients)
        return re.findall(r"ERROR (\d+)", output), self.sql("SELECT value FROM stock")

    def test_without_a_foreign_key_both_orders_commit(self):
        self.assertEqual(self.run_two_orders(), ([], "98"))

    def test_with_a_foreign_key_they_deadlock(self):
        self.sql(self.FOREIGN_KEY)
        self.assertEqual(self.run_two_orders(), (["1213"], "99"))

    def test_the_lessons_remedy_lets_both_commit(self):
        self.sql(self.FOREIGN_KEY)
        lock_clause = "".join(re.findall("foreign key[^.]*lock that row first with `([^`]*)`", self.ANSWER["en"]))
        lock_row = f"SELECT value FROM stock WHERE id = 'sku-1' {lock_clause};"
        self.assertEqual(self.run_two_orders(lock_row), ([], "98"))


if __name__ == "__main__":
    unittest.main()
