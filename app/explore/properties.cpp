#include "explore/properties.h"

#include <algorithm>

#include "i18n/messages.h"
#include "recipes/traits.h"
#include "scenario/locks.h"

namespace lockstep::explore {
namespace {

/// Whether there is a lock that can go from one client to another.
bool has_contenders(const scenario::Scenario& scenario) {
  uint32_t taken = 0;
  for (const scenario::ClientSpec& client : scenario.clients) {
    const uint32_t locks = scenario::contends(client) ? scenario::lock_bits_of(scenario, client) : 0;
    if ((taken & locks) != 0) return true;
    taken |= locks;
  }
  return false;
}

PropertyRow property_row(Property property, Kind kind, std::string_view name, i18n::Key key) {
  return {property, kind, name, i18n::message(i18n::Language::kZh, key), i18n::message(i18n::Language::kEn, key)};
}

}  // namespace

const std::array<PropertyRow, kPropertyCount> kProperties = {{
    property_row(Property::kNoDoubleWrite, Kind::kAlways, "no_double_write", "property.no_double_write"),
    property_row(Property::kOneHolder, Kind::kAlways, "one_holder", "property.one_holder"),
    property_row(Property::kNobodyStuck, Kind::kAlways, "nobody_stuck", "property.nobody_stuck"),
    property_row(Property::kNobodyFails, Kind::kAlways, "nobody_fails", "property.nobody_fails"),
    property_row(Property::kNoLostChange, Kind::kAlways, "no_lost_change", "property.no_lost_change"),
    property_row(Property::kWrittenOnce, Kind::kAlways, "written_once", "property.written_once"),
    property_row(Property::kBilledOnce, Kind::kAlways, "billed_once", "property.billed_once"),
    property_row(Property::kLockChangesHands, Kind::kSometimes, "lock_changes_hands", "property.lock_changes_hands"),
    property_row(Property::kWriteWithoutLock, Kind::kWorthKnowing, "write_without_lock", "property.write_without_lock"),
    property_row(Property::kWriteUnderWork, Kind::kWorthKnowing, "write_under_work", "property.write_under_work"),
    property_row(Property::kWriteAccepted, Kind::kSometimes, "write_accepted", "property.write_accepted"),
    property_row(Property::kSomebodyLeads, Kind::kAlways, "somebody_leads", "property.somebody_leads"),
    property_row(Property::kLockFreed, Kind::kAlways, "lock_freed", "property.lock_freed"),
    property_row(Property::kValidWritePasses, Kind::kAlways, "no_valid_write_rejected", "property.no_valid_write_rejected"),
}};

const PropertyRow& row_of(Property property) {
  return *std::find_if(kProperties.begin(), kProperties.end(),
                       [&](const PropertyRow& row) { return row.property == property; });
}

bool is_asked(Property property, const scenario::Scenario& scenario) {
  switch (property) {
    case Property::kLockChangesHands: return has_contenders(scenario);
    case Property::kNoLostChange: return scenario::may_lose_changes(scenario);
    case Property::kWrittenOnce: return scenario::may_repeat_writes(scenario);
    case Property::kBilledOnce: return !scenario.resource.tasks.empty();
    case Property::kSomebodyLeads:
      return std::any_of(scenario.clients.begin(), scenario.clients.end(),
                         [](const auto& client) { return recipes::traits_of(client.options).may_drop_out; });
    case Property::kLockFreed: return false;
    default: return true;
  }
}

}  // namespace lockstep::explore
