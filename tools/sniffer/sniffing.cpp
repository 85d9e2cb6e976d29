#include "tools/sniffer/sniffing.hpp"

#include <algorithm>
#include <exception>
#include <utility>

#include "client/print/output.hpp"
#include "common/wire/envelope.hpp"
#include "tools/sniffer/capture/header.hpp"
#include "tools/sniffer/message/shown.hpp"

namespace gavel::sniffer {
namespace {

constexpr Duration kSayLossesEvery = 1s;
/// From a first beacon until something can have come of what that node publishes.
constexpr Duration kKeepsPromise = 3s;
/// Of a recording's time.
constexpr Duration kPaceEvery = 10ms;
constexpr BytesView kMe = "gavel-sniff: ";

/// As the decoder has it, which numbers what is not. Most frames have a header that says so, and never come here.
bool is_foreign(BytesView frame, const std::string& cluster) {
  const auto opened = wire::open(frame, cluster);
  return !opened && opened.error().kind != wire::RefusalKind::malformed;
}

void not_for_us(Seen& seen, const std::exception& error) {
  seen.body.emplace<std::monostate>();
  seen.fault = "internal error in gavel-sniff: " + std::string(error.what());
}

}  // namespace

Sniffing::Sniffing(SniffingOptions options, std::unique_ptr<Selection> filter, std::ostream& messages)
    : options_(std::move(options)),
      filter_(std::move(filter)),
      messages_(messages),
      decoder_(options_.cluster),
      watch_(names_) {}

Result<void> Sniffing::take(const Capture& capture) {
  const auto header = capture.channel == Channel::names ? std::nullopt : peek(capture.payload);
  const auto before = seen_;
  if (capture.channel == Channel::names) {
    learn(capture);
  } else {
    if (header && header->cluster == options_.cluster) notice(capture, *header);
    if (const auto end = ends_at(); end && capture.at >= *end) over_ = true;
    if (over_) return {};
    count(capture, header);
  }
  if (auto written = record(capture, header, before); !written) return written;
  if (view_) view_->captured(capture);
  if (view_ || options_.watches) look(capture);
  return {};
}

/// The cluster is there when a node of it publishes. Beacons only promise that.
void Sniffing::notice(const Capture& capture, const Header& header) {
  if (capture.channel == Channel::published && !began_) began_ = capture.at;
  if (header.kind == wire::Beacon::kKind && !promised_) promised_ = capture.at;
}

Result<void> Sniffing::record(const Capture& capture, const std::optional<Header>& header, std::uint64_t before) {
  if (!recording_) return {};
  if (auto written = recording_->take(capture, header, before, seen_); !written) return written;
  if (!view_ && options_.most > 0 && recording_->written() >= options_.most) over_ = true;
  return {};
}

/// What a recorder, or the part that hears the bus, has to say.
void Sniffing::learn(const Capture& names) {
  if (names.topic.empty()) names_.learn_encoded(names.payload);
  if (names.topic == kVotersTopic) names_.learn_encoded_voters(names.payload, names.at);
  if (names.topic == kBehindTopic && view_) view_->fell_behind();
  if (names.topic != kLeftOutTopic) return;
  const auto left_out = wire::decode<LeftOut>(names.payload);
  if (!left_out) return;
  decoder_.go_on_after(left_out->before);
  for (const auto& life : left_out->lives) {
    losses_.left_out(life.node, life.incarnation, life.frames);
    left_out_ += life.frames;
  }
}

void Sniffing::count(const Capture& capture, const std::optional<Header>& header) {
  if (header ? header->cluster != options_.cluster : is_foreign(capture.payload, options_.cluster)) {
    ++foreign_;
    return;
  }
  ++seen_;
  if (!header || capture.channel != Channel::published) return;
  const auto missed = losses_.arrived(header->from, header->incarnation, header->published);
  if (missed == 0) return;
  unsaid_[header->from] += missed;
  watch_.missed(header->from);
  if (!view_) return;
  view_->fell_behind();
  view_->missed(missed, capture.at);
}

/// What this program itself, or another one like it, asks of the directory.
bool Sniffing::is_of_a_sniffer(const Seen& seen) const {
  return names_.is_sniffer(seen.client) ||
         (seen.kind == wire::Probe::kKind && names_.is_sniffer(ClientId{seen.from.value}));
}

void Sniffing::look(const Capture& capture) {
  auto seen = decoder_.decode(capture);
  if (!seen || is_of_a_sniffer(*seen)) return;
  if (const auto* tapped = seen->as<wire::TappedLabel>()) names_.learn_label(tapped->client, tapped->label);
  if (options_.watches) watch(*seen);
  if (!seen->fault.empty()) ++not_understood_;
  if (!view_) return;
  open_calls_.pair(*seen);
  if (options_.filters && options_.quiet && is_routine(*seen)) return;
  if (options_.filters && !wants(*seen)) return;
  show(*seen);
  ++shown_;
  if (view_->done() || (options_.most > 0 && shown_ >= options_.most)) over_ = true;
}

/// One message that this program itself is not up to is no reason to hear no other: it is as good as damaged.
void Sniffing::watch(Seen& seen) {
  try {
    say(watch_.look(seen));
  } catch (const std::exception& error) {
    not_for_us(seen, error);
  }
}

void Sniffing::show(Seen& seen) {
  try {
    view_->show(seen);
  } catch (const std::exception& error) {
    if (seen.fault.empty()) ++not_understood_;
    not_for_us(seen, error);
    try {
      view_->show(seen);
    } catch (const std::exception&) {  // not even as that: it was counted
    }
  }
}

void Sniffing::tick(WallTime now) {
  if (over_) return;
  if (options_.watches) {
    say(watch_.tick(now));
    say(watch_.standstills());
  }
  if (view_) {
    view_->tick(now);
    if (view_->done()) over_ = true;
  }
  if (const auto end = ends_at(); end && now >= *end) over_ = true;
  if (now >= said_at_ && now - said_at_ < kSayLossesEvery) return;
  said_at_ = now;
  say_missed();
}

bool Sniffing::pace(WallTime at) {
  if (paced_ && at >= *paced_ && at - *paced_ < kPaceEvery) return false;
  paced_ = at;
  tick(at);
  return true;
}

std::optional<WallTime> Sniffing::ends_at() const {
  if (!options_.time_limit || (!began_ && !promised_)) return std::nullopt;
  return (began_ ? *began_ : *promised_ + kKeepsPromise) + *options_.time_limit;
}

Result<void> Sniffing::flush() { return recording_ ? recording_->flush() : Result<void>{}; }

void Sniffing::end_view() {
  if (view_) view_->end();
}

Result<void> Sniffing::end() {
  auto flushed = flush();
  if (options_.watches) say(watch_.end());
  say_missed();
  say_summary();
  return flushed;
}

void Sniffing::say(const std::vector<Violation>& violations) {
  for (const Violation& violation : violations) {
    if (violation.rule == Rule::answers) ++lost_;
    if (options_.colours_messages) messages_ << "\x1b[1;31m";
    messages_ << kMe << "VIOLATION at " << shown_time(violation.at) << " in " << names_.group(violation.group) << ": "
              << name_of(violation.rule) << ": " << cli::harmless(violation.text);
    if (options_.colours_messages) messages_ << "\x1b[0m";
    messages_ << std::endl;
  }
}

void Sniffing::say(const std::vector<Standstill>& standstills) {
  for (const Standstill& one : standstills)
    messages_ << kMe << "standstill at " << shown_time(one.at) << " in " << names_.group(one.group) << ": "
              << cli::harmless(one.text) << std::endl;
}

void Sniffing::say_missed() {
  if (unsaid_.empty()) return;
  messages_ << kMe << "missed";
  for (const auto& [node, count] : std::exchange(unsaid_, {}))
    messages_ << ' ' << count << (losses_.missed().at(node) > count ? " more" : "") << " from " << names_.node(node);
  messages_ << ": messages arrived faster than the sniffer could read them, or the connection dropped" << std::endl;
}

void Sniffing::say_summary() {
  messages_ << kMe << cli::plural(seen_, "message") << " seen from " << cli::plural(nodes_heard(), "node");
  if (view_) messages_ << ", " << (view_->shown().empty() ? std::to_string(shown_) : view_->shown()) << " shown";
  if (recording_) messages_ << ", " << recording_->written() << " recorded";
  if (left_out_ > 0) messages_ << ", " << left_out_ << " omitted from the recording";
  messages_ << ", " << losses_.total() << " missed";
  if (losses_.total() > 0) {
    const char* before = " (";
    for (const auto& [node, missed] : losses_.missed())
      if (missed > 0) messages_ << std::exchange(before, ", ") << names_.node(node) << ' ' << missed;
    messages_ << ')';
  }
  if (view_ || options_.watches) messages_ << ", " << not_understood_ << " not understood";
  messages_ << ", " << foreign_ << " from other clusters";
  if (options_.watches)
    messages_ << "; " << cli::plural(watch_.found(), "violation")
              << (watch_.not_checkable() > 0 ? ", " + std::to_string(watch_.not_checkable()) + " not checkable" : "");
  messages_ << std::endl;
  if (!view_ || !filter_ || (shown_ > 0 && view_->told_anything() && !view_->filtered_out_everything())) return;
  for (const std::string& text : filter_->unknown(names_))
    messages_ << kMe << "saw no node, group or sale named '" << cli::harmless(text) << "'; check the filter"
              << std::endl;
}

}  // namespace gavel::sniffer
