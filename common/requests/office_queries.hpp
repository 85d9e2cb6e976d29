// The queries that spare the back office from reading whole tables. declare.hpp explains the columns.
#pragma once

#include "common/requests/declare.hpp"
#include "common/wire/ledger/dated_payments.hpp"
#include "common/wire/people/record_changes.hpp"
#include "common/wire/shop/approvals.hpp"

namespace gavel::requests {

GAVEL_REQUEST(ledger::AskDatedPayments, ledger::DatedPayments, Group::ledger, needs(Role::cashier, "keeping the books"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(people::AskChangedPeople, people::ChangedPeople, Group::people, needs(Role::staff, "managing people"),
              kNoSubject, kNotLogged, kAllSecret, kNoRoute);
GAVEL_REQUEST(customers::AskAccountsWithoutRole, customers::AccountsWithoutRole, Group::customers,
              needs(Role::staff, "listing accounts"), kNoSubject, kNotLogged, kAllSecret, kNoRoute);

}  // namespace gavel::requests
