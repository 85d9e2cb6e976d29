"""The tmux window of `make lab`: the sniffer across the top, and the bidding screen and a shell below it."""

import contextlib
import os
import pathlib
import shlex
import shutil
import signal
import subprocess
import tempfile
import time

from lab_auction import LabAuction
from local_cluster import ROOT, LocalCluster
from processes import Failure

COLUMNS, ROWS = 80, 23
CONFIGURATION = pathlib.Path(__file__).resolve().with_name("lab.tmux.conf")
# In the smallest window, the bidding screen gets 46 columns and 11 rows.
LAYOUT = "resize-pane -t %1 -x 58% -y 50%"
AFTER_RESIZE = f"if -F '#{{window_zoomed_flag}}' '{LAYOUT} ; resize-pane -Z' '{LAYOUT}'"
# The panes must not act as parts of the make or the tmux that started the lab.
OUTER_VARIABLES = ("TMUX", "TMUX_PANE", "MAKEFLAGS", "MFLAGS", "MAKELEVEL", "MAKEOVERRIDES", "LAB_TARGET")

# A closed screen keeps its pane, so that a stray key does not stop the cluster, and the user can read an error.
SCREEN_SCRIPT = """\
trap : INT
while :; do
  . "$LAB_VARIABLES"
  {command}
  printf 'Press Enter to reopen this screen.\\nTo quit the lab, press F9, or q and Enter. '
  read -r line && [ "${{line#q}}" = "$line" ] || break
  echo
done
tmux kill-session"""

# The shell's pane has at least 33 columns and 11 rows.
TIPS = """\
Bid on the left: type 25, Enter.
Then click here (or F2) and try:
  make kill-leader
  client/python/bid.py ${GAVEL_LAB_AUCTION:-AUCTION} 2
  make restart N=<killed node>
  make freeze, then make thaw
  make isolate, then make heal
  gavel status
Top: e draws elections, l logs.
Type tips to see this again."""

SHELL_SETUP = """\
PS1='$ '
unset HISTFILE PROMPT_COMMAND
make() {{ command {make} "$@"; }}
tips() {{ echo "{tips}"; }}
readonly LAB_TMUX=$TMUX
trap 'TMUX=$LAB_TMUX tmux kill-session 2>/dev/null' EXIT
trap '. "$LAB_VARIABLES" 2>/dev/null' DEBUG
tips
"""


class StopRequest:
    """Records a signal instead of raising an exception, so that a closed terminal cannot interrupt the cleanup."""

    def __init__(self) -> None:
        self.signal = 0
        for number in (signal.SIGHUP, signal.SIGINT, signal.SIGTERM):
            signal.signal(number, self._record)

    def _record(self, number: int, _frame: object) -> None:
        self.signal = number


def check_requirements() -> None:
    for program in ("tmux", "bash"):
        if not shutil.which(program):
            raise Failure(f"the lab needs {program}. Install it, or run `make bid` and `make sniff` in two terminals")
    columns, rows = os.get_terminal_size()
    if 0 < columns < COLUMNS or 0 < rows < ROWS:
        raise Failure(f"the lab needs {COLUMNS} columns and {ROWS} rows, but this window has {columns} and {rows}. "
                      "Enlarge it, and try again")


def pane_environment(cluster: LocalCluster, variables: pathlib.Path, inherited: dict[str, str]) -> dict[str, str]:
    programs = str(cluster.programs.resolve())
    return {**{name: value for name, value in inherited.items() if name not in OUTER_VARIABLES},
            "GAVEL_BIN": programs, "LAB_VARIABLES": str(variables), "PATH": f"{programs}:{inherited.get('PATH', os.defpath)}"}


def write_variables(file: pathlib.Path, cluster: LocalCluster, auction: str) -> None:
    """Names the cluster explicitly, so that no pane uses another one that the user has chosen.

    The panes run this file before each command. It acts once for each cluster and auction, so the user can still set the variables.
    """
    variables = {**cluster.environment(), "GAVEL_LAB_AUCTION": auction, "LAB_TARGET": f"{cluster.name}/{auction}"}
    assignments = shlex.join(f"{name}={value}" for name, value in variables.items())
    partial = file.with_suffix(".part")
    partial.write_text(f'[ "$LAB_TARGET" = {shlex.quote(variables["LAB_TARGET"])} ] || export {assignments}\n')
    partial.replace(file)


def follow_new_cluster(auction: LabAuction, variables: pathlib.Path, tmux: list[str], environment: dict[str, str]) -> None:
    cluster = LocalCluster.load(auction.cluster.directory)
    if cluster is None or cluster.name == auction.cluster.name:
        return
    write_variables(variables, cluster, "")  # The shell needs them as soon as `make up` returns.
    if auction.move_to(cluster):
        write_variables(variables, cluster, auction.id)
        for pane in ("%0", "%1"):
            subprocess.run([*tmux, "respawn-pane", "-k", "-t", pane], env=environment, capture_output=True, check=False)


def shell_setup(cluster: LocalCluster) -> str:
    tool = shlex.join(["tools/cluster/cluster", "--dir", str(cluster.directory)])
    return SHELL_SETUP.format(make=shlex.join(["make", "--no-print-directory", "-C", str(ROOT), f"cluster={tool}"]), tips=TIPS)


def show(auction: LabAuction, bidder: str | None, environment: dict[str, str], stop: StopRequest) -> int:
    """Returns an exit code once the user has quit, or the terminal has closed."""
    bidding = shlex.join(["gavel", "bid", "--screen", *(["--as", bidder] if bidder else [])]) + " $GAVEL_LAB_AUCTION"
    with tempfile.TemporaryDirectory(prefix="gavel-lab-") as folder:
        setup, variables = pathlib.Path(folder, "bashrc"), pathlib.Path(folder, "variables")
        setup.write_text(shell_setup(auction.cluster))
        write_variables(variables, auction.cluster, auction.id)
        environment = pane_environment(auction.cluster, variables, environment)
        tmux = ["tmux", "-f", str(CONFIGURATION), "-S", f"{folder}/socket"]
        window = subprocess.Popen([
            *tmux, "new-session", SCREEN_SCRIPT.format(command="gavel-sniff --screen"), ";",
            "split-window", "-v", "-l", "50%", SCREEN_SCRIPT.format(command=bidding), ";",
            "split-window", "-d", "-h", "-l", "42%", "bash", "--rcfile", str(setup), ";",
            "set-hook", "-g", "window-resized", AFTER_RESIZE,
        ], cwd=ROOT, env=environment)
        while window.poll() is None and not stop.signal:
            time.sleep(0.1)
            with contextlib.suppress(Failure):  # A build in the shell may be replacing the programs.
                follow_new_cluster(auction, variables, tmux, environment)
                if auction.replace_if_ended():
                    write_variables(variables, auction.cluster, auction.id)
        subprocess.run([*tmux, "kill-server"], capture_output=True, check=False)
        window.terminate()
        code = window.wait()
    return 128 + stop.signal if stop.signal else code


def stop_cluster(started: LocalCluster) -> None:
    """Reads the state again, because the user may have restarted nodes or replaced the whole cluster."""
    current = LocalCluster.load(started.directory)
    if current is not None and current.name == started.name:
        current.stop()
