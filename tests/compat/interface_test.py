"""Checks that the program still has everything listed in interface/PART.txt.

    interface_test.py PART [--record]

Each part observes one interface and yields one line per fact. Additions pass; removals and changes fail.
"""

import argparse
import csv
import json
import re
import shutil
import signal
import sys
from http.client import HTTPConnection
from urllib.parse import urlsplit
from xml.etree import ElementTree

from program import (HERE, SAVED, SAVED_19706C9A, SAVED_AA98F138, TIMEOUT_SECONDS, Program, free_port, json_lines,
                     read_json, wait_for)

COMMANDS = """list play check explore grade draft compare draw record progress cards watch join servers open present
drive checkpoint book votes lecture assignment gradebook generate doctor"""
INVOCATIONS = """\
--version
--no-such-option
no-such-command
--lang en play lesson.json
play
play missing.json
play progress.json
play lesson.json --variant no-check --seed 3 --tick 100 --backend sim --format text --out run.txt --lang zh
play lesson.json --variant missing
play lesson.json --format mermaid --from 8.5s --to end
play lesson.json --format shiviz
play lesson.json --format csv --every 1000
play lesson.json --servers 1
play trace.jsonl --seed 3
check lesson.json draft.json --lang zh
check false-claim.json
explore one-client.json --memory-max 64 --threads 2 --links full
explore one-client.json --states-max 1
explore draft.json --out counterexample.jsonl
draft counterexample.jsonl --out M02.json
compare trace.jsonl
compare wrong-token.jsonl
draw lesson.json --at 8.9s --variant no-check --client A --size 800x600 --font 14 --theme print --out a.png
draw trace.jsonl --at 20 --out a.svg
draw lesson.json --handout --answers --out a.pdf
draw lesson.json --out a.bmp
record lesson.json --from 8.5s --to 8.51s --speed 4 --fps 2 --size 640x480 --out a.gif
progress
progress --reset
cards --format anki --out cards.txt
cards --format markdown
watch
join
servers --count 6
lesson.json --safe
open lesson.json --theme light --font 20 --size 1280x800
present lesson.json trace.jsonl --notes --loop
drive drive.json
drive lesson.json
list
list --ids --lang zh
play L18 --variant no-check --brief
play L99
play lesson.json --auth-file missing.txt
check L18 --backend sim
check L18 --jobs 17
check scenario.json
explore L18 --variant no-check --states-max 1
draw L18 --out b.svg
L18
open C01
open D09"""
GRADE_INVOCATIONS = """\
grade
grade --init java
grade --init python --out starter
grade --init ruby
grade missing.py
grade --case missing -- true
grade --chapter 7 -- true
grade --jobs 0 -- true
grade --batch missing"""
TEACHING_INVOCATIONS = """\
checkpoint
checkpoint 6
checkpoint 06-fencing --seed 7 --answers --lang zh
checkpoint fencing --format json
checkpoint 11
play checkpoint:06-fencing/7/1/answer --brief
present checkpoint:6 --seed 7
present checkpoint:11
play R03 --brief
assignment L18
assignment R03 --title Week --out week.json
assignment L18 --title Other --out week.json
assignment L99 --title Week
assignment lecture-45 --out week1.json
assignment lecture-90 --out week2.json
open assignment.json
check assignment.json lecture.json
gradebook assignment.json hand-ins --out marks.csv
gradebook assignment.json missing
gradebook lesson.json hand-ins
lecture
lecture lecture.json --out notes.html
lecture lecture-90 --lang zh
lecture missing
present lecture-45 --notes
draw lecture.json --handout --answer-sheet --out a.pdf
record routed-lesson.json --route --speed 16 --fps 1 --size 640x480 --out a.gif
book
book --out book --app C:/app
generate man
generate bash
generate ruby
progress --import progress-learner.json
progress --import lesson.json
progress --reset --export -"""
PUBLISHING_INVOCATIONS = """\
draw L18 --at step:update-lost --variant no-check --out a.svg
draw L18 --at step:missing --out a.svg
draw L18 --storyboard --handout --out board
draw L18 --storyboard --at 3 --out board
assignment L19 --title Week --out week.json --site https://example.org/lockstep.html
assignment L19 --title Week --site https://example.org/lockstep.html
assignment L19 --title Week --out week.json --site nowhere
present seminar.json --fresh --site https://example.org/lockstep.html
present seminar.json --site nowhere
play checkpoint:06-fencing@0.2.0/7/1/answer --brief
gradebook week5.json hand-ins.zip --out marks.csv
doctor --no-such-option"""


