// The codes of the findings that `gavel serve` raises about its machine. The rules of finding_codes.hpp apply.
//
// Each finding is a file named CODE or CODE.SUBJECT, which contains its text. The machine's node reports the files as
// alarms, so they reach every client without a quorum.
#pragma once

#include <cstddef>
#include <string_view>

#include "common/wire/finding_codes.hpp"

namespace gavel::wire::finding {

inline constexpr const char* kChildHung = "child_hung";
inline constexpr const char* kChildCrashing = "child_crashing";
inline constexpr const char* kCannotStart = "cannot_start";
inline constexpr const char* kFileMissing = "file_missing";
inline constexpr const char* kBackupFailed = "backup_failed";
inline constexpr const char* kBackupCommandFailed = "backup_command_failed";
inline constexpr const char* kOffSiteCopyFailed = "off_site_copy_failed";
inline constexpr const char* kOffSiteConflict = "off_site_conflict";
inline constexpr const char* kOffSiteNotPruned = "off_site_not_pruned";
inline constexpr const char* kCertificateMissing = "certificate_missing";
inline constexpr const char* kCertificateExpiring = "certificate_expiring";
inline constexpr const char* kSettingsDiffer = "settings_differ";
inline constexpr const char* kSettingInvalid = "setting_invalid";
inline constexpr const char* kSiteDown = "site_down";
inline constexpr const char* kSiteUnconfirmed = "site_unconfirmed";
inline constexpr const char* kNoAlertRecipient = "no_alert_recipient";
inline constexpr const char* kNoOffSiteCopy = "no_off_site_copy";
inline constexpr const char* kNoMonitor = "no_monitor";
/// Only alerts have this code.
inline constexpr const char* kBiddingStopped = "bidding_stopped";

inline constexpr std::size_t kLongestText = 1000;

/// These are standing advice, so a node reports each as a counter of that name, and not as an alarm. Only a container
/// raises kOneUser, which turns that gap into advice.
constexpr bool is_counter(std::string_view code) {
  return code == kNoAlertRecipient || code == kNoOffSiteCopy || code == kNoMonitor || code == kOneUser;
}

/// These fail no check and send no alert. A node reports them as notices.
constexpr bool is_advice(std::string_view code) { return code == kSiteUnconfirmed || code == kOffSiteNotPruned; }

/// These fail only `gavel health --production`, so a node reports them as notices.
constexpr bool is_for_production(std::string_view code) {
  return code == kBackupFailed || code == kBackupCommandFailed || code == kCertificateMissing ||
         code == kCertificateExpiring || code == kSettingsDiffer || code == kSettingInvalid || code == kChildCrashing ||
         code == kSiteDown || code == kOffSiteCopyFailed || code == kOffSiteConflict;
}

}  // namespace gavel::wire::finding
