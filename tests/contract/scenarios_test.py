#!/usr/bin/python3
"""What every client must do. To add a scenario, write one function.

A scenario is written for one client, which is connected to member 0. The three clients play it at the same time, each with its
own `key`, and share each fault. `client.rival(body)` runs a command through another client.
"""

import concurrent.futures
import queue
import threading
import unittest

from stage import CLIENTS, PATIENCE, Driver, Group, GroupTest, Line, events, next_of, reply

SCENARIOS = {}


def scenario(*faults, login=()):
    """Adds a function to the table, once for each fault."""
    def add(function):
        for fault in faults or [None]:
            name = function.__name__ + (f"_{fault.__name__}" if fault else "")
            SCENARIOS[name] = function, [fault] if fault else [], login
    return add


@scenario()
def each_of_many_requests_gets_its_own_reply(client, key, together):
    commands = {n: client.command(f"emit {n % 7 + 1} {key}.{n}") for n in range(700)}
    assert all(reply(command).number == n % 7 + 1 for n, command in commands.items())
    queries = {n: client.query(f"{key}.{n}") for n in commands}
    assert all(reply(query).number == n % 7 + 1 for n, query in queries.items())


@scenario(Group.kill, Group.stop, Group.freeze, Group.isolate)
def commands_and_events_happen_once_despite(client, key, together, fault):
    watch = client.watch(key, reply(client.query(key)).position)
    reply(client.command(f"emit 1 {key}"))
    events(watch, 1, 1)
    together(lambda group: None)
    commands = [client.command(f"emit 1 {key}") for _ in range(300)]
    together(lambda group: fault(group, 0))
    commands += [client.command(f"emit 1 {key}") for _ in range(100)]
    assert sorted(reply(command).number for command in commands) == list(range(2, 402))
    assert reply(client.query(key)).number == 401
    events(watch, 2, 401)


@scenario(Group.kill, Group.freeze, Group.isolate)
def a_client_that_only_watches_moves_on_after(client, key, together, fault):
    watch = client.watch(key, reply(client.command(f"emit 1 {key}")).position)
    events(watch, 1, 1)
    together(lambda group: fault(group, 0))
    client.rival(f"emit 3 {key}")
    events(watch, 2, 4)


@scenario()
def each_request_has_its_own_timeout_and_a_watch_outlasts_an_outage(client, key, together):
    watch = client.watch(key, reply(client.command(f"emit 1 {key}")).position)
    together(lambda group: (group.freeze(1), group.freeze(2)))
    patient, command, query = client.command(f"emit 1 {key}"), client.command(f"add {key}.hasty", 0.7), client.query(key, 0.7)
    assert next_of(query).kind in ("unavailable", "busy")
    most = {"unavailable": 0, "busy": 0, "outcome_unknown": 1}[next_of(command).kind]
    assert patient.empty()
    together(Group.heal)
    assert reply(patient).number == 2
    assert reply(client.query(f"{key}.hasty")).number <= most
    events(watch, 1, 2)


@scenario()
def a_second_watch_starts_at_its_own_position(client, key, together):
    start = reply(client.query(key)).position
    first = client.watch(key, start)
    reply(client.command(f"emit 2 {key}"))
    events(first, 1, 2)
    with client.frozen():
        for _ in range(20):
            client.rival(f"emit 50 {key}")
        second = client.watch(key, start)  # The first watch's events are still in the socket.
    seen = events(second, 1, 500)
    events(client.watch(key, seen[10].position), 12, 500)
    client.send("unwatch", key)
    events(client.watch(key, start), 1, 1002)


@scenario()
def a_watch_from_a_reply_yields_exactly_the_later_events(client, key, together):
    queries = []
    for _ in range(30):  # These share log entries.
        client.command(f"emit 2 {key}")
        queries.append(client.query(key))
    states = [reply(query) for query in queries]
    reply(client.command(f"emit 1 {key}"))
    for state in states:
        events(client.watch(key, state.position), state.number + 1, state.number + 1)


@scenario()
def a_watch_from_a_log_index_starts_with_that_entry(client, key, together):
    reply(client.command(f"emit 2 {key}"))
    events(client.watch(key, reply(client.command(f"emit 3 {key}")).position[:1]), 3, 5)


@scenario()
def several_watches_get_only_their_own_events(client, key, together):
    start = reply(client.query(key)).position
    watches = {n: client.watch(f"{key}.{n}", start) for n in range(1, 9)}
    for n in [*watches, *watches]:
        client.command(f"emit {n} {key}.{n}")
    for n, watch in watches.items():
        events(watch, 1, 2 * n)
    reply(client.query(key))
    assert all(watch.empty() for watch in watches.values())


