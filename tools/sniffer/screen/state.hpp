// The state of the sniffer's screen, and how messages and keys change it. It knows no terminal and no clock.
#pragma once

#include <deque>
#include <memory>
#include <optional>
#include <string>

#include "client/screen/input.hpp"
#include "tools/sniffer/diagnosis/diagnosis.hpp"
#include "tools/sniffer/rows/row_source.hpp"
#include "tools/sniffer/screen/message_list.hpp"
#include "tools/sniffer/screen/row_list.hpp"
#include "tools/sniffer/screen/trace.hpp"
#include "tools/sniffer/stories/stories.hpp"

namespace gavel::sniffer {

enum class Page : std::uint8_t {
  overview,
  requests,
  messages,
  nodes,
  groups,
  faults,
  fields,
  trace,
  election,
  logs,
  help
};

/// What scrolling needs to know about the page as it was last drawn.
struct Viewport {
  std::size_t rows = 1;
  std::size_t last_offset = 0;
};

/// What the user has chosen.
struct Choices {
  Page page = Page::overview;
  std::size_t offset = 0;    ///< The first visible line of a page of text.
  std::size_t selected = 0;  ///< While paused, the number of rows or messages below the selected one.
  std::string filter = {};
  std::optional<screen::Input> typed_filter = {};
  bool with_routine = false;
  std::vector<std::string> fields = {};  ///< Those of the opened row or message.
  std::size_t election = 0;              ///< 0 is the latest.
  std::size_t steps = 0;                 ///< The revealed steps of the election. 0 shows them all.
  GroupId logs = {};                     ///< The group whose logs are drawn.
  std::string notice = {};               ///< Shown until the next key.
  bool save = false;                     ///< Until the next key.
  bool quit = false;
};

class ScreenState {
 public:
  /// `names` outlives this.
  ScreenState(const Names& names, const std::string& filter);
  ScreenState(const ScreenState&) = delete;
  ScreenState& operator=(const ScreenState&) = delete;

  void take(const Seen& seen);
  void tick(WallTime now);
  void fell_behind() { diagnosis_.fell_behind(); }
  void on_gap(std::uint64_t messages, WallTime at);
  void on_neighbour(const std::string& description, WallTime at);
  void set_notice(std::string text) { choices_.notice = std::move(text); }
  /// No more messages will come.
  void end();
  void press(const screen::Key& key, Viewport viewport);
  /// Does a few milliseconds of the work that a key has started. Returns false if there was none.
  bool work();

  const Names& names() const { return names_; }
  const Choices& choices() const { return choices_; }
  const Diagnosis& diagnosis() const { return diagnosis_; }
  bool is_paused() const { return paused_.has_value(); }
  bool has_ended() const { return ended_; }
  bool shows_list() const { return choices_.page == list_page(); }
  const std::deque<SharedRow>& rows() const { return (paused_ ? *paused_ : live_).rows.matches(); }
  const std::deque<SharedSeen>& messages() const { return (paused_ ? *paused_ : live_).messages.matches(); }
  /// Only on the page of the trace.
  const RequestWay& way() const { return trace_->way(); }
  /// Null if the trace did not start from a row.
  const RequestRow* traced_row() const { return traced_row_.get(); }
  /// The latest is first.
  const std::deque<Story>& elections() const { return elections_; }
  /// Null if no group is known.
  const GroupState* logs_group() const;
  /// The latest gap in the sniffer's reception, or null.
  const RequestRow* last_gap() const { return gap_.get(); }
  /// Another cluster that has sent a beacon in the last seconds, or an empty text.
  std::string neighbour() const;

 private:
  struct Lists {
    RowList rows;
    MessageList messages;
  };

  /// Where Esc returns to.
  Page list_page() const { return filter_.is_for_messages() ? Page::messages : chosen_list_; }
  bool lists_messages() const { return list_page() == Page::messages; }
  std::size_t list_size() const { return lists_messages() ? messages().size() : rows().size(); }
  void choose_list(Page page);
  void command(char letter);
  void edit_filter(const screen::Key& key);
  void set_filter(const std::string& text);
  void apply_filter();
  void scroll(screen::Key::Code code, Viewport viewport);
  void open(Page page);
  void go_back();
  void resume();
  void open_selection();
  void open_row(const SharedRow& row);
  void open_fields(std::vector<std::string> fields);
  /// These two return false if the messages or the election are no longer kept.
  bool open_trace(const TraceStart& start);
  bool open_election(const RequestRow& row);
  void select_last_failover();
  void follow();
  void follow_message();
  void keep_election();
  void reveal_step();
  /// The group and the client of the selected row or message.
  std::pair<GroupId, ClientId> selection() const;
  void follow_client();
  void open_logs();
  void move_sideways(bool to_right);

  const Names& names_;
  Choices choices_;
  Page chosen_list_ = Page::overview;
  Diagnosis diagnosis_;
  Filter filter_;
  Lists live_;
  std::optional<Lists> paused_;
  RowSource row_source_;
  SharedRow traced_row_;
  std::unique_ptr<Trace> trace_;
  std::unique_ptr<StoryFinder> election_finder_;
  std::deque<Story> elections_;
  /// From `e` until the next key, because a user may press it before the election has ended.
  bool follows_failover_ = false;
  bool ended_ = false;
  std::uint64_t last_message_ = 0;
  SharedRow gap_;
  std::uint64_t missed_in_gap_ = 0;
  std::string neighbour_;
  WallTime neighbour_at_;
};

}  // namespace gavel::sniffer
