// A buyer's invoices and a consignor's settlements. A file is served only after the ledger has returned its document
// for the visitor's login, so a hash alone never gives access to it.
#include "client/house/documents/issued_files.hpp"
#include "client/web/api/log_in.hpp"
#include "client/web/customer/routes.hpp"
#include "client/web/photos/store_access.hpp"
#include "client/web/photos/workers.hpp"
#include "client/web/reader.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/wire/ledger/messages.hpp"

namespace gavel::web {
namespace {

constexpr std::size_t kPdfThreads = 2;
constexpr std::size_t kMostPdfRequests = 64;
/// A PDF that is not stored yet has to be rendered.
constexpr std::size_t kWeightOfPdf = 50;

struct OwnDocument {
  std::int64_t total = 0;
  std::int64_t paid = 0;
  std::int64_t balance = 0;
  ledger::Statement statement = {};
  GAVEL_FIELDS(total, paid, balance, statement);
  static constexpr FieldNote kNotes[]{{"balance", "What the buyer still owes, or the consignor is still owed"}};
};

struct OwnDocuments {
  std::vector<OwnDocument> documents = {};
  std::uint64_t next = 0;
  GAVEL_FIELDS(documents, next);
  static constexpr FieldNote kNotes[]{{"next", "0 on the last page"}};
};

void ask_ledger(Link& link, const Visit& visit, const Bytes& question, const Link::Found<ledger::Documents>& found) {
  if (!LogIn::of(visit->request)) return visit->answer(without_log_in());
  const auto answered = [found](const client::Outcome& outcome) {
    auto page = answer_in<ledger::Documents, ledger::Answer>(outcome);
    if (page) return found(*std::move(page));
    const auto refused = answer_in<ledger::Refused, ledger::Answer>(outcome);
    found(tl::unexpected(refused ? refusal(404, "not_found", refused->message, refused->code) : refusal_for(outcome)));
  };
  link.find_standing(requests::Group::ledger, false,
                     or_refuse(visit, [&link, visit, question, answered](GroupId group) {
                       Reader{&link, group, {}, visitor_of(visit->request)}.ask(question, answered);
                     }));
}

void serve_list(Link& link, const Visit& visit) {
  ledger::AskOwnDocuments question{.account = LogIn::of(visit->request).value_or(LogIn{}).account};
  for (const auto& [name, value] : visit->request.query) {
    const auto after = number_in(value);
    if (name != "after" || !after) return visit->answer(refusal(400, "malformed", "invalid query: expected after=N"));
    question.after = *after;
  }
  ask_ledger(link, visit, wire::encode_as<ledger::Question>(question),
             or_refuse(visit, [visit](const ledger::Documents& page) {
               OwnDocuments own{.next = page.next};
               for (const ledger::DocumentView& view : page.documents)
                 own.documents.push_back({ledger::total_of(view.statement.document), ledger::paid_of(view.statement),
                                          ledger::balance_of(view.statement), view.statement});
               visit->answer(json_response(json_of(own)));
             }));
}

class PdfFiles {
 public:
  PdfFiles(Loop& loop, cli::Settings settings) : settings_(std::move(settings)), workers_(loop, kPdfThreads) {}

  void serve(const ledger::DocumentView& view, const Visit& visit) {
    if (requests_ >= kMostPdfRequests)
      return visit->answer(refusal(429, "busy", "too many documents are being read; retry in a moment"));
    ++requests_;
    const auto response = std::make_shared<Response>();
    workers_.run([this, response, view, visitor = visitor_of(visit->request)] { *response = read(view, visitor); },
                 [this, response, visit] {
                   --requests_;
                   visit->answer(*response);
                 });
  }

 private:
  Response read(const ledger::DocumentView& view, const wire::Visitor& visitor) const {
    thread_local documents::IssuedFiles files(settings_, documents::Access::recipient);
    files.act_for(visitor);
    auto pdf = files.pdf_of(view);
    if (!pdf) return store_refusal("cannot read the PDF", pdf.error());
    return {200,
            {"application/pdf", share(*std::move(pdf))},
            {{"Content-Disposition",
              "inline; filename=\"" + documents::file_name_of(view.statement.document.number) + "\""}}};
  }

  const cli::Settings settings_;
  std::size_t requests_ = 0;
  Workers workers_;
};

void serve_pdf(const Call& call) {
  auto& files = call.services.state<PdfFiles>(call.services.loop, call.services.settings);
  find_document(call.link(), call.visit, call.named.at("number"),
                [&files, visit = call.visit](const ledger::DocumentView& view) { files.serve(view, visit); });
}

}  // namespace

void find_document(Link& link, const Visit& visit, const std::string& number,
                   const std::function<void(const ledger::DocumentView&)>& found) {
  const auto deliver = [visit, found](const ledger::Documents& page) {
    if (!page.documents.empty()) return found(page.documents.front());
    visit->answer(refusal(404, "not_found", "document not found; GET /api/ledger/documents lists your documents",
                          "unknown_document"_code));
  };
  find_session(link, visit->request, or_refuse(visit, [&link, visit, number, deliver](const customers::SessionNow& me) {
                 const Bytes question = me.profile.role == shop::AccountRole::house
                                            ? wire::encode_as<ledger::Question>(ledger::AskDocuments{.number = number})
                                            : wire::encode_as<ledger::Question>(
                                                  ledger::AskOwnDocuments{.account = me.account, .number = number});
                 ask_ledger(link, visit, question, or_refuse(visit, deliver));
               }));
}

void add_document_routes(Routes& routes) {
  static constexpr Parameter kAfter[]{{"after", kIntegerSchema, "The `next` of the previous page"}};
  routes.push_back({.method = "GET",
                    .path = "/api/ledger/documents",
                    .access = Access::login,
                    .summary = "List your invoices, credit notes and settlements",
                    .handle = [](const Call& call) { serve_list(call.link(), call.visit); },
                    .reply = json_body<OwnDocuments>(),
                    .parameters = kAfter,
                    .weight = kWeightOfBoard});
  routes.push_back({.method = "GET",
                    .path = "/api/ledger/documents/{number}/pdf",
                    .access = Access::login,
                    .summary = "Get one of your documents as a PDF; admins can get any",
                    .handle = serve_pdf,
                    .reply = {"application/pdf"},
                    .weight = kWeightOfPdf});
}

}  // namespace gavel::web
