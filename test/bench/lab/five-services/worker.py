"""Takes jobs from Redis, and exits when it loses the connection."""

import socket

queue = socket.create_connection(("queue", 6379))
while True:
    queue.sendall(b"BLPOP jobs 0\r\n")
    if not queue.recv(4096):
        raise SystemExit("lost the connection to Redis")
