"""Runs `lockstep grade` on correct, buggy and misbehaving programs. The expected verdicts follow docs/grade.md."""

import json
import os
import signal
import subprocess
import sys
import tempfile
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from pathlib import Path
from xml.etree import ElementTree

HERE = Path(__file__).resolve().parent
sys.path.append(str(HERE.parent / "support"))
import sampling  # noqa: E402
from course_files import quote  # noqa: E402

EXAMPLES = HERE.parents[1] / "recipes" / "examples"
GRADE = [os.path.abspath(os.environ["LOCKSTEP_BINARY"]), "grade", "--lang", "en"]
CASES = ["hand-off", "missing-parent", "vanished-predecessor", "middle-waiter-dies", "holder-dies", "lost-create-reply",
         "lost-delete", "waiter-reconnects", "waiter-expires", "paused-holder", "herd", "early-notification",
         "lost-read", "stale-release", "name-order", "lock-again", "busy-wait"]
SEARCH = ["search-delay", "search-loss", "search-expiry"]
CONTRACT = ["other-methods", "interrupt", "nested-lock"]
DEFAULT = [*CASES, "timed-try-lock", "wait-timeout", "two-threads", *CONTRACT, *SEARCH]
ALL_PASS = dict.fromkeys(DEFAULT, "pass")
FAIR = {**ALL_PASS, "other-methods": "skipped"}  # FairLock has only one lock method.
# For a correct lock without a timed method, and without a class that Lockstep can call.
UNTIMED = {**ALL_PASS, **dict.fromkeys(["timed-try-lock", *CONTRACT], "skipped")}
COMMAND = {**UNTIMED, "wait-timeout": "skipped", "two-threads": "skipped"}  # For one that runs without an adapter.
# For a correct program that locks only once and has no lock class.
ONE_SHOT = {**UNTIMED, "lock-again": "skipped", "two-threads": "skipped"}
NAIVE = {**ONE_SHOT, "missing-parent": "fail", "vanished-predecessor": "fail", "middle-waiter-dies": "fail",
         "lost-create-reply": "fail", "lost-delete": "warn", "waiter-expires": "fail", "paused-holder": "warn",
         "early-notification": "fail", "lost-read": "warn", "stale-release": "warn",
         "interrupt": "fail", "nested-lock": "pass", "search-delay": "fail", "search-loss": "fail",
         "search-expiry": "warn"}
CONNECT = "import os, sys, kazoo.client; zk = kazoo.client.KazooClient(os.environ['LOCKSTEP_CONNECT']); zk.start(60)\n"


def sample(options=""):
    return ["--", sys.executable, "-B", HERE / "sample_lock.py", *options.split()]


def variant(name):
    return ["--", sys.executable, "-B", HERE / "variant_locks.py", name]


def python(code):
    return ["--", sys.executable, "-c", code]


def only(*cases):
    return [word for case in cases for word in ("--case", case)]


def verdicts(report):
    return {case["id"]: case["result"] for case in report["cases"]}


def events_of(case):
    return [json.loads(line) for line in Path(case["trace"]).read_text().splitlines()[1:]]


def wait_until(condition):
    deadline = time.monotonic() + 180
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.05)


class GradeTest(unittest.TestCase):
    maxDiff = None

    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))

    def run_grade(self, *arguments, **variables):
        return subprocess.run([*GRADE, *arguments], cwd=self.folder, env={**os.environ, **variables},
                              capture_output=True, encoding="utf-8", timeout=850)

    def report(self, arguments, **variables):
        out = tempfile.mkdtemp(dir=self.folder)
        result = self.run_grade("--format", "json", "--out", out, *arguments, **variables)
        self.assertIn(result.returncode, (0, 1), result.stderr)
        report = json.loads(result.stdout)
        self.assertEqual(result.returncode, int("fail" in verdicts(report).values()))
        return report

    def reports(self, runs):
        """Runs several at once, because they mostly wait."""
        with ThreadPoolExecutor(8) as pool:
            return list(pool.map(self.report, runs))

    def expect_verdicts(self, table):
        for (arguments, expected), report in zip(table, self.reports(row[0] for row in table)):
            with self.subTest(arguments):
                self.assertEqual(verdicts(report), expected, json.dumps(report, indent=1))

    def expect_findings(self, table, reports):
        for (program, _, verdict, reason, kind), report in zip(table, reports, strict=True):
            with self.subTest(program):
                [case] = report["cases"]
                self.assertEqual(case["result"], verdict, case)
                self.assertRegex(case["why"], reason)
                # GivesUpWhenWoken checks the queue again and cleans up, so no known cause fits.
                self.assertTrue(case["fix"] or verdict == "warn" or program == "GivesUpWhenWoken", case)
                self.assertTrue(list((HERE.parents[1] / "lessons").glob(case["lesson"] + "-*.json")))
                events = events_of(case)
                self.assertEqual(events[-1]["cause"], case["event"])
                if kind:
                    self.assertEqual(events[case["event"]]["kind"], kind)
                subprocess.run([GRADE[0], "play", case["trace"]], stdout=subprocess.DEVNULL, check=True)


