"""Says what a partition means for each running auction."""

import re

from client import term_of
from local_cluster import LocalCluster, Node

BUILT_IN_GROUP = re.compile(r"directory|lobby|likes|.*/.*")


def auction_voters(cluster: LocalCluster) -> dict[str, list[str]]:
    """Asks each node for its own view, which needs no quorum. The most advanced replica decides."""
    status = cluster.client().try_ask("status") or {"groups": []}
    rows = sorted(status["groups"], key=lambda row: (row["applied"], term_of(row)))
    return {row["group"]: row["voters"] for row in rows if not row["ended"] and not BUILT_IN_GROUP.fullmatch(row["group"])}


def is_up(node: Node) -> bool:
    return bool(node.alive() and not node.process.stopped())


def are_connected(one: Node, other: Node) -> bool:
    return is_up(one) and is_up(other) and one.number not in other.faults.blocked and other.number not in one.faults.blocked


def describe(cluster: LocalCluster, auction: str, names: list[str], sides: dict[str, list[Node]]) -> str:
    """Earlier partitions count too. The lines are short, because the lab's shell is narrow."""
    voters = [node for node in cluster.nodes if node.name in names]
    needed = len(names) // 2 + 1
    can_lead = {node for node in voters if sum(are_connected(node, other) for other in voters) >= needed}
    parts = {side: [node for node in voters if node in nodes] for side, nodes in sides.items()}
    if unlisted := [node for node in voters if not any(node in nodes for nodes in sides.values())]:
        parts["Reach both sides"] = unlisted
    lines = [f"{auction} needs {needed} of its {len(names)} voters:"]
    for side, nodes in parts.items():
        listed = ", ".join(node.name + ("" if is_up(node) else " (down)") for node in nodes)
        lines.append(f"  {side}: {listed or 'none'}" + (" (quorum)" if can_lead.intersection(nodes) else ""))
    if not can_lead:
        lines.append("No side has a quorum, so bidding stops until you heal the network.")
    return "\n".join(lines)
