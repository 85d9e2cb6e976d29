#include "node/host/catalogue.hpp"

#include <utility>

#include "node/directory/directory_service.hpp"

namespace gavel::host {
namespace {

class UnknownMachine final : public ServiceMachine {
 public:
  UnknownMachine(const Catalogue& catalogue, MachineSetup setup) : catalogue_(catalogue), setup_(std::move(setup)) {}

  std::uint16_t kind() const override { return known_ ? known_->kind() : 0; }
  bool become(std::uint16_t kind) override {
    if (!known_) known_ = catalogue_.blank(kind, setup_);
    return known_ && known_->kind() == kind;
  }
  Bytes apply(const order::CommandContext& context, BytesView command, Events& events) override {
    GAVEL_CHECK(known_, "a service applies nothing before it has its state");
    return known_->apply(context, command, events);
  }
  void on_view(const order::CommandContext& context, const GroupView& view, Events& events) override {
    if (known_) known_->on_view(context, view, events);
  }
  bool handles_outages() const override { return known_ && known_->handles_outages(); }
  void on_outage(const order::CommandContext& context, Duration length, Events& events) override {
    if (known_) known_->on_outage(context, length, events);
  }
  Bytes query(BytesView question) const override { return known_ ? known_->query(question) : Bytes(); }
  Rope snapshot() const override { return known_ ? known_->snapshot() : Rope(); }
  Result<void> restore(BytesView snapshot) override {
    return known_ ? known_->restore(snapshot) : fail("cannot restore a snapshot before the group's service is known");
  }
  Digest digest() const override { return known_ ? known_->digest() : digest_of({}); }
  void write_out() const override {
    if (known_) known_->write_out();
  }
  void prefetch(BytesView command) const override {
    if (known_) known_->prefetch(command);
  }
  void settle() override {
    if (known_) known_->settle();
  }
  order::StateFile* file() override { return known_ ? known_->file() : nullptr; }
  bool keeps_file() const override { return known_ && known_->keeps_file(); }

  bool has_state() const override { return known_ && known_->has_state(); }
  std::optional<WallTime> next_deadline() const override { return known_ ? known_->next_deadline() : std::nullopt; }
  Bytes deadline_command() const override { return known_ ? known_->deadline_command() : Bytes(); }
  std::string title() const override { return known_ ? known_->title() : std::string(); }
  Bytes terms() const override { return known_ ? known_->terms() : Bytes(); }
  std::optional<directory::Command> ending(GroupId group) const override {
    return known_ ? known_->ending(group) : std::nullopt;
  }
  std::optional<std::uint8_t> verdict_of(BytesView reply) const override {
    return known_ ? known_->verdict_of(reply) : std::nullopt;
  }
  bool shows_file(const std::string& key, const files::Hash& hash, bool staff) const override {
    return known_ && known_->shows_file(key, hash, staff);
  }
  Hold hold() const override { return known_ ? known_->hold() : Hold::none; }
  bool needs_web_server() const override { return known_ && known_->needs_web_server(); }
  std::string user_of_file(const files::Hash& hash) const override { return known_ ? known_->user_of_file(hash) : ""; }
  void for_each_file(const files::HashVisitor& visit) const override {
    if (known_) known_->for_each_file(visit);
  }
  const ServiceMachine* inner() const override { return known_.get(); }

 private:
  const Catalogue& catalogue_;
  const MachineSetup setup_;
  std::unique_ptr<ServiceMachine> known_;
};

}  // namespace

Catalogue::Catalogue() { add<DirectoryService>(ServiceKind::directory); }

void Catalogue::add(ServiceKind kind, Entry entry) {
  GAVEL_CHECK(entry.blank, "a service can be brought a state");
  const bool added = entries_.emplace(static_cast<std::uint16_t>(kind), std::move(entry)).second;
  GAVEL_CHECK(added, "a number stands for one service");
}

bool Catalogue::keeps_files(ServiceKind kind) const {
  const auto entry = entries_.find(static_cast<std::uint16_t>(kind));
  return entry != entries_.end() && entry->second.clear_away;
}

Catalogue::Machine Catalogue::blank(std::uint16_t kind, const MachineSetup& setup) const {
  const auto entry = entries_.find(kind);
  return entry == entries_.end() ? nullptr : entry->second.blank(setup);
}

Catalogue::Machine Catalogue::founded(ServiceKind kind, const MachineSetup& setup, BytesView terms) const {
  const auto& entry = entries_.at(static_cast<std::uint16_t>(kind));
  return entry.founded ? entry.founded(setup, terms) : entry.blank(setup);
}

Catalogue::Machine Catalogue::unknown(MachineSetup setup) const {
  return std::make_unique<UnknownMachine>(*this, std::move(setup));
}

void Catalogue::clear_away(const MachineSetup& setup) const {
  for (const auto& [kind, entry] : entries_)
    if (entry.clear_away) entry.clear_away(setup);
}

std::unique_ptr<ServiceMachine> directory_machine(ClusterId cluster, const Bytes& setup_token, bool accounts_required) {
  return std::make_unique<MachineOf<DirectoryService>>(ServiceKind::directory,
                                                       DirectoryService(cluster, setup_token, accounts_required));
}

}  // namespace gavel::host
