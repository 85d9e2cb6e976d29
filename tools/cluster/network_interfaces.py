"""Chooses the network interface for `make node`. It asks the kernel directly, because `ip` may not be installed."""

import fcntl
import ipaddress
import pathlib
import socket
import struct
from typing import NamedTuple

from processes import Failure

SIOCGIFFLAGS, SIOCGIFADDR, SIOCGIFNETMASK = 0x8913, 0x8915, 0x891B
IFF_BROADCAST, IFF_LOOPBACK, IFF_RUNNING = 0x2, 0x8, 0x40


class Interface(NamedTuple):
    name: str
    address: str
    broadcasts: bool


def connected() -> list[Interface]:
    """Returns the interfaces that have a link and an IPv4 address, except loopback."""
    found = []
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as kernel:
        for _, name in socket.if_nameindex():
            try:
                replies = [fcntl.ioctl(kernel, request, struct.pack("40s", name.encode()))
                           for request in (SIOCGIFFLAGS, SIOCGIFADDR, SIOCGIFNETMASK)]
            except OSError:
                continue  # It has no IPv4 address.
            flags, = struct.unpack_from("H", replies[0], 16)
            address, mask = (ipaddress.IPv4Address(reply[20:24]) for reply in replies[1:])
            if flags & IFF_RUNNING and not flags & IFF_LOOPBACK:
                found.append(Interface(name, str(address), bool(flags & IFF_BROADCAST) and int(mask).bit_count() <= 30))
    return found


def default_routes() -> list[str]:
    """Returns the names of the interfaces that have a default route, with the preferred one first."""
    heading, *lines = pathlib.Path("/proc/net/route").read_text().splitlines() or [""]
    routes = [dict(zip(heading.split(), line.split())) for line in lines]
    return [route["Iface"] for route in sorted(routes, key=lambda route: int(route["Metric"])) if int(route["Mask"], 16) == 0]


def choose(wanted: str) -> Interface:
    """Returns the wanted interface. Without one, returns the only broadcast interface, or the default route's."""
    available = connected()
    candidates = [one for one in available if (one.name == wanted if wanted else one.broadcasts)]
    if len(candidates) > 1:
        candidates = [one for name in default_routes() for one in candidates if one.name == name]
    if candidates:
        return candidates[0]
    if not available:
        raise Failure("this machine is not connected to an IPv4 network. Connect it, or run `make up` for a local cluster")
    problem = f"the interface '{wanted}' is not connected to an IPv4 network" if wanted else "cannot tell which network to use"
    raise Failure(f"{problem}. Run the command again with one of these:"
                  + "".join(f"\n  INTERFACE={one.name}  ({one.address})" for one in available))
