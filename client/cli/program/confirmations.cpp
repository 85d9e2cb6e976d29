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

constexpr auto kCommandsWithDoubts = std::to_array<std::string_view>({
    "sale bill",      "sale paid",         "sale cashier",       "sale raise",         "sale import-results",
    "lot sell",       "lot change-result", "ledger settle",      "ledger payout",      "ledger offset",
    "ledger credit",  "ledger write-off",  "ledger extra add",   "ledger card refund", "ledger collected",
    "ledger shipped", "ledger close",      "ledger bank import", "ledger bank book",   "ledger advance add",
    "person set",     "person terms",      "person import",      "person merge",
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

/// Only a key tells an intended repeat from a script's retry.
bool is_about_repeat(std::string_view answer) {
  const std::string_view code = answer.substr(0, answer.find(':'));
  return code == "payment_repeated" || code == "entry_repeated";
}

/// Names the options that the script has to add.
void advise_on_doubts(Failure& failure, const wire::Despite& given, bool lacks_key) {
  std::vector<std::string> codes;
  std::vector<std::string> others;
  for (const wire::Doubt& one : failure.doubts) {
    if (!wire::answer_to(one, given).empty() || std::ranges::contains(codes, one.code)) continue;
    codes.push_back(one.code);
    others.push_back(one.otherwise.empty() ? one.code : one.otherwise.substr(0, one.otherwise.find(':')));
  }
  if (codes.empty()) return;
  std::string advice = "If this is intended, add --despite " + joined(codes, ",");
  if (lacks_key && std::ranges::any_of(codes, is_about_repeat)) advice += " --idempotency-key KEY, with a new key";
  if (others != codes) advice += ". To continue without that change, add --despite " + joined(others, ",") + " instead";
  failure.message += ". " + harmless(advice);
}

void run_with_answers(Context& context, bool lacks_key, const std::function<void()>& action) {
  const bool asks = somebody_is_there(context);
  if (!asks && lacks_key && std::ranges::any_of(context.despite, is_about_repeat))
    fail_with(Exit::usage,
              "--despite: to book a repeat, also add --idempotency-key KEY, so that a retry books nothing more",
              ("idempotency_key_required"_code).name);
  const auto set_answers = [](Context* in, const DoubtAnswers& answers = {}) {
    in->answers = answers;
    if (in->made) in->made->answers() = answers;
  };
  // The answers must not apply to a shell's next line.
  const std::unique_ptr<Context, decltype(set_answers)> forget(&context);
  DoubtAnswers answers{.despite = context.despite};
  if (asks) answers.ask = std::bind_front(ask_about_doubts, std::ref(context));
  set_answers(&context, answers);
  try {
    action();
  } catch (Failure& failure) {
    if (asks && !failure.doubts.empty()) failure.message = "cancelled; nothing was changed";
    if (!asks) advise_on_doubts(failure, context.despite, lacks_key);
    throw;
  }
}

}  // namespace

void offer_yes(args::Command& command, Context& context) {
  if (confirmation_for(command) == nullptr) return;
  command.add_flag("--yes", context.assume_yes, "Do not prompt for confirmation");
}

void offer_despite(args::Command& command, Context& context) {
  if (!std::ranges::contains(kCommandsWithDoubts, path_of(command))) return;
  command
      .add_option("--despite", context.despite, "Continue despite these doubts. The error message gives their codes")
      ->type_name("CODE[,CODE...]")
      ->delimiter(',')
      ->allow_extra_args(false);
}

void confirm_before_running(args::Command& app, Context& context) {
  // A shell keeps its context from line to line.
  app.preparse_callback([&context](std::size_t /*words*/) {
    context.assume_yes = false;
    context.despite.clear();
    context.action = nullptr;
  });
  // The parser calls this after the callback of the command, which has set the action.
  app.callback([&app, &context] {
    if (context.action && app.chosen().find_option("--despite") != nullptr) {
      const args::Option* key = app.chosen().find_option("--idempotency-key");
      context.action = std::bind_front(run_with_answers, std::ref(context), key != nullptr && key->count() == 0,
                                       std::move(context.action));
    }
    const std::string question = question_for(app.chosen());
    if (question.empty() || !context.action) return;
    context.action = [&context, question, action = std::move(context.action)] {
      confirm(context, question);
      action();
    };
  });
}

}  // namespace gavel::cli
