"""Photographs, backups and the file store, in a folder and in S3."""

import pathlib
import time
from collections.abc import Callable

import sale_rows
from awkward_bucket import REGION
from house import OPERATOR, PATIENCE
from inputs import CAMERA_PHOTO, Size
from sale_rows import SALE
from scenario import CLI, HTTP, Bench, Row, Scenario, expect


def files_in(folder: pathlib.Path) -> int:
    """Counts the different files that are named after a hash."""
    return len({path.name for path in folder.rglob("[0-9a-f]" * 64)})


def stored_files(bench: Bench) -> int:
    return files_in(bench.house.machines[0].folder / "data")


def back_up(bench: Bench) -> None:
    folder = bench.house.machines[0].folder
    with bench.measure(stored_files(bench)) as cost:
        bench.house.run(f"serve {folder} --back-up", OPERATOR)
    expect("all files are in a backup", files_in(folder / "backups"), cost.count)


def restore(bench: Bench) -> None:
    """Restores the backup on a new machine, until its site is ready."""
    folder = bench.house.machines[0].folder
    try:
        with bench.measure(stored_files(bench)) as cost:
            bench.house.add_machine("--restore", str(folder / "backups"))
        expect("restored files", files_in(bench.house.machines[1].folder / "data"), cost.count)
    finally:
        for copy in bench.house.machines[1:]:
            copy.process.end(PATIENCE)
        del bench.house.machines[1:]


def move_to_folder(bench: Bench) -> None:
    with bench.measure(stored_files(bench)) as cost:
        bench.house.run(f"files move {bench.house.folder}/moved", OPERATOR)
    expect("moved files", files_in(bench.house.folder / "moved"), cost.count)


def verify(bench: Bench) -> None:
    with bench.measure() as cost:
        report = bench.house.gavel("files verify", OPERATOR)
    cost.count = max(1, report["files"])
    expect("there are files, and all are intact", (report["files"] > 0, report["missing"], report["corrupt"]), (True, [], []))


def photographs_of(bench: Bench, sale: str) -> list[str]:
    time.sleep(0.3)  # A public read may be 250 ms old.
    lots = (bench.house.admin.get(f"sales/{sale}/lots/{lot['lot']}")["lot"] for lot in bench.house.gavel(f"lot list {sale}"))
    return [photo["hash"] for lot in lots for photo in lot["photos"]]


def upload(bench: Bench, sale: str, files: list[pathlib.Path]) -> None:
    sale_rows.add_sale(bench.house, sale)
    bench.house.run(f"sale import {sale} {bench.inputs.lots(len(files))} --yes")
    bench.house.run(f"sale publish {sale}")
    with bench.measure(len(files)) as cost:
        if bench.via == CLI:
            bench.house.run(f"sale photos {sale} {files[0].parent}")
        else:
            for file in files:
                bench.house.admin.request(f"sales/{sale}/lots/{file.stem}/photos?name={file.name}", file.read_bytes(),
                                          {"Content-Type": "application/octet-stream"})
    cost.file_megabytes = sum(file.stat().st_size for file in files) / 1e6
    expect("photographs", len(photographs_of(bench, sale)), len(files))


def add_photographs(sale: str) -> Callable[[Bench], None]:
    """Scaling is slow, so only the first sale gets more than the usual number. The others add theirs to a store that has grown."""
    def action(bench: Bench) -> None:
        count = bench.size.photographs if sale == SALE else min(bench.size.photographs, Size().photographs)
        upload(bench, sale, bench.inputs.photographs(sale, count))
    return action


def add_camera_photographs(bench: Bench) -> None:
    upload(bench, bench.via, bench.inputs.photographs(bench.via, max(1, bench.size.photographs // 10), CAMERA_PHOTO))


def move_to_s3(bench: Bench) -> None:
    """The bucket is 20 ms away from the node."""
    bucket = bench.house.bucket()
    url = bucket.url.replace("127.0.0.1", bench.house.delayed(bucket.server_port))
    with bench.measure(stored_files(bench)) as cost:
        bench.house.run(f"files move {url} --region {REGION}", OPERATOR)
    expect("objects", sum(key.startswith("files/") for key in bucket.objects), cost.count)


def download_photographs(bench: Bench) -> None:
    visitor, photographs = bench.house.visitor(), photographs_of(bench, SALE)
    with bench.measure(len(photographs)):
        starts = {visitor.request(f"sales/{SALE}/photos/{photograph}/large")[:2] for photograph in photographs}
    expect("the start of each file", starts, {b"\xff\xd8"})


def back_up_s3(bench: Bench) -> None:
    with bench.measure() as cost:
        bench.house.run("cluster backup --separate-files --to s3.gavel", OPERATOR)
    cost.count = bench.house.gavel("files verify", OPERATOR)["files"]
    expect("files in the backup", files_in(bench.house.folder / "s3.gavel.files"), cost.count)


SCENARIOS = [Scenario(lambda bench: None, [
    Row("add photographs", CLI, add_photographs(SALE), needed=True),
    Row("add photographs", HTTP, add_photographs("spring")),
    Row("S3: files move", CLI, move_to_s3, needed=True),
    Row("S3: files verify", CLI, verify),
    Row("S3: download photographs", HTTP, download_photographs),
    Row("S3: back up", CLI, back_up_s3),
    Row("S3: add photographs", CLI, add_photographs("summer")),
]), Scenario(lambda bench: None, [Row("large: add 24-megapixel photographs", via, add_camera_photographs) for via in (CLI, HTTP)])]
