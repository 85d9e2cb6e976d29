"""The cluster that `gavel cluster use` has saved. Every client prefers it to the node of `make node`."""

import os
import sys

from client import EXIT_NOT_FOUND, Client, ClientError
from local_cluster import programs_directory


def run(option: str) -> dict[str, str]:
    client = Client(programs_directory() / "gavel", "", [], 0)
    client.options = []
    return dict(client.ask("cluster", "use", option))


def load() -> dict[str, str] | None:
    try:
        return run("--show")
    except ClientError as error:
        if error.code == EXIT_NOT_FOUND:
            return None
        raise


def offer_to_forget(choice: dict[str, str]) -> bool:
    """For a choice that is not the node's cluster. Returns whether it is forgotten. Without a terminal, it only warns."""
    print(f"Your commands use the saved cluster '{choice['cluster']}' (ID {choice['id']}), which is not your node's.", file=sys.stderr)
    if not (os.isatty(0) and os.isatty(2)):
        print("To use your node's cluster, run: build/bin/gavel cluster use --forget", file=sys.stderr)
        return False
    print("Forget it, and use your node's cluster? [y/N] ", end="", file=sys.stderr, flush=True)
    return sys.stdin.readline().strip().lower() in ("y", "yes") and bool(run("--forget"))
