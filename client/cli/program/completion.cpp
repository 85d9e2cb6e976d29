// completion: a script that completes what is typed after `gavel`.
#include "client/cli/commands.hpp"

namespace gavel::cli {
namespace {

/// A pattern of `case` for these verbs of a noun.
std::string verbs_of(const std::string& noun, std::vector<std::string> verbs) {
  for (std::string& verb : verbs) verb.insert(0, '"' + noun + ' ').push_back('"');
  return joined(verbs, "|");
}

std::vector<std::string> options_of(const args::Command& app) {
  std::vector<std::string> names;
  for (const args::Option* option : app.get_options())
    for (const std::string& name : option->get_lnames()) names.push_back("--" + name);
  return names;
}

/// "-o|--output": as a pattern of `case`.
std::string pattern_of(const args::Option& option) {
  std::vector<std::string> names;
  for (const std::string& name : option.get_snames()) names.push_back("-" + name);
  for (const std::string& name : option.get_lnames()) names.push_back("--" + name);
  return joined(names, "|");
}

/// For each option of which the words are known that it takes: a branch that sets `values`.
std::string cases_of_values(const args::Command& app) {
  std::string cases;
  for (const args::Option* option : app.get_options())
    if (const auto words = choices_of(*option); !words.empty() && !option->get_positional())
      cases += "        " + pattern_of(*option) + ") values=\"" + joined(words, " ") + "\" ;;\n";
  return cases;
}

/// The program's options that are followed by a value, which is no command.
std::string options_with_value(const args::Command& app) {
  std::vector<std::string> patterns;
  for (const args::Option* option : app.get_options())
    if (option->takes_value()) patterns.push_back(pattern_of(*option));
  return joined(patterns, "|");
}

/// What a command takes, by its whole name: "shop cart add".
struct Known {
  std::string commands;  ///< all names with a blank in them, as a pattern of `case`
  std::string words;     ///< branches that set `words`: options, and the commands under it
  std::string values;    ///< branches that set `values`, by the option before
};

void learn(const args::Command& command, const std::string& name, Known& out) {
  if (name.find(' ') != std::string::npos) out.commands += (out.commands.empty() ? "\"" : "|\"") + name + "\"";
  if (const auto known = cases_of_values(command); !known.empty())
    out.values += "    \"" + name + "\")\n      case $before in\n" + known + "      esac ;;\n";
  auto words = options_of(command);
  for (const args::Option* option : command.get_options())
    if (option->get_positional())
      for (const std::string& word : choices_of(*option)) words.push_back(word);
  for (const args::Command* one : command.subcommands()) {
    words.push_back(one->get_name());
    learn(*one, name + " " + one->get_name(), out);
  }
  out.words += "    \"" + name + "\") words=\"" + joined(words, " ") + "\" ;;\n";
}

/// The groups that every cluster has, or may have.
std::string standing_groups(bool with_databases) {
  std::string names = "directory";
  for (const auto& service : kStandingServices)
    if (with_databases || !is_database(service.name)) names += " " + std::string(service.name);
  return names;
}

/// Sales, their lots once there is a slash, and files where a command about sales takes one.
constexpr const char* kWordsOfSales = R"bash(  case $whole in
    "sale pay"|"sale paid")
      for i in $(gavel --timeout 1 sale list -o jsonl 2>/dev/null | cut -d'"' -f4); do
        [[ $i == "$word"* || $word == "$i"* ]] && words+=" $(gavel --timeout 1 sale invoices "$i" -o jsonl 2>/dev/null | cut -d'"' -f4)"
      done ;;
    "ledger show"|"ledger balance"|"ledger offset"|"ledger reverse"|"ledger credit"|"ledger payout"|"ledger pdf"|"ledger send"|"ledger remind")
      words+=" $(gavel --timeout 1 ledger list -o jsonl 2>/dev/null | cut -d'"' -f4)" ;;
    "ledger accounts") words+=" $(gavel --timeout 1 ledger accounts -o jsonl 2>/dev/null | cut -d'"' -f4 | tr ' ' -)" ;;
    "ledger card "*) words+=" $(gavel --timeout 1 ledger card list -o jsonl 2>/dev/null | cut -d'"' -f4) $(gavel --timeout 1 ledger list -o jsonl 2>/dev/null | cut -d'"' -f4)" ;;
    "ledger bank book"|"ledger bank dismiss"|"ledger bank advance") words+=" $(gavel --timeout 1 ledger bank lines -o jsonl 2>/dev/null | cut -d, -f1 | cut -d: -f2)" ;;
    "ledger bank reopen") words+=" $(gavel --timeout 1 ledger bank lines --closed -o jsonl 2>/dev/null | cut -d, -f1 | cut -d: -f2)" ;;
    "ledger bank forget") words+=" $(gavel --timeout 1 ledger bank layouts -o jsonl 2>/dev/null | cut -d, -f1 | cut -d: -f2)" ;;
    "ledger report") words+=" takings tax open-items consignors" ;;
    "ledger house"|"ledger close"|"ledger bank"*|"ledger tax"*|"ledger journal"|"lot receipt"|"lot receipt verify") ;;
    "ledger "*|"sale "*|"lot "*|bid|watch|"auction show"|"auction history"|"auction result"|"load bids"|"cluster members"|"cluster verify"|"cluster backup"|"cluster transfer-leader"|"cluster ring")
      if [[ $word == */* ]]; then
        words+=" $(gavel --timeout 1 lot list "${word%%/*}" -o jsonl 2>/dev/null | sed -n 's|^{"sale":"\([^"]*\)","lot":"\([^"]*\)".*|\1/\2|p')"
      elif [[ $command != sale && $command != lot || $before == "${whole##* }" ]]; then
        local slash=; case $whole in "lot list") ;; "lot "*|bid|"auction history") slash=/ ;; esac
        values=$(gavel --timeout 1 sale list -o jsonl 2>/dev/null | sed -n 's|^{"sale":"\([^"]*\)".*|\1'$slash'|p')
        [[ -n $slash && -n $(compgen -W "$values" -- "$word") ]] && compopt -o nospace 2>/dev/null
        words+=" $values"
      fi ;;
  esac
  case $command in sale|lot|ledger|serve|cluster) compopt -o default 2>/dev/null ;; esac
)bash";

/// Commands and options from their declarations; ids of items and auctions from the cluster, if one answers quickly.
std::string bash_completion(args::Command& app) {
  Known known;
  std::vector<std::string> first_words = options_of(app);
  for (const args::Command* command : app.subcommands()) {
    learn(*command, command->get_name(), known);
    first_words.push_back(command->get_name());
  }
  const std::string of_groups = verbs_of("cluster", {"members", "verify", "transfer-leader", "ring"});
  return "# bash completion for gavel: source <(gavel completion bash)\n"
         "_gavel() {\n"
         "  local word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD-1]}\n"
         "  local command= whole= words= values= i\n"
         "  if [[ $word == = ]]; then word=; elif [[ $before == = ]]; then before=${COMP_WORDS[COMP_CWORD-2]}; fi\n"
         "  for ((i = 1; i < COMP_CWORD; i++)); do\n"
         "    case ${COMP_WORDS[i]} in\n"
         "      " +
         options_with_value(app) +
         ") if [[ ${COMP_WORDS[i+1]} == = ]]; then ((i += 2)); else ((i++)); fi ;;\n"
         "      -*) ;;\n"
         "      *) if [[ -z $command ]]; then command=${COMP_WORDS[i]} whole=$command; continue; fi\n"
         "         case \"$whole ${COMP_WORDS[i]}\" in " +
         known.commands +
         ") whole+=\" ${COMP_WORDS[i]}\" ;; *) break ;; esac ;;\n"
         "    esac\n"
         "  done\n"
         "  case $before in\n"
         "        --key) COMPREPLY=($(compgen -f -- \"$word\")); return ;;\n" +
         cases_of_values(app) +
         "  esac\n"
         "  case $whole in\n" +
         known.values +
         "  esac\n"
         "  if [[ -n $values ]]; then COMPREPLY=($(compgen -W \"$values\" -- \"$word\")); return; fi\n"
         "  case $whole in\n"
         "    '') words=\"" +
         joined(first_words, " ") + "\" ;;\n" + known.words +
         "  esac\n"
         "  case $whole in\n"
         "    \"auction start\") words+=\" $(gavel --timeout 1 auction item list -o jsonl 2>/dev/null | grep -E "
         "'\"state\":\"(on offer|unsold)\"' | sed -n 's/^{\"id\":\"\\([^\"]*\\)\".*/\\1/p')\" ;;\n"
         "    bid|watch|" +
         verbs_of("auction", {"join", "leave", "show", "history", "result", "like", "likes"}) + "|" +
         verbs_of("cluster", {"replicas", "backup"}) + "|" + verbs_of("load", {"bids", "likes"}) + "|" + of_groups +
         ")\n"
         "      words+=\" $(gavel --timeout 1 auction list -o jsonl 2>/dev/null | sed -n "
         "'s/^{\"id\":\"\\([^\"]*\\)\".*/\\1/p')\" ;;\n"
         "    \"room list\") ;;\n"
         "    \"room \"*|\"load chat\")\n"
         "      words+=\" $(gavel --timeout 1 room list -o jsonl 2>/dev/null | sed -n "
         "'s/^{\"room\":\"\\([^\"]*\\)\".*/\\1/p')\" ;;\n"
         "  esac\n"
         "  case $whole in\n    " +
         of_groups + ") words+=\" " + standing_groups(true) +
         "\" ;;\n"
         "    \"cluster backup\") words+=\" " +
         standing_groups(false) +
         "\" ;;\n"
         "    \"cluster log-level\") words+=\" all trace debug info warn error\" ;;\n"
         "  esac\n"
         "  case $whole in\n    " +
         verbs_of("cluster",
                  {"move-payment", "drain", "undrain", "remove", "clients", "transfer-leader", "log-level"}) +
         ")\n"
         "      words+=\" $(gavel --timeout 1 cluster nodes -o jsonl 2>/dev/null | sed -n "
         "'s/^{\"node\":\"\\([^\"]*\\)\".*/\\1/p')\" ;;\n"
         "  esac\n" +
         kWordsOfSales +
         "  COMPREPLY=($(compgen -W \"$words\" -- \"$word\"))\n"
         "}\n"
         "complete -F _gavel gavel\n";
}

/// Other shells ask that script, so that all complete the same. It gets the words so far, and prints what may come.
constexpr std::string_view kAskBash =
    R"sh(bash -c 'source <(gavel completion bash); COMP_WORDS=("$@") COMP_CWORD=$(($# - 1)); _gavel; printf "%s\n" "${COMPREPLY[@]}"' -)sh";

std::string zsh_completion() {
  return "#compdef gavel\n"
         "# zsh completion for gavel: source <(gavel completion zsh)\n"
         "_gavel() {\n"
         "  local -a found=($(" +
         std::string(kAskBash) + R"zsh( "${(@)words[1,CURRENT]}"))
  compadd -S '' -- ${(M)found:#*/}
  compadd -- ${found:#*/}
  (( $#found )) || _files
}
if [[ $funcstack[1] == _gavel ]]; then _gavel; else compdef _gavel gavel; fi
)zsh";
}

std::string fish_completion() {
  return "# fish completion for gavel: gavel completion fish | source\n"
         "function __gavel\n"
         "  set -l word (commandline -ct)\n"
         "  " +
         std::string(kAskBash) + R"fish( (commandline -opc) "$word" | string match -r '.+'
  or __fish_complete_path "$word"
end
complete -c gavel -f -a '(__gavel)'
)fish";
}

}  // namespace

void add_completion_command(args::Command& app, Context& context) {
  auto* command = app.add_subcommand("completion",
                                     "Print a completion script for bash, zsh or fish\n\n"
                                     "Examples:\n"
                                     "  source <(gavel completion bash)\n"
                                     "  source <(gavel completion zsh)\n"
                                     "  gavel completion fish | source");
  auto* shell = app.keep<std::string>();
  command->add_option("SHELL", *shell, "bash, zsh or fish")
      ->required()
      ->check(args::IsMember({"bash", "zsh", "fish"}).description(""));
  command->callback(context.deferred([&app, shell] {
    std::cout << (*shell == "zsh" ? zsh_completion() : *shell == "fish" ? fish_completion() : bash_completion(app));
  }));
}

}  // namespace gavel::cli
