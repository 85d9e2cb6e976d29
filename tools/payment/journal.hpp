// The payment journal: an SQLite file with one permanent entry for each key. together() runs an atomic transaction,
// which is durable after one sync when it returns. Threads take turns in it. Other programs, such as `sqlite3`, may
// read the file at any time.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "tools/payment/entry.hpp"

namespace gavel::payment {

class Journal {
 public:
  /// Creates the file if it does not exist. A journal with payments belongs to one `provider`, and refuses any other.
  static Result<std::unique_ptr<Journal>> open(const std::string& file, const std::string& provider = "the simulator");
  ~Journal();
  Journal(const Journal&) = delete;
  Journal& operator=(const Journal&) = delete;

  /// Runs `work` in a transaction. Only `work` may call the read and write functions below. After an error, the state
  /// on disk is unknown, so do not report any result until the file has been reopened.
  Result<void> together(const std::function<void()>& work);
  /// For other threads than the main one: exits with code 1 if the journal fails.
  void together_or_exit(const std::function<void()>& work);
  /// A random name of this journal. It needs no transaction.
  const std::string& id() const;

  std::optional<Entry> find(const std::string& key);
  /// Finds an entry by the provider's ID for its checkout session or payment.
  std::optional<Entry> find_remote(const std::string& name);
  /// The key must be new.
  void add(const Entry& entry, WallTime now);
  /// `before` is what the journal has now. If `status_of` changes, the entry moves to the end of the updates.
  void update(const Entry& before, const Entry& entry, WallTime now);

  /// The position of the latest update, or 0.
  std::uint64_t last_update();
  /// The keys of the first updates after a position, with their positions.
  std::vector<std::pair<std::string, std::uint64_t>> updates(std::uint64_t after, std::size_t limit);
  /// The same for receipts, which an entry with a description gets when it is approved. Those that are too recent at
  /// `now` are left out, so that the shop has time to report its own payments to the ledger.
  std::uint64_t last_receipt(WallTime now);
  std::vector<std::pair<std::string, std::uint64_t>> receipts(std::uint64_t after, std::size_t limit, WallTime now);
  /// The keys with the earliest Details::due.
  std::vector<std::pair<std::string, WallTime>> next_due(std::size_t limit);
  std::vector<std::string> paid_remotely();

  /// Empty if it was never set.
  std::string setting(const std::string& name);
  void set_setting(const std::string& name, const std::string& value);

 private:
  struct Open;
  explicit Journal(std::unique_ptr<Open> open);
  void write_details(const Entry& entry);
  void add_receipt(const Entry& entry, WallTime now);
  void claim_for(const std::string& provider);

  std::unique_ptr<Open> open_;
};

}  // namespace gavel::payment
