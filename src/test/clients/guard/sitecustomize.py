"""Ends the interpreter before it resolves or contacts a host other than loopback.

ClientPrograms puts this folder on PYTHONPATH, so Python imports it before every script. It exits rather than raises because
libraries catch network errors and fall back silently. Native code raises no audit events; ProxyTrap covers its HTTP clients.
"""

import ipaddress
import os
import sys
import traceback

LOOKUPS = {"socket.getaddrinfo", "socket.gethostbyname", "socket.gethostbyaddr"}
# The position of the address among the arguments of an event.
ADDRESSES = {"socket.connect": 1, "socket.sendto": 1, "socket.sendmsg": 1, "socket.getnameinfo": 0}


def is_loopback(host):
    host = host.decode() if isinstance(host, bytes) else host
    try:
        return host in (None, "", "localhost") or ipaddress.ip_address(host).is_loopback
    except ValueError:
        return False


def guard(event, arguments):
    if event in LOOKUPS:
        host = arguments[0]
    elif event in ADDRESSES and isinstance(arguments[ADDRESSES[event]], tuple):  # a Unix socket has a path instead
        host = arguments[ADDRESSES[event]][0]
    else:
        return
    if not is_loopback(host):
        traceback.print_stack()
        print(f"tests may contact only loopback: {event} {host}", file=sys.stderr, flush=True)
        os._exit(1)


sys.addaudithook(guard)
