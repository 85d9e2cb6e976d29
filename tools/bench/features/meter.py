"""Measures what a step costs the client and all programs of a house."""

import contextlib
import dataclasses
import resource
import time
from collections.abc import Callable, Iterator

import metrics
import procfs
from house import House

ROLES = {"gavel-node": "node", "gavel-web": "web"}


@dataclasses.dataclass
class Cost:
    count: int  # The number of rows, documents or operations
    wall_seconds: float = 0
    cpu_seconds: dict[str, float] = dataclasses.field(default_factory=dict)  # By role: client, node, web and other
    peak_megabytes: dict[str, float] = dataclasses.field(default_factory=dict)  # Of each role's largest process
    web_added_megabytes: float = 0
    file_megabytes: float = 0
    requests: int = 0
    limited: int = 0
    figures: dict[str, float] = dataclasses.field(default_factory=dict)  # What only this row reports, by name

    @property
    def all_cpu_seconds(self) -> float:
        return sum(self.cpu_seconds.values())


class Meter:
    def __init__(self, house: House) -> None:
        self.house = house
        self.clients: list[int] = []  # Running clients, such as a screen or a browser. Their descendants count too.
        self.last_scrape = 0.0

    def _roles(self) -> dict[int, str]:
        roles = {pid: "client" for client in self.clients for pid in (client, *procfs.descendants(client))}
        for machine in self.house.machines:
            for pid in (machine.process.pid, *procfs.descendants(machine.process.pid)):
                roles[pid] = ROLES.get(procfs.program_of(pid), "other")
        return roles

    def _requests(self) -> tuple[int, int]:
        """The requests that the nodes have received, and those that the rate limit has refused."""
        time.sleep(max(0, self.last_scrape + metrics.CACHE_SECONDS - time.monotonic()))
        text = "".join(metrics.read(machine.metrics_url) for machine in self.house.machines)
        self.last_scrape = time.monotonic()
        calls, limited = (sum(metrics.values(text, name)) for name in ("gavel_calls_total", 'gavel_calls_refused_total{reason="rate"}'))
        return int(calls), int(limited)

    @contextlib.contextmanager
    def measure(self, cost: Cost) -> Iterator[None]:
        """Fills in `cost`. If the step fails, a node may be down, so its requests are not counted."""
        requests, limited = self._requests()
        roles = self._roles()
        for pid in roles:
            with contextlib.suppress(OSError):
                procfs.reset_peak(pid)
        web_before = max((_or_zero(procfs.peak_bytes, pid) / 1e6 for pid, role in roles.items() if role == "web"), default=0)
        cpu_before = {pid: _or_zero(procfs.cpu_seconds_with_children, pid) for pid in roles}
        self.house.client_megabytes = 0
        commands_before, start = _cpu_of_commands(), time.monotonic()
        try:
            yield
        finally:
            cost.wall_seconds += time.monotonic() - start
            cost.cpu_seconds = {"client": _cpu_of_commands() - commands_before, "node": 0, "web": 0, "other": 0}
            cost.peak_megabytes = {"client": self.house.client_megabytes, "node": 0, "web": 0, "other": 0}
            running = self._roles()
            # A server that has exited adds the CPU time of its whole life to that of `gavel serve`.
            cost.cpu_seconds["other"] -= sum(cpu_before[pid] for pid in roles.keys() - running.keys() if roles[pid] in ROLES.values())
            for pid, role in running.items():
                cost.cpu_seconds[role] += _or_zero(procfs.cpu_seconds_with_children, pid) - cpu_before.get(pid, 0)
                cost.peak_megabytes[role] = max(cost.peak_megabytes[role], _or_zero(procfs.peak_bytes, pid) / 1e6)
            cost.web_added_megabytes = max(0, cost.peak_megabytes["web"] - web_before)
        requests_after, limited_after = self._requests()
        cost.requests, cost.limited = max(0, requests_after - requests), max(0, limited_after - limited)


def _or_zero(read: Callable[[int], float], pid: int) -> float:
    """A short-lived process can exit after it is listed."""
    with contextlib.suppress(OSError):
        return read(pid)
    return 0


def _cpu_of_commands() -> float:
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime
