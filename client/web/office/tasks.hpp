// The back office's routes that take several requests to the cluster. Each runs on a worker thread, with a connection
// that acts for the visitor's login, so the cluster still checks the role for every request.
#pragma once

#include <optional>
#include <stdexcept>
#include <string>
#include <vector>

#include "client/house/files/file_client.hpp"
#include "client/house/staff/book_totals.hpp"
#include "client/house/staff/people_cache.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "client/web/api/shape.hpp"
#include "client/web/link.hpp"
#include "client/web/route.hpp"
#include "common/base/phrase.hpp"
#include "common/wire/shop/account.hpp"

namespace gavel::web {

/// Ends a task. The worker catches it and responds with the error.
struct TaskFailure : std::runtime_error {
  TaskFailure(cli::ErrorKind its_kind, const std::string& message, std::string its_code = {})
      : std::runtime_error(message), kind(its_kind), code(std::move(its_code)) {}
  explicit TaskFailure(const cli::ClusterError& error) : TaskFailure(error.kind, error.message, error.code) {
    doubts = error.doubts;
  }
  /// For what the visitor has sent.
  explicit TaskFailure(const Error& error) : TaskFailure(cli::ErrorKind::misused, error.message, error.refusal.name) {
    if (error.phrase) phrase.emplace(error);
  }
  cli::ErrorKind kind;
  std::string code;
  std::optional<Phrase> phrase;  ///< Set if the pages can translate the message.
  wire::Doubts doubts;
};

template <class T>
T must(cli::ClusterResult<T> result) {
  if (!result) throw TaskFailure(result.error());
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

template <class T>
T must(Result<T> result) {
  if (!result) throw TaskFailure(result.error());
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

struct TaskCall {
  cli::Cluster& cluster;
  cli::FileClient& files;
  const cli::Settings& settings;  ///< For further connections, which must act for `visitor`.
  const wire::Visitor& visitor;
  staff::BookTotalsCache& books;
  staff::PeopleCache& records;
  Fields named = {};         ///< The values in the path.
  std::string site = {};     ///< The site's address, without a slash at the end.
  shop::Caller caller = {};  ///< The visitor's login, for the shop's messages.
  Bytes request = {};        ///< The body, encoded as a message. Its field `file` is empty.
  Bytes file = {};           ///< The decoded field `file`.

  cli::RemoteSale open_sale() const { return must(cli::RemoteSale::open(cluster, named.at("sale"))); }
};

/// The request of a task that has only path parameters.
struct NoFields {
  GAVEL_FIELDS();
};

/// Reads the body, and calls `run` on a worker thread.
void start_task(const Call& call, Response (*run)(TaskCall&));
/// Sets the limits that all tasks have.
Route with_task_limits(Route route);

template <class Function>
struct TaskTypes;
template <class ItsReply, class ItsBody>
struct TaskTypes<ItsReply (*)(TaskCall&, const ItsBody&)> {
  using Reply = ItsReply;
  using Body = ItsBody;
};

template <auto kRun>
Response respond_with(TaskCall& call) {
  const auto body = must(wire::decode<typename TaskTypes<decltype(kRun)>::Body>(call.request));
  call.cluster.answers() = {};
  if constexpr (requires { body.despite; }) call.cluster.answers().despite = body.despite;
  auto reply = kRun(call, body);
  if constexpr (std::same_as<decltype(reply), Response>)
    return reply;
  else
    return json_response(json_of(reply));
}

/// Returns the route of a function `Reply run(TaskCall&, const Body&)`. Body is the JSON body of a POST or the query of
/// a GET. Reply is sent as JSON. `access` is clerk or admin.
template <auto kRun>
Route task(std::string_view method, std::string_view path, Access access, std::string_view summary) {
  using Types = TaskTypes<decltype(kRun)>;
  const Handler handle = [](const Call& call) { start_task(call, respond_with<kRun>); };
  return with_task_limits(
      {method, path, access, summary, handle, json_body<typename Types::Body>(), json_body<typename Types::Reply>()});
}

/// The same for a GET whose function returns a Response with a file. Separate its media types with commas.
template <auto kRun>
Route file_task(std::string_view path, std::string_view media_types, Access access, std::string_view summary) {
  using Types = TaskTypes<decltype(kRun)>;
  const Handler handle = [](const Call& call) { start_task(call, respond_with<kRun>); };
  return with_task_limits({"GET", path, access, summary, handle, json_body<typename Types::Body>(), {media_types}});
}

void add_draft_tasks(Routes& routes);
void add_sale_tasks(Routes& routes);
void add_photo_tasks(Routes& routes);
void add_guest_tasks(Routes& routes);
void add_party_tasks(Routes& routes);
void add_payout_tasks(Routes& routes);
void add_people_tasks(Routes& routes);
void add_list_tasks(Routes& routes);
void add_ledger_tasks(Routes& routes);
void add_books_tasks(Routes& routes);
void add_preview_tasks(Routes& routes);
void add_result_tasks(Routes& routes);
void add_cashier_tasks(Routes& routes);
void add_cluster_tasks(Routes& routes);
void add_bank_tasks(Routes& routes);
void add_import_tasks(Routes& routes);
void add_export_tasks(Routes& routes);
/// Adds all of the above.
void add_office_routes(Routes& routes);

}  // namespace gavel::web
