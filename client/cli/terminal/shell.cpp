#include "client/cli/terminal/shell.hpp"

#include <unistd.h>

#include <algorithm>

#include "client/cli/auction/amounts.hpp"
#include "client/cli/house/sale/lots.hpp"
#include "client/cli/program/first_contact.hpp"
#include "client/cli/program/wrong_kind.hpp"
#include "client/print/failure_report.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/auction_ids.hpp"
#include "client/remote/state_place.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {

Shell::Shell(const Settings& settings)
    : app_(
          "Type any gavel command without the word gavel. Type exit or quit to leave.\n\n"
          "These commands need no noun: list, join, leave, like and history for auctions, and report, find, servers "
          "and "
          "clients for the cluster. After you join an auction, you can omit its ID: bid 25, like, history, leave.") {
  expect_unexpanded_amounts();
  context_.settings = settings;
  context_.settings.stays = true;
  app_.require_subcommand(1)->fallthrough();
  add_output_option(app_, context_.settings);
  add_commands(app_, context_);
  add_own_commands(app_);
}

Exit Shell::run() { return ::isatty(STDIN_FILENO) != 0 ? run_terminal() : run_pipe(); }

void Shell::begin() {
  if (const auto learnt = learn_names(); !learnt) {
    Failure failure{exit_for(learnt.error().kind), with_advice(learnt.error())};
    if (has_met(context_, failure)) {
      context_.made.reset();  // it came without the key
      return begin();
    }
    if (failure.code == Exit::interrupted || failure.code == Exit::not_authorised)
      fail_with(failure.code, failure.message);
    std::cerr << "gavel: " << failure.message << '\n';
  }
  context_.follower = std::make_unique<Follower>(
      context_.cluster(), [this](const Telling& telling) { on_telling(telling); }, true);
  need(context_.follower->follow_directory());
  begin_rooms();
}

ClusterResult<void> Shell::learn_names() {
  Cluster& cluster = context_.cluster();
  const auto items = cluster.items();
  if (!items) return fail(items.error());
  for (const auto& item : *items) learn(row(item));
  const auto auctions = cluster.auctions(directory::Which::all);
  if (!auctions) return fail(auctions.error());
  for (const auto& auction : *auctions) ids_.insert(auction.id);
  const auto nodes = cluster.nodes();
  if (!nodes) return fail(nodes.error());
  for (const auto& node : *nodes) nodes_.insert(node.name);
  return {};
}

void Shell::begin_rooms() {
  context_.rooms =
      std::make_unique<JoinedRooms>(context_.cluster(),
                                    ChatRoom::Hooks{[this](const Telling& telling) { on_telling(telling); },
                                                    [this](const std::string& text) { warn(text); },
                                                    {},
                                                    [this](const ClusterError& error) { warn(with_advice(error)); }},
                                    "room chat ", true);
  if (context_.cluster().connection().client().welcomed())
    listen_for_invitations();
  else
    look_for_invitations_ = kLongAgo;  // as soon as there is a node
}

void Shell::listen_for_invitations() {
  constexpr Duration kLookAgain = 5s;
  look_for_invitations_ = kNever;
  const auto listening = context_.rooms->listen_for_invitations();
  if (listening) return;
  if (listening.error().kind == ErrorKind::interrupted) fail_with(listening.error());
  // Under a name that nobody in a room can have, nobody is invited.
  if (listening.error().kind != ErrorKind::misused) look_for_invitations_ = bus::steady_now() + kLookAgain;
}

