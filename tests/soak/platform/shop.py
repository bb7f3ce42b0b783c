"""The application "notes" with the page /cart, which fails or is slow while a file of that name is among the shared files."""
import os, time

import server


class Pages(server.Pages):
    def do_GET(self):
        if self.path == "/cart" and os.path.exists(os.environ["FILES"] + "/fails"):
            return self.send_error(500)
        if self.path == "/cart" and os.path.exists(os.environ["FILES"] + "/slow"):
            time.sleep(3)
        super().do_GET()


server.Server(("", int(os.environ["PORT"])), Pages).serve_forever()
