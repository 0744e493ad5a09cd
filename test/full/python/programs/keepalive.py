"""Waits on a connection with keep-alive times of its own, and prints after how many seconds the peer was given up."""
import socket
import time

connection = socket.create_connection(('silent', 80))
connection.setsockopt(socket.SOL_SOCKET, socket.SO_KEEPALIVE, 1)
for option, value in ((socket.TCP_KEEPIDLE, 5), (socket.TCP_KEEPINTVL, 2), (socket.TCP_KEEPCNT, 3)):
    connection.setsockopt(socket.IPPROTO_TCP, option, value)
began = time.monotonic()
# Sleeps of a nanosecond take time, so they are no loop without end.
for _ in range(100):
    time.sleep(1e-9)
print(time.monotonic() - began > 0.004)
try:
    connection.recv(1)
except TimeoutError:
    print(round(time.monotonic() - began))
