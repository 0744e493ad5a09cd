# Keeps each posted text in SQLite, whose setting `synchronous` is the first argument.

import sqlite3
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer

database = sqlite3.connect('/data/notes.db', autocommit=True)
database.execute(f'pragma synchronous = {sys.argv[1]}')
database.execute('create table if not exists notes (text)')


class Notes(BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer('\n'.join(text for text, in database.execute('select text from notes')))

    def do_POST(self):
        text = self.rfile.read(int(self.headers['content-length'])).decode()
        database.execute('insert into notes values (?)', [text])
        self.answer('saved')

    def answer(self, text):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(text.encode())


HTTPServer(('', 80), Notes).serve_forever()
