"""The application of tests/soak/clients. It keeps its sessions in memory.

A session's first request for /poll is answered at once, and later ones after 10 s. /boom always fails, and / fails while /srv/broken exists.
"""
import os
import socket
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

HAS_NEWS = {}


class Pages(BaseHTTPRequestHandler):
    def do_GET(self):
        session, status = self.headers.get("Cookie", "").partition("SID=")[2], 200
        if self.path == "/login":
            session = uuid.uuid4().hex
            HAS_NEWS[session] = True
        elif self.path.startswith("/boom") or (self.path == "/" and self.headers["User-Agent"] and os.path.exists("/srv/broken")):
            status = 500
        elif self.path in ("/me", "/poll") and session not in HAS_NEWS:
            status = 401
        elif self.path == "/poll":
            time.sleep(0 if HAS_NEWS[session] else 10)
            HAS_NEWS[session] = False
        body = socket.gethostname().encode()
        self.send_response(status)
        if self.path == "/login":
            self.send_header("Set-Cookie", "SID=" + session)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET

    def log_message(self, *arguments):
        pass


ThreadingHTTPServer(("", int(os.environ["PORT"])), Pages).serve_forever()
