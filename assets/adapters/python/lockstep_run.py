"""Runs a user's program, or speaks the line protocol for a lock class.

Arguments: the work folder, the project's folder and the file. For a class, they are followed by its name
(empty for a module's functions) and the steps of the plan that is described in app/grade/adapt/README.md.
"""

import ast
import contextlib
import copy
import os
import sys
import threading
import time
import traceback
from pathlib import Path
from typing import Any, Optional

from lockstep_probe import CONNECT, Probe, redirect_kazoo, refuse_other_connections, report_watcher_errors, say
from lockstep_source import PROJECT, Settings, load, run_module, search_path, text_of, use_copies
from lockstep_waits import shorten_waits


def await_command(*commands: str) -> str:
    """The first of them that arrives, or "" once the input has ended."""
    return next((line.strip() for line in sys.stdin if line.strip() in commands), "")


class Listener:
    """Stands for a callback, or for an object with callbacks, and does nothing."""

    def __call__(self, *arguments: Any, **keywords: Any) -> None:
        pass

    def __getattr__(self, name: str) -> "Listener":
        return self


class Runner:
    def __init__(self, steps: list[str], probe: Probe) -> None:
        self.steps = [step.split(" ") for step in steps]
        self.probe = probe
        self.lock: Any = None
        self.result: Any = None
        self.client: Any = None
        self.context: Any = None
        self.inside = False

    def serve(self, file: Path, class_name: str) -> None:
        if self.step("reusable"):
            say("can lock-again")
        if self.step("try"):
            say("can try-lock")
        if self.step("lock") and self.step("unlock")[1:2] != ["close"]:
            say("can nest")
        if self.other_method():
            say("can method")
        module = load(file, class_name or self.step("lock")[1])
        self.lock = getattr(module, class_name) if class_name else module
        for step in self.steps:
            if step[0] == "create":
                self.lock = self.call(step)
            elif step[0] == "call":
                self.call(step)
        while self.hold_once() and self.step("reusable") and await_command("lock"):
            pass

    def other_method(self) -> list[str]:
        """The step that LOCKSTEP_METHOD selects, if any."""
        others = [step for step in self.steps if step[0].startswith("other")]
        return others[int(os.environ["LOCKSTEP_METHOD"])] if "LOCKSTEP_METHOD" in os.environ else []

    def acquire(self, once: bool = False) -> bool:
        if other := self.other_method():
            self.context = self.lock if other[1] == "__enter__" else None
            self.result = self.call(other)
            if self.context is not None:
                return self.enter_body()
            return self.result is not False and (self.result is not None or other[0] == "other")
        timed = self.is_timed()
        step = self.step("try" if timed else "lock")
        self.result = self.call(step) if step else True
        if step[1:2] == ["__enter__"]:
            return self.enter_body()
        while "LOCKSTEP_REPEAT" in os.environ and not timed and not once and self.gave_up("checked"):
            if self.step("wait"):
                self.call(self.step("wait"))
            else:
                time.sleep(0.2)
            self.result = self.call(step)
        self.context = self.result if self.step("context") else None
        if self.context:
            self.result = self.context.__enter__()
            return self.enter_body()
        return not self.gave_up("try-checked" if timed else "checked")

    def enter_body(self) -> bool:
        """`with` runs its body whatever __enter__ has returned."""
        if self.result is False:
            say("note entered-false")
        return True

    def is_timed(self) -> bool:
        return bool(self.step("try")) and "LOCKSTEP_TRY_MS" in os.environ

    def release(self) -> None:
        self.inside = False
        if self.context:
            self.context.__exit__(None, None, None)
        else:
            self.call(self.step("unlock"))

    def hold_once(self) -> bool:
        if not self.acquire():
            if not self.other_method() and not self.is_timed():
                say("note declined")
            say("gave-up")
            return False
        token = self.token()
        self.inside = True
        second = threading.Thread(target=self.lock_in_second_thread, name="second", daemon=True)
        if "LOCKSTEP_THREADS" in os.environ and self.step("reusable"):
            say("note threads")
            second.start()
        say("acquired" + token)
        command = await_command("release", "nest")
        if command == "nest":
            self.lock_twice_and_unlock_once()
            command = await_command("release")
        if not command:
            return False
        self.release()
        if second.is_alive():
            second.join()
        say("released")
        return True

    def lock_twice_and_unlock_once(self) -> None:
        """The lock may refuse, by blocking, returning False or raising."""
        inner = copy.copy(self)
        try:
            holds_twice = inner.acquire(once=True)
        except Exception as refusal:
            print_exception(refusal)
            holds_twice = False
        if holds_twice:
            inner.release()
        say("note nested" if holds_twice else "note refused")

    def lock_in_second_thread(self) -> None:
        """Locks and unlocks the same object. The lock may refuse, by returning False or raising."""
        other = copy.copy(self)
        try:
            if not other.acquire():
                return
            if self.inside:
                say("note overlap")
            else:
                other.release()
        except Exception as error:
            self.probe.record_exception(error)

    def gave_up(self, check: str) -> bool:
        return self.result is False or (self.result is None and bool(self.step(check)))

    def token(self) -> str:
        if self.step("token"):
            self.probe.record_token(getattr(self.lock, self.step("token")[1]))
        self.probe.paused = True  # A request for the token is not the one that decided the claim.
        try:
            token = self.call(self.step("token")) if self.step("token") else self.result
        except Exception:
            self.probe.paused = False
            if self.step("unlock"):
                self.call(self.step("unlock"))  # As a caller's finally block would.
            raise
        self.probe.paused = False
        return f" {token}" if type(token) is int and token >= 0 else ""

    def step(self, kind: str) -> list[str]:
        return next((step for step in self.steps if step[0] == kind), [])

    def call(self, step: list[str]) -> Any:
        _, name, *words = step
        target = self.lock if name == "<init>" else getattr(self.lock, name)
        if name == "__exit__":
            return target(None, None, None)
        return target(**{key: self.argument(value) for key, _, value in (word.partition("=") for word in words)})

    def argument(self, value: str) -> Any:
        if value == "KazooClient":
            return self.kazoo()
        if value == "$result":
            return self.result
        if value == "listener":
            return Listener()
        if value.startswith("settings;"):
            members = (member.partition("=") for member in value.split(";")[1:])
            return Settings({key: self.argument(one) for key, _, one in members})
        value = os.path.expandvars(value)
        if value in ("true", "false"):
            return value == "true"
        return int(value) if value.isdigit() else value

    def kazoo(self) -> Any:
        from kazoo.client import KazooClient

        if self.client is None:
            self.client = KazooClient(CONNECT, timeout=int(os.environ["LOCKSTEP_SESSION_MS"]) / 1000)
            self.client.start(timeout=300)
        return self.client


