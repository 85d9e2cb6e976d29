"""Failure domains and the number of replicas, on real processes."""

import collections
from typing import Any

import faults
from cli import NOT_FOUND, USAGE
from local_cluster import Node
from patient_cluster import PATIENCE
from processes import wait_until
from sales_test import SaleTest

ZONES = ("zone-a", "zone-b", "zone-c")


def zone_of(number: int) -> str:
    return ZONES[(number - 1) // 2]


class ThreeZones(SaleTest):
    NODES = 6
    OPTIONS = ("--hold-down", "600000", "--replace-after", "2")

    def options_of(self, number: int) -> list[Any]:
        if number == 6:
            file = self.directory / "n6.toml"
            file.write_text(f'failure-domain = "{zone_of(number)}"\n')
            return ["--priority", number, "--config", str(file)]
        return ["--priority", number, "--failure-domain", zone_of(number)]

    def nodes_in(self, zone: str) -> list[Node]:
        return [node for node in self.cluster.nodes if zone_of(node.number) == zone]

    def wait_for_spread(self, expected: dict[str, list[int]]) -> None:
        """Waits until these groups have these numbers of voters in the three zones, in any order."""
        def placed() -> bool:
            rows = self.client.try_ask("cluster", "members") or []
            found = {group: sorted(collections.Counter(
                row["failure_domain"] for row in rows if row["group"] == group and row["role"] in ("leader", "voter")).values())
                for group in expected}
            placed.problem = str(found)  # type: ignore[attr-defined]
            return found == expected
        wait_until(f"the voters are spread as {expected}", placed, PATIENCE, interval=0.2)

    def test_each_zone_is_cut_in_turn(self) -> None:
        """every group keeps serving while each of three zones is cut off in turn, and its replicas move back afterwards"""
        wait_until("all nodes have their labels",
                   lambda: [row["failure_domain"] for row in self.data("cluster nodes")] == [zone_of(n) for n in range(1, 7)], PATIENCE,
                   0.2)
        self.assertRegex(self.typed("cluster nodes"), r"DOMAIN\n.*zone-a\n")
        for line in ("sale add winter Winter --replicas 3", "lot add winter/1 --title Clock --start 50",
                     "sale register winter --accept --as ann", "sale register winter --accept --as bob",
                     "sale start winter --duration 1h"):
            self.typed(line)
        self.wait_for_spread({"winter": [1, 1, 1]})
        self.typed("cluster settings --replicas 3")
        self.typed("sale set winter --replicas 5")
        settings = self.data("cluster settings")
        self.assertEqual((settings["replicas"], settings["sale_replicas"]), (3, {"winter": 5}))
        self.typed("cluster settings --replicas 4", USAGE)
        self.typed("sale set summer --replicas 3", NOT_FOUND)
        auction = self.auction()
        self.typed(f"auction like {auction}")
        spread = {"winter": [1, 2, 2], auction: [1, 1, 1], "directory": [2, 2, 2], "likes": [2, 2, 2]}

        for turn, zone in enumerate(ZONES, 1):
            self.wait_for_spread(spread)
            dark = self.nodes_in(zone)
            others = [node for node in self.cluster.nodes if node not in dark]
            faults.partition(self.cluster, (dark, others))
            self.say(f"{zone} is cut off")
            survivors = self.cluster.client(others)
            survivors.ask("--timeout", 20, "bid", "winter/1", 100 * turn, "--as", ("ann", "bob")[turn % 2], "--yes")
            survivors.ask("--timeout", 20, "bid", auction, 20 * turn, "--as", ("ann", "bob")[turn % 2])
            survivors.ask("--timeout", 20, "auction", "like", auction)
            survivors.add_item(f"Added without {zone}", "10.00", "0.50", "--timeout", 20)
            if turn == 1:
                def moved() -> bool:
                    voters = survivors.members(auction).get(survivors.leader(auction), {}).get("voters", [])
                    return len(voters) == 3 and not {node.name for node in dark} & set(voters)
                wait_until(f"the auction has replaced its replica in {zone}", moved, PATIENCE, interval=0.2)
                self.wait_for_health_report("would lose its quorum if failure domain", survivors)
            faults.heal(self.cluster)

        self.wait_for_spread(spread)
        self.typed("health --wait 60s")
        self.assertEqual([row["amount_minor"] for row in self.data("sale export winter bids")], [10000, 20000, 30000])
        self.assertEqual([row["amount_minor"] for row in self.data(f"auction history {auction}")], [2000, 4000, 6000])
        self.typed("cluster verify winter")
