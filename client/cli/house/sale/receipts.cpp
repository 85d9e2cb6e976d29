// The commands lot receipt get and lot receipt verify.
#include "client/cli/house/sale/receipts.hpp"

#include <filesystem>

#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/remote/pass.hpp"
#include "client/remote/private_file.hpp"
#include "client/remote/state_place.hpp"
#include "common/base/hex.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/house/sale/receipt.hpp"
#include "common/text/text.hpp"
#include "common/unicode/decoding.hpp"

namespace gavel::cli {
namespace {

/// The receipt's fields, and the encoded message in hex under "signed".
Row receipt_row(const sale::Receipt& receipt) {
  const sale::Offer& bid = receipt.bid;
  return SaleRow(Currency::parse(receipt.currency).value_or(Currency()))
      .text("sale", receipt.sale)
      .text("lot", receipt.lot)
      .count("ordinal", bid.ordinal)
      .text("bidder", receipt.bidder)
      .number("paddle", bid.paddle)
      .money("amount", bid.amount)
      .flag("maximum", bid.maximum)
      .time("time", bid.time)
      .text("chain", in_hex(receipt.chain))
      .text("signer", signer_name(receipt.signer))
      .text("signed", in_hex(wire::encode_as<sale::Answer>(receipt)))
      .row;
}

std::string receipt_text(const sale::Receipt& receipt) {
  std::ostringstream text;
  Output(text, Format::json).record(receipt_row(receipt), {});
  return text.str();
}

void get_receipt(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  const auto ordinal = typed.number("BID");
  auto opened = open_sale(context, address.sale);
  const auto receipt = need(opened.sale.call(
      sale::AskReceipt{address.lot, ordinal, typed.has("--bidder") ? typed["--bidder"] : own_bidder(context), {}}));
  Output(std::cout, context.output().for_people() ? Format::json : context.settings.format)
      .record(receipt_row(receipt), {});
}

void verify_receipt(Context& context, const TypedWords& typed) {
  const sale::Receipt receipt = read_receipt(typed["FILE"]);
  const std::string signer = signer_name(receipt.signer);
  const auto key = need(key_for(context.settings));
  std::string whose =
      "this key is not verified. Compare it with the signer in gavel sale show, or pass the cluster's public key with "
      "--key cluster.pub";
  if (typed.has("--signer")) {
    if (typed["--signer"] != signer && typed["--signer"] != in_hex(receipt.signer))
      fail_with(Exit::rejected, "the receipt is signed by " + signer + ", not by the key in --signer");
    whose = "it matches --signer";
  } else if (key) {
    const std::string house = "the cluster key " + keys::fingerprint(key->open);
    if (!keys::is_signed_by(key->open, sale::endorsed_words(receipt.sale, receipt.signer), receipt.endorsement))
      fail_with(Exit::rejected,
                house +
                    " did not certify the receipt's signer. If the sale is older than this key, pass "
                    "the previous key, or use --signer" +
                    (context.settings.chosen_id
                         ? ". If the receipt is not from your saved cluster, pass its cluster's key with --key"
                         : ""));
    whose = house + " certifies it";
  }
  Row all = receipt_row(receipt);
  all.erase("signed");
  all["signer_known"] = key || typed.has("--signer");
  context.output().record(all, as_lines(all, "sale lot ordinal bidder paddle amount maximum time") + "\nsigned by " +
                                   signer + "; " + whose);
}

}  // namespace

std::string keep_receipt(RemoteSale& remote, const sale::AskReceipt& ask, bool is_own) {
  const auto receipt = remote.call(ask);
  // A clerk may enter a bid, but only the bidder and admins may read its receipt.
  if (!receipt && receipt.error().kind == ErrorKind::not_allowed) return {};
  if (const std::filesystem::path folder = state_file("receipts"); receipt && !folder.empty()) {
    std::error_code shows_next;
    std::filesystem::create_directory(folder, shows_next);
    const std::filesystem::path name = remote.id() + "-" + receipt->lot + "-" + std::to_string(ask.ordinal) + "-" +
                                       in_hex(ask.chain.substr(0, 4)) + ".json";
    if (const auto file = folder / name.filename(); write_private(file, receipt_text(*receipt))) return file;
  }
  std::cerr << "gavel: the bid is recorded, but its receipt could not be saved. Print it with: gavel lot receipt get "
            << remote.id() << '/' << ask.lot << ' ' << ask.ordinal
            << (is_own ? "" : " --bidder " + gavel::quoted(ask.bidder)) << "\n";
  return {};
}

sale::Receipt read_receipt(const std::string& file) {
  const auto bytes = sheet::read_file(file, std::size_t{1} << 20U);
  if (!bytes)
    fail_with(bytes.error().code == ErrorCode::too_large ? Exit::rejected : Exit::not_found, bytes.error().message);
  const auto text = unicode::decode_text(*bytes);
  const auto is_flat = [](int depth, Row::parse_event_t /*event*/, Row& /*value*/) { return depth < 2; };
  const Row written = Row::parse(text.value_or(""), is_flat, false);
  if (!written.is_object() || !written.contains("signed"))
    fail_with(Exit::usage, file + " is not a receipt. Get one with gavel lot receipt get");
  const wire::Decoded<sale::Answer> message(from_hex(cell(written["signed"])).value_or(""));
  const auto* receipt = message.get_if<sale::Receipt>();
  if (!receipt || !sale::is_signed(*receipt))
    fail_with(Exit::rejected, file + " failed verification: its signature is invalid");
  const Row said = receipt_row(*receipt);
  for (const auto& [key, value] : written.items())
    if (cell(value) != cell(said.value(key, Row())))
      fail_with(Exit::rejected, file + " failed verification: its " + harmless(key) + " differs from the signed value");
  return *receipt;
}

void add_sale_receipts(const SaleGroups& under, Context& context) {
  args::Command& receipt =
      SaleCommand::group(under.lot, "receipt", "Get and verify signed bid receipts",
                         "lot receipt get winter/12A > bid.json\nlot receipt verify bid.json --key cluster.pub");
  SaleCommand(receipt, context, get_receipt, "get",
              "Print the receipt of a bid. gavel bid also saves it in ~/.local/state/gavel/receipts",
              "lot receipt get winter/12A > bid.json")
      .of_lot()
      .takes("BID", "The bid's number (default: your last bid)")
      .takes("--bidder NAME", "Get this bidder's receipt (admin)");
  SaleCommand(receipt, context, verify_receipt, "verify", "Verify a receipt's signature offline",
              "lot receipt verify bid.json --key cluster.pub")
      .needs("FILE", "The receipt")
      .takes("--signer KEY", "The signer from gavel sale show, for a cluster without a key");
}

}  // namespace gavel::cli
