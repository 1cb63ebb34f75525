"""kazoo's Lock, with a fencing token and session state handling."""

import os
import sys
import threading

from kazoo.client import KazooClient, KazooState  # type: ignore
from kazoo.exceptions import LockTimeout, NoNodeError  # type: ignore


def report(message: str) -> None:
    print(f"lockstep: {message}", flush=True)


def wait_for_release_command() -> None:
    for line in sys.stdin:
        if line.strip() == "release":
            return
        print("Type 'release' to finish.", file=sys.stderr)


def run_locked(client: KazooClient, path: str, wait_seconds: float) -> None:
    lock = client.Lock(path)

    # region session
    lost = threading.Event()

    def on_state_change(state: str) -> None:
        if lock.is_acquired and state == KazooState.SUSPENDED:
            report("suspended")  # Pause writes.
        elif lock.is_acquired and state == KazooState.LOST:
            lost.set()
            report("lost")  # Abandon the work.

    client.add_listener(on_state_change)
    # endregion

    # region usage
    if not lock.acquire(timeout=wait_seconds):
        raise LockTimeout(path)
    try:
        # The czxid of our lock node is the fencing token.
        _, stat = client.retry(client.get, f"{path}/{lock.node}")
        report(f"acquired {stat.czxid}")
        wait_for_release_command()
    finally:
        client.retry(lock.release)
    # endregion
    if not lost.is_set():
        report("released")


def main() -> None:
    # Not the path of the Java locks, which order their nodes differently.
    path = os.environ.get("LOCKSTEP_PATH", "/locks/sku-2")
    wait_seconds = float(sys.argv[1]) if len(sys.argv) > 1 else 600
    client = KazooClient(
        hosts=os.environ.get("LOCKSTEP_CONNECT", "127.0.0.1:2181"),
        timeout=int(os.environ.get("LOCKSTEP_SESSION_MS", "10000")) / 1000,
        command_retry={"max_tries": -1, "max_delay": 1},
    )
    client.start(timeout=30)
    try:
        run_locked(client, path, wait_seconds)
    except (LockTimeout, NoNodeError):  # The node goes with an expired session.
        report("gave-up")
    finally:
        client.stop()
        client.close()


if __name__ == "__main__":
    main()
