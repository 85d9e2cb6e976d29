// The server's certificate. It follows its files, and warns before it expires.
#pragma once

#include "client/web/http/loop.hpp"
#include "client/web/http/transport.hpp"

namespace gavel::web {

class Certificate {
 public:
  /// Without a file, the server uses no TLS.
  Certificate(Loop& loop, std::string file, std::string key_file);

  /// Reads the files, and watches them from now on.
  Result<void> load();
  /// The same, but logs the result. After a failure, the previous certificate stays in use.
  void reload();
  /// Null without TLS.
  SSL_CTX* context() const { return context_.get(); }

 private:
  std::string version_of_files() const;
  void check();
  void warn_of_expiry();

  std::string file_;
  std::string key_file_;
  Timer timer_;
  TlsContext context_;
  std::string tried_version_;
  TimePoint warn_at_ = kLongAgo;
  bool was_expired_ = false;
};

}  // namespace gavel::web
