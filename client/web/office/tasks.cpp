#include "client/web/office/tasks.hpp"

#include <algorithm>
#include <atomic>

#include "client/house/sheet/cancellation.hpp"
#include "client/web/api/calls.hpp"
#include "client/web/api/json_body.hpp"
#include "client/web/api/log_in.hpp"
#include "client/web/api/phrase_json.hpp"
#include "client/web/http/headers.hpp"
#include "client/web/photos/store_access.hpp"
#include "client/web/photos/workers.hpp"
#include "client/web/reader.hpp"
#include "common/base/check.hpp"

namespace gavel::web {
namespace {

/// For each of the two queues.
constexpr std::size_t kTaskThreads = 2;
/// This bounds the bodies in memory, and the length of each queue.
constexpr long kMostTasks = 16;
constexpr Duration kLongestTask = std::chrono::minutes(30);
constexpr std::size_t kWeightOfTask = 10;
/// Base64 makes a spreadsheet a third larger.
constexpr std::size_t kMaxSpreadsheetBody = std::size_t{32} << 20U;
constexpr std::size_t kMostKeys = 20'000;

/// These tasks can read the whole ledger or render a long file. They have their own queue and workers, so that a
/// cashier never waits for them.
bool is_long_task(const Route& route, const Fields& query) {
  constexpr std::string_view kPrefixes[]{
      "/api/ledger/reports/",  "/api/ledger/journal",     "/api/ledger/bank/",          "/api/ledger/open-documents",
      "/api/ledger/open-work", "/api/ledger/due-payouts", "/api/sales/{sale}/exports/", "/api/people/{person}/export"};
  const std::string_view path = route.path;
  if (path == "/api/ledger/closing-date") return route.method == "POST";
  if (path == "/api/ledger/summary" || path == "/api/ledger/uninvoiced") return !query.contains("sale");
  return std::ranges::any_of(kPrefixes, [path](std::string_view prefix) { return path.starts_with(prefix); });
}

struct PendingTask {
  const Route& route;
  Response (*run)(TaskCall&);
  Seat seat;
  Fields named;
  Fields query;
  std::string site;
  wire::Visitor visitor;
  std::string body = {};
  Response response = {};
};

Response malformed_response(const TaskFailure& failure) {
  if (!failure.phrase) return refusal(400, "malformed", failure.what(), failure.code);
  const Json body{{"verdict", "malformed"},
                  {"message", failure.what()},
                  {"code", failure.code.empty() ? "malformed" : failure.code},
                  {"phrase", phrase_tree(*failure.phrase)}};
  return json_response(text_of(body), 400);
}

Response response_for(const TaskFailure& failure) {
  using enum cli::ErrorKind;
  if (!failure.doubts.empty())
    return refusal_with_doubts(
        failure.what() + std::string(". If this is intended, send the request again with `despite`"), failure.code,
        failure.doubts);
  switch (failure.kind) {
    case misused:
      return malformed_response(failure);
    case not_allowed:
      return refusal(403, "forbidden", failure.what(), failure.code);
    case not_found:
      return refusal(404, "not_found", failure.what(), failure.code);
    case rejected:
      return refusal(409, "refused", failure.what(), failure.code);
    case unknown:
      return refusal(504, "unknown", failure.what(), "outcome_unknown"_code);
    case internal:
      return refusal(500, "refused", failure.what(), "internal"_code);
    default:
      return refusal(503, "unavailable", failure.what(), failure.code);
  }
}

Result<Bytes> from_base64(const std::string& text) {
  Bytes bytes(text.size(), '\0');
  std::size_t size = 0;
  if (sodium_base642bin(reinterpret_cast<unsigned char*>(bytes.data()), bytes.size(), text.data(), text.size(), "\r\n",
                        &size, nullptr, sodium_base64_VARIANT_ORIGINAL) != 0)
    return fail("invalid file: expected the file's contents in base64");
  bytes.resize(size);
  return bytes;
}

Result<void> read_body(const PendingTask& pending, TaskCall& call) {
  Json json = must(parse_json_body(pending.body, kMostKeys));
  if (const auto file = json.find("file"); file != json.end() && file->is_string()) {
    call.file = must(from_base64(file->get_ref<const std::string&>()));
    *file = "";
  }
  const Shape& shape = *pending.route.request.shape;
  // Other parameters are ignored, as they were before a task had any.
  if (pending.route.method == "GET")
    for (const Shape& part : shape.parts)
      if (const auto given = pending.query.find(part.field); given != pending.query.end())
        json[given->first] = from_parameter(part, given->second);
  wire::Writer writer(call.request);
  return write_as(shape, json, writer);
}

/// Runs on a worker thread.
Response run_task(const PendingTask& pending, const cli::Settings& settings, staff::BookTotalsCache& books,
                  staff::PeopleCache& records) {
  try {
    thread_local cli::Cluster cluster = must(cli::Cluster::at(settings));
    cluster.connection().act_for(pending.visitor);
    TaskCall call{cluster,
                  file_client(settings, pending.visitor),
                  settings,
                  pending.visitor,
                  books,
                  records,
                  pending.named,
                  pending.site,
                  {pending.visitor.credential.account, {pending.visitor.credential.log_in}}};
    must(read_body(pending, call));
    return pending.run(call);
  } catch (const TaskFailure& failure) {
    return response_for(failure);
  } catch (const std::exception& error) {
    return refusal(500, "refused", std::string("the web server could not complete the request: ") + error.what(),
                   "internal"_code);
  }
}

class TaskRunner {
 public:
  TaskRunner(Loop& loop, cli::Settings settings)
      : settings_(std::move(settings)), short_tasks_(loop), long_tasks_(loop) {}
  /// The queues then wait for their running tasks.
  ~TaskRunner() { stopping_ = true; }
  TaskRunner(const TaskRunner&) = delete;
  TaskRunner& operator=(const TaskRunner&) = delete;

