#include "client/cli/terminal/line_editor.hpp"

#include <histedit.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <cwchar>
#include <deque>
#include <iostream>
#include <sstream>
#include <utility>

#include "client/cli/terminal/paste_mode.hpp"
#include "client/print/output.hpp"
#include "client/remote/connection.hpp"
#include "client/screen/keyboard.hpp"

namespace gavel::cli {

class LineEditor::Impl {
 public:
  Impl(std::string prompt, std::string history_file, Hooks hooks)
      : prompt_(std::move(prompt)),
        history_file_(std::move(history_file)),
        hooks_(std::move(hooks)),
        editor_(el_init("gavel", stdin, stdout, stderr)),
        history_(history_init()) {
    constexpr int kRemembered = 1000;
    HistEvent event{};
    history(history_, &event, H_SETSIZE, kRemembered);
    history(history_, &event, H_SETUNIQUE, 1);
    if (!history_file_.empty()) history(history_, &event, H_LOAD, history_file_.c_str());
    el_set(editor_, EL_CLIENTDATA, this);
    el_set(editor_, EL_PROMPT, &Impl::prompt);
    el_set(editor_, EL_EDITOR, "emacs");
    el_set(editor_, EL_SIGNAL, 0);
    el_set(editor_, EL_HIST, ::history, history_);  // variadic: it would take any function of that name
    el_set(editor_, EL_GETCFN, &Impl::next_key);
    el_wset(editor_, EL_ADDFN, L"gavel-complete", L"complete the word", &Impl::complete);  // el_set leaks its copies
    el_set(editor_, EL_BIND, "^I", "gavel-complete", nullptr);
    el_set(editor_, EL_BIND, "^R", "em-inc-search-prev", nullptr);
    // By default, Alt or Esc with a digit starts a repeat count, which swallows the rest of an amount.
    for (char digit = '0'; digit <= '9'; ++digit)
      el_set(editor_, EL_BIND, (std::string("\\e") + digit).c_str(), "ed-insert", nullptr);
    for (const char* keys : {"\\e[1;5D", "\\e[1;3D"}) el_set(editor_, EL_BIND, keys, "ed-prev-word", nullptr);
    for (const char* keys : {"\\e[1;5C", "\\e[1;3C"}) el_set(editor_, EL_BIND, keys, "em-next-word", nullptr);
    // By default, Insert, Page Up, Page Down and the function keys type a tilde. This command only beeps.
    for (const int key : {2, 5, 6, 11, 12, 13, 14, 15, 17, 18, 19, 20, 21, 23, 24})
      el_set(editor_, EL_BIND, ("\\e[" + std::to_string(key) + "~").c_str(), "ed-unassigned", nullptr);
    el_source(editor_, nullptr);
    // This comes last, because a choice of key map in ~/.editrc resets all bindings.
    el_wset(editor_, EL_ADDFN, L"gavel-paste", L"insert pasted text", &Impl::insert_paste);
    el_set(editor_, EL_BIND, "\\e[200~", "gavel-paste", nullptr);
  }
  ~Impl() {
    HistEvent event{};
    if (!history_file_.empty()) history(history_, &event, H_SAVE, history_file_.c_str());
    history_end(history_);
    el_end(editor_);
  }
  Impl(const Impl&) = delete;
  Impl& operator=(const Impl&) = delete;

  std::optional<std::string> read() {
    if (entered_.empty()) {
      const auto text = edit();
      if (!text) return {};
      std::istringstream lines(*text);
      for (std::string line; std::getline(lines, line);)
        if (!line.empty()) entered_.push_back(line);
      if (entered_.empty()) return std::string();
      entered_rows_ = rows_before_end_of(*text) + 1;
    }
    std::string line = std::move(entered_.front());
    entered_.pop_front();
    HistEvent event{};
    if (line.find_first_not_of(' ') != std::string::npos) history(history_, &event, H_ENTER, line.c_str());
    return line;
  }

