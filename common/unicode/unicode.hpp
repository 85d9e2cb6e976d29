// Normalization and case folding of UTF-8 text. The results depend on the machine's version of ICU, so a state machine
// must never call these functions: its replicas could disagree.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace gavel::unicode {

enum class Form { nfc, nfd, nfkc };

bool is_valid(std::string_view text);
bool is_ascii(std::string_view text);
/// Text that is not valid UTF-8 is returned unchanged, here and in `folded`.
std::string normalized(std::string_view text, Form form);
/// Two texts have the same folded form if they differ only in case, normalization and invisible characters.
std::string folded(std::string_view text);
/// The number of code points in the composed form.
std::size_t length(std::string_view text);
/// One list for each distinct letter of the text that has several cases and is not ASCII: the letter itself, followed
/// by its other spellings.
std::vector<std::vector<std::string>> other_cases(std::string_view text);

}  // namespace gavel::unicode
