#include "tools/mail/adapter.hpp"

#include <algorithm>
#include <array>
#include <iostream>
#include <utility>

#include "client/print/advice.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/uninterrupted.hpp"
#include "common/base/escape.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/watchdog.hpp"
#include "common/house/sale/proof.hpp"
#include "common/requests/directory.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/notices.hpp"
#include "tools/mail/content.hpp"
#include "tools/mail/refusals.hpp"

namespace gavel::mail {
namespace {

constexpr Duration kPoll = 200ms;
/// A server that takes longer is slow. Its job's lease is renewed, and a request to stop no longer waits for it.
constexpr Duration kUsualAttempt = 30s;
constexpr Duration kRenewalInterval = 10s;
/// A lease covers an attempt, and this much for the requests to the cluster.
constexpr Duration kLeaseMargin = 10s;
/// The cluster's clock may be corrected while the adapter waits.
constexpr Duration kLongestWait = 5s;
/// Messages share content for at most this long, and only while they follow each other closely.
constexpr Duration kLongestSharing = 30s;
constexpr Duration kSharingGap = 1s;

std::string host_of(const std::string& site) {
  const auto scheme = site.find("://");
  if (scheme == std::string::npos || site[scheme + 3] == '[') return "localhost";
  return site.substr(scheme + 3, site.find_first_of(":/", scheme + 3) - scheme - 3);
}

/// Printable ASCII that fits into a report.
std::string reason_for_staff(const Delivery& delivery) {
  std::string text = delivery.response.empty() ? delivery.reason : delivery.reason + " (" + delivery.response + ")";
  text.resize(std::min(text.size(), max_reason(kOldestServedLevel)));
  std::ranges::replace_if(
      text, [](char c) { return c < ' ' || c > '~'; }, '?');
  text.erase(text.find_last_not_of(' ') + 1);
  return text;
}

}  // namespace

void log_line(const std::string& text) { std::cerr << "gavel-mail: " + cli::harmless(text) + "\n"; }

bool Adapter::step() {
  const auto sent = send_next();
  if (!sent && sent.error().kind == cli::ErrorKind::not_allowed) cli::fail_with(sent.error());
  if (cli::interrupted()) return false;
  const std::string now = sent ? "" : sent.error().message;
  if (now != trouble_)
    log_line(sent ? "the mail queue is reachable again" : "cannot reach the mail queue, retrying: " + now);
  trouble_ = now;
  if (!sent) queue_.reset();  // A restore gives the group a new number.
  if (sent && bus::steady_now() >= report_setup_at_) report_setup();
  was_busy_ = sent.value_or(false);
  return was_busy_;
}

void Adapter::report_setup() {
  const auto reported = cluster_.call(directory::ReportMachine{{.mail_to_folder = options_.smtp.url.empty()}});
  report_setup_at_ = reported ? kNever : bus::steady_now() + 1min;
}

void Adapter::pause() {
  const TimePoint until = bus::steady_now() + kPoll;
  while (!cli::interrupted() && bus::steady_now() < until) cluster_.connection().turn(until);
}

cli::ClusterResult<bool> Adapter::send_next() {
  // If this process was stalled since its last report, another adapter may get the job when the lease ends.
  if (const MailTaken next = std::exchange(next_, {});
      next.job && bus::steady_now() + lease() < lease_end_ + kLeaseMargin) {
    send(next, std::exchange(next_token_, {}));
    return true;
  }
  if (!queue_) {
    const auto found = cli::find_mail_queue(cluster_);
    if (!found) return cli::fail(found.error());
    if (!found->has_value()) return false;
    queue_ = *found;
    next_due_ = {};
    // The site offers login links only after the first request, so that one does not wait for a job.
    was_busy_ = true;
  }
  if (!was_busy_) {
    // One replica responds, so that an idle sender adds nothing to the log.
    const auto status = cli::expect<MailStatus, Answer>(
        cluster_.connection().local(queue_.value(), wire::encode_as<Question>(AskMailStatus{})));
    if (!status) return cli::fail(status.error());
    const bool is_known = std::exchange(next_due_, status->next_due) == status->next_due;
    if (status->waiting == 0 || (is_known && bus::steady_now() < take_at_)) return false;
  }
  const auto taken = Pending(cluster_, queue_.value(), take_request()).wait();
  if (!taken) return cli::fail(taken.error());
  const TimePoint now = bus::steady_now();
  take_at_ = now + std::clamp(next_due_ - taken->now, Duration{}, kLongestWait);
  if (!taken->job) return false;
  lease_end_ = now + lease();
  send(*taken, {});
  return true;
}

void Adapter::send(const MailTaken& taken, const std::string& token) {
  const Job& job = taken.job.value();
  const TimePoint now = bus::steady_now();
  // Only notices about lots are frequent enough to benefit from shared content.
  if (now > std::exchange(last_taken_, now) + kSharingGap || now > shared_since_ + kLongestSharing ||
      job.lots.empty()) {
    shared_ = {};
    shared_since_ = now;
  }
  const auto delivery = deliver(taken, token);
  if (!delivery) shared_ = {};  // A sale may have been archived or restored.
  report(job, delivery ? *delivery
                       : Delivery{Outcome::deferred, "cannot read the message's content: " + delivery.error().message});
}

cli::ClusterResult<std::optional<Recipient>> Adapter::recipient_of(const MailTaken& taken) {
  const Job& job = taken.job.value();
  for (const Recipient& known : shared_.ahead.next_recipients)
    if (known.person == job.person && fingerprint_of(known) == taken.fingerprint) return known;
  const AskMailRecipient ask{.job = job.id, .reads_ahead = taken.fingerprint != 0 && !job.lots.empty()};
  const auto found = Pending(cluster_, queue_.value(), ask).wait();
  if (!found) return cli::fail(found.error());
  if (ask.reads_ahead) shared_.ahead = *found;
  return found->recipient;
}

cli::ClusterResult<Delivery> Adapter::deliver(const MailTaken& taken, const std::string& token) {
  const Job& job = taken.job.value();
  const auto requested = request_content(cluster_, queue_.value(), job, token, shared_);
  const auto found = recipient_of(taken);
  if (!found) return cli::fail(found.error());
  if (!found->has_value()) return Delivery{Outcome::obsolete};
  const Recipient& to = found->value();
  if (!is_address(to.email)) return Delivery{Outcome::rejected, "the person's e-mail address is not valid"};
  if (!requested) return cli::fail(requested.error());
  if (!shared_.house) {
    const auto read = cli::expect<directory::HouseProfileNow, directory::Answer>(cluster_.connection().local(
        kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskHouseProfile{})));
    if (!read) return cli::fail(read.error());
    shared_.house = read->profile;
    cluster_level_ = cluster_.level().value_or(cluster_level_);
    read_house_language();
  }
  const directory::HouseProfile& house = shared_.house.value();

