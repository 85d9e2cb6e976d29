#include "client/web/reader.hpp"

#include <algorithm>

#include "client/web/api/log_in.hpp"

namespace gavel::web {
namespace {

std::vector<Reader> readers_of(Link& link, const directory::Sales& listed, const std::optional<wire::Visitor>& staff) {
  std::map<std::string, Reader> by_id;
  for (const directory::Sale& one : listed.sales)
    by_id[one.id] = {&link, one.group, one.id, std::ranges::count(listed.drafts, one.id) > 0 ? staff : std::nullopt,
                     one.archived.has_value()};
  std::vector<Reader> readers;
  for (auto& [id, reader] : by_id) readers.push_back(std::move(reader));
  return readers;
}

/// Passes nothing if the visitor is not staff, or if the metadata group does not respond.
void find_sales_of_staff(Link& link, const Visit& visit,
                         const std::function<void(std::optional<std::vector<Reader>>)>& found) {
  find_session(link, visit->request, [&link, visit, found](const auto& session) {
    if (!session || session->profile.role != shop::AccountRole::house) return found({});
    const Reader metadata{&link, kDirectoryGroup, {}, visitor_of(visit->request)};
    metadata.ask(link.sales_query(), [metadata, found](const client::Outcome& outcome) {
      const auto listed = answer_in<directory::Sales, directory::Answer>(outcome);
      listed ? found(readers_of(*metadata.link, *listed, metadata.visitor)) : found({});
    });
  });
}

}  // namespace

void Reader::ask(const Bytes& question, Link::Done done) const {
  if (visitor)
    link->connection().begin_for({*visitor, {0, group, wire::CallKind::query, {}, {}, question}}, Link::kTimeout,
                                 std::move(done));
  else
    link->connection().begin_query(group, question, Link::kTimeout, std::move(done));
}

void Reader::ask_locally(const Bytes& question, Link::Done done) const {
  if (visitor)
    link->connection().begin_for({*visitor, {0, group, wire::CallKind::local, {}, {}, question}}, Link::kTimeout,
                                 std::move(done));
  else
    link->connection().begin_local(group, question, Link::kTimeout, std::move(done));
}

void Reader::look(const Bytes& question, Duration age, Link::Done done) const {
  visitor ? ask(question, std::move(done)) : link->look(group, question, age, std::move(done));
}

void Reader::look_current(const Bytes& question, Duration age,
                          const std::function<bool(const client::Outcome&)>& is_current, const Link::Done& done,
                          int retries) const {
  if (visitor || retries == 0 || !link->would_share(group, question, age)) return look(question, age, done);
  // The first retry may join a query that was already in flight. The second cannot.
  look(question, age, [self = *this, question, age, is_current, done, retries](const client::Outcome& outcome) {
    if (outcome.kind != client::OutcomeKind::ok || is_current(outcome)) return done(outcome);
    self.link->forget(self.group, question);
    self.look_current(question, age, is_current, done, retries - 1);
  });
}

void Reader::view(const Link::Found<sale::SaleView>& found) const {
  const Bytes question = wire::encode_as<sale::Question>(sale::AskSale{});
  const auto done = [found](const client::Outcome& outcome) {
    auto answer = answer_in<sale::SaleView, sale::Answer>(outcome);
    answer ? found(*std::move(answer)) : found(tl::unexpected(refusal_for(outcome)));
  };
  const auto is_final = [](const client::Outcome& outcome) {
    const auto answer = answer_in<sale::SaleView, sale::Answer>(outcome);
    return answer && answer->archived != WallTime{};
  };
  archived ? look_current(question, kArchiveAge, is_final, done) : look(question, kFresh, done);
}

void Reader::story(const std::string& lot, const Link::Found<StoryAt>& found, std::optional<std::uint64_t> bids) const {
  const auto is_current = [bids](const client::Outcome& outcome) {
    if (!bids) return true;
    const auto answer = answer_in<sale::Story, sale::Answer>(outcome);
    return answer && answer->lot.view.bids == *bids;
  };
  look_current(wire::encode_as<sale::Question>(sale::AskStory{lot}), kFresh, is_current,
               [found](const client::Outcome& outcome) {
                 if (auto answer = answer_in<sale::Story, sale::Answer>(outcome))
                   return found(StoryAt{*std::move(answer), outcome.slot});
                 found(tl::unexpected(outcome.kind == client::OutcomeKind::ok
                                          ? refusal(404, "unknown_lot", "lot not found in this sale")
                                          : refusal_for(outcome)));
               });
}

void find_session(Link& link, const Request& request, const Link::Found<customers::SessionNow>& found) {
  const auto log_in = LogIn::of(request);
  if (!log_in) return found(tl::unexpected(without_log_in()));
  const Bytes who = wire::encode_as<customers::Question>(customers::AskSession{{log_in->account, {log_in->id}}});
  link.find_standing(
      requests::Group::customers, false, [&link, found, who, visitor = log_in->visitor(request)](const auto& group) {
        if (!group) return found(tl::unexpected(group.error().status == 404 ? without_log_in() : group.error()));
        link.connection().begin_for(
            {visitor, {0, *group, wire::CallKind::local, {}, {}, who}}, Link::kTimeout,
            [found](const client::Outcome& outcome) {
              if (auto session = answer_in<customers::SessionNow, customers::Answer>(outcome))
                return found(*std::move(session));
              found(tl::unexpected(outcome.kind == client::OutcomeKind::ok ? without_log_in() : refusal_for(outcome)));
            });
      });
}

void find_sale(Link& link, const Visit& visit, const std::string& id, const Link::Found<Reader>& found) {
  link.find_sale(id, [&link, visit, id, found](const auto& group) {
    const auto* stored = link.archives().latest().find(id);
    if (group) return found(Reader{&link, *group, id, {}, stored != nullptr && stored->group == *group});
    if (group.error().status != 404) return found(tl::unexpected(group.error()));
    find_sales_of_staff(link, visit, [id, found, unknown = group.error()](const auto& readers) {
      if (readers)
        for (const Reader& reader : *readers)
          if (reader.sale == id) return found(reader);
      found(tl::unexpected(unknown));
    });
  });
}

void find_sales(Link& link, const Visit& visit, const Link::Found<std::vector<Reader>>& found) {
  find_sales_of_staff(
      link, visit, [&link, found](const auto& readers) { readers ? found(*readers) : find_public_sales(link, found); });
}

void find_public_sales(Link& link, const Link::Found<std::vector<Reader>>& found) {
  link.unstored_sales([&link, found](const auto& listed) {
    listed ? found(readers_of(link, {*listed}, {})) : found(tl::unexpected(listed.error()));
  });
}

}  // namespace gavel::web
