import socket


def count(environ, start_response):
    with socket.create_connection(("redis", 6379), timeout=2) as redis:
        redis.sendall(b"INCR hits\r\n")
        hits = int(redis.makefile().readline()[1:])
    start_response("200 OK", [("Content-Type", "text/plain")])
    return [b"%d hits\n" % hits]
