// What an adapter reports about the lock that it calls. See "Notes" in adapt/README.md.
#pragma once

#include <cstdint>

#include "live/external/external_client.h"

namespace lockstep::grade {

/// One word of that table. A client keeps its notes until the case ends.
enum class AdapterNote : uint8_t {
  kThreads,
  kShared,
  kOverlap,
  kSecond,
  kShortWaits,
  kTimedWait,
  kLongWait,
  kUnsupported,
  kInterrupted,
  kNested,
  kRefused,
  kDeclined,
  kEnteredFalse,
  kListedAfterDisconnect,
  kCallbackRequest,
  kRecipe
};

inline bool has_note(const live::ExternalClient& client, AdapterNote note) {
  switch (note) {
    case AdapterNote::kThreads: return client.has_note("threads");
    case AdapterNote::kShared: return client.has_note("shared");
    case AdapterNote::kOverlap: return client.has_note("overlap");
    case AdapterNote::kSecond: return client.has_note("second");
    case AdapterNote::kShortWaits: return client.has_note("short-waits");
    case AdapterNote::kTimedWait: return client.has_note("timed-wait");
    case AdapterNote::kLongWait: return client.has_note("long-wait");
    case AdapterNote::kUnsupported: return client.has_note("unsupported");
    case AdapterNote::kInterrupted: return client.has_note("interrupted");
    case AdapterNote::kNested: return client.has_note("nested");
    case AdapterNote::kRefused: return client.has_note("refused");
    case AdapterNote::kDeclined: return client.has_note("declined");
    case AdapterNote::kEnteredFalse: return client.has_note("entered-false");
    case AdapterNote::kListedAfterDisconnect: return client.has_note("listed-after-disconnect");
    case AdapterNote::kCallbackRequest: return client.has_note("callback-request");
    case AdapterNote::kRecipe: return client.has_note("recipe");
  }
  return false;
}

/// The type of an exception that one of its watchers has thrown; empty if none has.
inline std::string watcher_exception(const live::ExternalClient& client) { return client.note_after("watcher-threw:"); }

}  // namespace lockstep::grade
