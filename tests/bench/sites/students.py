"""Registers students at progres.example until standard input closes, and prints one line for each attempt.

It runs on the lab's machine "student". Each attempt resolves the name, as a client does when the TTL has passed, and is not
repeated. A line is "ok BEGIN END EMAIL" or "failed BEGIN END EMAIL", with times in seconds since 1970.
"""
import http.client
import re
import socket
import struct
import sys
import threading
import time

NAME_SERVER = ("203.0.113.53", 53)
STUDENTS = 4
PAUSE_S = 0.1
TIMEOUT_S = 2
LIMIT_S = 3600
BOUNDARY = "----aplomb-bench"


def resolve(cache):
    """Returns the address of progres.example, which is kept in the cache for its TTL (RFC 1035, 4.1)."""
    if time.monotonic() >= cache.get("until", 0):
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as server:
            server.settimeout(TIMEOUT_S)
            server.sendto(struct.pack(">6H", 1, 0, 1, 0, 0, 0) + b"\x07progres\x07example\x00\x00\x01\x00\x01", NAME_SERVER)
            ttl, _, address = struct.unpack(">IH4s", server.recv(512)[-10:])
        cache.update(address=socket.inet_ntoa(address), until=time.monotonic() + ttl)
    return cache["address"]


def register(address, email):
    connection = http.client.HTTPConnection(address, 8080, timeout=TIMEOUT_S)
    try:
        connection.request("GET", "/register/master")
        form = connection.getresponse()
        key = re.search(r'name="request" value="([0-9a-f-]{36})"', form.read().decode())
        if not key:
            return False
        fields = {"request": key[1], "familyName": "Benali", "givenName": "Yasmine", "email": email, "subject": "Informatique"}
        parts = [f'name="{name}"\r\n\r\n{value}' for name, value in fields.items()]
        parts.append(f'name="document"; filename="marks.txt"\r\nContent-Type: text/plain\r\n\r\n{email}')
        body = "".join(f"--{BOUNDARY}\r\nContent-Disposition: form-data; {part}\r\n" for part in parts) + f"--{BOUNDARY}--\r\n"
        headers = {"Content-Type": "multipart/form-data; boundary=" + BOUNDARY, "Cookie": form.getheader("Set-Cookie", "").split(";")[0]}
        connection.request("POST", "/register/master", body.encode(), headers)
        return connection.getresponse().status == 303
    finally:
        connection.close()


def student(number):
    cache = {}
    for attempt in range(int(LIMIT_S / PAUSE_S)):
        email = f"s{number}.{attempt}@example.org"
        begin = time.time()
        try:
            done = register(resolve(cache), email)
        except (OSError, http.client.HTTPException):
            done = False
        sys.stdout.write(f"{'ok' if done else 'failed'} {begin:.3f} {time.time():.3f} {email}\n")
        sys.stdout.flush()
        time.sleep(PAUSE_S)


for each in range(STUDENTS):
    threading.Thread(target=student, args=(each,), daemon=True).start()
sys.stdin.read()
