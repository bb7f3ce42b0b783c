"""The rows of tests/bench/size/run, in the directory of its lab: size.py LAUNCHER LOG SCALE ENGINE [ROW...]."""
import contextlib
import functools
import json
import os
import re
import shlex
import statistics
import subprocess
import sys
import threading
import time
from pathlib import Path

APLOMB, LOG, SCALE, ENGINE = sys.argv[1], open(sys.argv[2], "a", buffering=1), float(sys.argv[3]), sys.argv[4]
TABLE_ROWS, SHARED_FILES, RELEASE_FILES = (round(each * SCALE) for each in (9_500_000, 100_000, 30_000))
LIMIT_S = 200 + round(7200 * SCALE)
DATA, COPY, SHARED = "/srv/database/data", "/srv/copy", "/srv/documents/web"
BRICK = "/srv/files/brick"
LOG_SNAPSHOTS = round(1440 * SCALE)
LOAD = "/usr/bin/python3 load.py"
MARIADB_SOCKET = "--socket=$(ss -xlH | grep -om1 '/[^ ]*\\(mysql\\|database\\)[^ ]*sock')"
MARIADB_BACKUP = f"mariadb-backup --backup --user=mysql --datadir={DATA} {MARIADB_SOCKET}"
MARIADB_PREPARE = "mariadb-backup --prepare --target-dir=data"
PGBACKREST_CIPHER = "PGBACKREST_REPO1_CIPHER_TYPE=aes-256-cbc PGBACKREST_REPO1_CIPHER_PASS=benchmark"
PGBACKREST = f"{PGBACKREST_CIPHER} pgbackrest --no-config --stanza=benchmark --repo1-path=$PWD/repository --lock-path=$PWD --log-level-file=off"
PG_SOCKET = f"--pg1-socket-path=$(sed -n 5p {DATA}/postmaster.pid)"
TOOLS = {
    "postgresql": dict(
        account="postgres",
        next_log="cd /; psql -c 'SELECT txid_current()' -c 'SELECT pg_switch_wal()'",
        backup="pg_basebackup -D - -Ft -X fetch -c fast --no-manifest",
        restore="mkdir -m700 data; tar -xf base -C data; /usr/lib/postgresql/$(cat data/PG_VERSION)/bin/postgres --single -D data postgres",
        clone="pg_basebackup -D data -c fast --no-manifest"),
    "mariadb": dict(
        account="mysql",
        next_log=f"mariadb {MARIADB_SOCKET} -e 'FLUSH LOCAL BINARY LOGS'",
        backup=MARIADB_BACKUP + " --stream=xbstream",
        restore="mkdir data; mbstream -x -C data <base; " + MARIADB_PREPARE,
        clone=f"{MARIADB_BACKUP} --target-dir=data; {MARIADB_PREPARE}"),
}[ENGINE]
commits = []  # (identifier, time)


class Failure(Exception):
    pass


def require(condition, problem):
    if not condition:
        raise Failure(problem)


def lab(*arguments):
    require(subprocess.run([APLOMB, "lab", *arguments], stdout=LOG, stderr=LOG, timeout=LIMIT_S).returncode == 0, f"lab {arguments}")


def start(machine, script):
    """The commands have the JVM options of a real machine."""
    command = [APLOMB, "lab", "exec", machine, "env", "-u", "APLOMB_JAVA_OPTS", "-C", os.getcwd(), "bash", "-eo", "pipefail", "-c", script]
    return subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)


class Run:
    """A script that has succeeded on a machine, with the time of each line. The time to enter the machine does not count."""

    def __init__(self, script, machine="node1"):
        print(time.strftime("%T"), f"{machine}# {script}", file=LOG)
        self.lines = []
        with start(machine, f"echo; timeout {LIMIT_S} bash -eo pipefail -c {shlex.quote(script)}; echo") as process:
            process.stdout.readline()
            begin = time.time()
            for line in process.stdout:
                self.lines.append((time.time() - begin, line))
                print(f"{self.lines[-1][0]:8.1f} {line}", end="", file=LOG)
        self.text = "".join(line for _, line in self.lines).strip()
        require(process.returncode == 0, f"{script}: {self.text[-500:]}")
        self.seconds = self.lines[-1][0]


