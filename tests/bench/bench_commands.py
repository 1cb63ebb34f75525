"""CPU time of each command that needs no server or window, on an ordinary input and on one ten times as large."""

import argparse
import json
import os
import resource
import statistics
import subprocess
import tempfile
from pathlib import Path
from typing import NamedTuple

ROOT = Path(__file__).resolve().parents[2]
SAVED = ROOT / "tests/compat/saved-28441a8c"
SCALES = (1, 10)
REPEATS_MAX = 5
REPEAT_SECONDS = 0.5  # A command is repeated until it has taken this long.

# The ordinary inputs.
ROUNDS = 50
CLIENTS = 30  # Ten times as many also wait ten times as long, so their run has far more than ten times the heartbeats.
LESSONS = 5
STUDENTS = 60
VOTERS = 100
QUESTIONS = 10
STATES = 20_000
RECORDED_SECONDS = 2


class Case(NamedTuple):
    command: str
    input: str = ""  # the ordinary one; empty if there is no larger one
    exit_code: int = 0


LONG = f"5 clients, {ROUNDS} rounds"
CROWD = f"{CLIENTS} clients"
SOME_LESSONS = f"{LESSONS} lessons"
PLAN = "A 45-minute plan"
CASES = (
    Case("--version"),
    Case("list"),
    Case("play L18"),
    Case("play long.json", LONG),
    Case("play long.json --brief", LONG),
    Case("play long.json --format json", LONG),
    Case("play long.json --format mermaid", LONG),
    Case("play long.json --format shiviz", LONG),
    Case("play long.json --format csv", LONG),
    Case("play long.jsonl --brief", f"A trace of {LONG}"),
    Case("play crowd.json --brief", CROWD),
    Case("play crowd.json --format json", CROWD),
    Case("play crowd.json --format mermaid", CROWD),
    Case("play crowd.json --format shiviz", CROWD),
    Case("play crowd.json --format csv", CROWD),
    Case("check long.json", LONG),
    Case("check crowd.json", CROWD),
    Case("check lessons", SOME_LESSONS),
    Case("check plan.json", PLAN),
    Case("check"),
    Case("explore search.json --states-max {states}", f"{STATES:,} states", exit_code=1),
    Case("compare live.jsonl"),
    Case("draft long.json --out {out}.json", LONG),
    Case("draft crowd.json --out {out}.json", CROWD),
    Case("draw L18 --out {out}.png"),
    Case("draw long.json --out {out}.png", LONG),
    Case("draw crowd.json --out {out}.svg", CROWD),
    Case("draw L18 --storyboard --out {out}"),
    Case("draw long.json --storyboard --out {out}", LONG),
    Case("draw lessons --handout --out {out}.pdf", SOME_LESSONS),
    Case("draw plan.json --slides --out {out}.pdf", PLAN),
    Case("record L18 --from 8.5s --to 8.6s --out {out}.gif"),
    Case("record long.json --to {seconds}s --out {out}.gif", f"{RECORDED_SECONDS} s of a run"),
    Case("record long.json --out {out}.gif", LONG),
    Case("book --out {out}"),
    Case("cards"),
    Case("checkpoint 6 --answers"),
    Case("progress --import progress.json"),
    Case("progress"),
    Case("lecture plan.json", PLAN),
    Case("lecture plan.json --out {out}.html", PLAN),
    Case("assignment {lessons} --title Week", SOME_LESSONS),
    Case("gradebook assignment.json hand-ins --out -", f"{STUDENTS} students"),
    Case("votes votes.jsonl", f"{VOTERS} voters, {QUESTIONS} questions"),
)


def read_json(path: Path) -> dict:
    return json.loads(path.read_text(encoding="utf-8"))


def children_seconds() -> float:
    usage = resource.getrusage(resource.RUSAGE_CHILDREN)
    return usage.ru_utime + usage.ru_stime


