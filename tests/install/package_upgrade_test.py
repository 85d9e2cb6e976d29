#!/usr/bin/env python3
"""Upgrades small packages that have the real preinst, with dpkg in a scratch root.

    package_upgrade_test.py PROGRAMS

The preinst repeats the programs' rules, so the programs judge the same settings.
"""

import os
import pathlib
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROGRAMS = pathlib.Path(sys.argv.pop(1))
PACKAGES = ("gavel", "gavel-node")
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin"}
PLAINTEXT = "GAVEL_ALLOW_PLAINTEXT=1"
SITE = "--site http://127.0.0.1:7480"
STRIPE = "--site-url https://bid.example --stripe-key"
EXIT_FILE, EXIT_USAGE = 1, 2

# Each case has a service, its settings, a variable, and the words of the refusal, which are empty if it starts.
# The settings are a TOML file for the node and for serve, and options for the others.
CASES = (
    ("node", 'name = "n1"', "", ""),
    ("node", 'listen = "127.0.0.1:7400"  # not 0.0.0.0', "", ""),
    ("node", 'listen = "localhost:7400"', "", ""),
    ("node", 'listen = "[::1]:7400"', "", ""),
    ("node", 'listen = "0.0.0.0:7400"\n#key = "cluster.key"', "", "key-optional"),
    ("node", "listen='[::]:7400'", "", "--accounts required"),
    ("node", 'listen = "127.0.0.1"', "GAVEL_LISTEN=0.0.0.0:7400", "without a key"),
    ("node", 'listen = "0.0.0.0:7400"\nkey = "cluster.key"\nkey-optional = true', "", ""),
    ("node", 'listen = "0.0.0.0:7400"', "GAVEL_KEY=cluster.key", ""),
    ("node", 'listen = "0.0.0.0:7400"', PLAINTEXT, ""),
    ("node", 'listen = "0.0.0.0:7400"', "GAVEL_ALLOW_PLAINTEXT=0", "without a key"),
    ("node", 'listen = "0.0.0.0:7400"\nallow-plaintext = true', "", ""),
    ("web", "--house staff", "", ""),
    ("web", "--listen=0.0.0.0:80", "", "--certificate"),
    ("web", "--listen 0.0.0.0:80 --proxy 127.0.0.1", "", ""),
    ("web", "--listen 0.0.0.0:80", PLAINTEXT, ""),
    ("payment", "", "", "--provider none"),
    ("payment", "--provider none", "", ""),
    ("payment", "--approve 100", "", ""),
    ("payment", "", "GAVEL_PAYMENT_PROVIDER=simulator", ""),
    ("payment", "--provider none", "GAVEL_PAYMENT_LISTEN=0.0.0.0:7430", "GAVEL_PAYMENT_KEY"),
    ("payment", "--provider none --listen 0.0.0.0:7430 --key pay.key", "", ""),
    ("payment", "--checkout --http 0.0.0.0:7431", "", "plain HTTP"),
    ("payment", f"--provider stripe {STRIPE} live.stripe", "", ""),
    ("payment", f"--provider stripe {STRIPE} test.stripe", "", "needs the provider stripe-test"),
    ("payment", f"{STRIPE} test.stripe", "GAVEL_PAYMENT_PROVIDER=stripe-test", ""),
    ("payment", f"--provider=stripe-test {STRIPE} live.stripe", "", "stripe-test needs a test key"),
    ("mail", SITE, "", "--folder"),
    ("mail", f"{SITE} --folder mail", "", ""),
    ("mail", f"{SITE} --from bids@example.org", "GAVEL_MAIL_SMTP=smtp://127.0.0.1:587", ""),
    ("serve", '[site]\n# listen = "0.0.0.0:7480"', "", ""),
    ("serve", '[site]\nlisten = "0.0.0.0:7480"\nurl = "http://127.0.0.1:7480"', "", "without TLS"),
    ("serve", '[site]\nlisten = "0.0.0.0:7480"\nurl = "http://127.0.0.1:7480"', PLAINTEXT, ""),
    ("serve", '[site]\nlisten = "0.0.0.0:7480"\nurl = "https://bid.example"\noptions = [\n"--proxy",\n"127.0.0.1"]', "", ""),
    ("serve", '[payment]\nstripe-key = "sk_live_1"', "", ""),
    ("serve", '[payment]\nstripe-key = "sk_test_1"', "", "needs the provider stripe-test"),
    ("serve", '[payment]\nstripe-key = "sk_test_1"\nprovider = "stripe-test"', "", ""),
    ("serve", '[payment]\nstripe-key = "sk_live_1"\nprovider = "stripe-test"', "", "stripe-test needs a test key"),
)


