"""Time from a burst of votes to the updated slide, with 10 and 200 voters, and the effect of one voter's flood.

It runs `lockstep present --vote` under Xvfb and reads the slide's progress bar from the frame buffer. Each voter has a
long poll open, as the page does. All voters of a round are due at the same moment, from which every time is measured.
"""

import argparse
import itertools
import json
import math
import mmap
import multiprocessing
import random
import socket
import statistics
import struct
import subprocess
import threading
import time
from concurrent.futures import ThreadPoolExecutor
from urllib.parse import urlsplit

from hosted_class import TIMEOUT_SECONDS, wait_until
from hosted_vote import HostedVote, Voter

WIDTH, HEIGHT = 1366, 768
FLOOD_CONNECTIONS = 32
CASES = ((10, False), (200, False), (200, True))


class Slide:
    def __init__(self, room):
        server = room.start(f"-displayfd 1 -screen 0 {WIDTH}x{HEIGHT}x24 -nolisten tcp -noreset -fbdir {room.home}",
                            executable="Xvfb")
        self.environment = room.environment
        self.environment["DISPLAY"] = ":" + server.stdout.readline().strip()
        with open(room.home / "Xvfb_screen0", "rb") as file:
            self.memory = mmap.mmap(file.fileno(), 0, prot=mmap.PROT_READ)
        header = struct.unpack(">25I", self.memory[:100])  # XWD
        self.start, self.stride = header[0] + 12 * header[19], header[12]

    def press(self, *keys):
        subprocess.run(["xdotool", "mousemove", "5", str(HEIGHT - 5), "key", *keys], env=self.environment, check=True)

    def row(self, y):
        start = self.start + y * self.stride
        return memoryview(self.memory[start:start + 4 * WIDTH]).cast("I").tolist()

    def still_screen(self):
        """The screen, once it has been drawn and has stopped changing."""
        before = None
        while (rows := [self.row(y) for y in range(HEIGHT)]) != before or len(set(itertools.chain(*rows))) < 10:
            before = rows
            time.sleep(0.5)
        return rows

    def find_bar(self, empty, full):
        """The progress bar is the longest unbroken line that differs between no votes and all votes."""
        def longest_change(one, other):
            runs = itertools.groupby(range(WIDTH), lambda x: one[x] != other[x])
            return max((list(run) for differs, run in runs if differs), key=len, default=[])

        changed = list(map(longest_change, empty, full))
        self.y = max(range(HEIGHT), key=lambda y: len(changed[y]))
        self.columns, self.empty, self.full = changed[self.y], empty[self.y], full[self.y]
        assert len(self.columns) > 250, "the progress bar was not found"

    def share(self, wanted):
        row = self.row(self.y)
        return sum(row[x] == wanted[x] for x in self.columns) / len(self.columns)


def send(room, route, body=None):
    """Returns the connection without waiting for the reply, so that one thread can act for a whole class."""
    method, payload = ("GET", "") if body is None else ("POST", json.dumps(body))
    connection = socket.create_connection(("127.0.0.1", room.port), TIMEOUT_SECONDS)
    connection.sendall(f"{method} {urlsplit(room.link).path}/{route} HTTP/1.1\r\nHost: 127.0.0.1\r\n"
                       f"Content-Length: {len(payload)}\r\n\r\n{payload}".encode())
    return connection


def flood(voter, served, refused):
    def loop():
        while True:
            counter = refused if "problem" in voter.view() else served
            with counter.get_lock():
                counter.value += 1

    for _ in range(FLOOD_CONNECTIONS):
        threading.Thread(target=loop).start()


class Lecture:
    def __init__(self, room, size):
        self.room, self.slide = room, Slide(room)
        room.present("present L08 --vote --out votes.jsonl --lang en")
        self.voters = [Voter(room, f"phone{number}") for number in range(size)]
        self.rounds = 0
        self.flooder = None
        self.slide.still_screen()
        self.slide.press("Right", "Right")  # plays to the first question, and jumps there
        self.slide.still_screen()
        self.open_round()
        empty = self.slide.still_screen()
        self.vote()
        self.slide.find_bar(empty, wait_until("the votes", lambda: (now := self.slide.still_screen()) != empty and now))

    def toggle_round(self, is_open):
        self.slide.press("o")
        wait_until("the key", lambda: (self.voters[-1].ballot() or {}).get("open") == is_open)

    def open_round(self):
        self.toggle_round(True)
        self.rounds += 1

    def vote(self):
        connections = [send(self.room, "vote", {"key": voter.key, "round": self.rounds, "option": 0})
                       for voter in self.voters if voter is not self.flooder]
        for connection in connections:
            with connection:
                assert connection.recv(4096).startswith(b"HTTP/1.1 200"), "a vote was refused"

    def measure(self, pause):
        """Returns the seconds until the slide shows 95% of a round's votes."""
        self.toggle_round(False)
        self.open_round()
        polls = [send(self.room, f"view?key={voter.key}&lang=en&seen={voter.view()['seen']}")
                 for voter in self.voters if voter is not self.flooder]
        wait_until("the empty bar", lambda: self.slide.share(self.slide.empty) == 1)
        time.sleep(pause)
        wanted = math.ceil(0.95 * len(polls)) / len(self.voters) - 1 / len(self.slide.columns)
        with ThreadPoolExecutor(1) as pool:
            start = time.monotonic()
            votes = pool.submit(self.vote)
            while self.slide.share(self.slide.full) < wanted:
                assert time.monotonic() < start + TIMEOUT_SECONDS, "the slide did not show the votes"
                time.sleep(0.003)
            seconds = time.monotonic() - start
            votes.result()
        for poll in polls:
            poll.close()
        return seconds


def run_case(size, flooded, rounds):
    """Returns a row of the table, and the median time."""
    context = multiprocessing.get_context("fork")
    served, refused = context.Value("i"), context.Value("i")
    with HostedVote() as room:
        lecture = Lecture(room, size)
        start = time.monotonic()
        if flooded:
            lecture.flooder = lecture.voters[0]
            process = context.Process(target=flood, args=(lecture.flooder, served, refused))
            process.start()
            room.callback(process.terminate)
        generator = random.Random(1)  # varies the phase of the window's polling
        times = [lecture.measure(generator.uniform(0.4, 0.5)) for _ in range(rounds)]
        seconds = time.monotonic() - start
        requests = f"{served.value / seconds:.0f} / {refused.value / seconds:.0f}" if flooded else ""
        lost = size + rounds * (size - flooded) - (len(room.output("votes votes.jsonl").splitlines()) - 1)
    median = statistics.median(times)
    return f"| {size} | {requests} | {lost} | {1000 * median:.0f} | {1000 * max(times):.0f} |", median


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rounds", type=int, default=11, help="votes in each case (default: 11)")
    rounds = parser.parse_args().rounds
    if rounds < 1:
        parser.error("--rounds must be at least 1")
    rows, (small, large, flooded) = zip(*(run_case(*case, rounds) for case in CASES))
    print("p95 time from a burst of votes to the slide, in ms\n")
    print("| voters | flood: served / refused per second | lost votes | median round | worst round |")
    print("| ---: " * 5 + "|", *rows, sep="\n")
    print(f"\n200 to 10 voters: {large / small:.2f}. With to without the flood: {flooded / large:.2f}.")
    print("Budget: no lost votes; at most 3 from 10 to 200 voters.")


if __name__ == "__main__":
    main()
