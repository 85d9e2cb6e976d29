#include "client/cli/program/first_contact.hpp"

#include "client/cli/terminal/question.hpp"
#include "client/remote/pass.hpp"
#include "common/keys/inquiry.hpp"
#include "common/keys/key_file.hpp"

namespace gavel::cli {
namespace {

std::string name_of(const keys::Key& key) { return keys::short_name(keys::fingerprint(key.open)); }

std::string wrong_key(const Settings& settings, const std::optional<keys::Key>& theirs, const keys::Key& ours) {
  const std::string what = "wrong cluster key (the cluster has " + (theirs ? name_of(*theirs) : "none") +
                           ", you have " + name_of(ours) + "): ";
  if (!settings.key.empty())
    return what + "--key " + settings.key + " does not belong to cluster '" + settings.cluster +
           "'; ask the cluster's operator for the current key";
  return what + "the key of cluster '" + settings.cluster +
         "' differs from the one that you trusted earlier. Either the operator changed the key, or another server is "
         "impersonating the cluster. If the operator confirms a change, run: rm " +
         accepted_key_file(settings);
}

/// The protocol has no field for this, so it goes by the refusals of group::ClientServer::on_frame().
bool is_library_group(const keys::Inquiry& reception) {
  return reception.refusal.starts_with("this group serves only its client key") ||
         reception.refusal.starts_with("this member does not serve clients");
}

keys::Inquiry ask_gateways_for_key(Context& context) {
  const client::Client& client = context.made->connection().client();
  return keys::ask_distant_nodes_for_key(context.settings.cluster, client.known_gateways(), client.round_trip());
}

/// A person does, at the terminal.
bool accepts(Context& context, const keys::Key& theirs) {
  const std::string file = accepted_key_file(context.settings);
  if (file.empty() || !somebody_is_there(context)) return false;
  std::cerr << "gavel: this is your first connection to cluster '" << context.settings.cluster
            << "'. Its key fingerprint is\n  " << keys::fingerprint(theirs.open)
            << "\nCompare it with the fingerprint that the cluster's operator gave you.\n";
  if (!agrees(context, "Trust this key from now on?")) return false;
  if (const auto written = keys::write_key(file, theirs); !written) fail_with(Exit::internal, written.error().message);
  return true;
}

}  // namespace

std::optional<keys::Key> missing_key(Context& context) {
  if (!context.made || context.made->connection().client().welcomed()) return std::nullopt;
  const auto ours = key_for(context.settings);
  return ours && !*ours ? ask_gateways_for_key(context).key : std::nullopt;
}

bool has_unused_join_key(Context& context) {
  const auto key = missing_key(context);
  return key && !saved_join_key(keys::fingerprint(key->open)).empty();
}

bool would_offer_key(Context& context) {
  return somebody_is_there(context) ? missing_key(context).has_value() : has_unused_join_key(context);
}

bool has_met(Context& context, Failure& failure) {
  if (failure.code != Exit::no_quorum || !context.made) return false;
  // A node has accepted this client, so the key is not the cause.
  if (context.made->connection().client().welcomed()) return false;
  const auto ours = key_for(context.settings);
  if (!ours) return false;
  const client::Client& client = context.made->connection().client();
  const auto reception = ask_gateways_for_key(context);
  if (is_library_group(reception)) {
    failure = {Exit::not_authorised, "'" + context.settings.cluster +
                                         "' is a library group, and the gavel command works only with gavel-node; use "
                                         "that service's own commands, or gavel-sniff"};
    return false;
  }
  // A node welcomed this client before it moved on to one that is down. A cluster with --key-optional names no key.
  if (!client.gateway_name().empty() && !reception.key) return false;
  if (*ours && !reception.answered_at.empty() && !(reception.key && reception.key->open == (*ours)->open))
    failure = {Exit::not_authorised, wrong_key(context.settings, reception.key, **ours)};
  if (*ours || !reception.key) return false;
  context.settings.key = saved_join_key(keys::fingerprint(reception.key->open));
  if (!context.settings.key.empty()) {
    recall_log_in(context.settings);  // Logins are stored by key.
    return true;
  }
  failure.code = Exit::not_authorised;
  if (reception.key->has_join_code) {
    failure.message =
        "cluster '" + context.settings.cluster + "' requires its join code. Run `gavel cluster use`, and type the code";
    return false;
  }
  return accepts(context, *reception.key);
}

}  // namespace gavel::cli
