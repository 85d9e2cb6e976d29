// The alarms and metrics of the mail queue. The leader of the people group reports them.
#pragma once

#include <vector>

#include "common/wire/alarm.hpp"
#include "node/core/node.hpp"

namespace gavel::host {

class Exposition;

/// Does nothing unless the replica leads the people group.
void add_mail_alarms(const order::Replica& replica, Now now, std::vector<wire::Alarm>& alarms);
void write_mail(Exposition& out, const Node& node, Now now);

}  // namespace gavel::host
