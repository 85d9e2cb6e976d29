"""Starts gavel-mail beside a local cluster. Without further options, it writes each message to DIRECTORY/mail."""

import email
import email.policy
import pathlib
from typing import Any, Sequence

from local_cluster import LocalCluster
from processes import Failure, Process, wait_until


def folder_of(cluster: LocalCluster) -> pathlib.Path:
    return pathlib.Path(cluster.directory) / "mail"


def messages_in(folder: pathlib.Path) -> list[Any]:
    return [email.message_from_bytes(file.read_bytes(), policy=email.policy.default) for file in folder.glob("*.eml")]


def text_of(message: Any) -> str:
    return str(message.get_body(("plain",)).get_content())


def launch(cluster: LocalCluster, site: str, options: Sequence[str] = ()) -> Process:
    """Returns when the adapter has started. It stops with the cluster. Its links begin with `site`."""
    log = cluster.directory / "mail.log"
    logged = log.stat().st_size if log.exists() else 0
    command = [cluster.program("gavel-mail"), *cluster.client().options, "--site", site, "--folder", str(folder_of(cluster)), *options]
    process: Process = Process.start(command, log, cluster.tied)
    cluster.mail = process
    cluster.save()

    def started() -> bool:
        if not process.alive():
            raise Failure(f"gavel-mail did not start; see {log}")
        return b"gavel-mail " in log.read_bytes()[logged:]
    wait_until("gavel-mail starts", started, 30)
    return process
