"""Gives one machine of a three-node cluster every role, loads it, and prints its memory. See README.md."""

import argparse
import collections
import http.server
import os
import re
import signal
import socket
import subprocess
import sys
import threading
import time
from pathlib import Path

import memory
from machines import Lan, socket_in, wait_for
from peers import SERVICE, Aplomb, Pacemaker

HERE = Path(__file__).resolve().parent
SITE = "http://192.168.1.200"
ORIGIN = ("192.168.1.10", 8080)
TARGET_MB = 260
LOAD_S = 30
REST_S = 20
MB = 1024 * 1024


class Origin(http.server.BaseHTTPRequestHandler):
    """The web server behind the cache. It serves cacheable pages of 10 kB."""

    protocol_version = "HTTP/1.1"
    paths = collections.Counter()

    def do_GET(self):
        self.paths[self.path] += 1
        self.send_response(200)
        self.send_header("Content-Length", "10000")
        self.send_header("Cache-Control", "max-age=600")
        self.end_headers()
        self.wfile.write(b"x" * 10000)

    def log_message(self, *_):
        pass


def start_origin(lan):
    server = http.server.ThreadingHTTPServer(ORIGIN, Origin, bind_and_activate=False)
    server.socket.close()
    server.socket = socket_in(lan.client, socket.AF_INET, socket.SOCK_STREAM)
    server.socket.bind(ORIGIN)
    server.socket.listen(128)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server


def write(machine, name, more=""):
    """Writes one of this directory's configuration files, if there is one of that name, followed by more text."""
    file = machine.disk / "configuration" / name
    file.parent.mkdir(exist_ok=True)
    file.write_text(((HERE / name).read_text() if (HERE / name).exists() else "") + more)
    return str(file)


class FullAplomb(Aplomb):
    """One daemon on each machine. The first has a file for every role."""

    def start(self, machine):
        if machine is self.lan.machines[0]:
            write(machine, "haproxy.cfg", "    http-request cache-use pages\n    http-response cache-store pages\n"
                  "    server origin %s:%d check\n\ncache pages\n    total-max-size 64\n    max-age 600\n" % ORIGIN)
            for name in ("keepalived.conf", "mon.cf", "console.conf"):
                write(machine, name)
        machine.start("daemon.log", self.program, "daemon", "--config-dir", str(machine.disk / "configuration"),
                      env=self._environment(machine))
        wait_for("the daemon is ready", lambda: "the daemon is ready" in (machine.disk / "daemon.log").read_text())

    def _environment(self, machine):
        return super()._environment(machine) | {"APLOMB_RUN": "/run/aplomb"}

    def add_roles(self, machine):
        pass

    def use_console(self, machine):
        token = (machine.disk / "state/console/admin-token").read_text().strip()
        machine.do("curl", "-sf", "-H", f"Authorization: Bearer {token}", "http://127.0.0.1:8404/api/v1/platform")

    def role(self, words):
        line = " ".join(words)
        for mark, role in (("WatchdogMain", "watchdog"), ("aplomb.jar daemon", "daemon"), ("aplomb.jar", "data plane")):
            if mark in line:
                return role
        return "helper shells" if words[0].startswith("aplomb-") else None


class FullPeers(Pacemaker):
    """Pacemaker and Corosync on each machine. The first also runs the other tools, as their systemd units do."""

    def add_roles(self, machine):
        for directory in ("/var/lib/varnish", "/var/lib/pcsd", "/var/log/pcsd", "/var/lib/mon", "/var/log/mon"):
            machine.do("mount", "-t", "tmpfs", "tmpfs", directory)
        machine.start("varnish.log", "varnishd", "-F", "-a", "127.0.0.1:6081", "-b", "%s:%d" % ORIGIN, "-s", "malloc,64m")
        machine.start("haproxy.log", "haproxy", "-W", "-db", "-f", write(machine, "haproxy.cfg", "    server varnish 127.0.0.1:6081 check\n"))
        machine.start("keepalived.log", "keepalived", "--dont-fork", "-l", "-f", write(machine, "keepalived.conf"))
        machine.start("mon.log", "mon", "-c", write(machine, "mon.cf"), "-s", "/usr/lib/mon/mon.d", "-P", "/run/mon.pid")
        machine.start("pcsd-ruby.log", "/usr/share/pcsd/pcsd")
        machine.start("pcsd.log", "pcsd")

    def use_console(self, machine):
        wait_for("pcsd answers", lambda: machine.ask("curl", "-sk", "https://127.0.0.1:2224/remote/check_auth")[0] == 0)

    def role(self, words):
        line = " ".join(words)
        roles = ("haproxy", "varnish", "keepalived", "corosync", "pacemaker", "pcsd", "mon")
        return next((role for role in roles if re.search(rf"(^|/){role}", line)), None)