  void start(const Call& call, Response (*respond)(TaskCall&)) {
    const Visit& visit = call.visit;
    const Request& request = visit->request;
    Queue& queue = is_long_task(call.route, request.query) ? long_tasks_ : short_tasks_;
    if (queue.seats.use_count() > kMostTasks)
      return visit->answer(
          refusal(429, "busy", "the back office has too many requests in progress; retry in a moment"));
    const auto pending =
        std::make_shared<PendingTask>(PendingTask{call.route, respond, queue.seats, call.named, request.query,
                                                  request.origin() + request.base, visitor_of(request)});
    const auto run = [this, workers = &queue.workers, pending, visit] {
      visit->allow(kLongestTask);
      workers->run(
          [this, pending] {
            const sheet::CancellationScope cancellation([this] {
              if (stopping_)
                throw TaskFailure(cli::ErrorKind::unavailable, "the web server is stopping; retry in a moment");
            });
            pending->response = run_task(*pending, settings_, books_, records_);
          },
          [pending, visit] { visit->answer(pending->response); });
    };
    if (!request.streams) {
      pending->body = request.body;
      return run();
    }
    if (media_type(request.header("content-type")) != kJson)
      return visit->answer(refusal(415, "malformed", "this request must have Content-Type: application/json"));
    visit->receive(
        kMaxSpreadsheetBody, refusal(413, "too_large", "the file is too large: the limit is 24 MB"),
        [pending](std::string_view piece) { pending->body += piece; }, run);
  }

 private:
  struct Queue {
    explicit Queue(Loop& loop) : workers(loop, kTaskThreads) {}
    Seat seats = std::make_shared<int>();
    Workers workers;
  };

  const cli::Settings settings_;
  staff::BookTotalsCache books_;
  staff::PeopleCache records_;
  std::atomic<bool> stopping_ = false;
  Queue short_tasks_;
  Queue long_tasks_;
};

}  // namespace

void start_task(const Call& call, Response (*run)(TaskCall&)) {
  Services& services = call.services;
  services.state<TaskRunner>(services.loop, services.settings).start(call, run);
}

Route with_task_limits(Route route) {
  GAVEL_CHECK(route.access >= Access::clerk, "only staff can make the server read a large body or occupy a worker");
  route.weight = kWeightOfTask;
  route.streams = route.method == "POST" && route.request.shape->has_field("file");
  return route;
}

void add_office_routes(Routes& routes) {
  for (const auto add :
       {add_draft_tasks, add_sale_tasks, add_guest_tasks, add_party_tasks, add_people_tasks, add_ledger_tasks,
        add_preview_tasks, add_result_tasks, add_cashier_tasks, add_cluster_tasks, add_import_tasks, add_export_tasks,
        add_books_tasks, add_bank_tasks, add_list_tasks, add_payout_tasks, add_photo_tasks})
    add(routes);
}

}  // namespace gavel::web
