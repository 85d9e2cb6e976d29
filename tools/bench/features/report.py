"""Turns the outcomes into a table or JSON, with the worst growth first."""

import dataclasses
from collections.abc import Callable, Mapping, Sequence
from typing import Any

from meter import Cost
from scenario import Outcome

NOISE_SECONDS = 0.005  # A smaller total is mostly the idle programs' background work.
MEASURES: dict[str, Callable[[Cost], float]] = {
    "wall": lambda cost: cost.wall_seconds,
    "cpu": lambda cost: cost.all_cpu_seconds,
    "node_cpu": lambda cost: cost.cpu_seconds["node"],
}
CPU_GROWTH = "growth of the CPU time"
HEADINGS = [
    ["", "", "", "WALL", "CPU s", "", "", "", "ms EACH", "", "", "", "PEAK MB", "", "", "WEB", "FILE", "GROWTH", "", ""],
    ["FEATURE", "VIA", "COUNT", "s", "CLIENT", "NODE", "WEB", "OTHER", "CPU", "NODE", "REQUESTS", "LIMITED", "CLIENT", "NODE", "WEB", "+MB",
     "MB", "WALL", "CPU", "NODE"],
]


@dataclasses.dataclass
class Result:
    feature: str
    via: str
    targets: Mapping[str, float]
    outcomes: dict[float, Outcome] = dataclasses.field(default_factory=dict)  # By scale

    def failed(self) -> bool:
        return any(outcome.error for outcome in self.outcomes.values())

    def growth(self) -> dict[str, float]:
        """The cost of one item at the largest scale, divided by that at the smallest."""
        if len(self.outcomes) < 2 or self.failed():
            return {}
        small, large = (self.outcomes[choose(self.outcomes)].cost for choose in (min, max))
        assert small and large
        return {name: (measure(large) / large.count) / (max(measure(small), NOISE_SECONDS) / small.count)
                for name, measure in MEASURES.items()}

    def figures(self) -> dict[str, dict[float, float]]:
        """The row's own figures, by name and scale."""
        figures: dict[str, dict[float, float]] = {}
        for scale, outcome in sorted(self.outcomes.items()):
            for name, value in (outcome.cost.figures if outcome.cost and not outcome.error else {}).items():
                figures.setdefault(name, {})[scale] = value
        if CPU_GROWTH in self.targets and (growth := self.growth()):
            figures[CPU_GROWTH] = {max(self.outcomes): growth["cpu"]}
        return figures


def worst_first(results: Sequence[Result]) -> list[Result]:
    return sorted(results, key=lambda result: (result.failed(), max(result.growth().values(), default=0)), reverse=True)


def as_json(results: Sequence[Result], seed: int) -> dict[str, Any]:
    return {"seed": seed, "rows": [
        {"feature": result.feature, "via": result.via, "growth": result.growth() or None, "targets": dict(result.targets),
         "runs": [{"scale": scale, "error": outcome.error or None, **(dataclasses.asdict(outcome.cost) if outcome.cost else {})}
                  for scale, outcome in sorted(result.outcomes.items())]} for result in worst_first(results)]}


def _figure(value: float, decimals: int) -> str:
    return f"{value:.{decimals}f}" if value else "-"


def _cells(cost: Cost) -> list[str]:
    return [str(cost.count), _figure(cost.wall_seconds, 2), *(_figure(seconds, 2) for seconds in cost.cpu_seconds.values()),
            *(_figure(1000 * MEASURES[name](cost) / cost.count, 2) for name in ("cpu", "node_cpu")), str(cost.requests), str(cost.limited),
            *(_figure(cost.peak_megabytes[role], 0) for role in ("client", "node", "web")), _figure(cost.web_added_megabytes, 0),
            _figure(cost.file_megabytes, 2)]


def _aligned(lines: Sequence[Sequence[str]], texts: int) -> list[str]:
    """The first `texts` columns are aligned to the left."""
    widths = [max(len(line[column]) for line in lines if column < len(line)) for column in range(len(lines[0]))]
    return [" ".join(cell.ljust(width) if column < texts else cell.rjust(width)
                     for column, (cell, width) in enumerate(zip(line, widths))).rstrip() for line in lines]


def _figures_table(results: Sequence[Result]) -> list[str]:
    """A target is compared with the figure at the largest scale."""
    scales = sorted({scale for result in results for scale in result.outcomes})
    lines = [["FEATURE", "VIA", "FIGURE", *(f"AT {scale:g}x" for scale in scales), "TARGET", ""]]
    for result in results:
        for number, (name, values) in enumerate(result.figures().items()):
            line = [*(["", ""] if number else [result.feature, result.via]), name]
            line += [f"{values[scale]:.2f}" if scale in values else "-" for scale in scales]
            if name in result.targets:
                line += [f"{result.targets[name]:g}", "met" if values[max(values)] <= result.targets[name] else "MISSED"]
            lines.append(line)
    return [*_aligned(lines, 3), ""] if lines[1:] else []


def as_table(results: Sequence[Result], seed: int) -> str:
    """Each feature has one line for each scale."""
    lines, errors = list(HEADINGS), []
    for result in worst_first(results):
        for number, (scale, outcome) in enumerate(sorted(result.outcomes.items())):
            names = ["", ""] if number else [result.feature, result.via]
            cells = _cells(outcome.cost) if outcome.cost and outcome.cost.cpu_seconds else []
            lines.append(names + cells + ["FAILED"] * bool(outcome.error))
            if outcome.error:
                errors.append(f"{result.feature} ({result.via}) failed at scale {scale:g}: {outcome.error}")
        lines[-1] += [f"{ratio:.1f}" for ratio in result.growth().values()]
    return "\n".join([*_aligned(lines, 2), "", *_figures_table(results), *errors, f"Seed: {seed}"])
