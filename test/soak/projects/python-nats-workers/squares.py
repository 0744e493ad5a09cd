"""The gateway asks a queue group of workers for a square. Each exits when NATS is gone, and Docker restarts it."""
import socket
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer


def connect(timeout, greeting):
    nats = socket.create_connection(("nats", 4222), timeout)
    nats.sendall(b'CONNECT {"verbose":false}\r\n' + greeting)
    return nats


def messages(nats):
    lines = nats.makefile("rb")
    for line in lines:
        if line.startswith(b"PING"):
            nats.sendall(b"PONG\r\n")
        elif line.startswith(b"MSG"):
            yield line.split(), next(lines).strip()
    sys.exit("NATS has closed the connection")


class Gateway(BaseHTTPRequestHandler):
    def do_GET(self):
        inbox = b"inbox.%d" % self.client_address[1]
        with connect(1, b"SUB %s 1\r\nPUB square %s 2\r\n12\r\n" % (inbox, inbox)) as nats:
            _, square = next(messages(nats))
        self.send_response(200 if square == b"144" else 502)
        self.end_headers()


if sys.argv[1] == "gateway":
    HTTPServer(("", 3000), Gateway).serve_forever()
worker = connect(None, b"SUB square workers 1\r\n")
for head, number in messages(worker):
    answer = b"%d" % int(number) ** 2
    worker.sendall(b"PUB %s %d\r\n%s\r\n" % (head[3], len(answer), answer))
