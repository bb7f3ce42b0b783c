"""The application of tests/soak/growth. Its argument is "migrate", or a port on which it sends its machine's name.

/write/N stores N in both databases and in a file. /stored lists the numbers that all three have. /socket is a silent WebSocket.
Any other page names the release's asset.
"""
import base64, contextlib, hashlib, os, pathlib, socket, sys, threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import psycopg2

FILES = pathlib.Path(os.environ["FILES"])
WEBSOCKET_GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"  # RFC 6455


def in_both(*statement):
    results = []
    for variable in "DATABASE_URL", "QUEUE_DATABASE_URL":
        with contextlib.closing(psycopg2.connect(os.environ[variable])) as connection:
            cursor = connection.cursor()
            cursor.execute(*statement)
            results.append({row[0] for row in cursor} if cursor.description else set())
            connection.commit()
    return results


def page(path):
    if path.startswith("/write/"):
        number = str(int(path.removeprefix("/write/")))
        in_both("INSERT INTO ledger VALUES (%s)", [number])
        with open(FILES / number, "w") as file:
            print(number, end="", file=file, flush=True)
            os.fsync(file)
        return number
    if path == "/stored":
        return " ".join({file.read_text() for file in FILES.iterdir()}.intersection(*in_both("SELECT * FROM ledger")))
    return "/assets/" + os.listdir("assets")[0]


class Pages(BaseHTTPRequestHandler):
    def do_GET(self):
        if self.path == "/socket":
            digest = hashlib.sha1((self.headers["Sec-WebSocket-Key"] + WEBSOCKET_GUID).encode()).digest()
            self.wfile.write(b"HTTP/1.1 101 Switching Protocols\r\nConnection: upgrade\r\nUpgrade: websocket\r\n"
                             b"Sec-WebSocket-Accept: %s\r\n\r\n" % base64.b64encode(digest))
            self.rfile.read(1)
            return
        body = page(self.path).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *arguments):
        """The health checks would fill the log."""


def send_name(listener):
    while True:
        with listener.accept()[0] as client, contextlib.suppress(OSError):
            client.sendall(socket.gethostname().encode())


if sys.argv[1] == "migrate":
    in_both("CREATE TABLE IF NOT EXISTS ledger (number text)")
else:
    threading.Thread(target=send_name, args=[socket.create_server(("", int(sys.argv[1])))], daemon=True).start()
    ThreadingHTTPServer(("", int(os.environ["PORT"])), Pages).serve_forever()
