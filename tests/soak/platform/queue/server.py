"""An application of Valkey. Its blocking command and its subscription have no timeout, so only a closed connection ends them."""

import os
import queue
import threading
import time
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import redis
from redis.backoff import NoBackoff
from redis.retry import Retry

NAME = str(uuid.uuid4())
valkey = redis.from_url(os.environ["REDIS_URL"], retry=Retry(NoBackoff(), 1), retry_on_error=[redis.ConnectionError])
results = queue.Queue()


def work():
    valkey.publish(NAME, valkey.brpop(NAME)[1])


def listen():
    with valkey.pubsub(ignore_subscribe_messages=True) as subscription:
        subscription.subscribe(NAME)
        for message in subscription.listen():
            results.put(message["data"].decode())


def repeat(step):
    while True:
        try:
            step()
        except redis.ConnectionError:
            time.sleep(0.1)


def run_job():
    valkey.lpush(NAME, "done")
    return results.get(timeout=3)


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        body = str({"/": lambda: valkey.incr("visits"), "/job": run_job, "/health": str}[self.path]())
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_):
        pass


for each in work, listen:
    threading.Thread(target=repeat, args=[each], daemon=True).start()
ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("", int(os.environ["PORT"])), Handler).serve_forever()
