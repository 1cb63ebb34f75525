"""Press latency and listen queue overflows with 10 and 95 phones in a recorded class.

Every phone long-polls its screen as the page does. A class has three phases:

1. All phones join the queue at the same moment, several times (bursts). Before each, a bare HTTP server
   gets a burst of the same size.
2. Each leaves or rejoins the queue at random times, every 10 seconds on average.
3. More bursts, in which one of the phones is the real page in headless Chromium.

"Screen" is the server's first screen with the new state, and "queue" the first with the changed queue, for which the
client needs a ZooKeeper session. The page's times end with the frame that first shows the text.
"""

import argparse
import math
import os
import random
import subprocess
import sys
import tempfile
import time
from collections import defaultdict
from contextlib import closing
from pathlib import Path

from hosted_class import HostedClass, Phone, Room
from phone_crowd import Crowd, PollingPhone, press_at_once, wait_for_presses

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "web"))
from browser import Browser  # noqa: E402

SIZES = (10, 95)
BURST_PRESSES = 190  # in each class, so that both sizes have as many samples
MEAN_PAUSE_SECONDS = 10
PRELOADS_PER_SECOND = 20
RATIO_BUDGET = 3  # against the bare server, with 95 phones
BARE_SERVER = Path(os.environ["LOCKSTEP_BINARY"]).parent / "tests/bench/bench_classroom"
ROWS = {
    "burst/reply": "All at once: HTTP reply",
    "bare/reply": "All at once: HTTP reply of the bare server",
    "page/received": "All at once: the page shows the server's confirmation",
    "burst/screen": "All at once: updated screen",
    "burst/queue": "All at once: place in the queue",
    "single/reply": "At random times: HTTP reply",
    "single/screen": "At random times: updated screen",
    "single/queue": "At random times: changed queue",
    "burst/spread": "Load generator: first to last press of a burst",
}
PRESS_AND_TIME = """
const moment = arguments[0], status = document.getElementById('press-status');
window.timed = new Promise(done => setTimeout(() => {
  const start = performance.now();
  const onFrame = () => {
    const text = status.textContent;
    setTimeout(() => {  // after the frame is painted
      const seconds = (performance.now() - start) / 1000;
      if (text && text !== words.en.pressSending) done([text === words.en.pressReceived, seconds]);
    });
    if (!text || text === words.en.pressSending) requestAnimationFrame(onFrame);
  };
  document.querySelector('[data-action=q]').click();
  requestAnimationFrame(onFrame);
}, moment * 1000 - Date.now()));
"""


def listen_overflows():
    """The kernel counts these for the whole network namespace."""
    names, values = Path("/proc/net/netstat").read_text().splitlines()[:2]
    return int(values.split()[names.split().index("ListenOverflows")])


def record(samples, phase, presses):
    for latencies in presses:
        for name, seconds in latencies.items():
            samples[f"{phase}/{name}"].append(seconds)


def wait_in_lobby(crowd, size):
    """The server loads the phones' client processes meanwhile."""
    crowd.run_until(time.time() + 0.5 + size / PRELOADS_PER_SECOND)


def start_bare_server(room):
    server = room.enter_context(subprocess.Popen([BARE_SERVER], stdout=subprocess.PIPE, encoding="utf-8"))
    room.callback(server.terminate)
    return room.enter_context(closing(Crowd(Room(f"http://127.0.0.1:{int(server.stdout.readline())}"))))


def run_bare_burst(bare, phones, samples):
    sent, replies = {}, samples["bare/reply"]
    expected = len(replies) + len(phones)
    presses = {phone: bare.prepare("press", {"key": phone.key, "action": "q"},
                                   lambda _, arrival, phone=phone: replies.append(arrival - sent[phone]))
               for phone in phones}
    for phone, press in presses.items():
        sent[phone] = time.time()
        press()
    bare.wait_for("the bare server's replies", lambda: len(replies) == expected)


def run_bursts(crowd, bare, phones, samples):
    for _ in range(math.ceil(BURST_PRESSES / len(phones))):
        wait_in_lobby(crowd, len(phones))
        run_bare_burst(bare, phones, samples)
        record(samples, "burst", press_at_once(crowd, phones))
        samples["burst/spread"].append(phones[-1].pressed_at - phones[0].pressed_at)
        press_at_once(crowd, phones)


