"""files.py DIRECTORY ROUNDS: the measurements of `run`, inside its namespaces."""
import concurrent.futures
import itertools
import os
import statistics
import subprocess
import sys
import time

HOST = "192.0.2.1"
SECONDS = 1.5
SMALL = os.urandom(10_000)
LARGE_BYTES = 32 << 20
# Those of Safety and Tuning.
OPTIONS = """network.ping-timeout 5 performance.write-behind off performance.md-cache-timeout 0 performance.open-behind off
    performance.quick-read off features.cache-invalidation on performance.cache-invalidation on client.strict-locks on
    performance.global-cache-invalidation on cluster.shd-max-threads 8 performance.enable-least-priority off""".split()
UNCACHED = "--direct-io-mode=enable --attribute-timeout=0"
SYNC = "--fuse-mountopts=sync"
# The volume and the client's options of each setting. Only the volume "durable" has the attribute D.
SETTINGS = {
    "neither": ("plain", ""),
    "flushes": ("durable", SYNC),
    "no caches": ("plain", UNCACHED),
    "both": ("durable", f"{SYNC} {UNCACHED}"),
}
NAMES = itertools.count()


def sh(script):
    return subprocess.run(["sh", "-ec", script], check=True, stdout=subprocess.PIPE, text=True).stdout


def set_up(images):
    sh(f"ip link set lo up; ip address add {HOST}/32 dev lo")
    sh("for d in /run /mnt /var/lib/glusterd /var/log/glusterfs; do mount -t tmpfs none $d; done; glusterd")
    for disk in "abc":
        sh(f"""mkfs.ext4 -q -E lazy_itable_init=0,lazy_journal_init=0 -T default {images}/{disk} 2G
            mkdir /mnt/{disk}; mount -o loop {images}/{disk} /mnt/{disk}""")
    for volume in ("plain", "durable"):
        bricks = " ".join(f"{HOST}:/mnt/{disk}/{volume}" for disk in "abc")
        sh(f"gluster --mode=script volume create {volume} replica 3 arbiter 1 {bricks} force")
        sh(f"gluster --mode=script volume set {volume} {' '.join(OPTIONS)}")
        sh(f"gluster volume start {volume}")
    sh("chattr +D /mnt/?/durable")
    for name, (volume, options) in SETTINGS.items():
        sh(f"mkdir '/mnt/{name}'; glusterfs --volfile-server={HOST} --volfile-id=/{volume} {options} '/mnt/{name}'")


def rate(action):
    """Repeats an action for a fixed time, and returns its runs per second."""
    start, count = time.monotonic(), 0
    while time.monotonic() < start + SECONDS:
        action()
        count += 1
    return count / (time.monotonic() - start)


def create(directory):
    number = next(NAMES)
    path = f"{directory}/{number}"
    with open(path + ".tmp" * (number % 2), "wb") as file:
        file.write(SMALL)
    if number % 2:
        os.rename(path + ".tmp", path)
    return path


def create_in_parallel(directory):
    def writer(number):
        os.mkdir(f"{directory}/writer{number}")
        return rate(lambda: create(f"{directory}/writer{number}"))

    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        return sum(pool.map(writer, range(8)))


def read(path, block_bytes):
    with open(path, "rb", buffering=0) as file:
        while file.read(block_bytes):
            pass


def write(path, block_bytes):
    """Returns MB/s, for a file that ends at LARGE_BYTES or after the fixed time."""
    block, start = os.urandom(block_bytes), time.monotonic()
    with open(path, "wb", buffering=0) as file:
        while file.tell() < LARGE_BYTES and time.monotonic() < start + SECONDS:
            file.write(block)
        size = file.tell()
    return size / (time.monotonic() - start) / 1e6


def measure(directory):
    os.mkdir(directory)
    small, large = create(directory), f"{directory}/large"
    found = {
        "files of 10 kB created per second": rate(lambda: create(directory)),
        "the same, by 8 threads": create_in_parallel(directory),
        "reads of one such file per second": rate(lambda: read(small, 65536)),
        "stat calls per second": rate(lambda: os.stat(small)),
        "MB/s written in blocks of 8 kB": write(large, 8192),
        "MB/s written in blocks of 1 MB": write(large, 1 << 20),
    }
    for label, block_bytes in (("8 kB", 8192), ("1 MB", 1 << 20)):
        found[f"MB/s read again in blocks of {label}"] = rate(lambda: read(large, block_bytes)) * os.stat(large).st_size / 1e6
    os.unlink(large)
    return found


def main(images, rounds):
    set_up(images)
    results = {}
    for number in range(rounds):
        for name in SETTINGS:
            for row, value in measure(f"/mnt/{name}/{name}{number}").items():
                results.setdefault(row, {}).setdefault(name, []).append(value)
    print(sh("gluster --version | head -n 1; uptime; dd if=/dev/zero of=/mnt/a/probe bs=4k count=500 oflag=dsync 2>&1 | tail -n 1"))
    print("| median (least to most) |", " | ".join(SETTINGS), "|")
    for row, columns in results.items():
        cells = (f"{statistics.median(each):.1f} ({min(each):.1f} to {max(each):.1f})" for each in columns.values())
        print("|", row, "|", " | ".join(cells), "|")


main(sys.argv[1], int(sys.argv[2]))
