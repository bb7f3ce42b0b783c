"""A client of DatabaseSessionsSoak: transactions.py psycopg|psycopg2 FIRST_KEY STOP_FILE.

It inserts one key in each transaction, on one connection, and prints the key with the result of the commit. It ignores all other errors.
"""
import importlib
import os
import sys
import time

driver = importlib.import_module(sys.argv[1])
connection = driver.connect("postgresql://app:app@127.0.0.1/app")


def execute(*statement):
    try:
        connection.cursor().execute(*statement)
    except driver.Error:
        if connection.closed:
            raise


key = int(sys.argv[2])
end = time.monotonic() + 7200
while not os.path.exists(sys.argv[3]) and time.monotonic() < end:
    execute("INSERT INTO answers VALUES (%s)", [key])
    time.sleep(0.02)
    execute("SELECT 1")
    try:
        connection.commit()
        print(key, "success", flush=True)
    except driver.Error as failure:
        print(key, "commit", failure.diag.sqlstate, flush=True)
        connection.rollback()
    key += 1
print("end")
