"""The generated messages and Money, without a cluster."""

import dataclasses
import enum
import json
import pathlib
import sys
import unittest
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from unittest.mock import Mock

import msgpack

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "client/python"))

import gavel  # noqa: E402
from gavel import Money, operations  # noqa: E402
from gavel.messages import auctions, base, chat, common, directory, likes, sale, shop  # noqa: E402

CLASSES = {cls.KIND: cls for module in (auctions, chat, directory, likes, sale, shop) for cls in vars(module).values()
           if getattr(cls, "KIND", 0)}
VECTORS = [vector for vector in json.loads((ROOT / "common/wire/vectors.json").read_text())["vectors"] if vector["kind"] in CLASSES]


def as_cpp_prints(record):
    """Yields `name=value` for each field, at any depth, that has a plain type and differs from its default."""
    for field in dataclasses.fields(record):
        value, name = getattr(record, field.name), field.name.rstrip("_")
        if isinstance(value, shop.Recipient):  # C++ prints "(private)".
            continue
        elif isinstance(value, base.Record):
            yield from as_cpp_prints(value)
        elif isinstance(value, list) and value and isinstance(value[0], base.Record):
            yield from as_cpp_prints(value[0])
        elif value == field.default:
            continue
        elif isinstance(value, enum.Enum):
            yield f"{name}={value.name.lower()}"
        elif isinstance(value, (bool, Money)):
            yield f"{name}={str(value).lower() if isinstance(value, bool) else value}"
        elif isinstance(value, str):
            yield f'{name}="{value}"'
        elif isinstance(value, int):
            yield f"{name}=({value}|{value:x})"


class Vectors(unittest.TestCase):
    def test_each_vector_is_decoded_as_in_cpp_and_encoded_to_the_same_bytes(self):
        for vector in VECTORS:
            with self.subTest(vector["message"]):
                message = base.decode(bytes.fromhex(vector["hex"]))
                self.assertEqual(message.encode().hex(), vector["hex"])
                self.assertTrue(type(message).__name__.endswith(vector["message"].partition("{")[0]))
                for pattern in as_cpp_prints(message):
                    self.assertRegex(vector["message"], rf"\b{pattern}[,}}]")

    def test_each_message_has_a_vector_with_all_its_fields(self):
        shown = {(vector["kind"], len(vector["value"][1])) for vector in VECTORS}
        self.assertGreater(len(CLASSES), 150)
        lacking = [cls for kind, cls in CLASSES.items() if (kind, len(dataclasses.fields(cls))) not in shown]
        self.assertEqual(lacking, [auctions.AskShow])  # The one field of its vector happens to have the default.


class Fields(unittest.TestCase):
    def test_defaults_are_those_of_cpp_and_later_fields_are_omitted(self):
        self.assertEqual(msgpack.unpackb(auctions.AskHistory().encode()), [181, [1, 256]])
        self.assertEqual(msgpack.unpackb(auctions.AskShow().encode()), [180, []])
        self.assertEqual(msgpack.unpackb(auctions.AskShow(level=2).encode()), [180, [2]])

    def test_text_is_str_and_binary_data_is_bytes(self):
        receipt = base.decode(sale.Receipt(bidder="Zoë", signature=b"abc").encode())
        self.assertEqual((receipt.bidder, receipt.signature), ("Zoë", b"abc"))
        self.assertEqual(common.PhotoFile().hash, b"")  # C++ declares it with an alias of Bytes.

    def test_times_are_exact_microseconds(self):
        event = base.decode(msgpack.packb([174, [b"lamp", 1_700_000_012_345_678, -1]]))
        self.assertEqual(event, auctions.PutOff("lamp", datetime(2023, 11, 14, 22, 13, 32, 345678, timezone.utc), -timedelta(0, 0, 1)))
        self.assertEqual(base.decode(msgpack.packb([174, [b"lamp", 2**63 - 1, 0]])).end.year, 9999)

    def test_a_later_release_may_add_fields_values_and_events(self):
        self.assertEqual(base.decode(msgpack.packb([162, [99, b"ann", True, 1, b"", b"new"]])), auctions.Presence(99, "ann", True, 1))
        self.assertEqual(auctions.decode_event(msgpack.packb([179, []])), base.Unknown(179))

    def test_a_wrong_type_names_the_field(self):
        for message, field in ((auctions.Bid("ann", 25), "Bid.amount"), (auctions.Bid("ann", Money(25.5, "EUR")), "Bid.amount"),
                               (sale.Bid(maximum="no"), "Bid.maximum"), (sale.AskMine(lots="12"), "AskMine.lots"),
                               (directory.StartAuction(end=datetime.now()), "StartAuction.end"), (auctions.Join(None), "Join.name")):
            self.assertRaisesRegex(TypeError, field, message.encode)

    def test_repr_hides_passwords_tokens_and_maximum_bids(self):
        amount, offer = Money(31337, "EUR"), sale.Offer(amount=31337, maximum=True)
        for message in (shop.SignIn(password=shop.Password("31337")), shop.Caller("ann", shop.SessionKey(b"31337")),
                        shop.SignInByLink(token=shop.Password(b"31337")), chat.Speaker("ann", chat.Secret(b"31337")),
                        sale.Bid("1", "ann", amount, maximum=True), sale.Bids([offer]), sale.Receipt(bid=offer),
                        sale.Mine(committed=31337, lots=[sale.MyLot(highest=31337)]), sale.LotTerms(reserve=31337),
                        shop.Recipient("31337"), shop.Purchase(key="31337")):
            self.assertNotIn("31337", f"{message} {message!r} {[message]}")
        self.assertEqual(repr(auctions.Bid("ann", amount)), "Bid(bidder='ann', amount=Money(31337, 'EUR'))")

    def test_a_refusal_is_raised_with_its_code(self):
        for request, reply, error, code in (
                (directory.AskAuction(), directory.Refused(directory.Refusal.UNKNOWN_AUCTION, "no"), gavel.NotFound, "unknown_auction"),
                (sale.AskStory(), sale.Refused("no", "unknown_lot"), gavel.NotFound, "unknown_lot"),
                (chat.AskRoom(), chat.NoRoom(), gavel.NotFound, "unknown_room"),
                (shop.AskCart(), shop.CustomersRefused(shop.Refusal.NO_SESSION), gavel.NotAuthorized, "no_session"),
                (auctions.Bid(), auctions.Refused("no"), gavel.Refused, "refused"), (auctions.Bid(), likes.Counts(), gavel.Error, "")):
            with self.assertRaises(gavel.Error) as raised:
                request.decode_reply(reply.encode())
            self.assertEqual((type(raised.exception), raised.exception.code), (error, code))


