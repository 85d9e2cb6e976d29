// gavel mail: the queue for staff, and the choice of messages for each user.
#include <algorithm>
#include <iostream>

#include "client/cli/commands.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/print/times.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/wire/people/held_mail.hpp"
#include "common/wire/people/notices.hpp"

namespace gavel::cli {
namespace {

bool has_mail_queue(Context& context) { return need(find_mail_queue(context.cluster())).has_value(); }

Row time_or_null(WallTime time) { return time == WallTime{} ? Row() : Row(iso(time)); }

void show_mail_status(Context& context) {
  const auto status = need(context.cluster().call(mail::AskMailStatus{}));
  std::string text = std::to_string(status.waiting) + " waiting, " + std::to_string(status.failed) + " failed, " +
                     std::to_string(status.sent) + " sent, " + std::to_string(status.obsolete) + " no longer needed";
  if (status.waiting != 0) {
    text += "\nthe oldest message has waited since " + moment(status.oldest);
    text += status.last_taken == WallTime{} ? "\ngavel-mail has never asked for a message; start it"
                                            : "\ngavel-mail last asked for a message at " + moment(status.last_taken);
  }
  const auto pause = need(context.cluster().call(mail::AskMailPause{}));
  if (pause.held != 0)
    text += "\n" + plural(pause.held, "message") +
            " held after a restore; check gavel mail list, then run: gavel mail release";
  if (pause.paused)
    text += "\npaused since " + moment(pause.since) + ": " + harmless(pause.reason) +
            (pause.is_house_replaced() ? "" : "\nthe next attempt is at " + moment(pause.next_attempt));
  context.output().record({{"waiting", status.waiting},
                           {"failed", status.failed},
                           {"sent", status.sent},
                           {"obsolete", status.obsolete},
                           {"oldest", time_or_null(status.oldest)},
                           {"last_taken", time_or_null(status.last_taken)},
                           {"paused", pause.paused},
                           {"held", pause.held},
                           {"paused_since", time_or_null(pause.since)},
                           {"pause_reason", pause.paused ? Row(pause.reason) : Row()}},
                          text);
}

void list_mail(Context& context, bool only_failed, std::uint32_t limit) {
  const auto page = need(read_mail_jobs(context.cluster(), only_failed, limit));
  Section section{"messages",
                  {{"id", "ID"},
                   {"kind", "KIND"},
                   {"to", "TO"},
                   {"about", "ABOUT"},
                   {"state", "STATE"},
                   {"attempts", "ATTEMPTS"},
                   {"reason", "REASON"}},
                  {},
                  only_failed ? "no message has failed" : "the mail queue is empty"};
  for (const auto& [job, email, reason] : page.jobs) {
    std::vector<std::string> lots;
    for (const mail::LotId& lot : job.lots) lots.push_back(lot.sale + "/" + lot.lot);
    // For scripts, a reason means that an attempt has failed.
    const bool held = reason == mail::kHeldReason;
    section.rows.push_back({{"id", job.id},
                            {"kind", template_of(job)},
                            {"person", job.person},
                            {"to", email},
                            {"about", job.document.empty() ? joined(lots) : job.document},
                            {"state", words_for(job.state)},
                            {"attempts", job.attempts},
                            {"queued", iso(job.queued)},
                            {"due", time_or_null(job.due)},
                            {"reason", held && !context.output().for_people() ? "" : reason},
                            {"held", held}});
  }
  context.output().list(section);
  if (page.more) std::cerr << "gavel: the queue has more messages; raise --limit to list them\n";
}

/// Returns 0 for the word that stands for many jobs.
std::uint64_t mail_job_named(const std::string& typed, const std::string& many) {
  if (typed == many) return 0;
  const auto id = typed.starts_with('-') ? std::nullopt : args::read_unsigned(typed);
  if (!id || *id == 0)
    fail_with(Exit::usage,
              "invalid ID '" + harmless(typed.substr(0, 40)) + "'; use an ID from gavel mail list, or " + many);
  return *id;
}

template <class Command>
void change_mail(Context& context, std::uint64_t job, const char* key, const char* result) {
  const bool has_queue = has_mail_queue(context);
  if (!has_queue && job != 0) fail_with(Exit::not_found, "the mail queue is empty");
  const std::uint64_t jobs = has_queue ? need(context.cluster().call(Command{job})).jobs : 0;
  context.output().record({{key, jobs}}, plural(jobs, "message") + result);
}

std::vector<mail::Kind> mail_kinds_named(const args::Words& words) {
  std::vector<mail::Kind> kinds;
  for (std::size_t number = 0; number < mail::kKindNames.size(); ++number) {
    const auto kind = static_cast<mail::Kind>(number);
    if (is_optional(kind) && (std::ranges::count(words, words_for(kind)) != 0 || std::ranges::count(words, "all") != 0))
      kinds.push_back(kind);
  }
  return kinds;
}

void choose_mail(Context& context, const args::Words& on, const args::Words& off) {
  if (!has_mail_queue(context))
    fail_with(Exit::not_found, "the account has no contact details; add an e-mail address first");
  mail::SetMailPreferences set{context.settings.account, mail_kinds_named(on), mail_kinds_named(off)};
  // With "--off all --on won", the named kind is the exception.
  if (std::ranges::count(off, "all") != 0)
    std::erase_if(set.off, [&set](mail::Kind kind) { return std::ranges::count(set.on, kind) != 0; });
  const auto now = need(on.empty() && off.empty() ? context.cluster().call(mail::AskMailPreferences{set.account})
                                                  : context.cluster().call(set));
  Section section{"settings",
                  {{"kind", "KIND"}, {"sent", "SENT", [](const Row& sent) { return sent == true ? "yes" : "no"; }}},
                  {},
                  ""};
  for (const mail::Kind kind : mail_kinds_named({"all"}))
    section.rows.push_back({{"kind", words_for(kind)}, {"sent", std::ranges::count(now.on, kind) != 0}});
  context.output().list(section);
}

void add_mail_settings_command(args::Command& noun, Context& context) {
  auto* command = noun.add_subcommand("settings",
                                      "Show or choose the e-mail that your account gets\n\n"
                                      "Examples:\n"
                                      "  gavel mail settings\n"
                                      "  gavel mail settings --off outbid,closing\n\n"
                                      "Messages about your account, and invoices, are always sent.");
  args::Words names{"all"};
  for (const mail::Kind kind : mail_kinds_named(names)) names.emplace_back(words_for(kind));
  auto* on = noun.keep<args::Words>();
  auto* off = noun.keep<args::Words>();
  command->add_option("--on", *on, "Turn these kinds on")
      ->delimiter(',')
      ->check(args::IsMember(names))
      ->type_name("KIND");
  command->add_option("--off", *off, "Turn these kinds off")
      ->delimiter(',')
      ->check(args::IsMember(names))
      ->type_name("KIND");
  command->callback(context.deferred([&context, on, off] { choose_mail(context, *on, *off); }));
}

}  // namespace

void add_mail_commands(args::Command& app, Context& context) {
  auto* noun = app.add_subcommand("mail",
                                  "Inspect the mail queue, and choose your e-mail\n\n"
                                  "Examples:\n"
                                  "  gavel mail status\n"
                                  "  gavel mail list --failed\n"
                                  "  gavel mail settings --off outbid\n\n"
                                  "The program gavel-mail sends the messages.");
  noun->require_subcommand(1);
  noun->add_subcommand(
          "status", "Count the waiting, failed and sent messages (admin or operator)\n\nExamples:\n  gavel mail status")
      ->callback(context.deferred([&context] { show_mail_status(context); }));

  auto* list =
      noun->add_subcommand("list",
                           "List the messages that have not been sent (admin or operator)\n\nExamples:\n  gavel mail "
                           "list\n  gavel mail list --failed");
  auto* only_failed = app.keep<bool>(false);
  auto* limit = app.keep<std::uint32_t>(200U);
  list->add_flag("--failed", *only_failed, "List only the messages that failed permanently");
  list->add_option("--limit", *limit, "List at most N messages, oldest first")
      ->check(args::Range(1, 200'000).description(""))
      ->capture_default_str()
      ->type_name("N");
  list->callback(context.deferred([&context, only_failed, limit] { list_mail(context, *only_failed, *limit); }));

  auto* id = app.keep<std::string>();
  auto* retry = noun->add_subcommand("retry",
                                     "Send a failed or delayed message again now (admin or operator)\n\n"
                                     "Examples:\n  gavel mail retry 17\n  gavel mail retry all\n\n"
                                     "The message goes to the person's current address.");
  retry->add_option("ID", *id, "Retry this message, or all")->required();
  retry->callback(context.deferred([&context, id] {
    change_mail<mail::RetryMail>(context, mail_job_named(*id, "all"), "retried", " will be sent again");
  }));

  auto* discard = noun->add_subcommand("discard",
                                       "Remove a message without sending it (admin or operator)\n\n"
                                       "Examples:\n  gavel mail discard 17\n  gavel mail discard failed");
  discard->add_option("ID", *id, "Remove this message, or with 'failed' all failed ones")->required();
  discard->callback(context.deferred([&context, id] {
    change_mail<mail::DiscardMail>(context, mail_job_named(*id, "failed"), "discarded", " discarded");
  }));

  auto* release = noun->add_subcommand("release",
                                       "Send the e-mail that is held after a restore (admin or operator)\n\n"
                                       "Examples:\n  gavel mail release\n  gavel mail release --discard\n\n"
                                       "Messages about restored sales and documents wait for this command.");
  auto* drops = app.keep<bool>(false);
  release->add_flag("--discard", *drops, "Remove the held messages, and send only new ones");
  release->callback(context.deferred([&context, drops] {
    if (*drops) confirm(context, "remove all held messages without sending them?");
    const std::uint64_t jobs =
        has_mail_queue(context) ? need(context.cluster().call(mail::ReleaseMail{*drops})).jobs : 0;
    const std::string result = *drops ? "discarded" : "released";
    context.output().record({{result, jobs}}, plural(jobs, "message") + " " + result);
  }));
  add_mail_settings_command(*noun, context);
}

}  // namespace gavel::cli
