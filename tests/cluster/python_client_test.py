"""The Python example. Its first line names Debian's interpreter, which has python3-zmq and python3-msgpack."""

import re
import subprocess

from harness import ROOT, ClusterTest, no_faults
from patient_cluster import PATIENCE
from processes import plain_environment, wait_until

EXAMPLE = ROOT / "client/python/bid.py"
# Runs the example, but discards the first response to its bid, and waits until the test has killed the gateway.
LOSES_RESPONSE = """
import sys, bid
attempt = bid.Client.attempt
def lose_response(client, request, seconds):
    answer = attempt(client, request, seconds)
    if request[1] != bid.COMMAND or not answer or answer.status != bid.OK:
        return answer
    bid.Client.attempt = attempt
    input("lost the response\\n")
bid.Client.attempt = lose_response
sys.exit(bid.main())
"""


class PythonClient(ClusterTest):
    LANE = "patient"
    NODES = 3

    def environment(self) -> dict[str, str]:
        return {**plain_environment(), "GAVEL_CLUSTER": self.cluster.name, "GAVEL_BEACON_PORT": str(self.cluster.beacon_port)}

    def run_example(self, code: int, *arguments: str) -> str:
        done = subprocess.run([EXAMPLE, *arguments], env=self.environment(), capture_output=True, text=True, timeout=PATIENCE, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout + done.stderr

    def test_failover(self) -> None:
        """the Python example bids exactly once and prints each bid once, although its gateways die"""
        auction = self.auction()
        output = self.directory / "example.log"
        example = self.enterContext(subprocess.Popen(
            ["/usr/bin/python3", "-B", "-c", LOSES_RESPONSE, auction, "25.50", "--watch"], cwd=EXAMPLE.parent, env=self.environment(),
            stdin=subprocess.PIPE, stdout=self.enterContext(output.open("w")), stderr=subprocess.STDOUT, bufsize=0))
        self.addCleanup(example.kill)

        def gateway_after(text: str):
            wait_until(f"the example prints {text}", lambda: text in output.read_text(), PATIENCE)
            return self.cluster.node(re.findall(r"connected to (n\d)", output.read_text())[-1])

        first = gateway_after("lost the response")
        self.kill(first)
        example.stdin.write(b"\n")
        gateway_after("bid 1")
        self.restart(first)
        self.client.settled_replicas(auction, {"n1", "n2", "n3"}, PATIENCE)
        self.kill(gateway_after("bid 1"))
        for amount in (30, 40):
            self.client.ask("bid", auction, amount, "--as", "ben")
        gateway_after("bid 3")
        self.assertEqual(re.findall(r"(?m)^(?:accepted|refused|bid).*", output.read_text()),
                         ["accepted: 25.50 EUR", "bid 1: 25.50 EUR by python", "bid 2: 30.00 EUR by ben", "bid 3: 40.00 EUR by ben"])
        self.assertEqual(self.client.ask("auction", "show", auction)["rejected"], {})

    @no_faults
    def test_refusals(self) -> None:
        """the Python example explains a refusal, a wrong amount and an unknown auction, and watches until the close"""
        auction = self.auction()
        self.assertIn("refused (too low): the minimum bid is 10.00 EUR", self.run_example(3, auction, "2"))
        self.assertIn("not a valid amount", self.run_example(2, auction, "1.234"))
        self.assertIn("piano", self.run_example(4, "piano", "2"))
        brief = self.client.start_auction(self.client.add_item("a vase", "500 JPY", "10 JPY"), 2)["id"]
        self.assertIn("closed without a bid", self.run_example(3, brief, "499", "--watch"))
