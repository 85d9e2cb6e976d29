// The syntax of HTTP header values (RFC 9110).
#pragma once

#include <ctime>
#include <string>
#include <string_view>

namespace gavel::web {

/// Returns the type of a Content-Type value in lower case, without its parameters.
std::string media_type(std::string_view content_type);
/// Returns whether an Accept-Encoding value permits gzip.
bool accepts_gzip(std::string_view accept_encoding);
/// Returns whether an If-None-Match value names this entity tag. The comparison is weak, as that header requires.
bool names_tag(std::string_view if_none_match, std::string_view tag);
/// Returns whether the text consists of the characters of a host name or address, with an optional port.
bool is_authority(std::string_view text);
/// Formats a time as "Sun, 06 Nov 1994 08:49:37 GMT".
std::string http_date(std::time_t time);

}  // namespace gavel::web
