#include "tools/sniffer/screen/screen_view.hpp"

#include "client/screen/terminal.hpp"
#include "common/bus/clock.hpp"
#include "tools/sniffer/screen/drawing.hpp"
#include "tools/sniffer/screen/recent_captures.hpp"

namespace gavel::sniffer {
namespace {

constexpr Duration kRedrawEvery = 200ms;
constexpr Duration kLongestWork = 10ms;

class ScreenView final : public View {
 public:
  ScreenView(const Names& names, std::string cluster, std::string source, const std::string& filter, bool colour)
      : state_(names, filter),
        cluster_(std::move(cluster)),
        source_(std::move(source)),
        terminal_(std::make_unique<screen::Terminal>(colour)) {
    state_.set_notice(screen::opening_note());
  }

  void show(const Seen& seen) override {
    state_.take(seen);
    if (bus::steady_now() >= read_keys_at_) interact(0us);
  }
  void tick(WallTime now) override {
    state_.tick(now);
    if (bus::steady_now() >= read_keys_at_) interact(0us);
  }
  void captured(const Capture& capture) override {
    captures_.add(capture);
    if (capture.channel == Channel::names && capture.topic == kNeighbourTopic)
      state_.on_neighbour(capture.payload, capture.at);
  }
  void missed(std::uint64_t messages, WallTime at) override { state_.on_gap(messages, at); }
  void fell_behind() override { state_.fell_behind(); }
  bool done() const override { return !terminal_; }
  void end() override {
    state_.end();
    while (terminal_) interact(kReadKeysEvery);
  }

 private:
  void interact(Duration wait) {
    if (!terminal_) return;
    for (auto key = terminal_->read_key(wait); key; key = terminal_->read_key(0us)) {
      const Page before = state_.choices().page;
      state_.press(*key, viewport_);
      if (state_.choices().quit) return terminal_.reset();
      if (state_.is_paused() != paused_captures_.has_value())
        paused_captures_ = state_.is_paused() ? std::optional(captures_) : std::nullopt;
      if (state_.choices().save) save();
      redraw_at_ = kLongAgo;
      if (state_.choices().page != before) break;  // The next key needs the new page's viewport.
    }
    const TimePoint started = bus::steady_now();
    for (bool busy = true; busy && bus::steady_now() - started < kLongestWork;) busy = state_.work();
    if (started >= redraw_at_) {
      const Drawing drawing = draw_screen(state_, source_, terminal_->size());
      terminal_->draw(drawing.frame);
      viewport_ = drawing.viewport;
      redraw_at_ = bus::steady_now() + kRedrawEvery;
    }
    read_keys_at_ = bus::steady_now() + kReadKeysEvery / 2;
  }

  void save() {
    const auto saved = (paused_captures_ ? *paused_captures_ : captures_).save(cluster_, "");
    state_.set_notice(saved ? *saved : "Nothing was saved: " + saved.error().message);
  }

  ScreenState state_;
  RecentCaptures captures_;
  std::optional<RecentCaptures> paused_captures_;
  const std::string cluster_;
  const std::string source_;
  std::unique_ptr<screen::Terminal> terminal_;
  Viewport viewport_;
  TimePoint read_keys_at_ = kLongAgo;
  TimePoint redraw_at_ = kLongAgo;
};

}  // namespace

std::unique_ptr<View> make_screen(const Names& names, std::string cluster, std::string source,
                                  const std::string& filter, bool colour) {
  return std::make_unique<ScreenView>(names, std::move(cluster), std::move(source), filter, colour);
}

}  // namespace gavel::sniffer
