"""The application of tests/soak/site-tasks and tests/soak/releases. Its pages report what it has, and what it can reach."""
import errno, os, socket, sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2, redis


def reach(host="192.0.2.1", port=9):
    """Nothing listens there, so a connection that is allowed is refused by that machine of the lab."""
    with socket.socket() as probe:
        return errno.errorcode.get(probe.connect_ex((host, port)), "open")


def valkey():
    return redis.from_url(os.environ["REDIS_URL"], socket_timeout=5)


def execute(statement):
    with psycopg2.connect(os.environ["DATABASE_URL"]) as connection, connection.cursor() as cursor:
        cursor.execute(statement)
        result = cursor.fetchone()[0] if cursor.description else ""
    connection.close()
    return result


def health():
    if "REDIS_URL" in os.environ:
        valkey().set("port-" + os.environ["REDIS_PORT"], 1)
        print("health:", reach(), "with Valkey at", os.environ["REDIS_PORT"], flush=True)
    return "ok"


PAGES = {
    "/": lambda: open("version").read().strip(),
    "/health": health,
    "/push": lambda: valkey().rpush("tasks", "mail"),
    "/tasks": lambda: valkey().llen("tasks"),
    "/keys": lambda: valkey().dbsize(),
    "/token": lambda: os.environ["TOKEN"],
    "/reach": reach,
    "/mail": lambda: reach("127.0.0.1", 25),
    "/report": lambda: execute("SELECT pg_sleep(300) FROM rows"),
    "/rows": lambda: execute("SELECT count(*) FROM rows"),
}


class Pages(BaseHTTPRequestHandler):
    def do_GET(self):
        text = f"{PAGES[self.path]()}\n".encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    def log_message(self, *_):
        pass


if sys.argv[1] == "serve":
    ThreadingHTTPServer(("", int(os.environ["PORT"])), Pages).serve_forever()
elif sys.argv[1] == "reach":
    print(reach())
else:
    execute(sys.argv[2])
