"""The application of the drills. Its health page is trivial. Every other page writes 4 kB to the database and to a shared file.

With a Valkey, a note's key is acknowledged before its row is written. /lost counts the rows that have no key.
The file is written last, so the status 507, for bricks within their reserve, shows that the key and the row were written.
/pinned is a planted defect: that page also needs the machine 192.0.2.11.
"""
import contextlib, errno, functools, os, secrets, socket
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2, pymysql, redis

DRIVER = psycopg2 if os.environ["DATABASE_URL"].startswith("postgres") else pymysql
LOGIN = {key: os.environ["DATABASE_" + key.upper()] for key in ("host", "user", "password")}
VALKEY = redis.from_url(os.environ["REDIS_URL"], decode_responses=True) if "REDIS_URL" in os.environ else None


def connect():
    return DRIVER.connect(port=int(os.environ["DATABASE_PORT"]), database=os.environ["DATABASE_NAME"], **LOGIN)


def execute(*statement):
    connection = connect()
    with contextlib.closing(connection):
        cursor = connection.cursor()
        cursor.execute(*statement)
        connection.commit()
        return cursor.fetchall() if cursor.description else []


@functools.cache
def create_table():
    execute("CREATE TABLE IF NOT EXISTS notes (id char(32) PRIMARY KEY, note text)")


def write_note():
    note = secrets.token_hex(2048)
    create_table()
    if VALKEY:
        VALKEY.sadd("notes", note[:32])
    execute("INSERT INTO notes VALUES (%s, %s)", [note[:32], note])
    # Gluster takes a second to refuse a write, and a buffered file would repeat it while it is closed.
    with open(f"{os.environ['FILES']}/{socket.gethostname()}-{note[0]}", "wb", buffering=0) as file:
        rest = f"{note}\n".encode()
        while rest:
            rest = rest[file.write(rest):]
        os.fsync(file)
    return note


def count_lost_keys():
    rows = {row[0] for row in execute("SELECT id FROM notes")}
    return f"{len(rows - VALKEY.smembers('notes'))} of {len(rows)}"


class Pages(BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            if self.path == "/pinned":
                socket.create_connection(("192.0.2.11", 80), timeout=1).close()
            status, text = 200, {"/health": lambda: "ok", "/lost": count_lost_keys}.get(self.path, write_note)()
        except (OSError, DRIVER.Error, redis.RedisError) as error:
            print(error, flush=True)
            status, text = 507 if getattr(error, "errno", None) == errno.EFBIG else 500, "failed"
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *arguments):
        """The health checks would fill the log."""


class Server(ThreadingHTTPServer):
    request_queue_size = 512


if __name__ == "__main__":
    Server(("", int(os.environ["PORT"])), Pages).serve_forever()
