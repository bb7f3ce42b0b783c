"""The steps of tests/bench/sites/run: moves.py LAUNCHER DELAY_MS."""
import json
import os
import re
import subprocess
import sys
import threading
import time

APLOMB, DELAY_MS = sys.argv[1], int(sys.argv[2])
LAB = f"bench-sites-{os.getpid()}"
LIMIT_S = 600
SETTLE_S = 10
SITES = {"mesrs": ("app1", "bdd1,bdd2"), "cerist": ("dr-app", "dr-bdd")}
acknowledged = []  # (begin, end, email)


def lab(*arguments, messages=False):
    result = subprocess.run([APLOMB, "lab", arguments[0], "--lab", LAB, *arguments[1:]], capture_output=True, text=True, timeout=LIMIT_S)
    if result.returncode != 0:
        sys.exit(f"bench: lab {' '.join(arguments)}: {result.stdout}{result.stderr}")
    return result.stdout + (result.stderr if messages else "")


def wait_for(description, condition, pause_s=0.2):
    deadline = time.monotonic() + LIMIT_S
    while not condition():
        if time.monotonic() > deadline:
            sys.exit("bench: no " + description)
        time.sleep(pause_s)


def settle(site):
    """Waits until the students register, and the other site follows."""
    def healthy():
        status = json.loads(lab("exec", SITES[site][0], "aplomb", "site", "status", "--json"))
        return not status["problems"] and len(status["copies"]) == 2 and all(each["lagMs"] >= 0 for each in status["copies"])

    wait_for("healthy standby site", healthy, 2)
    await_registration(time.time())
    time.sleep(SETTLE_S)


def await_registration(since):
    """Returns the end of the first registration that began after a time."""
    wait_for("registration", lambda: any(begin > since for begin, _, _ in acknowledged))
    return min(end for begin, end, _ in acknowledged if begin > since)


def losses(site):
    """Returns the acknowledged registrations whose row a site lacks, and those whose document it lacks."""
    expected = list(acknowledged)
    machine, servers = SITES[site]
    database = f"postgresql://progres:progres@{servers}/progres?target_session_attrs=primary"
    rows = set(lab("exec", machine, "psql", database, "-Atc", "SELECT email FROM registration").split())
    files = set(lab("exec", machine, "grep", "-rhI", "--exclude-dir=.aplomb-mirror", "@", "/srv/documents").split())
    return [each for each in expected if each[2] not in rows], [each for each in expected if each[2] not in files]


def planned(command, target):
    start = time.time()
    lab("exec", SITES[target][0], "aplomb", "site", command, *(["--to", target] if command == "switchover" else []))
    await_registration(time.time())
    ends = sorted(end for _, end, _ in acknowledged if end > start - 1)
    outage = max(later - earlier for earlier, later in zip(ends, ends[1:]))
    rows, files = losses(target)
    print(f"{command:11} outage {outage:5.1f} s (target 10)   lost: {len(rows)} rows, {len(files)} documents", flush=True)
    settle(target)
    return not rows and not files


def drill():
    # The check fails if the copy of the database is newer than that of the documents, which is a result like any other.
    result = json.loads(lab("exec", "dr-app", "sh", "-c", 'out=$(aplomb site drill --json); [ -n "$out" ] && printf %s "$out"'))
    check = next((line for line in result["check"].splitlines() if not line.startswith("curl:")), result["check"])
    print(f"{'drill':11} RPO {result['rpoMs'] / 1000:.1f} s, RTO {result['rtoMs'] / 1000:.1f} s   check: {check}", flush=True)
    settle("mesrs")


def site_loss():
    lab("cut", "wan", "--network", "mesrs")
    for machine in ("app1", "bdd1", "bdd2"):
        lab("kill", machine)
    start = time.time()
    shown = lab("exec", "dr-app", "aplomb", "site", "failover", "--confirm", "off:mesrs", messages=True)
    print(f"{'site loss':11} serves {await_registration(start) - start:5.1f} s after the command (target 30)")
    last = max(end for begin, end, _ in acknowledged if begin < start)
    within = True
    for kind, lost in zip(("database", "directory"), losses("cerist")):
        since = re.search(rf"The copy of {kind} \w+ may lack what was written after (\S+), ([\d.]+) s ago", shown)
        limit = float(subprocess.check_output(["date", "-d", since[1], "+%s.%N"]))
        oldest = min((end for _, end, _ in lost), default=last)
        within &= not lost or oldest >= limit
        print(f"{'':11} {kind:9} lost {len(lost):3}, from the last {last - oldest:4.1f} s; the lag shown covers the last {last - limit:4.1f} s")
    return within


def read(students):
    for line in students.stdout:
        outcome, begin, end, email = line.split()
        if outcome == "ok":
            acknowledged.append((float(begin), float(end), email))


def main():
    print(f"starting the lab two-sites, with {DELAY_MS} ms in each direction", file=sys.stderr)
    subprocess.run([APLOMB, "lab", "up", "two-sites", "--name", LAB], check=True, stdout=subprocess.DEVNULL, timeout=3 * LIMIT_S)
    students = None
    try:
        # A frame is delayed on its way into the router, and again on its way out.
        lab("slow", "wan", "--delay", f"{DELAY_MS // 2}ms")
        program = os.path.join(os.path.dirname(os.path.abspath(__file__)), "students.py")
        students = subprocess.Popen(
            [APLOMB, "lab", "exec", "--lab", LAB, "student", sys.executable, program], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True
        )
        threading.Thread(target=read, args=(students,), daemon=True).start()
        settle("mesrs")
        safe = [planned("switchover", "cerist"), planned("failback", "mesrs")]
        drill()
        safe.append(site_loss())
        print(f"{len(acknowledged)} registrations; load average {os.getloadavg()[0]:.1f}")
        return 0 if all(safe) else 1
    finally:
        if students:
            students.stdin.close()
        subprocess.run([APLOMB, "lab", "down", LAB], stdout=subprocess.DEVNULL, timeout=LIMIT_S, check=False)


sys.exit(main())
