// etcd: three members on loopback, each write synced by a majority. The client writes to the leader, over eight HTTP/2
// connections (one, if one write is in flight at a time), from one thread: the next write begins where one completes.
#include <grpcpp/generic/generic_stub.h>
#include <grpcpp/grpcpp.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <memory>
#include <thread>

#include "client/print/failure.hpp"
#include "tools/bench/peers/etcd_messages.hpp"
#include "tools/bench/peers/known.hpp"

namespace gavel::peers {
namespace {

constexpr std::size_t kConnections = 8;
constexpr Duration kStart = 30s;
constexpr Duration kAnswer = 2s;

std::chrono::system_clock::time_point in(Duration time) { return std::chrono::system_clock::now() + time; }

grpc::ByteBuffer buffer(const std::string& bytes) {
  const grpc::Slice slice(bytes);
  return {&slice, 1};
}

/// One call, from its beginning to the answer. Its address is its tag.
struct Call {
  std::uint64_t token = 0;
  std::size_t least_bytes = 0;  ///< A shorter response lacks the value, and counts as a failure.
  grpc::ClientContext context;
  grpc::ByteBuffer answer;
  grpc::Status status;
  std::unique_ptr<grpc::GenericClientAsyncResponseReader> reader;

  void begin(grpc::GenericStub& stub, const char* method, const std::string& request, grpc::CompletionQueue& queue) {
    reader = stub.PrepareUnaryCall(&context, method, buffer(request), &queue);
    reader->StartCall();
    reader->Finish(&answer, &status, this);
  }
};

class Etcd final : public Peer {
 public:
  explicit Etcd(const Place& place) : Peer("etcd", place) {
    std::string all;
    for (std::size_t i = 0; i < kNodes; ++i) all += (i == 0 ? "" : ",") + name(i) + "=http://" + nodes_.address(i, 1);
    for (std::size_t i = 0; i < kNodes; ++i) start(i, all);
    nodes_.wait_until_ready(kStart, [this] { return find_leader(); });
  }

  void connect(std::size_t in_flight) override {
    queue_ = std::make_unique<grpc::CompletionQueue>();
    for (std::size_t i = 0; i < std::min(in_flight, kConnections); ++i) {
      const auto channel = open(leader_, static_cast<int>(i));
      if (!channel->WaitForConnected(in(10s)))
        cli::fail_with(cli::Exit::internal, "etcd: cannot connect to the leader");
      stubs_.push_back(std::make_unique<grpc::GenericStub>(channel));
    }
    completing_ = std::thread([this] { complete(); });
  }

  bool put(std::uint64_t token) override {
    const std::uint64_t n = next_.fetch_add(1, std::memory_order_relaxed);
    send(n, token, etcd::kPut, etcd::put_request(key_of(n), value_), 0);
    return true;
  }

  bool get(std::uint64_t token) override {
    send(next_.fetch_add(1, std::memory_order_relaxed), token, etcd::kRange, range_, kValueSize);
    return true;
  }

  void disconnect() override {
    if (!queue_) return;
    queue_->Shutdown();
    if (completing_.joinable()) completing_.join();
    stubs_.clear();
    queue_.reset();
  }

 private:
  static std::string key_of(std::uint64_t n) {
    char key[24];
    std::snprintf(key, sizeof key, "bench/%010u", static_cast<unsigned>(n % kStoreKeys));
    return key;
  }

  void send(std::uint64_t n, std::uint64_t token, const char* method, const std::string& request,
            std::size_t least_bytes) {
    auto* call = new Call;  // complete() has it next
    call->token = token;
    call->least_bytes = least_bytes;
    call->begin(*stubs_[n % stubs_.size()], method, request, *queue_);
  }

  static std::string name(std::size_t node) { return "e" + std::to_string(node + 1); }

  /// The defaults (heartbeats of 100 ms, elections after 1 s, everything synced), but for room: a full store is no
  /// peer.
  void start(std::size_t node, const std::string& all) {
    const std::string clients = "http://" + nodes_.address(node);
    const std::string peers = "http://" + nodes_.address(node, 1);
    nodes_.start({"etcd",
                  "--name",
                  name(node),
                  "--data-dir",
                  nodes_.folder().directory(name(node)),
                  "--listen-client-urls",
                  clients,
                  "--advertise-client-urls",
                  clients,
                  "--listen-peer-urls",
                  peers,
                  "--initial-advertise-peer-urls",
                  peers,
                  "--initial-cluster",
                  all,
                  "--initial-cluster-token",
                  "peers",
                  "--initial-cluster-state",
                  "new",
                  "--quota-backend-bytes",
                  "8589934592",
                  "--logger",
                  "zap",
                  "--log-level",
                  "error"});
  }

  static std::shared_ptr<grpc::Channel> open(const std::string& address, int number) {
    grpc::ChannelArguments arguments;
    arguments.SetInt("gavel.connection", number);  // channels that differ in nothing share one connection
    return grpc::CreateCustomChannel(address, grpc::InsecureChannelCredentials(), arguments);
  }

  /// Whether all members know the same leader; then its port is known too.
  bool find_leader() {
    std::uint64_t leader = 0;
    leader_.clear();
    for (std::size_t i = 0; i < kNodes; ++i) {
      const auto status = status_of(nodes_.address(i));
      if (!status || status->leader == 0 || (i > 0 && status->leader != leader)) return false;
      leader = status->leader;
      if (status->member == leader) leader_ = nodes_.address(i);
    }
    return !leader_.empty();
  }

  static std::optional<etcd::Status> status_of(const std::string& address) {
    grpc::GenericStub stub(open(address, -1));
    grpc::CompletionQueue queue;
    Call call;
    call.context.set_deadline(in(kAnswer));
    call.begin(stub, etcd::kStatus, "", queue);
    void* tag = nullptr;
    bool ok = false;
    const bool answered = queue.Next(&tag, &ok) && call.status.ok();
    queue.Shutdown();
    while (queue.Next(&tag, &ok)) {
    }
    grpc::Slice slice;
    if (!answered || !call.answer.DumpToSingleSlice(&slice).ok()) return std::nullopt;
    return etcd::read_status({reinterpret_cast<const char*>(slice.begin()), slice.size()});
  }

  void complete() {
    void* tag = nullptr;
    bool ok = false;
    while (queue_->Next(&tag, &ok)) {
      const std::unique_ptr<Call> call(static_cast<Call*>(tag));
      on_done(call->token, ok && call->status.ok() && call->answer.Length() >= call->least_bytes);
    }
  }

  std::string leader_;  ///< Its address for clients.

  const std::string value_ = std::string(kValueSize, 'v');
  const std::string range_ = etcd::range_request(key_of(0));
  std::unique_ptr<grpc::CompletionQueue> queue_;
  std::vector<std::unique_ptr<grpc::GenericStub>> stubs_;
  std::atomic<std::uint64_t> next_ = 0;
  std::thread completing_;
};

}  // namespace

std::unique_ptr<Peer> start_etcd(const Place& place) { return std::make_unique<Etcd>(place); }

}  // namespace gavel::peers
