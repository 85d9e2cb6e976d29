"""The payment service, killed in the middle of charges: none is lost, none is made twice, and all who ask hear the same."""

import os
import pathlib
import shutil
import signal
import subprocess
import tempfile
import threading
import time
import unittest

from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientPayment
from processes import plain_environment, run_program, wait_until
from zmtp import Peer, pack, sealed, unpack

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROGRAM = pathlib.Path(os.environ.get("GAVEL_BIN", ROOT / "build" / "bin")) / "gavel-payment"
CHARGE, REFUND, CHARGED, REFUNDED = 400, 401, 410, 411
VERDICTS = ("approved", "declined", "undone", "other_charge", "bad_request", "unavailable")
CENTS = 1250


class Buyer(threading.Thread):
    """Pays for one purchase after the other, and asks again until it is answered, as a node does."""

    def __init__(self, service: PatientPayment, keys: list[str]) -> None:
        super().__init__(daemon=True)
        self.service = service
        self.keys = keys
        self.told: dict[str, str] = {}
        self.attempts = 0
        self.peer: Peer | None = None

    def run(self) -> None:
        for key in self.keys:
            while key not in self.told:
                self.attempts += 1
                try:
                    self.told[key] = self.ask(CHARGE, CHARGED, key, [b"ann", [CENTS, b"EUR"]])
                except OSError:
                    self.close()
                    time.sleep(0.005)  # until the next life listens

    def ask(self, kind: int, answer: int, key: str, rest: list[object]) -> str:
        """The verdict. An OSError: no answer."""
        if self.peer is None:
            address = self.service.endpoint()
            if address is None:
                raise ConnectionError("there is no payment service")
            self.peer = Peer(address, timeout=2)
        self.peer.send(sealed(kind, [key.encode(), *rest]))
        while True:
            frame = unpack(self.peer.receive()[-1])
            if frame[5] == answer and frame[6][0] == key.encode():
                return VERDICTS[frame[6][1]]

    def close(self) -> None:
        if self.peer:
            self.peer.close()
        self.peer = None


