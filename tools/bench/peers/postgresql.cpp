// PostgreSQL with a primary and two standbys. A commit is acknowledged once at least one standby has it on disk. Each
// write is a purchase: one transaction reserves the stock, gavel-payment decides the charge as it does for Gavel, and
// another transaction records the purchase or releases the stock. One thread drives all connections.
#include <grp.h>
#include <postgresql/libpq-fe.h>
#include <pwd.h>
#include <sys/eventfd.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <deque>
#include <filesystem>
#include <fstream>
#include <map>
#include <memory>
#include <mutex>
#include <thread>
#include <tuple>

#include "client/print/failure.hpp"
#include "client/print/output.hpp"
#include "common/bus/client_socket.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/payment.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/peers/known.hpp"
#include "tools/bench/report/files.hpp"

namespace gavel::peers {
namespace {

/// More connections add no throughput on a small machine. Further purchases wait for a free one.
constexpr std::size_t kPool = 64;
constexpr int kFirstPort = 5432;  // This only names a Unix socket in a private directory. No TCP port is opened.
constexpr std::uint64_t kItemsForSale = 1000;
constexpr std::int64_t kPrice = 2500;
constexpr Duration kToStart = 60s;
constexpr Duration kGrace = 5s;
constexpr const char* kPayers = "peers";  ///< The cluster name for the payment service.

constexpr const char* kSchema =
    "SET synchronous_commit = local;"
    "CREATE TABLE items (id bigint PRIMARY KEY, seller text NOT NULL, name text NOT NULL,"
    "  units bigint NOT NULL CHECK (units >= 0), price bigint NOT NULL) WITH (fillfactor = 50);"
    "CREATE TABLE purchases (key text PRIMARY KEY, buyer text NOT NULL, item bigint NOT NULL, units int NOT NULL,"
    "  total bigint NOT NULL, state smallint NOT NULL, made timestamptz NOT NULL DEFAULT now()) WITH (fillfactor = 70);"
    "CREATE INDEX ON purchases (buyer);";

struct Statement {
  const char* name;
  const char* text;
  int parameters;
};
/// Each statement runs as its own transaction.
constexpr Statement kReserve{"reserve",
                             "WITH taken AS (UPDATE items SET units = units - 1 WHERE id = $1::bigint AND units >= 1"
                             "  AND price = $2::bigint RETURNING id, price) "
                             "INSERT INTO purchases (key, buyer, item, units, total, state)"
                             "  SELECT $3::text, $4::text, id, 1, price, 1 FROM taken",
                             4};
constexpr Statement kRecord{"record", "UPDATE purchases SET state = 4 WHERE key = $1::text AND state = 1", 1};
constexpr Statement kGiveBack{
    "give_back",
    "WITH undone AS (UPDATE purchases SET state = 5 WHERE key = $1::text AND state = 1"
    "  RETURNING item, units) "
    "UPDATE items SET units = items.units + undone.units FROM undone WHERE items.id = undone.item",
    1};

/// PostgreSQL refuses to run as root. In that case it runs as the user postgres, which Debian's package creates.
struct Owner {
  uid_t uid = ::geteuid();
  gid_t gid = ::getegid();
  bool other = false;

  Owner() {
    if (uid != 0) return;
    const passwd* user = ::getpwnam("postgres");
    if (user == nullptr)
      cli::fail_with(cli::Exit::internal, "PostgreSQL cannot run as root, and the user postgres does not exist");
    uid = user->pw_uid;
    gid = user->pw_gid;
    other = true;
  }
  /// The result runs in the child before exec. Changing the user clears the parent-death signal, so that is set
  /// afterwards. SIGQUIT makes PostgreSQL exit immediately and release its shared memory.
  std::function<bool()> become() const {
    return [*this] {
      if (other && (::setgroups(0, nullptr) != 0 || ::setgid(gid) != 0 || ::setuid(uid) != 0)) return false;
      return ::prctl(PR_SET_PDEATHSIG, SIGQUIT) == 0 && ::chdir("/") == 0;
    };
  }
};

struct ResultOf {
  PGresult* result;
  ~ResultOf() { PQclear(result); }
};

class PostgreSql final : public Peer, private bus::ClientSink {
 public:
  explicit PostgreSql(const Place& place) : Peer("PostgreSQL", place) {
    try {
      start();
    } catch (...) {
      end_nodes();
      throw;
    }
  }
  ~PostgreSql() override { end_nodes(); }

