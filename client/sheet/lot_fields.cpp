#include "client/sheet/lot_fields.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <sstream>
#include <utility>

#include "client/print/times.hpp"
#include "client/sheet/text_file.hpp"
#include "common/sale/picture_type.hpp"
#include "common/sale/proof.hpp"
#include "node/services/text.hpp"

namespace gavel::sheet {
namespace {

using sale::LotTerms;

template <class T>
Result<void> assign(T& field, Result<T> value) {
  if (!value) return fail(value.error().message);
  field = *std::move(value);
  return {};
}

/// 12.500 is 12.5, as far as a cell that is a number goes.
std::string without_last_zeros(std::string number) {
  if (number.find('.') == std::string::npos) return number;
  number.erase(number.find_last_not_of('0') + 1);
  if (number.ends_with('.')) number.pop_back();
  return number;
}

Result<sale::Amount> amount_in(const Cell& cell, const Reading& reading) {
  if (cell.text.empty() || bare_word(cell.text) == "ol") return 0;  // ohne Limit
  std::string text = cell.is_number ? without_last_zeros(cell.text) : cell.text;
  if (text.find("E+") != std::string::npos || text.find("e+") != std::string::npos)
    return fail(gavel::quoted(text) + " has an exponent, and may be rounded: format the column as a number");
  const auto mark = text.find_first_of(".,");
  if (mark != std::string::npos && mark == text.find_last_of(".,")) {
    const auto digits = std::min(text.find_first_not_of("0123456789", mark + 1), text.size()) - mark - 1;
    const char decimal_mark = cell.is_number ? '.' : reading.decimal_mark;
    if (text[mark] == decimal_mark && digits > static_cast<std::size_t>(reading.currency.exponent()))
      return fail(gavel::quoted(text) + " has more decimals than " + std::string(reading.currency.code()));
    if (text[mark] == decimal_mark)
      text[mark] = '.';
    else if (decimal_mark != 0 && digits == 3)
      text[mark] = ' ';
  }
  const auto money = parse_money(text + " " + cell.unit, reading.currency);
  if (!money) return fail(money.error().message);
  if (money->currency != reading.currency)
    return fail("the sale is in " + std::string(reading.currency.code()) + ", not in " +
                std::string(money->currency.code()));
  return money->minor;
}

Result<void> read_start(const Cell& cell, LotTerms& lot, Reading& reading) {
  if (cell.text.empty()) return fail("every lot has a start price: write 0 for the least, or leave it out");
  return assign(lot.start_price.minor, amount_in(cell, reading));
}

/// One amount, or "100 - 150".
Result<void> read_estimate(const Cell& cell, LotTerms& lot, Reading& reading) {
  std::string text = cell.text;
  for (const char* dash : {"–", "—", "/", " to ", " bis "}) replace_all(text, dash, "-");
  const auto dash = text.rfind('-', text.find_last_of("0123456789"));
  if (text.empty()) lot.estimate_high = 0;
  if (dash == std::string::npos || dash == 0) return assign(lot.estimate_low, amount_in(cell, reading));
  if (auto low = assign(lot.estimate_low, amount_in({text.substr(0, dash)}, reading)); !low) return low;
  if (auto high = assign(lot.estimate_high, amount_in({text.substr(dash + 1)}, reading)); !high) return high;
  if (lot.estimate_high / 10 > lot.estimate_low)
    return fail(gavel::quoted(cell.text) + " looks shortened: write both amounts in full");
  return {};
}

Result<void> read_description(const Cell& cell, LotTerms& lot, Reading& /*reading*/) {
  lot.description = cell.text;
  return {};
}

Result<void> read_quantity(const Cell& cell, LotTerms& lot, Reading& /*reading*/) {
  const std::string text = cell.text.empty() ? "1" : cell.text;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), lot.quantity);
  const std::string_view rest = read.ptr;
  if (read.ec == std::errc() && (rest.empty() || rest == ".0" || rest == ".00" || rest == ",0" || rest == ",00"))
    return {};
  return fail(gavel::quoted(text) + " is no whole number; write it like 12");
}

Result<void> read_kind(const Cell& cell, LotTerms& lot, Reading& /*reading*/) {
  constexpr std::array<std::string_view, 4> kGerman{"englisch", "hollaendisch", "verdeckt", "zweitpreis"};
  const std::string word = cell.text.empty() ? "english" : bare_word(cell.text);
  for (std::uint8_t i = 0; is_known(sale::Kind{i}); ++i)
    if (word == sale::kKindNames[i] || word == kGerman[i]) return assign<sale::Kind>(lot.kind, sale::Kind{i});
  return fail(gavel::quoted(cell.text) + " is none of english, dutch, sealed and vickrey");
}

