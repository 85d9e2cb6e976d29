"""Every node of a cluster restarted, one after the other, while it goes on serving: SIGTERM, the end, a new start, and the
next one when this one is caught up in everything that it serves. Whoever is idle node manager comes last.
"""

import time
from collections.abc import Collection

from advice import command_for, restart_command
from client import DIRECTORY
from local_cluster import LocalCluster
from processes import Failure, wait_until

PATIENCE = 15  # seconds, for the end of a node and for its catching up


def rolling_restart(cluster, say=print, groups=None):
    """Raises Failure when a node does not end by itself and well, or does not come back. `groups`: see Client.behind."""
    rest = cluster.live()
    if len(rest) < 3:
        raise Failure("a rolling restart needs three nodes, so that a quorum remains while one restarts")
    require_spare_voters(cluster, groups)

    def calm() -> bool:  # a change of the leader passes in a moment
        calm.problem = cluster.client().behind([node.name for node in rest], groups)
        return not calm.problem
    wait_until("all nodes have caught up", calm, PATIENCE, 0.2)
    for node in cluster.nodes:
        if node not in rest:
            say(f"{node.name} is down; skipping it")
    while rest:
        manager = cluster.client().wait_for_leader(DIRECTORY)
        node = next((node for node in rest if node.name != manager), rest[0])
        rest.remove(node)
        restart(cluster, node, say, " (the metadata leader)" if node.name == manager else "", groups)
        if rest:
            require_spare_voters(cluster, groups)  # Another node may have failed in the meantime.


def require_spare_voters(cluster: LocalCluster, groups: Collection[str] | None) -> None:
    """Raises Failure unless every group keeps its quorum while any one of its running voters is stopped."""
    rows = wait_until("a node reports its groups", lambda: cluster.client().status()["groups"], PATIENCE, 0.2)
    # The leader has a group's current voters. Without a leader, the longest log is the best guess.
    ranked = sorted(rows, key=lambda row: (row["role"] == "leader", row["last"]))
    voters_of = {row["group"]: row["voters"] for row in ranked
                 if row["voters"] and not row["ended"] and (groups is None or row["group"] in groups)}
    running = {node.name for node in cluster.live()}
    for group, voters in sorted(voters_of.items(), key=lambda item: item[0] != DIRECTORY):
        up, quorum = len(running.intersection(voters)), len(voters) // 2 + 1
        if up <= quorum:
            down = [node for node in cluster.nodes if node.name in voters and node.name not in running]
            restarts = " && ".join(restart_command(cluster.directory, node.number) for node in down)
            advice = (f"Start {cluster.named(down)} first, with `{restarts}`" if down else
                      f"Run `{command_for(cluster.directory, 'status', 'status')}`, and give the group more replicas first")
            raise Failure(f"cannot restart a node: {group} would have no quorum, because it needs {quorum} of its "
                          f"{len(voters)} voters and has only {up} running. {advice}")


def restart(cluster, node, say, title="", groups=None):
    start = time.monotonic()
    # Not through the node itself, which is about to go.
    others = cluster.client([other for other in cluster.live() if other is not node])
    if not node.process.end(PATIENCE):
        raise Failure(f"{node.name} did not stop within {PATIENCE} s of SIGTERM and was killed")
    code, ended = node.process.exit_code(), time.monotonic()
    if code not in (0, None):  # None: another program started it, and has its exit code
        raise Failure(f"{node.name} exited with code {code}; the end of {node.log}:\n{node.log_tail()}")
    cluster.launch(node)
    cluster.wait_serving([node])

    def caught_up():
        caught_up.problem = others.behind([node.name], groups)
        return not caught_up.problem
    wait_until(f"{node.name} is caught up", caught_up, PATIENCE, 0.05)
    say(f"{node.name}{title}: stopped after {ended - start:.2f} s, caught up {time.monotonic() - ended:.2f} s later")