  void connect(std::size_t in_flight) override {
    for (std::size_t i = 0; i < std::min(in_flight, kPool); ++i) {
      auto& one = buyers_.emplace_back();
      one.pg = open(0);
      for (const Statement& statement : {kReserve, kRecord, kGiveBack})
        check(PQprepare(one.pg, statement.name, statement.text, statement.parameters, nullptr), statement.name);
    }
    wake_ = ::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK);
    ends_ = false;
    driver_ = std::thread([this] { drive(); });
  }

  bool put(std::uint64_t token) override {
    const std::lock_guard lock(mutex_);
    waiting_.push_back(token);
    if (std::this_thread::get_id() != driver_.get_id()) wake();
    return true;
  }

  /// Closing the connections is enough, and a killed server would leak shared memory.
  void abandon() override {}

  void disconnect() override {
    if (!driver_.joinable()) return;
    ends_ = true;
    wake();
    driver_.join();
    for (Buyer& buyer : buyers_) PQfinish(buyer.pg);
    buyers_.clear();
    waiting_.clear();
    charges_.clear();
    ::close(wake_);
  }

  /// Includes the child processes that serve the connections.
  std::vector<pid_t> pids() override {
    std::vector<pid_t> all = nodes_.pids();
    for (std::size_t i = 0; i < kNodes; ++i) {
      const std::string id = std::to_string(all[i]);
      std::ifstream children(std::filesystem::path("/proc") / id / "task" / id / "children");
      for (pid_t child = 0; children >> child;) all.push_back(child);
    }
    return all;
  }

 private:
  struct Buyer {
    PGconn* pg = nullptr;
    bool busy = false;
    std::uint64_t token = 0;
    std::string key;
    bool charged = false;  ///< The payment service has responded.
    bool done = false;     ///< The last statement changed a row.
  };

  // ---- nodes ----

  void start() {
    // PostgreSQL's user must be able to traverse each of our temporary directories above the data.
    for (std::filesystem::path path = nodes_.folder().path(); is_ours(path); path = path.parent_path())
      ::chmod(path.c_str(), 0711);
    sockets_ = owned_directory("s");
    start_payment();
    run({"initdb", "-D", owned_directory("n1"), "-U", "gavel", "-A", "trust", "-E", "UTF8", "--locale=C"});
    start_node(0, {"-c", "synchronous_standby_names=ANY 1 (s2, s3)"});
    nodes_.wait_until_ready(kToStart, [this] { return open_primary(); });
    for (std::size_t i = 1; i < kNodes; ++i) add_standby(i);
    nodes_.wait_until_ready(kToStart, [this] {
      return ask("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND sync_state = 'quorum'") == "2";
    });
    execute(kSchema);
    execute("INSERT INTO items SELECT i, 'seller', 'thing ' || i, 1000000, " + std::to_string(kPrice) +
            " FROM generate_series(1, " + std::to_string(kItemsForSale) + ") i");
    execute("VACUUM ANALYZE items");
  }

  static bool is_ours(const std::filesystem::path& path) {
    return path.filename().string().starts_with(bench::kFolderPrefix);
  }

  /// Uses SIGQUIT, because a killed server leaks a shared memory segment.
  void end_nodes() {
    PQfinish(primary_);
    primary_ = nullptr;
    nodes_.end(kGrace, SIGQUIT);
  }

  std::string owned_directory(const std::string& name) {
    std::string path = nodes_.folder().directory(name);
    if (::chmod(path.c_str(), 0700) != 0 || ::chown(path.c_str(), owner_.uid, owner_.gid) != 0)
      cli::fail_with(cli::Exit::internal, path + " cannot be given to PostgreSQL's user");
    return path;
  }

