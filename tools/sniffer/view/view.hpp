// A way of showing what was seen: lines, a table of rates, one request's way, a ladder. It gets what passed the
// filters, in the order of arrival, and writes to the stream that it was made with.
#pragma once

#include <string>

#include "tools/sniffer/capture/capture.hpp"
#include "tools/sniffer/message/seen.hpp"

namespace gavel::sniffer {

class View {
 public:
  View() = default;
  virtual ~View() = default;
  View(const View&) = delete;
  View& operator=(const View&) = delete;

  virtual void show(const Seen& seen) = 0;
  /// Receives every capture, before it is decoded and filtered.
  virtual void captured(const Capture& /*capture*/) {}
  /// The sniffer has noticed that this many messages did not reach it.
  virtual void missed(std::uint64_t /*messages*/, WallTime /*at*/) {}
  /// Time passes, though nothing may arrive: several times a second live, and between messages of a recording.
  virtual void tick(WallTime /*now*/) {}
  /// The sniffer has lost messages or is reading them late, so arrival times are unreliable.
  virtual void fell_behind() {}
  /// Whether it has reported a fault that the exit code should reflect.
  virtual bool found_fault() const { return false; }
  /// It has shown all that it was made for, and the program may end.
  virtual bool done() const { return false; }
  /// Nothing more will come: what was held back is shown now.
  virtual void end() {}
  /// Whether it found what it was made to find. False, when it is over: nothing of the kind was seen, and nothing was
  /// written. Views that show whatever comes have always told.
  virtual bool told_anything() const { return true; }
  /// Whether it applies the filter itself, and nothing has matched.
  virtual bool filtered_out_everything() const { return false; }
  /// What it has shown, for the summary, if that is not each message: "3 elections".
  virtual std::string shown() const { return {}; }
};

}  // namespace gavel::sniffer
