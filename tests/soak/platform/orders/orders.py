"""The application of tests/soak/two-sites: its server, worker, job, migration and client.

Release N writes the column vN, and its migration drops the column of release N-2. A release that is two behind therefore fails.
The worker leaves each task in the queue for some seconds, so that every move finds tasks there.
"""
import contextlib, os, sys, time, urllib.request, uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2, pymysql, redis

RELEASE = 1
TASK_DELAY_S = 3


def execute(*statement):
    driver = psycopg2 if os.environ["DATABASE_URL"].startswith("postgres") else pymysql
    login = {key: os.environ["DATABASE_" + key.upper()] for key in ("host", "user", "password")}
    with contextlib.closing(driver.connect(port=int(os.environ["DATABASE_PORT"]), database=os.environ["DATABASE_NAME"], **login)) as connection:
        cursor = connection.cursor()
        cursor.execute(*statement)
        rows = cursor.fetchall() if cursor.description else []
        connection.commit()
        return [str(row[0]) for row in rows]


def valkey():
    return redis.from_url(os.environ["REDIS_URL"], decode_responses=True, socket_timeout=5)


def order():
    number = uuid.uuid4().hex
    execute(f"INSERT INTO orders (id, v{RELEASE}) VALUES (%s, 1)", [number])
    valkey().rpush("tasks", f"{number} {time.time()}")
    return number


def health():
    if "FILES" in os.environ:
        open(os.environ["FILES"] + "/health", "w").close()
    execute(f"UPDATE orders SET v{RELEASE} = 1 WHERE id = ''")
    return "ok"


PAGES = {
    "/": lambda: str(RELEASE),
    "/health": health,
    "/order": order,
    "/orders": lambda: "\n".join(execute("SELECT id FROM orders")),
    "/shipped": lambda: "\n".join(execute("SELECT id FROM orders WHERE shipped = 1")),
    "/runs": lambda: execute("SELECT count(*) FROM runs")[0],
    "/token": lambda: os.environ["TOKEN"],
}


class Pages(BaseHTTPRequestHandler):
    def do_GET(self):
        try:
            status, text = 200, PAGES[self.path]() + "\n"
        except (OSError, psycopg2.Error, pymysql.Error, redis.RedisError) as error:
            print(error, flush=True)
            status, text = 500, "failed\n"
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *_):
        pass


def serve():
    ThreadingHTTPServer(("", int(os.environ["PORT"])), Pages).serve_forever()


def work():
    while True:
        with contextlib.suppress(psycopg2.Error, pymysql.Error, redis.RedisError):
            task = valkey().lindex("tasks", 0)
            if task and time.time() - float(task.split()[1]) > TASK_DELAY_S:
                execute("UPDATE orders SET shipped = 1 WHERE id = %s", task.split()[:1])
                valkey().lrem("tasks", 1, task)
                continue
        time.sleep(0.5)


def job():
    execute("INSERT INTO runs VALUES (1)")


def migrate():
    execute("CREATE TABLE IF NOT EXISTS orders (id char(32) PRIMARY KEY, shipped int)")
    execute("CREATE TABLE IF NOT EXISTS runs (one int)")
    execute(f"ALTER TABLE orders ADD COLUMN IF NOT EXISTS v{RELEASE} int")
    execute(f"ALTER TABLE orders DROP COLUMN IF EXISTS v{max(0, RELEASE - 2)}")


def client():
    """Orders at the address in the file "entry" until the file "stop" exists, and prints the acknowledged orders."""
    while not os.path.exists("stop"):
        with contextlib.suppress(OSError), open("entry") as entry:
            print(urllib.request.urlopen(f"http://{entry.read().strip().split(',')[0]}/order", timeout=5).read().decode(), end="", flush=True)
        time.sleep(0.5)


globals()[sys.argv[1]]()