  const std::string name(template_of(job));
  // Anyone can enter a stranger's address, so the first message to it carries no text of theirs.
  const bool is_stranger = job.kind == Kind::verify && !is_notice(job);
  Content content{{house_fields(house, options_.site)}};
  content.values.fields["name"] = is_stranger ? "" : to.name;
  content.values.fields["account"] = is_stranger ? "" : to.account;
  content.values.fields["login_links"] = take_request().delivers ? "yes" : "";
  const std::string language = templates_.language_for(name, to.language, house_language_);
  const Gathering from{cluster_, queue_.value(), job, to, options_.site, language, files_, shared_, *requested};
  if (const auto gathered = gather(from, content); !gathered) return cli::fail(gathered.error());
  if (content.obsolete) return Delivery{Outcome::obsolete};

  Message message{.id = std::to_string(job.queued.micros) + "." + std::to_string(job.id) + "." + name + "@" +
                        host_of(options_.site),
                  .date = taken.now,
                  .from = {options_.from_name.empty() ? house.name : options_.from_name, options_.from},
                  .to = {content.values.fields["name"], to.email},
                  .reply_to = is_address(house.email) ? house.email : "",
                  .unsubscribe_url = content.values.fields["unsubscribe_url"],
                  .attachments = std::move(content.attachments)};
  templates_.render(name, language, std::move(content.values), message);
  Delivery delivery = transmit(job, message);
  if (delivery.outcome == Outcome::sent && !content.missing_font.empty()) {
    const std::string text = "an e-mail was sent without its PDF, because " + content.missing_font;
    log_line(text);
    files_.report_missing_font(text, wire::ReportMissingFont::kLongestValidity);
  }
  if (delivery.scope != Scope::message) {
    delivery.outcome = Outcome::deferred;
    delivery.response = without_address(std::move(delivery.response), to.email);
  }
  return delivery;
}

void Adapter::read_house_language() {
  if (bus::steady_now() < read_language_at_) return;
  const auto standing = cluster_.standing_near().value_or(std::vector<directory::StandingGroup>());
  const auto books = std::ranges::find(standing, ServiceKind::ledger, &directory::StandingGroup::service);
  if (books == standing.end()) return;
  const auto read = cli::expect<ledger::HouseLanguage, ledger::OfficeAnswer>(
      cluster_.connection().local(books->group, wire::encode_as<ledger::OfficeQuestion>(ledger::AskHouseLanguage{})));
  if (read) house_language_ = read->language;
  // A failure may have taken a whole timeout, which must not delay each message.
  read_language_at_ = bus::steady_now() + (read ? kSharingGap : kLongestSharing);
}

