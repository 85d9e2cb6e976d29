// Answers requests from the journal: what was decided under a key stands, what is new is decided now.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/base/time.hpp"
#include "common/wire/payment.hpp"
#include "tools/payment/chances.hpp"
#include "tools/payment/journal.hpp"

namespace gavel::payment {

class Cashier {
 public:
  Cashier(Journal& journal, Chances chances) : journal_(journal), chances_(chances) {}

  /// An answer to each, in their order, with one sync for all. An error: the journal has failed, nobody is answered,
  /// and the program ends.
  Result<std::vector<Answer>> serve(const std::vector<Request>& requests, WallTime now);

 private:
  Charged charge(const Charge& asked, WallTime now);
  Refunded refund(const Refund& asked, WallTime now);

  Journal& journal_;
  const Chances chances_;
};

}  // namespace gavel::payment
