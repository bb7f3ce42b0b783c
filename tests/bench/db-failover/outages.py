"""Runs the failures against one peer after the other, and prints the table: outages.py OUT WAY:TIMES... -- PEER..."""

import collections
import os
import shutil
import signal
import statistics
import sys
import tempfile
import time
from pathlib import Path

from machines import Lan, wait_for
from pool import Pool
from sets import PEERS

CALM_S = 1  # of writes before and after each failure
DEATH_S = 0.1  # after which no answer of a killed server is still on its way
ROW = "{:<12}{:<12}{:>6}{:>9}{:>8}{:>8}{:>8}{:>13}{:>9}{:>6}"


def wait_writing(pool, since):
    wait_for("a commit", lambda: pool.is_writing(since))
    time.sleep(CALM_S)


def fail(peer, pool, way):
    """Causes one failure, and returns its outage and the client's failures."""
    primary = peer.primary()
    wait_writing(pool, time.monotonic())
    mark = pool.mark()
    {"crash": lambda: peer.crash(primary), "power": primary.power_off, "switchover": peer.switch_over}[way]()
    wait_writing(pool, time.monotonic() + DEATH_S)
    result = pool.measure(mark)
    if way == "power":
        peer.reboot(primary)
    peer.wait_settled()
    return result


def run_peer(name, ways, out):
    """Returns the results of each way. The disks are in a directory that the servers' account can reach."""
    with tempfile.TemporaryDirectory(prefix="db-failover-") as folder:
        os.chmod(folder, 0o755)
        lan = Lan(f"db{os.getpid()}", 4, Path(folder))
        pool = None
        try:
            peer = PEERS[name](lan)
            peer.set_up()
            pool = Pool(lan.client, peer.balancer.address)
            results = {way: [fail(peer, pool, way) for _ in range(times)] for way, times in ways}
            print(f"{name}: {pool.lost()} of {len(pool.acknowledged)} acknowledged transactions lost", flush=True)
            return results
        finally:
            if pool:
                pool.close()
            lan.remove()
            for log in [*Path(folder).glob("*/*.log"), *Path(folder).glob("*/state/agent-logs/*.log")]:
                shutil.copy(log, out / f"{name}-{log.relative_to(folder).parts[0]}-{log.name}")


def print_table(results):
    print(ROW.format("failure", "peer", "times", "median", "min", "max", "ratio", "interrupted", "refused", "idle"))
    for way in next(iter(results.values())):
        medians = {name: statistics.median(outage for outage, _ in each[way]) for name, each in results.items()}
        for name, each in results.items():
            outages = [round(outage) for outage, _ in each[way]]
            failures = sum((counts for _, counts in each[way]), collections.Counter())
            ratio = f"{medians[name] / medians['patroni']:.3f}" if "patroni" in medians else "-"
            print(ROW.format(way, name, len(outages), round(medians[name]), min(outages), max(outages), ratio,
                             failures["interrupted"], failures["refused"], failures["idle"]))


def main(out, *words):
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that the machines are removed
    split = words.index("--")
    ways = [(way, int(times)) for way, times in (word.split(":") for word in words[:split])]
    print_table({name: run_peer(name, ways, Path(out)) for name in words[split + 1:]})


if __name__ == "__main__":
    main(*sys.argv[1:])
