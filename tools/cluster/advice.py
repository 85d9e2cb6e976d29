"""Spells the commands that the cluster tool's messages recommend, so that they work as printed."""

import os
import pathlib
import shlex

TOOL = pathlib.Path(__file__).resolve().with_name("cluster")
CHECKOUT = TOOL.parents[2]
IN_LAB_IMAGE = "IN_LAB_IMAGE" in os.environ  # Its container ends with the demo or the lab.


def command_for(directory: pathlib.Path, arguments: str, make: str = "") -> str:
    """Returns the make target `make` if it reaches the cluster in `directory`, and otherwise the tool with `arguments`."""
    is_default = directory.resolve() == (CHECKOUT / "build/cluster").resolve()
    if make and is_default and pathlib.Path.cwd() == CHECKOUT:
        return f"make {make}"
    tool = os.path.relpath(TOOL) if pathlib.Path.cwd() == CHECKOUT else str(TOOL)
    return f"{shlex.quote(tool)} {arguments}" + ("" if is_default else f" --dir {shlex.quote(str(directory))}")


def restart_command(directory: pathlib.Path, target: int | str) -> str:
    return command_for(directory, f"restart {target}", f"restart N={target}")
