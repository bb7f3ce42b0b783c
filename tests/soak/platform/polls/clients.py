"""clients.py SECONDS [release]: the clients of tests/soak/clients, all from one address.

It fails if a user is not served. During a release, a user who has lost a session logs in again.
"""
import http.client
import random
import sys
import threading
import time

END = time.time() + float(sys.argv[1])
RELEASE = sys.argv[2:] == ["release"]
failures = []


def send(path, fields=None, method="GET"):
    connection = http.client.HTTPConnection("192.0.2.100", timeout=30)
    try:
        connection.request(method, path, headers=fields or {})
        response = connection.getresponse()
        return response.status, response.read().decode(), (response.getheader("Set-Cookie") or "").split(";")[0]
    except (OSError, http.client.HTTPException) as error:
        return 0, str(error), ""
    finally:
        connection.close()


def login(machine):
    """Returns the cookie of a new session, on the machine unless that is being released."""
    for _ in range(20):
        _, where, cookie = send("/login")
        if where == machine:
            break
    return {"Cookie": cookie}


def user(machine, path, pause_s):
    cookie = login(machine)
    while time.time() < END:
        status, text, _ = send(path, cookie)
        if status == 401 and RELEASE:
            cookie = login(machine)
        elif status != 200:
            failures.append(f"{time.strftime('%T')} {path}: {status} {text}")
            return
        time.sleep(pause_s())


def nuisance(expected, *request):
    while time.time() < END:
        status, text, _ = send(*request)
        if status != expected:
            failures.append(f"{time.strftime('%T')} {request}: {status} {text}")
            return
        time.sleep(0.2)


work = [(user, "node1", "/poll", lambda: random.uniform(0, 2))] * 8 + [
    (user, "node2", "/me", lambda: 1),
    (nuisance, 413, "/", {"Content-Length": "99000000"}, "POST"),
    (nuisance, 500, "/boom"),
    (nuisance, 500, "/boom", {}, "POST"),
    (nuisance, 500, "/boom", {"Cookie": "SID=node1-8080~x"}),
]
threads = [threading.Thread(target=task[0], args=task[1:]) for task in work]
for thread in threads:
    thread.start()
for thread in threads:
    thread.join()
sys.exit("\n".join(failures) or None)
