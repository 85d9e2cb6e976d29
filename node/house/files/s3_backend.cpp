#include "node/house/files/s3_backend.hpp"

#include <curl/curl.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <map>
#include <pugixml.hpp>
#include <random>
#include <sstream>
#include <thread>
#include <utility>

#include "common/base/ascii.hpp"
#include "common/base/check.hpp"
#include "common/base/escape.hpp"
#include "common/store/file.hpp"

namespace gavel::files {
namespace {

constexpr long kConnectSeconds = 5;
constexpr long kStalledSeconds = 30;
constexpr long kUploadSeconds = 300;
/// Far below the time for which uploads respect the marker of a removal.
constexpr long kRequestSeconds = 30;
constexpr std::size_t kMaxResponseBytes = 4U << 20U;
/// The pause before a repeated request doubles from this value. No attempt begins later than kRetryWindow after the
/// first, so a removal still ends long before its marker expires.
constexpr std::chrono::milliseconds kFirstBackoff{200};
constexpr std::chrono::seconds kRetryWindow{20};
/// A listing follows continuation tokens for at most this long.
constexpr std::chrono::seconds kListingWindow{60};

std::string trimmed(const std::string& text) {
  const auto first = text.find_first_not_of(" \t\r\n\"");
  return first == std::string::npos ? "" : text.substr(first, text.find_last_not_of(" \t\r\n\"") - first + 1);
}

std::string base64_of_md5(const Bytes& md5) {
  std::array<unsigned char, 32> text{};
  EVP_EncodeBlock(text.data(), reinterpret_cast<const unsigned char*>(md5.data()), static_cast<int>(md5.size()));
  return reinterpret_cast<const char*>(text.data());
}

/// Parses "2026-12-01T10:00:00.000Z" to the second.
std::optional<WallTime> parse_timestamp(const char* text) {
  std::tm parts{};
  if (::strptime(text, "%Y-%m-%dT%H:%M:%S", &parts) == nullptr) return {};
  return WallTime{::timegm(&parts) * 1'000'000};
}

struct Exchange {
  const std::atomic<bool>* stop = nullptr;
  const Contents* upload = nullptr;
  std::uint64_t sent = 0;
  long status = 0;
  Bytes body = {};
  std::map<std::string, std::string> headers = {};  ///< Names in upper case.
};

std::size_t on_s3_body(char* data, std::size_t /*one*/, std::size_t size, void* context) {
  Bytes& body = static_cast<Exchange*>(context)->body;
  if (body.size() + size > kMaxResponseBytes) return 0;
  body.append(data, size);
  return size;
}

std::size_t on_s3_header(char* data, std::size_t /*one*/, std::size_t size, void* context) {
  const std::string line(data, size);
  if (const auto colon = line.find(':'); colon != std::string::npos)
    static_cast<Exchange*>(context)->headers[upper_case(line.substr(0, colon))] = trimmed(line.substr(colon + 1));
  return size;
}

std::size_t on_s3_upload(char* data, std::size_t /*one*/, std::size_t room, void* context) {
  auto& exchange = *static_cast<Exchange*>(context);
  const auto length = std::min<std::uint64_t>(room, exchange.upload->size - exchange.sent);
  const auto piece = exchange.upload->read(exchange.sent, length);
  if (!piece) return CURL_READFUNC_ABORT;
  exchange.sent += piece->size();
  return piece->copy(data, piece->size());
}

/// libcurl rewinds an upload when it finds that a reused connection was closed.
int on_s3_seek(void* context, curl_off_t offset, int /*origin*/) {
  static_cast<Exchange*>(context)->sent = static_cast<std::uint64_t>(offset);
  return CURL_SEEKFUNC_OK;
}

int on_s3_progress(void* context, curl_off_t /*a*/, curl_off_t /*b*/, curl_off_t /*c*/, curl_off_t /*d*/) {
  return *static_cast<Exchange*>(context)->stop ? 1 : 0;
}

/// Only such words of an error are shown. The rest of it can repeat the access key and the signed request.
std::string s3_word(std::string text) {
  std::erase_if(text,
                [](char letter) { return std::isalnum(static_cast<unsigned char>(letter)) == 0 && letter != '-'; });
  return text.substr(0, 64);
}

bool is_temporary_s3_error(const Exchange& done) {
  return done.status == 408 || done.status == 429 || (done.status >= 500 && done.status != 501 && done.status != 507) ||
         (done.status == 400 && done.body.find("<Code>RequestTimeout</Code>") != Bytes::npos);
}

class S3Backend final : public Backend {
 public:
  S3Backend(const Location& location, std::string credentials_file, const std::atomic<bool>& stop)
      : region_(location.region),
        address_(location.address),
        credentials_file_(std::move(credentials_file)),
        stop_(stop) {
    static const CURLcode kInitialized = curl_global_init(CURL_GLOBAL_DEFAULT);
    curl_.reset(curl_easy_init());
    GAVEL_CHECK(kInitialized == CURLE_OK && curl_, "libcurl can be initialized");
    const std::string& url = location.address;
    const auto after_bucket = url.find('/', url.find('/', url.find("//") + 2) + 1);
    bucket_ = url.substr(0, after_bucket);
    if (after_bucket != std::string::npos) prefix_ = url.substr(after_bucket + 1) + "/";
  }

