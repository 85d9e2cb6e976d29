"""Reads the CPU time and the memory of running processes."""

import contextlib
import ctypes
import os
import pathlib
import re
import time

_libc = ctypes.CDLL(None)


def _read(pid: int, name: str) -> str:
    """Returns an empty text if the process has exited."""
    try:
        return pathlib.Path(f"/proc/{pid}/{name}").read_text()
    except OSError:
        return ""


def program_of(pid: int) -> str:
    return _read(pid, "comm").strip()


def descendants(pid: int) -> list[int]:
    threads = []
    with contextlib.suppress(OSError):
        threads = os.listdir(f"/proc/{pid}/task")
    children = [int(child) for thread in threads for child in _read(pid, f"task/{thread}/children").split()]
    return children + [one for child in children for one in descendants(child)]


def cpu_seconds(pid: int) -> float:
    """Includes the children that the process has waited for. Its own time comes from its clock, because /proc counts in 10 ms."""
    clock = ctypes.c_int()
    fields = _read(pid, "stat").rpartition(")")[2].split()
    if fields and _libc.clock_getcpuclockid(pid, ctypes.byref(clock)) == 0:
        with contextlib.suppress(OSError):
            return time.clock_gettime(clock.value) + (int(fields[13]) + int(fields[14])) / os.sysconf("SC_CLK_TCK")
    return 0


def peak_megabytes(pid: int) -> float:
    found = re.search(r"VmHWM:\s*(\d+)", _read(pid, "status"))
    return int(found[1]) * 1024 / 1e6 if found else 0


def reset_peak(pid: int) -> None:
    with contextlib.suppress(OSError):
        pathlib.Path(f"/proc/{pid}/clear_refs").write_text("5")