def bug_runs(table):
    return [only(case) + (variant if program[0].isupper() else sample)(program) for program, case, *_ in table]


class Verdicts(GradeTest):
    # The sample's options or a variant's name, the case, its verdict, a pattern in the reason, and the kind of the
    # deciding event.
    BUGS = [
        ("persistent", "holder-dies", "fail", "is not ephemeral", "session_expired"),
        ("ignore-exists", "vanished-predecessor", "fail", "which no longer exists", "arrived"),
        ("create-again", "lost-create-reply", "fail", "A left the orphaned node", "arrived"),
        ("delete-once", "lost-delete", "fail", "A left the orphaned node", None),
        ("no-listener", "waiter-reconnects", "fail", "B neither acquired.*waiting for nothing", None),
        ("same-token", "paused-holder", "fail", "token 7 is not greater than 7", "acquired"),
        ("never-wait", "hand-off", "fail", "B claimed the lock while A", "acquired"),
        ("parent-race", "missing-parent", "fail", "B exited", "failed"),
        ("no-recheck", "middle-waiter-dies", "fail", "C claimed the lock while A", "acquired"),
        ("single blind-delete", "lost-delete", "fail", "which belonged to C", "committed"),
        ("missing-means-first", "waiter-expires", "fail", "B claimed the lock while A", "acquired"),
        ("single", "herd", "warn", "woke 5 clients", "watch_fired"),
        ("LateLatch", "early-notification", "fail", "B was notified that .* had been deleted", None),
        ("WatchesOwnNode", "hand-off", "fail", "B kept waiting for a notification about its own node", None),
        ("DisconnectClaims", "waiter-reconnects", "fail", "B claimed the lock while A", "acquired"),
        ("ExitsOnError", "lost-create-reply", "warn", "instead of handling the fault", "failed"),
        ("ErrorClaims", "lost-read", "fail", "B claimed the lock while A", "acquired"),
        ("StaleUnlock", "stale-release", "fail", "A deleted .* which belonged to B", "committed"),
        ("SortByName", "name-order", "fail", "A claimed the lock while B", "acquired"),
        ("KeepsHeldFlag", "lock-again", "fail", "A claimed the lock while B", "acquired"),
        ("BusySpin", "busy-wait", "warn", r"B sent \d+ requests", None),
        ("TimeoutClaims", "long-hold", "fail", "B claimed the lock while A", "acquired"),
    ]

    def test_every_fifth_case_catches_its_bug_and_passes_without_it(self):
        bugs = self.BUGS[::5]
        cases = [bug[1] for bug in bugs]
        correct, *buggy = self.reports([only(*cases) + sample(), *bug_runs(bugs)])
        self.assertEqual(verdicts(correct), dict.fromkeys(cases, "pass"), correct)
        self.expect_findings(bugs, buggy)


class AllVerdicts(GradeTest):
    BUGS = Verdicts.BUGS

    def test_each_case_catches_its_bug_and_passes_without_it(self):
        correct, *buggy, polling = self.reports([
            sample(), *bug_runs(self.BUGS),
            only("hand-off", "vanished-predecessor") + sample("single poll own-path")])
        self.assertEqual(verdicts(correct), COMMAND, correct)
        self.assertIn("does not prove that the lock is correct", correct["notes"][-1])
        self.assertEqual(verdicts(polling), {"hand-off": "pass", "vanished-predecessor": "skipped"})
        self.assertNotIn('"danger":"dangerous"', Path(polling["cases"][0]["trace"]).read_text())
        self.assertEqual(list(verdicts(correct)), DEFAULT)
        self.assertEqual({bug[1] for bug in self.BUGS}, {*CASES, "long-hold"})
        self.expect_findings(self.BUGS, buggy)


