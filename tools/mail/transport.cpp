#include "tools/mail/transport.hpp"

#include <filesystem>
#include <utility>

#include "client/remote/private_file.hpp"

namespace gavel::mail {
namespace {

class Folder final : public Transport {
 public:
  explicit Folder(std::filesystem::path folder) : folder_(std::move(folder)) {}

  Delivery send(const Message& message, const std::function<bool()>& /*keep_waiting*/) override {
    const auto path = folder_ / (message.id.substr(0, message.id.find('@')) + ".eml");
    const auto written = cli::write_private(path.string(), to_mime(message));
    return written ? Delivery{} : Delivery{Outcome::deferred, written.error().message};
  }

 private:
  std::filesystem::path folder_;
};

}  // namespace

Result<std::unique_ptr<Transport>> folder_transport(const std::string& folder) {
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return fail("cannot create the folder " + folder + ": " + error.message());
  return std::make_unique<Folder>(folder);
}

}  // namespace gavel::mail
