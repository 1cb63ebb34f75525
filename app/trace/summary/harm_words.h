// The words for what the judge has found.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "i18n/language.h"
#include "trace/summary/harms.h"

namespace lockstep::trace {

/// A finding in the user's language.
struct HarmText {
  std::string headline;
  std::string caption;  ///< what has happened, in one sentence
  std::string why;      ///< its cause, and the cure unless that is already in use
  std::string lesson;   ///< the id of the one about that cause
};

HarmText text_of(const Trace& run, const Harm& harm, Language language);

/// "lost_update"
std::string_view name_of(HarmKind kind);

/// "A, B and C", or only their number if they are many. Requires at least one.
std::string client_names(const std::vector<std::string>& clients, Language language);

}  // namespace lockstep::trace
