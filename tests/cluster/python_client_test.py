"""The Python client and both sample programs. Debian's interpreter has python3-zmq and python3-msgpack."""

import contextlib
import pathlib
import re
import select
import socket
import subprocess
import textwrap
import threading

import faults
from harness import ROOT, ClusterTest, no_faults
from local_cluster import Node
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import plain_environment, wait_until

EXAMPLE = ROOT / "client/python/bid.py"
JS_EXAMPLE = ROOT / "client/js/examples/zeromq.js"
GUIDE = ROOT / "tools/docs/how-to/write-a-client.md"
TEN_EUROS = b"\x03\xe8\xc4\x03EUR"  # The end of [1000, "EUR"] in MessagePack


class BidTrap:
    """Forwards one connection to a node, and holds back a bid of 10 EUR until the test is ready."""

    def __init__(self, node: Node) -> None:
        self.caught, self.released = threading.Event(), threading.Event()
        self.drops_responses = False
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.listener.settimeout(PATIENCE)
        self.address = "{}:{}".format(*self.listener.getsockname())
        host, port = node.address().split(":")
        threading.Thread(target=self.forward, args=[(host, int(port))], daemon=True).start()

    def forward(self, target: tuple[str, int]) -> None:
        with contextlib.suppress(OSError), self.listener, self.listener.accept()[0] as client, socket.create_connection(target) as node:
            while ready := select.select([client, node], [], [], PATIENCE)[0]:
                if not (data := ready[0].recv(65536)):
                    return
                if ready[0] is client and TEN_EUROS in data:
                    self.caught.set()
                    self.released.wait(PATIENCE)
                if ready[0] is client:
                    node.sendall(data)
                elif not self.drops_responses:
                    client.sendall(data)