Duration Adapter::lease() const {
  return std::min(options_.smtp.timeout.value_or(kUsualAttempt), kUsualAttempt) + kLeaseMargin;
}

TakeMail Adapter::take_request() const {
  // Messages in a folder reach their reader only in a trial on one computer.
  const std::string host = host_of(options_.site);
  return {.lease = lease(),
          .level = kLevel,
          .delivers = !options_.smtp.url.empty() || host == "localhost" || bus::is_loopback(host)};
}

Delivery Adapter::transmit(const Job& job, const Message& message) {
  const TimePoint began = bus::steady_now();
  TimePoint renew_at = began + kRenewalInterval;
  return transport_.send(message, [&] {
    bus::Watchdog::feed();
    const TimePoint now = bus::steady_now();
    if (cli::interrupted()) return now < began + kUsualAttempt;
    if (now >= renew_at) {
      if (cluster_.call(RenewMailLease{job.id, job.attempts, lease()})) lease_end_ = now + lease();
      renew_at = bus::steady_now() + kRenewalInterval;
    }
    return true;
  });
}

bool Adapter::report_and_take(const Job& job, Outcome outcome) {
  if (!has(cluster_level_, Feature::mail_bursts)) return false;
  next_token_ = new_token();
  const ReportAndTakeMail both{.report = {.job = job.id, .attempt = job.attempts, .outcome = outcome},
                               .take = take_request(),
                               .hash = sale::hash_of(next_token_)};
  const auto taken = Pending(cluster_, queue_.value(), both).wait();
  if (!taken) return false;
  next_ = *taken;
  lease_end_ = bus::steady_now() + lease();
  return true;
}

void Adapter::report(const Job& job, const Delivery& delivery) {
  constexpr std::array<const char*, 4> kWhat{"sent", "dropped, because it is no longer needed",
                                             "will be retried: ", "failed: "};
  log_line("message " + std::to_string(job.id) + " (" + std::string(template_of(job)) + ") " +
           kWhat[static_cast<std::size_t>(delivery.outcome)] + delivery.reason);
  const bool is_finished = delivery.outcome == Outcome::sent || delivery.outcome == Outcome::obsolete;
  if (is_finished && was_busy_ && !cli::interrupted() && report_and_take(job, delivery.outcome)) return;
  const std::string reason = reason_for_staff(delivery);
  // Without the report, the message would be sent again. A request to stop therefore waits for one attempt.
  const auto attempt = [&] {
    const cli::Uninterrupted finishing;
    return delivery.scope != Scope::message
               ? cluster_.call(ReportMailTrouble{job.id, job.attempts, delivery.scope == Scope::account, reason})
               : cluster_.call(ReportMail{job.id, job.attempts, delivery.outcome, reason});
  };
  for (;;) {
    const auto done = attempt();
    if (done || done.error().kind == cli::ErrorKind::not_found) break;
    if (cli::interrupted() || bus::steady_now() >= lease_end_) {
      log_line("cannot record the result of message " + std::to_string(job.id) +
               ", so it will be attempted again: " + done.error().message);
      break;
    }
    pause();
  }
}

Delivery send_alert_message(const Options& options, Transport& transport) {
  const WallTime now = bus::wall_now();
  const Message message{
      .id = std::to_string(now.micros) + "." + in_hex(bus::random_bytes(4)) + ".alert@" + host_of(options.site),
      .date = now,
      .from = {"Gavel", options.from},
      .to = {"", options.alert.to},
      .subject = options.alert.subject,
      .text = options.alert.text,
      .html = "<p>" + html_escaped(options.alert.text, "<br>\n") + "</p>"};
  return transport.send(message, [] { return true; });
}

Delivery send_test_message(const Options& options, const Templates& templates, Transport& transport) {
  const WallTime now = bus::wall_now();
  Message message{
      .id = std::to_string(now.micros) + "." + in_hex(bus::random_bytes(4)) + ".test@" + host_of(options.site),
      .date = now,
      .from = {options.from_name, options.from},
      .to = {"", options.test_address}};
  templates.render("test", options.language, {house_fields({}, options.site)}, message);
  TimePoint hint_at = bus::steady_now() + 10s;
  return transport.send(message, [&hint_at] {
    if (bus::steady_now() < hint_at) return true;
    hint_at = kNever;
    log_line("still waiting for the SMTP server, which may take minutes. Check the port: 465 needs smtps://");
    return true;
  });
}

}  // namespace gavel::mail
