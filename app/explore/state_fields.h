// What each integer in the explored state means. The explorer forgets, ranks and relabels integers by this class.
// A class belongs to one member of one type; the table is in state_fields.cpp, and a test keeps it complete.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

namespace lockstep::explore {

enum class Stands : uint8_t {
  kForItself,     ///< kept as it is
  kZxid,          ///< only its order among zxids matters
  kChange,        ///< the zxid of a last change; forgotten if no client depends on it
  kLastZxid,      ///< the zxid that the next one follows
  kToken,         ///< a fencing token: a zxid, a sequence number or a plain value, depending on the recipe
  kSequence,      ///< only its order among sequence numbers matters
  kNextSequence,  ///< the sequence number that a znode gives next
  kSession,       ///< a session id (64 bits) or an index in World::sessions (32 bits)
  kCause,         ///< an event index; set to -1
  kCount,         ///< affects no transition and no property; set to 0
  kSerial,        ///< the number of a write; set to 0 unless writes can be resent
  kMessage,       ///< the number of a message; set to 0
  kClaim,         ///< the number of a task's claim; only its order matters
  kClient,        ///< a client's index
  kTaskKey,       ///< a text: the task whose kClaim comes next in each_field
  kGuidSeed,      ///< the seed of a client's GUIDs
  kTimestamp,     ///< a time that becomes 0 when a search starts from a run
  kDueTime,       ///< a time that becomes the time left, at least 1, when a search starts from a run
  kClaimEnd,      ///< the same, but 0 if it has passed
  kWorkTime,      ///< how long a job works
  kLeaseStart,    ///< when a Redis client asked for its lease
  kKeyExpiry,     ///< when a Redis key expires, in milliseconds
  kClientId,      ///< a text: a client's id
  kUnclassified,  ///< not in the table; kept as it is
};

struct FieldClass {
  std::string_view type;  ///< as type_name() gives it
  std::string_view member;
  Stands stands = Stands::kForItself;
};

/// The whole table.
const std::vector<FieldClass>& field_classes();
/// The entry for a member of this type or of its base class; nullptr if there is none.
const FieldClass* find_field_class(std::string_view type, std::string_view member);
/// The class of each of these members.
std::vector<Stands> classify(std::string_view type, const std::vector<const char*>& members);

/// Extracts T from the signature of type_name<T>().
std::string_view type_in_signature(std::string_view signature);

/// The name below namespace lockstep, such as "sim::Link". Unlike a template specialization, it can name a private type.
template <class T>
std::string_view type_name() {
  return type_in_signature(__PRETTY_FUNCTION__);
}

/// The classes of a described type's members, in the order of each_field.
template <class T>
const Stands* classes_of(const T& value) {
  static const std::vector<Stands> kClasses = [&] {
    std::vector<const char*> members;
    T::each_field(value, [&](const char* name, const auto&) { members.push_back(name); });
    return classify(type_name<T>(), members);
  }();
  return kClasses.data();
}

}  // namespace lockstep::explore
