"""The students of PROGRES.

students.py register ADDRESS... STOP: registers one after another until the file STOP exists, and goes on to the next address after
a failure. Prints "TIME ADDRESS NUMBER EMAIL" for each registration that was acknowledged.

students.py check ADDRESS FILE: looks those up, and prints "TIME ADDRESS RESULT". The result is kept, no-row or no-document.
"""
import concurrent.futures, datetime, http.client, itertools, os, sys, time, urllib.parse, uuid

INTERVAL_S = 1


def request(address, method, path, body, headers, timeout_s):
    connection = http.client.HTTPConnection(address, timeout=timeout_s)
    try:
        connection.request(method, "/master" + path, body, headers)
        response = connection.getresponse()
        return response, response.read()
    finally:
        connection.close()


def submit(address, email):
    """Returns the number of a new registration, or None. The document contains the e-mail address."""
    fields = {"request": uuid.uuid4(), "familyName": "Benali", "givenName": "Yasmine", "email": email, "subject": "Réseaux"}
    parts = [f'name="{name}"\r\n\r\n{value}' for name, value in fields.items()] + [f'name="document"; filename="a.txt"\r\n\r\n{email}']
    body = "".join(f"--part\r\nContent-Disposition: form-data; {part}\r\n" for part in parts) + "--part--\r\n"
    try:
        response, _ = request(address, "POST", "/register/master", body.encode(), {"Content-Type": "multipart/form-data; boundary=part"}, 3)
    except (OSError, http.client.HTTPException):
        return None
    return response.getheader("Location").split("=")[-1] if response.status == 303 else None


def register(addresses, stop):
    turns = itertools.cycle(addresses)
    address = next(turns)
    while not os.path.exists(stop):
        email = f"{uuid.uuid4()}@example.dz"
        number = submit(address, email)
        if number:
            print(datetime.datetime.now(datetime.timezone.utc).strftime("%Y-%m-%dT%H:%M:%S.%fZ"), address, number, email, flush=True)
            open(stop + ".running", "w").close()
        else:
            address = next(turns)
        time.sleep(INTERVAL_S)


def look_up(address, number, email):
    form = urllib.parse.urlencode({"number": number, "email": email})
    response, _ = request(address, "POST", "/status", form, {"Content-Type": "application/x-www-form-urlencoded"}, 60)
    if response.status == 404:
        return "no-row"
    assert response.status == 303, response.status
    _, document = request(address, "GET", "/document", None, {"Cookie": response.getheader("Set-Cookie").split(";")[0]}, 60)
    return "kept" if document == email.encode() else "no-document"


if sys.argv[1] == "register":
    register(sys.argv[2:-1], sys.argv[-1])
else:
    rows = [line.split() for line in open(sys.argv[3])]
    results = concurrent.futures.ThreadPoolExecutor(6).map(lambda row: look_up(sys.argv[2], row[2], row[3]), rows)
    for (at, site, _, _), result in zip(rows, results):
        print(at, site, result)
