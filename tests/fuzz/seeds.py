"""Writes a seed corpus: seeds.py TARGET FOLDER. Binary seeds follow zookeeper.jute; the rest come from fixtures."""

import json
import re
import struct
import sys
import zlib
from pathlib import Path

TESTS = Path(__file__).resolve().parents[1]
EVENTS_PER_SEED = 8


def json_lines(*values):
    return "\n".join(json.dumps(value, separators=(",", ":")) for value in values).encode()


def fixture_scenarios():
    for folder in ("../lessons", "mistakes", "explore/cases"):
        for path in sorted((TESTS / folder).glob("*.json")):
            content = json.loads(path.read_bytes())
            scenario = content.get("scenario", content)
            if "clients" in scenario:
                yield scenario


def scenario_seeds():
    return map(json_lines, fixture_scenarios())


def console_seeds():
    for scenario in fixture_scenarios():
        for client in scenario["clients"]:
            if commands := client.get("options", {}).get("commands"):
                yield "\n".join(commands).encode()
    yield b"create -c /a\ncheck -v 0 /a; create -s -e /a/b; set /a 1\nsync /a\nquit"
    yield b"addauth digest a:b\ncreate /a x auth::cdrwa\nsetAcl /a world:anyone:r\ngetAcl /a"


def address_seeds():
    return re.findall(rb'"([^" ]*[:,][^"]*)"', (TESTS / "safety/address_test.cpp").read_bytes())


def merge_patch(target, patch):
    for key, value in patch.items():
        if value is None:
            target.pop(key, None)
        elif isinstance(value, dict):
            merge_patch(target.setdefault(key, {}), value)
        else:
            target[key] = value


def trace_seeds():
    """Cuts the saved traces into short ones, each starting from the state that the previous one reached."""
    for path in sorted((TESTS / "compat/saved").glob("*.jsonl")):
        header, *events = map(json.loads, path.read_bytes().splitlines())
        del header["events"]
        clients = [{"id": client["id"]} for client in header["scenario"]["clients"]]
        header["scenario"] = {"clients": clients, "lock_path": header["scenario"]["lock_path"]}
        for start in range(0, len(events), EVENTS_PER_SEED):
            part = events[start:start + EVENTS_PER_SEED]
            for event in part:
                event["i"] -= start
                if (cause := event.pop("cause", -1)) >= start:
                    event["cause"] = cause - start
            yield json_lines(header, *part)
            for event in part:
                merge_patch(header["initial"], event.get("delta", {}))


def ints(*numbers):
    return struct.pack(f">{len(numbers)}i", *numbers)


def buffer(content):
    return ints(len(content)) + content


ACL = ints(1, 31) + buffer(b"world") + buffer(b"anyone")
PATH = buffer(b"/a/n-")
DATA = buffer(b"one")


def txnlog_seeds():
    def record(zxid, code, content):
        body = struct.pack(">qiqqi", 7, 1, zxid, 0, code) + content
        return struct.pack(">q", zlib.adler32(body)) + buffer(body) + b"B"

    create = PATH + DATA + ACL + b"\1" + ints(1)
    start = b"ZKLG" + ints(2, 0, 0) + record(1, 19, buffer(b"/a") + DATA + ACL + ints(1)) + record(2, 1, create)
    for code, content in [(-10, ints(4000)), (-11, ints(1) + PATH), (-1, ints(-101)), (2, PATH),
                          (5, PATH + DATA + ints(1)), (21, PATH + DATA + ACL + ints(-1, 0, 9)),
                          (14, ints(2, 2) + buffer(PATH) + ints(1) + buffer(create))]:
        yield start + record(3, code, content)


def frames_seeds():
    def multi(code, content):
        return ints(code) + b"\0" + ints(-1) + content + ints(-1) + b"\1" + ints(-1)

    connect = buffer(ints(0, 0, 0, 6000, 0, 0) + buffer(bytes(16)))
    connected = buffer(ints(0, 6000, 0, 7) + buffer(bytes(16)))
    watch_event = buffer(ints(-1, 0, 9, 0, 2, 3) + PATH)
    create = PATH + DATA + ACL + ints(3)
    stat = bytes(68)
    for code, request, reply in [(1, create, PATH), (2, PATH + ints(-1), b""), (3, PATH + b"\1", stat),
                                 (5, PATH + DATA + ints(0), stat), (7, PATH + ACL + ints(0), stat), (11, b"", b""),
                                 (100, ints(0) + buffer(b"digest") + DATA, b""),
                                 (14, multi(15, create), multi(15, PATH + stat)),
                                 (14, multi(13, PATH + ints(0)), multi(-1, ints(-101)))]:
        sent = connect + buffer(ints(1, code) + request)
        yield sent + b"<<<<" + connected + buffer(ints(1, 0, 9, 0) + reply) + watch_event
        # The guard relays one waiting packet before each request, and sends sync and exists before changing a znode.
        header = ints(1, 0, 9, 0)
        lookup = buffer(header) + buffer(header + bytes(44) + ints(0, 7) + bytes(16)) if code in (2, 5, 7) else b""
        yield sent + b"<<<<" + watch_event + connected + watch_event + lookup + buffer(header + reply)
    yield b"srvr<<<<Zookeeper version: 3.4.14-4c25d48, built on 03/06/2019\n"
    yield ints(-1, -65536, 0, 1) + buffer(b"zk1:3888")  # the greeting on an election connection
    yield b"*2\r\n$3\r\nGET\r\n$1\r\nk\r\n<<<<+OK\r\n$-1\r\n:1\r\n-READONLY no\r\n"


SEEDS = {"address": address_seeds, "console": console_seeds, "frames": frames_seeds,
         "scenario": scenario_seeds, "trace": trace_seeds, "txnlog": txnlog_seeds}

if __name__ == "__main__":
    for number, seed in enumerate(SEEDS[sys.argv[1]]()):
        Path(sys.argv[2], f"seed-{number}").write_bytes(seed)
