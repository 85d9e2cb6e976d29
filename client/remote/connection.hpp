// A client with its sockets: carries out what the client core asks for, and waits. One per thread. It listens for
// beacons only once the core knows no gateway.
#pragma once

#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "client/core/client.hpp"
#include "client/print/cluster_error.hpp"
#include "client/print/settings.hpp"
#include "client/remote/interrupts.hpp"
#include "client/remote/node_addresses.hpp"
#include "client/remote/subscriptions.hpp"
#include "common/bus/client_socket.hpp"

namespace gavel::cli {

class BeaconSearch;

/// The round trip that this program last measured to its cluster. Zero on a LAN, and before the first response. Further
/// connections start from it, so that short timeouts to single nodes also hold behind a tunnel.
Duration measured_round_trip();

class Connection final : private bus::ClientSink {
 public:
  /// To whichever node answers first. Error: a given node's name cannot be understood.
  static ClusterResult<std::unique_ptr<Connection>> to_any(const Settings& settings);
  /// To that node and no other: "tcp://a.b.c.d:port".
  Connection(const Settings& settings, const std::string& only_endpoint);
  struct ForTransfers {};
  /// The same for files and backups: the timeout counts from the last moment at which data moved.
  Connection(const Settings& settings, const std::string& only_endpoint, ForTransfers);
  /// Takes leave of the gateway.
  ~Connection() override;
  Connection(const Connection&) = delete;
  Connection& operator=(const Connection&) = delete;

  /// In the place of the one that the settings had.
  void set_log_in(const std::string& account, const Bytes& id);

  /// For a web server: command(), query() and local() are from now on sent with this visitor's login.
  void act_for(wire::Visitor visitor);

  /// Each waits for its outcome; on Ctrl-C it is `cancelled`.
  /// `undone` begins what is said if certainly nothing was done.
  client::Outcome command(GroupId group, Bytes body, const std::string& undone = "nothing was done");
  /// Sends these commands together, and returns their outcomes in the same order. They may be applied in any order.
  /// Pass at most client::Options::window commands, so that the session remembers each reply.
  std::vector<client::Outcome> commands(GroupId group, std::span<const Bytes> bodies);
  client::Outcome query(GroupId group, Bytes body);
  client::Outcome local(GroupId group, Bytes body);
  /// Its slot is one at which every replica keeps its digest.
  client::Outcome mark(GroupId group);

  // Of the gateway itself: the encoded answers.
  client::Outcome status();
  client::Outcome clients();
  client::Outcome sync_time();
  client::Outcome report_site_down(Uid node);
  client::Outcome report_missing_font(const wire::ReportMissingFont& report);
  client::Outcome transfer(GroupId group, Uid to);
  client::Outcome set_faults(const wire::SetFaults& faults);
  client::Outcome backup(const wire::BackupQuery& query);
  client::Outcome recover(const wire::RecoverGroup& request);
  client::Outcome restore(const wire::RestorePiece& piece);
  client::Outcome set_log_level(const std::string& level);

  /// These do not wait. Only a later turn or a function that waits calls `done`, even if the request is refused
  /// immediately. It may begin further calls, and must not wait itself. Call forget() before you destroy what it uses.
  using Done = std::function<void(const client::Outcome&)>;
  client::CallId begin_command(GroupId group, Bytes body, Duration timeout, Done done);
  client::CallId begin_query(GroupId group, Bytes body, Duration timeout, Done done);
  client::CallId begin_local(GroupId group, Bytes body, Duration timeout, Done done);
  client::CallId begin_for(wire::VisitorCall visit, Duration timeout, Done done);
  /// Starts a query or a command that leaves in one frame with the next call, or in the next turn.
  void begin_with_next(wire::CallKind kind, GroupId group, Bytes body, Done done);
  client::CallId begin_status(Duration timeout, Done done);
  /// Nobody is called any more; what was under way may still be executed.
  void forget(client::CallId call);