  void run(std::vector<std::string> command) {
    const std::string said = nodes_.folder().path() + "/said";
    const std::string name = command.front();
    if (bench::run_process({.command = std::move(command), .log = said, .prepare = owner_.become()}, kToStart) != 0)
      cli::fail_with(cli::Exit::internal, name + " failed" + bench::last_lines(said));
  }

  void start_node(std::size_t node, const std::vector<std::string>& options) {
    std::vector<std::string> command{"postgres", "-D", nodes_.folder().path() + "/n" + std::to_string(node + 1)};
    for (const std::string& setting : {std::string("listen_addresses="), "unix_socket_directories=" + sockets_,
                                       "port=" + std::to_string(kFirstPort + node), std::string("max_connections=120"),
                                       std::string("shared_buffers=256MB"), std::string("max_wal_size=8GB"),
                                       std::string("checkpoint_timeout=30min")})
      command.insert(command.end(), {"-c", setting});
    command.insert(command.end(), options.begin(), options.end());
    nodes_.start(std::move(command), owner_.become());
  }

  void add_standby(std::size_t node) {
    const std::string name = std::to_string(node + 1);
    run({"pg_basebackup", "-D", owned_directory("n" + name), "-h", sockets_, "-p", std::to_string(kFirstPort), "-U",
         "gavel", "-R", "-X", "stream", "-c", "fast"});
    start_node(node, {"-c", "primary_conninfo=" + place_of(0) + " application_name=s" + name});
  }

  std::string place_of(std::size_t node) const {
    return "host=" + sockets_ + " port=" + std::to_string(kFirstPort + node) + " user=gavel";
  }

  PGconn* open(std::size_t node) const {
    PGconn* connection = PQconnectdb((place_of(node) + " dbname=postgres").c_str());
    if (PQstatus(connection) == CONNECTION_OK) return connection;
    const std::string why = PQerrorMessage(connection);
    PQfinish(connection);
    cli::fail_with(cli::Exit::internal, "PostgreSQL: " + why);
  }

  bool open_primary() {
    PQfinish(primary_);
    primary_ = PQconnectdb((place_of(0) + " dbname=postgres").c_str());
    return PQstatus(primary_) == CONNECTION_OK;
  }

  static void check(PGresult* result, const std::string& what) {
    const ResultOf owned{result};
    const auto status = PQresultStatus(result);
    if (status != PGRES_COMMAND_OK && status != PGRES_TUPLES_OK)
      cli::fail_with(cli::Exit::internal, "PostgreSQL: " + what + ": " + PQresultErrorMessage(result));
  }
  void execute(const std::string& text) { check(PQexec(primary_, text.c_str()), text.substr(0, 40)); }
  std::string ask(const std::string& text) {
    const ResultOf result{PQexec(primary_, text.c_str())};
    return PQntuples(result.result) == 1 ? PQgetvalue(result.result, 0, 0) : "";
  }

  // ---- payments ----

  void start_payment() {
    const std::string program = bench::own_directory() / "gavel-payment";
    const std::string data = nodes_.folder().directory("payment");
    payment_.emplace(bench::ProcessOptions{
        {program, "--data-dir", data, "--cluster", kPayers, "--listen", "127.0.0.1", "--provider", "simulator"},
        data + "/log"});
    const bool listens = bench::wait_until(kToStart, [&] {
      std::ifstream in(data + "/payment.json");
      const cli::Row card = cli::Row::parse(in, nullptr, false);
      if (card.is_object()) payment_endpoint_ = card.value("endpoint", "");
      return card.is_object() || !payment_->alive();
    });
    if (!listens || payment_endpoint_.empty())
      cli::fail_with(cli::Exit::internal, "gavel-payment did not become ready" + bench::last_lines(data + "/log"));
  }

  void on_message(BytesView payload) override {
    const auto opened = wire::open(payload, kPayers);
    const auto answer = opened ? opened->body<payment::Answer>() : fail(opened.error().message);
    const auto* charged = answer ? std::get_if<payment::Charged>(&*answer) : nullptr;
    if (charged == nullptr) return;
    const auto found = charges_.find(charged->key);
    if (found == charges_.end()) return;
    Buyer& buyer = buyers_[found->second];
    charges_.erase(found);
    buyer.charged = true;
    say(buyer, charged->verdict == payment::Verdict::approved ? kRecord : kGiveBack, {buyer.key});
  }

