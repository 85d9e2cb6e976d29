// Folds names and keywords for comparison. The results depend on the machine's version of ICU, so never store them, and
// never use them in a state machine.
#pragma once

#include <string>
#include <string_view>

namespace gavel::unicode {

/// In lower case, without the accents of Latin, Greek and Cyrillic letters. This is for headers and keywords. It must
/// not change, because a bank line's key depends on which headers are recognized.
std::string without_accents(std::string_view text);

/// The form that a name shares with its spellings in plain capitals. "Michał Wałęsik" and "MICHAL WALESIK" are equal,
/// and so are "Müller", "MUELLER" and "MULLER". Different people can therefore have the same folded name.
std::string folded_name(std::string_view name);

}  // namespace gavel::unicode
