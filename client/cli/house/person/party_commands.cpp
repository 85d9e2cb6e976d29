// person match-sellers, review, confirm.
#include "client/cli/house/person/person_commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/staff/parties.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

void match_sellers(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  office::SalePeople known = need(staff::read_people(context.cluster()));
  need(staff::read_parties(context.cluster(), opened.sale, known));
  const std::vector<office::SellerMatch> matches = office::match_sellers(known);
  Section section = sale_section("sellers", "seller lots person name what", "every seller is already a person");
  std::size_t matched = 0;
  for (const office::SellerMatch& match : matches) {
    section.rows.push_back(SaleRow()
                               .text("seller", match.seller)
                               .count("lots", match.lots)
                               .number("person", match.person)
                               .text("name", match.name)
                               .text("what", match.what)
                               .row);
    if (match.person != 0) matched += match.lots;
  }
  context.output().list(section);
  if (matched == 0 || typed.has("--dry-run")) return context.output().text("no lot was changed");
  const std::string lots = plural(matched, "lot");
  if (!typed.has("--yes") && somebody_is_there(context) && !agrees(context, "change the seller of " + lots + "?"))
    fail_with(Exit::rejected, "no lot was changed");
  {
    ProgressLine progress("matching");
    need(staff::link_sellers(context.cluster(), opened.sale, matches,
                             [&progress](std::size_t done, std::size_t all) { progress.show(done, all); }));
  }
  context.output().text("changed the seller of " + lots);
}

/// The sale that was typed, or else all. Unlike open_sale(), this also finds a sale whose group has been retired.
std::vector<directory::Sale> sales_to_review(Context& context, const TypedWords& typed) {
  std::vector<directory::Sale> sales = need(context.cluster().sales());
  if (!typed.has("SALE")) return sales;
  std::erase_if(sales, [&typed](const directory::Sale& one) { return one.id != typed["SALE"]; });
  if (sales.empty()) sales.push_back(open_sale(context, typed["SALE"]).sale.listed());
  return sales;
}

void review_parties(Context& context, const TypedWords& typed) {
  const std::vector<directory::Sale> sales = sales_to_review(context, typed);
  office::SalePeople known = need(staff::read_people(context.cluster()));
  Section section = sale_section("findings", "sale paddle name finding what", "no bidder or seller needs a review");
  {
    ProgressLine progress("reviewing");
    for (std::size_t i = 0; i < sales.size(); ++i) {
      RemoteSale remote(context.cluster(), sales[i]);
      need(staff::read_parties(context.cluster(), remote, known));
      for (const office::PartyFinding& one : office::review_parties(known))
        section.rows.push_back(SaleRow()
                                   .text("sale", sales[i].id)
                                   .number("paddle", one.paddle)
                                   .text("name", one.name)
                                   .text("finding", one.finding)
                                   .text("other", one.other)
                                   .text("what", one.what)
                                   .row);
      progress.show(i + 1, sales.size());
    }
  }
  context.output().list(section);
}

void confirm_party(Context& context, const TypedWords& typed) {
  if (typed.has("--paddle") == typed.has("--seller"))
    fail_with(Exit::usage, "give exactly one of --paddle and --seller");
  if (std::ranges::count(std::array{!typed["--person"].empty(), !typed["--account"].empty(), typed.has("--no-account")},
                         true) != 1)
    fail_with(Exit::usage, "give exactly one of --person, --account and --no-account");
  sale::ConfirmParty request{typed_paddle(typed), typed["--seller"], 0, typed["--account"]};
  RemoteSale remote(context.cluster(), sales_to_review(context, typed).front());
  std::string who = request.account.empty() ? "a name without an account" : "the account " + harmless(request.account);
  if (!request.account.empty()) require_account(context, request.account);
  if (typed.has("--person")) {
    const people::Person person = need(find_person(context.cluster(), person_named(typed["--person"])));
    request.person = person.id;
    who = describe_person(person);
  }
  need(staff::confirm_party(context.cluster(), remote, request));
  context.output().record(
      SaleRow()
          .text("sale", remote.id())
          .number("paddle", request.paddle)
          .text("seller", request.seller)
          .number("person", request.person)
          .text("account", request.account)
          .row,
      (request.paddle != 0 ? "paddle " + std::to_string(request.paddle) : "the seller " + harmless(request.seller)) +
          " in " + remote.id() + " is " + who);
}

}  // namespace

void add_party_commands(args::Command& person, Context& context) {
  SaleCommand(person, context, match_sellers, "match-sellers",
              "Match a sale's sellers to people by customer number, name or company (admin)",
              "person match-sellers winter --dry-run\nperson match-sellers winter")
      .of_sale()
      .flag("--dry-run", "Show the matches and change nothing")
      .flag("--yes", "Do not prompt for confirmation");
  SaleCommand(person, context, review_parties, "review",
              "List links that rest on a name, and bidders who resemble a consignor (admin)",
              "person review\nperson review winter")
      .takes("SALE", "Review only this sale");
  SaleCommand(person, context, confirm_party, "confirm", "Confirm who a paddle or a seller is (admin)",
              "person confirm winter --seller Miller --person 17\nperson confirm winter --paddle 12 --account jones\n"
              "person confirm winter --seller miller --no-account")
      .of_sale()
      .takes("--paddle NUMBER", "Confirm the holder of this paddle")
      .takes("--seller NAME", "Confirm this seller of the catalogue")
      .takes("--person PERSON", "Give its lots and documents to this person")
      .takes("--account NAME", "Give its lots and documents to this account")
      .flag("--no-account", "Keep it as a typed name, whose documents no account can read");
}

}  // namespace gavel::cli
