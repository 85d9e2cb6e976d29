"""Nodes on machines as they are: started before the network, named by DNS, behind NAT, without broadcast, alone."""

import json
import pathlib
import signal
import tempfile
import time
import unittest

from client import EXIT_NO_QUORUM, Client
from corruption_reports import fail_on_corruption
from machines import CLIENT, Machines, ip, may_make_namespaces
from patient_cluster import PATIENCE
from processes import wait_until

PORT = 7400


class MachinesTest(unittest.TestCase):
    LANE = "idle"
    COUNT = 2
    BROADCAST = True

    @classmethod
    def setUpClass(cls) -> None:
        if not may_make_namespaces():
            raise unittest.SkipTest("network namespaces need root and CAP_NET_ADMIN")

    def setUp(self) -> None:
        place = tempfile.TemporaryDirectory(prefix="gavel-machines-")
        self.addCleanup(place.cleanup)
        fail_on_corruption(self, pathlib.Path(place.name))
        self.machines = Machines(pathlib.Path(place.name), self.COUNT, self.BROADCAST)
        self.addCleanup(self.machines.remove)

    def at(self, number: int, port: int = PORT) -> str:
        return f"{self.machines.address(number)}:{port}"

    def found(self, *options: object) -> None:
        self.machines.start(1, "--bootstrap", *(options or ("--listen", self.at(1))))
        self.machines.wait_for_log(1, "ready")


class OpenToAll(MachinesTest):
    def test_no_key(self) -> None:
        """a node without a key that others reach says what they could do, and lets none of them make the house rules"""
        self.found()
        self.machines.wait_for_log(1, "gavel cluster keygen house.key")
        client = self.machines.client(self.at(1))
        health = client.ask("health", "--wait", "10s")
        self.assertEqual((health["health"], [one["finding"] for one in health["findings"]]), ("healthy", ["no_key"]))
        code, _, message = client.run("cluster", "settings", "--accounts", "required")
        self.assertEqual(code, 7)
        self.assertIn("the node's own machine", message)

        key, operator_key = self.machines.directory / "cluster.key", self.machines.directory / "ops.key"
        client.ask("cluster", "keygen", key)
        client.ask("cluster", "keygen", "--from", key, "--operator", operator_key)
        self.machines.nodes[1].kill()
        self.machines.start(1, "--listen", self.at(1), "--key", key)
        health = client.ask("--key", operator_key, "health", "--wait", "20s")
        self.assertEqual((health["health"], [one["code"] for one in health["findings"]]), ("healthy", ["accounts_optional"]))
        client.ask("--key", operator_key, "cluster", "settings", "--accounts", "required")
        self.assertEqual(client.ask("--key", operator_key, "health", "--wait", "20s")["findings"], [])


class OneName(MachinesTest):
    def test_strangers(self) -> None:
        """two clusters of one name, founded apart, stay apart and say so when they come to hear each other"""
        def clients(number: int) -> Client:
            return self.machines.client(self.at(number))
        for number in (1, 2):
            self.machines.filter(number, f"ip saddr {self.machines.address(3 - number)} drop")
            self.machines.start(number, "--bootstrap", "--listen", self.at(number))
            self.machines.wait_for_log(number, "ready")
            clients(number).add_item(f"of n{number}", "1.00", "1.00")
        for number in (1, 2):
            self.machines.filter(number)
            self.machines.nodes[number].end(5)
        for number in (1, 2):
            self.machines.start(number, "--listen", self.at(number))
        for number in (1, 2):
            self.machines.wait_for_log(number,
                                       f"node n{3 - number} at {self.at(3 - number)} is ignored because it belongs to a different cluster")
            self.machines.wait_for_members(self.at(number), number)
            self.assertEqual([item["title"] for item in clients(number).ask("auction", "item", "list")], [f"of n{number}"])

    def test_join_with_key(self) -> None:
        """--join to another cluster is reported on both sides, but a node without that cluster's key learns nothing of it"""
        key, other_key = self.machines.directory / "cluster.key", self.machines.directory / "other.key"
        for file in (key, other_key):
            self.machines.client().ask("cluster", "keygen", file)
        self.found("--listen", self.at(1), "--no-beacon", "--key", key)
        second = "--listen", self.at(2), "--no-beacon"
        self.machines.start(2, *second, "--bootstrap")
        self.machines.wait_for_log(2, "ready")
        for starts, own_key in enumerate(((), ("--key", other_key)), 2):
            self.machines.nodes[2].end(PATIENCE)
            self.machines.start(2, *second, "--join", self.at(1), *own_key)
            self.machines.wait_for_log(2, "ready", times=starts)
            time.sleep(4)  # A node reports another cluster within three seconds.
            self.assertNotIn("different cluster", self.machines.log(1) + self.machines.log(2))
        self.machines.nodes[2].end(PATIENCE)
        self.machines.start(2, *second, "--join", self.at(1), "--key", key)
        for number in (1, 2):
            self.machines.wait_for_log(number, f"node n{3 - number} at {self.at(3 - number)} is ignored")
        self.assertIn("[foreign_cluster]", self.machines.client(self.at(2)).run("--key", key, "health")[1])


