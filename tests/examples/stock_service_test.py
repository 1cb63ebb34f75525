"""Deploys StockService.java as two processes, with three ZooKeeper servers and a real database."""

import contextlib
import itertools
import os
import re
import signal
import subprocess
import tempfile
import unittest
from dataclasses import astuple, dataclass
from pathlib import Path

from kazoo.exceptions import NoNodeError  # type: ignore

from ensemble import Ensemble, connect_string
from harness import CLASSPATH, EXAMPLES, JAVA, STOCK_SERVICE, TIMEOUT, Program, wait_until
from unpacked_servers import MariaDbTest, PostgreSqlTest

ROOT = EXAMPLES.parents[1]
DRIVER = Path(__file__).with_name("stock") / "StockDriver.java"
JDBC_JARS = [f"/usr/share/java/{name}.jar" for name in ("HikariCP", "postgresql", "mariadb-java-client")]
SERVICE_CLASSPATH = ":".join([CLASSPATH, *JDBC_JARS])
LOCK = "/stock-locks/sku-1"
TOKEN_BASE = "/stock-token-base"
START = 100
WRONG_STOCK = "the stock is not the start plus the restocks minus the accepted orders"
STALE_WRITE = "a former holder's write was accepted"
WAKE_UP_STORM = "too many ZooKeeper requests per call"

# The points at which the driver can hold a call, and its reply if another process takes over there.
POINTS = {
    "before-token": "The lock has already been lost",
    "before-claim": "Claim rejected",
    "inside-claim": r"SQL\w*Exception",
    "before-write": "Write rejected",
    "inside-write": r"SQL\w*Exception",
    "after-write": "^SOLD$",
}


@dataclass(frozen=True)
class Settings:
    threads: int
    session_ms: int
    idle_seconds: int


SHORT_TIMEOUTS = Settings(threads=4, session_ms=4000, idle_seconds=6)
BUSY_SERVER = Settings(threads=200, session_ms=30000, idle_seconds=40)  # The timeouts of StockService.main.


def compile_service(source, folder):
    subprocess.check_call(["javac", "-J-XX:TieredStopAtLevel=1", "-proc:none", "-cp", SERVICE_CLASSPATH,
                           "-d", folder, source, DRIVER])


class Service(Program):
    def __init__(self, stack, classes, members, jdbc_url, environment, settings):
        command = [*JAVA, "-cp", f"{classes}:{SERVICE_CLASSPATH}", "StockDriver", connect_string(members), jdbc_url,
                   *map(str, astuple(settings))]
        self.start(stack, command, environment)
        self.first_session = int(self.expect("session "))

    def live_objects(self):
        """Returns the JVM's table of the classes that have instances after a full garbage collection."""
        return subprocess.check_output(["jcmd", str(self.process.pid), "GC.class_histogram"], text=True,
                                       timeout=TIMEOUT)

    def new_sessions(self):
        return " ".join(self.reports("lockstep: state ")).count("LOST RECONNECTED")

    @contextlib.contextmanager
    def paused_past_timeout(self):
        """Stops the whole process, as a GC pause does. The body must wait for the session to expire."""
        before = self.new_sessions()
        self.process.send_signal(signal.SIGSTOP)
        yield
        self.process.send_signal(signal.SIGCONT)
        wait_until(lambda: self.new_sessions() > before, "a new session")


@dataclass
class Call:
    service: Service
    number: int
    request_id: str
    quantity: int
    method: str

    @property
    def success(self):
        return "RESTOCKED" if self.method == "restock" else "SOLD"

    @property
    def stock_change(self):
        return self.quantity if self.method == "restock" else -self.quantity

    def reply(self):
        return self.service.expect(f"reply {self.number} ")

    def was_accepted(self):
        return self.service.reports(f"lockstep: reply {self.number} ") == [self.success]

    def resume(self):
        self.service.send("resume")
        return self.reply()


