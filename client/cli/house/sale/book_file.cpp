#include "client/cli/house/sale/book_file.hpp"

#include <unistd.h>

#include <cstring>
#include <filesystem>
#include <iostream>
#include <sstream>
#include <utility>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/documents/renderer.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/print/list_writer.hpp"
#include "client/remote/private_file.hpp"

namespace gavel::cli {
namespace {

/// The library writes to a file by its name, so that file is created first, for its owner only.
void save_workbook(const std::string& named, const office::Parts<office::Book>& book, Currency currency) {
  const std::string file = place_for_archive(named);
  const std::string temporary = file + ".new-" + std::to_string(::getpid());
  save_file(temporary, {});
  const auto written = office::write_workbook(book, currency, temporary);
  if (written && std::rename(temporary.c_str(), file.c_str()) == 0) return;
  const std::string why = written ? std::strerror(errno) : written.error().message;
  ::unlink(temporary.c_str());
  fail_with(Exit::internal, "cannot write " + named + ": " + why);
}

void save_pdf(const std::string& file, const std::string& title, const office::Parts<office::Document>& all,
              const std::string& if_empty) {
  if (all.count == 0)
    fail_with(Exit::not_found,
              "cannot write " + file + ": " + (if_empty.empty() ? "there is nothing to print" : if_empty));
  const auto pdf = documents::Renderer().render_parts(title, all);
  if (!pdf) fail_with(interrupted() ? Exit::interrupted : Exit::internal, harmless(pdf.error().message));
  save_file(file, *pdf);
}

void save_pieces(const std::string& file, std::size_t count, const std::function<Bytes(std::size_t)>& make) {
  Bytes piece;
  need(write_private(std::filesystem::absolute(place_for_archive(file)), count,
                     [&](std::size_t index) { return BytesView(piece = make(index)); }));
}

void save_html(const std::string& file, const std::string& title, const office::Parts<office::Document>& all) {
  if (all.count == 0) return save_file(file, office::html_page(title, {}));
  save_pieces(file, all.count, [&](std::size_t index) {
    const office::Document document = all.make(index);
    return index == 0 ? office::html_page(title, {&document, 1}) : office::html_section(document);
  });
}

Section empty_section_for(const office::Book& book) {
  std::string columns;
  for (const std::string& key : sheet::split_at(book.columns, " "))
    if (key != "currency" && !is_paragraphs(key)) columns += key + ' ';
  return sale_section(book.name.c_str(), columns, book.if_empty);
}

}  // namespace

BookFile::BookFile(std::string name, const std::string& decimal_mark)
    : name_(std::move(name)),
      format_(sheet::bare_word(std::filesystem::path(name_).extension())),
      has_decimal_comma_(decimal_mark == "comma") {
  if (!name_.empty() && !sheet::is_among(format_, "csv tsv xlsx json html pdf"))
    fail_with(Exit::usage, "unknown file format. End the file name with .csv, .tsv, .xlsx, .json, .pdf or .html");
}

void BookFile::write(Context& context, const staff::Export& made) const {
  const office::Parts<office::Book>& book = made.book;
  const Currency currency = made.currency;
  office::Book last = book.make(book.count - 1);
  const std::size_t rows = (book.count - 1) * office::kRowsInPart + std::exchange(last.rows, {}).size();
  const Section section = empty_section_for(last);
  Output output = context.output();
  const auto list_part = [&](ListWriter& writer, std::size_t index) {
    office::Book part = book.make(index);
    if (!name_.empty() || !output.for_people()) amounts_as_numbers(part, currency);
    writer.add(std::vector<Row>(part.rows.begin(), part.rows.end()));
    if (index + 1 == book.count) writer.finish();
  };
  if (name_.empty()) {
    ListWriter writer(std::cout, section, output.format(), output.coloured());
    for (std::size_t index = 0; index < book.count; ++index) list_part(writer, index);
    return;
  }
  if (format_ == "xlsx") {
    save_workbook(name_, book, currency);
  } else if (format_ == "html") {
    save_html(name_, made.title, made.printed);
  } else if (format_ == "pdf") {
    save_pdf(name_, made.title, made.printed, section.if_empty);
  } else if (format_ == "json") {
    std::ostringstream text;
    ListWriter writer(text, section, Format::json);
    save_pieces(name_, book.count, [&](std::size_t index) {
      text.str("");
      list_part(writer, index);
      return text.str();
    });
  } else {
    const char separator = format_ == "tsv" ? '\t' : has_decimal_comma_ ? ';' : ',';
    save_pieces(name_, book.count, [&](std::size_t index) {
      return office::csv_part(book, index, currency, separator, has_decimal_comma_ ? ',' : '.');
    });
  }
  if (rows == 0) output.text(section.if_empty);
  output.record(SaleRow().text("file", name_).count("rows", rows).row, plural(rows, "row") + " written to " + name_);
}

void list_book(Context& context, const office::Parts<office::Book>& book) {
  const Section section = empty_section_for(book.make(0));
  ListWriter writer(*context.out, section, context.settings.format, context.output().coloured());
  for (std::size_t index = 0; index < book.count; ++index) {
    const office::Book part = book.make(index);
    writer.add(std::vector<Row>(part.rows.begin(), part.rows.end()));
  }
  writer.finish();
}

void confirm_replacing(Context& context, const std::string& file) {
  if (std::error_code none;
      std::filesystem::exists(file, none) && somebody_is_there(context) && !agrees(context, "replace " + file + "?"))
    fail_with(Exit::rejected, "nothing was written");
}

}  // namespace gavel::cli
