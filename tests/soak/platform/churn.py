"""Changes the names in a shared directory, and describes a brick, for tests/soak/repairs.

  churn.py change DIRECTORY SEED   renames directories, makes links and rewrites files, while the file "writing" exists
  churn.py brick DIRECTORY         prints each entry's GFID, attributes and checksum; fails unless the handles match the entries
"""
import hashlib
import os
import random
import stat
import sys
import time
import uuid

LIMIT_S = 3600
NAMES = [b"plain", b"with space", b"caf\xe9", "été".encode(), b"line\nbreak"]


def change(root, seed):
    """The directories of bulk only move, so each of their files must remain."""
    rng = random.Random(seed)
    bulk, moved, other = (os.fsencode(f"{root}/{each}") for each in ("bulk", "bulk/moved", "churn"))
    for each in moved, other + b"/a", other + b"/b":
        os.makedirs(each, exist_ok=True)
    # Most of them never move, so that the direct copy has something to keep.
    movable = sorted({each for parent in (bulk, moved) for each in os.listdir(parent) if each.isdigit()})[::5]

    def name():
        return os.path.join(other, rng.choice([b"a", b"b"]), rng.choice(NAMES) + b"%d" % rng.randrange(8))

    def move(back):
        each = rng.choice(movable)
        places = [os.path.join(bulk, each), os.path.join(moved, each)]
        source, target = places if os.path.exists(places[0]) else reversed(places)
        os.rename(source, target)
        if back:
            time.sleep(rng.random() / 10)
            os.rename(target, source)

    def write(mode):
        with open(name(), mode, opener=lambda path, flags: os.open(path, flags | os.O_NOFOLLOW, 0o644)) as file:
            file.write(rng.randbytes(rng.choice([10, 10, 50_000])))

    def fail_to_remove():
        """Gluster records the name although nothing changes, in a directory that awaits no heal."""
        os.rmdir(os.path.join(bulk, b"still", rng.choice(os.listdir(bulk + b"/still"))))

    def link_bulk():
        directory = os.path.join(bulk, rng.choice([each for each in os.listdir(bulk) if each.isdigit()]))
        os.link(os.path.join(directory, rng.choice(os.listdir(directory))), name() + b".bulk")

    actions = [
        lambda: move(True), lambda: move(False), lambda: write("wb"), lambda: write("ab"), lambda: write("r+b"), link_bulk, fail_to_remove,
        lambda: os.link(name(), name(), follow_symlinks=False), lambda: os.symlink(b"target", name()), lambda: os.rename(name(), name()),
        lambda: os.unlink(name()), lambda: os.unlink(name() + b".bulk"), lambda: os.chmod(name(), rng.choice([0o600, 0o640])),
        lambda: os.lchown(name(), rng.randrange(5000, 5003), 5000)]
    done, deadline = 0, time.time() + LIMIT_S
    while os.path.exists("writing") and time.time() < deadline:
        try:
            rng.choice(actions)()
            done += 1
        except OSError:
            pass  # a random name may exist or not, and a machine may be off
        time.sleep(0.05)
    print(done, "changes")


def entries(root):
    for directory, directories, files in os.walk(root):
        directories[:] = sorted(each for each in directories if not each.startswith(b".glusterfs"))
        for each in sorted(directories + files):
            yield os.path.join(directory, each)


def describe(root, path):
    found = os.lstat(path)
    contents = ""
    if stat.S_ISREG(found.st_mode):
        with open(path, "rb") as file:
            contents = hashlib.sha256(file.read()).hexdigest()
    elif stat.S_ISLNK(found.st_mode):
        contents = os.readlink(path)
    return f"{os.path.relpath(path, root)} {found.st_mode:o} {found.st_uid}:{found.st_gid} {contents}"


def brick(directory):
    root, handles = os.fsencode(directory), set()
    for path in entries(root):
        gfid = str(uuid.UUID(bytes=os.getxattr(path, "trusted.gfid", follow_symlinks=False)))
        handle = os.fsencode(f"{directory}/.glusterfs/{gfid[:2]}/{gfid[2:4]}/{gfid}")
        is_directory = stat.S_ISDIR(os.lstat(path).st_mode)
        assert os.stat(handle, follow_symlinks=is_directory).st_ino == os.lstat(path).st_ino, f"the handle of {path} leads elsewhere"
        handles.add(gfid)
        print(gfid, describe(root, path))
    for parent, directories, files in os.walk(directory + "/.glusterfs"):
        if len(os.path.relpath(parent, directory + "/.glusterfs")) == len("aa/bb"):
            for gfid in set(directories + files) - handles:
                target = os.path.realpath(f"{parent}/{gfid}")
                assert target == directory or ".glusterfs-anonymous" in target, f"the handle {gfid} has no entry"


if __name__ == "__main__":
    {"change": change, "brick": brick}[sys.argv[1]](*sys.argv[2:])
