"""measure.py ROUNDS: the part of `run` that runs on the node."""

import os
import subprocess
import sys
import time
from pathlib import Path
from statistics import median

TARGETS_S = {"status": 0.3, "plan": 0.8}
COMMANDS = ["status", "plan", "status --full", "app releases web1", "app jobs web1", "app logs web1 --lines 100", "history", "config list",
            "db status", "db top", "volume status", "backup status", "secret list", "pcs status", "availability", "timeline", "logs", "doctor"]
DAEMON = int(subprocess.check_output(["pgrep", "-of", "aplomb.jar daemon"]))


def clocks():
    """Returns the elapsed time, and the processor time of this process's children and of the daemon."""
    ticks = Path(f"/proc/{DAEMON}/stat").read_text().rsplit(")", 1)[1].split()[11:15]
    own = os.times()
    return time.monotonic(), own.children_user + own.children_system, sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")


def timed(command):
    before = clocks()
    done = subprocess.run(["aplomb", *command.split()], capture_output=True, text=True, check=False)
    if "Error:" in done.stderr or (command == "plan" and "No changes" not in done.stdout):
        sys.exit(f"{command}: {done.stdout}{done.stderr}")
    return [after - earlier for after, earlier in zip(clocks(), before)]


def main():
    missed = []
    print(f"{'seconds':<28}{'elapsed':>8}{'its CPU':>9}{'daemon':>8}")
    for command in COMMANDS:
        elapsed, own, daemon = map(median, zip(*(timed(command) for _ in range(int(sys.argv[1])))))
        print(f"{command:<28}{elapsed:>8.2f}{own:>9.2f}{daemon:>8.2f}", flush=True)
        if elapsed > TARGETS_S.get(command, elapsed):
            missed.append(f"{command} misses its target of {TARGETS_S[command]} s")
    sys.exit("\n".join(missed) or None)


if __name__ == "__main__":
    main()
