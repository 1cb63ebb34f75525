#include "scene/thing.h"

#include "scene/views/database.h"
#include "scene/views/parts.h"
#include "support/catch.h"

namespace lockstep::scene {
namespace {

TEST_CASE("a thing of each kind is read back from its region's id") {
  for (int number = 1; number <= static_cast<int>(ThingKind::kBenefit); ++number) {
    const auto kind = static_cast<ThingKind>(number);
    const std::string region = region_id(kind, "A");
    INFO(region);
    CHECK(stands_for(region, kind));
    CHECK(thing_of(region) == Thing{kind, "A"});
  }
}

TEST_CASE("a slash starts a thing's part, except in a path") {
  CHECK(region_id(ThingKind::kClient, "A", "chip") == "client/A/chip");
  CHECK(thing_of("server/zk1/log/0x5") == Thing{ThingKind::kServer, "zk1", "log/0x5"});
  CHECK(thing_of("znode//locks/n-1") == Thing{ThingKind::kZnode, "/locks/n-1"});
  CHECK(thing_of("band/belief") == Thing{ThingKind::kOther, "band/belief"});
  CHECK_FALSE(stands_for("chip/client/A", ThingKind::kClient));
}

TEST_CASE("the sprites with fixed ids have their kinds") {
  CHECK(views::kZooKeeperSprite == region_id(ThingKind::kZooKeeper));
  CHECK(stands_for(views::kTaskTableSprite, ThingKind::kTaskPanel));
  CHECK(stands_for(views::kProviderSprite, ThingKind::kTaskPanel));
  CHECK(thing_of("band/code/diff") == Thing{ThingKind::kCodePanel, "", "diff"});
}

}  // namespace
}  // namespace lockstep::scene