def longest_gap(times):
    return max(later - earlier for earlier, later in zip(times, times[1:]))


def daemon_memory():
    """Returns the anonymous resident MB of this lab's daemons, by process."""
    found = {}
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError, TypeError):
            if b"daemon" in (process / "cmdline").read_bytes().split(b"\0") and os.getcwd() in (process / "mountinfo").read_text():
                found[process] = int(re.search(r"RssAnon:\s+(\d+)", (process / "status").read_text())[1]) * 1024 / 1e6
    return found


def measure(name, command):
    """Runs a command of Aplomb, and prints its time, its longest silence, its memory and the largest growth of a daemon."""
    os.sync()
    samples, done = [daemon_memory()], threading.Event()
    require(samples[0], "no daemon was found")

    def sample():
        while not done.wait(1):
            samples.append(daemon_memory())

    threading.Thread(target=sample).start()
    try:
        run = Run(f"/usr/bin/time -o memory -f %M aplomb {command}")
    finally:
        done.set()
    growth = max(each.get(process, 0) - before for each in samples for process, before in samples[0].items())
    silence = longest_gap([0] + [at for at, _ in run.lines])
    print(f"{name}: {run.seconds:.1f} s; silent for {silence:.0f} s; command {int(Path('memory').read_text()) * 1024 / 1e6:.0f} MB;"
          f" daemon +{growth:.0f} MB, largest {max(max(each.values()) for each in samples):.0f} MB")
    return run


def phase_seconds(run, text):
    """Returns the time from the first line of a command's progress that has a text, until the line after the last."""
    found = [index for index, (_, line) in enumerate(run.lines) if text in line]
    require(found, f"the command has not shown '{text}'")
    return run.lines[found[-1] + 1][0] - run.lines[found[0]][0]


def wait_for(description, condition, pause_s):
    deadline = time.monotonic() + LIMIT_S
    while not (result := condition()):
        require(time.monotonic() < deadline, "no " + description)
        time.sleep(pause_s)
    return result


def roles():
    """Waits until the replica can take over and is up to date, and returns the primary and the replica."""
    def settled():
        status = json.loads(Run("aplomb db status database --json | tr -d ' \\n'; echo").text)
        replica = next(each for each in status["members"] if each["node"] != status["primary"])
        ready = status["protectedByReplica"] and replica["state"].lower() == "streaming" and 0 <= replica["lagMs"] < 2000
        return ready and (status["primary"], replica["node"])

    return wait_for("replica", settled, 2)


def sql(statement):
    return Run(f"{LOAD} sql {shlex.quote(statement)}").text


def require_commits():
    Run(f"{LOAD} sql 'SELECT id FROM ledger' >ledger")
    lost = {key for key, _ in commits} - set(Path("ledger").read_text().split())
    require(not lost, f"{len(lost)} acknowledged writes are lost")


def await_commit():
    now = time.time()
    wait_for("commit", lambda: commits and commits[-1][1] > now, 0.05)


@contextlib.contextmanager
def steady_writes():
    Path("writing").touch()
    writer = start("node1", f"{LOAD} write {TABLE_ROWS}")

    def collect():
        for key, at in map(str.split, writer.stdout):
            commits.append((key, float(at)))

    threading.Thread(target=collect, daemon=True).start()
    try:
        await_commit()
        yield
    finally:
        Path("writing").unlink()
        writer.wait(LIMIT_S)
    require_commits()


@functools.cache
def create_tables():
    Run("aplomb app run web -- printenv DATABASE_URL >database.url")
    for name in "bulk", "ledger", "small":
        sql(f"CREATE TABLE {name} (id bigint PRIMARY KEY, body text)")
    sql("INSERT INTO small VALUES (1, 'original')")


