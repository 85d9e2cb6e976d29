"""The payment service beside the nodes of a local cluster: its data, its log, and the process of its present life, if any.

    DIRECTORY/payment/        its journal; payment.log beside it is what it printed
"""

from __future__ import annotations

import json
import os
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

    def launch(self, programs: pathlib.Path, cluster: str, tied: bool) -> None:
        """Returns when it listens."""
        program = programs / "gavel-payment"
        if not os.access(program, os.X_OK):
            raise Failure(f"there is no gavel-payment in {programs}: run `make build` first, or set GAVEL_BIN")
        command = [str(program), "--data-dir", str(self.data), "--listen", self.address, "--cluster", cluster, "--provider", "simulator"]
        self.process = process = Process.start(command, self.log, tied)

        def listens() -> str | None:
            if not process.alive():
                raise Failure(f"the payment service exited; see {self.log}")
            return self._endpoint(process.pid)
        self.address = wait_until("the payment service listens", listens, 10)

    def _endpoint(self, pid: int) -> str | None:
        """"host:port" of that life of it; None until it listens."""
        try:
            card = json.loads((self.data / "payment.json").read_text())
        except (OSError, ValueError):
            return None
        return str(card["endpoint"]).removeprefix("tcp://") if card["pid"] == pid else None