Exit Shell::run_terminal() {
  editor_.emplace(
      "gavel> ", state_file("history"),
      LineEditor::Hooks{[this] { return wait_for_input(); },
                        [this](const std::string& before, const std::string& word) { return complete(before, word); }});
  if (::isatty(STDOUT_FILENO) != 0 && context_.output().for_people())
    context_.on_own_event = [this](const Row& fields) { echoes_.push_back({fields}); };
  begin();
  greet();
  Exit last = Exit::ok;
  for (;;) {
    const auto line = editor_->read();
    forget_interrupt();
    if (!line || is_exit(*line)) return last;
    if (line->find_first_not_of(" \t") == std::string::npos || line->front() == '#') continue;
    last = execute(*line);
    for (Echo& echo : echoes_)
      if (echo.expires == kNever) echo.expires = last == Exit::ok ? bus::steady_now() + 2s : kLongAgo;
    // After a failed login, for example, the next pasted line would bid as the previous user.
    if (interrupted() || last != Exit::ok) editor_->discard_pasted_lines();
    forget_interrupt();
  }
}

Exit Shell::run_pipe() {
  begin();
  context_.next_line = [this] { return read_piped(); };
  Exit last = Exit::ok;
  while (const auto line = read_piped()) {
    if (is_exit(*line)) return last;
    if (line->find_first_not_of(" \t") != std::string::npos && line->front() != '#') last = execute(*line);
    if (interrupted()) break;
  }
  return interrupted() ? Exit::interrupted : last;
}

std::optional<std::string> Shell::read_piped() {
  while (piped_.needs_input()) {
    if (!wait_for_input()) return std::nullopt;
    piped_.read_from(STDIN_FILENO);
  }
  return piped_.take();
}

bool Shell::wait_for_input() {
  for (;;) {
    if (interrupted()) return false;
    const bool ready = context_.cluster().connection().turn(context_.rooms->next_deadline(), STDIN_FILENO);
    try {
      need(context_.follower->catch_up());
      context_.rooms->tick();
      for (const Telling& notice : own_notices(context_)) on_telling(notice);
      const bool may_ask = context_.cluster().connection().client().welcomed();
      if (may_ask && bus::steady_now() >= look_for_invitations_) listen_for_invitations();
    } catch (const Failure& failure) {
      if (failure.code == Exit::interrupted) return false;
    }
    if (ready) return true;
  }
}

bool Shell::is_exit(const std::string& line) const {
  const auto words = split_words(line);
  return words && words->size() == 1 && (words->front() == "exit" || words->front() == "quit");
}

Exit Shell::execute(const std::string& line) {
  const auto words = split_words(line);
  if (!words) {
    std::cerr << "gavel: " << words.error().message << '\n';
    return Exit::usage;
  }
  try {
    return execute(*words);
  } catch (const Failure& failure) {
    report_failure(std::cerr, with_search_note(context_, failure), context_.settings.format);
    return failure.code;
  }
}

Exit Shell::execute(std::vector<std::string> words) {
  if (words.size() > 1 && words.front() == "gavel") words.erase(words.begin());  // as hints have it
  const Format format = context_.settings.format;
  const Exit parsed = parse(app_, expand_shortcuts(app_, std::move(words), context_.joined_auctions));
  if (parsed == Exit::ok && context_.action) {
    const auto restore = std::shared_ptr<void>(nullptr, [&](void*) { context_.settings.format = format; });
    run_action(app_, context_);
  }
  context_.settings.format = format;
  return parsed;
}

void Shell::add_own_commands(args::Command& app) {
  auto* id = app.keep<std::string>();
  auto* unwatch = app.add_subcommand("unwatch", "Stop following an auction");
  unwatch->add_option("AUCTION", *id, "The auction ID")->required();
  unwatch->callback(context_.deferred([this, id] {
    if (const auto auction = auction_meant(*id, context_.follower->auctions())) context_.follower->unfollow(*auction);
  }));
  auto* unchat = app.add_subcommand("unchat", "Leave a chat room");
  unchat->add_option("ROOM", *id, "lobby, an auction or sale ID, or @name")->required();
  unchat->callback(context_.deferred([this, id] {
    const auto names = context_.rooms->names();
    const std::string room = auction_meant(*id, {names.begin(), names.end()}).value_or(*id);
    if (need(context_.rooms->leave(room, context_.settings.timeout)))
      return context_.output().text("you have left " + room);
    fail_with(Exit::not_found, "you are not in '" + harmless(room.substr(0, directory::kMaxText)) + "'; " +
                                   (names.empty() ? "you are in no room" : "you are in " + joined(names)));
  }));
  add_help_command(app, context_);
  add_version_command(app, context_);
}