class Boot(MachinesTest):
    def test_unknown_name(self) -> None:
        """a --join name that nobody knows yet does not keep a node from joining by another one"""
        self.machines.name_hosts(2)
        self.found()
        self.machines.start(2, "--listen", self.at(2), "--no-beacon", "--join", f"a.example:{PORT},{self.at(1)}")
        self.machines.wait_for_members(self.at(1), 1, 2)
        self.machines.wait_for_log(2, f"--join a.example:{PORT}: cannot resolve 'a.example'")

    def test_name_moves(self) -> None:
        """a --join name that comes to mean another address leads there, long after the start"""
        self.machines.name_hosts(2, seed=self.machines.address(1))
        self.found()
        self.machines.start(2, "--listen", self.at(2), "--no-beacon", "--join", f"seed.example:{PORT}")
        self.machines.wait_for_members(self.at(1), 1, 2)
        self.machines.nodes[1].end(5)
        self.machines.take_address(1)
        moved = self.machines.address(51)
        self.machines.give_address(1, moved)
        self.machines.name_hosts(2, seed=moved)
        self.machines.start(1, "--listen", f"{moved}:{PORT}", "--no-beacon")  # and knows of nobody
        self.machines.wait_for_log(2, f"seed.example resolves to {moved}")
        self.machines.wait_for_members(f"{moved}:{PORT}", 1, 2)

    def test_late_address(self) -> None:
        """a node started before its address is there says so once, and serves when it comes"""
        self.found()
        self.machines.take_address(2)
        node = self.machines.start(2, "--listen", self.at(2))
        self.machines.wait_for_log(2, f"no network interface has the address {self.machines.address(2)}")
        self.assertTrue(node.end(2), "it ends at once while it waits")
        self.assertEqual(node.exit_code(), 0)
        self.machines.start(2, "--listen", self.at(2))
        self.machines.wait_for_log(2, "waiting to listen", times=2)
        self.machines.give_address(2)
        self.machines.wait_for_members(self.at(1), 1, 2)
        self.assertEqual(self.machines.log(2).count("waiting to listen"), 2)


class WithoutBeacons(MachinesTest):
    COUNT = 3

    def test_first_is_gone(self) -> None:
        """nodes that joined by one that is gone since find each other again after all of them were down"""
        self.found("--listen", self.at(1), "--no-beacon")
        joins = "--no-beacon", "--join", self.at(1)
        for number in (2, 3):
            self.machines.start(number, "--listen", self.at(number), *joins)
        self.machines.wait_for_members(self.at(1), 1, 2, 3)
        kept = [self.machines.directory / f"n{number}" / "neighbours" for number in (2, 3)]
        wait_until("they know each other", lambda: all(f.exists() and len(f.read_text().split()) == 2 for f in kept), PATIENCE)
        for node in self.machines.nodes.values():
            node.kill()
        for number in (2, 3):
            self.machines.start(number, "--listen", self.at(number), *joins)
        self.machines.client(self.at(2)).wait_for_leader("directory")