@functools.cache
def fill_database():
    """The log of the initial load is not archived, which saves time and space."""
    create_tables()
    Run("aplomb backup set database every=off archive-every=off")
    seconds = Run(f"{LOAD} fill {TABLE_ROWS}").seconds
    size = Run(f"du -sB1000000 {DATA}/{'base' if ENGINE == 'postgresql' else 'portal'} | cut -f1", roles()[0]).text
    Run("aplomb backup set database archive-every=1m")
    print(f"database: {size} MB, written in {seconds:.0f} s")


@functools.cache
def fill_volume():
    print(f"shared files: {SHARED_FILES}, written in {Run(f'{LOAD} create {SHARED}/bulk {SHARED_FILES} 8').seconds:.0f} s")


def require_files(directory, machine):
    count = Run(f"find {directory}/bulk -type f -size 10000c | wc -l", machine).text
    require(int(count) == SHARED_FILES, f"{machine} has {count} complete files")


def release():
    def received():
        return int(Run("awk '/eth0/ { print $2 }' /proc/net/dev", "node2").text) / 1e6

    def apply(version, machine):
        Path("web/version").write_text(version + "\n")
        before = received()
        seconds = (Run("aplomb apply", machine) if machine == "client" else measure(f"apply ({version})", "apply")).seconds
        megabytes = received() - before
        require(Run("curl -fsS http://192.0.2.100/version", "client").text == version, "the release is not served")
        begun = time.time()
        wait_for("backup", lambda: "no verified backup yet" not in Run("aplomb backup status state || true").text, 2)
        print(f"{version}: {seconds:.1f} s; node2 has received {megabytes:.1f} MB; the backup was verified {time.time() - begun:.0f} s later")
        return seconds

    start_sshd()
    Run("aplomb plan", "client")
    base = apply("one small file through ssh", "client")
    Run(f"{LOAD} create web/bulk {RELEASE_FILES} 1; sync")
    rsync = Run("for n in 11 12; do rsync -a --rsync-path='sh -c \"rsync \\\"\\$@\\\" && sync -f /srv\" sh' web/ 192.0.2.$n:/srv/rsync/ & "
                "jobs=\"${jobs:-} $!\"; done; for job in $jobs; do wait $job || exit; done", "client").seconds
    first = apply(f"{RELEASE_FILES} new files through ssh", "client") - base
    print(f"  the files add {first:.1f} s: {first / rsync:.1f} times the {rsync:.1f} s of rsync and sync to both servers")
    print(f"  the files add {apply('one changed file through ssh', 'client') - base:.1f} s")
    apply("one changed file on a node", "node1")
    for machine in "node1", "client":
        for command in "status", "plan":
            seconds = statistics.median(Run(f"aplomb {command} || true", machine).seconds for _ in range(3))
            print(f"{command} on {machine}: {seconds:.2f} s")


def start_sshd():
    """The client is the laptop."""
    Run("ssh-keygen -q -t ed25519 -N '' -f key; mkdir -p /etc/ssh/ssh_config.d; "
        "printf 'IdentityFile %s/key\\nStrictHostKeyChecking no\\nUserKnownHostsFile /dev/null\\nLogLevel ERROR\\n' $PWD >/etc/ssh/ssh_config.d/lab.conf", "client")
    for machine in "node1", "node2", "node3":
        Run("mkdir -p /run/sshd; /usr/sbin/sshd -f /dev/null -h $PWD/key -o AuthorizedKeysFile=$PWD/key.pub -o StrictModes=no", machine)