def members(label, value):
    """Yields the path and type of every member of a JSON value."""
    if isinstance(value, dict):
        for key, member in value.items():
            yield from members(f"{label}/{key}", member)
    elif isinstance(value, list):
        yield f"{label}: list"
        for element in value:
            yield from members(f"{label}/*", element)
    else:
        yield f"{label}: {'null' if value is None else type(value).__name__}"


def columns(label, text):
    header = next(csv.reader(text.removeprefix("\ufeff").splitlines()))
    yield from (f"{label} column {index:02}: {name}" for index, name in enumerate(header))


def exit_codes_of(program, invocations):
    for arguments in invocations.splitlines():
        yield f"{arguments}: {program.run(arguments).returncode}"


def options(program):
    for command in ["", *COMMANDS.split()]:
        text = program.output(f"{command} --help")
        for option, value in re.findall(r"^ +(?:-\w, *)?(--[\w-]+)( \S+)?", text, re.MULTILINE):
            for choice in value.strip().split("|") if "|" in value else ["VALUE" if value else ""]:
                yield f"{command} {option} {choice}".strip()
    for step in re.findall(r'^ *\{"(\w+)":', program.output("drive --help"), re.MULTILINE):
        yield f"drive step {step}"


def exit_codes(program):
    """There is no display here, so commands that open a window report a missing environment."""
    lesson = read_json(program.home / "lesson.json")
    lesson["claims"][0]["min"] = 99
    (program.home / "false-claim.json").write_text(json.dumps(lesson))
    live = json_lines(program.output("play live.jsonl --format json"))
    [event for event in live[1:] if event["kind"] == "acquired"][1]["data"]["token"] += 1000
    (program.home / "wrong-token.jsonl").write_text("".join(json.dumps(line) + "\n" for line in live))
    scenario = json.dumps({"clients": [{"id": "A"}]})
    (program.home / "one-client.json").write_text(scenario)
    (program.home / "drive.json").write_text(json.dumps({"version": 5, "steps": [{"open": "lesson.json"}]}))
    yield from exit_codes_of(program, INVOCATIONS)
    yield f"play -: {program.run('play -', stdin=scenario).returncode}"


def schema_names(label, schema):
    if isinstance(schema, list):
        for element in schema:
            yield from schema_names(label, element)
    elif isinstance(schema, dict):
        yield from (f"{label} = {value}" for value in schema.get("enum", []))
        for keyword, value in schema.items():
            if keyword not in ("properties", "definitions"):
                yield from schema_names(label, value)
                continue
            for name, member in value.items():
                yield f"{label}/{name}"
                yield from schema_names(f"{label}/{name}", member)


def formats(program):
    verdict = json.loads(program.output("explore draft.json --format json", code=1))
    yield from members("explore ", verdict)
    yield from (f"explore property {item['name']}: {item['kind']}" for item in verdict["properties"])
    yield from members("progress ", json.loads(program.output("progress --export -")))
    header, *events = json_lines(program.output("play lesson.json --format json"))
    yield from members("trace header ", header)
    for event in events:
        yield from (f"trace event /{key}" for key in event)
        yield from members(f"trace event {event['kind']} ", event.get("data", {}))
    yield from columns("csv", program.output("play trace.jsonl --format csv"))
    for path in program.data.glob("assets/**/*.schema.json"):
        yield from schema_names(f"{path.stem} ", read_json(path))


def teaching(program):
    """Checkpoints, homework, lectures and code reviews. There is no display here."""
    yield from exit_codes_of(program, TEACHING_INVOCATIONS)
    checkpoint = json.loads(program.output("checkpoint 6 --seed 7 --answers --format json"))
    yield from members("checkpoint ", checkpoint)
    for question in checkpoint["questions"]:
        yield f"checkpoint question {question['run']}"  # A seed draws other questions when a chapter gains some.
    assignment = json.loads(program.output("assignment L18 C04 checkpoint:6 lesson.json --title Week"))
    yield f"assignment /id = {assignment['id']}"  # Hand-ins name their assignment by this id.
    yield from (line for line in members("assignment ", assignment) if not re.search("/(own_lesson|content)/", line))
    yield from (f"assignment item {kind}" for item in assignment["items"] for kind in item)
    program.output("gradebook assignment.json hand-ins")
    yield from columns("gradebook", (program.home / "gradebook-2.csv").read_text(encoding="utf-8"))


