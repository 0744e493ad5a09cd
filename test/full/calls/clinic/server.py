# A thread for each connection. With NEXT it asks that server, and logs the call with its latency by its own clock.

import http.client, http.server, json, os, socket, time

NEXT, PAUSE = os.environ.get('NEXT'), float(os.environ.get('PAUSE_MS', 2)) / 1000


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        status = 200
        if NEXT:
            connection = http.client.HTTPConnection(socket.gethostbyname(NEXT))
            since = time.monotonic()
            connection.request('GET', '/records/7')
            answer = connection.getresponse()
            answer.read()
            status = answer.status
            print(json.dumps(['GET /records/*', 1000 * (time.monotonic() - since), str(status)]), flush=True)
            connection.close()
        time.sleep(PAUSE)
        # Only the end of the connection ends this answer.
        self.wfile.write(b'HTTP/1.0 %d Done\r\n\r\nhello' % status)


server = http.server.ThreadingHTTPServer(('', 80), Handler, bind_and_activate=False)
server.socket.bind(('', 80))
server.socket.listen(128)
server.serve_forever()
