"""Faults in the midst of a running cluster: nodes that hear nothing of each other, slow disks, lost and late messages.

A node has all of its faults from one message, `SetFaults`, and takes it only if it was started with --allow-faults, as those
of a LocalCluster are. Which ones it has stands in cluster.json, so that `slow` after `partition` keeps the partition.
A node that starts again has none.
"""

import contextlib
import dataclasses
from typing import TYPE_CHECKING

from advice import command_for, restart_command
from processes import Failure
from zmtp import Gateway, Refused

if TYPE_CHECKING:
    from local_cluster import Node

SET_FAULTS, OPERATED = 78, 79
MILLISECOND = 1000  # durations are microseconds on the wire
SLOW = 100          # milliseconds


@dataclasses.dataclass
class Faults:
    blocked: list = dataclasses.field(default_factory=list)  # numbers of the nodes that it does not hear
    drop: int = 0        # percent of what comes from other nodes
    delay: int = 0       # milliseconds, of what comes from other nodes
    sync_delay: int = 0  # milliseconds, of each sync of the disk

    def __bool__(self):
        return self != Faults()


def inject(node, **changes):
    """These faults from now on, beside those that the node has."""
    inject_together({node: dataclasses.replace(node.faults, **changes)})


def inject_together(wanted, then=None):
    """Sets the faults of several nodes within one round trip, and calls `then` as soon as all have confirmed."""
    wanted = {node: faults for node, faults in wanted.items() if faults != node.faults}
    for outage in filter(None, map(outage_of, wanted)):
        raise Failure(f"{outage} before you inject a fault")
    with contextlib.ExitStack() as stack:
        gateways = {}
        try:
            for node in wanted:
                gateways[node] = stack.enter_context(Gateway(node.address(), node.cluster.name, "faults"))
            for node, faults in wanted.items():
                blocked = [int(node.cluster.node(number).uid, 16) for number in faults.blocked]
                gateways[node].send(SET_FAULTS, blocked, faults.drop, faults.delay * MILLISECOND, faults.sync_delay * MILLISECOND)
                # It is recorded before the response, so that `heal` removes it even if another node fails.
                node.faults = faults or node.faults
                stack.callback(node.cluster.save)
            for node, faults in wanted.items():
                _, done, message = gateways[node].receive(OPERATED)
                if not done:
                    raise Refused(message.decode(errors="replace"))
                node.faults = faults
            if then:
                then()
        except (OSError, Refused, ValueError) as error:
            raise Failure(f"cannot inject a fault into {node.name}: {error}") from error


def partition(cluster, sides, one_way=False, then=None):
    """`sides`: two lists of nodes, which hear nothing of each other from now on; one way: the second hears nothing of the first,
    which goes on hearing the second. Everybody else hears both."""
    first, second = sides
    if not first or not second:
        raise Failure("a partition has two sides: A=1,2 B=3,4,5")
    both = [node.name for node in first if node in second]
    if both:
        raise Failure(f"{', '.join(both)} cannot be on both sides")
    cuts = [*((node, second) for node in first if not one_way), *((node, first) for node in second)]
    inject_together({node: dataclasses.replace(node.faults, blocked=sorted({*node.faults.blocked, *(other.number for other in others)}))
                     for node, others in cuts if node.alive()}, then)


def heal(cluster):
    """Removes the injected faults, and returns the names of the nodes that had some. If a node cannot be healed, this heals the
    others first and then fails."""
    healed, problems = [], []
    for node in cluster.live():
        if node.faults and node.process.stopped():
            problems.append(f"{outage_of(node)}, and then heal again to remove its injected faults")
        elif node.faults:
            try:
                inject(node, **dataclasses.asdict(Faults()))
                healed.append(node.name)
            except Failure as error:
                problems.append(str(error))
    if problems:
        raise Failure("; ".join(([f"{', '.join(healed)} healed"] if healed else []) + problems))
    return healed


def outage_of(node: "Node") -> str:
    """Says how to bring back a node that was killed or frozen. Empty if the node is running."""
    if not node.alive():
        return f"{node.name} is not running: start it with `{restart_command(node.cluster.directory, node.number)}`"
    if node.process.stopped():
        return f"{node.name} is frozen; resume it with `{command_for(node.cluster.directory, f'thaw {node.number}', f'thaw N={node.number}')}`"
    return ""
