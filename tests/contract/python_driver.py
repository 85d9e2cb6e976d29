"""Runs a Python client under the line protocol of driver.cpp.

    python_driver.py threads|asyncio MEMBER[,MEMBER...] [ACCOUNT TOKEN]
"""

import asyncio
import concurrent.futures
import contextlib
import functools
import os
import sys

import gavel

CODES = {gavel.OutcomeUnknown: "outcome_unknown", gavel.Unavailable: "unavailable", gavel.NotAuthorized: "forbidden"}


def say(*words):
    os.write(1, " ".join(map(str, words)).encode() + b"\n")  # Lines of several threads do not mix.


def say_reply(label, name, reply):
    say(label, name, reply.slot, reply.position.index if reply.position else "-", reply.body.decode().rstrip())


@contextlib.contextmanager
def reporting(name):
    try:
        yield
    except gavel.EventsMissed:
        say("gap", name)
    except gavel.Error as error:
        say("error", name, CODES.get(type(error), error.code or "refused"), error)


class Driver:
    def __init__(self, client):
        self.client, self.watches = client, {}

    def run(self, line):
        verb, name, *words = line.split()
        with reporting(name):
            if verb in ("command", "query"):
                return self.call(verb, name, " ".join(words[1:]), int(words[0]) / 1000)
            topic, start = words[0].removeprefix("-"), tuple(map(int, words[1:]))
            if topic in self.watches:
                self.watches.pop(topic).close()
            if verb == "unwatch":
                return say("unwatched", name)
            self.watches[topic] = self.client.watch(1, start if len(start) == 2 else start[0], topic)
            say("watching", name)
            self.follow(name, self.watches[topic])


class Threads(Driver):
    """Commands are futures. Queries and watches block in threads that share the client."""
    pool = concurrent.futures.ThreadPoolExecutor(32)

    def call(self, verb, name, body, timeout):
        def report(future):
            with reporting(name):
                say_reply("reply", name, future.result())

        submit = self.client.submit_command if verb == "command" else functools.partial(self.pool.submit, self.client.query)
        submit(1, body, timeout).add_done_callback(report)

    def follow(self, name, watch):
        def report():
            with reporting(name):
                for event in watch:
                    say_reply("event", name, event)

        self.pool.submit(report)


class Tasks(Driver):
    def call(self, verb, name, body, timeout):
        async def report():
            with reporting(name):
                say_reply("reply", name, await getattr(self.client, verb)(1, body, timeout))

        self.tasks.create_task(report())

    def follow(self, name, watch):
        async def report():
            with reporting(name):
                async for event in watch:
                    say_reply("event", name, event)

        self.tasks.create_task(report())

    async def serve(self):
        lines = asyncio.StreamReader(limit=1 << 20)
        await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(lines), sys.stdin)
        async with asyncio.TaskGroup() as self.tasks, self.client:
            async for line in lines:
                self.run(line.decode())


def main(kind, members, account=None, token=None):
    if kind == "asyncio":
        return asyncio.run(Tasks(gavel.AsyncClient("group", members.split(","), account=account, token=token)).serve())
    with contextlib.closing(gavel.Client("group", members.split(","), account=account, token=token)) as client:
        driver = Threads(client)
        for line in sys.stdin:
            driver.run(line)


if __name__ == "__main__":
    main(*sys.argv[1:])