  Result<void> create() override {
    const auto listed = list("", "", 1);
    if (listed) return {};
    if (listed.error().code != ErrorCode::not_found) return failed(listed.error());
    const Bytes region = region_ == kDefaultRegion ? ""
                                                   : "<CreateBucketConfiguration><LocationConstraint>" + region_ +
                                                         "</LocationConstraint></CreateBucketConfiguration>";
    const Contents body = Contents::of(region);
    if (auto made = request("PUT", bucket_, &body); !made) return failed(made.error());
    return {};
  }

  Result<void> write(const std::string& key, const Contents& contents) override {
    if (auto written = request("PUT", url_of(key), &contents); !written) return failed(written.error());
    return {};
  }

  Result<FilePiece> read(const std::string& key, std::uint64_t offset, std::size_t length) override {
    auto got = request("GET", url_of(key), nullptr, std::to_string(offset) + "-" + std::to_string(offset + length - 1));
    if (!got) return failed(got.error());
    if (got->status != 206)  // The service ignored the range.
      return FilePiece{got->body.size(), got->body.substr(std::min<std::uint64_t>(offset, got->body.size()), length)};
    const std::string& range = got->headers["CONTENT-RANGE"];
    const std::uint64_t size = std::strtoull(range.c_str() + (range.find('/') + 1), nullptr, 10);
    if (got->body.size() > length || size < offset + got->body.size()) return not_s3("a wrong range of bytes");
    return FilePiece{size, std::move(got->body)};
  }

  /// A page may be short or empty although more objects follow, so this reads pages until it has `limit` objects.
  Result<Listing> list(const std::string& prefix, const std::string& after, std::size_t limit) override {
    const auto deadline = std::chrono::steady_clock::now() + kListingWindow;
    Listing listing;
    for (std::string token;;) {
      auto next = add_page(prefix, after, token, limit - listing.objects.size(), listing);
      if (!next) return failed(next.error());
      if (!listing.more || listing.objects.size() >= limit) return listing;
      if (next->empty() || *next == token || std::chrono::steady_clock::now() >= deadline) break;
      token = *std::move(next);
    }
    // Callers would take an empty listing to mean that there is no such object.
    if (listing.objects.empty()) return not_s3("an incomplete list of objects");
    return listing;
  }

  Result<void> remove(const std::string& key) override {
    const auto removed = request("DELETE", url_of(key));
    if (!removed && removed.error().code != ErrorCode::not_found) return failed(removed.error());
    return {};
  }

 private:
  std::string url_of(const std::string& key) const { return bucket_ + "/" + prefix_ + key; }

  tl::unexpected<Error> not_s3(const std::string& what) const {
    return fail(ErrorCode::io, bucket_ + " responded with " + what + "; check that it is the URL of an S3 bucket");
  }

  /// Returns the continuation token for the next page.
  Result<std::string> add_page(const std::string& prefix, const std::string& after, const std::string& token,
                               std::size_t limit, Listing& listing) {
    // The parameters are in alphabetical order, as the signature requires.
    // libcurl signs the URL as it is written, so the query must already be in the canonical form.
    std::string url = bucket_ + "?" + (token.empty() ? "" : "continuation-token=" + percent_encoded(token) + "&") +
                      "list-type=2&max-keys=" + std::to_string(limit);
    if (!prefix_.empty() || !prefix.empty()) url += "&prefix=" + percent_encoded(prefix_ + prefix);
    if (token.empty() && !after.empty()) url += "&start-after=" + percent_encoded(prefix_ + after);
    auto got = request("GET", url);
    if (!got) return failed(got.error());
    pugi::xml_document document;
    const bool parsed = document.load_buffer(got->body.data(), got->body.size());
    const auto result = document.child("ListBucketResult");
    const auto now = curl_getdate(got->headers["DATE"].c_str(), nullptr);
    if (!parsed || !result || now < 0) return not_s3("something other than a dated list of objects");
    listing.more = result.child("IsTruncated").text().as_bool();
    listing.now = {now * 1'000'000};
    for (const auto& object : result.children("Contents")) {
      const std::string key = object.child_value("Key");
      const auto written = parse_timestamp(object.child_value("LastModified"));
      if (!written || !key.starts_with(prefix_ + prefix)) return not_s3("an invalid list of objects");
      listing.objects.push_back({key.substr(prefix_.size()), object.child("Size").text().as_ullong(), *written});
    }
    return result.child_value("NextContinuationToken");
  }