class CorrectLocks(GradeTest):
    def test_a_slow_start_leaves_the_whole_time_for_locking(self):
        source = (EXAMPLES / "kazoo_lock.py").read_text().replace("    client.start(timeout=30)\n", """
    delay = 0 if os.path.exists("started") else 6
    open("started", "w").close()
    threading.Event().wait(delay)
    client.start(timeout=30)
    threading.Event().wait(delay)
""")
        self.expect_verdicts([(only("hand-off") + python(source), {"hand-off": "pass"})])
        self.assertTrue((self.folder / "started").exists())

    def test_unusual_but_correct_locks_pass(self):
        with ThreadPoolExecutor() as pool:
            semaphore = pool.submit(self.report, only("herd") + [HERE / "CuratorRecipe.java"], RECIPE="semaphore")
            own_path, try_lock = self.reports([only("hand-off", "missing-parent") + variant("OwnPath"),
                                               only("holder-dies") + variant("TryLock")])
        self.assertEqual(verdicts(semaphore.result()), {"herd": "pass"})
        self.assertEqual(verdicts(own_path), {"hand-off": "pass", "missing-parent": "pass"})
        self.assertEqual(verdicts(try_lock), {"holder-dies": "pass"})
        self.assertRegex(try_lock["cases"][0]["why"], "gave up after about [4-9] seconds")
        self.assertRegex(try_lock["notes"][1], "gave up after about [4-9] seconds")


class BadPrograms(GradeTest):
    def test_a_broken_program_gets_one_failure(self):
        send = ("import os, socket, sys; host, port = os.environ['LOCKSTEP_CONNECT'].split(':');"
                "link = socket.create_connection((host, port)); link.sendall({}); sys.stdin.read()")
        table = [
            (["--", "sleep", "900"], "never connected"),
            (python(CONNECT + "sys.stdin.read()"), 'did not print "lockstep: acquired"'),
            (["--", "yes", "a line of the log"], "printed more than 4 MB"),
            (python(send.format("b'GET / HTTP/1.0'")), "malformed"),
            (python(send.format("bytes(4000)")), "malformed"),
            (python(CONNECT + "print('lockstep: acquired 0x1f'); sys.stdin.read()"), "decimal integer"),
            (python(CONNECT + "while True: zk.create('/n', sequence=True)"), "too many"),
        ]
        for (_, reason), report in zip(table, self.reports(row[0] for row in table)):
            with self.subTest(reason):
                self.assertIn(reason, report["cases"][0]["why"])
                self.assertEqual(list(verdicts(report).values()), ["fail"] + ["skipped"] * (len(DEFAULT) - 1))

    def test_a_flood_ends_with_a_whole_line(self):
        line = "a line of the log" * 7
        report = self.report([*only("hand-off"), "--", "yes", line])
        self.assertEqual(set(report["cases"][0]["output"]), {line})

    def test_output_is_plain_text_and_children_are_stopped(self):
        script = r"setsid sleep 900 & echo $! > child; printf '\033[2J<b>&\377'"
        suite = ElementTree.fromstring(self.run_grade("--format", "junit", "--", "sh", "-c", script).stdout)
        self.assertEqual([suite.get(name) for name in ("tests", "failures", "skipped")], ["26", "1", "25"])
        self.assertIn(r"| \x1b[2J<b>&\xff", suite.findtext("testcase/failure"))
        self.assertIn("left child processes", suite.findtext("system-out"))
        self.assertFalse(Path("/proc", (self.folder / "child").read_text().strip()).exists())

    def test_nothing_outlives_an_interrupted_run(self):
        for number in (signal.SIGTERM, signal.SIGKILL):
            pids = self.folder / number.name
            script = f"setsid sleep 900 & echo $! $$ > part; mv part {number.name}; wait"
            with subprocess.Popen([*GRADE, "--", "sh", "-c", script], cwd=self.folder) as process:
                wait_until(pids.exists)
                process.send_signal(number)
            wait_until(lambda: not any(Path("/proc", pid).exists() for pid in pids.read_text().split()))


class UsageTest(GradeTest):
    def expect(self, code, text, *arguments, **variables):
        result = self.run_grade(*arguments, **variables)
        self.assertEqual(result.returncode, code, result.stderr)
        self.assertIn(text, result.stdout if code < 2 else result.stderr)


