// What a member keeps of its own life beside its log: the file `life` of its data directory (common/hosting/
// life_record.hpp). Without it an old copy of the data would pass for newer with each start.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/hosting/life_record.hpp"
#include "common/store/identity.hpp"

namespace gavel::group {

class Life {
 public:
  /// Error: the data were found to be an old copy before, or the file cannot be written. One that is damaged says
  /// nothing: the others are asked all the same.
  static Result<Life> open(const std::string& directory, const store::NodeIdentity& identity);

  /// Those in which this member took part before; empty: none, or it is not known.
  const Lives& former() const { return former_; }
  /// This one does from now on. Durable on return, before the member says anything to its group.
  Result<void> take_part();
  /// The data are an old copy, and stay out for good.
  Result<void> give_up(const std::string& why);

 private:
  Result<void> write() const;

  std::string directory_;
  Incarnation self_;
  Lives former_;
  hosting::LifeRecord record_;
};

}  // namespace gavel::group