class Following(unittest.TestCase):
    def test_each_bid_comes_once_despite_repeats_and_gaps(self):
        bids = [auctions.BidRecord(number) for number in range(1, 8)]
        later, outcome = base.EPOCH + timedelta(1), auctions.Outcome("ann")
        summaries = [auctions.Summary(bids=2), auctions.Summary(bids=5, end=later), auctions.Summary(bids=7, end=later, outcome=outcome)]
        new = [auctions.NewHighest("lamp", bid) for bid in bids]
        # A node of 2.0.0 repeats the events of the query's log entry, and can skip one without reporting a gap.
        pushed = [new[1], new[2], auctions.Joined(), gavel.EventsMissed(""), auctions.PutOff("lamp", later), new[6]]
        steps, result, emitted = gavel.Client.follow_auction(gavel.Client.__new__(gavel.Client), directory.Auction("lamp")), None, []
        with self.assertRaises(StopIteration):
            for _ in range(100):
                match steps.throw(result) if isinstance(result, Exception) else steps.send(result):
                    case operations.Query(request=auctions.AskShow()):
                        result = Mock(value=(summary := summaries.pop(0)))
                    case operations.Query(request=auctions.AskHistory(from_=first)):
                        result = Mock(value=auctions.History(bids=bids[first - 1:summary.bids][:1]))
                    case operations.Next():
                        result = event if isinstance(event := pushed.pop(0), Exception) else Mock(value=event)
                    case operations.Emit(item=item):
                        emitted.append(item)
                    case _:
                        result = Mock()
        self.assertEqual(emitted, [None, *new[1:5], auctions.PutOff("lamp", later), *new[5:], auctions.Closed("lamp", outcome)])


class Amounts(unittest.TestCase):
    def test_amounts_are_exact_in_each_currency(self):
        for amount, currency, minor, text in (("0.29", "EUR", 29, "0.29 EUR"), (25, "EUR", 2500, "25.00 EUR"),
                                              ("500 JPY", "EUR", 500, "500 JPY"), ("1.5", "KWD", 1500, "1.500 KWD"),
                                              (Decimal("1E+2"), "USD", 10000, "100.00 USD"), (Decimal("1.2300"), "EUR", 123, "1.23 EUR"),
                                              ("999999999999.9999", "CLF", 10**16 - 1, "999999999999.9999 CLF")):
            money = Money.parse(amount, currency)
            self.assertEqual((money.minor, str(money)), (minor, text))

    def test_nothing_is_rounded_or_guessed(self):
        for amount in ("1.234", "1.000", "1,50", "-1", "", "1e3", "5 XXX", "1.5 JPY", Decimal("0.001"), Decimal("NaN"), True):
            self.assertRaises(gavel.InvalidSetting, Money.parse, amount)
        self.assertRaises(TypeError, Money.parse, 0.1)

    def test_arithmetic_needs_one_currency(self):
        euro = Money.parse(1)
        self.assertEqual(str(euro - Money.parse("1.05")), "-0.05 EUR")
        self.assertTrue(euro < euro + euro <= Money.parse(2))
        for other in (Money.parse("1 USD"), 1):
            self.assertRaises(TypeError, lambda: euro + other)
            self.assertRaises(TypeError, lambda: euro >= other)


if __name__ == "__main__":
    unittest.main()
