"""The clients of tests/soak/growth: client.py PHASE LIMIT, in the test's directory.

They use every service until the file PHASE.stop exists and each has succeeded again. No outage may exceed LIMIT seconds, and every
write that was acknowledged in any phase must be stored. In the phase "release", nothing may fail, and a WebSocket must get a Close frame.
"""
import http.client, os, pathlib, socket, sys, time, urllib.request
from concurrent.futures import ThreadPoolExecutor

ENTRY = "192.0.2.100"
PHASE, LIMIT_S = sys.argv[1], int(sys.argv[2])
TIMEOUT_S = LIMIT_S if PHASE == "release" else 3


def get(path, timeout_s=TIMEOUT_S):
    with urllib.request.urlopen(f"http://{ENTRY}{path}", timeout=timeout_s) as response:
        return response.read().decode()


def write():
    number = get(f"/write/{time.time_ns()}")
    with open("ledger", "a") as ledger:
        print(number, file=ledger)


def connect(port):
    with socket.create_connection((ENTRY, port), TIMEOUT_S) as connection:
        if not connection.recv(16).startswith(b"node"):
            raise OSError("no machine has answered")


def repeat(name, action):
    failures, longest_s, last = 0, 0, time.monotonic()
    done = False
    while not done and longest_s <= LIMIT_S:
        stopping, before = os.path.exists(PHASE + ".stop"), last
        try:
            action()
            done, last = stopping, time.monotonic()
        except (OSError, http.client.HTTPException) as failure:
            if not failures:
                print(f"{PHASE}, {name}: the first failure is {failure!r}", flush=True)
            failures += 1
        longest_s = max(longest_s, time.monotonic() - before)
        time.sleep(0.2)
    print(f"{PHASE}, {name}: {failures} failed, at most {longest_s:.1f} s between two successes")
    return longest_s <= LIMIT_S and not (failures and PHASE == "release")


def websocket():
    with socket.create_connection((ENTRY, 80), 300) as connection:
        connection.sendall(b"GET /socket HTTP/1.1\r\nHost: a\r\nConnection: upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Key: a\r\n\r\n")
        connection.recv(4096)
        frame = connection.recv(4).hex()
    print("the WebSocket has received", frame)
    return frame == "880203e9"


ACTIONS = {"writes": write, "assets": lambda: get(get("/")), "tcp": lambda: connect(7000),
           "single": lambda: get("/solo/"), "single tcp": lambda: connect(7001)}
with ThreadPoolExecutor(len(ACTIONS) + 1) as pool:
    results = [pool.submit(repeat, *item) for item in ACTIONS.items()]
    if PHASE == "release":
        results.append(pool.submit(websocket))
    pathlib.Path(PHASE + ".running").touch()
acknowledged = set(pathlib.Path("ledger").read_text().split())
lost = acknowledged - set(get("/stored", 60).split())
print(f"{PHASE}: {len(lost)} of {len(acknowledged)} acknowledged writes are lost")
sys.exit(bool(lost) or not all(result.result() for result in results))