@scenario()
def a_watch_from_zero_loses_nothing_in_silence(client, key, together):
    reply(client.command(f"emit 1 {key}"))
    watch = client.watch(key, [0])
    together(lambda group: group.kill(0))
    client.rival(f"emit 2 {key}")
    events(watch, 1, 3, may_report_gap=True)


@scenario()
def a_watch_reports_lost_events_and_recovers_after_a_large_entry(client, key, together):
    start = reply(client.query(key)).position
    live = client.watch(key, start)
    reply(client.command(f"emit 6000 {key}"))
    events(live, 1, 6000, may_report_gap=True)
    together(lambda group: None)  # Another client's large entry would push the next event out of the history.
    watch = client.watch(key, reply(client.query(key)).position)
    reply(client.command(f"emit 1 {key}"))
    events(watch, 6001, 6001)
    assert next_of(client.watch(key, start)).kind == "gap"


@scenario()
def a_quiet_topic_has_no_gap_after_a_failover(client, key, together):
    watch = client.watch(key, reply(client.command(f"emit 1 {key}")).position)
    events(watch, 1, 1)
    for _ in range(10):
        client.rival(f"emit 500 {key}.busy")
    together(lambda group: group.kill(0))
    client.rival(f"emit 1 {key}")
    events(watch, 2, 2)


@scenario()
def a_stalled_client_skips_nothing_in_silence(client, key, together):
    watch = client.watch(key, reply(client.command(f"emit 1 {key}")).position)
    events(watch, 1, 1)
    with client.frozen():
        for _ in range(200):  # This is more than the queues and the kernel's buffers hold.
            client.rival(f"emit 50 {key} 2000")
    client.rival(f"emit 1 {key}")
    events(watch, 2, 10002, may_report_gap=True)


@scenario()
def large_requests_run_up_to_the_limit(client, key, together):
    commands = [client.command(f"add {key} ".ljust(size, "x")) for size in [65536] * 8 + [65537]]
    assert next_of(commands.pop()).kind == "too_large"
    assert sorted(reply(command).number for command in commands) == list(range(1, 9))


@scenario(login=("ann", "secret"))
def the_token_follows_a_failover(client, key, together):
    watch = client.watch(f"private.{key}", reply(client.command(f"emit 1 private.{key}")).position)
    together(lambda group: group.kill(0))
    assert reply(client.command(f"emit 1 private.{key}")).number == 2
    events(watch, 1, 2)


@scenario(login=("ann", "wrong"))
def a_refusal_affects_only_its_own_request(client, key, together):
    start = reply(client.query(key)).position
    refused = [client.command(f"add private.{key}"), client.query(f"private.{key}"), client.watch(f"private.{key}", start)]
    watch = client.watch(key, start)
    assert reply(client.command(f"emit 1 {key}")).number == 1
    assert [next_of(one).kind for one in refused] == ["forbidden"] * 3
    events(watch, 1, 1)


class Scenarios(GroupTest):
    def play(self, name):
        function, arguments, login = SCENARIOS[name]
        barrier = threading.Barrier(len(CLIENTS))
        rival = self.enterContext(self.group.client(2))

        def together(action):
            """Waits for all clients, and then runs the action once."""
            if barrier.wait(2 * PATIENCE) == 0:
                action(self.group)
            barrier.wait(2 * PATIENCE)

        def play_one(command, key):
            client = Driver(command, self.group.addresses[0], login)
            client.rival = lambda body: rival.command(1, body)
            try:
                function(client, key, together, *arguments)
            except BaseException:
                barrier.abort()
                raise
            finally:
                client.close()

        with concurrent.futures.ThreadPoolExecutor(len(CLIENTS)) as pool:
            runs = {kind: pool.submit(play_one, command, f"{[*SCENARIOS].index(name)}.{kind}") for kind, command in CLIENTS.items()}
        for kind, run in runs.items():
            with self.subTest(kind):
                run.result()


for name in SCENARIOS:
    setattr(Scenarios, f"test_{name}", lambda self, name=name: self.play(name))


class Checker(unittest.TestCase):
    def test_it_notices_a_skipped_and_a_repeated_event_and_an_unexpected_gap(self):
        for second, may_report_gap in (Line("event", 3), True), (Line("event", 1), True), (Line("gap"), False):
            watch = queue.SimpleQueue()
            watch.put(Line("event", 1))
            watch.put(second)
            self.assertRaises(AssertionError, events, watch, 1, 2, may_report_gap)


if __name__ == "__main__":
    unittest.main()
