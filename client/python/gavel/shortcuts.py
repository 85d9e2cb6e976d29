"""The short methods of both clients."""

from .operations import Operations


class Shortcuts(Operations):
    pass
