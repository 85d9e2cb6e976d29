// What was charged, by key: an SQLite file, one row a key, which is never removed. What is written together() is on the
// disk when that returns, by one sync, or not there at all. Anybody may read the file meanwhile (`sqlite3`).
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "common/base/money.hpp"
#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace gavel::payment {

enum class State : std::uint8_t {
  approved,
  declined,
  undone,  ///< given back, or ended before anything was charged
};

/// What a key stands for.
struct Entry {
  std::string key;
  State state = State::approved;
  std::string payer;
  std::optional<Money> amount;  ///< none: the key was ended before a charge came
};

class Journal {
 public:
  /// Makes the file if it is not there.
  static Result<std::unique_ptr<Journal>> open(const std::string& file);
  ~Journal();
  Journal(const Journal&) = delete;
  Journal& operator=(const Journal&) = delete;

  /// `work` reads and writes by the functions below, which are for it alone. After an error it is not known what the
  /// disk has: nobody may be told what `work` found, until the file was opened anew.
  Result<void> together(const std::function<void()>& work);

  std::optional<Entry> find(const std::string& key);
  /// There is none of that key.
  void add(const Entry& entry, WallTime now);
  /// Of an approved one.
  void undo(const std::string& key, WallTime now);

 private:
  struct Open;
  explicit Journal(std::unique_ptr<Open> open);
  std::unique_ptr<Open> open_;
};

}  // namespace gavel::payment
