#include "client/cli/program/confirmations.hpp"

#include <algorithm>
#include <array>

#include "client/cli/program/grammar.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/print/times.hpp"

namespace gavel::cli {
namespace {

struct Confirmation {
  std::string_view command;
  /// {} stands for the first argument. Empty: the command prompts by itself, or only for a duration without a unit.
  std::string_view question = {};
};
constexpr auto kConfirmations = std::to_array<Confirmation>({
    {"load bids",
     "This is a load generator. It places real bids in {} under made-up names and drives prices up.\n"
     "To list the bidders of a sale, run: gavel sale bidders SALE\nstart bidding?"},
    {"load chat", "This is a load generator. It floods {} with messages that everyone there sees.\nstart sending?"},
    {"load likes", "This is a load generator. It adds likes to {} that cannot be removed.\nstart liking?"},
    {"sale end"},
    {"sale archive", "archive {} permanently?"},
    {"sale reschedule"},
    {"sale delete", "delete the draft {} with all its lots?"},
    {"sale invite"},
    {"sale pledges"},
    {"sale raise"},
    {"lot delete", "delete {} with its description and photographs?"},
    {"lot end", "end {} now, at its current price?"},
    {"lot withdraw", "withdraw {} and cancel all its bids?"},
    {"lot cancel", "cancel the sale of {}, credit its buyer and correct its settlement?"},
    {"lot decline", "decline the offer of {}?"},
    {"ledger bank forget", "forget the options and words of bank layout {}?"},
    {"ledger payouts confirm", "has your bank paid the transfers of payout run {}?"},
    {"ledger payouts cancel", "This does not stop a file that your bank already has.\ncancel payout run {}?"},
    {"ledger payouts return", "reverse this transfer of payout run {}, so that its settlements are due again?"},
    {"cluster remove", "remove node {} from the cluster permanently?"},
    {"mail discard", "remove {} from the mail queue without sending?"},
    {"mail release"},
    {"cluster sync-time"},
    {"cluster recover"},
    {"files use", "switch the file store to {} without copying the files?"},
    {"files clean"},
    {"files give-up"},
    {"person set"},
    {"person merge"},
    {"person delete"},
    {"account delete"},
    {"sale bill"},
    {"sale paid"},
    {"ledger settle"},
    {"ledger payout"},
    {"ledger close"},
    {"ledger bank book"},
    {"ledger bank dismiss"},
    {"ledger credit"},
    {"ledger write-off"},
    {"ledger offset"},
    {"ledger reverse"},
    {"ledger extra add"},
    {"ledger card refund"},
    {"sale start"},
    {"lot sell"},
    {"lot change-result"},
    {"sale import-results"},
    {"sale cashier"},
    {"lot reopen"},
    {"lot offer"},
    {"lot accept"},
    {"shop buy"},
    {"shop price"},
});

const Confirmation* confirmation_for(const args::Command& command) {
  const auto* found = std::ranges::find(kConfirmations, path_of(command), &Confirmation::command);
  return found == kConfirmations.end() ? nullptr : found;
}

/// `--duration 2` is two seconds. A user who meant hours would close the lots before anyone could bid.
std::string question_about_unit(const args::Command& command) {
  const args::Option* option = command.find_option("--duration");
  if (option == nullptr || option->results().empty()) return {};
  const std::string& typed = option->results().front();
  const auto length = parse_duration(typed);
  if (!length || *length == Duration{} || *length > 2min || typed.find_first_of("smhd") != std::string::npos) return {};
  return "--duration " + typed + " has no unit, so it means " + typed + " seconds; continue?";
}

std::string question_for(const args::Command& command) {
  const Confirmation* confirmation = confirmation_for(command);
  if (confirmation == nullptr) return {};
  if (confirmation->question.empty()) return question_about_unit(command);
  std::string question(confirmation->question);
  return question.replace(question.find("{}"), 2, harmless(first_argument(command)));
}

}  // namespace

void offer_yes(args::Command& command, Context& context) {
  if (confirmation_for(command) == nullptr) return;
  command.add_flag("--yes", context.assume_yes, "Do not prompt for confirmation");
}

void confirm_before_running(args::Command& app, Context& context) {
  // A shell keeps its context from line to line.
  app.preparse_callback([&context](std::size_t /*words*/) {
    context.assume_yes = false;
    context.action = nullptr;
  });
  // The parser calls this after the callback of the command, which has set the action.
  app.callback([&app, &context] {
    const std::string question = question_for(app.chosen());
    if (question.empty() || !context.action) return;
    context.action = [&context, question, action = std::move(context.action)] {
      confirm(context, question);
      action();
    };
  });
}

}  // namespace gavel::cli
