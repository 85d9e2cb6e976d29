// What a backup says of groups whose state is a database.
#include <catch2/catch.hpp>

#include "client/cli/backup/archive_file.hpp"
#include "client/cli/backup/unpacked_group.hpp"
#include "common/order/applier.hpp"
#include "common/wire/services/kinds.hpp"

namespace gavel::cli {

TEST_CASE("market: a group whose state is a database is named as that, and has its digest") {
  const Bytes place = "which state of the database";
  order::AppliedState state;
  state.chain = Digest{77};
  state.machine = Bytes(place);
  wire::SnapshotRecord record;
  record.slot = {3};
  record.service = static_cast<std::uint16_t>(ServiceKind::products);
  record.state = wire::encode(state);
  const auto group = take_apart({{6}, {3}, std::make_shared<const Bytes>(wire::encode(record))});
  REQUIRE(group);
  CHECK(group->title() == "shop/products");
  CHECK(group->digest == order::digest_of_applied(Digest{77}, digest_of(place)));
  CHECK(row(*group)["what"].get<std::string>().starts_with("a database"));
}

}  // namespace gavel::cli