  void discard_pasted_lines() {
    if (!entered_.empty()) std::cerr << "gavel: the remaining pasted lines were not run\n";
    entered_.clear();
  }

  void print_above(const std::string& text) {
    if (!editing_) {
      std::cout << text << std::endl;
      return;
    }
    // To the first row of the line being typed, away with it, the text, and the line anew below.
    const LineInfo* line = el_line(editor_);
    const std::size_t rows_up =
        rows_before_end_of({line->buffer, static_cast<std::size_t>(line->cursor - line->buffer)});
    std::string out = "\r";
    if (rows_up > 0) out += "\x1b[" + std::to_string(rows_up) + "A";
    out += "\x1b[J";
    for (const char c : text) out += c == '\n' ? std::string("\r\n") : std::string(1, c);
    out += "\r\n";
    std::cout << out << std::flush;
    el_set(editor_, EL_REFRESH);
  }

  void take_back() {
    if (entered_rows_ > 0) std::cout << "\x1b[" << std::exchange(entered_rows_, 0) << "A\r\x1b[J" << std::flush;
  }

 private:
  static constexpr std::wstring_view kPasteStart = L"\x1b[200~";
  static constexpr std::wstring_view kPasteEnd = L"\x1b[201~";
  static constexpr std::size_t kLongestPaste = 65536;

  /// Returns the text before Enter. Paste mode is on only meanwhile, because a command may prompt for a password.
  std::optional<std::string> edit() {
    given_up_ = false;
    editing_ = true;
    int count = 0;
    el_set(editor_, EL_PREP_TERM, 1);  // by itself it shows the prompt first, and a Ctrl-D in between is lost
    int edits = 0;
    el_get(editor_, EL_EDITMODE, &edits);
    std::optional<PasteMode> paste_mode;
    if (edits != 0 && ::isatty(STDOUT_FILENO) != 0 && screen::understands_escapes()) paste_mode.emplace();
    const char* typed = el_gets(editor_, &count);
    editing_ = false;
    if (given_up_) {
      el_reset(editor_);
      std::cout << (interrupted() ? "^C" : "") << std::endl;
      return std::string();
    }
    if (typed == nullptr || count <= 0) return {};
    std::string text(typed, static_cast<std::size_t>(count));
    if (text.ends_with('\n')) text.pop_back();
    if (text.ends_with('\r')) text.pop_back();
    return text;
  }

  /// Of the screen, from the prompt on.
  std::size_t rows_before_end_of(const std::string& typed) const {
    std::size_t rows = 0;
    std::istringstream lines(prompt_ + typed + '\n');
    for (std::string line; std::getline(lines, line);) rows += width_of(line) / columns() + 1;
    return rows - 1;
  }

  static Impl& of(EditLine* editor) {
    void* self = nullptr;
    el_get(editor, EL_CLIENTDATA, &self);
    return *static_cast<Impl*>(self);
  }
  static char* prompt(EditLine* editor) { return of(editor).prompt_.data(); }

  static std::size_t columns() {
    winsize size{};
    constexpr std::size_t kUsual = 80;
    return ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col : kUsual;
  }

  /// libedit's way to read: one character, of as many bytes as it has. 1: read; 0: end; -1: error.
  static int next_key(EditLine* editor, wchar_t* out) {
    Impl& self = of(editor);
    if (!self.read_character(*out)) return 0;
    // After Ctrl-Z and fg, the line is out of sight. The first key shows it again, and must not run it.
    while (PasteMode::take_resumed()) {
      el_set(editor, EL_REFRESH);
      if ((*out == L'\r' || *out == L'\n') && !self.read_character(*out)) return 0;
    }
    // The paste is read here, because a search in the history bypasses key bindings and would run the pasted lines.
    if (self.last_keys_.size() == kPasteStart.size()) self.last_keys_.erase(0, 1);
    self.last_keys_ += *out;
    return self.last_keys_ != kPasteStart || self.read_paste() ? 1 : 0;
  }