class Starters(UsageTest):
    def test_starters_run_and_are_never_overwritten(self):
        for language, name in (("java", "MyLock.java"), ("python", "my_lock.py")):
            self.expect(0, name, "--init", language)
            self.expect(1, "Begin here, in lock()", name)
            (self.folder / name).write_text("class (")
            self.expect(2, "already exists", "--init", language)
            self.expect(2, "class (", name)

    def test_an_unfinished_unlock_is_named(self):
        for language, name, unfinished, body in (
                ("java", "MyLock.java", 'throw new UnsupportedOperationException("lock() is not implemented");',
                 'while (zk.exists("/lock", false) != null) Thread.sleep(200); '
                 'zk.create("/lock", null, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL); return -1;'),
                ("python", "my_lock.py", 'raise NotImplementedError("lock() is not implemented")',
                 '[__import__("time").sleep(0.2) for _ in iter(lambda: self.zk.exists("/lock"), None)]; '
                 'self.zk.create("/lock", ephemeral=True)')):
            self.expect(0, name, "--init", language)
            source = (self.folder / name).read_text()
            (self.folder / name).write_text(source.replace(unfinished, body))
            line = source[:source.index("unlock() is not")].count("\n") + 1
            report = json.loads(self.run_grade(name, "--case", "hand-off", "--format", "json").stdout)
            self.assertIn("delete that node on release", report["cases"][0]["fix"], report)
            location = report["cases"][0]["locations"][0]
            self.assertEqual((location["kind"], location["frames"][0]["line"]), ("exception", line), report)


class Usage(UsageTest):
    def test_a_compile_error_names_the_jdk_and_a_full_width_character(self):
        self.expect(0, "MyLock.java", "--init", "java")
        source = (self.folder / "MyLock.java").read_text()
        (self.folder / "MyLock.java").write_text(source.replace('implemented");', 'implemented")；'), encoding="utf-8")
        self.assertRegex(self.run_grade("MyLock.java").stderr,
                         r"(?s)JDK \d+ was used.*MyLock.java:\d+: ； is a full-width .* ASCII character ;")
        chinese = subprocess.run([*GRADE[:-1], "zh", "MyLock.java"], cwd=self.folder, capture_output=True)
        self.assertIn("此处的 ； 是全角字符", chinese.stderr.decode())

    def test_missing_tools_name_their_package(self):
        self.expect(3, "apt-get install default-jdk-headless", EXAMPLES / "FairLock.java", JAVA_HOME=str(self.folder))
        (self.folder / "kazoo.py").write_text("raise ImportError")
        self.expect(3, "apt-get install python3-kazoo", EXAMPLES / "kazoo_lock.py", PYTHONPATH=str(self.folder))

    def test_bad_arguments(self):
        self.expect(2, "exactly one")
        self.expect(2, "exactly one", "A.java", "--", "true")
        self.expect(2, "hand-off", "--case", "handoff", "--", "true")
        self.expect(2, "cannot read", "Absent.java")
        self.expect(2, ".java or .py", "lesson.json")
        self.expect(2, "no such executable", "--", "./absent")
        self.assertEqual(list(self.folder.iterdir()), [])


class DriveTest(GradeTest):
    def drive(self, *steps):
        script = self.folder / "script.json"
        setup = [{"size": [1366, 768]}, {"language": "en"}, {"interactive": 1}]
        script.write_text(json.dumps({"version": 5, "steps": [*setup, *steps]}))
        result = subprocess.run(["xvfb-run", "-a", "-s", "-screen 0 1920x1200x24", GRADE[0], "drive", script],
                                cwd=self.folder,
                                env={**os.environ, "XDG_DATA_HOME": str(self.folder), "LOCKSTEP_NO_PAINT": "1"},
                                capture_output=True, encoding="utf-8", timeout=850)
        self.assertEqual(result.returncode, 0, result.stderr)


def shown(text):
    return {"wait_until": {"on_screen": text, "frames": 20000}}


