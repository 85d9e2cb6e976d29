#include "client/house/office/lot_fields.hpp"

#include <array>

namespace gavel::office {
namespace {

using sale::LotTerms;
using enum FieldType;

constexpr FieldMember kByType;
constexpr unsigned kEverywhere = kExported | kShown | kListed;

/// Exports have their columns in this order, so append a new field. import/column_names.cpp recognizes further headers
/// by their words.
constexpr auto kLotFields = std::to_array<LotField>({
    {"lot", line, &LotTerms::number, kExported, "",
     "lot lotno lotnr lotnum lotnumber lotnummer no nr number nummer los losnr losnummer katnr katalognr katalognummer "
     "pos position"},
    {"title", line, &LotTerms::title, kExported, "Set the title",
     "title lottitle name item object titel bezeichnung objekt gegenstand artikel kurzbeschreibung"},
    {"description", paragraphs, &LotTerms::description, kExported | kShown, "Set the description",
     "description lotdescription desc details text beschreibung katalogtext langtext"},
    {"estimate", estimate, kByType, 0, "Set the estimate, such as 800-1200",
     "estimate est estimates schaetzpreis schaetzung schaetzwert taxe"},
    {"estimate_low", amount, &LotTerms::estimate_low, kEverywhere, "",
     "estimatelow lowestimate lowest estlow low estimatefrom estimatemin minestimate schaetzpreisvon schaetzpreisunten "
     "schaetzpreismin schaetzungvon schaetzungunten schaetzungmin untererschaetzpreis untereschaetzung taxevon "
     "unteretaxe"},
    {"estimate_high", amount, &LotTerms::estimate_high, kEverywhere, "",
     "estimatehigh highestimate highest esthigh high estimateto estimatemax maxestimate schaetzpreisbis "
     "schaetzpreisoben schaetzpreismax schaetzungbis schaetzungoben schaetzungmax obererschaetzpreis obereschaetzung "
     "taxebis oberetaxe"},
    {"start", start, kByType, kExported, "Set the start price (default: the low estimate)",
     "start startprice startingprice startbid startingbid openingbid opening startpreis startgebot ausruf ausrufpreis "
     "aufruf aufrufpreis rufpreis mindestgebot"},
    {"reserve", amount, &LotTerms::reserve, kExported, "Set the secret minimum price for a sale",
     "reserve reserveprice limit limitpreis mindestpreis"},
    {"buy_now", amount, &LotTerms::buy_now, kExported | kShown | kListed, "Sell immediately to a bid of this amount",
     "buynow buyitnow buynowprice sofortkauf sofortkaufpreis"},
    {"currency", currency, kByType, kExported, "", "currency waehrung"},
    {"seller", line, &LotTerms::seller, kExported, "Set the consignor, whom only admins see",
     "seller consignor consigner vendor einlieferer verkaeufer"},
    {"quantity", quantity, kByType, kEverywhere, "Set the number of pieces that are sold together",
     "quantity qty pieces menge anzahl stueck stueckzahl stk"},
    {"picture", picture, kByType, kEverywhere, "Set the picture from a file or a URL",
     "picture pictureurl image imageurl imagefile photo bild bildurl bilddatei foto abbildung"},
    {"kind", kind, kByType, kEverywhere, "Set the kind of auction (default: english)",
     "kind auctiontype auktionsart verfahren"},
    {"tax_on", tax_basis, kByType, kExported | kShown | kListed,
     "Tax the premium (default), or both premium and hammer price", "taxon taxed steuerauf besteuerung"},
    {"steps", steps, kByType, kExported | kShown, "Set this lot's bid increments, such as \"5 100:10\"",
     "steps step increment increments schritt schritte gebotsschritt steigerung"},
    {"floor", amount, &LotTerms::floor, kExported | kShown, "Set the lowest price of a Dutch auction",
     "floor floorprice untergrenze"},
    {"fall", amount, &LotTerms::fall, kExported | kShown, "Set the amount by which a Dutch price falls",
     "fall decrement abschlag"},
    {"every", interval, kByType, kExported | kShown, "Set how often a Dutch price falls, such as 10s",
     "every interval takt intervall"},
    {"maker", line, &LotTerms::maker, kEverywhere, "Set the artist, maker or brand", "", "Maker", "Hersteller"},
    {"category", line, &LotTerms::category, kExported | kShown | kListed, "Set the category", "", "Category",
     "Kategorie"},
    {"condition", paragraphs, &LotTerms::condition, kExported | kShown, "Set the condition report", "", "Condition",
     "Zustand"},
    {"fair_value", amount, &LotTerms::fair_value, kEverywhere, "Set the fair market value", "", "Fair market value",
     "Marktwert"},
    {"marks", line, &LotTerms::marks, kEverywhere, "Set the symbols beside the lot number, such as \"*\""},
    {"premium", premium, kByType, kExported | kShown,
     "Set this lot's buyer's premium in percent, such as \"25 1000:20\""},
    {"commission", commission, kByType, kExported, "Set this lot's commission in percent, written like --premium"},
    {"tax_treatment", tax_treatment, kByType, kExported | kShown, "Tax this lot by this row of gavel ledger tax show",
     "taxtreatment vattreatment steuerbehandlung"},
    {"ownership", ownership, kByType, kExported, "Set who gets the hammer price: consigned (default), own or donated",
     "ownership eigentum"},
    {"resale_right", resale_right, kByType, kExported | kShown,
     "Set who pays the artist's resale royalty: none (default), buyer or seller"},
    {"live", live, kByType, kExported | kShown, "Let a clerk sell this lot, even if the others are timed: yes or no",
     "live livelot liveauction livesilent silentlive liveorsilent silentorlive livetimed timedlive"},
    {"lot_suffix", lot_suffix},
    {"no_buy_now", no_buy_now},
    {"donor", line, &LotTerms::seller},
});

}  // namespace

std::span<const LotField> lot_fields() { return kLotFields; }

const LotField* find_field(std::string_view key) {
  for (const LotField& field : kLotFields)
    if (field.key == key) return &field;
  return nullptr;
}

std::string field_keys(unsigned use, std::string first) {
  for (const LotField& field : kLotFields)
    if ((field.uses & use) != 0 && (' ' + first + ' ').find(' ' + std::string(field.key) + ' ') == std::string::npos)
      first.append(first.empty() ? "" : " ").append(field.key);
  return first;
}

}  // namespace gavel::office