Result<void> read_taxed(const Cell& cell, LotTerms& lot, Reading& /*reading*/) {
  const std::string word = bare_word(cell.text);
  if (word.empty() || word == "premium" || word == "aufgeld" || word.starts_with("differenz"))
    lot.taxed = sale::Taxed::premium;
  else if (word == "both" || word == "beides" || word.starts_with("regel"))
    lot.taxed = sale::Taxed::both;
  else
    return fail(gavel::quoted(cell.text) + " is neither premium nor both");
  return {};
}

Result<void> read_steps(const Cell& cell, LotTerms& lot, Reading& reading) {
  return assign(lot.steps, parse_steps(cell.text, reading.currency));
}

Result<void> read_every(const Cell& cell, LotTerms& lot, Reading& /*reading*/) {
  return assign(lot.every, cli::parse_duration(cell.text.empty() ? "0" : cell.text));
}

Result<void> read_currency(const Cell& cell, LotTerms& /*lot*/, Reading& reading) {
  sale::Amount one = 0;
  return assign(one, amount_in({"1", true, cell.text}, reading));
}

/// Whoever wrote the catalogue is not to publish just any file of who imports it.
Result<void> read_picture(const Cell& cell, LotTerms& lot, Reading& reading) {
  std::string name = cell.text;
  if (name.empty() || name.find("://") != std::string::npos) {
    lot.picture = name;
    lot.picture_hash.clear();
    return {};
  }
  std::ranges::replace(name, '\\', '/');
  const auto path = reading.folder / name;
  if (std::error_code unknown; !std::filesystem::is_regular_file(path, unknown)) {
    if (path.filename() == lot.picture) return {};  // the sale has it already
    return fail("there is no file " + path.string());
  }
  auto file = read_file(path, sale::kMaxPicture);
  if (!file) return fail(file.error().message + "; an address can stand instead");
  if (sale::picture_type(*file).empty()) return fail(path.string() + " is no JPEG, PNG, GIF or WebP");
  lot.picture = path.filename();
  lot.picture_hash = sale::hash_of(*file);
  reading.pictures[lot.picture_hash] = *std::move(file);
  return {};
}

constexpr std::array<LotField, 19> kLotFields{{
    {"lot",
     "lot lotno lotnr lotnum lotnumber lotnummer no nr number nummer los losnr losnummer katnr katalognr katalognummer "
     "pos position",
     "", nullptr, &LotTerms::number},
    {"title", "title lottitle name item object titel bezeichnung objekt gegenstand artikel kurzbeschreibung",
     "Its title", nullptr, &LotTerms::title},
    {"description", "description lotdescription desc details text beschreibung katalogtext langtext", "Its description",
     nullptr, nullptr, read_description},
    {"estimate", "estimate est estimates schaetzpreis schaetzung schaetzwert taxe",
     "What the house expects, e.g. 800-1200", nullptr, nullptr, read_estimate},
    {"estimate_low",
     "estimatelow lowestimate lowest estlow low estimatefrom estimatemin minestimate schaetzpreisvon schaetzpreisunten "
     "schaetzpreismin schaetzungvon schaetzungunten schaetzungmin untererschaetzpreis untereschaetzung taxevon "
     "unteretaxe",
     "", &LotTerms::estimate_low},
    {"estimate_high",
     "estimatehigh highestimate highest esthigh high estimateto estimatemax maxestimate schaetzpreisbis "
     "schaetzpreisoben schaetzpreismax schaetzungbis schaetzungoben schaetzungmax obererschaetzpreis obereschaetzung "
     "taxebis oberetaxe",
     "", &LotTerms::estimate_high},
    {"start",
     "start startprice startingprice startbid startingbid openingbid opening startpreis startgebot ausruf ausrufpreis "
     "aufruf aufrufpreis rufpreis mindestgebot",
     "Its start price (default: the low estimate)", nullptr, nullptr, read_start},
    {"reserve", "reserve reserveprice limit limitpreis mindestpreis", "The secret price below which it is not sold",
     &LotTerms::reserve},
    {"buy_now", "buynow buyitnow buynowprice sofortkauf sofortkaufpreis", "A bid of so much ends it",
     &LotTerms::buy_now},
    {"seller", "seller consignor consigner vendor einlieferer verkaeufer", "Who sells it; only the house sees the name",
     nullptr, &LotTerms::seller},
    {"quantity", "quantity qty pieces menge anzahl stueck stueckzahl stk", "Pieces that are sold together", nullptr,
     nullptr, read_quantity},
    {"picture", "picture pictureurl image imageurl imagefile photo bild bildurl bilddatei foto abbildung",
     "A file or an address", nullptr, nullptr, read_picture},
    {"kind", "kind auctiontype auktionsart verfahren", "english (default), dutch, sealed or vickrey", nullptr, nullptr,
     read_kind},
    {"tax_on", "taxon taxed steuerauf besteuerung", "premium (default), or both: the hammer price too", nullptr,
     nullptr, read_taxed},
    {"steps", "steps step increment increments schritt schritte gebotsschritt steigerung",
     "An increment table of its own, e.g. \"5 100:10\"", nullptr, nullptr, read_steps},
    {"floor", "floor floorprice untergrenze", "Dutch: the price at which it stops falling", &LotTerms::floor},
    {"fall", "fall decrement abschlag", "Dutch: by how much it falls", &LotTerms::fall},
    {"every", "every interval takt intervall", "Dutch: how often, e.g. 10s", nullptr, nullptr, read_every},
    {"currency", "currency waehrung", "", nullptr, nullptr, read_currency},
}};