class Networks(MachinesTest):
    def test_advertise(self) -> None:
        """a node whose ports a network translates is reached where it says, by nodes and by clients"""
        outside, private = self.machines.address(CLIENT), "192.168.78"  # the client's machine is the router, too
        node, router = self.machines.namespace(1), self.machines.namespace(CLIENT)
        ip("-n", node, "link", "add", "inside", "type", "veth", "peer", "name", "lan", "netns", router)
        for machine, device, number in ((node, "inside", 2), (router, "lan", 1)):
            ip("-n", machine, "addr", "add", f"{private}.{number}/24", "dev", device)
            ip("-n", machine, "link", "set", device, "up")
        self.machines.take_address(1)
        ip("-n", node, "route", "add", "default", "via", f"{private}.1")
        ip("netns", "exec", router, "sysctl", "-qw", "net.ipv4.ip_forward=1")
        self.machines.set_rules(CLIENT, "add table ip nat", "add chain ip nat in { type nat hook prerouting priority -100; }",
                                "add chain ip nat out { type nat hook postrouting priority 100; }",
                                f"add rule ip nat out ip saddr {private}.0/24 masquerade",
                                *(f"add rule ip nat in ip daddr {outside} tcp dport {17400 + i} dnat to {private}.2:{PORT + i}"
                                  for i in range(3)))
        self.found("--listen", f"0.0.0.0:{PORT}", "--advertise", f"{outside}:17400", "--no-beacon")
        self.machines.start(2, "--listen", "eth0", "--no-beacon", "--join", f"{outside}:17400")
        self.machines.wait_for_log(2, "ready")
        card = json.loads((self.machines.directory / "n2" / "node.json").read_text())
        self.machines.wait_for_members(card["endpoints"]["client"].removeprefix("tcp://"), 1, 2, machine=2)

    def test_same_ports(self) -> None:
        """a node that was given no port comes back at the ones that it had, and outlives its terminal"""
        self.found("--listen", "eth0")
        card = self.machines.directory / "n1" / "node.json"
        before = json.loads(card.read_text())
        node = self.machines.nodes[1]
        node.send(signal.SIGHUP)
        self.assertTrue(node.end(10))
        self.assertEqual(node.exit_code(), 0)
        self.machines.start(1, "--listen", "eth0")
        self.machines.wait_for_log(1, "ready", times=2)
        after = json.loads(card.read_text())
        self.assertNotEqual(before["pid"], after["pid"])
        self.assertEqual(before["endpoints"], after["endpoints"])

    def test_second_address(self) -> None:
        """a node on 0.0.0.0 keeps its address, or else its subnet, when the machine has gained another address"""
        options = "--listen", f"0.0.0.0:{PORT}"
        self.found(*options)

        def restart_with(*addresses: str) -> None:
            self.machines.nodes[1].end(PATIENCE)
            self.machines.take_address(1)
            for address in addresses:
                ip("-n", self.machines.namespace(1), "addr", "add", f"{address}/24", "dev", "eth0")
            self.machines.start(1, *options)

        restart_with("172.17.0.1", self.machines.address(50), self.machines.address(1))
        self.assertIn(self.at(1), self.machines.wait_for_log(1, "ready", times=2))
        restart_with("172.17.0.1", self.machines.address(51))
        self.assertIn(self.at(51), self.machines.wait_for_log(1, "ready", times=3))
        self.machines.wait_for_members(self.at(51), 1)
        restart_with("172.17.0.1", "192.168.78.2")
        self.machines.wait_for_log(1, "this machine has several addresses")

    def test_first_start_before_dhcp(self) -> None:
        """a new node on 0.0.0.0 waits while only bridges have an address, and advertises a bridge only if it has the default route"""
        options, namespace = ("--listen", f"0.0.0.0:{PORT}"), self.machines.namespace(1)

        def add_bridge(name: str, address: str) -> None:
            ip("-n", namespace, "link", "add", name, "up", "type", "bridge")
            ip("-n", namespace, "addr", "add", f"{address}/24", "dev", name)

        self.machines.take_address(1)
        add_bridge("docker0", "172.17.0.1")
        add_bridge("virbr0", "192.168.122.1")
        self.machines.start(1, "--bootstrap", *options)
        self.machines.wait_for_log(1, "only a bridge")
        self.machines.give_address(1)
        self.assertIn(self.at(1), self.machines.wait_for_log(1, "ready"))
        self.machines.wait_for_members(self.at(1), 1)

        self.machines.nodes[1].end(PATIENCE)
        self.machines.take_address(1)
        add_bridge("br0", "192.168.78.2")
        ip("-n", namespace, "route", "add", "default", "via", "192.168.78.1")
        self.machines.start(1, *options)
        self.assertIn(f"192.168.78.2:{PORT}", self.machines.wait_for_log(1, "ready", times=2))

    def test_docker_before_dhcp(self) -> None:
        """a node on 0.0.0.0 waits for its last network, unless a default route or --advertise shows that the machine has moved"""
        options, namespace = ("--listen", f"0.0.0.0:{PORT}"), self.machines.namespace(1)
        self.found(*options)

        def stop_and_move_to(address: str) -> None:
            self.machines.nodes[1].end(PATIENCE)
            self.machines.take_address(1)
            ip("-n", namespace, "addr", "add", f"{address}/24", "dev", "eth0")

        stop_and_move_to("172.17.0.1")
        self.machines.start(1, *options)
        self.machines.wait_for_log(1, "--advertise 172.17.0.1")
        self.machines.give_address(1)
        self.assertIn(self.at(1), self.machines.wait_for_log(1, "ready", times=2))

        stop_and_move_to("192.168.78.2")
        ip("-n", namespace, "route", "add", "default", "via", "192.168.78.1")
        self.machines.start(1, *options)
        self.assertIn(f"192.168.78.2:{PORT}", self.machines.wait_for_log(1, "ready", times=3))

        stop_and_move_to("192.168.79.2")
        for starts, advertise in enumerate((("--advertise", "192.168.79.2"), ()), 4):
            self.machines.start(1, *options, *advertise)
            self.assertIn(f"192.168.79.2:{PORT}", self.machines.wait_for_log(1, "ready", times=starts))
            self.machines.nodes[1].end(PATIENCE)

    def test_old_kernel(self) -> None:
        """a node serves where the kernel has no epoll_pwait2"""
        refuse = pathlib.Path(__file__).with_name("without_call.py")
        self.machines.start(1, "--listen", self.at(1), "--bootstrap", prefix=("python3", str(refuse), "441"))
        self.machines.wait_for_log(1, "ready")
        self.machines.wait_for_members(self.at(1), 1)


