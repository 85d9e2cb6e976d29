"""Nodes in network namespaces of their own, on switches between which their ports are moved; and packets that are dropped on
purpose, by address, direction or port. Needs root.
"""

import os
import subprocess

from patient_cluster import PatientCluster

SUBNET = "10.213.77"


def ip(*arguments):
    subprocess.run(["ip", *arguments], check=True, capture_output=True, text=True)


def may_make_namespaces():
    """Whether this process may; tried, because being root in a container need not be enough."""
    name = f"gavel{os.getpid()}"
    try:
        ip("netns", "add", name)
        ip("-n", name, "link", "add", "br0", "type", "bridge")
        ip("netns", "del", name)
        return True
    except (OSError, subprocess.CalledProcessError):
        subprocess.run(["ip", "netns", "del", name], check=False, capture_output=True)
        return False


class SwitchedCluster(PatientCluster):
    """Each node, and the client, in a namespace of its own, joined by a namespace that holds two switches, left and right.
    At first all are on the left one."""

    CLIENT = 100

    def __init__(self, *arguments, **keywords):
        super().__init__(*arguments, prefix=self.enter, **keywords)
        self.base = f"gavel{os.getpid()}"
        self.made = []
        self.variables = ["GAVEL_ALLOW_PLAINTEXT=1"]  # The nodes' environment

    def namespace(self, number):
        return f"{self.base}-{number}"

    def enter(self, node):
        return ["ip", "netns", "exec", self.namespace(node.number), "env", *self.variables]

    def reachable(self):
        """A test can cut the client off from any node."""
        return []

    def listen_address(self, node):
        return f"{SUBNET}.{node.number}"

    def make_network(self, count):
        hub = self.namespace("hub")
        self._make(hub)
        for switch in ("left", "right"):
            ip("-n", hub, "link", "add", switch, "type", "bridge", "forward_delay", "0")
            ip("-n", hub, "link", "set", switch, "up")
        for number in (*range(1, count + 1), self.CLIENT):
            own, port = self.namespace(number), f"port{number}"
            self._make(own)
            ip("-n", own, "link", "add", "eth0", "type", "veth", "peer", "name", port, "netns", hub)
            ip("-n", own, "addr", "add", f"{SUBNET}.{number}/24", "broadcast", f"{SUBNET}.255", "dev", "eth0")
            for device in ("lo", "eth0"):
                ip("-n", own, "link", "set", device, "up")
            ip("-n", hub, "link", "set", port, "master", "left", "up")

    def _make(self, name):
        ip("netns", "add", name)
        self.made.append(name)

    def move(self, switch, *numbers):
        for number in numbers:
            ip("-n", self.namespace("hub"), "link", "set", f"port{number}", "master", switch)

    # -- silence, without any connection being told of it

    def drop(self, node, *matches):
        """Node N takes no packet in that matches one of these (nftables expressions), until `let_pass`."""
        name = self.namespace(node.number)
        rules = "".join(f"add rule inet cut in {match} drop\n" for match in matches)
        script = f"add table inet cut\nadd chain inet cut in {{ type filter hook input priority 0; }}\n{rules}"
        subprocess.run(["ip", "netns", "exec", name, "nft", "-f", "-"], input=script, check=True, capture_output=True, text=True)

    def let_pass(self, *nodes):
        for node in nodes:
            subprocess.run(["ip", "netns", "exec", self.namespace(node.number), "nft", "delete", "table", "inet", "cut"],
                           check=False, capture_output=True)

    def remove_network(self):
        for name in self.made:
            subprocess.run(["ip", "netns", "del", name], check=False, capture_output=True)

    def client(self, nodes=None, prefix=()):
        return super().client(nodes, prefix or ["ip", "netns", "exec", self.namespace(self.CLIENT)])
