"""gavel-mail with more messages than one connection should carry."""

import mail_test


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
