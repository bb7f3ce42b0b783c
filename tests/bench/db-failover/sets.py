"""The replica sets under comparison. Each has PostgreSQL on the machines n1 to n3, and a balancer on n4."""

import json
import os
import shutil
import signal
import subprocess
from pathlib import Path

from machines import HERE, send, wait_for

PROGRAMS = max(Path("/usr/lib/postgresql").glob("*/bin"), key=lambda path: int(path.parent.name))
BALANCER = """\
defaults
    mode tcp
    timeout connect 4s
    timeout client 30m
    timeout server 30m
listen writes
    bind :5432
"""


class ReplicaSet:
    """The steps that both peers share."""

    def __init__(self, lan):
        *self.servers, self.balancer = lan.machines

    def set_up(self):
        for machine in [*self.servers, self.balancer]:
            machine.boot()
            self.start(machine)
        self.assemble()
        self.wait_settled()

    def wait_settled(self):
        wait_for("a primary and two replicas, of which one is synchronous", self.is_settled)

    def machine(self, name):
        return next(each for each in self.servers if each.name == name)

    def crash(self, machine):
        send([pid for pid, words in machine.processes() if Path(words[0]).name.startswith("postgres")], signal.SIGKILL)

    def reboot(self, machine):
        machine.die()
        machine.boot()
        self.start(machine)


class Aplomb(ReplicaSet):
    program = os.environ.get("APLOMB", str(HERE.parents[2] / "aplomb"))

    def __init__(self, lan, *timing):
        super().__init__(lan)
        self.timing = timing
        subprocess.run([self.program, "--version"], check=True, stdout=subprocess.DEVNULL)  # builds the jar

    @staticmethod
    def _environment(machine):
        return os.environ | {"APLOMB_STATE": str(machine.disk / "state"), "APLOMB_TOKEN": "bench"}

    def _run(self, *words):
        return self.balancer.do(self.program, *words, env=self._environment(self.balancer))

    def start(self, machine):
        configuration = machine.disk / "configuration"
        configuration.mkdir(exist_ok=True)
        if machine is self.balancer:
            (configuration / "haproxy.cfg").write_text(BALANCER + "    server primary app.promoted.aplomb:5432\n")
        machine.start("daemon.log", self.program, "daemon", "--config-dir", str(configuration), env=self._environment(machine))
        wait_for("the daemon answers", (machine.disk / "state/admin.sock").exists)

    def assemble(self):
        nodes = [word for each in [*self.servers, self.balancer] for word in (each.name, f"addr={each.address}")]
        self._run("cluster", "setup", "bench", *nodes, *self.timing, "--start", "--enable", "--wait")
        self._run("property", "set", "stonith-enabled=false")
        self.balancer.do("sh", "-c", 'printf app | "$0" secret set app', self.program, env=self._environment(self.balancer))
        self.create()

    def create(self):
        self._run("db", "create", "app", "--engine", "postgresql", "--machines", "n1,n2,n3", "--database", "app",
                  "--password-secret", "app", "--max-failovers", "1000",
                  "--data-directory", f"{self.balancer.disk.parent}/{{node}}/postgresql/data")

    def _status(self):
        _, printed = self.balancer.ask(self.program, "db", "status", "app", "--json", env=self._environment(self.balancer))
        return json.loads(printed)

    def primary(self):
        return self.machine(self._status()["primary"])

    def is_settled(self):
        status = self._status()
        voters = [each for each in status["members"] if each["state"] == "streaming" and each["voter"]]
        return status["phase"] == "serving" and status["protectedByReplica"] and len(voters) == 2

    def switch_over(self):
        replica = next(each["node"] for each in self._status()["members"] if each["state"] == "streaming")
        self._run("db", "switchover", "app", "--to", replica)


