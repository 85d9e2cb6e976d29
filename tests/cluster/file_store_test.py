"""The file store on real nodes: in the default directory, on one machine of several, and in SeaweedFS."""

import concurrent.futures
import hashlib
import json
import os
import pathlib
import random
import shlex
import shutil
import subprocess
import threading
import time
from typing import Any

import seaweedfs
from awkward_bucket import REGION, AwkwardBucket
from client import Client
from examples_test import commands
from harness import ROOT, ClusterTest
from live_files import contents_under
from local_cluster import Node
from patient_cluster import COMMAND_LIMIT, PATIENCE, PatientCluster
from processes import wait_until

USAGE, REJECTED, UNAVAILABLE = 2, 3, 5
PAGE = "tools/docs/how-to/store-photographs.md"
SIZES = 3  # The files that make up one photograph.


class FileStoreTest(ClusterTest):
    LANE = "idle"
    NODES = 3
    RECORDS = False

    def gavel(self, line: str, code: int = 0, client: Client | None = None) -> str:
        got, output, errors = (client or self.client).run(*shlex.split(line))
        self.say(f"$ gavel {line}\n{(output + errors)[:700]}")
        self.assertEqual(got, code)
        return output + errors

    def status(self) -> Any:
        return json.loads(self.client.run("--timeout", 20, "-o", "json", "files", "status")[1])

    def add_lot(self, lot: int, client: Client | None = None) -> None:
        """The photograph is noise. That of lot 1 is so large that it needs several pieces in each direction."""
        noise, picture = self.directory / "noise.pgm", self.directory / f"{lot}.jpg"
        height = 700 if lot == 1 else 20
        noise.write_bytes(b"P5 1100 %d 255\n" % height + random.Random(lot).randbytes(1100 * height))
        subprocess.run(["vips", "copy", noise, picture], check=True, timeout=COMMAND_LIMIT)
        self.gavel(f"lot add winter/{lot} --title Lamp --start 10 --picture {picture}", client=client)

    def download(self, lot: int, code: int = 0, client: Client | None = None) -> str:
        """Returns the hash of the lot's photograph, or the error."""
        file = self.directory / "download.jpg"
        file.unlink(missing_ok=True)
        text = self.gavel(f"lot picture winter/{lot} {file}", code, client)
        return text if code else hashlib.sha256(file.read_bytes()).hexdigest()

    def wait_for_findings(self, *codes: str) -> None:
        """Until `health` reports exactly these of the file store's findings."""
        def reported() -> bool:
            text = self.client.run("-o", "json", "health")[1]
            return bool(text) and {code for code in ("file_store_unreadable", "file_store_local") if code in text} == set(codes)
        wait_until(f"health reports {codes or 'nothing'} about the file store", reported, PATIENCE, interval=0.3)


def stored_files(store: str | pathlib.Path) -> dict[str, pathlib.Path]:
    return {path.name: path for path in pathlib.Path(store).glob("files/*/*")}


