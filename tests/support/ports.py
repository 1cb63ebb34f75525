"""Loopback ports for servers that must be told their port."""

import atexit
import socket


def free_port():
    """Reserves a port until this process ends.

    Linux assigns a bound port to no other socket. While nothing listens on it, a server that sets SO_REUSEADDR can
    still ask for it by number, also after a restart.
    """
    reservation = socket.socket()
    atexit.register(reservation.close)
    reservation.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    reservation.bind(("127.0.0.1", 0))
    return reservation.getsockname()[1]