class Patroni(ReplicaSet):
    """Patroni and etcd on each server, as packaged by Debian, without systemd."""

    def start(self, machine):
        if machine is self.balancer:
            checks = "    option httpchk\n    default-server inter 3s fall 3 rise 2 on-marked-down shutdown-sessions\n"
            servers = "".join(f"    server {each.name} {each.address}:5432 check port 8008\n" for each in self.servers)
            (machine.disk / "haproxy.cfg").write_text(BALANCER + checks + servers)
            machine.start("haproxy.log", "haproxy", "-db", "-f", str(machine.disk / "haproxy.cfg"))
            return
        client, peer = f"http://{machine.address}:2379", f"http://{machine.address}:2380"
        machine.start("etcd.log", "etcd", "--name", machine.name, "--data-dir", str(machine.disk / "etcd"),
                      "--listen-client-urls", client, "--advertise-client-urls", client,
                      "--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer,
                      "--initial-cluster", ",".join(f"{each.name}=http://{each.address}:2380" for each in self.servers))
        home = machine.disk / "postgresql"
        home.mkdir(exist_ok=True)
        shutil.chown(home, "postgres")
        (machine.disk / "patroni.yml").write_text(json.dumps(self._configuration(machine, home)))
        machine.start("patroni.log", "setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups",
                      "patroni", str(machine.disk / "patroni.yml"), cwd="/")

    def _configuration(self, machine, home):
        return {
            "scope": "app",
            "name": machine.name,
            "restapi": {"listen": f"{machine.address}:8008", "connect_address": f"{machine.address}:8008"},
            "etcd3": {"hosts": [f"{each.address}:2379" for each in self.servers]},
            "bootstrap": {
                "dcs": {"synchronous_mode": True, "postgresql": {"use_pg_rewind": True}},
                "initdb": ["data-checksums"],
            },
            "postgresql": {
                "listen": f"{machine.address}:5432",
                "connect_address": f"{machine.address}:5432",
                "data_dir": str(home / "data"),
                "bin_dir": str(PROGRAMS),
                "pgpass": str(home / "pgpass"),
                "parameters": {"unix_socket_directories": str(home)},
                "pg_hba": ["host all,replication all 192.168.1.0/24 scram-sha-256"],
                "authentication": {"superuser": {"username": "postgres", "password": "bench"},
                                   "replication": {"username": "replicator", "password": "bench"}},
            },
        }

    def assemble(self):
        self.wait_settled()
        self.balancer.do("psql", f"host={self.primary().address} user=postgres password=bench",
                         "-c", "CREATE ROLE app LOGIN PASSWORD 'app'", "-c", "CREATE DATABASE app OWNER app")
        wait_for("HAProxy sends sessions to the primary only", self._is_routed)

    def _is_routed(self):
        return (self.balancer.disk / "haproxy.log").read_text().count("is DOWN") >= 2 and self.balancer.ask(
            "psql", f"host={self.balancer.address} user=app password=app target_session_attrs=read-write", "-c", "")[0] == 0

    def _roles(self):
        """Returns the machines by role, of those that are running on the latest timeline."""
        for machine in self.servers:
            status, printed = self.balancer.ask("curl", "-sf", "-m", "1", f"http://{machine.address}:8008/cluster")
            if status == 0:
                members = [each for each in json.loads(printed)["members"] if each["state"] in ("running", "streaming")]
                latest = max((each.get("timeline", 0) for each in members), default=0)
                return {each["role"]: self.machine(each["name"]) for each in members if each.get("timeline") == latest}
        return {}

    def primary(self):
        return self._roles()["leader"]

    def is_settled(self):
        return self._roles().keys() == {"leader", "sync_standby", "replica"}

    def switch_over(self):
        roles = self._roles()
        request = json.dumps({"leader": roles["leader"].name, "candidate": roles["sync_standby"].name})
        self.balancer.do("curl", "-sf", "-d", request, f"http://{roles['leader'].address}:8008/switchover")


PEERS = {"patroni": Patroni, "aplomb": Aplomb, "aplomb-fast": lambda lan: Aplomb(lan, "--timing", "fast")}