class Deployment:
    """The fixture, and the scenarios that also run on mutated services. Mix it into a database's fixture."""

    SCHEMA: str

    @classmethod
    def setUpClass(cls):
        cls.ensemble = Ensemble(cls.enterClassContext(contextlib.ExitStack()))

    def setUp(self):
        super().setUp()
        self.stack = self.enterContext(contextlib.ExitStack())
        self.source = STOCK_SERVICE.read_text()
        self.schema = (EXAMPLES / self.SCHEMA).read_text()
        self.service_environment = {
            "PATH": os.environ["PATH"], "LOCKSTEP_DB_USER": self.user, "LOCKSTEP_DB_PASSWORD": self.password}
        self.numbers = itertools.count()
        self.calls = []
        self.added_by_updates = 0
        self.wait_for_queue(0)
        self.ensemble.client.delete(TOKEN_BASE, recursive=True)  # Each test has a new database.

    def install(self):
        self.sql(self.schema)
        source = self.folder / STOCK_SERVICE.name
        source.write_text(self.source)
        compile_service(source, self.folder)

    def start_service(self, members=None, settings=SHORT_TIMEOUTS):
        return Service(self.stack, self.folder, members or self.ensemble.members, self.jdbc_url,
                       self.service_environment, settings)

    def deploy(self):
        self.install()
        self.a = self.start_service()
        self.b = self.start_service()

    def order(self, service, quantity=1, request_id=None, sku="sku-1", wait_ms=30000, hold_at="nowhere",
              method="sell"):
        number = next(self.numbers)
        call = Call(service, number, request_id or f"order-{number}", quantity, method)
        self.calls.append(call)
        service.send(f"{number} {method} {call.request_id} {sku} {quantity} {wait_ms} {hold_at}")
        return call

    def repeat(self, call, service):
        return self.order(service, call.quantity, call.request_id, method=call.method)

    def restock_by_update(self, quantity):
        """Bypasses the service and its lock."""
        self.sql(f"UPDATE stock SET value = value + {quantity} WHERE id = 'sku-1'")
        self.added_by_updates += quantity

    def hold(self, service, point, **options):
        call = self.order(service, quantity=2, hold_at=point, **options)
        service.expect(f"held {call.number} ")
        return call

    def hold_with_waiters(self, point):
        """Returns A's holder, and the calls of A and of B that are queued behind it."""
        holder = self.hold(self.a, point)
        a_waiters = [self.order(self.a) for _ in range(2)]
        b_waiters = [self.order(self.b) for _ in range(3)]
        self.wait_for_queue(6)
        return holder, a_waiters, b_waiters

    def queue(self):
        try:
            return self.ensemble.client.get_children(LOCK)
        except NoNodeError:  # The parent is a container node, which the server removes when it is empty.
            return []

    def wait_for_queue(self, length):
        wait_until(lambda: len(self.queue()) == length, f"{length} lock nodes")

    def stock(self):
        return int(self.sql("SELECT value FROM stock WHERE id = 'sku-1'"))

    def assert_accepted(self, calls):
        for call in calls:
            reply = call.reply()
            self.assertEqual(reply, call.success, reply)

    def assert_stock(self, committed_without_reply=()):
        """Compares the database with what the callers were told, once every live process has replied."""
        for call in self.calls:
            if call.service.process.poll() is None:
                call.reply()
        accepted = {call.request_id: call.stock_change for call in self.calls
                    if call.was_accepted() or call in committed_without_reply}
        stock = self.stock()
        self.assertGreaterEqual(stock, 0)
        self.assertEqual(stock, START + self.added_by_updates + sum(accepted.values()), WRONG_STOCK)
        stored = self.sql("SELECT request_id FROM sale WHERE result <> 'SOLD_OUT'")
        self.assertCountEqual(stored.split(), list(accepted))

    def assert_recovers(self, affected=()):
        """Both processes get each affected order again, and a new one."""
        calls = []
        for service in self.a, self.b:
            calls += [self.repeat(call, service) for call in affected]
            calls.append(self.order(service))
        self.assert_accepted(calls)
        self.assert_stock()
        self.wait_for_queue(0)

    def pause_holder(self, point):
        holder, a_waiters, b_waiters = self.hold_with_waiters(point)
        with self.a.paused_past_timeout():
            self.assert_accepted(b_waiters)
        reply = holder.resume()
        self.assert_stock()
        self.assertRegex(reply, POINTS[point])
        self.assert_recovers([holder, *a_waiters])

    def write_during_next_holders_work(self, method="sell"):
        stale = self.hold(self.a, "before-write", method=method)
        with self.a.paused_past_timeout():
            holder = self.hold(self.b, "before-write")
        self.assertIn("Write rejected", stale.resume(), STALE_WRITE)
        self.assertEqual(holder.resume(), "SOLD")
        self.assert_stock()
        self.assert_recovers([stale])

    def update_during_the_work(self, method="sell"):
        holder = self.hold(self.a, "before-write", method=method)
        self.restock_by_update(50)
        reply = holder.resume()
        self.assert_stock()
        self.assertIn("Write rejected", reply)
        self.assert_recovers([holder])

    def use_tokens_of_an_earlier_ensemble(self):
        """This ensemble is in its first epochs, and the earlier one was in its hundredth."""
        self.sql(f"UPDATE stock SET token = {100 << 32}")
        self.assert_recovers()

    def start_busy_server(self):
        """Returns a holder and the calls queued behind it, one on each thread of A. One call in ten restocks."""
        self.install()
        self.a = self.start_service(settings=BUSY_SERVER)
        self.restock_by_update(1000)
        calls = [self.hold(self.a, "after-write")]
        calls += self.sales_and_restocks(BUSY_SERVER.threads - 1)
        self.wait_for_queue(BUSY_SERVER.threads)
        return calls

    def sales_and_restocks(self, count):
        methods = itertools.cycle(["restock", *9 * ["sell"]])
        return [self.order(self.a, wait_ms=1000 * TIMEOUT, method=next(methods)) for _ in range(count)]

    def assert_few_requests(self, requests_before, call_count):
        """A call creates, lists, watches, lists again, reads the token base and its node, and deletes: 7 requests."""
        per_call = (self.ensemble.requests_received() - requests_before) / call_count
        print(f"{call_count} calls, {per_call:.1f} ZooKeeper requests per call", flush=True)
        self.assertLess(per_call, 10, WAKE_UP_STORM)

    def repeat_requests(self):
        self.assert_recovers([self.order(self.a, quantity) for quantity in (1, 2, 3, 4)])