  /// Repeats a request after a temporary error, with exponential backoff. Jitter keeps the workers from retrying
  /// together.
  Result<Exchange> request(const char* method, const std::string& url, const Contents* upload = nullptr,
                           const std::string& range = {}) {
    using Clock = std::chrono::steady_clock;
    auto done = perform(method, url, upload, range);
    const auto deadline = Clock::now() + kRetryWindow;
    for (auto backoff = kFirstBackoff; done && is_temporary_s3_error(*done) && !stop_; backoff *= 2) {
      const std::chrono::seconds asked(
          std::clamp(std::strtol(done->headers["RETRY-AFTER"].c_str(), nullptr, 10), 0L, 3600L));
      const auto again = Clock::now() + asked + backoff * std::uniform_int_distribution(75, 125)(jitter_) / 100;
      if (again > deadline) break;
      while (!stop_ && Clock::now() < again) std::this_thread::sleep_for(std::chrono::milliseconds(20));
      done = perform(method, url, upload, range);
    }
    if (!done || done->status / 100 == 2) return done;
    return error_in(*done);
  }

  tl::unexpected<Error> error_in(Exchange& done) const {
    pugi::xml_document document;
    document.load_buffer(done.body.data(), done.body.size());
    const std::string code = s3_word(document.child("Error").child_value("Code"));
    std::string region = s3_word(done.headers["X-AMZ-BUCKET-REGION"]);
    if (region.empty()) region = s3_word(document.child("Error").child_value("Region"));
    const bool redirects = done.status / 100 == 3;
    std::string advice;
    if (is_temporary_s3_error(done))
      advice = "; the service is busy or unavailable, so try again later";
    else if (!region.empty() && (region != region_ || redirects) && done.status != 404)
      advice =
          "; the bucket is in the region " + region + ", so use --region " + region + " and that region's endpoint";
    else if (redirects)
      advice = "; check the endpoint in the URL, and the region";
    else if (done.status == 401 || done.status == 403)
      advice = "; check the node's S3 credentials, the region and the machine's clock";
    return fail(
        done.status == 404 ? ErrorCode::not_found : ErrorCode::io,
        bucket_ + " responded with HTTP " + std::to_string(done.status) + (code.empty() ? "" : " " + code) + advice);
  }

