// The interactive shell: the program's commands, a line each, while what happens in the auctions that one takes part in
// and is said in the rooms that one is in shows above the prompt. From a pipe it reads the same lines and prints the
// same events, without a prompt.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/cli/commands.hpp"
#include "client/cli/terminal/line_editor.hpp"
#include "client/cli/terminal/piped_line.hpp"

namespace gavel::cli {

class Shell {
 public:
  explicit Shell(const Settings& settings);
  /// Until `exit` or the end of the input. The exit code of the last command.
  Exit run();

 private:
  Exit run_terminal();
  Exit run_pipe();
  /// Nothing at the end of the input, or when it is interrupted.
  std::optional<std::string> read_piped();
  void begin();
  ClusterResult<void> learn_names();
  Exit execute(const std::string& line);
  Exit execute(std::vector<std::string> words);
  bool is_exit(const std::string& line) const;
  void greet();
  void on_telling(const Telling& telling);
  bool is_echo(const Telling& telling);
  void learn(const Telling& telling);
  void learn(const Row& item);
  void warn(const std::string& text);
  void begin_rooms();
  void listen_for_invitations();
  bool wait_for_input();
  void add_own_commands(args::Command& app);
  std::vector<std::string> complete(const std::string& before, const std::string& word);

  Context context_;
  args::Command app_;
  /// Ids of items and auctions, and names of nodes, for completion.
  std::set<std::string> ids_;
  /// Items that can be put up for auction now.
  std::set<std::string> startable_;
  std::set<std::string> nodes_;
  /// Private rooms that were heard of.
  std::set<std::string> rooms_;
  /// When to look for invitations (again).
  TimePoint look_for_invitations_ = kNever;
  std::optional<LineEditor> editor_;
  PipedLines piped_;
  /// An event that a command has already reported.
  struct Echo {
    Row fields;
    TimePoint expires = kNever;  ///< Set when the command ends, because the event may never come.
  };
  std::vector<Echo> echoes_;
  std::string last_auction_change_;
};

/// Splits a line at spaces; "..." and '...' keep theirs. An apostrophe within a word is text in the message
/// of `room say`, and wherever it would leave a quote open. Error: a quote that is not closed.
Result<std::vector<std::string>> split_words(const std::string& line);
/// The commands that need no noun in the shell, each with its full name.
const std::map<std::string, args::Words>& short_commands();
/// Replaces a short command by its full name.
args::Words with_noun(args::Words words);
/// Does that, and inserts the joined auction into `bid 25`, `like`, `history` and `leave`. Throws Failure{usage}
/// if the line needs an auction and `auctions` does not contain exactly one.
std::vector<std::string> expand_shortcuts(const args::Command& app, std::vector<std::string> words,
                                          const std::set<std::string>& auctions);
/// What may follow these words, if the last one is an option that takes certain words only.
std::vector<std::string> words_after_option(const args::Command& app, const std::vector<std::string>& words);

/// What a command has of commands of its own: after "shop cart" add, clear, remove, save and show.
std::vector<std::string> commands_under(const args::Command& app, const std::vector<std::string>& words);

}  // namespace gavel::cli
