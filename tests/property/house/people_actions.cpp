// Accounts, customer records and paddles. Staff link, merge and confirm only what really is one human.
#include "common/house/sale/parties.hpp"
#include "tests/property/house/actions.hpp"
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

Response to_people(World& world, wire::MessageRef<people::Command> command) {
  return world.client.send(ServiceKind::people, command);
}

people::Details new_details(World& world, const Human& human) { return {.name = human.name + ' ' + world.pick_name()}; }

Identity& saved_record(World& world, Human& human, const Response& response) {
  const people::PersonId id = response.as<people::Saved, people::Reply>().ids.at(0);
  const auto known = std::ranges::find(world.identities, id, &Identity::record);
  if (known != world.identities.end()) return *known;
  return world.identities.emplace_back(Identity{&human, PartyKind::person, people::name_for(id), id});
}

/// The record may have been merged or deleted.
Identity& pick_record(World& world) {
  return world.pick(world.identities, [](const Identity& one) { return one.record != 0; });
}

bool sign_up(World& world) {
  Human& human = world.pick(world.humans, [](const Human& one) { return one.account == nullptr; });
  const std::string name = world.random.chance(0.15) ? "Person:1" : world.pick_name();
  if (!world.did(
          human.name + " signs up as " + name,
          world.client.send<customers::Command>(ServiceKind::customers, customers::CreateAccount{name, {"hash"}})))
    return false;
  world.saw("a namesake signs up", std::ranges::any_of(world.identities, [&](const Identity& one) {
              return one.name == name && one.human != &human;
            }));
  human.account = &world.identities.emplace_back(Identity{&human, PartyKind::account, name});
  return true;
}

bool enter_details(World& world) {
  Human& human = world.pick(world.humans);
  const Login login = world.log_in(human);
  const Response response = to_people(world, people::PutOwnDetails{login.account, new_details(world, human)});
  if (!response.refusal.empty()) return false;
  Identity& record = saved_record(world, human, response);
  world.join(*human.account, record);
  return world.did(human.account->text() + " enters details, and is " + record.name, response);
}

bool add_record(World& world) {
  Human& human = world.pick(world.humans);
  const Response response = to_people(world, people::PutPeople{{{.details = new_details(world, human)}}});
  return world.did("staff add " + saved_record(world, human, response).text(), response);
}

bool rename_record(World& world) {
  const Identity& record = pick_record(world);
  return world.did("staff rename " + record.text(),
                   to_people(world, people::PutPeople{{{record.record, 0, new_details(world, *record.human)}}}));
}

bool link_account(World& world) {
  Identity& record = world.pick(world.identities, [](const Identity& one) {
    return one.record != 0 && one.human->account != nullptr && one.human->account->joined == nullptr;
  });
  Identity& account = *record.human->account;
  if (!world.did("staff link " + account.text() + " to " + record.name,
                 to_people(world, people::LinkAccount{record.record, account.name})))
    return false;
  world.join(account, record);
  return true;
}

bool merge_records(World& world) {
  Identity& duplicate = pick_record(world);
  Identity& into = world.pick(world.identities, [&duplicate](Identity& one) {
    return one.record != 0 && one.human == duplicate.human && one.root() != duplicate.root();
  });
  if (!world.did("staff merge " + duplicate.text() + " into " + into.name,
                 to_people(world, people::MergePeople{duplicate.record, into.record})))
    return false;
  world.join(duplicate, into);
  return true;
}

bool delete_record(World& world) {
  Identity& record = pick_record(world);
  record.root()->asked_for_deletion = true;
  return world.did("staff request the deletion of " + record.text(),
                   to_people(world, people::DeletePerson{{record.record}}));
}

// Paddles.

bool hand_out_paddle(World& world, Sale& in, Identity& to, const std::string& how, const Response& response) {
  const std::string text = to.text() + " registers for " + in.id() + ' ' + how;
  if (!response.refusal.empty()) return world.did(text, response);
  const sale::Paddle paddle = response.as<sale::Done, sale::Reply>().paddle;
  world.narrate(text + ", and has paddle " + std::to_string(paddle));
  const Identity* holder = in.facts.register_paddle(paddle, to, world.options.level);
  if (holder->human != to.human) world.violated(Rule::person, to.text() + " got the paddle of " + holder->text());
  return true;
}