class Faults(Deployment):
    def test_a_pause_past_the_timeout_at_each_point(self):
        self.deploy()
        for point in POINTS:
            print("Pausing", point, flush=True)
            self.pause_holder(point)

    def test_a_kill_at_each_point(self):
        self.deploy()
        for point in POINTS:
            print("Killing", point, flush=True)
            holder, a_waiters, b_waiters = self.hold_with_waiters(point)
            self.a.process.kill()
            self.a.process.wait(TIMEOUT)
            self.a = self.start_service()
            self.assert_accepted(b_waiters)
            self.assert_stock(committed_without_reply=[holder] if point == "after-write" else [])
            self.assert_recovers([holder, *a_waiters])

    def test_a_stale_write_during_the_next_holders_work(self):
        self.deploy()
        for method in "sell", "restock":
            self.write_during_next_holders_work(method)

    def test_an_update_that_bypasses_the_lock_fails_the_call_and_is_kept(self):
        self.deploy()
        for method in "sell", "restock":
            self.update_during_the_work(method)

    def test_a_rebuilt_ensemble_issues_higher_tokens_and_shuts_out_the_old_ones_holder(self):
        self.deploy()
        self.use_tokens_of_an_earlier_ensemble()
        stale = self.hold(self.a, "before-write")
        self.b = self.start_service(Ensemble(self.stack).members)
        holder = self.hold(self.b, "before-write")
        self.assertIn("Write rejected", stale.resume(), STALE_WRITE)
        self.assertEqual(holder.resume(), "SOLD")
        self.assert_stock()

    def test_two_first_calls_agree_on_the_token_base(self):
        self.deploy()
        self.sql("INSERT INTO stock (id, value) VALUES ('sku-2', 100)")
        slow = self.hold(self.a, "before-token-base", sku="sku-2")
        self.assert_accepted([self.order(self.b)])
        self.assertEqual(slow.resume(), "SOLD")
        self.assert_accepted([self.order(self.b, sku="sku-2")])

    def test_a_restock_counts_once_and_cannot_share_an_id_with_a_sale(self):
        self.deploy()
        sold_out = self.order(self.a, 150)
        self.assertEqual(sold_out.reply(), "SOLD_OUT")
        restock = self.order(self.a, 60, method="restock")
        self.assert_accepted([restock, self.repeat(restock, self.b)])
        self.assertEqual(self.repeat(sold_out, self.b).reply(), "SOLD_OUT")
        for call, method in (restock, "sell"), (sold_out, "restock"):
            reply = self.order(self.b, call.quantity, call.request_id, method=method).reply()
            self.assertIn("Another order has this request ID", reply)
        self.assertIn("overflow", self.order(self.a, 2**31 - 1, method="restock").reply())
        self.assert_accepted([self.order(self.a, 150)])
        self.assertEqual(self.stock(), 10)

    def test_a_cut_off_follower(self):
        self.install()
        followers = self.ensemble.in_mode("follower")
        self.a = self.start_service(followers)
        [follower] = [member for member in followers if member.serves(self.a.first_session)]
        self.b = self.start_service([member for member in self.ensemble.members if member is not follower])
        holder, a_waiters, b_waiters = self.hold_with_waiters("before-write")
        with follower.cut_off():
            wait_until(lambda: len(self.queue()) <= len(b_waiters), "A's session to expire")
            self.assertNotIn("state SUSPENDED", self.a.reports(), "A should have lost the lock without a warning")
            self.assert_accepted(b_waiters)
            reply = holder.resume()
            self.assert_stock()
            self.assertIn("Write rejected", reply)
            wait_until(self.a.new_sessions, "A to move to the other follower")
            self.assert_recovers([holder, *a_waiters])
        self.assert_recovers()

    def test_repeated_requests(self):
        self.deploy()
        self.repeat_requests()

    def test_selling_out_and_repeating_every_order(self):
        self.deploy()
        calls = [self.order(service, quantity=3) for service in 20 * [self.a, self.b]]
        replies = [call.reply() for call in calls]
        self.assertCountEqual(replies, 33 * ["SOLD"] + 7 * ["SOLD_OUT"])
        repeats = [self.repeat(call, self.b) for call in calls]
        self.assertEqual([call.reply() for call in repeats], replies)
        self.assert_accepted([self.order(self.a)])
        self.assert_stock()
        self.assertEqual(self.stock(), 0)

    def test_orders_that_time_out_or_are_invalid_change_nothing(self):
        self.deploy()
        holder = self.hold(self.a, "before-write")
        for service in self.a, self.b:
            self.assertIn("The lock is busy", self.order(service, wait_ms=100).reply())
        self.wait_for_queue(1)
        self.assertEqual(holder.resume(), "SOLD")
        self.assertIn("Another order has this request ID", self.order(self.b, 5, holder.request_id).reply())
        self.assert_accepted([self.order(self.b, 5, holder.request_id.upper())])
        self.assertIn("unknown SKU", self.order(self.a, sku="SKU-1").reply())
        for invalid in {"quantity": 0}, {"quantity": -1}, {"sku": "sku-1/a"}, {"request_id": 65 * "x"}:
            self.assertIn("Invalid order", self.order(self.a, **invalid).reply())
        self.assert_recovers()

    def test_the_manuals_commands_sell_and_restock_once(self):
        self.sql(self.schema)
        blocks = re.findall(r"```sh\n(.*?)```", (ROOT / "docs" / "examples.md").read_text("utf-8"), re.S)
        [sale, restock] = [block for block in blocks if STOCK_SERVICE.name in block]
        environment = {**self.service_environment, "JDBC_URL": self.jdbc_url,
                       "LOCKSTEP_CONNECT": connect_string(self.ensemble.members)}
        for commands, expected in ((sale, ("SOLD\n", 70)),
                                   (sale + 2 * restock, ("SOLD\nRESTOCKED\nRESTOCKED\n", 120))):
            output = subprocess.check_output(["bash", "-ec", commands], cwd=ROOT, env=environment, text=True,
                                             timeout=3 * TIMEOUT)
            self.assertEqual((output, self.stock()), expected)


