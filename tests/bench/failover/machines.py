"""Machines simulated with namespaces: a LAN with a client and three machines that boot and fail. Requires root on Linux."""

import contextlib
import ctypes
import fcntl
import os
import signal
import socket
import struct
import subprocess
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
CLONE_NEWNET = 0x40000000
SIOCGIFFLAGS, SIOCSIFFLAGS, IFF_UP = 0x8913, 0x8914, 1
RTMGRP_IPV4_IFADDR = 0x10
PATIENCE_S = 120  # only reached after a failure


def command(*words):
    subprocess.run(words, check=True)


def send(pids, number):
    for pid in pids:
        try:
            os.kill(pid, number)
        except ProcessLookupError:
            pass  # already exited


def wait_for(what, holds):
    """Polls until a condition holds."""
    end = time.monotonic() + PATIENCE_S
    while not holds():
        if time.monotonic() > end:
            raise TimeoutError(f"never: {what}")
        time.sleep(0.1)


def socket_in(namespace, *kind):
    """Creates a socket in a network namespace, without moving the calling process."""
    libc = ctypes.CDLL(None, use_errno=True)
    with open("/proc/self/ns/net") as home, open(f"/run/netns/{namespace}") as there:
        for step in (there, None, home):
            if step is None:
                made = socket.socket(*kind)
            elif libc.setns(step.fileno(), CLONE_NEWNET) != 0:
                raise OSError(ctypes.get_errno(), f"setns {namespace}")
    return made


class Lan:
    """A bridge in a namespace of its own, a client and machines n1 to nN with 192.168.1.11 and so on."""

    def __init__(self, name, machines, folder):
        self.namespaces = []
        self.bridge = f"{name}-lan"
        self.client = f"{name}-client"
        self._namespace(self.bridge)
        command("ip", "-n", self.bridge, "link", "add", "br0", "type", "bridge", "forward_delay", "0", "mcast_snooping", "0")
        command("ip", "-n", self.bridge, "link", "set", "br0", "up")
        self._connect(self.client, "client", "192.168.1.10")
        self.ports = socket_in(self.bridge, socket.AF_INET, socket.SOCK_DGRAM)
        self.machines = [Machine(self, f"{name}-{i}", i, folder) for i in range(1, machines + 1)]

    def _namespace(self, name):
        command("ip", "netns", "add", name)
        self.namespaces.append(name)
        command("ip", "-n", name, "link", "set", "lo", "up")

    def _connect(self, namespace, port, address):
        self._namespace(namespace)
        command("ip", "-n", namespace, "link", "add", "eth0", "type", "veth", "peer", "name", port, "netns", self.bridge)
        command("ip", "-n", self.bridge, "link", "set", port, "master", "br0", "up")
        command("ip", "-n", namespace, "address", "add", f"{address}/24", "dev", "eth0")
        command("ip", "-n", namespace, "link", "set", "eth0", "up")

    def port(self, name, up):
        """Connects or disconnects a cable."""
        flags = struct.unpack("16sH14x", fcntl.ioctl(self.ports, SIOCGIFFLAGS, struct.pack("16sH14x", name.encode(), 0)))[1]
        wanted = flags | IFF_UP if up else flags & ~IFF_UP
        fcntl.ioctl(self.ports, SIOCSIFFLAGS, struct.pack("16sH14x", name.encode(), wanted))

    def remove(self):
        for machine in self.machines:
            machine.die()
        for name in self.namespaces:
            subprocess.run(["ip", "netns", "del", name], check=False)


class Machine:
    """One machine. Its processes share a PID namespace, so that they die together."""

    def __init__(self, lan, namespace, number, folder):
        self.lan, self.namespace = lan, namespace
        self.name = f"n{number}"
        self.address = f"192.168.1.{10 + number}"
        self.disk = folder / self.name
        self.disk.mkdir(parents=True)
        lan._connect(namespace, self.name, self.address)
        self.events = socket_in(namespace, socket.AF_NETLINK, socket.SOCK_RAW, socket.NETLINK_ROUTE)
        self.events.bind((0, RTMGRP_IPV4_IFADDR))
        self.holder = None
        self.started = []

    def boot(self):
        """Boots the machine, with no addresses other than its own."""
        command("ip", "-n", self.namespace, "address", "flush", "dev", "eth0", "scope", "global")
        command("ip", "-n", self.namespace, "address", "add", f"{self.address}/24", "dev", "eth0")
        words = ["ip", "netns", "exec", self.namespace, "unshare", "--mount", "--uts", "--ipc", "--pid", "--fork"]
        words += ["--kill-child", "--mount-proc", str(HERE / "boot"), self.name, str(self.disk)]
        with open(self.disk / "boot.log", "a") as log:
            self.holder = subprocess.Popen(words, stdout=subprocess.PIPE, stderr=log, text=True)
        if self.holder.stdout.readline() != "ready\n":
            raise RuntimeError(f"{self.name} does not boot")
        self.init = int(Path(f"/proc/{self.holder.pid}/task/{self.holder.pid}/children").read_text())
        self.lan.port(self.name, up=True)

    def power_off(self):
        """Simulates a power cut: disconnects the machine, then kills all its processes with kill -9."""
        self.lan.port(self.name, up=False)
        os.kill(self.init, signal.SIGKILL)

    def die(self):
        """Kills all processes of the machine, if there are any."""
        if self.holder is not None:
            self.holder.kill()
            self.holder.wait()
            self.holder = None

    def inside(self, *words):
        return ["nsenter", "--target", str(self.init), "--net", "--mount", "--uts", "--ipc", "--pid", "--", *words]

    def start(self, log, *words, **more):
        """Starts a long-running program."""
        with open(self.disk / log, "a") as output:
            self.started.append(subprocess.Popen(self.inside(*words), stdin=subprocess.DEVNULL, stdout=output, stderr=output, **more))
        return self.started[-1]

    @contextlib.contextmanager
    def paused(self):
        """Stops all processes of the machine except its init, and continues them afterwards. Its kernel keeps running."""
        pids = [pid for pid, _ in self.processes() if pid != self.init]
        send(pids, signal.SIGSTOP)
        try:
            yield
        finally:
            send(pids, signal.SIGCONT)
            for each in self.started:
                each.send_signal(signal.SIGCONT)  # nsenter stops itself when its child stops

    def ask(self, *words, **more):
        """Runs a program to completion; returns its exit status and output."""
        done = subprocess.run(self.inside(*words), stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                              stderr=subprocess.STDOUT, text=True, check=False, **more)
        return done.returncode, done.stdout

    def do(self, *words, **more):
        """Runs a program that must succeed."""
        status, printed = self.ask(*words, **more)
        if status != 0:
            raise RuntimeError(f"{self.name}: {' '.join(words)}: {status}: {printed}")
        return printed

    def processes(self):
        """Returns the machine's processes: their host PIDs and command lines."""
        where = os.stat(f"/proc/{self.init}/ns/pid").st_ino
        found = []
        for folder in Path("/proc").iterdir():
            try:
                if folder.name.isdigit() and os.stat(folder / "ns/pid").st_ino == where:
                    words = (folder / "cmdline").read_bytes().split(b"\0")
                    found.append((int(folder.name), [word.decode() for word in words]))
            except (FileNotFoundError, ProcessLookupError, PermissionError):
                pass  # the process has just exited
        return found

    def holds(self, address):
        shown = subprocess.run(["ip", "-n", self.namespace, "-4", "address", "show", "dev", "eth0"], check=True,
                               stdout=subprocess.PIPE, text=True).stdout
        return f" {address}/" in shown
