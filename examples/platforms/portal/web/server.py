"""A small application for the platform file beside it. It needs only Python and psql."""

import os
import socket
import subprocess
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

GREETING = "Hello"

COUNT_VISIT = """
    SET client_min_messages = warning;
    CREATE TABLE IF NOT EXISTS visits (at timestamptz DEFAULT now());
    INSERT INTO visits DEFAULT VALUES;
    SELECT count(*) FROM visits
"""

# Aplomb sets the variables on the right.
LOGIN = {
    "PGHOST": os.environ["DATABASE_HOST"],
    "PGPORT": os.environ["DATABASE_PORT"],
    "PGDATABASE": os.environ["DATABASE_NAME"],
    "PGUSER": os.environ["DATABASE_USER"],
    "PGPASSWORD": os.environ["DATABASE_PASSWORD"],
    "PATH": os.environ["PATH"],
}


class Pages(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/":
            self.answer(200, f"{GREETING} from {socket.gethostname()}\n")
        elif self.path == "/health":
            self.answer(200, "ok\n")
        elif self.path == "/visits":
            result = subprocess.run(["psql", "-XAtqc", COUNT_VISIT], env=LOGIN, capture_output=True, text=True)
            if result.returncode == 0:
                self.answer(200, "Visits: " + result.stdout)
            else:
                print(result.stderr, end="", flush=True)
                self.answer(503, "The database does not answer.\n")
        else:
            self.answer(404, "There is no such page.\n")

    def answer(self, status, text):
        body = text.encode()
        self.send_response(status)
        self.send_header("Content-Type", "text/plain; charset=utf-8")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *arguments):
        """The health checks would fill the log."""


class Server(ThreadingHTTPServer):
    request_queue_size = 512


Server(("", int(os.environ["PORT"])), Pages).serve_forever()
