#include "common/wire/services/doubts.hpp"

#include <algorithm>
#include <format>

#include "common/base/digest.hpp"

namespace gavel::wire {
namespace {

constexpr std::size_t kMostListedFacts = 20;

}  // namespace

Doubt make_doubt(RefusalCode code, const Phrase& words, RefusalCode otherwise) {
  const auto sealed = [&words](std::string_view name) {
    return name.empty() ? std::string() : std::format("{}:{:x}", name, digest_of(words.text()).value);
  };
  Doubt doubt{.code = code.name,
              .message = words.text(),
              .wording = std::string(words.code()),
              .answer = sealed(code),
              .otherwise = sealed(otherwise)};
  for (const Phrase& value : words.values()) doubt.facts.push_back(value.text());
  return doubt;
}

std::string answer_to(const Doubt& doubt, const Despite& despite) {
  const auto is_given = [&despite](const std::string& answer) {
    return !answer.empty() && (std::ranges::contains(despite, answer) ||
                               std::ranges::contains(despite, answer.substr(0, answer.find(':'))));
  };
  if (is_given(doubt.answer) == is_given(doubt.otherwise)) return {};
  return is_given(doubt.answer) ? doubt.answer : doubt.otherwise;
}

Result<void> check_answered(const Doubts& doubts, const Despite& despite) {
  const Doubt* first = nullptr;
  std::string messages;
  for (const Doubt& one : doubts) {
    if (!answer_to(one, despite).empty()) continue;
    if (first == nullptr) first = &one;
    messages += one.message + ". ";
  }
  if (first == nullptr) return {};
  return fail(RefusalCode{first->code.c_str()},
              messages + "If this is intended, send the request again with the code of each doubt in `despite`");
}

std::string listed_facts(const std::vector<std::string>& names) {
  std::string text;
  for (std::size_t i = 0; i < std::min(names.size(), kMostListedFacts); ++i) text += (i == 0 ? "" : ", ") + names[i];
  return names.size() > kMostListedFacts ? std::format("{} (+{})", text, names.size() - kMostListedFacts) : text;
}

}  // namespace gavel::wire
