#!/usr/bin/env python3
"""Tests the scripts behind `make demo`, `make package`, `make image`, `make release-check` and .ci/run on small projects."""

import fnmatch
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tarfile
import tempfile
import unittest
from unittest import mock

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(ROOT / "tools/cmake"), str(ROOT / "tests/released")]
import progress  # noqa: E402
import released  # noqa: E402


class BuildScripts(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))

    def write(self, name: str, text: str = "") -> None:
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(text)

    def write_program(self, name: str, body: str) -> None:
        self.write(name, f"#!/bin/sh\n{body}\n")
        (self.folder / name).chmod(0o755)

    def output(self, *command: str | pathlib.Path, code: int = 0) -> str:
        done = subprocess.run(command, cwd=self.folder, env={"PATH": os.environ["PATH"]}, capture_output=True, text=True, timeout=60,
                              stdin=subprocess.DEVNULL)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout

    def test_a_part_that_passed_runs_again_only_after_a_change(self) -> None:
        self.output("git", "init")
        self.write(".gitignore", "build\n")
        self.write("Makefile", "one:\n\t@test -f build/fixed\ntwo:\n\t@echo ran two with $(N)\n")
        command = (ROOT / "tools/make-parts", "build/parts", "one", "two N=1")
        self.assertRegex(self.output(*command, code=1), r"one: FAILED in 0 min \d+ s\nran two with 1\ntwo N=1: passed in")
        self.write("build/fixed")
        self.assertRegex(self.output(*command), r"^one: passed in .*\ntwo N=1: passed earlier")
        self.write("source.cpp")
        self.assertIn("ran two", self.output(*command))

    def test_an_edit_to_the_manual_repeats_only_the_parts_that_use_it(self) -> None:
        self.output("git", "init")
        self.write(".gitignore", "build\n")
        self.write("Makefile", "package tsan:\n\t@echo ran $@\n")
        command = (ROOT / "tools/make-parts", "build/parts", "package", "--ignore-manual", "tsan")
        for name, repeated in (("a.cpp", True), ("README.md", False), ("tools/docs/how-to/a.png", False),
                               ("tools/docs/sample/lots.csv", True)):
            self.write(name)
            shown = self.output(*command)
            self.assertEqual(("ran package" in shown, "ran tsan" in shown), (True, repeated), name)

    def test_each_package_version_upgrades_the_previous_one(self) -> None:
        versions = ["1.4.0"]  # The released packages have no suffix.
        for version, revision, debian in (("1.4.0", "1", 12), ("1.4.0", "1", 13), ("1.4.0", "2", 12), ("1.5.0", "1", 12)):
            self.write("os-release", f'ID=debian\nVERSION_ID="{debian}"\n')
            versions.append(self.output(ROOT / "tools/package/version", version, revision, "./os-release").strip())
            self.assertRegex(versions[-1], f"~deb{debian}$")
            if shutil.which("dpkg"):
                self.output("dpkg", "--compare-versions", versions[-2], "lt", versions[-1])

    def test_the_image_is_built_by_the_first_engine_that_responds(self) -> None:
        command = ("env", f"PATH={self.folder}:{os.environ['PATH']}", "BASE=my-base", ROOT / "tools/package/build-image")
        for engine in ("docker", "podman", "buildah"):
            self.write_program(engine, "exit 1")
        self.output(*command, code=1)
        for engine in ("buildah", "podman", "Docker"):
            self.write_program(engine.lower(), f'echo {engine} "$@"')
            shown = self.output(*command)
            self.assertRegex(shown, f"^{engine} build .*--build-arg BASE=my-base")
            self.assertEqual("--format docker" in shown, engine != "Docker")
        self.assertIn("--platform linux/amd64", self.output("env", "PLATFORM=linux/amd64", *command))

    def make(self, words: str, code: int = 0, terminal: bool = False) -> str:
        """Runs make with only this test's programs and a few that every system has."""
        for name in ("make", "dirname", "cat", "id", "find", "sort", "cksum", "sed"):
            self.write_program(name, f'exec {shutil.which(name)} "$@"')
        command = ["/bin/sh", "-c", f'PATH=$PWD CONTAINER=1 make -s -C "$0" {words} 2>&1', str(ROOT)]
        if terminal:
            command = [sys.executable, "-c", "import pty, sys; sys.exit(pty.spawn(sys.argv[1:]) >> 8)", *command]
        return self.output(*command, code=code)

    def test_outside_linux_the_demo_and_the_lab_need_only_a_container_engine(self) -> None:
        self.write_program("uname", "echo Darwin")
        self.assertIn("Install Docker or Podman", self.make("demo", code=2))
        for engine in ("podman", "Docker"):
            self.write_program(engine.lower(), f'echo {engine} "$@"')
            shown = self.make("demo")
            self.assertRegex(shown, rf"(?s)^The demo runs in a container.*\n{engine} build .*--target lab \.\n{engine} run .*-lab demo\n$")
            self.assertNotIn("--tty", shown)
        self.assertRegex(self.make("lab BIDDER=ann", terminal=True), "Docker run .*--tty .*-lab lab --as ann")
        for words, refusal in (("lab", "needs a terminal"), ("demo WEB=1", "no web server"), ("node", "needs Linux"),
                               ("kill-leader", "the lab has a shell")):
            self.assertRegex(self.make(words, code=2), f"^.*{refusal}")
        self.write_program("docker", '[ $1 != buildx ] && echo Docker $DOCKER_BUILDKIT "$@"')
        self.assertRegex(self.make("demo"), "Docker 0 build .*--target lab-without-buildx")

    def test_the_lab_is_built_only_after_a_change_and_pulls_its_bases_once(self) -> None:
        shutil.copytree(ROOT / "tools/package", self.folder / "tools/package")
        self.write_program("engine", """\
case "$*" in
  --version) echo "Docker version $VERSION" ;;
  pull*) echo "$*" | tee -a bases ;;
  *inspect*gavel-lab) cat label ;;
  *inspect*) grep -qF "$3" bases ;;
  build\\ *) echo "$*"; echo "${3#gavel.source=}" >label ;;
  run*) echo run ;;
esac""")

        def run_demo(*variables: str) -> str:
            return self.output("env", "ENGINE=./engine", "VERSION=28.0.0", *variables, "sh", "-c",
                               "tools/package/run-in-container demo 2>&1")
        for name in ("CMakeLists.txt", "CMakePresets.json", "Makefile", "common/a", "node/a", "client/a"):
            self.write(name)
        self.assertRegex(run_demo(), r"\npull \S+/debian:\S+\npull \S+/micromamba:\S+\nbuild .* --load .*\nrun\n$")
        self.write("tools/__pycache__/a.pyc")
        self.assertEqual(run_demo(), "run\n")
        self.write("node/a", "edited")
        self.assertRegex(run_demo(), r"source\.\nbuild .*\nrun\n$")
        shown = run_demo("BASE=other", "VERSION=20.10.24")
        self.assertEqual(("BASE=other" in shown, "--load" in shown), (True, False))

    def test_no_engine_receives_the_history_the_build_or_a_secret(self) -> None:
        self.assertEqual(list((ROOT / "tools/package").glob("*ignore")), [], "Buildx would prefer this file")
        rules = [line for line in (ROOT / ".dockerignore").read_text().splitlines() if not line.startswith("#")]

        def is_sent(name: str) -> bool:
            path = pathlib.PurePath(name)
            last = [rule for rule in rules if any(fnmatch.fnmatch(str(part), rule.lstrip("!")) for part in (path, *path.parents))][-1]
            return last.startswith("!")
        names = (".git/config", "build/bin/gavel", ".node/data/log", ".env", "tools/package/house/.env", "tools/ops.key",
                 "tools/package/kubernetes/backups.tar", "tools/package/kubernetes/s3.env", "tools/package/house/backups/a/house.toml",
                 "node/before.gavel", "node/before.gavel.files/ab", "client/house.invite", "tools/backups-20270105T030000.tar")
        source = ["Makefile", "node/main.cpp", "client/house/serve/backups.cpp", "tools/package/kubernetes/backups/pod.yaml"]
        self.assertEqual([name for name in (*names, *source) if is_sent(name)], source)

    def test_no_image_is_built_beside_a_secret_with_an_unusual_name(self) -> None:
        shutil.copytree(ROOT / "tools/package", self.folder / "tools/package")
        self.write_program("engine", "exit 0")
        build = ("env", "ENGINE=./engine", "sh", "-c", "tools/package/build-image 2>&1")
        self.write("tools/cluster.key", "gavel house key 1\n")
        self.write("tools/package/house/backups/a/house.toml")
        self.write("tools/package/kubernetes/backups-20270105T030000.tar", "GAVLARC1\0")
        self.output(*build)
        demo = ("env", "ENGINE=./engine", "sh", "-c", "tools/package/run-in-container demo 2>&1")
        for name, text in (("tools/secret", "gavel operators key 1\n"), ("node/before", "GAVLARC1\0"), ("client/n1/node.json", "{}"),
                           ("tools/copy/a/house.toml", ""), ("tools/package/house/a/setup-token", ""), ("tests/a/house.toml", ""),
                           ("tools/copy/a/payment/stripe-live/payments.db", "")):
            self.write(name, text)
            for command in (build, demo):
                self.assertIn(name, self.output(*command, code=1))
            (self.folder / name).unlink()

    def test_the_packaged_manual_has_no_secret_from_the_source_tree(self) -> None:
        ignored = shutil.ignore_patterns("node_modules", "released", "fuzz")
        for name in ("common", "node", "client", "tools", "tests"):
            shutil.copytree(ROOT / name, self.folder / name, ignore=ignored)
        self.write("README.md")
        (self.folder / "manual").mkdir()
        self.output("tools/package/copy-manual", "manual")
        for folder in ("docs", "docs/sample", "package/examples", "package/kubernetes", "package/kubernetes/base"):
            for name in ("cluster.key", "unnamed", "backups.tar", "a.gavel", "house/house.toml", "secret.yaml"):
                self.write(f"tools/{folder}/{name}", "kind: Secret\n")
        self.output("tools/package/copy-manual", "manual")
        self.assertEqual(self.output("grep", "-rlx", "kind: Secret", "manual", code=1), "")
        for folder in ("tools/docs", "tools/package/examples", "tools/package/kubernetes"):
            wanted = {path.relative_to(ROOT) for path in (ROOT / folder).rglob("*.*") if path.name != ".gitignore"}
            self.assertEqual([path for path in wanted if not (self.folder / "manual" / path).exists()], [])

    def test_test_results_stay_in_a_checkout_whose_path_has_a_space(self) -> None:
        self.write("my gavel/Makefile", (ROOT / "Makefile").read_text())
        self.write("my gavel/build/quick/CTestTestfile.cmake", "add_test(one true)\n")
        self.output("make", "-C", "my gavel", "--old-file=test-programs", "JOBS=1", "thorough-tests")
        self.assertEqual([str(path.relative_to(self.folder)) for path in self.folder.rglob("*.xml")],
                         ["my gavel/build/results/thorough-tests-quick.xml"])

    def test_clean_works_on_a_mac_and_with_a_corrupt_cluster(self) -> None:
        shutil.copy(ROOT / "Makefile", self.folder)
        shutil.copytree(ROOT / "tools/cluster", self.folder / "tools/cluster")
        self.write_program("uname", "echo Darwin")
        for name in ("build/file", "build/cluster/cluster.json"):
            self.write(name, "corrupt")
            self.output("sh", "-c", "PATH=$PWD:$PATH make clean")
            self.assertFalse((self.folder / "build").exists())

    def test_on_linux_only_the_command_line_chooses_a_container(self) -> None:
        self.write_program("uname", "echo Linux")
        for words, expected in (("", False), ("CONTAINER=0", False), ("CONTAINER=1", True)):
            shown = self.make(f"--dry-run demo lab JOBS=1 {words}")
            self.assertEqual(("run-in-container" in shown, "install-packages" in shown), (expected, not expected))
        self.assertIn("does not support CONTAINER=1", self.make("bid CONTAINER=1", code=2))

    def test_a_checkout_with_the_settings_of_windows_keeps_line_endings(self) -> None:
        self.output("git", "init")
        shutil.copy(ROOT / ".gitattributes", self.folder)
        self.write("script", "true\n")
        self.output("git", "add", ".")
        self.output("git", "-c", "core.autocrlf=true", "checkout-index", "--prefix=copy/", "script")
        self.assertEqual((self.folder / "copy/script").read_bytes(), b"true\n")

    def test_a_cmake_that_is_too_old_points_to_the_image(self) -> None:
        self.write_program("cmake", "exit 1")
        shown = self.output("sh", "-c", 'PATH=$PWD:$PATH make -s -C "$0" bus SKIP_DEPS=1 2>&1', ROOT, code=2)
        self.assertRegex(shown, 'CONTAINER=1.*run "make image"')

    def test_each_target_installs_what_it_uses_and_the_demo_no_libvips(self) -> None:
        sections = dict(re.findall(r"(?s)\[([a-z-]+)\]\n([^[]*)", (ROOT / "tools/packages.txt").read_text()))

        def packages(target: str) -> str:
            commands = re.findall(r"packages\.txt ([a-z -]+)\n", self.output("make", "--dry-run", "-C", ROOT, target))
            return "".join(sections[name] for command in commands for name in command.split())
        for target, has_vips in (("demo", False), ("lab", False), ("up", True), ("serve", True)):
            self.assertEqual("libvips" in packages(target), has_vips, target)
        self.assertIn("python3-zmq", packages("test"))

    def test_memory_limits_the_jobs_unless_the_user_sets_them(self) -> None:
        self.write_program("nproc", "echo 16")
        command = ("env", f"PATH={self.folder}:{os.environ['PATH']}", ROOT / "tools/cmake/default-jobs", "2500", "meminfo", "limit")
        for gigabytes, limit, jobs in ((64, "max", 16), (8, "max", 3), (1, "", 1), (64, "5000000000", 2)):
            self.write("meminfo", f"MemTotal: {gigabytes << 20} kB\n")
            self.write("limit", limit)
            self.assertEqual(int(self.output(*command)), jobs)
        for target in ("quick", "build"):
            self.assertIn(" -j 999 ", self.output("env", "JOBS=999", "make", "--dry-run", "-C", ROOT, target))

    def test_the_bus_has_the_same_tests_with_small_and_large_units(self) -> None:
        bus = re.findall(r"set\(bus_programs ([^)]*)\)", (ROOT / "tests/CMakeLists.txt").read_text())[0].split()
        merged = dict(re.findall(r'"(all_\w+): (.*)"', (ROOT / "tools/cmake/large_units.cmake").read_text()))
        self.assertIn("all_order", merged)
        for program, parts in merged.items():
            self.assertEqual({part in bus for part in parts.split()}, {program in bus}, program)

    def test_the_estimate_follows_the_speed_of_the_machine(self) -> None:
        self.assertEqual(progress.estimate(40, 25, 100), "about 2 min left")
        self.assertEqual(progress.estimate(120, 25, 100), "about 6 min left")
        self.assertEqual(progress.estimate(5, 1, 100), "")
        self.assertEqual(progress.estimate(5, 0, 0), "")

    def test_a_build_shows_the_estimate_and_keeps_its_exit_code(self) -> None:
        self.write("build/quick/build.ninja", "rule cxx\n  command = true -o $out -c a.cpp\n  description = Building $out\n"
                                              "build a.o: cxx\nbuild b.o: cxx a.o\n")
        shown = self.output(ROOT / "tools/cmake/progress.py", "sh", "-c", "ninja -C build/quick; exit 3",
                            "--preset", "quick", "--target", "b.o", code=3)
        self.assertIn("[1/2, under a minute left] Building a.o\n[2/2] Building b.o\n", shown)

    def test_a_skipped_test_is_reported_with_its_reason(self) -> None:
        self.write("CTestTestfile.cmake", "add_test(mount sh -c [[echo \"it mounts ... skipped 'needs root'\" && exit 77]])\n"
                                          "set_tests_properties(mount PROPERTIES SKIP_RETURN_CODE 77)\nadd_test(other true)\n")
        self.output("ctest", "--output-junit", "results.xml")
        self.assertEqual(self.output(sys.executable, ROOT / ".ci/report.py", "."), "SKIPPED: mount\n    needs root\n")

    def test_a_released_program_that_cannot_start_is_a_failure_only_in_ci(self) -> None:
        tarfile.open(self.folder / "programs.tar.xz", "w:xz").close()
        for value, error in (("", unittest.SkipTest), ("1", AssertionError)):
            with mock.patch.dict(os.environ, GAVEL_REQUIRE_RELEASED=value), self.assertRaises(Exception) as raised:
                released.programs(self.folder / "programs", self.folder)
            self.assertIsInstance(raised.exception, error)


if __name__ == "__main__":
    unittest.main()
