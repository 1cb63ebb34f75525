"""A class survives killed processes and bursts. Usage: recovery_test.py recording|rejoin|backlog|preload"""

import json
import os
import signal
import socket
import sys
from contextlib import ExitStack
from pathlib import Path

from hosted_class import TIMEOUT_SECONDS, HostedClass, Phone, wait_until

SCENARIO = {"name": "class", "lock_path": "/class", "tick_ms": 500,
            "clients": [{"id": "A", "session_timeout_ms": 4000, "job": {"until_told": True}}]}


def complete_lines(data):
    return [json.loads(line) for line in data.split(b"\n")[:-1]]


def events_of(room, lane, kind):
    return [event for event in complete_lines(room.recording.read_bytes())[1:]
            if (event["lane"], event["kind"]) == (lane, kind)]


def replay(room, data):
    """Returns the exit code of `play` for a file with this content, and the trace that it read."""
    path = room.home / "copy.jsonl"
    path.write_bytes(data)
    process = room.start("play", str(path), "--format", "json")
    output, _ = process.communicate(timeout=TIMEOUT_SECONDS)
    return process.returncode, complete_lines(output.encode())


def recording(room):
    for name in ("db", "zk1", "all"):
        assert room.request("take", {"name": name}) == {"problem": "taken"}
    first, second = Phone(room, "Anna"), Phone(room, "李雷")
    first.press("q")
    first.wait_for_mood("holds")
    second.press("q")
    first.press("r")
    second.wait_for_mood("holds")
    room.host.kill()
    room.host.wait()

    saved = room.recording.read_bytes()
    assert events_of(room, "Anna", "acquired") and events_of(room, "李雷", "acquired"), "what was shown is saved"
    inside_character = saved.rindex("李".encode()) + 1
    for data in (saved, saved[:saved.rindex(b"\n") - 1], saved[:inside_character]):
        code, lines = replay(room, data)
        assert code == 0 and lines[1:] == complete_lines(data)[1:]
        assert [client["id"] for client in lines[0]["scenario"]["clients"]] == ["Teacher", "Anna", "李雷"]
    assert replay(room, saved.replace(b'{"i":3,', b'{"i":3'))[0] == 2, "damage before the last line is an error"

    room.open(SCENARIO)
    assert room.recording.read_bytes() == saved
    room.recording = room.home / "class-2.jsonl"
    phone = Phone(room, "Ben")
    phone.press("q")
    phone.wait_for_mood("holds")
    streamed = complete_lines(room.recording.read_bytes())[1:]
    room.host.terminate()
    assert "class-2.jsonl" in room.host.communicate(timeout=TIMEOUT_SECONDS)[1]
    header, *events = complete_lines(room.recording.read_bytes())
    assert header["events"] == len(events) and events[-1]["kind"] == "ended"
    assert events[:len(streamed)] == streamed

    finished = room.recording.read_bytes()
    room.open(SCENARIO)
    room.host.terminate()
    assert "class-2-2.jsonl" in room.host.communicate(timeout=TIMEOUT_SECONDS)[1]
    assert room.recording.read_bytes() == finished, "a finished recording is kept too"


def join_and_acquire(room):
    before = len(events_of(room, "Anna", "acquired"))
    guest = room.start("join", room.link, "--name", "Anna", "--terminal")
    assert any("not in the queue" in line for line in guest.stdout), guest.stderr.read()
    guest.stdin.write("q")
    guest.stdin.flush()
    wait_until("the lock", lambda: len(events_of(room, "Anna", "acquired")) > before)
    return guest


def rejoin(room):
    def wait_for_crashes(count):
        wait_until("the crash", lambda: room.recording.read_bytes().count(b'"crash Anna"') == count)

    for count in (1, 2):
        guest = join_and_acquire(room)
        assert room.request("take", {"name": "Anna"}) == {"problem": "taken"}
        guest.kill()
        wait_for_crashes(count)
        for stranger in {}, {"brings_process": True}, {"key": Phone(room, f"Eve{count}").key}:
            assert room.request("take", {"name": "Anna", **stranger}) == {"problem": "taken"}, stranger
    assert events_of(room, "Anna", "released") == [], "a killed holder loses the lock by expiry"

    [saved_key] = (room.home / ".local/share/lockstep/class-keys").iterdir()
    assert saved_key.parent.stat().st_mode & 0o077 == 0, "other users cannot read the key"

    # Anna gives the name up and moves to a phone, whose client process runs on the host. That process is killed too.
    guest = room.start("join", room.link, "--name", "Anna", "--terminal")
    assert guest.communicate("x", timeout=TIMEOUT_SECONDS)[1] == "" and not saved_key.exists()
    phone = Phone(room, "Anna")
    phone.press("q")
    started = wait_until("the third start", lambda: events_of(room, "Anna", "started")[2:])
    os.kill(started[0]["delta"]["clients"]["Anna"]["pid"], signal.SIGKILL)
    wait_for_crashes(3)
    phone.wait_for_mood("aside")
    phone.press("q")
    phone.wait_for_mood("holds")

    idle = room.start("join", room.link, "--name", "Ben", "--terminal")
    assert any("not in the queue" in line for line in idle.stdout)
    idle.kill()
    [saved_key] = saved_key.parent.iterdir()
    request = {"name": "Ben", "key": saved_key.read_text()}
    wait_until("the name of a guest that never queued", lambda: "key" in room.request("take", request))


def listening_ports(pid):
    sockets = {os.readlink(path) for path in Path(f"/proc/{pid}/fd").iterdir()}
    rows = [line.split() for line in Path("/proc/net/tcp").read_text().splitlines()[1:]]
    return {int(row[1].split(":")[1], 16) for row in rows if row[3] == "0A" and f"socket:[{row[9]}]" in sockets}


def backlog(room):
    """A stopped host accepts nothing, so a connection succeeds only if it fits into the listen backlog."""
    phone = Phone(room, "Anna")
    phone.press("q")
    phone.wait_for_mood("holds")
    room.host.send_signal(signal.SIGSTOP)
    room.callback(room.host.kill)
    os.waitpid(room.host.pid, os.WUNTRACED)
    ports = listening_ports(room.host.pid)
    assert ports > {room.port}
    for port in ports:
        with ExitStack() as connections:
            for _ in range(100):
                connections.enter_context(socket.create_connection(("127.0.0.1", port), 20))


def preload(room):
    """A phone's process is loaded before its first and before each later press."""
    def children():
        paths = Path(f"/proc/{room.host.pid}/task").glob("*/children")
        return [int(pid) for path in paths for pid in path.read_text().split()]

    def new_clients(known):
        try:
            return [pid for pid in children()
                    if pid not in known and Path(f"/proc/{pid}/cmdline").read_bytes().endswith(b"\0client\0")]
        except (FileNotFoundError, ProcessLookupError):  # A thread or process has just ended.
            return []

    phone = Phone(room, "Anna")
    loaded = []
    for _ in range(2):
        loaded += wait_until("a loaded process", lambda: new_clients(loaded))
        phone.press("q")
        phone.wait_for_mood("holds")
        phone.press("r")
        phone.wait_for_mood("aside")
    assert [event["delta"]["clients"]["Anna"]["pid"] for event in events_of(room, "Anna", "started")] == loaded


if __name__ == "__main__":
    with HostedClass() as hosted:
        hosted.open(SCENARIO)
        {"recording": recording, "rejoin": rejoin, "backlog": backlog, "preload": preload}[sys.argv[1]](hosted)