class NoBroadcast(MachinesTest):
    BROADCAST = False

    def test_netmask(self) -> None:
        """nodes on interfaces without a broadcast address find each other at the one that the netmask gives"""
        self.found()
        self.machines.start(2, "--listen", self.at(2))
        self.machines.wait_for_members(self.at(1), 1, 2)

    def test_point_to_point(self) -> None:
        """where there is no broadcast at all a node says so and serves, and --join is enough"""
        for number in (1, 2):
            self.machines.take_address(number)
            ip("-n", self.machines.namespace(number), "addr", "add", self.machines.address(number), "peer",
               self.machines.address(3 - number), "dev", "eth0")
        self.found()
        self.machines.wait_for_log(1, "cannot send or receive beacons")
        self.machines.start(2, "--listen", self.at(2), "--join", self.at(1))
        self.machines.wait_for_log(1, "voters", times=2)


class Alone(MachinesTest):
    def test_defaults(self) -> None:
        """two machines with the defaults are told that each listens to itself, and by which flag others reach them"""
        self.found("--listen", f"127.0.0.1:{PORT}")
        self.machines.start(2)
        self.machines.wait_for_log(1, "no other node has joined yet: this node listens at 127.0.0.1")
        self.machines.wait_for_log(2, "Set a reachable address with --listen ADDRESS")

    def test_comes_back(self) -> None:
        """a member that comes back to a cluster that is not there says that it hears nobody"""
        self.found()
        self.machines.start(2, "--listen", self.at(2))
        self.machines.wait_for_members(self.at(1), 1, 2)
        for node in self.machines.nodes.values():
            node.kill()
        self.machines.start(2, "--listen", self.at(2))
        self.machines.wait_for_log(2, "cannot reach any of the other nodes")

    def test_only_one_port_open(self) -> None:
        """behind a firewall that opens one port a node tells its log and its clients which ones it needs, and when it is over"""
        self.machines.filter(1, f"iifname eth0 tcp dport != {PORT} drop")
        self.found()
        self.machines.start(2, "--listen", self.at(2))
        self.machines.wait_for_log(2, f"receives beacons from n1 at {self.at(1)}")
        code, _, words = self.machines.client(self.at(2)).run("--timeout", "1", "auction", "item")
        self.assertEqual(code, EXIT_NO_QUORUM)
        self.assertIn(f"{PORT + 1} and {PORT + 2} on this node", words)
        self.machines.filter(1)
        self.machines.wait_for_log(2, "resolved: this node is isolated")
        self.machines.wait_for_members(self.at(1), 1, 2)
        self.assertEqual(self.machines.client(self.at(2)).ask("status")["nodes"][0]["alarms"], [])


class Space(MachinesTest):
    def test_little_space(self) -> None:
        """a data directory with little space left is an alarm before it is full, and while it lasts"""
        data = self.machines.directory / "n1"
        data.mkdir()
        node = self.machines.start(1, "--listen", self.at(1), "--bootstrap",  # the mount is seen by this program alone
                                   prefix=("sh", "-c", f'mount -t tmpfs -o size=200m space {data} && exec "$0" "$@"'))
        self.machines.wait_for_log(1, "ready")
        client = self.machines.client(self.at(1))
        self.assertEqual(client.ask("status")["nodes"][0]["alarms"], [])
        filler = pathlib.Path(f"/proc/{node.pid}/root{data}/filler")
        filler.write_bytes(bytes(150 << 20))
        self.machines.wait_for_log(1, "of 200 MiB left")
        self.assertIn("of 200 MiB left", client.ask("status")["nodes"][0]["alarms"][0])
        filler.unlink()
        self.machines.wait_for_log(1, "resolved: low disk space")
