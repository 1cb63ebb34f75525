"""The class server and the vote server refuse a large request before they have buffered it."""

import gzip
import re
import socket
import unittest
from contextlib import suppress
from pathlib import Path
from urllib.parse import urlsplit

from hosted_class import TIMEOUT_SECONDS, HostedClass, Phone
from hosted_vote import PAUSE, HostedVote

MIB = 1 << 20
LARGE = b"0" * (64 * MIB)


def chunked(body):
    return b"Transfer-Encoding: chunked\r\n\r\n%x\r\n%b\r\n0\r\n\r\n" % (len(body), body)


def sized(body):
    return b"Content-Length: %d\r\n\r\n%b" % (len(body), body)


def compressed(body):
    return b"Content-Encoding: gzip\r\n" + sized(gzip.compress(body))


def send(room, method, route, rest):
    """Returns the status, or None if the server closed the connection first."""
    with socket.create_connection(("127.0.0.1", room.port), TIMEOUT_SECONDS) as connection, suppress(ConnectionError):
        connection.sendall(f"{method} {urlsplit(room.link).path}{route} HTTP/1.1\r\nHost: 127.0.0.1\r\n".encode())
        connection.sendall(rest)
        if reply := connection.recv(4096):
            return int(reply.split()[1])
    return None


def peak_mib(room):
    return int(re.findall(r"VmHWM:\s*(\d+)", Path(f"/proc/{room.host.pid}/status").read_text())[0]) // 1024


class LargeRequests(unittest.TestCase):
    def check(self, room):
        before = peak_mib(room)
        requests = {"chunked": chunked(LARGE), "sized": sized(LARGE), "no length": b"\r\n" + LARGE,
                    "gzip": compressed(LARGE[:3 * MIB]), "header": b"Cookie: " + LARGE,
                    "chunked gzip": b"Content-Encoding: gzip\r\n" + chunked(gzip.compress(LARGE[:48 * MIB])),
                    "chunk size": b"Transfer-Encoding: chunked\r\n\r\n" + LARGE}
        targets = [("POST", route) for route in ("/take", "/vote", "/press", "/view", "", "/other%0A")]
        for target in [*targets, ("PUT", "/take"), ("PATCH", "/vote"), ("DELETE", "/press"), ("PRI", "")]:
            for name, rest in requests.items():
                self.assertIn(send(room, *target, rest), (None, 404, 413), (target, name))
        for rest in requests.values():
            send(room, "GET", "", rest)
        self.assertEqual(send(room, "GET", "", b"Range: bytes=" + b"0-," * 200 + b"0-\r\n\r\n"), 200)
        self.assertLess(peak_mib(room) - before, 40)

        for encode in (sized, chunked, compressed):
            body = b'{"name": "%b"}' % encode.__name__.encode()
            self.assertIn(send(room, "POST", "/take", encode(body.ljust(4097))), (None, 413))
            self.assertEqual(send(room, "POST", "/take", encode(body.ljust(4096))), 200)
        self.assertEqual(send(room, "POST", "/vote", requests["gzip"]), 413)
        self.assertEqual(Phone(room, "Ann").view()["name"], "Ann")

    def test_the_vote_server(self):
        with HostedVote() as room:
            room.drive([{"present": ["lessons/L08-herd.json"]}, *PAUSE, *PAUSE])
            room.next_pause()  # The first picture takes memory too.
            self.check(room)

    def test_the_class_server(self):
        with HostedClass() as room:
            room.open()
            self.check(room)


if __name__ == "__main__":
    unittest.main()
