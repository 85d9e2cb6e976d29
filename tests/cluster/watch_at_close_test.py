"""An auction closes while `gavel watch` still reads its chat room."""

import contextlib
import json
import socket
import socketserver
import subprocess
import threading

import zmtp
from client import Client
from harness import ClusterTest, no_faults
from patient_cluster import PATIENCE
from ports import own_ports
from processes import plain_environment, wait_until

CALL, WATCH, CALLS = 63, 65, 84  # The message numbers in WIRE.md.
LONG_FRAME, COMMAND_FRAME = 2, 4  # The flags of a ZMTP frame.


class RequestDropper(socketserver.ThreadingTCPServer):
    """A proxy for one node. After the client's first Watch, it drops the client's requests until `released` is set."""

    daemon_threads = True

    def __init__(self, node: str) -> None:
        super().__init__(("127.0.0.1", 0), Connection)
        self.node, self.address = node, f"127.0.0.1:{self.server_address[1]}"
        self.watched, self.dropped, self.released = threading.Event(), threading.Event(), threading.Event()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def passes(self, kind: int) -> bool:
        if kind == WATCH:
            self.watched.set()
        if kind in (CALL, CALLS) and self.watched.is_set() and not self.released.is_set():
            self.dropped.set()
            return False
        return True


class Connection(socketserver.StreamRequestHandler):
    server: RequestDropper

    def handle(self) -> None:
        host, _, port = self.server.node.rpartition(":")
        with contextlib.suppress(OSError), socket.create_connection((host, int(port))) as node:
            threading.Thread(target=self.copy_responses, args=(node,), daemon=True).start()
            for _ in zmtp.GREETING:  # Each side waits for the start of the other's greeting.
                node.sendall(self.rfile.read(1))
            while flags := self.rfile.read(1):
                size = self.rfile.read(8 if flags[0] & LONG_FRAME else 1)
                frame = self.rfile.read(int.from_bytes(size, "big"))
                if flags[0] & COMMAND_FRAME or self.server.passes(zmtp.unpack(frame)[5]):
                    node.sendall(flags + size + frame)

    def copy_responses(self, node: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := node.recv(1 << 16):
                # The client must not learn the node's own address. Both ports have five digits.
                self.request.sendall(data.replace(self.server.node.encode(), self.server.address.encode()))


@no_faults
class WatchAtClose(ClusterTest):
    LANE = "idle"
    NODES = 1
    RECORDS = False

    def watch_until_closed(self, seconds: int) -> bool:
        """Returns False if the auction closed before the watcher read its room."""
        proxy = RequestDropper(self.cluster.nodes[0].address())
        self.addCleanup(proxy.server_close)
        self.addCleanup(proxy.shutdown)
        auction = self.client.add_item("a lamp")
        self.client.ask("auction", "like", auction, "--as", "ann")
        self.client.start_auction(auction, seconds)
        path = self.directory / f"{auction}.out"
        client = Client(self.client.program, self.cluster.name, [proxy.address], own_ports(1))  # No node sends beacons there.
        with path.open("w") as output:
            watcher = subprocess.Popen(client.command("--timeout", f"{PATIENCE}s", "-o", "jsonl", "watch", auction, "--follow"),
                                       stdout=output, env=plain_environment())
        self.addCleanup(watcher.kill)
        wait_until("the watcher shows the result", lambda: '"closed"' in path.read_text(), PATIENCE)
        proxy.released.set()
        self.assertEqual(watcher.wait(PATIENCE), 0)
        self.assertEqual(json.loads(path.read_text().splitlines()[-1])["event"], "closed")
        return proxy.dropped.is_set()

    def test_close_during_start(self) -> None:
        """a watcher ends with the result if the auction closes while it reads the chat room"""
        self.assertTrue(self.watch_until_closed(2) or self.watch_until_closed(20), "the watcher never read the room")