def run_single_presses(crowd, phones, seconds, generator, samples):
    wait_in_lobby(crowd, len(phones))
    press_at_once(crowd, phones)
    start = time.time()
    turns = list(range(len(phones))) * math.ceil(seconds / MEAN_PAUSE_SECONDS)
    presses = []
    for offset, number in sorted((generator.uniform(0, seconds), number) for number in turns):
        crowd.run_until(start + offset)
        wait_for_presses(crowd, [phones[number]])
        phones[number].prepare_press()()
        presses.append(phones[number].latencies)
    wait_for_presses(crowd, phones)
    record(samples, "single", presses)
    press_at_once(crowd, [phone for phone in phones if phone.queued])


def run_page_bursts(crowd, others, bursts, generator, samples):
    with tempfile.TemporaryDirectory() as folder, closing(Browser(Path(folder), ["--lang=en"])) as page:
        page.resize(390, 664)
        page.driver.get(crowd.room.link)
        page.driver.find_element("id", "name").send_keys("page\n")
        for _ in range(bursts):
            page.wait("document.querySelector('[data-action=q]')")
            wait_in_lobby(crowd, len(others) + 1)
            page.evaluate("lastPress = null, showPress()")
            moment = time.time() + generator.uniform(0.2, 0.25)  # at any point of a frame
            page.driver.execute_script(PRESS_AND_TIME, moment)
            press_at_once(crowd, others, moment)
            received, seconds = page.evaluate("timed")
            assert received, "the page's press failed"
            record(samples, "page", [{"received": seconds}])
            page.wait("document.querySelector('#queue .own')")
            page.evaluate("document.querySelector('[data-action=r]').click()")
            press_at_once(crowd, others)


def run_class(size, repeat, options, samples):
    """Returns the number of overflows."""
    generator = random.Random(repeat)
    with HostedClass() as room:
        room.open()
        first = Phone(room, "first")  # waits for the server to start
        first.press("q")
        first.wait_for_mood("holds")
        first.press("x")
        before = listen_overflows()
        crowd = room.enter_context(closing(Crowd(room)))
        phones = [PollingPhone(crowd, f"phone{number}") for number in range(size)]
        run_bursts(crowd, start_bare_server(room), phones, samples)
        run_single_presses(crowd, phones, options.seconds, generator, samples)
        if options.page_bursts:
            room.request("press", {"key": phones.pop().key, "action": "x"})
            run_page_bursts(crowd, phones, options.page_bursts, generator, samples)
        return listen_overflows() - before


def percentile_ms(samples, share):
    return 1000 * sorted(samples)[math.ceil(share * len(samples)) - 1]


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seconds", type=int, default=30, help="duration of phase 2 (default: 30)")
    parser.add_argument("--page-bursts", type=int, default=10, help="bursts in phase 3 (default: 10)")
    parser.add_argument("--repeats", type=int, default=2, help="classes of each size, interleaved (default: 2)")
    options = parser.parse_args()
    if options.seconds < 1 or options.repeats < 1 or options.page_bursts < 0:
        parser.error("--seconds and --repeats must be at least 1, and --page-bursts at least 0")
    samples = {size: defaultdict(list) for size in SIZES}
    overflows = 0
    for repeat in range(options.repeats):
        for size in SIZES:
            print(f"class of {size}, repeat {repeat + 1} of {options.repeats}", file=sys.stderr, flush=True)
            overflows += run_class(size, repeat, options, samples[size])

    print("| p95 (median) in ms |", *(f"{size} phones |" for size in SIZES), "Samples |")
    print("| --- " + "| ---: " * 3 + "|")
    for key, title in ROWS.items():
        small, large = columns = [samples[size][key] for size in SIZES]
        if small:
            cells = (f"{percentile_ms(one, 0.95):.1f} ({percentile_ms(one, 0.5):.1f}) |" for one in columns)
            print(f"| {title} |", *cells, f"{len(small)}, {len(large)} |")
    ours, bare = (percentile_ms(samples[SIZES[-1]][key], 0.95) for key in ("burst/reply", "bare/reply"))
    print(f"\np95 of the reply against the bare server, with {SIZES[-1]} phones: {ours / bare:.1f}x",
          f"(budget: {RATIO_BUDGET}x)")
    print(f"Listen queue overflows: {overflows} (budget: 0)")


if __name__ == "__main__":
    main()