class Load(Deployment):
    """200 threads share one service and one SKU."""

    def test_sales_and_restocks_need_few_requests_and_leave_no_mutex_behind(self):
        requests_before = self.ensemble.requests_received()
        calls = self.start_busy_server()
        calls += self.sales_and_restocks(2 * BUSY_SERVER.threads)
        calls[0].resume()
        self.assert_accepted(calls)
        self.assert_few_requests(requests_before, len(calls))
        self.assert_stock()
        objects = self.a.live_objects()
        self.assertRegex(objects, r"(?m) StockService$")
        self.assertEqual(re.findall(r".*FencedMutex.*", objects), [])

    def test_no_restock_by_a_plain_update_is_lost(self):
        calls = self.start_busy_server()
        calls += self.sales_and_restocks(2 * BUSY_SERVER.threads)
        calls[0].resume()
        updates = 0
        while updates < 100 and len(self.a.reports("lockstep: reply ")) < len(calls):
            self.restock_by_update(5)
            updates += 1
        failed = [call for call in calls if call.reply() != call.success]
        print(f"{len(calls)} calls, {updates} plain updates, {len(failed)} calls rejected", flush=True)
        self.assert_stock()
        self.assertTrue(0 < len(failed) <= updates, "each update can fail one call, and some must")
        for call in failed:
            self.assertIn("Write rejected", call.reply())
        self.assert_accepted([self.repeat(call, self.a) for call in failed])
        self.assert_stock()


