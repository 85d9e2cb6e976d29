"""A TCP proxy on loopback that delays everything, as a long network path does."""

import asyncio
import contextlib
import socket
import threading

Address = tuple[str, int]


class DelayProxy:
    """Runs in a thread until close(). Like a tunnel, it accepts a connection at once and delays what follows."""

    def __init__(self) -> None:
        self.loop = asyncio.new_event_loop()
        self.stopped = asyncio.Event()
        self.servers: list[asyncio.Server] = []
        self.thread = threading.Thread(target=self.loop.run_until_complete, args=(self._run(),), daemon=True)
        self.thread.start()

    def forward(self, listen: Address, target: Address, round_trip: float) -> None:
        """Forwards connections with a round trip of that many seconds."""
        async def serve(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            with contextlib.suppress(OSError, asyncio.CancelledError), contextlib.closing(writer):
                await asyncio.sleep(round_trip)  # TCP's own handshake
                far_reader, far_writer = await asyncio.open_connection(*target)
                with contextlib.closing(far_writer):
                    await asyncio.gather(self._copy(reader, far_writer, round_trip / 2),
                                         self._copy(far_reader, writer, round_trip / 2))

        started = asyncio.start_server(serve, *listen, family=socket.AF_INET)
        self.servers.append(asyncio.run_coroutine_threadsafe(started, self.loop).result(10))

    def close(self) -> None:
        self.loop.call_soon_threadsafe(self.stopped.set)
        self.thread.join(10)
        self.loop.close()

    async def _run(self) -> None:
        await self.stopped.wait()
        for server in self.servers:
            server.close()
        connections = asyncio.all_tasks() - {asyncio.current_task()}
        for task in connections:
            task.cancel()
        await asyncio.gather(*connections, return_exceptions=True)

    async def _copy(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter, delay: float) -> None:
        in_flight: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue()

        async def read() -> None:
            with contextlib.suppress(OSError):
                while data := await reader.read(1 << 16):
                    in_flight.put_nowait((self.loop.time() + delay, data))
            in_flight.put_nowait((self.loop.time() + delay, b""))

        async def write() -> None:
            with contextlib.closing(writer):
                while not writer.is_closing():
                    due, data = await in_flight.get()
                    await asyncio.sleep(due - self.loop.time())
                    if not data:
                        return
                    writer.write(data)

        await asyncio.gather(read(), write())
