"""An application that an intruder controls, for a lab only. POST runs its body in a shell, and GET shows the request's headers."""
import os, subprocess
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Shell(BaseHTTPRequestHandler):
    def do_GET(self):
        self.answer(str(self.headers).encode())

    def do_POST(self):
        command = self.rfile.read(int(self.headers["Content-Length"]))
        self.answer(subprocess.run(command, shell=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=50).stdout)

    def answer(self, body):
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)


ThreadingHTTPServer(("", int(os.environ["PORT"])), Shell).serve_forever()
