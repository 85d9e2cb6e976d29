"""Input past a limit gets a quick refusal, also with little memory, and a signal stops an import that is reading."""

import base64
import json
import os
import pathlib
import resource
import signal
import struct
import subprocess
import zipfile
from concurrent.futures import ThreadPoolExecutor

from cli import REJECTED, USAGE
from harness import no_faults
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import plain_environment, run_program, wait_until
from procfs import cpu_seconds, peak_bytes
from sales_test import SaleTest
from visitor import Visitor
from web_user import PASSWORD

INTERRUPTED = 130
MIB = 1 << 20


def writer_of(pipe: pathlib.Path) -> int | None:
    """None until the pipe has a reader."""
    try:
        return os.open(pipe, os.O_WRONLY | os.O_NONBLOCK)
    except OSError:
        return None


def write_empty_cells(path: pathlib.Path, mebibytes: int) -> None:
    with zipfile.ZipFile(path, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as book:
        book.writestr("xl/workbook.xml", '<workbook><sheets><sheet name="Lots" id="a"/></sheets></workbook>')
        book.writestr("xl/_rels/workbook.xml.rels", '<Relationships><Relationship Id="a" Target="lots.xml"/></Relationships>')
        with book.open("xl/lots.xml", "w") as sheet:
            sheet.write(b"<worksheet><sheetData>")
            for _ in range(mebibytes):
                sheet.write((b"<row>" + b"<c/>" * 253 + b"</row>\n") * 1024)
            sheet.write(b"</sheetData></worksheet>")


class InputLimits(SaleTest):
    NODES = 1

    def piped(self, line: str, source: pathlib.Path | str) -> subprocess.CompletedProcess[str]:
        with open(source, "rb") as lines:
            return subprocess.run(self.command(line), stdin=lines, capture_output=True, text=True, timeout=COMMAND_LIMIT, check=False,
                                  env=self.environment())

    @no_faults
    def test_piped_lines(self) -> None:
        """a piped line that is too long is a usage error, and the lines before it count"""
        source = self.directory / "lines"
        for length, advice, later_lines_count in ((100_000, "too large", True), (2 * MIB, "the limit is 1 MiB", False)):
            source.write_text(f"before {length}\n{'x' * length}\nafter {length}")
            done = self.piped("room chat lobby --as ann", source)
            self.assertEqual(done.returncode, USAGE, done.stderr)
            self.assertIn(advice, done.stderr)
            self.assertIn(f"before {length}", done.stdout)
            self.assertEqual(f"after {length}" in done.stdout, later_lines_count)

        source.write_text(f"sale add before Before\n#{'x' * (MIB - 1)}\nsale add fits Fits\n#{'x' * MIB}\nsale add after After\n")
        done = self.piped("shell", source)
        self.assertEqual(done.returncode, USAGE, done.stderr)
        listed = self.typed("sale list")
        self.assertEqual([title in listed for title in ("Before", "Fits", "After")], [True, True, False])

        for line in ("room chat lobby --as ann", "shell", "login ann"):
            done = self.piped(line, "/dev/zero")
            self.assertEqual(done.returncode, USAGE, done.stderr)
            self.assertIn("too long", done.stderr)

    @no_faults
    def test_files_of_settings(self) -> None:
        """each program refuses a huge file of settings or secrets, and names it"""
        huge = self.directory / "files/house.toml"
        template = self.directory / "files/en/outbid.txt"
        template.parent.mkdir(parents=True)
        for path in (huge, template):
            path.touch()
            os.truncate(path, 64 * MIB)
        mail = "gavel-mail --check-config --site http://127.0.0.1:7480"
        smtp = f"{mail} --from a@example.org --smtp smtp://127.0.0.1:25"
        for line in (f"gavel-node --config {huge}", "gavel-node --config /dev/zero",
                     f"gavel serve {huge.parent} --check", f"gavel serve other --join {huge}",
                     f"{mail} --folder mail --templates {huge.parent}",
                     f"{smtp} --smtp-user a --smtp-password-file /dev/zero", f"{smtp} --smtp-ca {huge}",
                     f"gavel-payment --check-config --data-dir pay --provider stripe --site-url https://example.org --stripe-key {huge}",
                     f"gavel-web --check-config --certificate {huge}"):
            with self.subTest(line):
                program, *options = line.split()
                done = run_program([self.cluster.programs / program, *options], COMMAND_LIMIT, cwd=self.directory)
                self.assertIn(done.returncode, (1, USAGE), done.stderr)
                self.assertRegex(done.stderr, r"(house.toml|outbid.txt|/dev/zero) is too large; the limit is 1 MiB")

    @no_faults
    def test_deep_settings(self) -> None:
        """both readers of TOML refuse keys that are nested too deeply, on one line or on many"""
        deep = self.directory / "deep/house.toml"
        deep.parent.mkdir()
        for text in ("a." * 100_000 + "a = 1\n", ("a." * 900 + "a = [\n{") * 100 + "}]" * 100):
            deep.write_text(text)
            for line in (f"gavel-node --check-config --config {deep}", f"gavel serve {deep.parent} --check"):
                program, *options = line.split()
                done = run_program([self.cluster.programs / program, *options], COMMAND_LIMIT, cwd=self.directory)
                self.assertEqual(done.returncode, USAGE, done.stderr)
                self.assertIn("house.toml: a settings file may contain at most 5000 dots", done.stderr)

    @no_faults
    def test_signal_during_import(self) -> None:
        """Ctrl-C and SIGTERM stop an import that waits for its file or reads it"""
        self.typed("sale add winter Winter")
        write_empty_cells(self.directory / "lots.xlsx", 200)
        (self.directory / "lots.csv").write_bytes(b"\n" * 30 * MIB)
        os.mkfifo(self.directory / "pipe")
        for line, number in (("sale import winter lots.xlsx", signal.SIGINT), ("person import lots.csv", signal.SIGTERM),
                             ("ledger bank import lots.xlsx", signal.SIGTERM), ("sale import winter pipe", signal.SIGINT)):
            with self.subTest(line), subprocess.Popen(self.command(line), cwd=self.directory, env=plain_environment(),
                                                      stderr=subprocess.PIPE, text=True) as running:
                try:
                    if line.endswith("pipe"):
                        writer = wait_until("the import opens the pipe", lambda: writer_of(self.directory / "pipe"), PATIENCE)
                        self.addCleanup(os.close, writer)
                    else:
                        wait_until("the import reads", lambda: running.poll() is not None or cpu_seconds(running.pid) > 0.5, PATIENCE)
                    # A signal that comes just before the wait for a pipe does not end that wait.
                    wait_until("the import stops", lambda: running.send_signal(number) or running.poll() is not None, PATIENCE, 0.2)
                finally:
                    running.kill()
                self.assertEqual((running.communicate()[1], running.returncode), ("gavel: interrupted\n", INTERRUPTED))

    @no_faults
    def test_declared_size(self) -> None:
        """a workbook that declares more than 2 GiB of XML is refused without unpacking it"""
        self.typed("sale add winter Winter")
        path = self.directory / "lots.xlsx"
        write_empty_cells(path, 1)
        book = bytearray(path.read_bytes())
        struct.pack_into("<I", book, book.rindex(b"PK\1\2") + 24, 3 << 30)
        path.write_bytes(book)
        self.assertIn("the workbook is too large", self.typed("sale import winter lots.xlsx", REJECTED))

    @no_faults
    def test_web_server(self) -> None:
        """the web server refuses a complex body without growing, accepts the largest import, and stops during one"""
        self.typed("sale add winter Winter")
        self.client.add_account("office", "house", PASSWORD, COMMAND_LIMIT)
        office, server = Visitor(self.start_web(), "office"), self.web

        def post(body: str, path: str = "sales/winter/import") -> tuple[int, str]:
            status, _, text = office.send(path, body.encode())
            return status, text.decode()

        before = peak_bytes(server.pid)
        for body, limit in (('{"fixes":[' + "{}," * 3_000_000 + "{}]}", "250000 values"), ("{" + "\n" * 9 * MIB + "x", "line breaks"),
                            ('{"fixes":' + "[" * 5000 + "]" * 5000 + "}", "64 levels")):
            status, text = post(body)
            self.assertEqual((status, limit in text), (400, True), text)
        self.assertLess(peak_bytes(server.pid) - before, 200 * MIB)

        file = base64.b64encode(b"Lot,Title,Start\n1,Vase,10\n").decode()
        punctuation = '\\"[{:,' * 2000
        status, text = post(json.dumps({"file": file, "skipped": list(range(3, 120_003)), "reason": punctuation * 11}))
        self.assertEqual((status, "Vase" in text), (200, True), text)
        self.assertNotIn("too complex", post(json.dumps({"name": punctuation, "password": "x"}), "account/login")[1])

        write_empty_cells(self.directory / "lots.xlsx", 300)
        file = base64.b64encode((self.directory / "lots.xlsx").read_bytes()).decode()
        with ThreadPoolExecutor() as pool:
            start = cpu_seconds(server.pid)
            pool.submit(post, json.dumps({"file": file}))
            wait_until("the import reads", lambda: cpu_seconds(server.pid) > start + 1, PATIENCE)
            # An import that read on would exceed this limit, and end the server with a signal.
            resource.prlimit(server.pid, resource.RLIMIT_CPU, (int(cpu_seconds(server.pid)) + 3,) * 2)
            self.assertTrue(server.end(PATIENCE))
        self.assertEqual(server.exit_code(), 0)
