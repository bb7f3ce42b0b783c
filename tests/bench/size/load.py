"""The data and the clients of the benchmark, which run on the lab's machines: load.py FUNCTION ARGUMENT...

All data is random hexadecimal text, which compresses to half and has no duplicates. The file database.url names the database.
"""
import io
import itertools
import os
import random
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from urllib.parse import urlsplit

import psycopg2
import pymysql

FILE_BYTES = 10_000
ROW_BYTES = 960
BATCH_ROWS = 20_000
WRITES_PER_SECOND = 50
WRITER_LIMIT_S = 86_400


def text(length):
    return os.urandom(length // 2).hex()


def connect():
    url = urlsplit(Path("database.url").read_text().strip())
    login = dict(host=url.hostname, port=url.port, user=url.username, password=url.password, database=url.path[1:])
    return (pymysql if url.scheme == "mysql" else psycopg2).connect(**login)


def sql(statement):
    connection = connect()
    cursor = connection.cursor()
    cursor.execute(statement)
    for row in cursor if cursor.description else ():
        print(*row)
    connection.commit()


def fill(rows):
    connection = connect()
    for first in range(0, int(rows), BATCH_ROWS):
        ids = range(first, min(int(rows), first + BATCH_ROWS))
        if isinstance(connection, pymysql.Connection):
            connection.cursor().execute(f"INSERT INTO bulk SELECT seq, HEX(RANDOM_BYTES({ROW_BYTES // 2})) FROM seq_{first}_to_{ids[-1]}")
        else:
            connection.cursor().copy_from(io.StringIO("".join(f"{each}\t{text(ROW_BYTES)}\n" for each in ids)), "bulk", size=1 << 20)
        connection.commit()


def write(rows):
    """Inserts a row and updates a random one, while the file writing exists. Prints each commit's identifier and time."""
    connection, deadline = None, time.time() + WRITER_LIMIT_S
    while os.path.exists("writing") and (start := time.time()) < deadline:
        try:
            connection = connection or connect()
            cursor, key = connection.cursor(), time.time_ns()
            cursor.execute("INSERT INTO ledger VALUES (%s, %s)", [key, text(ROW_BYTES)])
            cursor.execute("UPDATE bulk SET body = %s WHERE id = %s", [text(ROW_BYTES), random.randrange(int(rows))])
            connection.commit()
            print(key, time.time(), flush=True)
        except (psycopg2.Error, pymysql.Error):
            connection = cursor = None
        time.sleep(max(0, start + 1 / WRITES_PER_SECOND - time.time()))


def create(root, count, threads):
    """Creates files, 100 in each directory."""
    def directory(first):
        os.makedirs(f"{root}/{first}")
        for number in range(first, min(int(count), first + 100)):
            Path(f"{root}/{first}/{number}").write_text(text(FILE_BYTES))

    os.makedirs(root)
    start = time.time()
    with ThreadPoolExecutor(int(threads)) as pool:
        list(pool.map(directory, range(0, int(count), 100)))
    print(int(count) / (time.time() - start))


def read(root, count):
    start = time.time()
    for number in range(int(count)):
        assert len(Path(f"{root}/{number // 100 * 100}/{number}").read_bytes()) == FILE_BYTES
    print(int(count) / (time.time() - start))


def probe(root, count):
    """Stores an upload and reads a file ten times a second, while the file probing exists. Prints the 99th percentile in ms."""
    os.makedirs(f"{root}/uploads", exist_ok=True)
    times, deadline = [], time.time() + WRITER_LIMIT_S
    while os.path.exists("probing") and (start := time.time()) < deadline:
        number = random.randrange(int(count))
        Path(f"{root}/uploads/{len(times) % 100}").write_text(text(FILE_BYTES))
        assert len(Path(f"{root}/bulk/{number // 100 * 100}/{number}").read_bytes()) == FILE_BYTES
        times.append(time.time() - start)
        time.sleep(0.1)
    print(1000 * sorted(times)[int(0.99 * len(times))])


def append(path):
    """Prints the MB/s of writes of 8 kB, including one fsync."""
    start = time.time()
    with open(path, "wb", buffering=0) as file:
        written = sum(map(file.write, itertools.repeat(os.urandom(8192), 4000)))
        os.fsync(file)
    print(written / 1e6 / (time.time() - start))


if __name__ == "__main__":
    globals()[sys.argv[1]](*sys.argv[2:])
