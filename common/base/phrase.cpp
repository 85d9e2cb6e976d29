#include "common/base/phrase.hpp"

#include <memory>
#include <utility>

namespace gavel {

Phrase::Phrase(const Error& error)
    : Phrase(error.phrase && error.phrase->text() == error.message ? *error.phrase : Phrase(error.message)) {}

Phrase Phrase::field(std::string_view key) {
  Phrase named(key);
  named.code_ = "field";
  named.values_.emplace_back(key);
  return named;
}

Phrase Phrase::filled(std::string_view code, std::vector<Phrase> values) {
  Phrase out;
  out.code_ = code;
  for (auto at = code.find('{'); at != std::string_view::npos; at = code.find('{')) {
    out.text_.append(code.substr(0, at)).append(values.at(static_cast<std::size_t>(code[at + 1] - '0')).text_);
    code.remove_prefix(at + 3);
  }
  out.text_ += code;
  out.values_ = std::move(values);
  return out;
}

Phrase& Phrase::append(Phrase next, std::string_view separator) {
  if (next.empty()) return *this;
  if (empty()) return *this = std::move(next);
  // A sequence stays flat, so that a long list does not nest deeply.
  if (!code_.empty() || values_.empty()) {
    Phrase first = std::exchange(*this, Phrase(text_));
    values_.push_back(std::move(first));
  }
  text_.append(separator).append(next.text_);
  values_.emplace_back(separator);
  values_.push_back(std::move(next));
  return *this;
}

tl::unexpected<Error> fail(ErrorCode code, Phrase why) {
  const auto kept = std::make_shared<const Phrase>(std::move(why));
  return fail(Error{.message = kept->text(), .code = code, .phrase = kept});
}

tl::unexpected<Error> fail(Phrase why) { return fail(ErrorCode::unspecified, std::move(why)); }

tl::unexpected<Error> fail(RefusalCode refusal, Phrase why) {
  auto failed = fail(std::move(why));
  failed.value().refusal = refusal;
  return failed;
}

}  // namespace gavel
