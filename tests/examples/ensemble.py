"""Three ZooKeeper servers with the sample configuration's timings, whose followers can be cut off."""

import contextlib
import re
import select
import socket
import socketserver
import tempfile
import threading
from pathlib import Path

from kazoo.client import KazooClient  # type: ignore

from harness import CLASSPATH, HOST, JAVA, TIMEOUT, four_letter_command, free_port, running, wait_until


class Relay(socketserver.ThreadingTCPServer):
    """Forwards to a port while `linked` is set. Otherwise it is silent, like a broken network."""

    daemon_threads = True

    def __init__(self, stack, upstream_port, linked):
        super().__init__((HOST, 0), socketserver.BaseRequestHandler)
        self.port = self.server_address[1]
        self.upstream_port = upstream_port
        self.linked = linked
        threading.Thread(target=self.serve_forever, args=[0.05]).start()
        stack.enter_context(self)
        stack.callback(self.shutdown)

    def finish_request(self, request, client_address):
        with contextlib.suppress(ConnectionError), socket.create_connection((HOST, self.upstream_port)) as upstream:
            other_end = {request: upstream, upstream: request}
            for link in other_end:
                link.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while True:
                for source in select.select(list(other_end), [], [])[0]:
                    self.linked.wait()
                    data = source.recv(65536)
                    if not data:
                        return
                    other_end[source].sendall(data)


class Member:
    def __init__(self, number):
        self.number = number
        self.port = free_port()
        self.quorum_port = free_port()
        self.election_port = free_port()
        self.linked = threading.Event()
        self.linked.set()

    def start(self, stack, members):
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        settings = ["tickTime=2000", "initLimit=10", "syncLimit=5", f"dataDir={folder}", "forceSync=no",
                    f"clientPortAddress={HOST}", f"clientPort={self.port}", "admin.enableServer=false",
                    "4lw.commands.whitelist=srvr,cons"]
        for member in members:
            port = self.quorum_port if member is self else Relay(stack, member.quorum_port, self.linked).port
            settings.append(f"server.{member.number}={HOST}:{port}:{member.election_port}")
        (folder / "myid").write_text(str(self.number))
        (folder / "zoo.cfg").write_text("\n".join(settings))
        stack.enter_context(running(
            [*JAVA, "-cp", CLASSPATH, "org.apache.zookeeper.server.quorum.QuorumPeerMain", folder / "zoo.cfg"]))

    def has_mode(self, mode):
        return f"Mode: {mode}" in four_letter_command(self.port, "srvr")

    def requests_received(self):
        return int(re.search(r"^Received: (\d+)$", four_letter_command(self.port, "srvr"), re.M)[1])

    def serves(self, session):
        return f"sid={session:#x}," in four_letter_command(self.port, "cons")

    @contextlib.contextmanager
    def cut_off(self):
        """Cuts this follower's link to the leader. Its clients can still reach it."""
        self.linked.clear()
        try:
            yield
        finally:
            self.linked.set()
            wait_until(lambda: self.has_mode("follower"), "the follower to rejoin")


def connect_string(members):
    return ",".join(f"{HOST}:{member.port}" for member in members)


class Ensemble:
    def __init__(self, stack):
        self.members = [Member(number) for number in (1, 2, 3)]
        for member in self.members:
            member.start(stack, self.members)
        wait_until(lambda: self.in_mode("leader") and len(self.in_mode("follower")) == 2, "the election")
        self.client = KazooClient(connect_string(self.in_mode("leader")), timeout=TIMEOUT)
        self.client.start(TIMEOUT)
        stack.callback(self.client.close)
        stack.callback(self.client.stop)

    def requests_received(self):
        """Counts every client request, including heartbeats."""
        return sum(member.requests_received() for member in self.members)

    def in_mode(self, mode):
        return [member for member in self.members if member.has_mode(mode)]
