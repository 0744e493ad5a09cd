import json
import signal
import sys
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        text = self.rfile.read(int(self.headers['Content-Length'])).decode()
        time.sleep(1)
        body = json.dumps({'path': self.path, 'text': text.upper(), 'from': self.client_address[0]}).encode()
        self.send_response(200)
        self.send_header('Content-Length', str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, format, *args):
        pass


def end(number, _frame):
    print('ends by', signal.Signals(number).name, flush=True)
    sys.exit(3)


signal.signal(signal.SIGTERM, end)
ThreadingHTTPServer(('', 8000), Handler).serve_forever()