class Window(DriveTest):
    def test_pick_run_open_the_failure_run_again_and_cancel(self):
        (self.folder / "no_lock.py").write_text(CONNECT + "print('lockstep: acquired'); sys.stdin.read()")
        self.drive(
            {"key": "s"}, {"click": "page/9"}, {"expect_disabled": "grade/run"},
            {"click": "grade/file/no_lock.py"}, {"key": "enter"},
            {"expect_on_screen": "Running case 1 of 26"}, shown("grade/trace/hand-off"),
            {"click": "grade/cancel"}, shown("grade/run*Run again"), {"expect_legible": True},
            {"click": "grade/trace/hand-off"},
            {"expect": {"at": "/clients/A/belief", "is": "holding"}},
            {"expect": {"at": "/clients/B/belief", "is": "holding"}},
            {"expect_on_screen": "B does not wait for its turn"}, {"expect_on_screen": "Usual fix: Create an"},
            {"expect_legible": True}, {"click": "page/back"}, {"click": "grade/lesson/hand-off"},
            {"expect_on_screen": quote("L03/title")},
            {"click": "page/9"}, {"click": "grade/run"}, {"expect_on_screen": "Running case 1 of 26"})


class CuratorWindow(DriveTest):
    def test_the_connect_screen_starts_curator_clients(self):
        self.drive(
            {"open": str(HERE.parents[1] / "lessons" / "L26-curator-mutex.json")},
            {"click": "top/world"}, {"click": "connect/curator"}, {"expect_legible": True}, {"key": "enter"},
            shown("live/behind"), {"expect_on_screen": "live/servers*Curator"},
            {"click": "live/latest"}, shown("live/finished"), {"expect": {"at": "/facts/grants", "is": 3}})


class Matrix(GradeTest):
    def test_examples_and_legal_variations(self):
        polling = {**COMMAND, "vanished-predecessor": "skipped", "herd": "skipped", "early-notification": "skipped",
                   "busy-wait": "warn"}
        self.expect_verdicts(sampling.sample([
            ([EXAMPLES / "FairLock.java"], FAIR),
            ([EXAMPLES / "CuratorLock.java"], ALL_PASS),
            ([EXAMPLES / "kazoo_lock.py"], ONE_SHOT),
            ([EXAMPLES / "SingleNodeLock.java"],
             {**UNTIMED, "herd": "warn", "interrupt": "pass", "nested-lock": "pass"}),
            ([EXAMPLES / "NaiveLock.java"], NAIVE),
            (sample("single poll own-path"), polling),
            (sample("poll spin"), polling),
        ], 3))

    def test_correct_variants(self):
        self.expect_verdicts([(only("all") + variant(name), {**COMMAND, "long-hold": "pass"})
                              for name in sampling.sample(("Correct", "OwnPath"), 1)])
        # Its timeout runs in real time, so a busy machine can make it give up before a case is complete.
        self.assertLessEqual(set(verdicts(self.report(only("all") + variant("TryLock"))).values()), {"pass", "skipped"})

    def test_curator_recipes(self):
        for recipe in sampling.sample(("mutex", "semaphore", "write-lock", "latch"), 1):
            with self.subTest(recipe):
                report = self.report([HERE / "CuratorRecipe.java"], RECIPE=recipe)
                expected = {**(ONE_SHOT if recipe == "latch" else UNTIMED), "paused-holder": "warn",
                            "two-threads": "skipped"}  # The program has no lock class.
                self.assertEqual(verdicts(report), expected, json.dumps(report, indent=1))

    def test_giving_up_is_not_always_a_clean_timeout(self):
        table = [
            ("TimeoutLeavesNode", "long-hold", "fail", "B left the orphaned node", None),
            ("GivesUpWhenWoken", "middle-waiter-dies", "fail", "C gave up", None),
            ("SingleUse", "lock-again", "warn", "can be used only once", None),
        ]
        self.expect_findings(table, self.reports(bug_runs(table)))


class Repeats(GradeTest):
    def test_verdicts_do_not_depend_on_load(self):
        """Every other repeat runs while all cores are busy. GRADE_REPEATS overrides their number."""
        locks = sampling.sample([([EXAMPLES / "FairLock.java"], FAIR), ([EXAMPLES / "NaiveLock.java"], NAIVE)], 1)
        bugs = sampling.sample(Verdicts.BUGS, 6)
        for repeat in range(1, 1 + int(os.environ.get("GRADE_REPEATS", 20 if sampling.SOAK else 1))):
            busy_cores = repeat % 2 * len(os.sched_getaffinity(0))
            with ExitStack() as stack:
                for _ in range(busy_cores):
                    stack.callback(stack.enter_context(subprocess.Popen(["yes"], stdout=subprocess.DEVNULL)).kill)
                self.expect_verdicts(locks)
                self.expect_findings(bugs, self.reports(bug_runs(bugs)))


if __name__ == "__main__":
    unittest.main()
