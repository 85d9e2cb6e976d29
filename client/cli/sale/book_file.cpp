#include "client/cli/sale/book_file.hpp"

#include <unistd.h>

#include <cstring>
#include <filesystem>
#include <sstream>
#include <utility>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/sale/command.hpp"
#include "client/cli/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/documents/renderer.hpp"
#include "client/sheet/text_file.hpp"

namespace gavel::cli {
namespace {

/// The library writes to a file by its name, so that file is created first, for its owner only.
void save_workbook(const std::string& named, const sheet::Table& table) {
  const std::string file = place_for_archive(named);
  const std::string temporary = file + ".new-" + std::to_string(::getpid());
  save_file(temporary, {});
  const auto written = sheet::write_xlsx(table, temporary);
  if (written && std::rename(temporary.c_str(), file.c_str()) == 0) return;
  const std::string why = written ? std::strerror(errno) : written.error().message;
  ::unlink(temporary.c_str());
  fail_with(Exit::internal, "cannot write " + named + ": " + why);
}

void save_pdf(const std::string& file, const std::string& title, Documents all, const std::string& if_empty) {
  if (all.empty())
    fail_with(Exit::not_found,
              "cannot write " + file + ": " + (if_empty.empty() ? "there is nothing to print" : if_empty));
  const auto pdf = documents::Renderer().render(title, std::move(all));
  if (!pdf) fail_with(interrupted() ? Exit::interrupted : Exit::internal, harmless(pdf.error().message));
  save_file(file, *pdf);
}

void report_written(Context& context, const std::string& file, std::size_t rows, const std::string& if_empty) {
  if (rows == 0) context.output().text(if_empty);
  context.output().record(SaleRow().text("file", file).count("rows", rows).row,
                          plural(rows, "row") + " written to " + file);
}

}  // namespace

BookFile::BookFile(std::string name, const std::string& decimal_mark)
    : name_(std::move(name)),
      format_(sheet::bare_word(std::filesystem::path(name_).extension())),
      has_decimal_comma_(decimal_mark == "comma") {
  if (!name_.empty() && !sheet::is_among(format_, "csv tsv xlsx json html pdf"))
    fail_with(Exit::usage, "unknown file format. End the file name with .csv, .tsv, .xlsx, .json, .pdf or .html");
}

void BookFile::write(Context& context, office::Book book, Currency currency, const std::string& title,
                     const std::function<Documents()>& lay_out) const {
  if (is_delimited()) {
    std::optional<office::Book> whole = std::move(book);
    return write_in_parts(context, currency, [&whole] { return std::exchange(whole, std::nullopt); });
  }
  const std::size_t rows = book.rows.size();
  if (!name_.empty() || !context.output().for_people()) amounts_as_numbers(book, currency);
  if (name_.empty()) return list_book(context.output(), std::move(book));
  if (format_ == "xlsx") {
    save_workbook(name_, as_table(book, currency));
  } else if (format_ == "html") {
    save_file(name_, office::html_page(title, lay_out()));
  } else if (format_ == "pdf") {
    save_pdf(name_, title, lay_out(), book.if_empty);
  } else {
    std::ostringstream text;
    list_book(Output(text, Format::json), book);
    save_file(name_, text.str());
  }
  report_written(context, name_, rows, book.if_empty);
}

void BookFile::write_in_parts(Context& context, Currency currency,
                              const std::function<std::optional<office::Book>()>& next_part) const {
  const char separator = format_ == "tsv" ? '\t' : has_decimal_comma_ ? ';' : ',';
  Bytes text;
  std::size_t rows = 0;
  std::string if_empty;
  while (const auto part = next_part()) {
    const Bytes lines = sheet::write_csv(as_table(*part, currency), separator, has_decimal_comma_ ? ',' : '.');
    text.append(lines, text.empty() ? 0 : lines.find('\n') + 1);  // Each part starts with the header.
    rows += part->rows.size();
    if_empty = part->if_empty;
  }
  save_file(name_, text);
  report_written(context, name_, rows, if_empty);
}

void list_book(Output output, office::Book book) {
  std::string columns;
  for (const std::string& key : sheet::split_at(book.columns, " "))
    if (key != "currency" && !is_paragraphs(key)) columns += key + ' ';
  Section section = sale_section(book.name.c_str(), columns, book.if_empty);
  section.rows = std::move(book.rows);
  output.list(section);
}

void confirm_replacing(Context& context, const std::string& file) {
  if (std::error_code none;
      std::filesystem::exists(file, none) && somebody_is_there(context) && !agrees(context, "replace " + file + "?"))
    fail_with(Exit::rejected, "nothing was written");
}

}  // namespace gavel::cli