def publishing(program):
    """Storyboards, homework links and assignments that contain their lessons. There is no display here."""
    shutil.make_archive(program.home / "hand-ins", "zip", program.home / "hand-ins")
    yield from exit_codes_of(program, PUBLISHING_INVOCATIONS)
    yield program.output("assignment L19 --title Week --out week.json --site https://example.org/lockstep.html").strip()
    program.output("draw L18 --storyboard --size 640x480 --out board")
    board = read_json(program.home / "board/storyboard.json")
    yield from members("storyboard ", board)
    for stop in board["stops"]:
        assert (program.home / "board" / stop["image"]).is_file(), stop["image"]
        yield from (f"storyboard {key} = {stop[key]}" for key in ("id", "turn"))
    released = json.loads(program.output("checkpoint 6 --edition 0.2.0 --seed 7 --answers --format json"))
    yield from (f"released {one['run']}: {one['id']} {one['answer']}" for one in released["questions"])
    assignment = json.loads(program.output("assignment L19 C04 checkpoint:6 --title Week"))
    yield from (f"assignment /content/{name}" for name in assignment["content"])
    program.output("progress --import candidate/progress.json")
    progress = json.loads(program.output("progress --export -"))
    yield from members("progress /lessons/L01", progress["lessons"]["L01"])
    for name in ("checkpoints", "drills", "mock_interviews"):
        yield from members(f"progress /{name}", progress[name])


def course_ids(program):
    for path in (program.data / "lessons").rglob("*.json"):
        name, content = path.relative_to(program.data / "lessons"), read_json(path)
        yield f"{name} {content.get('id', '')}".strip()
        for kind in ("variants", "claims", "faults", "remedies"):
            yield from (f"{name} {kind} {item['id']}" for item in content.get(kind, []) if "id" in item)
        yield from (f"card {card['id']}" for card in content.get("cards", []))
    yield from (f"list {name}" for name in program.output("list --ids").split())
    yield from (f"chapter {path.name}" for path in program.data.glob("lessons/chapters/*.??.md"))


def grade(program):
    yield from exit_codes_of(program, GRADE_INVOCATIONS)
    shutil.copy(HERE.parent / "grade/sample_lock.py", program.home)
    cases, lock = "--case hand-off --case middle-waiter-dies", f"{sys.executable} sample_lock.py no-recheck"
    report = json.loads(program.output(f"grade {cases} --format json -- {lock}", code=1))
    yield from members("report ", report)
    yield from (f"{case['id']}: {case['result']} {case['trace']}" for case in report["cases"])
    # A program that exits at once fails the first case, and the others are listed as skipped.
    for case in json.loads(program.output("grade --format json --out traces -- false", code=1))["cases"]:
        yield from members("report /cases/*", case)
        yield f"case {case['id']}: lesson {case['lesson']}, {case['result']}"
    for element in ElementTree.fromstring(program.output("grade --case herd --format junit -- false", code=1)).iter():
        yield f"junit {element.tag}"
        yield from (f"junit {element.tag} {name}" for name in element.attrib)


def grade_class(program):
    """Grades a class of one saved lock and one syntax error, and a stage of the exercise."""
    (program.home / "class").mkdir()
    shutil.copy(HERE.parent / "grade/adapt/queue_lock.py", program.home / "class/faulty.py")
    (program.home / "class/broken.py").write_text("class (")
    yield from exit_codes_of(program, "grade --batch class --case middle-waiter-dies --format gradescope --out out")
    out = program.home / "out"
    yield from columns("scores.csv", (out / "scores.csv").read_text(encoding="utf-8"))
    for path in out.glob("reports/*/*"):
        yield f"file {path.relative_to(out)}"
        if path.name in ("report.json", "results.json"):
            yield from (line for line in members(f"{path.name} ", read_json(path)) if "/output/*" not in line)
    case, = read_json(out / "reports/faulty/report.json")["cases"]
    yield from (f"location kind {location['kind']}" for location in case["locations"])
    report = json.loads(program.output("grade --chapter 3 --format json -- false", code=1))
    yield from (f"chapter 3 case {case['id']}" for case in report["cases"])
    yield from members("progress /exercise", json.loads(program.output("progress --export -"))["exercise"])


