"""gavel-mail with more messages than one connection should carry."""

import time

import mail_test
import metrics
from processes import wait_until


class Backlog(mail_test.MailTest):
    NODES = 1

    def test_connections(self) -> None:
        """each message of a backlog is sent once, although the SMTP server hangs on one of them"""
        addresses = [f"guest{number}@example.org" for number in range(40)]
        sheet = self.directory / "guests.csv"
        sheet.write_text("Name,Email\n" + "".join(f"Guest {number},{address}\n" for number, address in enumerate(addresses)))
        self.staff("sale", "add", "winter", "Winter sale")
        self.staff("lot", "add", "winter/1", "--title", "Lamp", "--start", "10")
        self.staff("sale", "start", "winter", "--duration", "1h")
        self.staff("person", "import", sheet, "--sale", "winter", "--yes")
        self.typed("ann", "--as", "ann", "sale", "register", "winter", "--yes")
        self.typed("ann", "--as", "ann", "bid", "winter/1", 10)
        self.staff("sale", "reschedule", "winter", "--duration", "2h", "--reason", "Storm warning", "--yes")
        self.wait_for_status(waiting=len(addresses))

        self.inbox.respond({addresses[25]: "hang"})
        self.start_adapter()
        self.addCleanup(self.cluster.mail.kill)
        self.wait_for_status(waiting=1, sent=len(addresses) - 1)
        self.inbox.wait_for(addresses[25])
        self.assertCountEqual([message["to"] for message in self.inbox.messages()], addresses)

    def test_requests(self) -> None:
        """an outbid message of a backlog costs at most three requests, and has its own picture and unsubscribe link"""
        numbers = range(1, 51)
        guests, lots = self.directory / "guests.csv", self.directory / "lots.csv"
        guests.write_text("Name,Email\n" + "".join(f"Guest {n},guest{n}@example.org\n" for n in [*numbers, 51]))
        lots.write_text("Lot,Title,Start,Picture\n" + "".join(f"{n},Lamp,100,https://example.org/{n}.jpg\n" for n in numbers))
        self.staff("sale", "add", "winter", "Winter sale")
        self.staff("sale", "import", "winter", lots, "--yes")
        self.staff("sale", "start", "winter", "--duration", "1h")
        self.staff("person", "import", guests, "--sale", "winter", "--yes")
        self.run_as("office", "shell", stdin="".join(f"bid winter/{n} {amount} --bidder person:{person} --yes\n"
                                                     for n in numbers for person, amount in ((n, 100), (51, 200))))
        self.wait_for_status(waiting=len(numbers))
        time.sleep(3)  # All notices become due.

        before = metrics.requests(self.cluster.node(1).metrics_url)
        self.start_adapter("--connections", "1")
        self.addCleanup(self.cluster.mail.kill)
        wait_until("all have arrived", lambda: len(self.inbox.messages()) == len(numbers), mail_test.PATIENCE, interval=0.3)
        requests = metrics.requests(self.cluster.node(1).metrics_url) - before
        self.say(f"{requests} requests")
        self.assertLessEqual(requests, 3 * len(numbers))
        for n in numbers:
            self.assertIn(f"https://example.org/{n}.jpg", self.inbox.wait_for(f"guest{n}@example.org", "outbid")["html"])
        self.assertEqual(len({message["headers"]["list-unsubscribe"] for message in self.inbox.messages()}), len(numbers))

    def test_link_goes_first(self) -> None:
        """a verification link overtakes a backlog of outbid notices, and two adapters send it once"""
        addresses = [f"guest{number}@example.org" for number in range(20)]
        sheet = self.directory / "guests.csv"
        sheet.write_text("Name,Email\n" + "".join(f"Guest {number},{address}\n" for number, address in enumerate(addresses)))
        self.staff("sale", "add", "winter", "Winter sale", "--steps", 5)
        self.staff("lot", "add", "winter/1", "--title", "Lamp", "--start", "100")
        self.staff("sale", "start", "winter", "--duration", "1h")
        self.staff("person", "import", sheet, "--sale", "winter", "--yes")
        for number in range(1, len(addresses) + 1):
            self.staff("bid", "winter/1", 100 + 10 * number, "--bidder", f"person:{number}", "--yes")
        self.wait_for_status(waiting=len(addresses) - 1)
        time.sleep(3)  # The notices become due before the link does.
        self.typed("ann", "account", "create", "ann")
        self.typed("ann", "login", "ann")
        self.typed("ann", "account", "details", "--email", mail_test.ANN)
        self.wait_for_status(waiting=len(addresses))

        self.inbox.respond(dict.fromkeys(addresses, "slow"))
        for _ in range(2):
            self.start_adapter()
            self.addCleanup(self.cluster.mail.kill)
        self.inbox.wait_for(mail_test.ANN)
        wait_until("the link is reported", lambda: all(job["kind"] == "outbid" for job in self.staff("mail", "list")), mail_test.PATIENCE)
        self.inbox.respond({})
        self.wait_for_status(waiting=0)
        order = [message["to"] for message in self.inbox.messages()]
        self.assertCountEqual(order, [*addresses[:-1], mail_test.ANN])
        self.assertLess(order.index(mail_test.ANN), 10)
