// gavel account log: which staff member changed what.
#include "client/cli/house/sale/command.hpp"
#include "client/remote/account_queries.hpp"

namespace gavel::cli {
namespace {

void list_changes(Context& context, const TypedWords& typed) {
  const std::size_t most = typed.has("--most") ? typed.number("--most", customers::kMaxChanges) : customers::kPage;
  Section section{"changes",
                  {{"time", "TIME", moment_in},
                   {"account", "ACCOUNT"},
                   {"action", "ACTION"},
                   {"sale", "SALE"},
                   {"subject", "SUBJECT"}},
                  {},
                  "no changes by staff are recorded"};
  for (const customers::Change& change : need(read_staff_log(context.cluster(), typed["--sale"], most)))
    section.rows.push_back({{"time", iso(change.time)},
                            {"account", change.account.empty() ? "(operator key)" : change.account},
                            {"action", change.action},
                            {"sale", change.sale},
                            {"subject", change.subject}});
  context.output().list(section);
}

}  // namespace

void add_staff_log_command(args::Command& account, Context& context) {
  SaleCommand(account, context, list_changes, "log", "List what staff have changed, latest first (admin)",
              "account log\naccount log --sale winter --most 500")
      .takes("--sale SALE", "List only the changes to this sale")
      .takes("--most NUMBER", "List at most this many changes (default: 50)");
}

}  // namespace gavel::cli
