"""What the client sends to a scripted gateway, which has the level of 2.0.0 or today's."""

import os
import pathlib
import socket
import sys
import tempfile
import threading
import unittest
from unittest.mock import patch

import msgpack
import zmq

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[2] / "client/python"))

import gavel  # noqa: E402
from gavel import codec  # noqa: E402


class Named:
    LEVEL = 10

    def encode(self):
        return b"named"

    def decode_reply(self, body):
        return body


class Gateway:
    """It replies to each call with the level to which it would fit the body. A body `status N` gets that status instead."""

    def __init__(self, level):
        self.level, self.hello_level, self.frames, self.is_running = level, 0, [], True
        self.router = zmq.Context.instance().socket(zmq.ROUTER)
        self.address = f"127.0.0.1:{self.router.bind_to_random_port('tcp://127.0.0.1')}"
        self.thread = threading.Thread(target=self.serve)
        self.thread.start()

    def serve(self):
        while self.is_running:
            if self.router.poll(10):
                peer, frame = self.router.recv_multipart()
                *_, level, kind, fields = msgpack.unpackb(frame)
                self.frames.append((kind, fields))
                for response in self.respond(level, kind, fields):
                    self.router.send_multipart([peer, msgpack.packb([1, b"test", 0, 1, 1, *response])])
        self.router.close(0)

    def respond(self, level, kind, fields):
        if kind == codec.HELLO:
            self.hello_level = level
            yield codec.WELCOME, [1, b"n1", [], self.level, 7]
        if kind == codec.WATCH and fields[3] == b"topic":
            yield codec.PUSHED, [fields[0], 9, 1, b"event", fields[3]]
        if kind == codec.PING and self.frames[-2][0] != codec.UNWATCH:  # It drops the Pong that follows Unwatch.
            yield codec.PONG, fields
        for call, *_, body in [fields] if kind == codec.CALL else fields[0] if kind == codec.CALLS else []:
            status = int(body[7:]) if body.startswith(b"status ") else codec.OK
            reply = b"%d" % (level if self.level > 10 else self.hello_level)
            yield codec.ANSWER, [call, status, 5, reply, 9, 0, b"the cause", b"", *[2] * (min(self.level, self.hello_level) > 10)]

    def received(self, kind):
        return [fields for one, fields in self.frames if one == kind]

    def close(self):
        self.is_running = False
        self.thread.join()


class GatewayTest(unittest.TestCase):
    def setUp(self):
        self.enterContext(patch.dict(os.environ, {"XDG_STATE_HOME": self.enterContext(tempfile.TemporaryDirectory())}, clear=True))

    def connect(self, gateway_level, **options):
        self.gateway = Gateway(gateway_level)
        self.addCleanup(self.gateway.close)
        return self.enterContext(gavel.Client("test", [self.gateway.address], **options))

    def test_raw_replies_have_level_4_and_named_ones_are_whole(self):
        for level, position in (10, None), (11, (5, 2)):
            client = self.connect(level)
            replies = [future.result() for future in [client.submit_query(1, request) for request in [b"raw", Named()] * 3]]
            self.assertEqual([(reply.body, reply.position) for reply in replies], [(b"4", position), (b"11", position)] * 3)

    def test_it_refuses_what_an_older_gateway_lacks(self):
        client, newer = self.connect(10, label="bot"), Named()
        newer.LEVEL = 11
        self.assertRaisesRegex(gavel.Refused, "needs feature level 11, but n1 has level 10", client.command, 1, newer)
        self.assertRaisesRegex(gavel.Refused, "no position", client.watch, 1, client.query(1, b"").position)
        self.assertEqual(self.gateway.received(codec.LABEL), [])
        self.assertNotIn(b"named", [fields[-1] for fields in self.gateway.received(codec.CALL)])

    def test_the_label_is_the_programs_own_or_its_name_and_a_short_id(self):
        for program, options, variable, expected in (("bots/bot.py", {}, "", "bot-{}"), ("-c", {}, "", "python-{}"),
                                                     ("shop/__main__.py", {}, "", "shop-{}"), ("é" * 20, {}, "", "é" * 13 + "-{}"),
                                                     ("bot.py", {}, "blue", "blue"), ("bot.py", {"label": "red"}, "blue", "red")):
            with patch("sys.argv", [program]), patch.dict(os.environ, GAVEL_LABEL=variable):
                self.connect(11, **options).query(1, b"")
            short_id = f"{self.gateway.received(codec.HELLO)[0][0]:016x}"[:4]
            self.assertEqual(self.gateway.received(codec.LABEL)[0], [expected.format(short_id).encode()])
        for label in "x" * 33, "two\nlines":
            self.assertRaises(gavel.InvalidSetting, self.connect, 11, label=label)

    def test_an_error_says_whether_the_command_may_have_run(self):
        client = self.connect(11)
        client.command(1, b"")
        for status, error in (codec.BUSY, gavel.Unavailable), (codec.LOST, gavel.OutcomeUnknown):
            with patch("gavel.calls.Call.retry_at", property(lambda _: float("inf"), lambda *_: None)):  # No attempt is in flight.
                self.assertRaisesRegex(error, "the cause", client.command, 1, f"status {status}", 2)
        self.assertRaisesRegex(gavel.NotAuthorized, "the cause", client.command, 1, f"status {codec.FORBIDDEN}")

    def test_a_second_watch_starts_although_a_pong_was_dropped(self):
        client = self.connect(10)
        with patch("gavel.engine._PING_FOR_WATCHES", 1000), patch("gavel.engine._KEEP_ALIVE_SECONDS", 1000):  # As with other traffic
            self.assertEqual([client.watch(1, 5, "topic").get(20).body for _ in range(2)], [b"event"] * 2)

    def test_a_command_that_never_left_is_unavailable(self):
        with socket.socket() as unused:
            unused.bind(("127.0.0.1", 0))
            with gavel.Client("test", ["{}:{}".format(*unused.getsockname())]) as client:
                self.assertRaisesRegex(gavel.Unavailable, "within 0.2 s", client.command, 1, b"", 0.2)

    def test_a_reply_is_still_a_pair_but_shows_no_body(self):
        reply = self.connect(11).query(1, Named())
        self.assertEqual((tuple(reply), reply, reply.value), ((5, b"11"), gavel.Reply(5, b"11"), b"11"))
        self.assertEqual(repr(reply), "Reply(slot=5, body=<2 bytes>)")


if __name__ == "__main__":
    unittest.main()
