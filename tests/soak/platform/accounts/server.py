"""An application in which each account has a row, a file, an encrypted column and a session in Valkey.

The file VERSION has the number of its migrations, each of which adds a column that the pages need. With an argument,
it is a command: "migrate" runs the missing migrations, and "encrypt" gives all rows the present key.
"""
import contextlib, hashlib, hmac, json, os, secrets, sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import parse_qsl, urlsplit

import psycopg2, pymysql, redis

POSTGRESQL = os.environ["DATABASE_URL"].startswith("postgres")
LOGIN = {key: os.environ["DATABASE_" + key.upper()] for key in ("host", "user", "password")}
KEYS = [os.environ["KEY"].encode(), os.environ["FORMER_KEY"].encode()]
FILES = Path(os.environ["FILES"])
VERSION = int(Path("VERSION").read_text())
valkey = redis.Redis.from_url(os.environ["REDIS_URL"], decode_responses=True, socket_timeout=20)


def sql(*statement):
    driver = psycopg2 if POSTGRESQL else pymysql
    connection = driver.connect(port=int(os.environ["DATABASE_PORT"]), database=os.environ["DATABASE_NAME"], **LOGIN)
    with contextlib.closing(connection):
        cursor = connection.cursor()
        cursor.execute(*statement)
        rows = cursor.fetchall() if cursor.description else []
        connection.commit()
        return rows


def crypt(key, name, data):
    """Encrypts or decrypts up to 32 bytes."""
    return bytes(a ^ b for a, b in zip(data, hmac.digest(key, name.encode(), hashlib.sha256)))


def encrypted(name):
    return crypt(KEYS[0], name, name.encode()).hex()


def is_readable(name, value):
    return any(crypt(key, name, bytes.fromhex(value)) == name.encode() for key in KEYS)


def migrate():
    number = "serial" if POSTGRESQL else "int AUTO_INCREMENT"
    sql(f"CREATE TABLE IF NOT EXISTS accounts (id {number} PRIMARY KEY, name varchar(32), private varchar(64))")
    for version in range(1, VERSION + 1):
        sql(f"ALTER TABLE accounts ADD COLUMN IF NOT EXISTS column{version} int")


def encrypt():
    for number, name, value in sql("SELECT id, name, private FROM accounts"):
        if not is_readable(name, value):
            sys.exit(f"cannot decrypt {name}")
        sql("UPDATE accounts SET private = %s WHERE id = %s", [encrypted(name), number])


def register(name, earlier=""):
    """Also modifies the file of an earlier account, as the making of a thumbnail might."""
    (FILES / name).write_text(name * 100)
    [(number,)] = sql(f"INSERT INTO accounts (name, private, column{VERSION}) VALUES (%s, %s, 1) RETURNING id", [name, encrypted(name)])
    session = secrets.token_hex(8)
    valkey.set(session, number)
    if earlier:
        os.utime(FILES / earlier)
    return {"id": number, "session": session}


def audit():
    def has_file(name):
        return (FILES / name).exists() and (FILES / name).read_text() == name * 100

    rows = sql(f"SELECT id, name, private, column{VERSION} FROM accounts")
    return {
        "accounts": {name: {"id": number, "file": has_file(name), "readable": is_readable(name, value)} for number, name, value, _ in rows},
        "files": [path.name for path in FILES.iterdir()],
        "sessions": {session: int(valkey.get(session)) for session in valkey.keys()},
    }


class Pages(BaseHTTPRequestHandler):
    def do_GET(self):
        url = urlsplit(self.path)
        pages = {"/health": dict, "/audit": audit, "/register": register}
        body = json.dumps(pages[url.path](**dict(parse_qsl(url.query)))).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_GET

    def log_message(self, *arguments):
        """The health checks would fill the log."""


if len(sys.argv) > 1:
    {"migrate": migrate, "encrypt": encrypt}[sys.argv[1]]()
else:
    ThreadingHTTPServer(("", int(os.environ["PORT"])), Pages).serve_forever()
