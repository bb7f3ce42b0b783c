"""The proportional set size (PSS) that a group of processes would have on a machine of their own.

The kernel's PSS divides a page of a file among all processes of the host that map it. Simulated machines share their
programs and libraries, so that figure would be too low. Here, a page is divided only among the given processes.
"""

import array
import collections
import os
import re
from pathlib import Path

PAGE_BYTES = os.sysconf("SC_PAGE_SIZE")
PRESENT_FILE_PAGE = 1 << 63 | 1 << 61  # proc_pid_pagemap(5)


def file_pages(pid):
    """Returns the resident pages of files and of shared memory, as (device, inode, page number)."""
    pages = set()
    with open(f"/proc/{pid}/pagemap", "rb", buffering=0) as pagemap:
        for line in Path(f"/proc/{pid}/maps").read_text().splitlines():
            addresses, _, offset, device, inode = line.split()[:5]
            if inode != "0":
                start, end = (int(each, 16) // PAGE_BYTES for each in addresses.split("-"))
                entries = array.array("Q", os.pread(pagemap.fileno(), (end - start) * 8, start * 8))
                first = int(offset, 16) // PAGE_BYTES
                pages.update((device, inode, first + i) for i, entry in enumerate(entries)
                             if entry & PRESENT_FILE_PAGE == PRESENT_FILE_PAGE)
    return pages


def anonymous_bytes(pid):
    return int(re.search(r"Pss_Anon: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text())[1]) * 1024


def pss(pids):
    """Returns the anonymous and the file-backed bytes of each process. One that exits meanwhile is omitted."""
    found = {}
    for pid in pids:
        try:
            found[pid] = anonymous_bytes(pid), file_pages(pid)
        except (FileNotFoundError, ProcessLookupError):
            pass
    users = collections.Counter(page for _, pages in found.values() for page in pages)
    return {pid: (anonymous, sum(PAGE_BYTES / users[page] for page in pages)) for pid, (anonymous, pages) in found.items()}
