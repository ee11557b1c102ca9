"""Raises the audit event of a socket call without making the call, to test guard/sitecustomize.py.

python raise_audit_event.py socket.connect 127.0.0.1
"""

import contextlib
import sys

event, host = sys.argv[1:]
arguments = (host, 80, 0, 0, 0) if event == "socket.getaddrinfo" else (None, (host, 80))
with contextlib.suppress(BaseException):
    sys.audit(event, *arguments)
print("allowed")
