#include "node/access/name_matcher.hpp"

#include "common/base/digest.hpp"

namespace gavel::access {

bool NameMatcher::are_alike(std::string_view name, std::string_view other) {
  if (last_answer_ && name == last_name_ && other == last_other_) return *last_answer_;
  if (likenesses_.size() >= kMostRemembered) likenesses_.clear();
  const auto remembered = [this](std::string_view one) -> const shop::Likeness& {
    auto& likeness = likenesses_[digest_of(one).value];
    if (likeness.empty()) likeness = likeness_of(one);
    return likeness;
  };
  last_name_ = name;
  last_other_ = other;
  return last_answer_.emplace(look_alike(remembered(name), remembered(other)));
}

}  // namespace gavel::access
