#include "client/cli/program/wrong_kind.hpp"

#include <algorithm>
#include <set>

#include "client/cli/house/sale/lots.hpp"
#include "client/cli/program/grammar.hpp"
#include "client/house/sheet/cancellation.hpp"
#include "client/remote/interrupts.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

/// Looks up the argument of a command that has failed.
class KindAdvice {
 public:
  KindAdvice(const args::Command& app, Context& context)
      : app_(app),
        context_(context),
        path_(path_of(app.chosen())),
        verb_(path_.substr(path_.rfind(' ') + 1)),
        typed_(first_argument(app.chosen())) {}

  /// Empty if the argument is of the right kind, or of none.
  std::string advice(Exit code) {
    static const std::set<std::string> kForAuctions{"bid",          "auction start", "auction history",
                                                    "auction join", "auction leave", "auction item show"};
    if (typed_.empty()) return {};
    if (names_lot(typed_)) return about_lot(code);
    // Without a connection the command has failed for another reason, and a lookup would only delay the error.
    if (code != Exit::not_found || !context_.made) return {};
    if (kForAuctions.contains(path_) && is_sale()) return about_sale();
    const bool wants_sale = path_.starts_with("sale ") || path_ == "lot list";
    if (wants_sale && !is_sale() && is_auction_item()) return about_auction();
    return {};
  }

 private:
  bool is_sale() {
    const auto sales = context_.cluster().sales(typed_);
    return sales && !sales->empty();
  }

  bool is_auction_item() {
    const auto items = context_.cluster().items();
    return items && std::ranges::any_of(*items, [&](const auto& item) { return item.id == typed_; });
  }

  /// The same verb under that noun if there is one, and otherwise `show`.
  std::string command_under(const std::string& noun) const {
    const bool exists = verb_ != "list" && find_command(app_, {noun, verb_}) != nullptr;
    return "gavel " + noun + " " + (exists ? verb_ : "show") + " " + harmless(typed_);
  }

  std::string about_lot(Exit code) const {
    const std::string sale = harmless(typed_.substr(0, typed_.find('/')));
    const std::string is_lot = gavel::quoted(typed_) + " is a lot of a sale; ";
    if (path_ == "auction start") return is_lot + "to open the sale's lots, run: gavel sale start " + sale;
    if (path_ == "auction join") return is_lot + "to take part, run: gavel sale register " + sale;
    if (path_ == "auction item show") return is_lot + "run: " + command_under("lot");
    const bool has_twin = verb_ == "pause" || verb_ == "resume" || verb_ == "end";
    if (code == Exit::usage && path_.starts_with("sale ") && has_twin) return is_lot + "run: " + command_under("lot");
    return {};
  }

  std::string about_sale() const {
    const std::string id = harmless(typed_);
    const std::string command = verb_ == "bid"       ? "gavel bid " + id + "/LOT AMOUNT"
                                : verb_ == "history" ? "gavel lot history " + id + "/LOT"
                                : verb_ == "join"    ? "gavel sale register " + id
                                                     : command_under("sale");
    return gavel::quoted(typed_) + " is a sale, not a single auction; run: " + command;
  }

  std::string about_auction() const {
    const std::string id = harmless(typed_);
    const std::string command = verb_ == "view"       ? "gavel watch " + id + " -f"
                                : verb_ == "register" ? "gavel auction join " + id
                                                      : command_under("auction");
    return gavel::quoted(typed_) + " is a single auction, not a sale; run: " + command;
  }

  const args::Command& app_;
  Context& context_;
  std::string path_;
  std::string verb_;
  std::string typed_;
};

}  // namespace

void run_action(const args::Command& app, Context& context) {
  const sheet::CancellationScope cancellation([] {
    if (interrupted()) fail_with(Exit::interrupted, "interrupted");
  });
  try {
    context.action();
  } catch (Failure& failure) {
    if (failure.code == Exit::not_found || failure.code == Exit::usage)
      if (std::string advice = KindAdvice(app, context).advice(failure.code); !advice.empty())
        failure.message = std::move(advice);
    throw;
  }
}

}  // namespace gavel::cli
