// The checks of a machine's site and settings that its node cannot make.
#pragma once

#include "client/serve/house.hpp"

namespace gavel::serve {

/// Connects as a visitor would, and raises or clears the findings about certificates. Returns false if one is missing.
bool check_certificates(const House& house);

/// NAME=HASH for each setting that all machines must share. The cluster key salts the hashes, because some are secrets.
Words shared_settings(const House& house);
/// The names of the settings that both lists have, with different values.
Words differing_settings(const Words& own, const Words& other);

}  // namespace gavel::serve
