"""Lists the items of PostgreSQL at /v1/items, over one connection that is opened again after an error."""
import os
import socket
import struct
from http.server import BaseHTTPRequestHandler, HTTPServer

database = None


def exchange(kind, body):
    database.write(kind + struct.pack("!I", len(body) + 4) + body)
    database.flush()
    rows = []
    while kind != b"Z":
        kind, length = struct.unpack("!cI", database.read(5))
        data = database.read(length - 4)
        if kind == b"E":
            raise OSError(data)
        rows += [data[6:]] if kind == b"D" else []
    return rows


class Items(BaseHTTPRequestHandler):
    def do_GET(self):
        global database
        if self.path != "/v1/items":
            return self.send_error(404)
        try:
            if database is None:
                database = socket.create_connection((os.environ["PGHOST"], 5432), 1).makefile("rwb")
                exchange(b"", b"\0\3\0\0user\0%s\0\0" % os.environb[b"PGUSER"])
            rows = exchange(b"Q", b"SELECT name FROM items\0")
        except (OSError, struct.error):
            database = None
            return self.send_error(503)
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b"\n".join(rows))


HTTPServer(("", 5000), Items).serve_forever()