class Inputs:
    """A home folder with every input at one scale."""

    def __init__(self, folder: Path, scale: int):
        self.folder = folder
        self.scale = scale
        self.runs = 0
        self.write_scenarios()
        self.write_lessons()
        self.write_plan()
        self.write_hand_ins()
        self.write_votes()
        self.copy(SAVED / "learner/progress.json", "progress.json")
        self.copy(ROOT / "tests/compare/late-connect-reply.jsonl", "live.jsonl")
        self.run(Case("play long.json --format json --out long.jsonl"))

    def write(self, name: str, *values: dict) -> None:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text("".join(json.dumps(value) + "\n" for value in values), encoding="utf-8")

    def copy(self, source: Path, name: str) -> None:
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(source.read_bytes())

    def write_scenarios(self) -> None:
        def scenario(clients: int, rounds: int, **members) -> dict:
            group = {"ids": {"prefix": "C", "count": clients, "start_every_ms": 10}, "options": {"rounds": rounds},
                     "job": {"work_ms": 200, "changes": [-1]}}
            return {"clients": [group], "resource": {"rule": "greater_or_equal", "initial": 100_000}, **members}

        paused_holder = {
            "steps": [{"at_line": {"client": "C2", "line": "write"}, "do": ["pause C2"]},
                      {"after_ms": 9000, "do": ["resume C2"]}],
            "claims": [{"id": "fenced", "when": "always", "at": "/facts/stale_writes_accepted", "is": 0}],
            "time_max_ms": 3_600_000}
        self.write("long.json", scenario(5, ROUNDS * self.scale, **paused_holder))
        self.write("crowd.json", scenario(CLIENTS * self.scale, 1, **paused_holder))
        self.write("search.json", scenario(4, 2, faults={"pause": 2}))

    def write_lessons(self) -> None:
        """The ordinary sample is spread evenly over the large one."""
        files = sorted(ROOT.glob("lessons/L*.json"))[:LESSONS * max(SCALES)][::max(SCALES) // self.scale]
        self.lessons = " ".join(file.name.partition("-")[0] for file in files)
        for file in files:
            self.copy(file, f"lessons/{file.name}")

    def write_plan(self) -> None:
        plan = read_json(ROOT / "lessons/lectures/lecture-45.json")
        del plan["assignment"]
        parts = [part for part in plan["parts"] if "homework" not in part] * self.scale
        self.write("plan.json", {**plan, "parts": parts, "minutes": sum(part["minutes"] for part in parts)})

    def write_hand_ins(self) -> None:
        self.copy(SAVED / "homework-90/assignment.json", "assignment.json")
        hand_in = read_json(SAVED / "homework-90/hand-ins/hand-in-Cy-Park-1003.json")
        del hand_in["items"]["checkpoint:06-fencing"]  # Each name draws another paper, which is scored as unanswered.
        for number in range(STUDENTS * self.scale):
            self.write(f"hand-ins/{number}.json", {**hand_in, "student": f"Student {number}"})

    def write_votes(self) -> None:
        lines: list[dict] = [{"lockstep_votes": 1}]
        for question in range(1, QUESTIONS * self.scale + 1):
            lines.append({"kind": "question", "question": question, "text": "Who?", "options": ["A", "B", "C"]})
            lines += ({"kind": "vote", "question": question, "round": 1, "participant": voter,
                       "name": f"Student {voter}", "option": voter % 3 + 1} for voter in range(1, VOTERS + 1))
        self.write("votes.jsonl", *lines)

    def run(self, case: Case) -> float:
        """Returns the CPU time in seconds."""
        self.runs += 1
        arguments = case.command.format(out=f"out-{self.runs}", lessons=self.lessons, states=STATES * self.scale,
                                        seconds=RECORDED_SECONDS * self.scale)
        environment = {"HOME": str(self.folder), "PATH": os.environ["PATH"], "LANG": "en_US.UTF-8"}
        binary = Path(os.environ["LOCKSTEP_BINARY"]).resolve()
        before = children_seconds()
        result = subprocess.run([binary, *arguments.split()], cwd=self.folder, env=environment,
                                stdout=subprocess.DEVNULL, stderr=subprocess.PIPE, encoding="utf-8")
        if result.returncode != case.exit_code:
            raise SystemExit(f"{arguments}: exit code {result.returncode}\n{result.stderr}")
        return children_seconds() - before

    def median_seconds(self, case: Case) -> float:
        times: list[float] = []
        while len(times) < REPEATS_MAX and sum(times) < REPEAT_SECONDS:
            times.append(self.run(case))
        return statistics.median(times)


def row_of(case: Case, ordinary: Inputs, large: Inputs) -> str:
    command = case.command.format(out="out", lessons="LESSONS", states="N", seconds="N")
    seconds = ordinary.median_seconds(case)
    if not case.input:
        return f"| `{command}` | | {seconds:.3f} | | |"
    large_seconds = large.median_seconds(case)
    return f"| `{command}` | {case.input} | {seconds:.3f} | {large_seconds:.3f} | {large_seconds / seconds:.1f}x |"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", metavar="TEXT", default="", help="time only the commands that contain this text")
    only = parser.parse_args().only
    with tempfile.TemporaryDirectory() as folder:
        ordinary, large = (Inputs(Path(folder, str(scale)), scale) for scale in SCALES)
        print("| Command | Ordinary input | CPU-s | Ten times as large | Ratio |\n| --- | --- | ---: | ---: | ---: |")
        for case in CASES:
            if only in case.command:
                print(row_of(case, ordinary, large), flush=True)


if __name__ == "__main__":
    main()
