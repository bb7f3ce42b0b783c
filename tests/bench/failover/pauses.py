"""Finds, by bisection, the longest pause of the active machine that a cluster tolerates."""

import math
import sys

from client import Client
from peers import ADDRESS

SHORTEST_S, LONGEST_S = 0.05, 16  # the range searched
OBSERVE_S = 3  # a cluster may also react after the machine has resumed


def tolerates(cluster, seconds):
    """Pauses the machine that runs the group; returns whether no address changed and the same process still runs."""
    holder = cluster.holder()
    process = cluster.process(holder)
    client = Client(cluster.lan, ADDRESS, service=True)
    with holder.paused():
        client.run(seconds)
    client.run(OBSERVE_S)
    cluster.wait_settled()
    client.run(0.1)  # reads the address changes that happened while settling
    client.close()
    return not client.taken_ns and not client.lost_ns and cluster.process(holder) == process


def pause_table(clusters, steps, raw):
    """Returns the rows of the result. Each step halves the range on a logarithmic scale, alternating between clusters."""
    tolerated = {name: [] for name in clusters}
    harmful = {name: [] for name in clusters}
    for _ in range(steps):
        for name, cluster in clusters.items():
            seconds = math.sqrt(max(tolerated[name], default=SHORTEST_S) * min(harmful[name], default=LONGEST_S))
            harmless = tolerates(cluster, seconds)
            (tolerated if harmless else harmful)[name].append(seconds)
            for stream in (sys.stderr, raw):
                print(f"pause {name} {seconds * 1000:.0f} {'tolerated' if harmless else 'disturbed'}", file=stream, flush=True)
    rows = [[name, str(steps), shown(max, tolerated[name]), shown(min, harmful[name])] for name in clusters]
    return [["peer", "pauses", "longest tolerated ms", "shortest not tolerated ms"], *rows]


def shown(choose, seconds):
    return f"{choose(seconds) * 1000:.0f}" if seconds else "-"
