// The metrics of corruption, scrubbing and write-ahead logs.
#pragma once

namespace gavel::host {

class Exposition;
class Node;

void write_integrity(Exposition& out, const Node& node);

}  // namespace gavel::host
