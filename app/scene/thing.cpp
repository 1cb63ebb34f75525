#include "scene/thing.h"

#include <iterator>

namespace lockstep::scene {
namespace {

/// How the things of one kind are written.
struct ThingSpelling {
  ThingKind kind = ThingKind::kOther;
  std::string_view prefix;
  bool has_parts = true;  ///< false if its ids may contain slashes
};

/// In the order of ThingKind.
constexpr ThingSpelling kThingSpellings[] = {
    {ThingKind::kOther, "", false},
    {ThingKind::kClient, "client/"},
    {ThingKind::kServer, "server/"},
    {ThingKind::kResource, "resource/"},
    {ThingKind::kLink, "link/", false},
    {ThingKind::kMessage, "message/"},
    {ThingKind::kSession, "session/"},
    {ThingKind::kZnode, "znode/", false},
    {ThingKind::kLedgerRow, "ledger/"},
    {ThingKind::kTask, "task/"},
    {ThingKind::kFact, "facts/"},
    {ThingKind::kLane, "lane/"},
    {ThingKind::kFoldedClients, "folded/"},
    {ThingKind::kClientChip, "chip/client/"},
    {ThingKind::kLinkBand, "band/links/"},
    {ThingKind::kField, "field/", false},
    {ThingKind::kNote, "note/", false},
    {ThingKind::kTurnControl, "turn/"},
    {ThingKind::kSlider, "slider/"},
    {ThingKind::kCount, "count/"},
    {ThingKind::kWatch, "band/watch/"},
    {ThingKind::kSpentWatch, "band/spent watch/"},
    {ThingKind::kLeaderLink, "band/follows/"},
    {ThingKind::kLockRow, "band/lock", false},
    {ThingKind::kTaskPanel, "tasks/"},
    {ThingKind::kCodeLine, "code/"},
    {ThingKind::kEventLine, "event thread/"},
    {ThingKind::kTableRow, "table/"},
    {ThingKind::kFaultBar, "band/fault/"},
    {ThingKind::kWrite, "write/"},
    {ThingKind::kWriteWay, "band/way/"},
    {ThingKind::kCodePanel, "band/code"},
    {ThingKind::kEventPanel, "band/event thread"},
    {ThingKind::kZooKeeper, "band/zookeeper"},
    {ThingKind::kFence, "band/fence"},
    {ThingKind::kGateway, "gateway"},
    {ThingKind::kModelLock, "model lock"},
    {ThingKind::kHistory, "band/history"},
    {ThingKind::kTimeAxis, "band/time"},
    {ThingKind::kOverlap, "band/overlap"},
    {ThingKind::kLegend, "band/legend"},
    {ThingKind::kCaption, "caption"},
    {ThingKind::kDamage, "damage"},
    {ThingKind::kBenefit, "benefit"},
};
static_assert(std::size(kThingSpellings) == static_cast<size_t>(ThingKind::kBenefit) + 1);

const ThingSpelling& spelling_of(ThingKind kind) { return kThingSpellings[static_cast<size_t>(kind)]; }

const ThingSpelling& spelling_in(std::string_view region) {
  for (const ThingSpelling& spelling : kThingSpellings) {
    if (spelling.kind != ThingKind::kOther && region.starts_with(spelling.prefix)) return spelling;
  }
  return spelling_of(ThingKind::kOther);
}

}  // namespace

std::string region_id(ThingKind kind, std::string_view id, std::string_view part) {
  std::string region(spelling_of(kind).prefix);
  region += id;
  if (!part.empty()) region.append("/").append(part);
  return region;
}

Thing thing_of(std::string_view region) {
  const ThingSpelling& spelling = spelling_in(region);
  const std::string_view rest = region.substr(spelling.prefix.size());
  const size_t slash = spelling.has_parts ? rest.find('/') : std::string_view::npos;
  if (slash == std::string_view::npos) return {spelling.kind, std::string(rest)};
  return {spelling.kind, std::string(rest.substr(0, slash)), std::string(rest.substr(slash + 1))};
}

bool stands_for(std::string_view region, ThingKind kind) { return region.starts_with(spelling_of(kind).prefix); }

}  // namespace lockstep::scene