class Directory(FileStoreTest):
    def make_cluster(self) -> PatientCluster:
        """Each node has its own working directory, so a path below /proc/self/cwd is like a disk of its own."""
        def own_directory(node: Node) -> list[str]:
            (self.directory / f"machine-{node.number}").mkdir(exist_ok=True)
            return ["env", "-C", str(self.directory / f"machine-{node.number}")]
        return PatientCluster(self.directory, tied=True, options=self.OPTIONS, prefix=own_directory)

    def test_directory(self) -> None:
        """photographs need no set-up, outlive the first node, are cleaned and moved, and health reports a store on one machine"""
        first, second, third = self.cluster.nodes
        self.assertIsNone(self.status()["location"])
        self.gavel("sale add winter Winter --draft")
        self.add_lot(1, self.cluster.client([third]))
        store = pathlib.Path(self.status()["location"])
        self.assertEqual(store.parent, self.cluster.directory / "n1-files")
        self.kill(first)
        self.add_lot(2)
        photograph = self.download(1)
        self.assertIn(photograph, stored_files(store))
        self.restart(first)
        self.wait_for_findings()

        self.clean(store)
        self.find_damage(stored_files(store)[photograph])

        self.gavel("files move /proc/self/cwd/photos --on n2")
        self.assertEqual(stored_files(self.directory / "machine-2/photos").keys(), stored_files(store).keys())
        shutil.rmtree(store)
        self.assertEqual([node["readable"] for node in self.status()["nodes"]], [False, True, False])
        self.assertEqual(self.download(1, client=self.cluster.client([third])), photograph)
        self.add_lot(3, self.cluster.client([first]))
        self.wait_for_findings("file_store_local")
        self.gavel(f"files move {self.directory}/on-all-machines")
        self.wait_for_findings()
        self.gavel("files move /proc/self/cwd/photos --on n2")

        self.kill(second)
        self.wait_for_findings("file_store_unreadable")
        self.assertIn("can use the file store", self.download(1, UNAVAILABLE))
        self.assertIn("gavel files use", self.gavel(f"files move {self.directory}/rescued", UNAVAILABLE))
        shutil.copytree(self.directory / "machine-2/photos", self.directory / "rescued")
        self.gavel(f"files use {self.directory}/rescued")
        self.assertIn("6 of 6", self.gavel("files verify"))
        self.wait_for_findings()

    def clean(self, store: pathlib.Path) -> None:
        """Removes the photograph of lot 2. That of lot 1 is as old, and only a draft uses it."""
        self.gavel("lot photos winter/2 --remove 1")
        self.assertIn("3 unused but uploaded within the last hour", self.gavel("files clean"))
        for path in stored_files(store).values():
            os.utime(path, (time.time() - 7200,) * 2)
        self.assertIn("would remove 3 files", self.gavel("files clean --dry-run"))
        self.assertEqual(len(stored_files(store)), 2 * SIZES)
        self.gavel("cluster settings --accounts required")  # The operator has no login, and no longer sees the draft.
        self.assertIn("removed 3 files", self.gavel("files clean"))
        self.assertEqual(len(stored_files(store)), SIZES)
        self.assertIn("3 of 3", self.gavel("files verify"))
        self.gavel("cluster settings --accounts free")

    def find_damage(self, file: pathlib.Path) -> None:
        """Also leaves a move unfinished, and repeats it."""
        intact = file.read_bytes()
        file.unlink()
        self.assertIn("missing: lot winter/1", self.gavel("files verify", REJECTED))
        self.gavel("lot photos winter/1 --remove 1")
        self.gavel(f"lot photos winter/1 {self.directory}/1.jpg")
        self.assertEqual(file.read_bytes(), intact)
        file.write_bytes(intact[:-1] + b"?")
        self.assertIn("corrupt: lot winter/1", self.gavel("files verify", REJECTED))
        self.assertIn("is corrupt", self.download(1, 1))
        self.assertIn("1 file could not be copied", self.gavel(f"files move {self.directory}/halfway", REJECTED))
        self.assertIn("still moving", self.gavel(f"files move {self.directory}/elsewhere", REJECTED))
        self.assertIn("while they are moving", self.gavel("files clean", REJECTED))
        file.write_bytes(intact)
        self.assertEqual(self.download(1), file.name)
        self.assertIn("copied 1 file", self.gavel(f"files move {self.directory}/halfway"))
        shutil.copytree(self.directory / "halfway", self.directory / "copy")
        self.assertIn("or a copy of it", self.gavel(f"files move {self.directory}/copy", REJECTED))
        self.assertNotIn("delete", self.gavel(f"files move {self.directory}/halfway/inside"))
        self.gavel(f"files move {file.parents[2]}")


class GatheringBucket(AwkwardBucket):
    """It holds the first requests for files until `count` of them have arrived."""

    def __init__(self, count: int) -> None:
        super().__init__()
        self.count, self.gathered = count, threading.Event()
        self.refusals.append(0)
        self.start_again()

    def start_again(self) -> None:
        self.waiting: list[str] = []
        self.gathered.clear()

    def respond(self, method: str, target: str, authorization: str, body: bytes) -> tuple[int, bytes]:
        if target.startswith("/photos/files/") and len(self.waiting) < self.count:
            self.waiting.append(target)
            if len(self.waiting) >= self.count:
                self.gathered.set()
            elif not self.gathered.wait(5):
                self.waiting.remove(target)
        return super().respond(method, target, authorization, body)


class CrowdedBucket(GatheringBucket):
    """The requests that it has gathered fail, as they would on a slow link."""

    def respond(self, method: str, target: str, authorization: str, body: bytes) -> tuple[int, bytes]:
        is_early = target.startswith("/photos/files/") and not self.gathered.is_set()
        response = super().respond(method, target, authorization, body)
        return (400, b"<Error><Code>Crowded</Code></Error>") if is_early and self.gathered.is_set() else response


