"""The exceptions of the package."""


class Error(Exception):
    """`code` is the cluster's error code, if it sent one. `exit_code` is what the `gavel` command would exit with."""
    exit_code = 1

    def __init__(self, message: str, code: str = "") -> None:
        super().__init__(message)
        self.code = code


class InvalidSetting(Error):
    """An address, a key file or the saved cluster cannot be used."""
    exit_code = 2


class Refused(Error):
    """The request had no effect, and would be refused again. A service's own refusal is a Reply instead."""
    exit_code = 3


class NotFound(Refused):
    exit_code = 4


class NotAuthorized(Refused):
    exit_code = 7


class Unavailable(Error):
    """No node could serve the request in time. It had no effect."""
    exit_code = 5


class OutcomeUnknown(Error):
    """The command may have been executed. Read the state before you send it again."""
    exit_code = 6


class EventsMissed(Error):
    """The gateway no longer has the next event. Read the state, and watch again from there."""


class WatchEnded(Error):
    """`get` was called on a watch that is closed or has no more items."""
