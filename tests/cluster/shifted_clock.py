"""A system clock that a test controls, together with the kernel's report on it. The machine's own clock is untouched."""

import pathlib
import struct
import subprocess

SOURCE = r"""
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <sys/timex.h>
#include <time.h>
#include <unistd.h>

struct setting { int64_t offset, synchronized; };

static struct setting current(void) {
  struct setting now = {0, 0};
  const int file = open(SETTING, O_RDONLY | O_CLOEXEC);
  if (read(file, &now, sizeof now) != sizeof now) _exit(99);
  close(file);
  return now;
}

int clock_gettime(clockid_t clock, struct timespec* time) {
  static int (*next)(clockid_t, struct timespec*);
  if (!next) next = dlsym(RTLD_NEXT, "clock_gettime");
  const int result = next(clock, time);
  if (clock == CLOCK_REALTIME) time->tv_sec += current().offset;
  return result;
}

// Like chrony without rtcsync, this lowers the maximum error, but never clears STA_UNSYNC.
int ntp_adjtime(struct timex* status) {
  *status = (struct timex){.status = STA_UNSYNC, .maxerror = current().synchronized ? 20000 : 16000000};
  return TIME_ERROR;
}
"""


class ShiftedClock:
    """Programs that start with `env` use this clock. It begins right, but unsynchronized."""

    def __init__(self, folder: pathlib.Path) -> None:
        self.setting = folder / "clock.setting"
        self.set(days=0)
        library = folder / "clock.so"
        subprocess.run(["cc", "-shared", "-fPIC", f'-DSETTING="{self.setting}"', "-o", library, "-xc", "-"],
                       input=SOURCE, text=True, check=True)
        self.env = {"LD_PRELOAD": str(library)}

    def set(self, days: float, synchronized: bool = False) -> None:
        """Applies immediately, also to running programs."""
        pending = self.setting.with_suffix(".new")
        pending.write_bytes(struct.pack("qq", round(days * 86400), synchronized))
        pending.replace(self.setting)
