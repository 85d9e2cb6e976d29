#include "client/cli/first_contact.hpp"

#include "client/cli/question.hpp"
#include "client/remote/pass.hpp"
#include "common/keys/inquiry.hpp"
#include "common/keys/key_file.hpp"

namespace gavel::cli {
namespace {

std::string name_of(const keys::Key& key) { return keys::short_name(keys::fingerprint(key.open)); }

std::string wrong_key(const Settings& settings, const std::optional<keys::Key>& theirs, const keys::Key& ours) {
  const std::string what =
      "wrong house key (theirs " + (theirs ? name_of(*theirs) : "none") + ", ours " + name_of(ours) + "): ";
  if (!settings.key.empty()) return what + "--key " + settings.key + " is not of cluster '" + settings.cluster + "'";
  return what + "cluster '" + settings.cluster +
         "' had another key when you accepted it. Somebody may pretend to be it, or its key was changed: ask its "
         "owner, "
         "and if it was changed, rm " +
         accepted_key_file(settings);
}

/// A person does, at the terminal.
bool accepts(Context& context, const keys::Key& theirs) {
  const std::string file = accepted_key_file(context.settings);
  if (file.empty() || !somebody_is_there(context)) return false;
  std::cerr << "gavel: this is the first time that you reach cluster '" << context.settings.cluster
            << "' by its key, which is\n  " << keys::fingerprint(theirs.open)
            << "\nDoes its owner name the same one?\n";
  if (!agrees(context, "Trust it from now on?")) return false;
  if (const auto written = keys::write_key(file, theirs); !written) fail_with(Exit::internal, written.error().message);
  return true;
}

}  // namespace

bool has_met(Context& context, Failure& failure) {
  if (failure.code != Exit::no_quorum || !context.made) return false;
  const auto ours = key_for(context.settings);
  if (!ours) return false;
  const auto reception =
      keys::ask_for_key(context.settings.cluster, context.made->connection().client().known_gateways());
  if (*ours && !reception.answered_at.empty() && !(reception.key && reception.key->open == (*ours)->open))
    failure = {Exit::not_authorised, wrong_key(context.settings, reception.key, **ours)};
  if (*ours || !reception.key) return false;
  failure.code = Exit::not_authorised;
  return accepts(context, *reception.key);
}

}  // namespace gavel::cli
