"""gavel-web beside a local cluster, with the cluster's picture for everybody on this machine."""

from collections.abc import Sequence
from urllib.parse import urlsplit

from local_cluster import LocalCluster
from processes import Failure, Process, wait_until
from web_group import ADDRESS, USUAL_PORT


def command(cluster: LocalCluster, picture: bool = True) -> list[str]:
    return [cluster.program("gavel-web"), "--cluster", cluster.name, "--beacon-port", str(cluster.beacon_port),
            *["--house", "everybody"] * picture]


def launch_group(cluster: LocalCluster, count: int) -> list[str]:
    """Starts supervised servers that run until the cluster stops. Returns their addresses."""
    return cluster.web_group.launch([*command(cluster), "--allow-faults"], count)


def launch(cluster: LocalCluster, picture: bool = True, options: Sequence[str] = (), timeout: float = 10) -> tuple[Process, str]:
    """Starts a server on a free port, until this process ends. Returns its URL when it listens."""
    cluster.directory.mkdir(parents=True, exist_ok=True)
    log = cluster.directory / "web.log"
    logged = len(log.read_text()) if log.exists() else 0
    process = Process.start([*command(cluster, picture), "--listen", "127.0.0.1:0", *options], log, tied=True)
    return process, wait_until("gavel-web listens", lambda: ADDRESS.search(log.read_text(), logged), timeout)[0]


def address_of(cluster: LocalCluster) -> str | None:
    """Where the cluster's web server listens, or last listened."""
    log = cluster.directory / "web.log"
    address = ADDRESS.search(log.read_text()) if log.exists() else None
    return address[0] if address else None


def launch_with(cluster: LocalCluster) -> str:
    """Starts a server that runs until the cluster stops, on its previous or usual port if that is free. Returns its address."""
    log = cluster.directory / "web.log"
    for port in (urlsplit(address_of(cluster) or "").port or USUAL_PORT, 0):
        log.unlink(missing_ok=True)
        cluster.web = process = Process.start([*command(cluster), "--allow-faults", "--listen", f"127.0.0.1:{port}"], log)
        cluster.save()
        wait_until("gavel-web listens", lambda: not process.alive() or ADDRESS.search(log.read_text()), 10)
        if process.alive() and (address := address_of(cluster)):
            return address
    raise Failure(f"gavel-web did not start; see {log}")
