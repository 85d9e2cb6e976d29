#include "node/accounts/second_factors.hpp"

#include "common/totp/codes.hpp"
#include "common/totp/totp.hpp"

namespace gavel::shop {
namespace {

/// Accepts the previous and the next interval too, because phones' clocks drift and people type slowly.
bool use_totp_code(SecondFactorRow& row, WallTime now, BytesView code) {
  for (auto step = totp::step_at(now) - 1; step <= totp::step_at(now) + 1; ++step) {
    if (step <= row.last_step || totp::code_at(row.secret.bytes, step) != code) continue;
    if (!broken(Mistake::accepts_used_code)) row.last_step = step;
    return true;
  }
  return false;
}

bool use_recovery_code(SecondFactorRow& row, BytesView digest) {
  Bytes& left = row.recovery_codes.bytes;
  for (std::size_t at = 0; at < left.size(); at += totp::kRecoveryDigestBytes) {
    if (BytesView(left).substr(at, totp::kRecoveryDigestBytes) != digest) continue;
    left.erase(at, totp::kRecoveryDigestBytes);
    return true;
  }
  return false;
}

Reason wrong_code() {
  return {Refusal::wrong_code,
          "that code is wrong or was already used. Wait for the next code, and check the clock of your phone"};
}

}  // namespace

std::uint32_t SecondFactors::recovery_codes_left(const std::string& account) const {
  const auto row = rows_.find(account);
  return row ? static_cast<std::uint32_t>(row->recovery_codes.bytes.size() / totp::kRecoveryDigestBytes) : 0;
}

Objection SecondFactors::enable(WallTime now, const std::string& account, const customers::SetTotp& set) {
  if (is_on(account))
    return with_code(
        "second_factor_exists"_code,
        Reason{Refusal::conflict, "this account already has a second factor. Turn it off before you set up another"});
  SecondFactorRow row{account, {set.secret.bytes}};
  for (const auto& digest : set.recovery_codes) row.recovery_codes.bytes += digest.bytes;
  if (!use_totp_code(row, now, set.proof.code.bytes)) return wrong_code();
  rows_.insert(row);
  return {};
}

Objection SecondFactors::use(WallTime now, const std::string& account, const customers::Secret& code) {
  const auto before = rows_.find(account);
  if (!before) return {};
  if (code.bytes.empty())
    return Reason{Refusal::code_needed,
                  "this account has a second factor. Enter the code from your authenticator app, or a recovery code"};
  SecondFactorRow row = *before;
  // A recovery code is too long to guess, so it works while guessing has blocked the short codes.
  if (!use_recovery_code(row, code.bytes)) {
    if (row.wait > now)
      return Reason{Refusal::wait,
                    "too many wrong codes: use a recovery code, or try again in " + seconds_until(row.wait, now)};
    if (!use_totp_code(row, now, code.bytes)) {
      if (++row.failures >= kMaxFailures) row.wait = now + kWait;
      rows_.update(*before, row);
      return wrong_code();
    }
  }
  row.failures = 0;
  row.wait = {};
  rows_.update(*before, row);
  return {};
}

bool SecondFactors::remove(const std::string& account) {
  const auto row = rows_.find(account);
  if (row) rows_.remove(*row);
  return row.has_value();
}

}  // namespace gavel::shop
