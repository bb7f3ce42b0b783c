"""The client: a pool of persistent connections, each of which commits transactions of two statements."""

import collections
import contextlib
import ctypes
import itertools
import threading
import time

import psycopg2

from machines import CLONE_NEWNET

CONNECTIONS = 4
WORK_S = 0.005  # between the statements of a transaction, and between transactions
RETRY_S = 0.02


class Pool:
    """Writes through the balancer until it is closed, and counts what goes wrong."""

    def __init__(self, namespace, address):
        self.namespace = namespace
        self.parameters = dict(host=address, dbname="app", user="app", password="app", connect_timeout=60)
        self.keys = itertools.count()
        self.acknowledged = []  # the time and the key of each commit
        self.failures = []  # "refused", "interrupted" or "idle"
        self.closed = False
        self.query("CREATE TABLE writes (key bigint, part int, PRIMARY KEY (key, part))")
        for _ in range(CONNECTIONS):
            threading.Thread(target=self._write, daemon=True).start()

    def _connect(self):
        """Connects from the client's namespace, which only the calling thread enters."""
        libc = ctypes.CDLL(None, use_errno=True)
        with open("/proc/thread-self/ns/net") as home, open(f"/run/netns/{self.namespace}") as there:
            if libc.setns(there.fileno(), CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), f"setns {self.namespace}")
            try:
                connection = psycopg2.connect(**self.parameters)
            finally:
                libc.setns(home.fileno(), CLONE_NEWNET)
        connection.autocommit = True
        return connection

    def query(self, statement):
        with contextlib.closing(self._connect()) as connection, connection.cursor() as cursor:
            cursor.execute(statement)
            return cursor.fetchall() if cursor.description else []

    def _write(self):
        while not self.closed:
            try:
                connection = self._connect()
            except psycopg2.Error:
                self.failures.append("refused")
                time.sleep(RETRY_S)
                continue
            with contextlib.closing(connection):
                while not self.closed and self._transaction(connection.cursor()):
                    time.sleep(WORK_S)

    def _transaction(self, cursor):
        """A failure of BEGIN means that the session was closed while idle, which a pool hides from the application."""
        failure, key = "idle", next(self.keys)
        try:
            cursor.execute("BEGIN")
            failure = "interrupted"
            cursor.execute("INSERT INTO writes VALUES (%s, 1)", [key])
            time.sleep(WORK_S)
            cursor.execute("INSERT INTO writes VALUES (%s, 2)", [key])
            cursor.execute("COMMIT")
        except psycopg2.Error:
            self.failures.append(failure)
            return False
        self.acknowledged.append((time.monotonic(), key))
        return True

    def mark(self):
        """Returns the start of a measurement."""
        return len(self.acknowledged) - 1, len(self.failures)

    def is_writing(self, since):
        """Returns whether a commit was acknowledged after a time."""
        return bool(self.acknowledged) and self.acknowledged[-1][0] > since

    def measure(self, mark):
        """Returns the longest time without a commit since a mark, in milliseconds, and the failures by kind."""
        times = sorted(at for at, _ in self.acknowledged[mark[0]:])
        return 1000 * max(after - before for before, after in itertools.pairwise(times)), collections.Counter(self.failures[mark[1]:])

    def lost(self):
        """Returns the number of acknowledged transactions that the primary does not have."""
        keys = {key for _, key in list(self.acknowledged)}
        return len(keys - {key for key, in self.query("SELECT key FROM writes GROUP BY key HAVING count(*) = 2")})

    def close(self):
        self.closed = True
