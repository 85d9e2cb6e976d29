"""Photographs, drafts, the house's profile and watchlists on real processes, with the real vips."""

import base64
import pathlib
import re
import shlex
import shutil
import signal
import subprocess
from collections.abc import Callable

from cli import NOT_FOUND, REJECTED, USAGE
from harness import ROOT, no_faults
from patient_cluster import COMMAND_LIMIT, PATIENCE
from processes import plain_environment, wait_until
from sales_test import SaleTest
import upgrade_test
from upgrade_test import MixedCluster, released
from web_user import WebUser, body_of

SAMPLE = ROOT / "tools/docs/sample"
NOT_AUTHORIZED, INTERRUPTED = 7, 130


class PhotographTest(SaleTest):
    def picture(self, name: str, width: int) -> pathlib.Path:
        """Writes a small picture. Its width tells it from the others."""
        path = self.directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        subprocess.run(["vips", "black", path, str(width), "20"], check=True, timeout=COMMAND_LIMIT)
        return path

    def photos(self, lot: str) -> list[tuple[str, int]]:
        return [(row["name"], row["width"]) for row in self.data(f"lot photos {lot}")]


class Photographs(PhotographTest):
    @no_faults
    def test_shared(self) -> None:
        """lots that share photographs each get the right one, under the name of their own file"""
        for name, width in (("0.jpg", 20), ("1.jpg", 21)):
            self.picture(name, width)
        (self.directory / "2.jpg").write_bytes((self.directory / "0.jpg").read_bytes())
        (self.directory / "lots.csv").write_text("Lot,Title,Start,Picture\n" + "".join(f"A{n},Vase,10,{n % 3}.jpg\n" for n in range(12)))
        self.typed("sale add winter Winter")
        self.typed("sale import winter lots.csv")
        self.assertEqual([self.photos(f"winter/A{n}") for n in range(12)], [[("0.jpg", 20)], [("1.jpg", 21)], [("2.jpg", 20)]] * 4)
        self.assertIn("0 added, 12 unchanged", self.typed("sale photos winter ."))

    @no_faults
    def test_outside(self) -> None:
        """a spreadsheet's path never leads out of the pictures' directory"""
        outside, inside = self.picture("scans/passport.jpg", 21), self.picture("sent/vase.jpg", 22)
        self.typed("sale add winter Winter")
        for path in ("../scans/passport.jpg", outside):
            (self.directory / "sent/lots.csv").write_text(f"Lot,Title,Start,Picture\n1,Jug,10,{path}\n2,Vase,10,{inside}\n")
            self.assertRegex(self.typed("sale import winter sent/lots.csv", REJECTED), "(?s)cannot find the picture.*must be inside")
        self.typed("sale import winter sent/lots.csv --no-pictures")
        self.assertEqual([row["file"] for row in self.data("sale photos winter sent --dry-run")], ["sent/vase.jpg"])
        self.typed("sale import winter sent/lots.csv --pictures .")
        self.assertEqual(self.photos("winter/1") + self.photos("winter/2"), [("passport.jpg", 21), ("vase.jpg", 22)])

    @no_faults
    def test_retouched(self) -> None:
        """a later file replaces no photograph of another lot, also if the names were first stored in a running sale"""
        self.picture("a/1.jpg", 21)
        self.picture("b/1.jpg", 22)
        self.picture("new/1.jpg", 23)
        (self.directory / "lots.csv").write_text("Lot,Title,Start,Picture\n1,Jug,10,a/1.jpg\n11,Vase,10,b/1.jpg\n")
        for line in ("sale add winter Winter", "lot add winter/1 --title Jug --start 10 --picture a/1.jpg",
                     "lot add winter/11 --title Vase --start 10 --picture b/1.jpg", "sale start winter --duration 1h"):
            self.typed(line)
        self.assertIn("0 new, 0 changed, 2 unchanged\nphotographs: 0 added", self.typed("sale import winter lots.csv"))
        self.assertIn("2 unchanged; nothing was imported", self.typed("sale import winter lots.csv"))
        self.assertIn("cannot tell", self.typed("sale photos winter new", REJECTED))
        self.assertEqual(self.photos("winter/1") + self.photos("winter/11"), [("1.jpg", 21), ("1.jpg", 22)])

    @no_faults
    def test_same_name(self) -> None:
        """a file replaces the photograph of its path, and one from another folder only if staff say so"""
        for width, name in enumerate(("a/front/1.jpg", "a/2.jpg", "b/back/1.jpg", "b/2.jpg", "new/front/1.jpg"), 21):
            self.picture(name, width)
        (self.directory / "lots.csv").write_text("Lot,Title,Start,Picture\n1,Jug,10,front/1.jpg;back/1.jpg\n2,Vase,10,\n")
        for line in ("sale add winter Winter", "sale import winter lots.csv --no-pictures", "sale photos winter a/"):
            self.typed(line)

        def widths() -> list[list[int]]:
            return [[width for _, width in self.photos(f"winter/{lot}")] for lot in "12"]

        self.assertRegex(self.typed("sale photos winter b"), "(?s)lot 2: photograph 1 is also named 2.jpg.*kept 1 earlier photograph")
        self.assertEqual(widths(), [[21, 23], [22, 24]])
        self.assertIn("0 added, 1 replaced, 0 unchanged", self.typed("sale photos winter new --replace-photos"))
        self.assertNotIn("kept", self.typed("sale photos winter b"))
        self.assertNotIn("replaced", self.typed("sale photos winter b --replace-photos"))
        self.assertEqual(widths(), [[25, 23], [22, 24]])
        self.typed("lot add winter/3 --title Cup --start 10")
        for width, folder in ((26, "c"), (27, "d")):
            self.picture(f"{folder}/3.jpg", width)
            said = self.typed(f"sale photos winter {folder} --replace-photos")
        self.assertIn("0 added, 1 replaced", said)
        self.assertEqual([width for _, width in self.photos("winter/3")], [27])

        # The back turns out to be the front. Its retouched file must not replace the earlier front.
        (self.directory / "b/back/1.jpg").replace(self.directory / "new/front/1.jpg")
        self.assertIn("1 unchanged", self.typed("sale photos winter new"))
        self.picture("new/front/1.jpg", 28)
        self.assertIn("photograph 1 is also named 1.jpg", self.typed("sale photos winter new"))
        self.assertEqual(widths()[0], [25, 23, 28])

    def test_import(self) -> None:
        """photographs come from columns and file names, a broken file is named while the rest continue, and an import resumes"""
        for width, name in enumerate(("front.jpg", "back.png", "12A.jpg", "12A-2.webp", "12a_3.tif", "IMG_7.jpg"), 21):
            self.picture(f"photos/{name}", width)
        (self.directory / "photos/13.jpg").write_bytes((SAMPLE / "clock.jpg").read_bytes()[:9000])
        (self.directory / "lots.csv").write_text("Lot,Title,Start,Picture,Picture 2\n1,Vase,10,front.jpg,back.png\n"
                                                 "13,Clock,10,,\n12A,Lamp,10,,\n")
        self.typed("sale add winter Winter")
        self.assertIn("with 6 picture files; nothing was imported", self.typed("sale import winter lots.csv --pictures photos --dry-run"))
        said = self.typed("sale import winter lots.csv --pictures photos", REJECTED)
        for words in ("imported: 3 new", "photos/13.jpg: the picture is corrupt or incomplete", "skipped 1 file: IMG_7.jpg",
                      "5 added, 0 unchanged, 1 failed"):
            self.assertIn(words, said)
        self.assertEqual(self.photos("winter/1"), [("front.jpg", 21), ("back.png", 22)])
        self.assertEqual(self.photos("winter/12A"), [("12A.jpg", 23), ("12A-2.webp", 24), ("12a_3.tif", 25)])

        self.picture("photos/13.jpg", 30)
        self.picture("photos/12A-2.webp", 31)
        self.interrupt_at_second_file("sale photos winter photos", lambda: ("12A-2.webp", 31) in self.photos("winter/12A"))
        self.assertEqual(self.data("sale photos winter photos"), {"sale": "winter", "added": 1, "replaced": 0, "unchanged": 5, "failed": 0})
        self.assertEqual([width for _, width in self.photos("winter/12A")], [23, 31, 25])

        self.assertEqual([row["picture"] for row in self.data("lot list winter")], ["front.jpg", "12A.jpg", "13.jpg"])
        self.typed("sale export winter catalogue exported.csv")
        self.assertIn("0 new, 0 changed, 3 unchanged; nothing was imported", self.typed("sale import winter exported.csv"))
        self.typed("sale export winter catalogue printed.html")
        self.assertEqual((self.directory / "printed.html").read_text().count("data:image"), 4)  # One is on the cover.
        self.edit_by_hand()
        self.import_inexact_names()
        self.kill(self.cluster.node(self.client.wait_for_leader("winter")))
        self.assertEqual([width for _, width in self.photos("winter/1")], [26, 23])

    @no_faults
    def test_programs_started(self) -> None:
        """a JPEG file starts one program of libvips for each distinct copy, and another format starts one more"""
        self.typed("sale add winter Winter")
        self.typed("lot add winter/1 --title Vase --start 10")
        log, folder = self.directory / "started", self.directory / "bin"
        folder.mkdir()
        for program in ("vips", "vipsheader"):
            (folder / program).write_text(f'#!/bin/sh\necho {program} >> {shlex.quote(str(log))}\n'
                                          f'exec {shlex.quote(str(shutil.which(program)))} "$@"\n')
            (folder / program).chmod(0o755)
        for name, started in (("a.jpg", ["vips", "vips"]), ("a.png", ["vipsheader", "vips", "vips"])):
            log.write_text("")
            self.picture(name, 800)
            self.typed(f"lot photos winter/1 {name}", PATH=f"{folder}:{plain_environment()['PATH']}")
            self.assertEqual(log.read_text().split(), started)

    @no_faults
    def test_changes_during_import(self) -> None:
        """an import keeps a colleague's upload, and gives nothing to a lot that took over another's number"""
        for width, name in enumerate(("old/photos/1.jpg", "theirs.jpg", "photos/1.jpg", "photos/2.jpg", "photos/4.jpg"), 21):
            self.picture(name, width)
        self.typed("sale add winter Winter --draft")
        for number in "1234":
            self.typed(f"lot add winter/{number} --title Vase --start 10")
        self.typed("sale photos winter old/photos")
        started, resumed, waiting = (self.directory / name for name in ("started", "resumed", "bin/vips"))
        waiting.parent.mkdir()
        waiting.write_text(f'#!/bin/sh\n[ -L original ] && touch {shlex.quote(str(started))} &&\n'
                           f'for i in $(seq 600); do [ -e {shlex.quote(str(resumed))} ] && break; sleep 0.1; done\n'
                           f'exec {shlex.quote(str(shutil.which("vips")))} "$@"\n')
        waiting.chmod(0o755)
        environment = plain_environment()
        environment["PATH"] = f"{waiting.parent}:{environment['PATH']}"
        with subprocess.Popen(self.command("sale photos winter photos"), cwd=self.directory, env=environment,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as running:
            try:
                wait_until("the import has read the lots", started.exists, PATIENCE)
                for line in ("lot photos winter/1 theirs.jpg", "lot renumber winter/2 5", "lot renumber winter/3 2"):
                    self.typed(line)
            finally:
                resumed.touch()
            said = running.communicate(timeout=PATIENCE)[0]
        self.assertEqual([[width for _, width in self.photos(f"winter/{number}")] for number in "124"], [[21, 22], [], [25]])
        self.assertEqual(running.returncode, REJECTED)
        for words in ("lot 1: another user changed", "renumbered or deleted lot", "1 added, 0 unchanged, 2 failed"):
            self.assertIn(words, said)

    def interrupt_at_second_file(self, line: str, first_is_saved: Callable[[], bool]) -> None:
        """Runs an import whose vips waits for ever on 13.jpg, and presses Ctrl-C."""
        stalling = self.directory / "bin/vips"
        stalling.parent.mkdir()
        stalling.write_text(f'#!/bin/sh\ncase $(readlink original) in */13.jpg) exec sleep 80;; esac\n'
                            f'exec {shlex.quote(str(shutil.which("vips")))} "$@"\n')
        stalling.chmod(0o755)
        scratch = self.directory / "scratch"
        scratch.mkdir()
        environment = plain_environment()
        environment.update(PATH=f"{stalling.parent}:{environment['PATH']}", TMPDIR=str(scratch))
        with subprocess.Popen(self.command(line), cwd=self.directory, env=environment, stderr=subprocess.PIPE, text=True) as running:
            try:
                wait_until("the first lot is saved", first_is_saved, PATIENCE, 0.2)
            finally:
                running.send_signal(signal.SIGINT)
            self.assertIn("0 added, 1 replaced, 4 unchanged so far. Run the command again", running.communicate(timeout=PATIENCE)[1])
        self.assertEqual(running.returncode, INTERRUPTED)
        self.assertEqual(list(scratch.iterdir()), [])

    def edit_by_hand(self) -> None:
        self.typed("sale start winter --duration 1h")
        said = self.typed("lot photos winter/1 nothing.jpg photos/12A.jpg --first 2", REJECTED)
        self.assertIn("nothing.jpg: there is no such file", said)
        self.assertEqual([width for _, width in self.photos("winter/1")], [22, 21, 23])
        self.assertIn("from 1 to 3", self.typed("lot photos winter/1 --remove 4", USAGE))
        self.assertIn("--reason", self.typed("lot photos winter/1 --remove 2", USAGE))
        self.typed("lot photos winter/1 --remove 2 --reason 'another vase'")
        self.typed("lot correct winter/1 --picture photos/IMG_7.jpg --reason sharper")
        shown = self.data("lot show winter/1")
        self.assertEqual((shown["picture"], shown["notes"][0]["reason"]), ("IMG_7.jpg", "another vase"))
        self.typed("lot picture winter/1 saved.jpg --photo 2")
        self.assertIn("23x20", subprocess.check_output(["vipsheader", self.directory / "saved.jpg"], text=True))
        self.typed("lot picture winter/1 saved.jpg --photo 3", NOT_FOUND)

    def import_inexact_names(self) -> None:
        for width, name in enumerate(("a.jpg", "b.jpg", "c.jpg", "e\u0301.jpg", "99.jpg"), 41):
            self.picture(f"more/{name}", width)
        (self.directory / "more/3.CR2").write_text("raw")
        (self.directory / "more/old").mkdir()
        (self.directory / "more.csv").write_text("Lot,Title,Start,Picture\n3,Jug,10,A.JPG|b|C:\\Photos\\c.jpg|\u00c9.jpg\n",
                                                 encoding="utf-8")
        self.typed("sale add spring Spring")
        said = self.typed("sale import spring more.csv --pictures more")
        for words in ("there is no lot 99", "the format CR2", "skipped the subdirectory more/old"):
            self.assertIn(words, said)
        self.assertEqual([width for _, width in self.photos("spring/3")], [41, 42, 43, 44])
        (self.directory / "cut.jpg").write_bytes((SAMPLE / "clock.jpg").read_bytes()[:9000])
        self.assertIn("corrupt or incomplete", self.typed("lot correct spring/3 --picture cut.jpg", REJECTED))
        self.assertEqual(self.data("lot show spring/3")["picture"], "a.jpg")

    @no_faults
    def test_house(self) -> None:
        """a draft and its photographs are hidden from bidders, and profile, watchlist and shop pictures work"""
        for name, role in (("office", "house"), ("ben", "seller"), ("ann", "seller")):
            self.typed(f"account add {name} --role {role}", stdin="going-twice\n")
            self.typed(f"login {name}", stdin="going-twice\n")
        self.picture("logo.png", 40)
        self.picture("vase.jpg", 41)
        self.typed("cluster settings --accounts required")
        self.typed("--as office sale add winter Winter --draft --cover vase.jpg --summary 'Clocks and vases'")
        self.assertIn("video.example", self.typed("--as office sale set winter --video https://video.example/1"))
        self.typed("--as office lot add winter/1 --title Vase --start 10 --picture vase.jpg")
        self.assertIn("https://", self.typed("--as office sale set winter --video http://video.example", USAGE))
        listed = self.data("--as office sale list")[0]
        self.assertEqual([listed[key] for key in ("state", "summary", "cover")], ["draft", "Clocks and vases", "vase.jpg"])
        self.typed("--as office lot picture winter/1 saved.jpg")
        for line in ("sale show winter", "lot picture winter/1 saved.jpg", "sale register winter --accept", "sale publish winter",
                     "sale watchlist --add winter/1", "room show winter"):
            self.typed(f"--as ann {line}", NOT_FOUND)
        for line in ("sale list --all", "status", "room list"):
            self.assertNotIn("winter", self.typed(f"--as ann {line}"))
        self.typed("--as ann cluster backup --to backup.gavel")
        self.assertEqual(self.data("sale show winter --file backup.gavel")["cover"], "vase.jpg")
        self.assertIn("published", self.typed("--as office sale publish winter"))
        self.typed("--as ann sale watchlist --add winter/01")

        self.typed("login ann", stdin="going-twice\n", who="phone")
        watched = self.json_as("phone", "sale watchlist")
        self.assertEqual([(row["sale"], row["lot"]) for row in watched], [("winter", "1")])
        self.assertEqual(self.data("--as office sale watchlist"), [])
        self.assertEqual(self.data("--as ann sale watchlist --remove winter/01"), [])

        self.assertIn("invalid colour", self.typed("--as office cluster profile --name Moor --colour green", USAGE))
        self.typed(f"--as office cluster profile --name Moor --colour 1c3236 --logo logo.png --privacy {SAMPLE / 'privacy.txt'}")
        profile = self.data("--as ann cluster profile")
        self.assertEqual([profile[key] for key in ("name", "colour", "logo", "legal")], ["Moor", "#1c3236", "logo.png", None])
        self.assertEqual(profile["privacy"], (SAMPLE / "privacy.txt").read_text().strip())

        self.typed("--as ann shop add Vase --category Vases --price 25")
        self.typed("--as ann shop photos 1 vase.jpg logo.png")
        self.typed("--as ben shop photos 1 --remove 1", NOT_AUTHORIZED)
        self.assertEqual([row["name"] for row in self.data("--as ann shop photos 1 --first 2")], ["logo.png", "vase.jpg"])
        self.assertEqual([row["name"] for row in self.data("--as office shop photos 1 --remove 1")], ["vase.jpg"])
        self.typed("--as ann lot photos winter/1 logo.png", NOT_AUTHORIZED)


class ReleasedColours(PhotographTest, upgrade_test.MixedClusterTest):
    NODES = 1
    COBALT = (0, 71, 171)

    def make_cluster(self) -> MixedCluster:
        return MixedCluster(self.directory, self.OPTIONS, released.FORMAT_3)

    def colour_error(self, lot: str) -> int:
        self.typed(f"lot picture {lot} saved.jpg")
        pixel = subprocess.check_output(["vips", "getpoint", self.directory / "saved.jpg", "5", "5"], timeout=COMMAND_LIMIT).split()
        return max(abs(int(found) - wanted) for found, wanted in zip(pixel, self.COBALT))

    def test_import_again(self) -> None:
        """importing the same files again replaces the copies of 1.1.0 with true colours"""
        self.picture("photos/1-2.jpg", 21)
        (self.directory / "blue.ppm").write_bytes(b"P6 32 32 255\n" + bytes(self.COBALT) * 32 * 32)
        subprocess.run(["vips", "copy", "blue.ppm", "photos/1.jpg"], cwd=self.directory, check=True, timeout=COMMAND_LIMIT)
        shutil.copy(self.directory / "photos/1.jpg", self.directory / "photos/2.jpg")
        (self.directory / "lots.csv").write_text("Lot,Title,Start\n1,Vase,10\n2,Jug,10\n")
        line = "sale import winter lots.csv --pictures photos"
        self.typed("sale add winter Winter")
        self.typed(line, program=str(self.cluster.released / "gavel"))
        self.typed("sale start winter --duration 1h")

        self.upgrade_all()
        self.typed("lot photos winter/2 photos/2.jpg")
        self.assertEqual(self.photos("winter/2"), [("2.jpg", 32)])
        self.assertLessEqual(self.colour_error("winter/2"), 5)
        self.assertIn("2 added (2 in place of outdated copies), 1 unchanged", self.typed(line))
        self.assertEqual(self.photos("winter/1"), [("1.jpg", 32), ("1-2.jpg", 21)])
        self.assertLessEqual(self.colour_error("winter/1"), 5)
        self.assertIn("0 added, 3 unchanged", self.typed("sale photos winter photos"))


class ReleasedPictures(PhotographTest, upgrade_test.MixedClusterTest):
    NODES = 1

    def make_cluster(self) -> MixedCluster:
        return MixedCluster(self.directory, self.OPTIONS, released.FORMAT_2)

    def test_metadata(self) -> None:
        """a picture that an older client stored is served by its real type, and is served and printed without its EXIF data"""
        exif = b"Exif\0\0MM\0*\0\0\0\x08\0\0\0\0\0\0SECRETPLACE"
        clock = (SAMPLE / "clock.jpg").read_bytes()
        (self.directory / "clock.jpg").write_bytes(clock[:2] + b"\xff\xe1\0" + bytes([len(exif) + 2]) + exif + clock[2:])
        (self.directory / "page.html").write_text("GIF89a<script></script>")
        self.typed("sale add winter Winter")
        for lot, file in enumerate(("clock.jpg", "page.html"), 1):
            self.typed(f"lot add winter/{lot} --title Clock --start 10 --picture {file}")
        self.upgrade_all()
        visitor = WebUser(self.start_web(picture=True), lambda: PATIENCE)

        def get(path: str) -> tuple[bytes, str, str]:
            response = visitor.send(f"sales/winter{path}")
            return body_of(response, path), response.headers["Content-Type"], response.headers["X-Content-Type-Options"]
        photograph, page = (get(f"/pictures/{found.decode()}") for found in re.findall(rb'"picture_hash":"(\w+)"', get("")[0]))
        self.assertEqual((photograph[1], page[1:]), ("image/jpeg", ("image/gif", "nosniff")))
        self.assertNotIn(b"SECRETPLACE", photograph[0])
        (self.directory / "served.jpg").write_bytes(photograph[0])
        pixels = [subprocess.check_output(["vips", "copy", name, ".ppm[strip]"], cwd=self.directory, timeout=COMMAND_LIMIT)
                  for name in ("clock.jpg", "served.jpg")]
        self.assertTrue(pixels[0] == pixels[1] and len(pixels[0]) > len(clock))
        self.typed("sale export winter catalogue printed.html")
        self.assertIn(base64.b64encode(photograph[0]), (self.directory / "printed.html").read_bytes())

        self.typed("lot picture winter/1 original.jpg")
        self.typed("lot correct winter/1 --picture original.jpg")
        self.assertEqual([name for name, _ in self.photos("winter/1")], ["original.jpg"])

    def test_upgrade(self) -> None:
        """pictures of 1.0.0 are read as before after the upgrade, and new ones need libvips"""
        vase = self.picture("vase.png", 21)
        self.picture("lamp.png", 22)
        (self.directory / "lots.csv").write_text("Lot,Title,Start,Picture\n1,Vase,10,vase.png\n")
        self.typed("sale add winter Winter")
        self.typed("sale import winter lots.csv")
        self.upgrade_all()
        self.assertIn("0 added, 1 unchanged", self.typed("sale import winter lots.csv"))
        self.typed("lot photos winter/1 lamp.png")
        self.typed("lot picture winter/1 saved")
        self.assertEqual((self.directory / "saved").read_bytes(), vase.read_bytes())

        (self.directory / "more.csv").write_text("Lot,Title,Start,Picture\n2,Lamp,10,lamp.png\n")
        for line in ("lot photos winter/1 vase.png", "lot add winter/2 --title Lamp --start 10 --picture lamp.png",
                     "lot correct winter/1 --picture lamp.png", "sale import winter more.csv"):
            self.assertIn("libvips-tools", self.typed(line, REJECTED, PATH="/nonexistent"))
        self.assertEqual([(row["lot"], row["picture"]) for row in self.data("lot list winter")], [("1", "vase.png")])
        self.typed("lot add winter/2 --title Lamp --start 10 --picture https://example.org/lamp.png", PATH="/nonexistent")