  Result<Exchange> perform(const char* method, const std::string& url, const Contents* upload,
                           const std::string& range) {
    const auto credentials = read_s3_credentials(credentials_file_, address_);
    if (!credentials) return failed(credentials.error());
    std::unique_ptr<curl_slist, decltype(&curl_slist_free_all)> headers(nullptr, curl_slist_free_all);
    const auto add = [&](const std::string& line) {
      headers.reset(curl_slist_append(headers.release(), line.c_str()));
    };
    // AWS requires the SHA-256, which libcurl omits. Some services check only the MD5.
    add("x-amz-content-sha256: " + to_hex(upload ? upload->sha256 : Contents::of("").sha256));
    if (upload) add("Content-MD5: " + base64_of_md5(upload->md5));
    if (!credentials->session_token.empty()) add("x-amz-security-token: " + credentials->session_token);

    Exchange exchange{&stop_, upload};
    CURL* curl = curl_.get();
    curl_easy_reset(curl);
    curl_easy_setopt(curl, CURLOPT_URL, url.c_str());
    curl_easy_setopt(curl, CURLOPT_CUSTOMREQUEST, method);
    curl_easy_setopt(curl, CURLOPT_AWS_SIGV4, ("aws:amz:" + region_ + ":s3").c_str());
    curl_easy_setopt(curl, CURLOPT_USERNAME, credentials->access_key.c_str());
    curl_easy_setopt(curl, CURLOPT_PASSWORD, credentials->secret_key.c_str());
    curl_easy_setopt(curl, CURLOPT_HTTPHEADER, headers.get());
    curl_easy_setopt(curl, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(curl, CURLOPT_CONNECTTIMEOUT, kConnectSeconds);
    curl_easy_setopt(curl, CURLOPT_LOW_SPEED_LIMIT, 1L);
    curl_easy_setopt(curl, CURLOPT_LOW_SPEED_TIME, kStalledSeconds);
    curl_easy_setopt(curl, CURLOPT_TIMEOUT, upload ? kUploadSeconds : kRequestSeconds);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, on_s3_body);
    curl_easy_setopt(curl, CURLOPT_WRITEDATA, &exchange);
    curl_easy_setopt(curl, CURLOPT_HEADERFUNCTION, on_s3_header);
    curl_easy_setopt(curl, CURLOPT_HEADERDATA, &exchange);
    curl_easy_setopt(curl, CURLOPT_XFERINFOFUNCTION, on_s3_progress);
    curl_easy_setopt(curl, CURLOPT_XFERINFODATA, &exchange);
    curl_easy_setopt(curl, CURLOPT_NOPROGRESS, 0L);
    if (const char* authorities = std::getenv("AWS_CA_BUNDLE")) curl_easy_setopt(curl, CURLOPT_CAINFO, authorities);
    if (!range.empty()) curl_easy_setopt(curl, CURLOPT_RANGE, range.c_str());
    if (upload) {
      curl_easy_setopt(curl, CURLOPT_UPLOAD, 1L);
      curl_easy_setopt(curl, CURLOPT_INFILESIZE_LARGE, static_cast<curl_off_t>(upload->size));
      curl_easy_setopt(curl, CURLOPT_READFUNCTION, on_s3_upload);
      curl_easy_setopt(curl, CURLOPT_READDATA, &exchange);
      curl_easy_setopt(curl, CURLOPT_SEEKFUNCTION, on_s3_seek);
      curl_easy_setopt(curl, CURLOPT_SEEKDATA, &exchange);
    }
    const CURLcode code = curl_easy_perform(curl);
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &exchange.status);
    curl_easy_reset(curl);  // The options point to local variables.
    if (code != CURLE_OK) return fail(ErrorCode::io, "cannot reach " + bucket_ + ": " + curl_easy_strerror(code));
    return exchange;
  }

  std::string bucket_;  ///< Its URL.
  std::string prefix_;  ///< Empty, or ends with a slash.
  std::string region_;
  std::string address_;
  std::string credentials_file_;
  const std::atomic<bool>& stop_;
  std::minstd_rand jitter_{std::random_device()()};
  std::unique_ptr<CURL, decltype(&curl_easy_cleanup)> curl_{nullptr, curl_easy_cleanup};
};

}  // namespace

Result<S3Credentials> read_s3_credentials(const std::string& file, const std::string& address) {
  std::map<std::string, std::map<std::string, std::string>> sections;
  if (!file.empty()) {
    const auto text = store::File::open_to_read(file).and_then([](const auto& one) { return one.read(0, 16384); });
    if (!text) return fail(ErrorCode::io, "cannot read the S3 credentials: " + text.error().message);
    std::istringstream lines(*text);
    std::string section;
    for (std::string line; std::getline(lines, line);) {
      line = trimmed(line);
      if (line.starts_with('['))
        section = line.find("://") == std::string::npos ? "" : line;
      else if (const auto equals = line.find('='); equals != std::string::npos)
        sections[section].emplace(upper_case(trimmed(line.substr(0, equals))), trimmed(line.substr(equals + 1)));
    }
  }
  auto& own = sections['[' + address + ']'];
  auto& values = own.empty() ? sections[""] : own;
  const auto value = [&](const char* name) -> std::string {
    if (!file.empty()) return values[name];
    const char* variable = std::getenv(name);
    return variable ? variable : "";
  };
  S3Credentials found{value("AWS_ACCESS_KEY_ID"), value("AWS_SECRET_ACCESS_KEY"), value("AWS_SESSION_TOKEN"),
                      own["AWS_REGION"]};
  if (!found.access_key.empty() && !found.secret_key.empty()) return found;
  return fail(ErrorCode::io, file.empty() ? "this node has no S3 credentials; start it with --s3-credentials FILE"
                                          : file + " must set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY");
}

std::unique_ptr<Backend> s3_backend(const Location& location, std::string credentials_file,
                                    const std::atomic<bool>& stop) {
  return std::make_unique<S3Backend>(location, std::move(credentials_file), stop);
}

}  // namespace gavel::files