  /// Passes the topic's events after that place (client::Client::watch) to the listener, under the same rules as
  /// `done`.
  [[nodiscard]] Subscription watch(GroupId group, Slot slot, std::uint32_t index, Bytes topic, Listener listener);
  /// The number of watched topics.
  std::size_t watched() const { return subscriptions_.size(); }

  /// Why no events arrive, with advice. Empty while they do. A change is also reported on stderr, unless a
  /// full-screen display is active, which shows this text itself.
  const std::string& outage() const { return outage_; }

  /// Lets things happen until something did, or the time has come.
  void turn(TimePoint until);
  /// As turn(), and returns true at once when `fd` has something to read.
  bool turn(TimePoint until, int fd);
  /// For a program that sleeps elsewhere, until fd() is readable or the client's next deadline. It sleeps only when
  /// this has returned false, and nothing was begun since.
  bool turn_without_waiting();
  int fd() const { return socket_.fd(); }

  const client::Client& client() const { return client_; }
  /// A command was answered: whatever fails from then on, it took effect or was refused.
  bool has_commanded() const { return has_commanded_; }
  /// By which the gateway knows this connection.
  ClientId id() const { return id_; }

 private:
  void on_reached() override;
  void on_message(BytesView payload) override;
  void on_lost() override;
  void on_fd(int fd) override;

  Connection(const Settings& settings, client::Options options, NodeAddresses addresses);
  client::Outcome wait(client::CallId call);
  client::Outcome wait_for_visitor(const wire::Visitor& visitor, wire::Call call);
  /// Gives a visitor's command its session and number. Returns the failure if no session can be opened.
  std::optional<client::Outcome> number_for_visitor(const wire::Visitor& visitor, wire::Call& call);
  void note_command_answered();
  /// Does the client's socket work and queues everything else, so it runs no callback.
  void carry_out();
  void carry_out(client::Effect& effect);
  /// The same, but a callback's requests wait for those of the other callbacks, so that they share a frame.
  void flush();
  /// Runs the queued callbacks. No other function does.
  void dispatch();
  void on_note(const client::Note& note);
  client::CallId begin(client::CallId call, Done done);
  void complete(client::Completed& completed);
  void probe(const Bytes& datagram);
  void check_outage(TimePoint now);
  void follow_names(TimePoint now);
  void check_progress();

  Settings settings_;
  ClientId id_;
  bool to_one_node_;
  client::Client client_;
  NodeAddresses addresses_;
  TimePoint follow_names_at_;
  bus::ClientSocket socket_;
  std::unique_ptr<BeaconSearch> beacon_;
  int watched_fd_ = -1;
  bool fd_ready_ = false;
  client::CallId awaited_;
  std::optional<client::Outcome> outcome_;
  bool dispatching_ = false;
  bool busy_ = false;     ///< something came or went in this turn
  bool doubted_ = false;  ///< the gateway, what it answered last of its own state; people were told
  bool has_commanded_ = false;
  bool has_key_ = false;
  bool transfers_ = false;
  std::uint64_t traffic_ = 0;  ///< The socket's count in the previous turn.
  std::string outage_;
  TimePoint check_outage_at_ = kLongAgo;

  struct Ready {
    client::Effect effect;
    Subscriptions::Recipients recipients = {};  ///< For an Event or a Resync.
  };
  /// Every turn empties it, so it has at most one turn's events and an outcome for each call.
  std::deque<Ready> ready_;
  Subscriptions subscriptions_{client_, [this](client::Effect effect, Subscriptions::Recipients recipients) {
                                 ready_.push_back({std::move(effect), std::move(recipients)});
                               }};
  std::map<client::CallId, Done> begun_;
  std::optional<wire::Visitor> visitor_;
  std::map<GroupId, std::pair<SessionId, RequestNumber>> visitor_sessions_;  ///< With the last number used.
};

}  // namespace gavel::cli
