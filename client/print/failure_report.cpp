#include "client/print/failure_report.hpp"

#include <ostream>

#include "client/print/output.hpp"
#include "common/base/refusal_code.hpp"

namespace gavel::cli {
namespace {

RefusalCode general_code_of(Exit exit) {
  switch (exit) {
    case Exit::usage:
      return "usage"_code;
    case Exit::rejected:
      return "refused"_code;
    case Exit::not_found:
      return "not_found"_code;
    case Exit::no_quorum:
      return "unavailable"_code;
    case Exit::unknown:
      return "outcome_unknown"_code;
    case Exit::not_authorised:
      return "forbidden"_code;
    case Exit::interrupted:
      return "interrupted"_code;
    case Exit::ok:
    case Exit::internal:
      break;
  }
  return "internal"_code;
}

}  // namespace

void report_failure(std::ostream& out, const Failure& failure, Format format) {
  if (failure.message.empty()) return;
  out << "gavel: " << failure.message << '\n';
  if (format == Format::table || failure.code == Exit::ok) return;
  Row line;
  line["code"] = failure.refusal.empty() ? general_code_of(failure.code).name : failure.refusal;
  line["exit"] = static_cast<int>(failure.code);
  for (const wire::Doubt& one : failure.doubts)
    line["doubts"].push_back({{"code", one.code},
                              {"message", one.message},
                              {"wording", one.wording},
                              {"facts", one.facts},
                              {"answer", one.answer},
                              {"otherwise", one.otherwise}});
  out << line.dump(-1, ' ', true, Row::error_handler_t::replace) << '\n';
}

}  // namespace gavel::cli
