#include "client/house/documents/issued_files.hpp"

#include <algorithm>
#include <cctype>
#include <condition_variable>
#include <mutex>
#include <span>
#include <thread>
#include <utility>

#include "client/house/documents/artwork.hpp"
#include "client/house/documents/renderer.hpp"
#include "client/house/files/in_flight.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "common/bus/clock.hpp"

namespace gavel::documents {
namespace {

using cli::ClusterResult;
using cli::ErrorKind;

/// The ledger's refusals tell a missing document from other failures.
template <class Wanted, class Family>
ClusterResult<Wanted> ledger_response(const client::Outcome& outcome) {
  const wire::Decoded<Family> decoded(outcome.body);
  if (const auto* refused = decoded.template get_if<std::variant_alternative_t<0, Family>>())
    return fail(refused->not_found ? ErrorKind::not_found : ErrorKind::rejected, cli::harmless(refused->message));
  return cli::expect<Wanted, Family>(outcome);
}

bool is_lost_file(const ClusterResult<Bytes>& read) { return !read && read.error().code == "file_lost"; }

ClusterResult<Bytes> if_complete(ClusterResult<Pdf> pdf) {
  if (!pdf) return fail(pdf.error());
  if (!pdf->missing_font.empty()) return fail("font_missing"_code, ErrorKind::rejected, pdf->missing_font);
  return std::move(pdf->file);
}

}  // namespace

std::string file_name_of(const std::string& number) {
  std::string name = number;
  std::ranges::replace_if(
      name, [](unsigned char c) { return std::isalnum(c) == 0 && c != '-'; }, '_');
  return name + ".pdf";
}

class IssuedFiles::Impl {
 public:
  Impl(const cli::Settings& settings, Access given) : access(given), files(settings), settings_(settings) {}

  /// The error is `not_found` if the cluster has no ledger.
  ClusterResult<void> connect() {
    if (!cluster_) {
      auto cluster = cli::Cluster::at(settings_);
      if (!cluster) return fail(cluster.error());
      artwork_.emplace(cluster_.emplace(*std::move(cluster)), files);
    }
    if (staff_visitor) cluster_->connection().act_for(*staff_visitor);
    if (group != GroupId()) return {};
    const auto open = cluster_->standing_near();
    if (!open) return fail(open.error());
    for (const directory::StandingGroup& one : *open)
      if (one.name == ledger::kGroupName) group = one.group;
    if (group == GroupId()) return fail(ErrorKind::not_found, "the ledger has no documents yet");
    return {};
  }

  template <class Wanted, class Family>
  ClusterResult<Wanted> ask(Bytes question, bool may_be_stale = false) {
    if (const auto connected = connect(); !connected) return fail(connected.error());
    cli::Connection& connection = cluster_->connection();
    const client::Outcome outcome =
        may_be_stale ? connection.local(group, std::move(question)) : connection.query(group, std::move(question));
    // A restore gives the ledger another group.
    if (outcome.kind == client::OutcomeKind::unknown_group) group = {};
    return ledger_response<Wanted, Family>(outcome);
  }

  using LayOut = std::function<office::Document(office::PrintOptions&)>;
  ClusterResult<Pdf> render(const ledger::Document& source, const LayOut& lay_out) {
    if (const auto connected = connect(); !connected) return fail(connected.error());
    auto options = artwork_->options_for(source);
    if (!options) return fail(options.error());
    const office::Document document = lay_out(*options);
    auto file = renderer_.render_checked(document.title(), office::parts_of(std::vector{document}));
    if (file) return *std::move(file);
    return fail(file.error().code == ErrorCode::unspecified ? ErrorKind::rejected : ErrorKind::internal,
                file.error().message);
  }

  ClusterResult<Pdf> render_as_issued(const ledger::Statement& statement) {
    return render(statement.document, [&](office::PrintOptions& options) {
      options.as_issued = true;
      return office::ledger_document(statement, options);
    });
  }