def grade_search(program):
    """The search cases, every class of one file, and a submission that cannot be scored."""
    shutil.copy(HERE.parent / "grade/mutants.py", program.home)
    search = "grade mutants.py --class CreateErrorIsSuccess --case search-loss --format json"
    report = json.loads(program.output(search, code=1))
    yield from (line for line in members("report ", report) if not re.search(r"/(output|other_failures)/\*", line))
    shutil.copy(HERE.parent / "grade/adapt/queue_lock.py", program.home)
    yield from exit_codes_of(program, "grade queue_lock.py --class all --case hand-off --out all")
    yield from columns("--class all: scores.csv", (program.home / "all/scores.csv").read_text(encoding="utf-8"))
    (program.home / "class").mkdir()
    (program.home / "class/unscored.py").write_text(
        "import absent_library\n" + (program.home / "queue_lock.py").read_text(encoding="utf-8"), encoding="utf-8")
    yield from exit_codes_of(program, "grade --batch class --case hand-off --format gradescope --out out")
    yield from members("unscored results.json ", read_json(program.home / "out/reports/unscored/results.json"))
    yield from exit_codes_of(program, "grade --batch class --case hand-off --format junit --out xml")
    for element in ElementTree.parse(program.home / "xml/reports/unscored/report.xml").iter():
        yield f"unscored report.xml {element.tag}"


def doctor(program):
    yield f"doctor without a display: {program.run('doctor').returncode}"
    program.start_display()
    yield from exit_codes_of(program, "doctor --lang zh")


def watch(program):
    from kazoo.client import KazooClient

    server = program.start("servers --count 1")
    address = server.stdout.readline().strip()
    assert address.startswith("127.0.0.1:"), address
    clients = [KazooClient(address), KazooClient(address)]
    for client in clients:
        client.start(TIMEOUT_SECONDS)
        client.create("/locks/stock/lock-", b"owner", ephemeral=True, sequence=True, makepath=True)
    clients[1].get("/locks/stock/lock-0000000000", watch=lambda event: None)
    clients[0].create("/locks/jammed/lock-", sequence=True, makepath=True)
    clients[1].create("/locks/jammed/lock-", ephemeral=True, sequence=True)
    yield from members("search ", json.loads(program.output(f"watch {address} --once --format json")))
    report = program.output(f"watch {address} /locks/stock /locks/jammed --once --format json")
    yield from members("queue ", json.loads(report))
    yield from (f"queue {key} = {value}" for key, value in re.findall(r'"(state|id)": ?"([^"]+)"', report))
    for ending in (signal.SIGINT, signal.SIGTERM):
        watcher = program.start(f"watch {address} /locks/stock --format json")
        yield from (f"stream /{key}" for key in json.loads(watcher.stdout.readline()))
        watcher.send_signal(ending)
        yield f"watch after {ending.name}: {shell_exit_code(watcher)}"
        path = f"/locks/{ending.name}"
        (program.home / "hold.json").write_text(
            json.dumps({"lock_path": path, "clients": [{"id": "A", "job": {"work_ms": 60000}}]}))
        clients[0].create(path)
        player = program.start(f"play hold.json --backend live --connect {address}")
        wait_for("the scenario to join the queue", lambda: clients[0].get_children(path))
        player.send_signal(ending)
        yield f"play after {ending.name}: {shell_exit_code(player)}"
    for client, lock in zip(clients + clients[::-1], "abab"):  # Each holds one lock and waits for the other.
        client.create(f"/crossed/{lock}/lock-", ephemeral=True, sequence=True, makepath=True)
    report = program.output(f"watch {address} /crossed/a /crossed/b --once --format json")
    yield from members("queue /deadlocks", json.loads(report)["deadlocks"])
    for client in clients:
        client.stop()
    server.send_signal(signal.SIGINT)
    yield f"servers after SIGINT: {shell_exit_code(server)}"


def shell_exit_code(process):
    code = process.wait(TIMEOUT_SECONDS)
    return code if code >= 0 else 128 - code


class Phone:
    """Sends requests to the link that a class or a vote printed."""

    def __init__(self, host):
        self.link = urlsplit(host.stdout.readline().strip())

    def request(self, route, body=None):
        connection = HTTPConnection("127.0.0.1", self.link.port, timeout=TIMEOUT_SECONDS)
        connection.request("GET" if body is None else "POST", self.link.path + route, body and json.dumps(body))
        with connection.getresponse() as response:
            kind = response.headers.get_content_type()
            return response.status, kind, json.load(response) if kind == "application/json" else {}

    def observe(self, label, route, body=None):
        status, kind, reply = self.request(route, body)
        yield f"{label}: {status} {kind}"
        yield from members(f"{label} ", reply)
        if reply.get("problem", "").isidentifier():  # a code, not a sentence
            yield f"{label} /problem = {reply['problem']}"
        return reply


