"""Exact amounts of money."""

import dataclasses
import functools
import re
from decimal import Decimal

from .errors import InvalidSetting
from .messages.currencies import DECIMALS


@functools.total_ordering
@dataclasses.dataclass(frozen=True, repr=False)
class Money:
    """A number of minor units, such as cents. `Money(2550, "EUR")` equals `Money.parse("25.50", "EUR")`."""
    minor: int
    currency: str

    @staticmethod
    def parse(amount: "Amount", currency: str = "EUR") -> "Money":
        """Reads major units, as in "25.50" or "25.50 USD". `currency` applies if the amount names none. It never rounds."""
        if isinstance(amount, Money):
            return amount
        if not isinstance(amount, (str, int, Decimal)):
            raise TypeError(f'a {type(amount).__name__} is not an exact amount. Use text such as "25.50", an int or a Decimal')
        number, _, named = (f"{amount:f}" if isinstance(amount, Decimal) else str(amount)).partition(" ")
        currency = named or currency
        if currency not in DECIMALS:
            raise InvalidSetting(f"'{currency}' is not a valid currency. Use an ISO 4217 code, such as EUR")
        decimals = DECIMALS[currency]
        # Text with further zeros is refused, because "1.000" may mean a thousand. A Decimal can get them from arithmetic.
        zeros = "0*" if isinstance(amount, Decimal) else ""
        if not (match := re.fullmatch(rf"(\d{{1,12}})(?:\.(\d{{0,{decimals}}}){zeros})?", number)):
            raise InvalidSetting(f"'{amount}' is not a valid amount. Use a number with at most {decimals} decimals, such as 25")
        return Money(int(match[1] + (match[2] or "").ljust(decimals, "0")), currency)

    @property
    def amount(self) -> Decimal:
        """The amount in major units."""
        return Decimal(f"{self.minor}e-{DECIMALS[self.currency]}")

    def __str__(self) -> str:
        return f"{self.amount} {self.currency}"

    def __repr__(self) -> str:
        return f"Money({self.minor!r}, {self.currency!r})"

    def __add__(self, other: "Money") -> "Money":
        return Money(self.minor + self._minor_of(other), self.currency)

    def __sub__(self, other: "Money") -> "Money":
        return Money(self.minor - self._minor_of(other), self.currency)

    def __lt__(self, other: "Money") -> bool:
        return self.minor < self._minor_of(other)

    def _minor_of(self, other: "Money") -> int:
        if not isinstance(other, Money) or other.currency != self.currency:
            raise TypeError(f"both amounts must be Money in {self.currency}. Use Money.parse(amount, {self.currency!r})")
        return other.minor


Amount = Money | Decimal | str | int
