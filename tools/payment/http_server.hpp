// A small HTTP server for webhooks and the simulator's checkout page. It has a thread of its own.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "common/base/result.hpp"
#include "common/bus/endpoint.hpp"

struct MHD_Daemon;

namespace gavel::payment {

struct HttpRequest {
  std::string method = {};
  std::string path = {};
  std::string signature = {};  ///< The Stripe-Signature header.
  std::string body = {};
  bool too_large = false;
};

struct HttpResponse {
  unsigned status = 200;
  std::string body = {};
  std::string type = "text/plain; charset=utf-8";
  std::string location = {};
};

class HttpServer {
 public:
  using Handler = std::function<HttpResponse(const HttpRequest&)>;

  /// `listen` is ADDRESS:PORT. Without a port, it picks a free one.
  static Result<std::unique_ptr<HttpServer>> open(const std::string& listen, Handler handler);
  ~HttpServer();
  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;

  /// For example "http://127.0.0.1:7431".
  std::string url() const { return "http://" + bus::to_text(address_); }

 private:
  HttpServer() = default;

  Handler handler_;
  bus::Address address_;
  MHD_Daemon* daemon_ = nullptr;
};

}  // namespace gavel::payment
