"""A scenario is a list of rows that run in order, in one house."""

import contextlib
import dataclasses
import pathlib
import shutil
import sys
import time
from collections.abc import Callable, Iterator, Mapping, Sequence

from browser import Browser
from house import ADMIN, House
from inputs import Inputs, Size
from meter import Cost, Meter
from ports import release_ports
from processes import Failure

CLI, HTTP, BROWSER, SCREEN, ZEROMQ = "cli", "http", "browser", "screen", "zeromq"
SET_UP_SECONDS = 300
RATE, BURST_SECONDS = 200, 5  # A node's default limit for each client


def expect(what: str, found: object, wanted: object) -> None:
    if found != wanted:
        raise Failure(f"{what}: expected {wanted}, but found {str(found)[:200]}")


class Bench:
    """What a row works with."""

    def __init__(self, house: House, size: Size, seed: int) -> None:
        self.house, self.size, self.inputs, self.meter = house, size, Inputs(house.folder, seed), Meter(house)
        self.via = CLI
        self.cost: Cost | None = None
        self.browsers: dict[str, Browser] = {}
        self.allowance_full_at = 0.0

    @contextlib.contextmanager
    def measure(self, count: int = 1) -> Iterator[Cost]:
        """Measures the row's work on `count` items. The web server's allowance for the admin first recovers from the previous row."""
        if self.via in (HTTP, BROWSER):
            time.sleep(max(0, self.allowance_full_at - time.monotonic()))
        self.cost = Cost(count)
        with self.meter.measure(self.cost):
            yield self.cost
        if self.via in (HTTP, BROWSER):
            used = min(BURST_SECONDS, self.cost.requests / RATE)
            self.allowance_full_at = time.monotonic() + (BURST_SECONDS if self.cost.limited else used)

    def pause(self, seconds: float) -> None:
        """Waits as a person would, without counting the time."""
        time.sleep(seconds)
        if self.cost:
            self.cost.wall_seconds -= seconds

    def browser(self, user: str = ADMIN) -> Browser:
        if user not in self.browsers:
            self.browsers[user] = Browser(self.house, user)
        self.meter.clients = [self.browsers[user].pid]
        return self.browsers[user]


@dataclasses.dataclass(frozen=True)
class Row:
    feature: str
    via: str
    action: Callable[[Bench], None]  # It calls Bench.measure once, and then checks the result.
    needed: bool = False  # Later rows depend on its changes, so it also runs if only they are selected.
    targets: Mapping[str, float] = dataclasses.field(default_factory=dict, compare=False)  # The most for each figure, at the largest size


@dataclasses.dataclass
class Outcome:
    cost: Cost | None
    error: str = ""


@dataclasses.dataclass(frozen=True)
class Scenario:
    prepare: Callable[[Bench], None]
    rows: Sequence[Row]
    machines: int = 1
    node_options: str = ""

    def run(self, selected: Sequence[Row], folder: pathlib.Path, size: Size, seed: int, limit: float) -> Iterator[tuple[Row, Outcome]]:
        """Yields an outcome for each selected row, whatever fails. Keeps the folder only after a failure."""
        folder.mkdir()
        failed = False
        with contextlib.ExitStack() as cleanup:
            cleanup.callback(release_ports)
            bench = Bench(House(folder, cleanup, self.node_options), size, seed)
            set_up = _attempt(bench, self._set_up, SET_UP_SECONDS)
            for row in self.rows[:self.rows.index(selected[-1]) + 1]:
                if row not in selected and not row.needed:
                    continue
                bench.via = row.via
                outcome = Outcome(None, f"the set-up failed: {set_up.error}") if set_up.error else _attempt(bench, row.action, limit)
                failed = failed or bool(outcome.error)
                if row in selected:
                    yield row, outcome
                elif outcome.error:
                    print(f"{row.feature}, which prepares later rows, failed: {outcome.error}", file=sys.stderr)
        if not failed:
            shutil.rmtree(folder)

    def _set_up(self, bench: Bench) -> None:
        bench.house.start(self.machines)
        self.prepare(bench)


def _attempt(bench: Bench, action: Callable[[Bench], None], limit: float) -> Outcome:
    bench.cost, bench.meter.clients = None, []
    bench.house.allow(limit)
    try:
        action(bench)
        if bench.via == BROWSER:
            for browser in bench.browsers.values():
                browser.leave()
    except Exception as error:  # An unexpected response must not lose the other rows either.
        return Outcome(bench.cost, str(error) if isinstance(error, Failure) else repr(error))
    return Outcome(bench.cost)
