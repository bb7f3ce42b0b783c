"""Compares the write outage after the death of the primary's machine, under Aplomb and under Sentinel: valkey.py TIMES"""

import ctypes
import itertools
import os
import shutil
import signal
import statistics
import sys
import tempfile
import threading
import time
from pathlib import Path

import redis

import sets
from machines import CLONE_NEWNET, PATIENCE_S, Lan, wait_for

SERVER = shutil.which("valkey-server") or shutil.which("redis-server")
TIMEOUT_S = 0.2  # so that the client adds little to the outage
PAUSE_S = 0.005
CALM_S = 1


class Aplomb(sets.Aplomb):
    def create(self):
        self._run("db", "create", "app", "--engine", "valkey", "--machines", "n1,n2,n3", "--port", "5432",
                  "--password-secret", "app", "--max-failovers", "1000", "--program-directory", str(Path(SERVER).parent),
                  "--data-directory", f"{self.balancer.disk.parent}/{{node}}/valkey")

    def client(self, timeout_s=TIMEOUT_S):
        return redis.Redis(self.balancer.address, 5432, password="app", socket_timeout=timeout_s)


class Sentinel(sets.ReplicaSet):
    """A server and a Sentinel on each of three machines. The client asks the Sentinels for the primary."""

    def __init__(self, lan, *settings):
        super().__init__(lan)
        self.settings = settings
        self.sentinels = redis.Sentinel([(each.address, 26379) for each in self.servers], socket_timeout=TIMEOUT_S)

    def start(self, machine):
        if machine is self.balancer:
            return
        first = self.servers[0]
        server = ["appendonly yes"] + ([] if machine is first else [f"replicaof {first.address} 6379"])
        sentinel = [f"sentinel monitor app {first.address} 6379 2", *self.settings]
        for name, lines, options in ("server", server, []), ("sentinel", sentinel, ["--sentinel"]):
            file = machine.disk / f"{name}.conf"
            if not file.exists():
                file.write_text("\n".join(["protected-mode no", f"dir {machine.disk}", *lines, ""]))
            machine.start(f"{name}.log", SERVER, str(file), *options)

    def assemble(self):
        pass

    def primary(self):
        address, _ = self.sentinels.discover_master("app")
        return next(each for each in self.servers if each.address == address)

    def is_settled(self):
        try:
            return all(each.sentinel_master("app")["num-other-sentinels"] == 2
                       and [replica.get("master-link-status") for replica in each.sentinel_slaves("app")] == ["ok", "ok"]
                       for each in self.sentinels.sentinels)
        except redis.RedisError:
            return False

    def client(self, timeout_s=TIMEOUT_S):
        return self.sentinels.master_for("app", socket_timeout=timeout_s)


def write(client, acknowledged, ended):
    for number in itertools.count():
        if ended.wait(PAUSE_S):
            return
        try:
            client.sadd("writes", number)
            acknowledged.append((time.monotonic(), number))
        except redis.RedisError:
            pass


def cut_power(peer, acknowledged):
    """Returns the longest time between two acknowledged writes, in milliseconds."""
    primary = peer.primary()
    time.sleep(CALM_S)
    first = len(acknowledged) - 1
    primary.power_off()
    since = time.monotonic() + TIMEOUT_S
    wait_for("a write", lambda: acknowledged[-1][0] > since)
    time.sleep(CALM_S)
    outage = max(after[0] - before[0] for before, after in itertools.pairwise(acknowledged[first:]))
    peer.reboot(primary)
    peer.wait_settled()
    return round(1000 * outage)


def measure(name, create, times):
    with tempfile.TemporaryDirectory(prefix="valkey-failover-") as folder:
        os.chmod(folder, 0o755)
        lan = Lan(f"vk{os.getpid()}", 4, Path(folder))
        acknowledged, ended = [], threading.Event()
        try:
            with open(f"/run/netns/{lan.client}") as namespace:
                if ctypes.CDLL(None, use_errno=True).setns(namespace.fileno(), CLONE_NEWNET) != 0:
                    raise OSError(ctypes.get_errno(), "setns")
            peer = create(lan)
            peer.set_up()
            threading.Thread(target=write, args=[peer.client(), acknowledged, ended], daemon=True).start()
            wait_for("a write", lambda: acknowledged)
            outages = [cut_power(peer, acknowledged) for _ in range(times)]
            numbers = {number for _, number in list(acknowledged)}
            lost = numbers - {int(each) for each in peer.client(PATIENCE_S).smembers("writes")}
            print(f"{name}: median {statistics.median(outages):.0f} ms of {outages}; {len(lost)} of {len(numbers)} writes lost", flush=True)
        finally:
            ended.set()
            lan.remove()


def main(times):
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that the machines are removed
    measure("Aplomb", Aplomb, times)
    measure("Sentinel at 5 s", lambda lan: Sentinel(lan, "sentinel down-after-milliseconds app 5000"), times)
    measure("Sentinel", Sentinel, times)


if __name__ == "__main__":
    main(int(sys.argv[1]))