/// "a 100:b" as prices with what counts from each on.
template <class Entry, class Parse>
Result<std::vector<Entry>> parse_by_price(std::string text, Currency currency, Parse parse) {
  for (const char* between : {", ", ";"}) replace_all(text, between, " ");
  replace_all(text, " %", "");
  std::vector<Entry> all;
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    const auto colon = word.find(':');
    if (colon != word.rfind(':') || word.find(',') < (colon == std::string::npos ? 0 : colon))
      return fail("rows have spaces between them, like \"5 100:10 1000:50\"");
    const auto from = amount_in({colon == std::string::npos ? "" : word.substr(0, colon)}, {currency});
    const auto value = parse(word.substr(colon + 1));
    if (!from || !value) return fail(from ? value.error().message : from.error().message);
    all.push_back({*from, *value});
  }
  return all;
}

}  // namespace

std::span<const LotField> lot_fields() { return kLotFields; }

Result<void> read_field(const LotField& field, Cell cell, LotTerms& lot, Reading& reading) {
  if (!cell.fault.empty()) return fail(cell.fault);
  cell.text = tidied(cell.text, field.read == read_description ? '\n' : ' ');
  if (cell.text == "-" || cell.text == "–") cell.text.clear();
  if (field.amount) return assign(lot.*field.amount, amount_in(cell, reading));
  if (field.text) return assign<std::string>(lot.*field.text, cell.text);
  return field.read(cell, lot, reading);
}

Result<void> complete_new(LotTerms& lot, bool start_given) {
  constexpr std::size_t kTitle = 80;
  if (lot.title.empty()) {
    lot.title = lot.description.substr(0, lot.description.find('\n'));
    if (lot.title.size() > kTitle) lot.title = tidied(lot.title.substr(0, lot.title.rfind(' ', kTitle)), ' ');
  }
  if (lot.title.empty()) return fail("a new lot needs a title");
  if (!start_given && lot.estimate_low == 0) return fail("a new lot needs a start price or an estimate");
  if (!start_given) lot.start_price.minor = lot.estimate_low;
  return {};
}

std::string bare_word(std::string text) {
  for (const auto& [letter, plain] : {std::pair("ä", "ae"),
                                      {"Ä", "ae"},
                                      {"ö", "oe"},
                                      {"Ö", "oe"},
                                      {"ü", "ue"},
                                      {"Ü", "ue"},
                                      {"ß", "ss"},
                                      {"\u0308", "e"}})
    replace_all(text, letter, plain);
  std::string word;
  for (const char c : text) {
    if (c >= 'A' && c <= 'Z') word += static_cast<char>(c - 'A' + 'a');
    if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) word += c;
  }
  return word;
}

Result<sale::Steps> parse_steps(const std::string& text, Currency currency) {
  return parse_by_price<sale::Row>(text, currency,
                                   [currency](const std::string& step) { return amount_in({step}, {currency}); });
}

Result<sale::Bands> parse_bands(const std::string& text, Currency currency) {
  return parse_by_price<sale::Band>(text, currency, parse_rate);
}

Result<sale::Rate> parse_rate(std::string text) {
  text.erase(text.find_last_not_of(" %") + 1);
  const auto mark = std::min(text.find_first_of(".,"), text.size());
  std::string digits = std::string(text).erase(mark, 1);
  const bool fits = mark > 0 && digits.size() <= mark + 3;
  digits.resize(mark + 3, '0');
  sale::Rate rate = 0;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), rate);
  if (!fits || read.ec != std::errc() || *read.ptr != '\0' || rate > sale::kWhole)
    return fail(gavel::quoted(text) + " is no rate: 0 to 100 percent, like 19 or 7.7");
  return rate;
}

}  // namespace gavel::sheet