void Shell::greet() {
  const client::Client& client = context_.cluster().connection().client();
  std::string name = context_.settings.as;
  if (client.welcomed()) name = own_names(context_.cluster()).value_or(OwnNames{name, name}).name;
  context_.output().text("you are " + harmless(name) + " in cluster " + context_.settings.cluster +
                         (client.welcomed()
                              ? ", gateway " + harmless(client.gateway_name()) + " at " + client.gateway_endpoint()
                              : ", without a gateway"));
}

bool Shell::is_echo(const Telling& telling) {
  const Row& event = telling.row;
  const std::string kind = event.value("event", "");
  // A new auction is announced again when its leader is confirmed, and a room repeats the bids of its auction.
  if (kind == "auction" && std::exchange(last_auction_change_, telling.sentence) == telling.sentence) return true;
  if (kind == "chat" && event.value("kind", "") == "bid")
    return context_.follower->is_followed(event.value("room", ""));
  std::erase_if(echoes_, [](const Echo& echo) { return echo.expires < bus::steady_now(); });
  const auto found = std::ranges::find_if(echoes_, [&](const Echo& echo) {
    Row merged = event;
    merged.update(echo.fields);
    return merged == event;
  });
  if (found == echoes_.end()) return false;
  echoes_.erase(found);
  return true;
}

void Shell::on_telling(const Telling& telling) {
  learn(telling);
  if (context_.on_own_event && is_echo(telling)) return;
  // The close of an auction that is followed is told by the auction itself.
  const std::string kind = telling.row.value("event", "");
  if (kind == "auction" && telling.row.value("state", "") == "ended" &&
      context_.follower->is_followed(telling.row.value("id", "")))
    return;
  if (editor_ && context_.output().for_people())
    editor_->print_above(telling.sentence);
  else
    context_.output().line(telling.row, telling.sentence);
}

void Shell::warn(const std::string& text) {
  if (editor_ && ::isatty(STDERR_FILENO) != 0)
    editor_->print_above("gavel: " + text);
  else
    std::cerr << "gavel: " << text << '\n';
}

void Shell::learn(const Row& item) {
  const std::string id = item.value("id", "");
  const std::string state = item.value("state", "");
  ids_.insert(id);
  if (state == words_for(directory::ItemState::on_offer) || state == words_for(directory::ItemState::unsold))
    startable_.insert(id);
  else
    startable_.erase(id);
}

void Shell::learn(const Telling& telling) {
  const std::string kind = telling.row.value("event", "");
  if (kind == "standing" && telling.row.value("service", "") == chat::kLobby) look_for_invitations_ = kLongAgo;
  if (kind == "invited") rooms_.insert(telling.row.value("room", ""));
  if (kind == "item") learn(telling.row);
  if (kind == "auction") ids_.insert(telling.row.value("id", ""));
  if (kind != "node") return;
  const std::string name = telling.row.value("node", "");
  telling.row.value("member", true) ? void(nodes_.insert(name)) : void(nodes_.erase(name));
}

void add_shell_command(args::Command& app, Context& context) {
  app.add_subcommand("shell",
                     "Run commands interactively, with history, completion and live events\n\n"
                     "Examples:\n"
                     "  gavel shell --as ann\n"
                     "  gavel shell < commands.txt")
      ->callback(context.deferred([&context] {
        const Exit last = Shell(context.settings).run();
        if (last != Exit::ok) fail_with(last, "");
      }));
}

}  // namespace gavel::cli