bool register_online(World& world) {
  Sale& in = world.pick_sale();
  const Human& human = world.pick(world.humans);
  const Login login = world.log_in(human);
  return hand_out_paddle(
      world, in, *human.account, "online",
      world.client.to_sale(in.group, sale::Enrol{login.account, in.book().record().revision}, &login));
}

bool register_at_desk(World& world) {
  Sale& in = world.pick_sale();
  Identity& party = world.pick_party(in);
  // Registering a name that is on the list of bidders edits that bidder.
  if (party.record == 0 && in.book().paddle_of(party.name) != 0) return false;
  sale::Register registration{.bidder = party.name, .person = party.record};
  if (party.record == 0) registration.without_account = party.kind == PartyKind::name;
  return hand_out_paddle(world, in, party, "at the desk", world.client.to_sale(in.group, registration));
}

bool change_paddle(World& world) {
  Sale& in = world.pick_sale();
  const auto [old, holder] =
      world.pick(in.facts.paddles, [&in](const auto& one) { return !in.book().is_in_use(one.first); });
  const sale::Paddle fresh = in.book().lowest_free_paddle();
  if (!world.did(
          holder->text() + " swaps paddle " + std::to_string(old) + " of " + in.id() + " for " + std::to_string(fresh),
          world.client.to_sale(in.group, sale::Register{.bidder = in.book().bidder(old).name, .paddle = fresh})))
    return false;
  in.facts.paddles.erase(old);
  in.facts.paddles[fresh] = holder;
  holder->changed_paddle = true;
  return true;
}

// Typed names.

bool is_unconfirmed(const Identity& one) { return one.kind == PartyKind::name && one.joined == nullptr; }

bool confirm_party(World& world, Sale& in, Identity& typed, sale::ConfirmParty command) {
  Identity& known = world.pick(world.identities, [&typed](const Identity& one) {
    if (typed.confirmed_as != nullptr) return &one == typed.confirmed_as;
    return one.human == typed.human && one.kind != PartyKind::name;
  });
  command.person = known.record;
  if (known.record == 0) command.account = known.name;
  if (!world.did("staff confirm the " + std::string(command.paddle != 0 ? "bidder " : "seller ") + typed.text() +
                     " of " + in.id() + " as " + known.text(),
                 world.client.to_sale(in.group, command)))
    return false;
  world.join(typed, known);
  typed.confirmed_as = &known;
  in.facts.confirmed.insert(&typed);
  return true;
}

bool confirm_bidder(World& world) {
  Sale& in = world.pick_sale();
  const auto [paddle, holder] =
      world.pick(in.facts.paddles, [](const auto& one) { return is_unconfirmed(*one.second); });
  return confirm_party(world, in, *holder, {.paddle = paddle});
}

bool match_seller(World& world) {
  const ListedLot listed = world.pick_lot([](const ListedLot& one) {
    return is_unconfirmed(*one.object->owner) && one.object->first_sale == one.in->id() &&
           sale::folded_seller(one.lot->terms().seller) == sale::folded_seller(one.object->owner->name);
  });
  return confirm_party(world, *listed.in, *listed.object->owner, {.seller = listed.lot->terms().seller});
}

bool read_documents(World& world) {
  const Human& human = world.pick(world.humans);
  const Login login = world.log_in(human);
  return !documents_seen_by(world, read_papers(world), human, login).empty();
}

}  // namespace

Actions people_actions() {
  return {{"sign up", 4, sign_up},
          {"enter details", 2, enter_details},
          {"add a record", 3, add_record},
          {"rename", 1, rename_record},
          {"link", 2, link_account},
          {"merge", 5, merge_records},
          {"delete", 1, delete_record},
          {"register online", 4, register_online},
          {"register at the desk", 5, register_at_desk},
          {"change a paddle", 2, change_paddle},
          {"confirm a bidder", 3, confirm_bidder},
          {"match a seller", 3, match_seller},
          {"read documents", 1, read_documents}};
}

}  // namespace gavel::house
