// NATS JetStream: three servers on loopback and a stream of three replicas in files, in the mode that it has by
// default, in which an acknowledgement waits for a majority but not for a disk. The client is connected to the stream's
// leader and publishes asynchronously. As a key-value store, the stream has a subject for each key and keeps only its
// latest message, which is how NATS implements a bucket.
#include <nats/nats.h>

#include <algorithm>
#include <atomic>
#include <cstring>
#include <format>
#include <memory>

#include "client/print/failure.hpp"
#include "tools/bench/peers/known.hpp"

namespace gavel::peers {
namespace {

constexpr const char* kStream = "bench";
constexpr const char* kSubject = "bench.bids";
constexpr const char* kKeySubjects = "bench.*";
constexpr Duration kStart = 60s;
constexpr std::int64_t kAttempt = 1000;  // milliseconds
/// More than any load has under way: what is under way is the load's business, and a publisher never stalls.
constexpr std::int64_t kMostPending = 1 << 20;

template <auto Destroy>
struct Destroyer {
  template <class T>
  void operator()(T* object) const {
    Destroy(object);
  }
};
using Connection = std::unique_ptr<natsConnection, Destroyer<&natsConnection_Destroy>>;
using Context = std::unique_ptr<jsCtx, Destroyer<&jsCtx_Destroy>>;
using StreamInfo = std::unique_ptr<jsStreamInfo, Destroyer<&jsStreamInfo_Destroy>>;

using Options = std::unique_ptr<natsOptions, Destroyer<&natsOptions_Destroy>>;

/// `at_once`: what is published goes out alone. Otherwise it gathers for up to a millisecond, which is worth it only if
/// there is more to come.
Connection connection_to(const std::string& address, bool at_once = true) {
  natsOptions* made = nullptr;
  if (natsOptions_Create(&made) != NATS_OK) return nullptr;
  const Options options(made);
  natsConnection* connection = nullptr;
  const bool connected = natsOptions_SetURL(made, ("nats://" + address).c_str()) == NATS_OK &&
                         natsOptions_SetSendAsap(made, at_once) == NATS_OK &&
                         natsConnection_Connect(&connection, made) == NATS_OK;
  return connected ? Connection(connection) : nullptr;
}

Context context_of(natsConnection* connection, const jsOptions& options) {
  jsCtx* context = nullptr;
  jsOptions copy = options;
  return natsConnection_JetStream(&context, connection, &copy) == NATS_OK ? Context(context) : nullptr;
}

jsOptions default_options() {
  jsOptions options;
  jsOptions_Init(&options);
  options.Wait = kAttempt;
  return options;
}

class Nats final : public Peer {
 public:
  Nats(const Place& place, bool is_store) : Peer("NATS", place), is_store_(is_store) {
    for (std::size_t i = 0; i < kNodes; ++i) start(i);
    nodes_.wait_until_ready(kStart, [this] { return make_stream(); });
    nodes_.wait_until_ready(kStart, [this] { return find_leader(); });
  }

  void connect(std::size_t in_flight) override {
    connection_ = connection_to(leader_, in_flight == 1);
    auto options = default_options();
    options.PublishAsync.MaxPending = kMostPending;
    options.PublishAsync.AckHandler = &Nats::on_acknowledged;
    options.PublishAsync.AckHandlerClosure = this;
    if (connection_) context_ = context_of(connection_.get(), options);
    if (!context_) cli::fail_with(cli::Exit::internal, "NATS: cannot connect to the stream's leader");
  }

  /// The token rides in the payload, which the acknowledgement brings back.
  bool put(std::uint64_t token) override {
    char payload[kValueSize] = {};
    std::memcpy(payload, &token, sizeof token);
    const std::string subject = is_store_ ? std::format("bench.{}", sent_++ % kStoreKeys) : kSubject;
    return js_PublishAsync(context_.get(), subject.c_str(), payload, sizeof payload, nullptr) == NATS_OK;
  }

  void disconnect() override {
    if (!connection_) return;
    natsConnection_Close(connection_.get());
    context_.reset();
    connection_.reset();
  }

 private:
  static std::string name(std::size_t node) { return "n" + std::to_string(node + 1); }

  static void on_acknowledged(jsCtx*, natsMsg* message, jsPubAck*, jsPubAckErr* error, void* closure) {
    std::uint64_t token = 0;
    std::memcpy(&token, natsMsg_GetData(message), sizeof token);
    natsMsg_Destroy(message);
    static_cast<Nats*>(closure)->on_done(token, error == nullptr);
  }

  void start(std::size_t node) {
    std::string routes;
    for (std::size_t i = 0; i < kNodes; ++i) routes += (i == 0 ? "nats://" : ", nats://") + nodes_.address(i, 1);
    const std::string text =
        "server_name: " + name(node) + "\nlisten: " + nodes_.address(node) + "\njetstream { store_dir: \"" +
        nodes_.folder().directory(name(node)) +
        "\", max_mem: 2G, max_file: 20G }\ncluster { name: peers, listen: " + nodes_.address(node, 1) + ", routes: [ " +
        routes + " ] }\n";
    nodes_.start({"nats-server", "-c", nodes_.folder().file(name(node) + ".conf", text)});
  }

  bool make_stream() {
    const auto connection = connection_to(nodes_.address(0));
    const auto context = connection ? context_of(connection.get(), default_options()) : nullptr;
    if (!context) return false;
    jsStreamConfig config;
    jsStreamConfig_Init(&config);
    const char* subjects[] = {is_store_ ? kKeySubjects : kSubject};
    config.Name = kStream;
    config.Subjects = subjects;
    config.SubjectsLen = 1;
    config.Replicas = static_cast<std::int64_t>(kNodes);
    config.Storage = js_FileStorage;
    if (is_store_) config.MaxMsgsPerSubject = 1;
    jsErrCode code{};
    return js_AddStream(nullptr, context.get(), &config, nullptr, &code) == NATS_OK;
  }

  /// Whether the stream has a leader, and all its followers follow.
  bool find_leader() {
    const auto connection = connection_to(nodes_.address(0));
    const auto context = connection ? context_of(connection.get(), default_options()) : nullptr;
    jsStreamInfo* found = nullptr;
    jsErrCode code{};
    if (!context || js_GetStreamInfo(&found, context.get(), kStream, nullptr, &code) != NATS_OK) return false;
    const StreamInfo info(found);
    if (info->Cluster == nullptr || info->Cluster->Leader == nullptr) return false;
    const auto* followers = info->Cluster->Replicas;
    if (info->Cluster->ReplicasLen != static_cast<int>(kNodes - 1) ||
        !std::all_of(followers, followers + info->Cluster->ReplicasLen, [](const auto* one) { return one->Current; }))
      return false;
    for (std::size_t i = 0; i < kNodes; ++i)
      if (name(i) == info->Cluster->Leader) leader_ = nodes_.address(i);
    return !leader_.empty();
  }

  const bool is_store_;
  std::atomic<std::uint64_t> sent_ = 0;
  std::string leader_;  ///< Its address for clients.

  Connection connection_;
  Context context_;
};

}  // namespace

std::unique_ptr<Peer> start_nats(const Place& place) { return std::make_unique<Nats>(place, false); }
std::unique_ptr<Peer> start_nats_store(const Place& place) { return std::make_unique<Nats>(place, true); }

}  // namespace gavel::peers
