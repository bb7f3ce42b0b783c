"""Locks the table of the application for five minutes."""
import time

from server import DRIVER, connect, psycopg2

connection = connect()
connection.cursor().execute("LOCK TABLE notes" if DRIVER is psycopg2 else "LOCK TABLE notes WRITE")
time.sleep(300)