class AwkwardS3(FileStoreTest):
    NODES = 1

    def make_cluster(self) -> PatientCluster:
        (self.directory / "s3.env").write_text("AWS_ACCESS_KEY_ID=test\nAWS_SECRET_ACCESS_KEY=test\n")
        options = (*self.OPTIONS, "--s3-credentials", str(self.directory / "s3.env"))
        return PatientCluster(self.directory, tied=True, options=options, prefix=lambda node: ["env", "no_proxy=127.0.0.1"])

    def test_responses(self) -> None:
        """a bucket's region is named, and neither SlowDown nor an empty page fails an upload or a listing"""
        bucket = AwkwardBucket()
        self.addCleanup(bucket.server_close)
        self.addCleanup(bucket.shutdown)
        self.assertIn(f"--region {REGION}", self.gavel(f"files move {bucket.url}", UNAVAILABLE))
        self.gavel(f"files move {bucket.url} --region {REGION}")
        self.gavel("sale add winter Winter")
        self.add_lot(2)
        self.assertIn(len(bucket.refusals), range(1, 5))
        self.gavel("files status")
        self.assertIn(f"intact: {SIZES} of {SIZES}", self.gavel("files verify"))

    def write_photographs(self, numbers: range) -> None:
        (self.directory / "photos").mkdir()
        for lot in numbers:
            noise = self.directory / "noise.pgm"
            noise.write_bytes(b"P5 20 20 255\n" + random.Random(lot).randbytes(400))
            subprocess.run(["vips", "copy", noise, self.directory / f"photos/{lot}.jpg"], check=True, timeout=COMMAND_LIMIT)

    def test_crowded_link(self) -> None:
        """photographs and a backup continue one file at a time after concurrent transfers have failed"""
        bucket = CrowdedBucket(9)
        self.addCleanup(bucket.server_close)
        self.addCleanup(bucket.shutdown)
        numbers = range(1, 15)
        self.write_photographs(numbers)
        (self.directory / "lots.csv").write_text("lot,title,start\n" + "".join(f"{lot},Lamp,10\n" for lot in numbers))
        for line in ("sale add winter Winter", f"sale import winter {self.directory}/lots.csv --yes",
                     f"files move {bucket.url} --region {REGION}"):
            self.gavel(line)
        for line in (f"sale photos winter {self.directory}/photos", f"cluster backup --separate-files --to {self.directory}/backup.gavel"):
            bucket.start_again()
            self.gavel(line)
            self.assertTrue(bucket.gathered.is_set(), line)
        stored = {data for key, data in bucket.objects.items() if key.startswith("files/")}
        self.assertGreaterEqual(len(stored), len(numbers))
        self.assertEqual({file.read_bytes() for file in (self.directory / "backup.gavel.files").iterdir()} & stored, stored)

    def test_requests_in_flight(self) -> None:
        """photographs, invoices, a move, a check and a backup each keep more than eight requests to a bucket in flight"""
        bucket = GatheringBucket(9)
        self.addCleanup(bucket.server_close)
        self.addCleanup(bucket.shutdown)
        numbers = range(1, 13)
        self.write_photographs(numbers)
        buyers = range(1, 97)
        for name, header, row in (("lots", "lot,title,start", "{0},Lamp,10"), ("buyers", "name,email", "Buyer {0},b{0}@example.org"),
                                  ("results", "lot,paddle,price", "{0},{0},10")):
            (self.directory / f"{name}.csv").write_text("\n".join([header, *map(row.format, buyers)]))
        self.gavel("sale add winter Winter --tax 19")
        self.gavel(f"sale import winter {self.directory}/lots.csv --yes")
        self.gavel(f"person import {self.directory}/buyers.csv --sale winter --yes")
        self.gavel(f"files move {bucket.url} --region {REGION}")
        for line in (f"sale photos winter {self.directory}/photos",
                     f"sale import-results winter {self.directory}/results.csv --reason Sheets --yes", "sale bill winter --yes",
                     "files verify", f"cluster backup --separate-files --to {self.directory}/backup.gavel",
                     f"files move {self.directory}/folder"):
            bucket.start_again()
            self.gavel(line)
            self.assertTrue(bucket.gathered.is_set() or "import-results" in line, line)
        stored = stored_files(self.directory / "folder")
        self.assertGreaterEqual(len(stored), len(buyers) + len(numbers))
        for name, path in stored.items():
            self.assertEqual((self.directory / "backup.gavel.files" / name).read_bytes(), path.read_bytes())


