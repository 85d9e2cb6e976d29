#include "node/process/metrics/scrape.hpp"

#include <algorithm>
#include <utility>
// Asio 1.74 uses std::exchange without its header. Only Beast's parser is used: its streams take long to compile.
#include <boost/beast/http/empty_body.hpp>
#include <boost/beast/http/parser.hpp>

#include "common/base/version.hpp"

namespace gavel::node {
namespace {

constexpr std::string_view kMethodNotAllowed = "405 Method Not Allowed";

std::string http_response(const Scrape& scrape, std::string_view status, std::string_view body,
                          std::string_view version_of_format = {}) {
  std::string out = scrape.http_1_0 ? "HTTP/1.0 " : "HTTP/1.1 ";
  out.append(status).append("\r\nServer: gavel-node/").append(kVersion);
  out.append("\r\nContent-Type: text/plain; ").append(version_of_format).append("charset=utf-8");
  out.append("\r\nCache-Control: no-store\r\nConnection: ").append(scrape.keep_alive ? "keep-alive" : "close");
  if (status == kMethodNotAllowed) out.append("\r\nAllow: GET, HEAD");
  out.append("\r\nContent-Length: ").append(std::to_string(body.size())).append("\r\n\r\n");
  if (!scrape.head) out.append(body);
  return out;
}

/// The parameter's value is ignored, because some clients rewrite `?ready` as `?ready=`.
bool has_query_parameter(std::string_view target, std::string_view name) {
  for (auto at = target.find('?'); at != std::string_view::npos; at = target.find('&')) {
    target.remove_prefix(at + 1);
    if (target.substr(0, target.find_first_of("=&")) == name) return true;
  }
  return false;
}

}  // namespace

std::optional<Scrape> take_scrape(std::string& input) {
  namespace http = boost::beast::http;
  http::request_parser<http::empty_body> parser;
  parser.header_limit(kMostScrapeBytes);
  boost::beast::error_code error;
  // RFC 9112, section 2.2: empty lines before a request are ignored.
  const std::size_t start = std::min(input.find_first_not_of("\r\n"), input.size());
  const auto used = start + parser.put(boost::asio::const_buffer(input.data(), input.size()) + start, error);
  if (error == http::error::need_more) {
    if (input.size() < kMostScrapeBytes) return {};
    error = http::error::header_limit;
  }
  if (error)
    return Scrape{.error_status = "400 Bad Request", .error_text = "invalid HTTP request: " + error.message() + "\n"};
  input.erase(0, used);
  const auto& request = parser.get();
  const auto path = request.target().substr(0, request.target().find('?'));
  Scrape scrape{.health = path == "/health",
                .ready = has_query_parameter({request.target().data(), request.target().size()}, "ready"),
                .head = request.method() == http::verb::head,
                .keep_alive = request.keep_alive() && parser.is_done(),  // A body is never read.
                .http_1_0 = request.version() == 10};
  if (!scrape.health && path != "/metrics") {
    scrape.error_status = "404 Not Found";
    scrape.error_text = "not found: use /metrics or /health\n";
  } else if (!scrape.head && request.method() != http::verb::get) {
    scrape.error_status = kMethodNotAllowed;
    scrape.error_text = "method not allowed: use GET\n";
  }
  return scrape;
}

std::string response_to(const Scrape& scrape, const Readings* readings) {
  constexpr std::string_view kUnavailable = "503 Service Unavailable";
  if (!scrape.error_status.empty()) return http_response(scrape, scrape.error_status, scrape.error_text);
  if (!readings) return http_response(scrape, kUnavailable, "the node is busy and did not respond in time\n");
  if (!scrape.health) return http_response(scrape, "200 OK", readings->metrics, "version=0.0.4; ");
  const std::string& problem = scrape.ready ? readings->unready_reason : readings->ailment;
  if (problem.empty()) return http_response(scrape, "200 OK", "ok\n");
  return http_response(scrape, kUnavailable, problem + "\n");
}

}  // namespace gavel::node
