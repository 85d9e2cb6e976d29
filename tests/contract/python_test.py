#!/usr/bin/python3
"""What only the Python clients must do."""

import asyncio
import collections
import concurrent.futures
import gc
import math
import multiprocessing
import os
import random
import signal
import socket
import subprocess
import sys
import threading
import time
import unittest
from unittest.mock import patch

from stage import PATIENCE, GroupTest, gavel


class Interrupt(BaseException):
    pass


class PythonTest(GroupTest):
    def setUp(self):
        super().setUp()
        self.key = self.id().rpartition(".")[2][:50]
        self.client = self.enterContext(self.group.client())
        self.start = self.client.query(1, self.key).position
        self.pool = self.enterContext(concurrent.futures.ThreadPoolExecutor(8))

    def emit(self, count=1):
        return int(self.client.command(1, f"emit {count} {self.key}").body)

    def watch(self, client=None):
        return (client or self.client).watch(1, self.start, self.key, decode=int)

    def on_alarm(self, handler, seconds=0.1):
        self.addCleanup(signal.signal, signal.SIGALRM, signal.signal(signal.SIGALRM, lambda *_: handler()))
        self.addCleanup(signal.setitimer, signal.ITIMER_REAL, 0)
        signal.setitimer(signal.ITIMER_REAL, seconds)

    def test_threads_get_their_own_replies_and_all_events_of_one_topic(self):
        def work(thread):
            with self.watch() as watch:
                counts = [int(self.client.command(1, f"emit {thread} {self.key}.{thread}").body) for _ in range(20)]
                self.emit()
                return counts, [watch.get(PATIENCE).value for _ in range(8)]

        for thread, (counts, events) in enumerate(self.pool.map(work, range(1, 9)), 1):
            self.assertEqual((counts, events), ([thread * n for n in range(1, 21)], list(range(1, 9))))

    def test_a_wait_times_out_and_the_watch_continues(self):
        watch = self.watch()
        self.assertEqual([watch.get(0), watch.get(0.05)], [None, None])
        self.emit()
        self.assertEqual(watch.get(PATIENCE).value, 1)
        waiting = self.pool.submit(list, watch)
        self.emit()
        watch.close()
        self.assertLessEqual(len(waiting.result(PATIENCE)), 1)
        self.assertRaises(gavel.WatchEnded, watch.get)

    def test_a_consumer_that_failed_gets_the_event_again(self):
        self.emit(5)
        for event in self.watch():
            if event.value == 2:
                break
            self.start = event.position
        watch = self.watch()
        self.assertEqual([next(watch).value for _ in range(4)], [2, 3, 4, 5])

    def test_an_unread_watch_has_a_bounded_queue_and_loses_nothing(self):
        with patch("gavel.watches._MOST_QUEUED", 10):
            unread, read = self.watch(), self.watch()
            self.emit(35)
            self.assertEqual([read.get(PATIENCE).value for _ in range(35)], list(range(1, 36)))
            self.assertEqual(len(unread._source.events), 10)
            self.assertEqual([unread.get(PATIENCE).value for _ in range(35)], list(range(1, 36)))

    def test_a_bad_watch_fails_alone(self):
        good = self.watch()
        self.assertRaises(gavel.NotFound, self.client.watch(77, self.start).get, PATIENCE)
        self.assertRaises(gavel.Refused, self.client.watch(1, self.start, "x" * 5000).get, PATIENCE)
        self.assertRaisesRegex(gavel.Refused, "no position", self.client.watch, 1, self.client.command(1, "add any").position)
        many = [self.client.watch(1, self.start, f"topic{n}") for n in range(64)]
        self.assertRaisesRegex(gavel.Refused, "at most 64", many[-1].get, PATIENCE)
        self.emit()
        self.assertEqual(good.get(PATIENCE).value, 1)

    def test_futures_finish_without_a_waiter_and_before_the_block_ends(self):
        with self.group.client(1) as client:
            client.submit_command(1, f"emit 1 {self.key}")
            self.assertEqual(self.watch().get(PATIENCE).value, 1)
            futures = [client.submit_command(1, f"add {self.key}") for _ in range(100)]
        self.assertEqual(sorted(int(future.result(0).body) for future in futures), list(range(2, 102)))

    def test_a_callback_can_wait_for_another_request(self):
        nested = concurrent.futures.Future()
        self.client.submit_command(1, f"add {self.key}").add_done_callback(
            lambda _: nested.set_result((self.emit(), self.client.submit_query(1, self.key).result().body)))
        self.assertEqual(nested.result(PATIENCE), (2, b"2"))

    def test_a_blocked_callback_delays_no_other_thread(self):
        lock, entered = threading.Lock(), threading.Event()
        with lock:
            self.group.freeze(0)
            self.client.submit_query(1, self.key).add_done_callback(lambda _: entered.set() or lock.acquire(timeout=2 * PATIENCE))
            self.group.heal()
            self.assertTrue(entered.wait(PATIENCE))
            self.assertEqual(self.pool.submit(self.emit).result(PATIENCE), 1)

    def test_a_worker_can_submit_after_the_main_thread_has_returned(self):
        program = f"""import gavel, threading
client = gavel.Client("group", [{self.group.addresses[0]!r}])
threading.Thread(target=lambda: (threading.main_thread().join(), print(client.submit_command(1, "add late").result().body))).start()"""
        done = subprocess.run([sys.executable, "-B", "-c", program], capture_output=True, text=True, timeout=PATIENCE)
        self.assertEqual(done.stdout + done.stderr, "b'1'\n")

    def test_a_backlog_uses_several_sessions_and_keeps_its_order(self):
        with patch("gavel.engine._PONG_SECONDS", math.inf), patch("gavel.calls._RESPONSE_SECONDS", math.inf):  # Nothing is retried.
            futures = [self.client.submit_command(1, f"add {self.key}") for _ in range(2000)]
            self.assertEqual([int(future.result().body) for future in futures], list(range(1, 2001)))
        self.assertGreater(len(self.client._runner().engine.calls._groups[1].sessions), 1)

    def test_pipelined_commands_move_to_a_new_session_once(self):
        self.emit()
        self.client._runner().engine.calls._groups[1].sessions[0].id += 1000  # To the group, this looks like an expired session.
        futures = [self.client.submit_command(1, f"add {self.key}") for _ in range(100)]
        self.assertEqual(sorted(int(future.result().body) for future in futures), list(range(2, 102)))

    def test_forked_workers_repeat_no_request_number(self):
        self.emit()
        inherited, fork = self.watch(), multiprocessing.get_context("fork")
        results = fork.SimpleQueue()
        busy = self.pool.submit(self.client.watch(1, self.start, "silent").get)  # This thread does not exist in a child.
        self.group.freeze(1)
        self.group.freeze(2)
        pending = self.client.submit_query(1, self.key)

        def work():
            self.assertRaisesRegex(gavel.Error, "parent process", inherited.get)
            self.assertRaisesRegex(gavel.Error, "parent process", pending.result)
            results.put([self.emit(), self.emit()])
            self.client.close()

        workers = [fork.Process(target=work, daemon=True) for _ in range(3)]
        for worker in workers:
            worker.start()
        self.group.heal()
        numbers = [self.emit(), self.emit()]
        for worker in workers:
            worker.join(PATIENCE)
            self.assertEqual(worker.exitcode, 0)
            numbers += results.get()
        self.assertEqual(sorted(numbers), list(range(2, 10)))
        self.assertEqual([inherited.get(PATIENCE).value for _ in range(9)], list(range(1, 10)))
        self.client.close()
        self.assertIsInstance(busy.exception(PATIENCE), gavel.Error)

    def test_closing_ends_every_wait(self):
        self.emit()
        self.group.freeze(0)
        with patch("gavel.engine._PONG_SECONDS", math.inf), patch("gavel.calls._RESPONSE_SECONDS", math.inf):
            command, query = self.client.submit_command(1, "add any"), self.pool.submit(self.client.query, 1, "any")
            self.on_alarm(self.client.close, 0.3)
            self.assertRaisesRegex(gavel.Error, "closed", list, self.client.watch(1, self.start, "silent"))
        self.assertIsInstance(command.exception(PATIENCE), gavel.OutcomeUnknown)
        self.assertIs(type(query.exception(PATIENCE)), gavel.Error)
        self.assertRaisesRegex(gavel.Error, "closed", self.emit)

    def test_a_signal_handler_can_use_and_close_the_client(self):
        watch = self.watch()
        self.on_alarm(self.emit, 0.3)
        self.assertEqual(watch.get(PATIENCE).value, 1)
        self.on_alarm(self.client.close)
        self.assertRaisesRegex(gavel.Error, "closed", watch.get)

    def test_interrupts_while_frames_are_handled_lose_no_event(self):
        def interrupt_sometimes(*fields):
            if not interrupts or random.random() < 0.02:
                interrupts.append(fields)
                raise Interrupt
            handle(*fields)

        self.emit(200)
        watches, interrupts, numbers = self.client._runner().engine.watches, [], []
        handle, watch = watches.on_pushed, self.watch()
        with patch.object(watches, "on_pushed", interrupt_sometimes):
            while len(numbers) < 200:
                try:
                    numbers.append(watch.get(PATIENCE).value)
                except Interrupt:
                    pass
        self.assertEqual(numbers, list(range(1, 201)))

    def test_it_leaves_a_killed_member_without_any_timer(self):
        self.emit()
        with patch("gavel.engine._PING_FOR_CALLS", math.inf), patch("gavel.engine._KEEP_ALIVE_SECONDS", math.inf), \
                patch("gavel.calls._RESPONSE_SECONDS", math.inf):
            self.group.freeze(0)
            future = self.client.submit_command(1, f"add {self.key}")
            self.group.kill(0)
            self.assertEqual(future.result().body, b"2")

    def test_it_tries_every_address_of_a_name(self):
        resolve = socket.getaddrinfo

        def three_addresses(host, *arguments, **options):
            hosts = ["::1", "127.0.0.2", "127.0.0.1"] if host == "members.test" else [host]
            return [found for one in hosts for found in resolve(one, *arguments, **options, flags=socket.AI_NUMERICHOST)]

        nodes = ["unknown.test:1", self.group.addresses[0].replace("127.0.0.1", "members.test")]
        with patch("socket.getaddrinfo", three_addresses), gavel.Client("group", nodes, timeout=PATIENCE) as client:
            self.assertEqual(client.query(1, self.key).body, b"0")

    def test_a_slow_name_server_does_not_delay_a_timeout(self):
        answered = threading.Event()
        self.addCleanup(answered.set)
        with patch("socket.getaddrinfo", lambda *_, **__: answered.wait(2 * PATIENCE) and []), self.group.client() as client:
            self.assertIsInstance(self.pool.submit(client.command, 1, "add any", 0.1).exception(PATIENCE), gavel.Unavailable)

    def test_a_token_can_change_and_appears_nowhere(self):
        with self.assertLogs("gavel") as logs, self.group.client(account="ann", token="not the secret") as client:
            with self.assertRaises(gavel.NotAuthorized) as refusal:
                client.query(1, "private")
            client.set_token("ann", "secret")
            self.assertEqual((client.account, client.query(1, "private").body), ("ann", b"0"))
            with self.assertRaises(gavel.InvalidSetting) as too_long:
                client.set_token("ann", "secret" * 2000)
        self.assertNotIn("secret", repr([logs.output, refusal.exception, too_long.exception, client, vars(client)]))

    def test_a_forgotten_client_releases_its_descriptors(self):
        gc.disable()
        self.addCleanup(gc.enable)
        before = len(os.listdir("/proc/self/fd"))
        for _ in range(10):
            self.group.client().query(1, self.key)
        self.assertLess(len(os.listdir("/proc/self/fd")), before + 10)

    def test_cancelled_tasks_lose_no_event_and_send_nothing_later(self):
        async def main():
            async with self.group.client(kind=gavel.AsyncClient) as client, self.watch(client) as watch:
                command = asyncio.ensure_future(client.command(1, f"emit 100 {self.key}"))
                await asyncio.sleep(0)  # It has no session yet.
                command.cancel()
                self.assertIsNone(await watch.get(0.05))
                writer = asyncio.gather(*(client.command(1, f"emit 1 {self.key}") for _ in range(50)))
                numbers, deadline = collections.deque(), time.monotonic() + PATIENCE
                while len(numbers) < 50 and time.monotonic() < deadline:
                    reader = asyncio.ensure_future(anext(watch))
                    await asyncio.sleep(0.001)
                    if not reader.cancel():
                        numbers.append(reader.result().value)
                await writer
                self.assertEqual((list(numbers), (await client.query(1, self.key)).body), (list(range(1, 51)), b"50"))
                waiting = asyncio.ensure_future(watch.get())
                await asyncio.sleep(0)
            with self.assertRaises(gavel.Error):
                await waiting

        asyncio.run(main())

    def test_an_async_client_can_move_to_a_new_loop(self):
        client = self.group.client(kind=gavel.AsyncClient)
        self.assertEqual([asyncio.run(client.command(1, f"add {self.key}")).body for _ in range(2)], [b"1", b"2"])
        asyncio.run(client.close())


if __name__ == "__main__":
    unittest.main()