def print_exception(error: BaseException) -> None:
    """Leaves out this file's frames."""
    frames = error.__traceback__
    while frames and frames.tb_frame.f_code.co_filename == __file__:
        frames = frames.tb_next
    traceback.print_exception(type(error), error, frames)


def run_program(file: Path, probe: Probe) -> Optional[int]:
    with contextlib.suppress(Exception):  # It is told the address, and need not use kazoo.
        redirect_kazoo(probe)
    try:
        run_module(file, "__main__", ast.parse(text_of(file)))
    except Exception as error:
        probe.record_exception(error)
        print_exception(error)
        return 1
    return None


def main() -> Optional[int]:
    work, project, file = map(Path, sys.argv[1:4])
    probe = Probe(work / "probes")
    plan = sys.argv[4:]
    sys.argv = [str(file)]
    PROJECT.append(project)
    report_watcher_errors(probe)
    if "LOCKSTEP_SHORT_WAITS" in os.environ:
        shorten_waits(probe)
    use_copies(work)
    folders = search_path(file, project)
    sys.path[:1] = map(str, folders if plan else [file.resolve().parent, *folders])
    if not plan:
        return run_program(file, probe)
    redirect_kazoo(probe)
    refuse_other_connections()
    try:
        Runner(plan[1:], probe).serve(file, plan[0])
    except Exception as error:
        probe.record_exception(error)
        print_exception(error)
        if isinstance(error, NotImplementedError):
            say("note unsupported")
        say("gave-up")
    sys.stdin.read()  # Keeps the session, as a service would. Closing it would hide a leaked node.
    os._exit(0)


if __name__ == "__main__":
    sys.exit(main())
