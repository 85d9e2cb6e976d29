// The back office's routes that take several requests to the cluster. Each runs on a worker thread, with a connection
// that acts for the visitor's login, so the cluster still checks the role for every request.
#pragma once

#include <stdexcept>
#include <string>
#include <vector>

#include "client/files/file_client.hpp"
#include "client/remote/sale_calls.hpp"
#include "client/web/api/shape.hpp"
#include "client/web/link.hpp"
#include "client/web/route.hpp"
#include "common/wire/shop/account.hpp"

namespace gavel::web {

/// Ends a task. The worker catches it and responds with the error.
struct TaskFailure : std::runtime_error {
  TaskFailure(cli::ErrorKind its_kind, const std::string& message) : std::runtime_error(message), kind(its_kind) {}
  cli::ErrorKind kind;
};

template <class T>
T must(cli::ClusterResult<T> result) {
  if (!result) throw TaskFailure(result.error().kind, result.error().message);
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

/// For what the visitor has sent.
template <class T>
T must(Result<T> result) {
  if (!result) throw TaskFailure(cli::ErrorKind::misused, result.error().message);
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

struct TaskCall {
  cli::Cluster& cluster;
  cli::FileClient& files;
  Fields named = {};         ///< The values in the path.
  std::string site = {};     ///< The site's address, without a slash at the end.
  shop::Caller caller = {};  ///< The visitor's login, for the shop's messages.
  Bytes request = {};        ///< The body, encoded as a message. Its field `file` is empty.
  Bytes file = {};           ///< The decoded field `file`.

  cli::SaleCalls open_sale() const { return must(cli::SaleCalls::open(cluster, named.at("sale"))); }
};

/// The request of a GET route.
struct NoFields {
  GAVEL_FIELDS();
};

enum class TaskRole : std::uint8_t { clerk, admin };

struct OfficeTask {
  std::string_view method;
  std::string_view path;
  TaskRole role;
  std::string_view summary;
  Shape request;
  std::optional<Shape> reply;  ///< Absent if the response is a file.
  std::function<Response(TaskCall&)> run;
};
using OfficeTasks = std::vector<OfficeTask>;

template <class Reply, class Body>
OfficeTask json_task(std::string_view method, std::string_view path, TaskRole role, std::string_view summary,
                     Reply (*run)(TaskCall&, const Body&)) {
  return {method, path, role, summary, shape_of(Body{}), shape_of(Reply{}), [run](TaskCall& call) {
            return json_response(json_of(run(call, must(wire::decode<Body>(call.request)))));
          }};
}

void add_draft_tasks(OfficeTasks& tasks);
void add_sale_tasks(OfficeTasks& tasks);
void add_party_tasks(OfficeTasks& tasks);
void add_ledger_tasks(OfficeTasks& tasks);
void add_cluster_tasks(OfficeTasks& tasks);
void add_import_tasks(OfficeTasks& tasks);
void add_export_tasks(OfficeTasks& tasks);
const OfficeTasks& office_tasks();

/// `settings` are those of the worker threads' connections.
void add_office_routes(Routes& routes, Loop& loop, Link& link, const cli::Settings& settings);

}  // namespace gavel::web