class S3(FileStoreTest):
    def make_cluster(self) -> PatientCluster:
        self.service = seaweedfs.SeaweedFS(seaweedfs.install(ROOT / "build" / "seaweedfs"), self.directory)
        self.addCleanup(self.service.kill)
        self.proxy = seaweedfs.StoreProxy(self.service.port)
        self.addCleanup(self.proxy.close)
        options = (*self.OPTIONS, "--s3-credentials", str(self.directory / "s3.env"))
        return PatientCluster(self.directory, tied=True, options=options, prefix=lambda node: ["env", "no_proxy=127.0.0.1"])

    def set_secret(self, secret: str) -> None:
        (self.directory / "s3.env").write_text(f"AWS_ACCESS_KEY_ID={seaweedfs.ACCESS_KEY}\nAWS_SECRET_ACCESS_KEY={secret}\n")

    def test_seaweedfs(self) -> None:
        """photographs move to SeaweedFS and back, bids continue while it hangs, and its credentials reach no log"""
        url = f"{self.proxy.url}/photos/gavel"
        self.gavel("sale add winter Winter")
        self.add_lot(1)
        photograph, directory = self.download(1), self.status()["location"]
        self.service.wait_until_ready()

        self.assertIn("must not contain credentials", self.gavel(f"files move {url.replace('//', '//key:secret@')}", USAGE))
        self.assertIn("cannot read the S3 credentials", self.gavel(f"files move {url}", UNAVAILABLE))
        self.set_secret("wrong")
        self.assertIn("HTTP 403", self.gavel(f"files move {url}", UNAVAILABLE))
        self.set_secret(seaweedfs.SECRET_KEY)
        for line in commands(PAGE, "Move the files to S3"):
            self.gavel(line.removeprefix("gavel ").replace("https://s3.example.com/photos", url))
        shutil.rmtree(directory)
        self.assertEqual(self.download(1), photograph)
        self.add_lot(2)
        self.assertTrue(self.service.put("photos/gavel/files/00/other-[1000-2000]"))  # More than one page of a listing.
        self.assertEqual(self.status()["files"], 2 * SIZES)

        backup = self.directory / "all.gavel"
        self.gavel(f"cluster backup --to {backup}")
        self.assertIn((self.directory / "download.jpg").read_bytes(), backup.read_bytes())
        self.gavel(f"cluster verify --file {backup}")

        self.bid_while_the_store_hangs()
        self.set_secret("revoked")
        self.wait_for_findings("file_store_unreadable")
        self.set_secret(seaweedfs.SECRET_KEY)

        self.gavel("lot photos winter/2 --remove 1")
        self.assertIn("removed 0 files", self.gavel("files clean"))
        self.proxy.seconds_ahead = 7200
        self.assertIn("removed 3 files", "".join(self.gavel(line.removeprefix("gavel ")) for line in commands(PAGE, "Remove unused files")))
        self.proxy.seconds_ahead = 0
        self.assertIn("copied 3 files", self.gavel(f"files move {directory}"))
        self.assertEqual(self.download(1), photograph)
        self.wait_for_findings()

        for node in self.cluster.nodes:
            for file, contents in {node.log: node.log.read_bytes(), **contents_under(node.data)}.items():
                for secret in (seaweedfs.ACCESS_KEY.encode(), seaweedfs.SECRET_KEY.encode()):
                    self.assertFalse(secret in contents, file)

    def bid_while_the_store_hangs(self) -> None:
        auction = self.auction()
        self.proxy.gate.clear()
        with concurrent.futures.ThreadPoolExecutor() as pool:
            waiting = pool.submit(self.gavel, "files verify")
            try:
                self.assertTrue(self.proxy.held.wait(PATIENCE))
                load = self.load(auction, count=1)
                self.assertFalse(waiting.done())
            finally:
                self.proxy.gate.set()
            self.assertIn("6 of 6", waiting.result())
        self.assert_nothing_lost(auction, load)
