// The guests of a charity sale: their invitations, their addresses and their pledges.
#include "client/house/staff/changed_addresses.hpp"
#include "client/house/staff/invitations.hpp"
#include "client/house/staff/paddle_raise.hpp"
#include "client/web/office/tasks.hpp"
#include "common/requests/people.hpp"

namespace gavel::web {
namespace {

struct ListedGuests {
  std::vector<staff::ListedGuest> guests = {};
  GAVEL_FIELDS(guests);
};
struct RaisedPaddles {
  std::vector<staff::RaisedPaddle> paddles = {};
  GAVEL_FIELDS(paddles);
};
struct AddressCorrection {
  people::Put person = {};
  bool dry_run = false;
  wire::Despite despite = {};
  GAVEL_FIELDS(person, dry_run, despite);
};
struct CorrectedAddress {
  /// "guest", "staff" or "consignor". Empty unless the change replaces the verified address of a generated name.
  std::string holder = {};
  std::string invited_to = {};  ///< The sale of the new invitation, if one was sent.
  GAVEL_FIELDS(holder, invited_to);
};

ListedGuests invite_selected_guests(TaskCall& call, const staff::GuestSelection& selection) {
  cli::RemoteSale remote = call.open_sale();
  return {must(staff::invite_guests(call.cluster, remote, selection))};
}

CorrectedAddress correct_guest_address(TaskCall& call, const AddressCorrection& request) {
  const auto changed = must(staff::find_changed_addresses(call.cluster, {request.person}, !request.dry_run));
  CorrectedAddress outcome;
  if (!changed.empty()) outcome.holder = staff::name_of_holder(changed.front().holder);
  if (request.dry_run) return outcome;
  if (changed.empty() || changed.front().holder != staff::AccountHolder::guest) {
    must(call.cluster.call(people::PutPeople{{request.person}}));
    return outcome;
  }
  must(staff::unlink_and_save(call.cluster, {{changed.front().person.account, request.person}}));
  outcome.invited_to = must(staff::invite_to_latest_sale(call.cluster, request.person.id));
  return outcome;
}

RaisedPaddles record_raised_paddles(TaskCall& call, const staff::PaddleRaise& pledged) {
  cli::RemoteSale remote = call.open_sale();
  return {must(staff::record_paddle_raise(call.cluster, remote, pledged))};
}

}  // namespace

void add_guest_tasks(Routes& routes) {
  routes.push_back(task<invite_selected_guests>("POST", "/api/sales/{sale}/invitations", Access::admin,
                                                "Invite registered bidders by e-mail to set up their logins"));
  routes.push_back(task<correct_guest_address>(
      "POST", "/api/people/correct-address", Access::admin,
      "Save a record; if that replaces a guest's verified address, unlink the account and invite the new address"));
  routes.push_back(task<record_raised_paddles>("POST", "/api/sales/{sale}/pledges", Access::clerk,
                                               "Record a paddle raise: one donation for each paddle"));
}

}  // namespace gavel::web