  /// Returns the file that the ledger has recorded, which may be somebody else's.
  ClusterResult<ledger::DocumentFile> attach(const std::string& number, const Bytes& pdf,
                                             const files::Hash& lost = {}) {
    const bool is_operator = access == Access::operator_key;
    const auto receipt = is_operator ? files.put_as_operator(pdf) : files.put(pdf);
    if (!receipt) return fail(receipt.error());
    const ledger::DocumentFile file{receipt->hash, bus::random_bytes(ledger::kFileTokenBytes)};
    Bytes command = is_operator
                        ? wire::encode_as<filing::Command>(filing::AttachFileAsOperator{number, file, {*receipt}})
                        : wire::encode_as<filing::Command>(filing::AttachFile{number, file, {*receipt}});
    if (file.hash == lost) return file;  // The upload has brought back the same bytes.
    if (!lost.empty())
      command = wire::encode_as<filing::Command>(filing::ReplaceLostFile{number, file, {*receipt}, lost});
    const auto attached =
        ledger_response<filing::FileAttached, filing::Reply>(cluster_->connection().command(group, std::move(command)));
    if (!attached) return fail(attached.error());
    return attached->file;
  }

  ClusterResult<Bytes> read(const ledger::DocumentFile& file) {
    if (const auto connected = connect(); !connected) return fail(connected.error());
    auto contents = files.get({group, file.token}, file.hash);
    if (!contents) group = {};
    return contents;
  }

  ClusterResult<Pdf> pdf_of(const ledger::DocumentView& view) {
    const auto stored_pdf = [](ClusterResult<Bytes> file) -> ClusterResult<Pdf> {
      if (!file) return fail(file.error());
      return Pdf{.file = *std::move(file)};
    };
    if (view.file) {
      auto stored = read(*view.file);
      return is_lost_file(stored) ? render_as_issued(view.statement) : stored_pdf(std::move(stored));
    }
    auto pdf = render_as_issued(view.statement);
    if (!pdf || !pdf->missing_font.empty() || access == Access::recipient) return pdf;
    const auto file = attach(view.statement.document.number, pdf->file);
    if (!file) return fail(file.error());
    return file->hash == cli::hash_of_file(pdf->file) ? pdf : stored_pdf(read(*file));
  }

  ClusterResult<std::map<std::string, ledger::Statement>> find_all(const std::set<std::string>& numbers) {
    if (const auto connected = connect(); !connected) return fail(connected.error());
    return cli::find_statements(*cluster_, numbers);
  }

  void read_ahead(const std::vector<ledger::Statement>& statements) {
    if (connect()) artwork_->read_ahead(statements);
  }

  void report(const wire::ReportMissingFont& report) {
    if (connect() && cluster_->require_level(wire::ReportMissingFont::kSince))
      cluster_->connection().report_missing_font(report);
  }

  const Access access;
  cli::FileClient files;
  GroupId group;
  std::optional<wire::Visitor> staff_visitor;

