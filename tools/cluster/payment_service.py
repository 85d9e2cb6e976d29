"""The payment service beside the nodes of a local cluster: its data, its log, and the process of its present life, if any.

    DIRECTORY/payment/        its journal; payment.log beside it is what it printed
"""

from __future__ import annotations

import json
import pathlib

from processes import Failure, Process, wait_until


class PaymentService:
    def __init__(self, directory: pathlib.Path, address: str = "127.0.0.1", process: Process | None = None) -> None:
        """`address`: where it listens; without a port, at a free one, which it keeps from then on."""
        self.data = directory / "payment"
        self.log = directory / "payment.log"
        self.address = address
        self.process = process

    def alive(self) -> bool:
        return self.process is not None and self.process.alive()

    def start(self, command: list[str], tied: bool, timeout: float) -> None:
        """Adds its data directory and its address to the command. Returns when it listens."""
        self.process = Process.start([*command, "--data-dir", str(self.data), "--listen", self.address], self.log, tied)

        def listens() -> str | None:
            if not self.alive():
                raise Failure(f"the payment service exited; see {self.log}")
            return self.endpoint()
        self.address = wait_until("the payment service listens", listens, timeout)

    def endpoint(self) -> str | None:
        """Its "host:port" while it listens, and otherwise None."""
        try:
            card = json.loads((self.data / "payment.json").read_text())
        except (OSError, ValueError):
            return None
        listens = self.process is not None and card["pid"] == self.process.pid and self.process.alive()
        return str(card["endpoint"]).removeprefix("tcp://") if listens else None

    def kill(self) -> None:
        if self.process:
            self.process.kill()