def dependencies():
    """Adds an application with Express, which a real npm ci installs, and generated libraries. Its build changes one of them in place."""
    def used():
        """A file with several links counts once."""
        return int(Run("du -sB1000 /srv/aplomb/releases | cut -f1", "node2").text) / 1e3

    count = round(80_000 * SCALE)
    Path("shop").mkdir()
    Path("shop/package.json").write_text('{"dependencies": {"express": "4"}}')
    subprocess.run(["npm", "install", "--package-lock-only"], cwd="shop", stdout=LOG, check=True)
    Path("shop/generate.js").write_text(f"""const fs = require('fs'), crypto = require('crypto')
for (let i = 0; i < {count}; i++) {{
  const directory = `node_modules/bulk-${{Math.floor(i / 100)}}/${{Math.floor(i / 10)}}`
  fs.mkdirSync(directory, {{recursive: true}})
  fs.writeFileSync(`${{directory}}/${{i}}.js`, crypto.randomBytes(5000).toString('hex'))
}}
fs.writeFileSync('node_modules/built', '')""")
    print(f"dependencies: {count} files and {count / 100:.0f} MB, besides Express")
    registry = subprocess.check_output(["npm", "config", "get", "registry"], text=True).strip()
    platform = Path("platform.yaml").read_text()
    for name, version, word, installs, builds in (
            ("first release of a Node application", 1, "a", 2, 2), ("a changed line", 2, "a", 0, 2), ("another changed line", 3, "a", 0, 2),
            ("a changed variable", 3, "b", 0, 0)):
        Path("shop/server.js").write_text(
            f"const text = '{version}' + process.env.WORD + require('fs').readFileSync('node_modules/built')\n"
            "require('express')().get('/shop/', (_, response) => response.send(text)).listen(process.env.PORT)")
        Path("platform.yaml").write_text(platform.replace("applications:\n", f"""applications:
  shop:
    on: [node1, node2]
    path: /shop
    port: 8100
    files: shop
    dependencies: {{run: npm ci && node generate.js, inputs: [package.json, package-lock.json, generate.js], keep: node_modules, variables: [npm_config_*, NODE_*]}}
    build: {{run: node --check server.js && printf + >>node_modules/built}}
    command: node server.js
    environment: {{WORD: {word}, npm_config_registry: "{registry}", NODE_OPTIONS: --use-openssl-ca}}
""").replace("    health: /version", "    health: /version\n    port: 8080\n    database: portal"))
        before = used()
        run = measure(name, "apply")
        counts = run.text.count("install the dependencies of shop"), run.text.count("build shop on")
        steps = [(at, line) for at, line in run.lines if re.match(r"\[\d+/\d+]", line)]
        building_s = sum(end - at for (at, line), (end, _) in zip(steps, steps[1:]) if "build shop on" in line)
        print(f"  {counts[0]} runs of npm ci, and {counts[1]} builds in {building_s:.1f} s; node2 uses {used() - before:.0f} MB more")
        require(counts == (installs, builds), "another number was expected")
        require(Run("curl -fsS http://192.0.2.100/shop/", "client").text == f"{version}{word}+", "the release is not served")
    modules = Run("ls -d /srv/aplomb/releases/*/shop.dependencies/node_modules", "node2").text
    copies = [start(each, f"cp -a {modules} {COPY}; sync -f {COPY}") for each in ("node1", "node2")]
    begun = time.time()
    require([each.wait(LIMIT_S) for each in copies] == [0, 0], "cp has failed")
    print(f"cp -a and sync of the dependencies on both servers: {time.time() - begun:.1f} s")
    remove_copies()


def file_rates(name, directory, reader):
    created = float(Run(f"{LOAD} create {directory} 500 1").text)
    read = float(Run(f"{LOAD} read {directory} 500", reader).text)
    written = float(Run(f"{LOAD} append {directory}/large; rm -r {directory}").text)
    print(f"{name}: {created:.0f} files created and {read:.0f} read per second; {written:.1f} MB/s in writes of 8 kB")


