"""A TCP proxy on loopback that delays everything, as a long network path does."""

import asyncio
import contextlib
import functools
import json
import socket
import subprocess
import sys
import time

Address = tuple[str, int]


class DelayProxy:
    """Runs until close(). Like a tunnel, it accepts a connection at once and delays what follows."""

    def __init__(self) -> None:
        # A session has its own share of the CPU, so that busy tests do not add to the delay.
        self.process = subprocess.Popen([sys.executable, __file__], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
                                        start_new_session=True)

    def forward(self, listen: Address, target: Address, round_trip: float) -> None:
        """Forwards connections with a round trip of that many seconds."""
        assert self.process.stdout
        print(json.dumps([listen, target, round_trip]), file=self.process.stdin, flush=True)
        if not self.process.stdout.readline():
            raise OSError(f"the proxy cannot listen at {listen}")

    def close(self) -> None:
        self.process.kill()
        self.process.communicate()


async def copy_delayed(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, delay: float) -> None:
    in_flight: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue()

    async def read() -> None:
        with contextlib.suppress(OSError):
            while data := await reader.read(1 << 16):
                in_flight.put_nowait((time.monotonic() + delay, data))
        in_flight.put_nowait((time.monotonic() + delay, b""))

    async def write() -> None:
        with contextlib.closing(writer):
            while not writer.is_closing():
                due, data = await in_flight.get()
                await asyncio.sleep(due - time.monotonic())
                if not data:
                    return
                writer.write(data)

    await asyncio.gather(read(), write())


async def serve(target: Address, round_trip: float, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
    with contextlib.suppress(OSError, asyncio.CancelledError), contextlib.closing(writer):
        await asyncio.sleep(round_trip)  # TCP's own handshake
        far_reader, far_writer = await asyncio.open_connection(*target)
        with contextlib.closing(far_writer):
            await asyncio.gather(copy_delayed(reader, far_writer, round_trip / 2), copy_delayed(far_reader, writer, round_trip / 2))


async def main() -> None:
    while line := await asyncio.to_thread(sys.stdin.readline):
        listen, target, round_trip = json.loads(line)
        await asyncio.start_server(functools.partial(serve, target, round_trip), *listen, family=socket.AF_INET)
        print("listening", flush=True)


if __name__ == "__main__":
    asyncio.run(main())