 private:
  cli::Settings settings_;
  std::optional<cli::Cluster> cluster_;
  std::optional<Artwork> artwork_;
  Renderer renderer_;
};

IssuedFiles::IssuedFiles(const cli::Settings& settings, Access access)
    : impl_(std::make_unique<Impl>(settings, access)) {}
IssuedFiles::~IssuedFiles() = default;

void IssuedFiles::act_for(std::optional<wire::Visitor> visitor) {
  if (impl_->access == Access::staff) impl_->staff_visitor = visitor;
  impl_->files.act_for(std::move(visitor));
}

ClusterResult<ledger::DocumentView> IssuedFiles::find(const std::string& number) {
  if (impl_->access == Access::operator_key) {
    auto found = impl_->ask<filing::FoundDocument, filing::Answer>(
        wire::encode_as<filing::Question>(filing::AskDocumentAsOperator{number}));
    if (!found) return fail(found.error());
    return ledger::DocumentView{std::move(found->statement), std::move(found->file)};
  }
  auto page = impl_->ask<ledger::Documents, ledger::Answer>(
      impl_->access == Access::staff ? wire::encode_as<ledger::Question>(ledger::AskDocuments{.number = number})
                                     : wire::encode_as<ledger::Question>(ledger::AskOwnDocuments{.number = number}));
  if (!page) return fail(page.error());
  if (number.empty() || page->documents.empty())
    return fail(ErrorKind::not_found, "there is no document \"" + cli::harmless(number) + '"');
  return std::move(page->documents.front());
}

ClusterResult<Bytes> IssuedFiles::pdf_of(const ledger::DocumentView& view) {
  auto pdf = impl_->pdf_of(view);
  if (!pdf) return fail(pdf.error());
  return with_warning(*std::move(pdf));
}

ClusterResult<Bytes> IssuedFiles::complete_pdf_of(const ledger::DocumentView& view) {
  return if_complete(impl_->pdf_of(view));
}

ClusterResult<Bytes> IssuedFiles::receipt_for(const ledger::Statement& invoice, WallTime now) {
  std::vector<ledger::Statement> corrections;
  if (invoice.credited != 0 && invoice.document.issuer.charity) {
    auto found = impl_->ask<filing::FoundDocument, filing::Answer>(
        wire::encode_as<filing::Question>(filing::AskDocumentAsOperator{invoice.document.number, true}));
    if (!found) return fail(found.error());
    corrections = std::move(found->corrections);
  }
  return if_complete(impl_->render(invoice.document, [&](office::PrintOptions& options) {
    return office::payment_receipt({&invoice, 1}, now, options, corrections);
  }));
}

ClusterResult<Bytes> IssuedFiles::reminder_for(const ledger::Statement& invoice, WallTime now) {
  return if_complete(impl_->render(invoice.document, [&](office::PrintOptions& options) {
    return office::reminder_document(invoice, now, options);
  }));
}

ClusterResult<std::vector<std::string>> IssuedFiles::unfiled(const std::optional<std::string>& sale) {
  std::vector<std::string> numbers;
  for (ledger::DocumentId after = 0;;) {
    // An operator polls, so its queries bypass the log.
    const bool is_operator = impl_->access == Access::operator_key;
    const auto page = impl_->ask<filing::Unfiled, filing::Answer>(
        is_operator ? wire::encode_as<filing::Question>(filing::AskUnfiledAsOperator{sale, after})
                    : wire::encode_as<filing::Question>(filing::AskUnfiled{sale, after}),
        is_operator);
    if (!page && page.error().kind == ErrorKind::not_found) return numbers;
    if (!page) return fail(page.error());
    numbers.insert(numbers.end(), page->numbers.begin(), page->numbers.end());
    after = page->next;
    if (after == 0) return numbers;
  }
}

ClusterResult<void> IssuedFiles::store(const std::string& number) {
  const auto view = find(number);
  if (!view) return fail(view.error());
  if (view->file) return {};
  if (const auto pdf = complete_pdf_of(*view); !pdf) return fail(pdf.error());
  return {};
}

ClusterResult<std::vector<ledger::Statement>> IssuedFiles::find_all(const std::vector<std::string>& numbers) {
  auto found = impl_->find_all({numbers.begin(), numbers.end()});
  if (!found) return fail(found.error());
  std::vector<ledger::Statement> all;
  all.reserve(numbers.size());
  for (const std::string& number : numbers) all.push_back(std::move(found->at(number)));
  return all;
}

void IssuedFiles::read_ahead(const std::vector<ledger::Statement>& statements) { impl_->read_ahead(statements); }

ClusterResult<std::vector<ledger::DocumentView>> IssuedFiles::with_lost_files(std::vector<ledger::DocumentView> views) {
  std::vector<files::Hash> hashes;
  for (const ledger::DocumentView& view : views)
    if (view.file) hashes.push_back(view.file->hash);
  const auto lost = impl_->files.lost_among(hashes);
  if (!lost) return fail(lost.error());
  std::erase_if(views, [&lost](const ledger::DocumentView& view) {
    return !view.file || std::ranges::count(*lost, view.file->hash) == 0;
  });
  return views;
}

ClusterResult<bool> IssuedFiles::replace_if_lost(const ledger::DocumentView& view) {
  if (!view.file) return false;
  const auto stored = impl_->read(*view.file);
  if (stored) return false;
  if (!is_lost_file(stored)) return fail(stored.error());
  const auto pdf = if_complete(impl_->render_as_issued(view.statement));
  if (!pdf) return fail(pdf.error());
  if (const auto file = impl_->attach(view.statement.document.number, *pdf, view.file->hash); !file)
    return fail(file.error());
  return true;
}

ClusterResult<ledger::Documents> IssuedFiles::documents_after(ledger::DocumentId after) {
  auto page = impl_->ask<ledger::Documents, ledger::Answer>(
      wire::encode_as<ledger::Question>(ledger::AskDocuments{.after = after}));
  if (!page && page.error().kind == ErrorKind::not_found) return ledger::Documents{};
  return page;
}

void IssuedFiles::report_missing_font(const std::string& text, Duration valid_for) {
  impl_->report({.text = text, .valid_for = valid_for});
}

FilingReport store_missing_files(const cli::Settings& settings, Access access, const FilingOptions& options) {
  IssuedFiles listing(settings, access);
  if (options.visitor) listing.act_for(options.visitor);
  auto numbers = listing.unfiled(options.sale);
  if (!numbers) return {0, 0, numbers.error()};
  if (options.numbers)
    std::erase_if(*numbers, [&options](const std::string& number) { return !options.numbers->contains(number); });
  if (numbers->empty()) return {};
  const auto statements = listing.find_all(*numbers);
  if (!statements) return {0, numbers->size(), statements.error()};

  // Each thread waits for the cluster longer than it renders.
  constexpr std::size_t kDocumentsPerThread = 8;
  const std::size_t threads =
      std::min(cli::kFilesInFlight, (numbers->size() + kDocumentsPerThread - 1) / kDocumentsPerThread);
  const std::size_t batch_size = std::min<std::size_t>(32, (numbers->size() + threads - 1) / threads);
  FilingReport report;
  bool has_given_up = false;
  std::mutex mutex;
  std::condition_variable changed;
  std::size_t next = 0;
  std::size_t running = threads;
  const auto work = [&] {
    IssuedFiles files(settings, access);
    if (options.visitor) files.act_for(options.visitor);
    std::unique_lock lock(mutex);
    while (next < statements->size() && !has_given_up) {
      const auto taken = std::span(*statements).subspan(next, std::min(batch_size, statements->size() - next));
      next += taken.size();
      lock.unlock();
      files.read_ahead({taken.begin(), taken.end()});
      lock.lock();
      for (auto one = taken.begin(); one != taken.end() && !has_given_up; ++one) {
        lock.unlock();
        const auto stored = files.complete_pdf_of({*one});
        lock.lock();
        if (stored) ++report.stored;
        if (!stored && !report.error) report.error = stored.error();
        // Any other failure would repeat for each document.
        if (!stored && stored.error().kind != ErrorKind::rejected) has_given_up = true;
        changed.notify_one();
      }
    }
    --running;
    changed.notify_one();
  };
  {
    std::vector<std::jthread> workers;
    for (std::size_t i = 0; i < threads; ++i) workers.emplace_back(work);
    std::unique_lock lock(mutex);
    changed.wait(lock, [&] {
      if (options.progress) options.progress(report.stored, numbers->size());
      return running == 0;
    });
  }
  report.missing = numbers->size() - report.stored;
  return report;
}

}  // namespace gavel::documents