def file_speed():
    file_rates("local disk", "/srv/speed", "node1")
    file_rates("shared files", SHARED + "/speed", "node2")
    Run("gluster volume set files performance.write-behind on; sleep 3")
    try:
        file_rates("with Gluster's write-behind", SHARED + "/default", "node2")
    finally:
        Run("gluster volume set files performance.write-behind off; sleep 3")


@functools.cache
def back_up_files():
    fill_volume()
    measure("backup of the files, with its trial", "backup run files")


def file_backup():
    back_up_files()
    measure("backup of the unchanged files", "backup run files")
    Run(f"rm -r {SHARED}/bulk/0")
    measure("restore of one directory", f"backup restore files --path {SHARED}/bulk/0 --confirm volume:files")
    Run(f"{LOAD} read {SHARED}/bulk 100")


def place():
    back_up_files()
    Run(f"find {SHARED}/bulk -mindepth 1 -maxdepth 1 | xargs -P 8 -n 10 rm -r")
    run = measure("restore of all files", "backup restore files --confirm volume:files")
    print(f"  {SHARED_FILES / phase_seconds(run, 'placing the files'):.0f} files placed per second")
    require_files(SHARED, "node2")


def percentile_during(work):
    """Returns the result of some work, and the 99th percentile of an application's use of the shared files meanwhile."""
    Path("probing").touch()
    with start("node1", f"{LOAD} probe {SHARED} {SHARED_FILES}") as prober:
        try:
            result = work()
        finally:
            Path("probing").unlink()
        output = prober.stdout.read()
    require(prober.returncode == 0, "the application has failed: " + output[-500:])
    return result, float(output)


def require_equal_bricks():
    sums = {Run(f"cd {BRICK}/web; find bulk -type f | sort | xargs sha256sum | sha256sum", each).text for each in ("node1", "node2")}
    require(len(sums) == 1, "the bricks differ")
    require_files(BRICK + "/web", "node2")


def heal():
    fill_volume()
    _, usual_ms = percentile_during(lambda: time.sleep(60))
    Run(f"mv {BRICK} /srv/former-brick", "node2")
    wait_for("loss of the brick", lambda: "no-disk" in Run("aplomb volume status files || true").text, 1)
    Run("rm -r /srv/former-brick", "node2")
    run, healing_ms = percentile_during(lambda: measure("heal of an empty brick", f"volume heal files --new-disk node2:{BRICK} --confirm root-disk"))
    print(f"  {SHARED_FILES / run.seconds:.0f} files per second; the application's 99th percentile is {healing_ms:.0f} ms, and usually {usual_ms:.0f} ms")
    require_equal_bricks()


def outage(way):
    """Returns the longest time between two commits while the primary moves."""
    primary, replica = roles()
    await_commit()
    first = len(commits) - 1
    if way == "switchover":
        Run(f"aplomb db switchover database --to {replica}")
    else:
        Run("pid=$(find /run -name aplomb-database-database.pid | xargs head -n1); kill -9 $pid $(pgrep -P $pid)", primary)
    await_commit()
    require(roles()[0] == replica, "the primary has not moved")
    await_commit()
    return longest_gap([at for _, at in commits[first:]])


def failover():
    def outages():
        with steady_writes():
            return {way: [outage(way) for _ in range(3)] for way in ("failover", "switchover")}

    def describe(seconds):
        return f"{statistics.median(seconds):.2f} s ({', '.join(f'{each:.2f}' for each in seconds)})"

    create_tables()
    empty = outages()
    fill_database()
    for way, full in outages().items():
        print(f"{way}: {describe(full)}; with an empty database {describe(empty[way])}")


def own_tool(script):
    """Returns the seconds of a script of the database's account on the primary, until its result is on the disk."""
    primary = roles()[0]
    Run(f"install -d -o {TOOLS['account']} {COPY}; sync", primary)
    return Run(f"cd {COPY}; runuser -u {TOOLS['account']} -- bash -eo pipefail -c {shlex.quote(script)} 2>&1 | tail -n5; sync -f .", primary).seconds