def load(lan, script="pages.lua"):
    """Loads the site through its virtual address, and checks that the cache has answered."""
    client = ["ip", "netns", "exec", lan.client]
    Origin.paths.clear()
    wait_for("the site answers", lambda: subprocess.run([*client, "curl", "-sf", "-m", "2", "-o", "/dev/null", SITE]).returncode == 0)
    printed = subprocess.run([*client, "wrk", "-t1", "-c64", f"-d{LOAD_S}", "--timeout", "20", "-s", HERE / script, SITE],
                             check=True, stdout=subprocess.PIPE, text=True).stdout
    requests = int(re.search(r"(\d+) requests in", printed)[1])
    if "Non-2xx" in printed or "Socket errors" in printed or Origin.paths.total() > requests / 10:
        raise RuntimeError(f"the origin had {Origin.paths.total()} requests, and wrk says:\n{printed}")
    wait_for("the monitor has checked the site", lambda: "/monitored" in Origin.paths)
    return requests


def sample(cluster, machine):
    """Returns the anonymous and file-backed bytes of each role. The cluster's resource is not counted."""
    roles = {pid: cluster.role(words) for pid, words in machine.processes() if SERVICE not in words}
    totals = collections.defaultdict(lambda: [0, 0])
    for pid, (anonymous, mapped) in memory.pss([pid for pid, role in roles.items() if role]).items():
        totals[roles[pid]][0] += anonymous
        totals[roles[pid]][1] += mapped
    return totals


def endure(cluster, machine, minutes):
    """Keeps every role in use, and prints the anonymous and the total memory of each every five minutes."""
    start = time.monotonic()
    for minute in range(5, minutes + 1, 5):
        while time.monotonic() - start < minute * 60:
            load(machine.lan, "visitors.lua")
            cluster.use_console(machine)
            cluster.words(machine, "node", "attribute", machine.name, f"seen={time.time():.0f}")
        roles = sorted(sample(cluster, machine).items())
        print(f"minute {minute}:", ", ".join(f"{role} {used[0] / MB:.0f} of {sum(used) / MB:.0f} MB" for role, used in roles), flush=True)


def measure(name, kind, out, minutes):
    lan = Lan(f"fp{os.getpid()}", 3, out / name)
    try:
        origin = start_origin(lan)
        cluster, machine = kind(lan), lan.machines[0]
        cluster.set_up()
        cluster.add_roles(machine)
        requests = load(lan)
        cluster.use_console(machine)
        time.sleep(REST_S)
        totals = sample(cluster, machine)
        report(name, requests, totals)
        endure(cluster, machine, minutes)
        origin.shutdown()
    finally:
        lan.remove()
    return sum(map(sum, totals.values())) / MB


def report(name, requests, totals):
    print(f"\n{name}, {REST_S} s after {requests} requests\n{'MB':<16}{'PSS':>8}{'anonymous':>11}{'files':>8}")
    rows = [*sorted(totals.items()), ("total", [sum(column) for column in zip(*totals.values())])]
    for role, (anonymous, mapped) in rows:
        print(f"{role:<16}{(anonymous + mapped) / MB:8.1f}{anonymous / MB:11.1f}{mapped / MB:8.1f}", flush=True)


def main():
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # removes the machines, as Ctrl-C does
    kinds = {"peers": FullPeers, "aplomb": FullAplomb}
    parser = argparse.ArgumentParser()
    parser.add_argument("out", type=Path)
    parser.add_argument("kinds", nargs="*", default=list(kinds))
    parser.add_argument("--minutes", type=int, default=0)
    options = parser.parse_intermixed_args()
    totals = {name: measure(name, kinds[name], options.out, options.minutes) for name in options.kinds}
    if len(totals) == 2:
        print(f"\naplomb / peers: {totals['aplomb'] / totals['peers']:.2f}")
    if totals.get("aplomb", 0) > TARGET_MB:
        sys.exit(f"aplomb exceeds its target of {TARGET_MB} MB")


if __name__ == "__main__":
    main()
