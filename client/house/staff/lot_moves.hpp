// Moves lots out of a sale and recalls them, and waits for the outcome.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/house/files/file_client.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "common/wire/ledger/handover.hpp"

namespace gavel::staff {

using LotMoves = std::vector<handover::LotMove>;

class LotMover {
 public:
  LotMover(cli::Cluster& cluster, cli::RemoteSale& sale) : cluster_(cluster), sale_(sale) {}

  /// The sale will move or recall each of these lots only if it still has the ID in the same position. An empty ID
  /// matches any.
  void expect(const std::vector<std::string>& numbers, const std::vector<std::string>& ids);
  /// Reads a lot, and expects its ID unless another one is expected already.
  cli::ClusterResult<sale::LotEntry> read_lot(const std::string& number);

  /// All moves out of the sale, oldest first.
  cli::ClusterResult<LotMoves> list();
  /// The lots that were passed and have not left. `with_planned` adds those that have neither opened nor have bids.
  cli::ClusterResult<std::vector<sale::LotEntry>> unsold(bool with_planned);
  /// Fails if the target refuses a lot. The other lots move all the same.
  cli::ClusterResult<LotMoves> move(const std::vector<sale::LotEntry>& lots, const handover::Destination& to,
                                    cli::FileClient& files, const cli::RemoteSale::Progress& progress = {});
  /// As move(), but the lots get the numbers that follow the target's highest one. With `keep_numbers`, only those do
  /// whose own number is taken there.
  cli::ClusterResult<LotMoves> append_to(const std::string& target, const std::vector<std::string>& numbers,
                                         bool keep_numbers, cli::FileClient& files,
                                         const cli::RemoteSale::Progress& progress = {});
  cli::ClusterResult<handover::LotMove> recall(const std::string& lot);

 private:
  /// `numbers` is empty, or has each lot's number in the target.
  cli::ClusterResult<LotMoves> move_as(const std::vector<sale::LotEntry>& lots, const handover::Destination& to,
                                       const std::vector<std::string>& numbers, cli::FileClient& files,
                                       const cli::RemoteSale::Progress& progress);
  /// As read_lot() for each number, in few requests. Omits repetitions.
  cli::ClusterResult<std::vector<sale::LotEntry>> read_lots(const std::vector<std::string>& numbers);
  cli::ClusterResult<void> tell(cli::RequestFor<sale::Done> command);
  /// The latest move of each lot, once none of them waits for its target.
  cli::ClusterResult<LotMoves> await(const std::vector<std::string>& lots);

  cli::Cluster& cluster_;
  cli::RemoteSale& sale_;
  std::map<std::string, std::string> expected_ids_ = {};  ///< By lot_key.
};

struct PublishedDraft {
  bool changed = false;  ///< False if the sale was already published.
  std::size_t deleted = 0;
};
/// Deletes the lots that have moved to another sale, unless bidding has begun, and publishes the draft.
cli::ClusterResult<PublishedDraft> publish_without_moved_lots(cli::Cluster& cluster, cli::RemoteSale& draft);

/// Waits briefly before the next query of a poll.
void pause_polling(cli::Cluster& cluster);

}  // namespace gavel::staff
