// The guests of a charity sale: their invitations and their pledges.
#include "client/staff/invitations.hpp"
#include "client/staff/paddle_raise.hpp"
#include "client/web/office/tasks.hpp"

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

ListedGuests invite_selected_guests(TaskCall& call, const staff::GuestSelection& selection) {
  cli::RemoteSale remote = call.open_sale();
  return {must(staff::invite_guests(call.cluster, remote, selection))};
}

RaisedPaddles record_raised_paddles(TaskCall& call, const staff::PaddleRaise& pledged) {
  cli::RemoteSale remote = call.open_sale();
  return {must(staff::record_paddle_raise(call.cluster, remote, pledged))};
}

}  // namespace

void add_guest_tasks(Routes& routes) {
  routes.push_back(task<invite_selected_guests>("POST", "/api/sales/{sale}/invitations", Access::admin,
                                                "Invite registered bidders by e-mail to set up their logins"));
  routes.push_back(task<record_raised_paddles>("POST", "/api/sales/{sale}/pledges", Access::clerk,
                                               "Record a paddle raise: one donation for each paddle"));
}

}  // namespace gavel::web
