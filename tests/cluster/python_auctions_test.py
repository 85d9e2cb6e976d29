"""The Python package's short methods and named messages, the example bot, and a copy of the released gavel.py."""

import re

import python_client_test
from harness import APPROVING, ROOT, SET_UP, no_faults
from patient_cluster import PATIENCE
from processes import wait_until

BOT = ROOT / "client/python/bot.py"


class Bot(python_client_test.ClientTest):
    NODES = 3

    def test_killed_leader(self):
        """the example bot outbids a rival up to its limit, although the auction's leader is killed"""
        self.assertLessEqual(len(BOT.read_text().splitlines()), 25)
        _, output = self.start_program(BOT, "7.50", 300)

        def printed(text):
            wait_until(f"it prints '{text}'", lambda: text in output.read_text() or "Traceback" in output.read_text(), PATIENCE)
            self.assertIn(text, output.read_text())

        printed("bot bids 1.00")
        auction = re.search(r"started (\S+)\.", output.read_text())[1]
        self.client.wait_for_voters(auction, ["n1", "n2", "n3"])
        self.kill(self.leader(auction))
        for amount in (2, 4, 6):
            self.client.ask("bid", auction, amount, "--as", "ben")
            printed(f"bot bids {amount + 1}.00")
        self.client.ask("bid", auction, 8, "--as", "ben")
        printed("ben bids 8.00")
        expected = [f"{'bot' if amount % 2 else 'ben'} bids {amount}.00 EUR" for amount in range(1, 9)]
        self.assertEqual(output.read_text().splitlines()[1:], expected)
        self.assertEqual(self.client.ask("auction", "show", auction)["bids"], 8)


@no_faults
class OneNode(python_client_test.ClientTest):
    NODES = 1
    RECORDS = False
    PAYMENT = APPROVING

    def test_short_methods(self):
        """both Python clients list, start, show, bid on and follow an auction, and the released gavel.py still works"""
        bot, output = self.start_program(BOT, "5", SET_UP / 2)
        self.run_script("""
            import asyncio
            from gavel.messages import auctions, directory

            with gavel.Client() as client:
                vase = client.start_auction("Eine Väse", "500 JPY", 300, increment=10, seller="sue", id="vase")
                assert client.bid("vase", 499, "ann").verdict == auctions.Verdict.TOO_LOW
                assert client.bid(vase, "500", "ann").price == gavel.Money(500, "JPY")
                summary = client.show_auction("vase")
                assert (summary.terms.title, str(summary.enough), summary.end) == ("Eine Väse", "510 JPY", vase.terms.end), summary
                lamp = client.start_auction("A lamp", 1, 600, seller="sue")
                late = client.follow_auction(lamp)
                for amount in 1, 2, 3:
                    client.bid(lamp, amount, "ann")
                assert [late.get(60).bid.ordinal for _ in range(3)] == [1, 2, 3]
                assert "vase" in [one.id for one in client.list_auctions()]
                assert "vase" not in [one.id for one in client.list_auctions(directory.Which.ENDED)]

            async def main():
                async with gavel.AsyncClient() as client:
                    events = client.follow_auction("vase")
                    assert (await events.get(60)).bid.bidder == "ann"
                    assert await events.get(0.05) is None
                    await asyncio.gather(*(client.bid(vase, amount, "ben") for amount in range(510, 3510, 10)))
                    assert [(await events.get(60)).bid.ordinal for _ in range(300)] == list(range(2, 302))
                    events.close()
                    amounts = []
                    async for event in client.follow_auction(vase, first_bid=1):  # Two pages of the history
                        amounts.append(event.bid.amount.minor)
                        if len(amounts) == (await client.show_auction(vase)).bids:
                            break
                    assert amounts == list(range(500, 3510, 10))

            asyncio.run(main())""")
        brief = self.client.start_auction(self.client.add_item("a cup", "5.00", "1.00"), SET_UP / 2)["id"]
        released = ROOT / "tests/released/format-10-python/bid.py"
        self.assertIn("accepted: 3600 JPY", self.run_program(0, "/usr/bin/python3", released, "vase", 3600, PYTHONPATH=""))
        self.assertIn("closed without a bid", self.run_program(3, "/usr/bin/python3", released, brief, 1, "--watch", PYTHONPATH=""))
        self.assertEqual(bot.wait(PATIENCE), 0, output.read_text())
        self.assertIn("bot wins at 1.00 EUR", output.read_text())

    def test_named_messages(self):
        """the manual's Python programs work, and named messages reach chat rooms, likes, the shop and a sale"""
        self.client.ask("sale", "add", "winter", "Winter sale")
        self.path("lots.csv").write_text("Lot,Title,Start price\n12,A clock,100\n")
        self.client.ask("sale", "import", "winter", self.path("lots.csv"))
        self.client.ask("sale", "start", "winter", "--duration", "1h")
        programs = re.findall(r"(?s)```python\n(.*?)```", (ROOT / "tools/docs/reference/python.md").read_text())
        auction, named = (self.run_script(program) for program in programs)
        self.assertRegex(auction, r"^ACCEPTED 7.50 EUR\nNewHighest.*\nClosed.*winner='ann'")
        self.assertEqual(named.splitlines()[-1], "ACCEPTED")
        self.run_script("""
            import os
            from gavel.messages import chat, likes, sale, shop

            def refusal(*arguments):
                try:
                    client.call(*arguments)
                except gavel.Refused as error:
                    return type(error), error.code

            with gavel.Client() as client:
                winter = client.find_sale("winter").group
                mine = client.call(sale.AskMine("ann"), winter)
                assert mine.lots[0].highest == 40000 and "40000" not in repr(mine), mine
                assert refusal(sale.AskStory("99"), winter) == (gavel.NotFound, "unknown_lot")

                item = client.list_auctions()[0].terms.item
                assert client.call(likes.Like(item, 2)).total == 2

                ann = chat.Speaker("ann", chat.Secret(os.urandom(16)))
                entered = client.command(client.find_group("lobby"), chat.Enter("lobby", ann))
                with client.watch(client.find_group("lobby"), entered.slot + 1, entered.value.topic, decode=chat.decode_event) as events:
                    assert client.call(chat.Say("lobby", ann, "Grüße")).verdict == chat.Verdict.DONE
                    assert events.get(60).value.line.text == "Grüße"
                assert refusal(chat.AskRoom("attic", ann)) == (gavel.NotFound, "unknown_room")

                assert refusal(shop.AskCart())[0] is gavel.NotAuthorized
                client.call(shop.Enrol("sue", shop.Password("a good password")))
                client.log_in("sue", "a good password")
                added = client.call(shop.RegisterItem(name="A pen", category="office", price=gavel.Money.parse("2.50"), units=3))
                assert client.call(shop.AskItem(added.item.id)).item.seller == "sue"
                assert client.call(shop.AskCart()).lines == []
                assert refusal(shop.AskCart(shop.Caller("tom")))[0] is gavel.NotAuthorized""")