  bool read_character(wchar_t& out) {
    std::mbstate_t state{};
    for (;;) {
      if (!hooks_.wait_for_key()) {
        given_up_ = true;
        return false;
      }
      char byte = 0;
      if (::read(STDIN_FILENO, &byte, 1) <= 0) return false;
      const std::size_t result = std::mbrtowc(&out, &byte, 1, &state);
      if (result == static_cast<std::size_t>(-2)) continue;
      if (result == static_cast<std::size_t>(-1)) out = L'?';
      return true;
    }
  }

  /// Keeps one character more than kLongestPaste, which shows that the paste was too long.
  bool read_paste() {
    pasted_.clear();
    while (!pasted_.ends_with(kPasteEnd)) {
      wchar_t character = 0;
      if (!read_character(character)) return false;
      if (pasted_.size() > kLongestPaste + kPasteEnd.size()) pasted_.erase(kLongestPaste, 1);
      pasted_ += character;
    }
    pasted_.resize(pasted_.size() - kPasteEnd.size());
    return true;
  }

  static unsigned char insert_paste(EditLine* editor, int /*key*/) {
    Impl& self = of(editor);
    if (self.pasted_.size() > kLongestPaste) {
      self.print_above("gavel: ignored the pasted text, because it is too long; pipe it into the command instead");
      return CC_REFRESH;
    }
    std::wstring text;
    for (const wchar_t character : self.pasted_) {
      if (character != L'\r' && character != L'\n')
        text += character == L'\t' ? L' ' : character < L' ' ? L'?' : character;
      else if (!text.ends_with(L'\n'))
        text += L'\n';
    }
    el_winsertstr(editor, text.c_str());
    return CC_REFRESH;
  }

  static unsigned char complete(EditLine* editor, int /*key*/) {
    Impl& self = of(editor);
    const LineInfo* line = el_line(editor);
    std::string text(line->buffer, static_cast<std::size_t>(line->cursor - line->buffer));
    text.erase(0, text.rfind('\n') + 1);
    const auto space = text.find_last_of(' ');
    const std::string before = space == std::string::npos ? "" : text.substr(0, space + 1);
    const std::string word = text.substr(before.size());
    const auto found = self.hooks_.complete(before, word);
    if (found.empty()) return CC_REFRESH_BEEP;
    std::string common = found.front();
    for (const std::string& one : found) {
      std::size_t same = 0;
      while (same < common.size() && same < one.size() && common[same] == one[same]) ++same;
      common.resize(same);
    }
    std::string more = common.substr(word.size());
    if (found.size() == 1 && !common.ends_with('/')) more += " ";
    if (!more.empty()) {
      el_insertstr(editor, more.c_str());
      return CC_REFRESH;
    }
    self.print_above(joined(found, "  "));
    return CC_REFRESH;
  }

  std::string prompt_;
  std::string history_file_;
  Hooks hooks_;
  EditLine* editor_;
  History* history_;
  std::wstring last_keys_;
  std::wstring pasted_;
  std::deque<std::string> entered_;  ///< The lines that read() has yet to return.
  std::size_t entered_rows_ = 0;     ///< The rows that take_back() erases.
  bool editing_ = false;
  bool given_up_ = false;
};

LineEditor::LineEditor(std::string prompt, std::string history_file, Hooks hooks)
    : impl_(std::make_unique<Impl>(std::move(prompt), std::move(history_file), std::move(hooks))) {}
LineEditor::~LineEditor() = default;
std::optional<std::string> LineEditor::read() { return impl_->read(); }
void LineEditor::print_above(const std::string& text) { impl_->print_above(text); }

void LineEditor::discard_pasted_lines() { impl_->discard_pasted_lines(); }
void LineEditor::take_back() { impl_->take_back(); }

}  // namespace gavel::cli