class ClientTest(ClusterTest):
    LANE = "patient"

    def environment(self, **changes: str) -> dict[str, str]:
        return {**plain_environment(), "GAVEL_CLUSTER": self.cluster.name, "GAVEL_BEACON_PORT": str(self.cluster.beacon_port),
                "XDG_STATE_HOME": str(self.directory / "state"), "PYTHONPATH": str(EXAMPLE.parent), "PYTHONDONTWRITEBYTECODE": "1",
                **changes}

    def run_program(self, code: int, *command: object, **variables: str) -> str:
        """An empty value removes a variable."""
        environment = {name: value for name, value in self.environment(**variables).items() if value}
        done = subprocess.run(list(map(str, command)), env=environment, cwd=self.directory, input="a good password\n", text=True,
                              capture_output=True, timeout=COMMAND_LIMIT, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def run_script(self, script: str) -> str:
        return self.run_program(0, "/usr/bin/python3", "-c", "import gavel\n" + textwrap.dedent(script))

    def start_program(self, *command: object) -> tuple[subprocess.Popen, pathlib.Path]:
        output = self.directory / "program.log"
        with output.open("w") as file:
            program = self.enterContext(subprocess.Popen(list(map(str, command)), env=self.environment(), stdout=file, stderr=file))
        self.addCleanup(program.kill)
        return program, output


class Failover(ClientTest):
    NODES = 3

    def isolate(self, node: Node) -> None:
        faults.partition(self.cluster, ([node], [other for other in self.cluster.nodes if other is not node]))

    def inject(self, fault: str, node: Node) -> None:
        {"killed": self.kill, "frozen": self.pause, "isolated": self.isolate}[fault](node)

    def repair(self, node: Node, auction: str) -> None:
        if node.alive():
            self.resume(node)
        else:
            self.restart(node)
        faults.heal(self.cluster)
        self.client.settled_replicas(auction, {"n1", "n2", "n3"})

    def assert_bids_once(self, command_for, printed: str, rejections: int) -> None:
        """The killed node has executed the bid. The other two still have their copy of it when they return."""
        for fault in ("killed", "frozen", "isolated"):
            auction = self.auction()
            self.client.wait_for_voters(auction, ["n1", "n2", "n3"])
            node = self.leader(auction)
            trap = BidTrap(node)
            program, output = self.start_program(*command_for(auction, trap.address))
            self.assertTrue(trap.caught.wait(PATIENCE), output.read_text())
            if fault == "killed":
                trap.drops_responses = True
                trap.released.set()
                wait_until("the bid is placed", lambda: self.client.ask("auction", "history", auction), PATIENCE)
            self.inject(fault, node)
            trap.released.set()
            self.assertEqual(program.wait(PATIENCE), 0, output.read_text())
            self.say(f"{fault}: {output.read_text()}")
            self.assertEqual(output.read_text().count(printed), 1)
            self.repair(node, auction)
            self.cluster.client([node]).ask("bid", auction, 20, "--as", "ben")
            self.assertEqual([row["amount"] for row in self.client.ask("auction", "history", auction)], ["10.00 EUR", "20.00 EUR"])
            self.assertEqual(sum(self.client.ask("auction", "show", auction)["rejected"].values()), rejections, "a duplicate was refused")

    def test_python(self) -> None:
        """the Python example bids exactly once through a killed, a frozen and an isolated node"""
        self.assert_bids_once(lambda auction, node: [EXAMPLE, auction, 10, "--node", node], "accepted: 10.00 EUR", rejections=0)

    def test_javascript(self) -> None:
        """the JavaScript example bids exactly once through a killed, a frozen and an isolated node"""
        # It learns the minimum bid from one refused bid.
        self.assert_bids_once(lambda auction, node: ["node", JS_EXAMPLE, self.cluster.name, node, auction, "jo", 1], "1 jo 1000",
                              rejections=1)

    def test_isolated_before(self) -> None:
        """both examples leave a node that already knows that it has no quorum, and Python reports an outage of all nodes"""
        auction = self.auction()
        self.client.wait_for_voters(auction, ["n1", "n2", "n3"])
        node = self.cluster.node("n1")
        self.isolate(node)
        query = f"""
            try:
                gavel.Client(nodes=["{node.address()}"], timeout=5).find_auction("{auction}")
            except gavel.Unavailable as error:
                print(error)"""
        wait_until("n1 has noticed", lambda: "cannot reach n2 or n3" in self.run_program(0, EXAMPLE, auction, self.next_bid(auction),
                                                                                         "--node", node.address()), PATIENCE)
        self.assertRegex(self.run_program(0, "node", JS_EXAMPLE, self.cluster.name, node.address(), auction, "jo", 1), r"^\d+ jo \d+\n$")
        self.isolate(self.cluster.node("n2"))
        wait_until("it names the cause", lambda: "has no quorum" in self.run_script(query), PATIENCE)

    def next_bid(self, auction: str) -> str:
        return self.client.ask("auction", "show", auction)["enough"].split()[0]

    def test_watch(self) -> None:
        """the Python example prints each bid once, although its gateways are killed, frozen and isolated"""
        auction = self.auction()
        self.client.wait_for_voters(auction, ["n1", "n2", "n3"])
        _, output = self.start_program(EXAMPLE, auction, "25.50", "--watch")
        wait_until("it prints its bid", lambda: "bid 1" in output.read_text(), PATIENCE)
        for number, fault in enumerate(("killed", "frozen", "isolated"), 2):
            gateway = self.cluster.node(re.findall(r"connected to (n\d)", output.read_text())[-1])
            self.inject(fault, gateway)
            others = [node for node in self.cluster.nodes if node is not gateway]
            self.cluster.client(others).ask("bid", auction, 20 * number, "--as", "ben")
            wait_until(f"it prints bid {number}", lambda: f"bid {number}" in output.read_text(), PATIENCE)
            self.repair(gateway, auction)
        self.assertEqual(re.findall(r"(?m)^(?:accepted|refused|bid).*", output.read_text()),
                         ["accepted: 25.50 EUR", "bid 1: 25.50 EUR by python", *(f"bid {n}: {20 * n}.00 EUR by ben" for n in (2, 3, 4))])


class Growth(ClientTest):
    NODES = 1

    def test_fails_over_to_a_later_node(self) -> None:
        """a Python client that knows one address fails over to the nodes that joined after it had connected"""
        first, gone = self.cluster.node(1), self.directory / "gone"
        program, output = self.start_program("/usr/bin/python3", "-u", "-c", textwrap.dedent(f"""
            import gavel, os, time
            with gavel.Client(nodes=["{first.address()}"], timeout={PATIENCE}) as client:
                while True:
                    is_last = os.path.exists("{gone}")
                    client.find_auction("{self.auction()}")
                    print(client.gateway)
                    if is_last:
                        break
                    time.sleep(0.2)"""))
        wait_until("it has connected", lambda: "n1" in output.read_text(), PATIENCE)
        self.cluster.wait_serving([self.cluster.add_node() for _ in range(2)], PATIENCE)
        self.client.wait_for_voters("directory", ["n1", "n2", "n3"], PATIENCE)
        self.kill(first)
        gone.touch()
        self.assertEqual(program.wait(PATIENCE), 0, output.read_text())
        self.assertIn(output.read_text().split()[-1], ("n2", "n3"))


@no_faults
class OneNode(ClientTest):
    NODES = 1

    def test_refusals(self) -> None:
        """the examples explain a refusal, a wrong amount, an unknown auction and a wrong cluster, and Python watches until the close"""
        auction, node = self.auction(), self.cluster.node(1).address()
        self.assertIn("refused (too low): the minimum bid is 10.00 EUR", self.run_program(3, EXAMPLE, auction, "2"))
        self.assertIn("not a valid amount", self.run_program(2, EXAMPLE, auction, "1.234"))
        self.assertIn("not a valid node", self.run_program(2, EXAMPLE, auction, "2", "--node", "n1"))
        self.assertIn("piano", self.run_program(4, EXAMPLE, "piano", "2"))
        self.assertIn(self.cluster.name, self.run_program(3, EXAMPLE, auction, "2", "--node", node, GAVEL_CLUSTER="misspelt"))
        self.assertIn(self.cluster.name, self.run_program(1, "node", JS_EXAMPLE, "misspelt", node, auction, "jo", 1))
        self.assertIn("found no node of cluster 'misspelt'", self.run_program(5, EXAMPLE, auction, "2", GAVEL_CLUSTER="misspelt"))
        self.client.ask("cluster", "keygen", self.directory / "cluster.key")
        self.assertIn("has no key", self.run_program(7, EXAMPLE, auction, "2", GAVEL_KEY="cluster.pub"))
        brief = self.client.start_auction(self.client.add_item("a vase", "500 JPY", "10 JPY"), 2)["id"]
        self.assertIn("closed without a bid", self.run_program(3, EXAMPLE, brief, "499", "--watch"))

    def test_module(self) -> None:
        """the package finds a node with many files open, reports a bad request at once, and loses no event during a command"""
        printed = self.run_script(f"""
            import os, resource
            ASK_AUCTION, BID, NEW_HIGHEST = 123, 152, 170
            resource.setrlimit(resource.RLIMIT_NOFILE, (2048, 2048))
            files = [os.open(os.devnull, os.O_RDONLY) for _ in range(1100)]
            with gavel.Client() as client:
                group = client.query(gavel.METADATA_GROUP, [ASK_AUCTION, ["{self.auction()}"]]).message[1][0][1]
                for call in (lambda: client.query(987654, b"?"), lambda: client.watch(987654, 1).get({PATIENCE}),
                             lambda: client.query(-1, b""), lambda: client.query(group, bytes(70000))):
                    try:
                        call()
                    except gavel.Refused as error:
                        print(type(error).__name__)
                first = client.command(group, [BID, ["ann", [1000, "EUR"]]])
                for event in client.watch(group, first.slot):
                    kind, fields = event.message
                    if kind == NEW_HIGHEST:
                        number = fields[1][0]
                        print(number)
                        if number == 7:
                            break
                        for step in (0, 1) if number % 2 else ():
                            client.command(group, [BID, [f"bidder{{step}}", [2000 * (number + step), "EUR"]]])""")
        self.assertEqual(printed.split(), ["NotFound", "NotFound", "Refused", "Refused", *"1234567"])

    def test_levels(self) -> None:
        """a raw reply has only the fields of level 4 but has a position, and a named reply on the same connection is whole"""
        self.client.ask("sale", "add", "winter", "Winter")
        self.client.ask("sale", "pause", "winter", "--reason", "test")  # The field `paused` has level 10.
        printed = self.run_script("""
            import msgpack

            class Whole:
                LEVEL, encode, decode_reply = 1, lambda _: msgpack.packb([1670, []]), None

            with gavel.Client() as client:
                for request in ([1670, []], Whole()) * 2:
                    reply = client.query(1, request)
                    print(len(reply.message[1][0][0]))
                print(client.query(1, [120, []]).position is not None)""")
        self.assertEqual(printed.split(), ["16", "17", "16", "17", "True"])

    def test_guide(self) -> None:
        """the guide's program works as printed"""
        self.client.start_auction(self.client.add_item("A lamp", "5.00", "0.50", "--id", "lamp-1"), 600)
        program, = re.findall(r"(?s)```python\n(.*?)```", GUIDE.read_text())
        _, output = self.start_program("/usr/bin/python3", "-u", "-c", program)
        wait_until("it prints its own bid", lambda: "NewHighest" in output.read_text() or "Traceback" in output.read_text(), PATIENCE)
        self.assertRegex(output.read_text(), "NewHighest.*ann")
        self.assertEqual([row["bidder"] for row in self.client.ask("auction", "history", "lamp-1")], ["ann"])


@no_faults
class WithKey(ClientTest):
    NODES = 1
    RECORDS = False

    def start_nodes(self) -> None:
        for arguments in (["cluster.key", "--operator", "ops.key"], ["other.key"]):
            self.gavel("cluster", "keygen", *arguments)
        self.cluster.operators_key = self.directory / "ops.key"
        self.cluster.start(1, options_of=lambda _: ["--key", str(self.directory / "cluster.key"), "--allow-any-name"])

    def gavel(self, *arguments: object, **variables: str) -> str:
        return self.run_program(0, self.cluster.programs / "gavel", "--timeout", PATIENCE, *arguments, **variables)

    def test_keys_and_logins(self) -> None:
        """the Python client uses each kind of key, the saved cluster and a login, and says which of them is missing"""
        auction = self.auction()
        self.assertIn("requires a key", self.run_program(7, EXAMPLE, auction, 10))
        self.assertIn("wrong cluster key", self.run_program(7, EXAMPLE, auction, 10, GAVEL_KEY="other.pub"))
        (self.directory / "cut.pub").write_text((self.directory / "cluster.pub").read_text()[:120])
        for file in ("cut.pub", "none.pub"):
            self.assertIn(file, self.run_program(2, EXAMPLE, auction, 10, GAVEL_KEY=file))
        for amount, file in ((10, "cluster.pub"), (11, "ops.key"), (12, "cluster.key")):
            self.run_program(0, EXAMPLE, auction, amount, GAVEL_KEY=file)

        unnamed = {"GAVEL_CLUSTER": "", "GAVEL_BEACON_PORT": ""}
        self.gavel("cluster", "use", self.cluster.name, "--key", "cluster.pub", "--duration", "1.5s")
        self.run_program(0, EXAMPLE, auction, 13, **unnamed)
        self.gavel("cluster", "settings", "--accounts", "required", "--key", "ops.key")
        self.assertIn("gavel login", self.run_program(7, EXAMPLE, auction, 14, **unnamed))
        for name in ("ann", "ben"):
            self.gavel("account", "create", name, **unnamed)
            self.gavel("account", "set", name, "--role", "bidder", "--key", "ops.key")
            self.gavel("login", name, **unnamed)
        self.run_program(0, EXAMPLE, auction, 14, **unnamed)
        self.run_program(0, EXAMPLE, auction, 15, "--as", "ann", **unnamed)
        self.assertEqual(self.run_script(f"""
            with gavel.Client(key="cluster.pub") as client:
                try:
                    client.log_in("ben", "a wrong password")
                except gavel.NotAuthorized:
                    print("refused", repr(client.account))
                client.log_in("ben", "a good password")
                print(client.bid("{auction}", 16).verdict.name)"""),
                         "refused ''\nACCEPTED\n")
        self.assertEqual([row["bidder"] for row in self.client.ask("auction", "history", auction)], ["python"] * 4 + ["ben", "ann", "ben"])
