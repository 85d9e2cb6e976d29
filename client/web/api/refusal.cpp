// Defined here, and not in http/, so that only one library compiles the JSON templates.
#include "client/web/api/json.hpp"
#include "client/web/http/exchange.hpp"

namespace gavel::web {

Response refusal(unsigned status, std::string_view verdict, std::string_view message, std::string_view code) {
  Response response = json_response(
      text_of({{"verdict", verdict}, {"message", message}, {"code", code.empty() ? verdict : code}}), status);
  if (status == 429 || status == 503) response.headers["Retry-After"] = "1";
  if (status == 401) response.headers["WWW-Authenticate"] = "Bearer";
  return response;
}

}  // namespace gavel::web
