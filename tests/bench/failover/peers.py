"""The clusters under comparison, each on its own machines and configured with the same pcs commands."""

import os
import re
import signal
import subprocess
from pathlib import Path

from machines import HERE, send, wait_for

ADDRESS = "192.168.1.100"
SERVICE = str(HERE / "service")
MONITOR = ["op", "monitor", "interval=10s"]
VIP = [f"ip={ADDRESS}", "cidr_netmask=24", *MONITOR]


class Cluster:
    """Common setup of both clusters: an address and a process in one resource group."""

    def __init__(self, lan):
        self.lan = lan

    def set_up(self):
        self.prepare()
        for machine in self.lan.machines:
            machine.boot()
            self.start(machine)
        self.assemble()
        wait_for("all nodes online", self.is_complete)
        for words in self.configuration():
            self.words(self.lan.machines[0], *words)
        self.wait_settled()

    def configuration(self):
        return [
            ["property", "set", "stonith-enabled=false"],
            ["resource", "defaults", "update", "resource-stickiness=100"],
            ["resource", "create", "vip", "ocf:heartbeat:IPaddr2", *VIP, "--group", "web"],
            ["resource", "create", "echo", "ocf:heartbeat:anything", f"binfile={SERVICE}", *MONITOR, "--group", "web"],
        ]

    def holder(self):
        """Returns the machine that holds the address."""
        holders = [each for each in self.lan.machines if each.holds(ADDRESS)]
        if len(holders) != 1:
            raise RuntimeError(f"the address is on {[each.name for each in holders]}")
        return holders[0]

    def process(self, machine):
        """Returns the PID of the process that the cluster manages."""
        found = [pid for pid, words in machine.processes() if SERVICE in words]
        return found[0] if len(found) == 1 else None

    def is_settled(self):
        holders = [each for each in self.lan.machines if each.holds(ADDRESS)]
        running = [each for each in self.lan.machines if self.process(each)]
        return len(holders) == 1 and running == holders and self.is_complete()

    def wait_settled(self):
        wait_for("all nodes online, address and process on one of them", self.is_settled)

    def reboot(self, machine):
        """Restarts a failed machine."""
        machine.die()
        machine.boot()
        self.start(machine)


class Pacemaker(Cluster):
    """Pacemaker and Corosync as packaged by Debian, without systemd."""

    daemons = ("corosync", "pacemaker")

    def __init__(self, lan, token_ms=None):
        super().__init__(lan)
        self.token_ms = token_ms

    def prepare(self):
        text = (HERE / "corosync.conf").read_text()
        token = f"  token: {self.token_ms}\n" if self.token_ms else ""
        nodes = "".join(f"  node {{\n    name: {each.name}\n    nodeid: {number}\n    ring0_addr: {each.address}\n  }}\n"
                        for number, each in enumerate(self.lan.machines, 1))
        for machine in self.lan.machines:
            folder = machine.disk / "etc/corosync"
            folder.mkdir(parents=True)
            (folder / "corosync.conf").write_text(text.replace("@TOKEN@\n", token).replace("@NODES@\n", nodes))

    def start(self, machine):
        machine.start("corosync.log", "corosync", "-f")
        wait_for("corosync answers", lambda: machine.ask("corosync-cfgtool", "-s")[0] == 0)
        machine.start("pacemaker.log", "pacemakerd", env=os.environ | {"PCMK_logfile": "/var/log/pacemaker/pacemaker.log"})

    def assemble(self):
        pass

    def words(self, machine, *words):
        return machine.do("pcs", *words)

    def is_complete(self):
        status, printed = self.lan.machines[0].ask("crm_mon", "-1")
        leader = self.leader()
        if status != 0 or not all_online(self.lan, printed) or leader is None:
            return False
        return "S_IDLE" in self.lan.machines[0].ask("crmadmin", "--status", leader, "--timeout", "3s")[1]

    def leader(self):
        for machine in self.lan.machines:
            named = re.search(r"Current DC: (\w+) \(version", machine.ask("crm_mon", "-1")[1])
            if named:
                return named[1]
        return None

    def move(self, machine, to):
        return machine.start("move.log", "crm_resource", "--resource", "web", "--move", "--node", to.name)

    def after_move(self, machine):
        machine.do("crm_resource", "--resource", "web", "--clear")

    def end_daemons(self, machine):
        kill([pid for pid, words in machine.processes() if Path(words[0]).name.startswith(self.daemons)])


class Aplomb(Cluster):
    """Aplomb, with one daemon per machine."""

    program = str(HERE.parents[2] / "aplomb")

    def __init__(self, lan, address="ocf:heartbeat:IPaddr2", process=("ocf:heartbeat:anything", f"binfile={SERVICE}"), timing=None):
        super().__init__(lan)
        self.timing = ["--timing", timing] if timing else []
        self.address_agent, self.process_agent = address, process

    def prepare(self):
        subprocess.run([self.program, "--version"], check=True, stdout=subprocess.DEVNULL)  # builds the jar

    def start(self, machine):
        machine.start("daemon.log", self.program, "daemon", env=self._environment(machine))
        wait_for("the daemon answers", (machine.disk / "state/admin.sock").exists)

    def _environment(self, machine):
        return os.environ | {"APLOMB_STATE": str(machine.disk / "state"), "APLOMB_TOKEN": "bench"}

    def assemble(self):
        first = self.lan.machines[0]
        nodes = sum(([each.name, f"addr={each.address}"] for each in self.lan.machines), [])
        self.words(first, "cluster", "setup", "bench", *nodes, *self.timing)
        self.words(first, "cluster", "start", "--all")
        self.words(first, "cluster", "enable", "--all")

    def configuration(self):
        replaced = {"ocf:heartbeat:IPaddr2": [self.address_agent], "ocf:heartbeat:anything": list(self.process_agent)}
        for words in super().configuration():
            yield sum((replaced.get(word, [] if word.startswith("binfile=") else [word]) for word in words), [])

    def words(self, machine, *words):
        return machine.do(self.program, *words, env=self._environment(machine))

    def is_complete(self):
        status, printed = self.status(self.lan.machines[0])
        return status == 0 and all_online(self.lan, printed) and self.leader() is not None

    def status(self, machine):
        return machine.ask(self.program, "pcs", "status", env=self._environment(machine))

    def leader(self):
        for machine in self.lan.machines:
            named = re.search(r"Current DC: (\w+)", self.status(machine)[1])
            if named and named[1] != "NONE":
                return named[1]
        return None

    def move(self, machine, to):
        return machine.start("move.log", self.program, "resource", "move", "web", to.name, env=self._environment(machine))

    def after_move(self, machine):
        pass

    def end_daemons(self, machine):
        kill([pid for pid, words in machine.processes() if any(word.endswith("/aplomb.jar") for word in words)])


def all_online(lan, status):
    listed = re.search(r"Online: \[ (.*) ]", status)
    return bool(listed) and set(listed[1].split()) == {each.name for each in lan.machines}


def kill(pids):
    send(pids, signal.SIGKILL)


PEERS = {
    "pacemaker": lambda lan: Pacemaker(lan),
    "pacemaker-1s": lambda lan: Pacemaker(lan, token_ms=1000),
    "aplomb": Aplomb,
    "aplomb-fast": lambda lan: Aplomb(lan, timing="fast"),
    "aplomb-builtin": lambda lan: Aplomb(lan, "aplomb:IPaddr2", ("aplomb:Process", f"command={SERVICE}")),
}