def remove_copies():
    for machine in "node1", "node2":
        Run(f"rm -rf {COPY}", machine)


def compare(seconds, name, other_s):
    print(f"  {seconds:.1f} s are {seconds / other_s:.2f} times {name} ({other_s:.1f} s)")


@functools.cache
def back_up_database():
    fill_database()
    with steady_writes():
        return measure("backup, with its trial", "backup run database")


def copy_seconds(run):
    """Returns the time of a backup up to the end of its copy."""
    storing = [index for index, (_, line) in enumerate(run.lines) if "storing db:" in line]
    require(storing, "the backup has shown no progress")
    return run.lines[storing[-1] + 1][0]


def pgbackrest_backup(kind, level=3):
    """Aplomb's copy has the WAL that makes it consistent. The server has no archive_command, so this pushes those segments."""
    options = f"--pg1-path={DATA} --compress-type=zst --compress-level={level}"
    return own_tool(f"""
        {PGBACKREST} {options} {PG_SOCKET} --process-max=$(nproc) --start-fast --no-archive-check --type={kind} backup
        read -r first _ last < <({PGBACKREST} info | sed -n 's|.*wal start/stop: ||p' | tail -n1)
        for segment in $(ls {DATA}/pg_wal | grep -x '[0-9A-F]*' | sed -n "/$first/,\\$p" | sed "/$last/q"); do
            {PGBACKREST} {options} archive-push {DATA}/pg_wal/$segment
        done""")


def compare_with_pgbackrest(stored_s, restored_s, level):
    """Returns the seconds of pgBackRest's full backup. Like Aplomb's, its restore ends with a recovered server that is shut down."""
    remove_copies()
    own_tool(f"{PGBACKREST} --pg1-path={DATA} {PG_SOCKET} stanza-create")
    full_s = pgbackrest_backup("full", level)
    compare(stored_s, f"pgBackRest's backup at level {level}", full_s)
    files_s = own_tool(f"{PGBACKREST} --pg1-path=$PWD/data --process-max=$(nproc) --target-timeline=current restore")
    recovery_s = own_tool(f"{PGBACKREST_CIPHER} /usr/lib/postgresql/$(cat data/PG_VERSION)/bin/postgres --single -D $PWD/data postgres </dev/null")
    compare(restored_s, f"pgBackRest's restore, of which {recovery_s:.1f} s are the recovery", files_s + recovery_s)
    own_tool("rm -r data")
    return full_s


def backup():
    run = back_up_database()
    stored_s = copy_seconds(run)
    restic = "RESTIC_PASSWORD=benchmark restic --no-cache --quiet --repo=repository"
    with steady_writes():
        own_tool(restic + " init")
        compare(stored_s, "the engine's tool piped to restic", own_tool(f"{TOOLS['backup']} | {restic} backup --stdin"))
        remove_copies()
        compare(stored_s, "the engine's tool", own_tool(TOOLS["backup"] + " >base"))
        tool_s = own_tool(TOOLS["restore"])
        remove_copies()
        name = re.search(r"backup (\w+) is verified", run.text)[1]
        restored_s = measure("restore", f"backup restore database {name} --into node1:{COPY}").seconds
        compare(restored_s, "the engine's tool", tool_s)
        if ENGINE == "postgresql":
            # Level 1 is Aplomb's, and level 3 is pgBackRest's default.
            compare_with_pgbackrest(stored_s, restored_s, 1)
            full_s = compare_with_pgbackrest(stored_s, restored_s, 3)
    # The client would change all parts of the table, so it does not run.
    if ENGINE == "postgresql":
        for kind, rows in ("scattered", "id % 100 = 0"), ("adjacent", f"id < {TABLE_ROWS // 100}"):
            sql(f"UPDATE bulk SET body = reverse(body) WHERE {rows}")
            later_s = copy_seconds(measure(f"backup after a change of 1 % of the rows, {kind}, with its trial", "backup run database"))
            compare(later_s, "pgBackRest's full backup", full_s)
            compare(later_s, "pgBackRest's incremental backup", pgbackrest_backup("incr"))
    remove_copies()


