// What the explorer asks of every world that it comes to.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "scenario/scenario.h"
#include "trace/formats/text.h"

namespace lockstep::explore {

enum class Property : uint8_t {
  kNoDoubleWrite,     ///< after a later holder has written, no write of an earlier one is accepted
  kOneHolder,         ///< no two clients that have heard everything both take themselves for the holder, or work as one
  kNobodyStuck,       ///< whoever waits has a way on, if no further fault happens
  kNobodyFails,       ///< nobody gives up with an error while nothing goes wrong
  kLockChangesHands,  ///< a second client gets it
  kWriteWithoutLock,  ///< a write is accepted from a client that holds the lock no more
  kWriteUnderWork,    ///< the same, while the next holder is at work
  kNoLostChange,      ///< nobody's change is undone by who has not seen it
  kWrittenOnce,       ///< a write that is sent again is done once
  kBilledOnce,        ///< what a task is about is done once at most
  kWriteAccepted,     ///< the database accepts a write; reported only if it rejects them all
  kSomebodyLeads,     ///< a candidate that drops out never leaves the election empty
  kLockFreed,         ///< no client leaves a lock behind forever; reported only if it fails and no waiter is stuck
  kValidWritePasses,  ///< the database rejects no write or token of a rightful holder; reported only if it fails
};
constexpr size_t kPropertyCount = static_cast<size_t>(Property::kValidWritePasses) + 1;

/// Always: in every world. Sometimes: in one at least, lest a model in which nothing happens pass for right.
enum class Kind : uint8_t { kAlways, kSometimes, kWorthKnowing };

struct PropertyRow {
  Property property;
  Kind kind;
  std::string_view name;  ///< "no_double_write"
  std::string_view zh;
  std::string_view en;
};
/// All there are, in the order in which they are told.
extern const std::array<PropertyRow, kPropertyCount> kProperties;

const PropertyRow& row_of(Property property);
inline std::string_view name_of(Property property) { return row_of(property).name; }
inline Kind kind_of(Property property) { return row_of(property).kind; }
/// "Whoever waits has a way on"
inline std::string_view sentence(Property property, trace::Language language) {
  return language == trace::Language::kZh ? row_of(property).zh : row_of(property).en;
}

/// Whether the question makes sense for what takes part in this scenario.
bool is_asked(Property property, const scenario::Scenario& scenario);

}  // namespace lockstep::explore