  // ---- purchases ----

  void wake() const {
    const std::uint64_t one = 1;
    std::ignore = ::write(wake_, &one, sizeof one);
  }

  void drive() {
    payments_ = std::make_unique<bus::ClientSocket>();
    static_cast<void>(payments_->connect(payment_endpoint_));
    payments_->watch_fd(wake_);
    for (const Buyer& buyer : buyers_) payments_->watch_fd(PQsocket(buyer.pg));
    while (!ends_) {
      begin_waiting();
      payments_->poll(bus::steady_now() + 100ms, *this);
    }
    payments_.reset();
  }

  void begin_waiting() {
    for (Buyer& buyer : buyers_) {
      if (buyer.busy) continue;
      {
        const std::lock_guard lock(mutex_);
        if (waiting_.empty()) return;
        buyer.token = waiting_.front();
        waiting_.pop_front();
      }
      buyer.busy = true;
      buyer.charged = false;
      buyer.key = "purchase-" + std::to_string(++purchases_);
      const std::uint64_t item = 1 + purchases_ * 7919 % kItemsForSale;
      say(buyer, kReserve, {std::to_string(item), std::to_string(kPrice), buyer.key, "buyer"});
    }
  }

  void say(Buyer& buyer, const Statement& statement, const std::vector<std::string>& words) {
    std::vector<const char*> values;
    for (const std::string& word : words) values.push_back(word.c_str());
    buyer.done = false;
    if (PQsendQueryPrepared(buyer.pg, statement.name, statement.parameters, values.data(), nullptr, nullptr, 0) != 1)
      end(buyer, false);
  }

  void on_fd(int fd) override {
    if (fd == wake_) {
      std::uint64_t count = 0;
      std::ignore = ::read(wake_, &count, sizeof count);
      return;
    }
    for (std::size_t i = 0; i < buyers_.size(); ++i)
      if (PQsocket(buyers_[i].pg) == fd) return on_answer(i);
  }

  void on_answer(std::size_t index) {
    Buyer& buyer = buyers_[index];
    if (PQconsumeInput(buyer.pg) != 1) return end(buyer, false);
    while (buyer.busy && PQisBusy(buyer.pg) == 0) {
      const ResultOf result{PQgetResult(buyer.pg)};
      if (result.result == nullptr) return go_on(index);
      buyer.done = PQresultStatus(result.result) == PGRES_COMMAND_OK && std::string(PQcmdTuples(result.result)) == "1";
    }
  }

  void go_on(std::size_t index) {
    Buyer& buyer = buyers_[index];
    if (!buyer.done || buyer.charged) return end(buyer, buyer.done);
    charges_[buyer.key] = index;
    // As for Gavel's charges, the description and the return path make the payment service store a receipt.
    const payment::Charge charge{
        buyer.key, "buyer", {kPrice, {}}, "Purchase " + std::to_string(purchases_), "/shop?checkout=1"};
    if (!payments_->send(wire::seal({kPayers, {}, Uid{1}, {kLevel}}, charge))) end(buyer, false);
  }

  void end(Buyer& buyer, bool ok) {
    buyer.busy = false;
    on_done(buyer.token, ok);
    begin_waiting();
  }

  const Owner owner_;
  std::string sockets_;  ///< The directory of the Unix sockets.
  PGconn* primary_ = nullptr;
  std::optional<bench::Process> payment_;
  std::string payment_endpoint_;

  std::deque<Buyer> buyers_;
  std::uint64_t purchases_ = 0;
  std::map<std::string, std::size_t> charges_;  ///< Maps the key of each pending charge to an index in buyers_.
  std::unique_ptr<bus::ClientSocket> payments_;
  int wake_ = -1;
  std::atomic<bool> ends_ = false;
  std::thread driver_;
  std::mutex mutex_;
  std::deque<std::uint64_t> waiting_;
};

}  // namespace

std::unique_ptr<Peer> start_postgresql(const Place& place) { return std::make_unique<PostgreSql>(place); }

}  // namespace gavel::peers