def logs():
    """Each snapshot has a new file of the log, as on a busy day, so that the restore needs all of them."""
    def snapshots():
        return int(Run("ls /srv/lab-backups/snapshots | wc -l").text)

    back_up_database()
    primary, wanted = roles()[0], snapshots() + LOG_SNAPSHOTS
    Run("aplomb backup set database archive-every=1s")
    Run(f"while [ $(ls /srv/lab-backups/snapshots | wc -l) -lt {wanted} ]; do"
        f" runuser -u {TOOLS['account']} -- bash -ec {shlex.quote(TOOLS['next_log'])} >/dev/null; before=$(ls /srv/lab-backups/snapshots | wc -l);"
        " while [ $(ls /srv/lab-backups/snapshots | wc -l) = $before ]; do sleep 0.1; done; done", primary)
    Run("aplomb backup set database archive-every=1m")
    run = measure(f"restore with {LOG_SNAPSHOTS} snapshots of the log", f"backup restore database --into node1:{COPY}")
    if "reading the log" in run.text:
        print(f"  fetching the log has taken {phase_seconds(run, 'reading the log'):.0f} s")
    else:
        print("  fetching the log has ended before a line of progress was due")
    remove_copies()


def table():
    back_up_database()
    with steady_writes():
        before = time.strftime("%FT%TZ", time.gmtime())
        time.sleep(1)
        sql("DELETE FROM small")
        measure("restore of one table", f"backup restore database --table portal.small --time {before} --confirm db:database")
    require(sql("SELECT body FROM small") == "original", "the table is not restored")


def clone():
    fill_database()
    with steady_writes():
        tool_s = own_tool(TOOLS["clone"])
        remove_copies()
        replica = roles()[1]
        compare(measure("clone", f"db clone database {replica} --confirm {replica}:{DATA}").seconds, "the engine's tool", tool_s)


def reinstall(*machines):
    for action in "kill", "wipe", "start":
        for machine in machines:
            lab(action, machine)


def replace():
    fill_volume()
    fill_database()
    Run("aplomb db switchover database --to node1")
    with steady_writes():
        reinstall("node2")
        wait_for("loss of node2", lambda: "offline" in Run("aplomb db status").text, 1)
        measure("machine replace", "machine replace node2")
    require_equal_bricks()


def rebuild():
    back_up_files()
    back_up_database()
    Run("aplomb backup export-key >lab.key")
    reinstall("node1", "node2", "node3")
    with start("node2", "for _ in {1..600}; do sleep 10; (aplomb status || true) 2>&1 | grep 'shared files may be missing' && exit; done; exit 1") as watcher:
        try:
            run = measure("rebuild", "rebuild --key lab.key --files-last --confirm rebuild")
            require(watcher.poll() == 0, "the status has not named the missing files")
        finally:
            watcher.terminate()
    served_s = next(at for at, line in run.lines if re.match(r"\[\d+/\d+] restore the shared files", line))
    print(f"  the site has served after {served_s:.0f} s; {SHARED_FILES / phase_seconds(run, 'placing the files'):.0f} files placed per second")
    require(int(sql("SELECT count(*) FROM bulk")) == TABLE_ROWS, "rows are missing")
    require_files(SHARED, "node1")


def main():
    print(f"{ENGINE} at scale {SCALE:g}, with {Run('restic version').text.split(' compiled')[0]}")
    failed = False
    for row in release, dependencies, file_speed, file_backup, place, heal, failover, backup, logs, table, clone, replace, rebuild:
        name = row.__name__.replace("_", "-")
        if name in (sys.argv[5:] or [name]):
            try:
                row()
            except Failure as failure:
                print(f"FAILED: {name}: {failure}")
                failed = True
    sys.exit(failed)


if __name__ == "__main__":
    main()