class Mutations(Deployment):
    """Without any one safeguard, a scenario that passes in Faults must fail, and for the expected reason."""

    def replaced(self, text, old, new):
        self.assertEqual(text.count(old), 1, old)
        return text.replace(old, new)

    def assert_fails(self, reason, scenario, *arguments):
        self.deploy()
        with self.assertRaisesRegex(AssertionError, reason):
            scenario(*arguments)

    def test_without_the_token_check(self):
        self.source = self.replaced(self.source, "write.setLong(4, token);", "write.setLong(4, Long.MAX_VALUE);")
        self.assert_fails(STALE_WRITE, self.write_during_next_holders_work)

    def test_without_the_value_check(self):
        self.source = self.replaced(self.source, "token <= ? AND value = ?", "token <= ?")
        self.source = self.replaced(self.source, "write.setInt(5, oldValue);", "")
        self.assert_fails(WRONG_STOCK, self.update_during_the_work)

    def test_without_the_token_base(self):
        self.source = self.replaced(self.source, "base + node.getCzxid()", "node.getCzxid()")
        self.assert_fails("Claim rejected", self.use_tokens_of_an_earlier_ensemble)

    def test_without_a_mutex_per_call(self):
        self.source = self.source.replace("new FencedMutex(order.sku())",
                                          "shared.computeIfAbsent(order.sku(), FencedMutex::new)")
        self.source = self.replaced(self.source, "private final DataSource primary;", """
            private final DataSource primary;
            private final java.util.Map<String, FencedMutex> shared = new java.util.concurrent.ConcurrentHashMap<>();
            """)
        calls = self.start_busy_server()
        requests_before = self.ensemble.requests_received()
        calls[0].resume()
        wait_until(lambda: len(self.a.reports("lockstep: reply ")) >= 20, "the first calls")
        with self.assertRaisesRegex(AssertionError, WAKE_UP_STORM):
            self.assert_few_requests(requests_before, len(self.a.reports("lockstep: reply ")))

    def test_without_the_claim(self):
        self.source = self.replaced(self.source, "claim.executeUpdate() != 1", "false")
        self.assert_fails(STALE_WRITE, self.write_during_next_holders_work)

    def test_without_the_writes_row_count(self):
        self.source = self.replaced(self.source, "write.executeUpdate() != 1", "write.executeUpdate() < 0")
        self.assert_fails(WRONG_STOCK, self.pause_holder, "before-write")

    def test_without_the_request_id(self):
        self.source = self.replaced(self.source, "insert.executeUpdate();", "")
        self.assert_fails(WRONG_STOCK, self.repeat_requests)

    def test_without_the_request_ids_primary_key(self):
        self.schema = self.replaced(self.schema, "request_id VARCHAR(64) PRIMARY KEY", "request_id VARCHAR(64)")
        self.assert_fails(WRONG_STOCK, self.repeat_requests)

    def test_without_the_64_bit_column(self):
        self.schema = self.replaced(self.schema, "BIGINT", "INTEGER")
        self.assert_fails("(?i)out of range", self.repeat_requests)


class Compiles(unittest.TestCase):
    def test_the_service_and_its_driver_compile(self):
        compile_service(STOCK_SERVICE, self.enterContext(tempfile.TemporaryDirectory()))


class PostgreSql(Faults, PostgreSqlTest):
    SCHEMA = "stock_postgresql.sql"


class PostgreSqlMutations(Mutations, PostgreSqlTest):
    SCHEMA = PostgreSql.SCHEMA


class PostgreSqlLoad(Load, PostgreSqlTest):
    SCHEMA = PostgreSql.SCHEMA


class MariaDb(Faults, MariaDbTest):
    SCHEMA = "stock_mysql.sql"

    def test_a_driver_that_counts_only_changed_rows(self):
        self.jdbc_url += "?useAffectedRows=true"
        self.deploy()
        self.assertEqual(self.order(self.a, START + 1).reply(), "SOLD_OUT")
        self.update_during_the_work()


class MariaDbLoad(Load, MariaDbTest):
    SCHEMA = MariaDb.SCHEMA


class MariaDbMutations(Mutations, MariaDbTest):
    SCHEMA = MariaDb.SCHEMA

    def test_without_the_64_bit_column_or_strict_mode(self):
        self.sql("SET GLOBAL sql_mode = ''")
        self.jdbc_url += "?jdbcCompliantTruncation=false"  # Otherwise the driver turns strict mode on.
        self.schema = self.replaced(self.schema, "BIGINT", "INTEGER")
        self.assert_fails(STALE_WRITE, self.write_during_next_holders_work)


if __name__ == "__main__":
    unittest.main()