def classroom(program):
    port = free_port()
    phone = Phone(program.start(f"servers --web {port}"))
    assert phone.link.port == port, phone.link
    observe = phone.observe
    yield from observe("GET page", "")
    yield from observe("GET page (trailing slash)", "/")
    yield from observe("GET page (wrong link)", "0")
    key = (yield from observe("POST take", "/take", {"name": "A"}))["key"]
    yield from observe("POST take (same name)", "/take", {"name": "A"})
    yield from observe("POST take (no name)", "/take", {"name": ""})
    yield from observe("GET view (unknown key)", "/view?key=none")
    yield from observe("POST press (unknown key)", "/press", {"key": "none", "action": "q"})
    yield from observe("POST press (unknown action)", "/press", {"key": key, "action": "?"})
    yield from observe("POST vote (no question)", "/vote", {"key": key, "option": 0})
    yield from observe("POST vote (no option)", "/vote", {"key": key})
    view = f"/view?key={key}&lang=en&seen="
    for action, mood in (("q", "holds"), ("f", "frozen"), ("w", "holds"), ("r", "aside")):
        yield from observe(f"POST press {action}", "/press", {"key": key, "action": action})
        wait_for(f"mood {mood}", lambda: phone.request(view)[2]["mood"] == mood)
        yield from observe("GET view", view)
    yield from observe("POST press x", "/press", {"key": key, "action": "x"})


def voting(program):
    pause = [{"where": "presenter/vote"}, {"picture": "pause"}]
    forward = {"key": "right"}
    steps = [{"size": [1000, 600]}, {"vote": "log.jsonl"}, {"present": ["lesson.json"]}, forward, forward,
             {"click": "vote/open"}, *pause,
             {"click": "vote/close"}, {"expect_on_screen": "vote/again"}, {"expect_on_screen": "vote/bar/2*1"},
             forward, forward, forward, *pause, {"key": "shift+q"}, {"key": "shift+q"}, *pause]
    (program.home / "vote.json").write_text(json.dumps({"version": 5, "steps": program.with_pauses(steps)}))
    program.start_display()
    host = program.start("drive vote.json")
    program.callback(host.kill)  # A waiting script does not react to SIGTERM.
    phone = Phone(host)

    def go_on():
        program.end_pause()
        assert host.stdout.readline(), "the script failed"

    assert host.stdout.readline(), "the script failed"
    yield from phone.observe("GET page", "")
    key = (yield from phone.observe("POST take", "/take", {"name": "A"}))["key"]
    view = f"/view?key={key}&lang=en&seen="
    yield from phone.observe("POST take (same name)", "/take", {"name": "A"})
    yield from phone.observe("POST take (no name)", "/take", {"name": ""})
    yield from phone.observe("GET view (unknown key)", "/view?key=none")
    ballot = (yield from phone.observe("GET view (open)", view))["ballot"]
    vote = {"key": key, "round": ballot["round"], "option": 1}
    yield from phone.observe("POST vote (no round)", "/vote", {"key": key, "option": 1})
    yield from phone.observe("POST vote (unknown key)", "/vote", {**vote, "key": "none"})
    yield from phone.observe("POST vote (unknown option)", "/vote", {**vote, "option": 9})
    yield from phone.observe("POST vote", "/vote", vote)
    go_on()
    yield from phone.observe("POST vote (closed)", "/vote", vote)
    yield from phone.observe("GET view (revealed)", view)
    go_on()
    yield from phone.observe("GET view (ended)", view)
    for record in json_lines((program.home / "log.jsonl").read_text(encoding="utf-8")):
        yield from members(f"log {record.get('kind', 'header')} ", record)
    yield from columns("votes", program.output("votes log.jsonl"))
    yield from columns("votes --anonymous", program.output("votes log.jsonl --anonymous"))
    yield from exit_codes_of(program, "votes\nvotes lesson.json\nvotes log.jsonl --out log.jsonl")


def main():
    parts = {part.__name__: part for part in (options, exit_codes, formats, teaching, course_ids, grade, grade_class,
                                              watch, classroom, voting, publishing, grade_search, doctor)}
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("part", choices=parts)
    parser.add_argument("--record", action="store_true", help="add the new facts to the list")
    arguments = parser.parse_args()
    path = HERE / "interface" / f"{arguments.part}.txt"
    expected = set(path.read_text(encoding="utf-8").splitlines())
    saved = {"teaching": SAVED_AA98F138, "voting": SAVED_AA98F138, "publishing": SAVED_19706C9A}
    with Program(saved.get(arguments.part, SAVED)) as program:
        observed = set(parts[arguments.part](program))
    if expected - observed:
        print("Removed or changed:", *sorted(expected - observed), sep="\n  ")
        print("Added:", *sorted(observed - expected), sep="\n  ")
        return 1
    if arguments.record:
        path.write_text("".join(f"{line}\n" for line in sorted(observed)), encoding="utf-8")
    return 0


if __name__ == "__main__":
    sys.exit(main())
