"""Reads the state of processes from /proc. Unless a function says otherwise, it raises OSError if the process has exited."""

import contextlib
import ctypes
import os
import pathlib
import re
import time
from typing import NamedTuple

_libc = ctypes.CDLL(None)


class Connection(NamedTuple):
    local: str  # "address:port" in the kernel's hexadecimal form
    remote: str
    inode: str


def read(pid: int, name: str) -> str:
    return pathlib.Path(f"/proc/{pid}/{name}").read_text(errors="surrogateescape")


def stat_fields(pid: int) -> list[str]:
    """The fields after the program's name, which may contain spaces. The first is field 3 of proc(5)."""
    return read(pid, "stat").rpartition(")")[2].split()


def number(pid: int, field: str, file: str = "status") -> int:
    if not (found := re.search(rf"(?m)^{field}:\s*(\d+)", read(pid, file))):
        raise ProcessLookupError(f"/proc/{pid}/{file} has no {field}")
    return int(found[1])


def catches(pid: int, signal: int) -> bool:
    return bool(int(read(pid, "status").partition("SigCgt:")[2].split()[0], 16) >> (signal - 1) & 1)


def memory_bytes(pid: int, field: str = "VmRSS") -> int:
    return 1024 * number(pid, field)


def peak_bytes(pid: int) -> int:
    return memory_bytes(pid, "VmHWM")


def reset_peak(pid: int) -> None:
    pathlib.Path(f"/proc/{pid}/clear_refs").write_text("5")


def cpu_seconds(pid: int) -> float:
    """The time of all threads. It comes from the process's clock, because /proc counts in steps of 10 ms."""
    clock = ctypes.c_int()
    if _libc.clock_getcpuclockid(pid, ctypes.byref(clock)) != 0:
        raise ProcessLookupError(f"process {pid} has exited")
    return time.clock_gettime(clock.value)


def cpu_seconds_with_children(pid: int) -> float:
    """Includes the children that the process has waited for."""
    return cpu_seconds(pid) + sum(map(int, stat_fields(pid)[13:15])) / os.sysconf("SC_CLK_TCK")


def open_files(pid: int) -> list[str]:
    """What each descriptor refers to, such as a path or "socket:[INODE]"."""
    targets = []
    for entry in pathlib.Path(f"/proc/{pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):  # The process has closed it.
            targets.append(os.readlink(entry))
    return targets


def connections(pid: int) -> list[Connection]:
    """The established TCP connections over IPv4 in the process's network namespace."""
    rows = (line.split() for line in read(pid, "net/tcp").splitlines()[1:])
    return [Connection(row[1], row[2], row[9]) for row in rows if row[3] == "01"]


def program_of(pid: int) -> str:
    """Returns an empty name if the process has exited."""
    with contextlib.suppress(OSError):
        return read(pid, "comm").strip()
    return ""


def children(pid: int) -> list[int]:
    """Returns an empty list if the process has exited."""
    found: list[int] = []
    with contextlib.suppress(OSError):
        for thread in os.listdir(f"/proc/{pid}/task"):
            with contextlib.suppress(OSError):
                found += map(int, read(pid, f"task/{thread}/children").split())
    return sorted(found)


def descendants(pid: int) -> list[int]:
    """Lists each process before its children."""
    return [one for child in children(pid) for one in (child, *descendants(child))]