@unittest.skipUnless(shutil.which("dpkg"), "dpkg is not installed")
class Upgrade(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = self.folder / "root"
        for version in "12":
            for package in PACKAGES:
                self.build(package, version)
        self.write("var/lib/dpkg/status", "")

    def build(self, package: str, version: str) -> None:
        tree = self.folder / f"{package}-{version}"
        (tree / "DEBIAN").mkdir(parents=True)
        (tree / "DEBIAN").chmod(0o755)
        (tree / package).write_text(version)
        (tree / "DEBIAN/control").write_text(
            f"Package: {package}\nVersion: {version}\nArchitecture: all\nMaintainer: Gavel\nDescription: a test\n")
        shutil.copy(ROOT / "tools/package/debian/preinst", tree / "DEBIAN")
        (tree / "DEBIAN/preinst").chmod(0o755)
        subprocess.run(["dpkg-deb", "-Znone", "--build", tree], check=True, capture_output=True)

    def write(self, name: str, text: str) -> pathlib.Path:
        (self.root / name).parent.mkdir(parents=True, exist_ok=True)
        (self.root / name).write_text(text)
        return self.root / name

    def install(self, version: str) -> "subprocess.CompletedProcess[str]":
        # dpkg changes the mode of its log, so /dev/null would become read-only for other users.
        return subprocess.run(["dpkg", f"--root={self.root}", f"--log={self.folder}/dpkg.log", "--force-script-chrootless",
                               "--force-not-root", "--force-unsafe-io", "--install",
                               *(self.folder / f"{one}-{version}.deb" for one in PACKAGES)],
                              env=ENVIRONMENT, capture_output=True, text=True, check=False)

    def installed(self) -> set[str]:
        return {(self.root / package).read_text() for package in PACKAGES}

    def enable(self, service: str) -> pathlib.Path:
        link = self.root / f"etc/systemd/system/multi-user.target.wants/gavel-{service}.service"
        link.parent.mkdir(parents=True, exist_ok=True)
        link.symlink_to(f"/lib/systemd/system/gavel-{service}.service")
        return link

    def configure(self, service: str, settings: str, variable: str) -> list[str]:
        """Returns the command with which the new program checks these settings."""
        self.write(f"etc/systemd/system/gavel-{service}.service.d/override.conf", f'[Service]\nEnvironment="{variable}"')
        if service == "node":
            return ["gavel-node", "--config", str(self.write("etc/gavel/gavel.toml", settings)), "--check-config"]
        if service == "serve":
            return ["gavel", "serve", str(self.write("var/lib/gavel-house/house.toml", settings).parent), "--check"]
        self.write(f"etc/default/gavel-{service}", f'#OPTIONS="--allow-plaintext"\nOPTIONS="--proxy ::1"\nOPTIONS="\\\n{settings}"\n')
        return [f"gavel-{service}", *shlex.split(settings), "--check-config"]

    def run_program(self, command: list[str], variable: str = "") -> "subprocess.CompletedProcess[str]":
        return subprocess.run(["env", *variable.split(), *command], cwd=self.folder, capture_output=True, text=True, check=False,
                              env={"PATH": f"{PROGRAMS}:{os.environ['PATH']}", "HOME": str(self.folder), "GAVEL_DATA_DIR": "node",
                                   "GAVEL_PAYMENT_DATA_DIR": "payment"}, stdin=subprocess.DEVNULL, timeout=120)

    def test_an_upgrade_stops_exactly_if_the_new_program_would_not_start(self) -> None:
        self.folder.chmod(0o755)  # As root, gavel serve checks that its other users can reach the house.
        self.run_program(["gavel", "cluster", "keygen", "cluster.key", "--payment", "pay.key"]).check_returncode()
        for mode in ("live", "test"):
            shutil.copy(self.write(f"{mode}.stripe", f"rk_{mode}_1\n"), self.folder)
        for service, settings, variable, words in CASES:
            with self.subTest(service=service, settings=settings, variable=variable):
                shutil.rmtree(self.root / "etc", ignore_errors=True)
                shutil.rmtree(self.root / "var/lib/gavel-house", ignore_errors=True)
                self.install("1").check_returncode()
                self.enable(service)
                command = self.configure(service, settings, variable)
                upgrade = self.install("2")
                self.assertEqual(self.installed(), {"1" if words else "2"}, upgrade.stderr)
                self.assertEqual(upgrade.returncode != 0, bool(words))
                self.assertIn(words, upgrade.stderr)
                checked = self.run_program(command, variable)
                if "stripe-test" in words:
                    self.assertEqual(checked.returncode, EXIT_USAGE if service == "serve" else EXIT_FILE, checked.stderr)
                    self.assertIn("provider stripe-test", checked.stderr)
                elif service == "serve":  # Its check only warns, because a shell lacks the service's environment.
                    self.assertEqual((checked.returncode, PLAINTEXT in checked.stderr), (0, bool(words)), checked.stderr)
                else:
                    self.assertEqual(checked.returncode, EXIT_USAGE if words else 0, checked.stderr)

    def test_a_variable_counts_only_in_a_file_that_the_unit_reads(self) -> None:
        for service, settings in (("node", 'listen = "0.0.0.0:7400"'), ("serve", '[site]\nlisten = "0.0.0.0:7480"'),
                                  ("web", "--listen 0.0.0.0:80")):
            unit, reads = f"etc/systemd/system/gavel-{service}.service", f"EnvironmentFile=-/etc/default/gavel-{service}"
            exposed = "ExecStart=/usr/bin/gavel-web --listen 0.0.0.0:80" if service == "web" else ""
            for file, text, upgrades in ((f"{unit}.d/own.conf", "", service == "web"), (f"{unit}.d/own.conf", reads, True),
                                         (f"{unit}.d/own.conf", f"{reads}\nEnvironmentFile=\n{exposed}", False), (unit, exposed, False)):
                with self.subTest(file=file, text=text):
                    shutil.rmtree(self.root / "etc", ignore_errors=True)
                    self.install("1").check_returncode()
                    self.enable(service)
                    self.configure(service, settings, "")
                    default = self.root / f"etc/default/gavel-{service}"
                    self.write(f"etc/default/gavel-{service}", (default.read_text() if default.exists() else "") + PLAINTEXT)
                    self.write(file, f"[Service]\n{text}\n")
                    self.assertEqual(self.install("2").returncode == 0, upgrades)

    def test_all_problems_are_named_together_and_only_for_services_in_use(self) -> None:
        self.configure("node", 'listen = "0.0.0.0:7400"', "")
        links = [self.enable(service) for service in ("node", "payment", "web", "mail", "serve")]
        self.assertEqual(self.install("1").returncode, 0, "a first installation is never refused")
        refusal = self.install("2").stderr
        self.assertEqual({line.split()[0] for line in refusal.splitlines() if "would not start" in line}, {"gavel-node", "gavel-payment"})
        self.assertEqual((self.root / "var/lib/dpkg/status").read_text().count("install ok installed"), len(PACKAGES))
        for link in links[:2]:
            link.unlink()
        self.install("2").check_returncode()
        self.assertEqual(self.installed(), {"2"})


if __name__ == "__main__":
    unittest.main()
