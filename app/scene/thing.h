// What a region or a sprite stands for. Their ids are text because drive scripts and exports use them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep::scene {

/// Each kind has its own prefix in ids. The keyboard visits clients, servers and the resource in this order.
enum class ThingKind : uint8_t {
  kOther,  ///< anything that is only drawn, such as a band or an edge
  kClient,
  kServer,
  kResource,
  kLink,
  kMessage,
  kSession,
  kZnode,
  kLedgerRow,
  kTask,
  kFact,
  kLane,           ///< of a timeline
  kFoldedClients,  ///< a column that stands for many
  kClientChip,     ///< the details below a client's card
  kLinkBand,       ///< the wire of a link in a step's picture
  kField,          ///< of a znode
  kNote,
  kTurnControl,
  kSlider,
  kCount,       ///< a bar that a slider changes
  kWatch,       ///< the arrow from a client
  kSpentWatch,  ///< likewise, after it has woken the client
  kLeaderLink,  ///< the line from a follower to its leader
  kLockRow,     ///< of a grid of locks; the id is the lock's path
  kTaskPanel,   ///< the table of tasks, or the provider's bills
  kCodeLine,    ///< of the main thread, or its marker
  kEventLine,   ///< likewise of the event thread
  kTableRow,
  kFaultBar,  ///< in the timeline; the id is the client's
  kWrite,     ///< likewise, in its sender's row
  kWriteWay,  ///< the line from its sender
  // A picture has at most one of each of these, so their id is empty.
  kCodePanel,
  kEventPanel,
  kZooKeeper,
  kFence,
  kGateway,
  kModelLock,  ///< the lock of a system that the run only models
  kHistory,
  kTimeAxis,
  kOverlap,  ///< on a timeline
  kLegend,
  kCaption,
  kDamage,
  kBenefit,
};

/// Something in a picture. "client/A/chip" is the part "chip" of the client "A".
struct Thing {
  ThingKind kind = ThingKind::kOther;
  std::string id = {};    ///< of kOther: the whole text
  std::string part = {};  ///< empty: all of it. A kind whose ids may contain slashes has no parts.

  bool operator==(const Thing&) const = default;
};

/// The id of its region or sprite.
std::string region_id(ThingKind kind, std::string_view id = {}, std::string_view part = {});
/// The reverse of region_id().
Thing thing_of(std::string_view region);
/// Whether the region is such a thing, or a part of one. Requires a kind other than kOther.
bool stands_for(std::string_view region, ThingKind kind);

}  // namespace lockstep::scene
