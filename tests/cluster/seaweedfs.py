"""SeaweedFS as an S3 service on 127.0.0.1, and a proxy in front of it that can hang or report a later time."""

import contextlib
import email.utils
import hashlib
import json
import pathlib
import re
import shutil
import socket
import socketserver
import subprocess
import threading
import time
import unittest
from typing import Any

from ports import own_ports
from processes import Failure, Process, wait_until

HOST = "127.0.0.1"
ACCESS_KEY, SECRET_KEY = "gavel-test-key", "gavel-test-secret"


def install(prefix: pathlib.Path) -> pathlib.Path:
    """Returns the program, which micromamba installs under `prefix` on first use. Without micromamba, the test is skipped."""
    program = prefix / "bin" / "weed"
    if program.exists():
        return program
    if not shutil.which("micromamba"):
        raise unittest.SkipTest(f"SeaweedFS is missing. Install micromamba, or put the program at {program}")
    done = subprocess.run(["micromamba", "create", "-y", "-p", str(prefix), "-c", "conda-forge", "seaweedfs"],
                          capture_output=True, text=True, timeout=150, check=False)
    if done.returncode != 0:
        raise Failure(f"micromamba could not install SeaweedFS:\n{done.stdout}{done.stderr}")
    return program


class SeaweedFS:
    def __init__(self, program: pathlib.Path, directory: pathlib.Path) -> None:
        first = own_ports(8)
        master, master_rpc, volume, volume_rpc, filer, filer_rpc, self.port, s3_rpc = range(first, first + 8)
        data = directory / "seaweedfs"
        for part in ("master", "volume", "filer"):
            (data / part).mkdir(parents=True)
        (data / "s3.json").write_text(json.dumps({"identities": [{
            "name": "gavel", "credentials": [{"accessKey": ACCESS_KEY, "secretKey": SECRET_KEY}],
            "actions": ["Admin", "Read", "Write", "List"]}]}))
        local = [f"-ip={HOST}", f"-ip.bind={HOST}"]
        of_master = f"-master={HOST}:{master}.{master_rpc}"
        self.processes = [Process.start([str(program), *words], directory / f"seaweedfs-{words[0]}.log", tied=True) for words in (
            ["master", *local, f"-port={master}", f"-port.grpc={master_rpc}", f"-mdir={data}/master", "-peers=none",
             "-telemetry=false", "-volumeSizeLimitMB=16"],
            ["volume", *local, of_master, f"-port={volume}", f"-port.grpc={volume_rpc}", f"-dir={data}/volume", "-max=30"],
            ["filer", *local, of_master, f"-port={filer}", f"-port.grpc={filer_rpc}", f"-defaultStoreDir={data}/filer",
             f"-localSocket={data}/filer.sock"],
            ["s3", f"-ip.bind={HOST}", f"-port={self.port}", f"-port.grpc={s3_rpc}", "-port.iceberg=0",
             f"-localSocket={data}/s3.sock", f"-config={data}/s3.json", f"-filer={HOST}:{filer}.{filer_rpc}"])]

    def put(self, path: str) -> bool:
        """Writes empty objects. The path may contain a range for curl, such as [1-9]."""
        return subprocess.run(["curl", "-sf", "--fail-early", "--parallel", "--parallel-max", "8",
                               "--noproxy", HOST, "--aws-sigv4", "aws:amz:us-east-1:s3", "-u",
                               f"{ACCESS_KEY}:{SECRET_KEY}", "-X", "PUT", "-d", "",
                               "-H", f"x-amz-content-sha256: {hashlib.sha256().hexdigest()}", "-H", "Content-Type: text/plain",
                               f"http://{HOST}:{self.port}/{path}"], capture_output=True, timeout=90, check=False).returncode == 0

    def wait_until_ready(self) -> None:
        wait_until("SeaweedFS accepts an object", lambda: self.put("ready/ready"), 90, interval=0.3)

    def kill(self) -> None:
        for process in self.processes:
            process.kill()


class StoreProxy(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, target_port: int) -> None:
        super().__init__((HOST, 0), socketserver.BaseRequestHandler)
        self.target_port = target_port
        self.url = f"http://{HOST}:{self.socket.getsockname()[1]}"
        self.seconds_ahead = 0
        self.held = threading.Event()  # Set once a request has met a closed gate.
        self.gate = threading.Event()
        self.gate.set()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request: Any, client_address: Any) -> None:
        with contextlib.suppress(OSError), socket.create_connection((HOST, self.target_port)) as target:
            threading.Thread(target=self._copy, args=(target, request), daemon=True).start()
            self._copy(request, target)

    def _copy(self, source: socket.socket, sink: socket.socket) -> None:
        with contextlib.suppress(OSError):
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := source.recv(1 << 16):
                if not self.gate.is_set():
                    self.held.set()
                self.gate.wait()
                if self.seconds_ahead and data.startswith(b"HTTP/"):
                    date = email.utils.formatdate(time.time() + self.seconds_ahead, usegmt=True)
                    data = re.sub(rb"\r\nDate: [^\r]*", b"\r\nDate: " + date.encode(), data, count=1)
                sink.sendall(data)
            sink.shutdown(socket.SHUT_WR)

    def close(self) -> None:
        self.gate.set()
        self.shutdown()
        self.server_close()
