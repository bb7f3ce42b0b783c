"""The application of the rehearsals. `server.py migrate` runs the new files of migrations/, and `server.py mask` replaces the personal data."""
import contextlib, os, pathlib, re, sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2, pymysql

DRIVER = psycopg2 if os.environ["DATABASE_URL"].startswith("postgres") else pymysql
LOGIN = {key: os.environ["DATABASE_" + key.upper()] for key in ("host", "user", "password")}
PAGES = {
    r"/customers/(\d+)": "SELECT name, email FROM customers WHERE id = %s",
    r"/orders/(\d+)": "SELECT customer, total FROM orders WHERE id = %s",
    r"/orders\?customer=(\d+)": "SELECT sum(total) FROM orders WHERE customer = %s",
}


def execute(*statement):
    connection = DRIVER.connect(port=int(os.environ["DATABASE_PORT"]), database=os.environ["DATABASE_NAME"], **LOGIN)
    with contextlib.closing(connection):
        cursor = connection.cursor()
        cursor.execute(*statement)
        rows = cursor.fetchall() if cursor.description else []
        connection.commit()
        return rows


def migrate():
    execute("CREATE TABLE IF NOT EXISTS schema_migrations (name varchar(100) PRIMARY KEY)")
    done = {name for name, in execute("SELECT name FROM schema_migrations")}
    for file in sorted(pathlib.Path("migrations").iterdir()):
        if file.name not in done:
            print("running", file.name, flush=True)
            for statement in file.read_text().splitlines():
                execute(statement)
            execute("INSERT INTO schema_migrations VALUES (%s)", [file.name])


def mask():
    execute("UPDATE customers SET name = 'Somebody', email = concat(id, '@masked.example')")
    for file in pathlib.Path(os.environ["FILES"]).glob("passport*"):
        file.unlink()


class Pages(BaseHTTPRequestHandler):
    def do_GET(self):
        status, text = (200, "ok") if self.path in ("/", "/health", "/style.css") else (404, "not found")
        for pattern, query in PAGES.items():
            if page := re.fullmatch(pattern, self.path):
                try:
                    status, text = 200, str(execute(query, [int(page[1])]))
                except DRIVER.Error as error:
                    print(error, flush=True)
                    status, text = 500, "failed"
        self.send_response(status)
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text.encode())

    def log_message(self, *arguments):
        """The health checks would fill the log."""


if __name__ == "__main__":
    if sys.argv[1:]:
        {"migrate": migrate, "mask": mask}[sys.argv[1]]()
    else:
        ThreadingHTTPServer(("", int(os.environ["PORT"])), Pages).serve_forever()