class Payment(unittest.TestCase):
    BUYERS, PURCHASES, KILLS = 6, 150, 8

    def setUp(self) -> None:
        self.directory = pathlib.Path(tempfile.mkdtemp(prefix="gavel-payment-"))
        self.addCleanup(shutil.rmtree, self.directory, ignore_errors=True)
        self.service = PatientPayment(self.directory)
        self.addCleanup(self.service.kill)

    def say(self, text: str) -> None:
        print(f"  {text}", flush=True)

    def test_killed(self) -> None:
        """a payment service that is killed in the middle of charges loses none, makes none twice, and tells all the same"""
        # Each life decides by another rule: a charge that was forgotten, or is decided anew, is told otherwise.
        rules = [("--approve", "100"), ("--approve", "0")]
        self.service.restart(*rules[0], "--delay", "5ms")
        keys = [[f"purchase-{buyer}-{number}" for number in range(self.PURCHASES)] for buyer in range(self.BUYERS)]
        # Each purchase is paid for by two at once, as if its node had been taken for dead.
        buyers = [Buyer(self.service, each) for each in keys for _ in range(2)]
        for buyer in buyers:
            buyer.start()
        unanswered = 0
        for life in range(1, self.KILLS + 1):
            share = len(buyers) * self.PURCHASES * life // (self.KILLS + 1)
            wait_until("charges are answered", lambda share=share: sum(len(b.told) for b in buyers) >= share, PATIENCE)
            self.service.kill()
            made = self.service.journal()
            told = {key for buyer in buyers for key in buyer.told.copy()}  # A buyer may still be recording a response.
            self.assertLessEqual(told, made.keys(), "what was answered is in the journal")
            unanswered += len(made.keys() - told)
            self.service.restart(*rules[life % 2], "--delay", "5ms")
        for buyer in buyers:
            buyer.join(60)
            self.assertFalse(buyer.is_alive(), "every charge is answered in the end")
        self.say(f"{self.KILLS} kills, {sum(b.attempts for b in buyers)} attempts at {self.BUYERS * self.PURCHASES} charges, "
                 f"{unanswered} made and not yet answered when it died")
        self.assertGreater(unanswered, 0, "no kill came between a charge and its answer: the test shows nothing")
        journal = self.service.journal()
        self.assertEqual(set(journal), {key for each in keys for key in each}, "a charge for each purchase, and no other")
        self.assertEqual(set(journal.values()), {"approved", "declined"})
        for buyer in buyers:
            self.assertEqual(buyer.told, {key: journal[key] for key in buyer.keys})

    def test_refund(self) -> None:
        """a purchase that is given up while the payment service is dead is undone when it lives again, whatever had been charged"""
        self.service.restart("--approve", "100", "--outage", "mute")
        buyer = Buyer(self.service, ["paid"])
        buyer.start()
        wait_until("it is charged", lambda: self.service.journal() == {"paid": "approved"}, PATIENCE)
        self.service.restart("--approve", "100")
        buyer.join(10)
        for key in ("paid", "never"):
            for _ in range(2):
                self.assertEqual(buyer.ask(REFUND, REFUNDED, key, []), "undone")
                self.service.restart("--approve", "100")
                buyer.close()
            self.assertEqual(buyer.ask(CHARGE, CHARGED, key, [b"ann", [CENTS, b"EUR"]]), "undone")
        self.assertEqual(self.service.journal(), {"paid": "undone", "never": "undone"})

    def test_full_disk(self) -> None:
        """a payment service that cannot write any more ends with 1, and the next one knows each charge that was answered"""
        self.service.restart("--approve", "100", prefix=("prlimit", f"--fsize={256 << 10}"))
        process = self.service.process
        assert process is not None
        buyer = Buyer(self.service, [f"purchase-{number}" for number in range(400)])
        buyer.start()
        wait_until("the file may grow no more", lambda: not process.alive(), PATIENCE)
        self.assertEqual(process.exit_code(), 1)
        self.assertIn(f"cannot read or write {self.service.data}/payments.db", self.service.log.read_text())
        told = len(buyer.told)
        self.assertLess(told, len(buyer.keys))
        self.service.restart("--approve", "0")
        buyer.join(60)
        self.assertEqual(buyer.told, self.service.journal())
        self.say(f"{told} charges were answered before, {list(buyer.told.values()).count('approved')} had been made")
        self.assertEqual(set(list(buyer.told.values())[:told]), {"approved"})

    def run_program(self, *arguments: str) -> tuple[int, str]:
        done = run_program([str(PROGRAM), *arguments], COMMAND_LIMIT)
        self.say(f"gavel-payment {' '.join(arguments)}: exit code {done.returncode}: {done.stderr.strip()}")
        return done.returncode, done.stderr

    def test_command_line(self) -> None:
        """the payment service ends with 0 when asked to, takes faults from the command line, and says what is wrong with it"""
        self.service.restart("--approve", "100", "--allow-faults")
        address = self.service.endpoint()
        assert address is not None and self.service.process is not None
        self.assertEqual(self.run_program("faults", address, "--outage", "refusing", "--for", "1h")[0], 0)
        buyer = Buyer(self.service, [])
        charge: list[object] = [b"ann", [CENTS, b"EUR"]]
        self.assertEqual(buyer.ask(CHARGE, CHARGED, "one", charge), "unavailable")
        self.assertEqual(self.run_program("faults", address, "--outage", "refunds", "--duration", "1h")[0], 0)
        self.assertEqual(buyer.ask(REFUND, REFUNDED, "one", []), "unavailable", "a released node would book any other verdict")
        self.assertEqual(self.run_program("faults", address)[0], 0)
        self.assertEqual(buyer.ask(CHARGE, CHARGED, "one", charge), "approved")
        mistakes: list[tuple[int, str, list[str]]] = [
            (2, "--data-dir", []), (2, "outage", ["--data-dir", "x", "--outage", "loud"]),
            (2, "100", ["--data-dir", "x", "--approve", "101"]), (2, "--delay", ["--data-dir", "x", "--delay", "soon"]),
            (2, "adress", ["--adress"]), (2, "address", ["faults"]),
            (1, "listen", ["--data-dir", str(self.directory / "other"), "--listen", address, "--provider", "none"]),
            (1, "cannot create", ["--data-dir", "/dev/null/x", "--provider", "none"])]
        for code, word, arguments in mistakes:
            got, message = self.run_program(*arguments)
            self.assertEqual(got, code)
            self.assertIn(word, message)
        self.service.process.send(signal.SIGTERM)
        self.assertTrue(self.service.process.wait_gone(5))
        self.assertEqual(self.service.process.exit_code(), 0)
        self.assertEqual(self.run_program("faults", address)[0], 5)
        self.service.restart()
        address = self.service.endpoint()
        assert address is not None
        self.assertEqual(self.run_program("faults", address, "--delay", "1s")[0], 3)

    def test_safe_defaults(self) -> None:
        """the payment service simulates only on request, and listens on a network without a key only on request"""
        check = ("--data-dir", str(self.service.data), "--check-config")
        key = str(self.directory / "pay.key")
        subprocess.run([PROGRAM.with_name("gavel"), "cluster", "keygen", self.directory / "cluster.key", "--payment", key],
                       env=plain_environment(), capture_output=True, check=True)
        public = ("--provider", "none", "--listen", "0.0.0.0:7430")
        for options, words in (((), "--provider is required"), (("--verbose",), "--provider is required"), (public, "--allow-plaintext"),
                               (("--checkout", "--key", key, "--http", "0.0.0.0:7431"), "Keep --http on loopback")):
            code, message = self.run_program(*check, *options)
            self.assertEqual((code, words in message), (2, True), message)
        for allowed in (("--approve", "50"), ("--seed", "1"), ("--checkout",), ("--allow-faults",), ("--delay", "1s"), ("--outage", "mute"),
                        ("--provider", "none", "--listen", "[::1]:7430"), (*public, "--allow-plaintext"), (*public, "--key", key)):
            self.assertEqual(self.run_program(*check, *allowed), (0, ""))
        for choice, expected in (("1", 0), ("0", 2)):
            environment = {**plain_environment(), "GAVEL_PAYMENT_PROVIDER": "none", "GAVEL_ALLOW_PLAINTEXT": choice}
            self.assertEqual(subprocess.run([PROGRAM, *check, *public[2:]], env=environment, capture_output=True).returncode, expected)
        self.assertFalse(self.service.data.exists())

    def test_garbage(self) -> None:
        """garbage on its socket costs the payment service nothing but the connection"""
        self.service.restart("--approve", "100")
        address = self.service.endpoint()
        assert address is not None
        garbage: list[list[bytes]] = [
            [b""], [b"\xdd\xff\xff\xff\xff"], [b"\x91" * 2000], [b"one", b"two", b"three"], [bytes(5000)],
            [sealed(CHARGE, [b"k", b"ann", [CENTS, b"XXX"]])], [sealed(CHARGE, [])], [sealed(CHARGE, [b"k"], version=2)],
            [pack([1, b"gavel", 0, 0, 2**64 - 1, CHARGE, [b"k", b"ann", [-2**63, b"EUR"]]])]]
        for frames in garbage:
            with Peer(address) as stranger:
                stranger.send(*frames)
        buyer = Buyer(self.service, [])
        self.assertEqual(buyer.ask(CHARGE, CHARGED, "one", [b"ann", [CENTS, b"EUR"]]), "approved")
        self.assertEqual(self.service.journal(), {"one": "approved"})


if __name__ == "__main__":
    unittest.main()
