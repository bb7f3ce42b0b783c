"""An application with a leak of memory, a slow page and a failing page. It prints a line for each request."""
import os, time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

leaked = []


class Pages(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/leak":
            leaked.append(b"x" * 5_000_000)
        elif self.path.startswith("/reports/"):
            time.sleep(1.5)
        self.send_response(500 if self.path == "/broken" else 200)
        self.send_header("Content-Length", "0")
        self.end_headers()


ThreadingHTTPServer(("", int(os.environ["PORT"])), Pages).serve_forever()
