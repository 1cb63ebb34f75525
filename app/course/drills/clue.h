// The evidence for a drill's fault: text or a table row that a readout contains or lacks.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json_fwd.hpp>

#include "base/place.h"
#include "course/drills/readout.h"
#include "i18n/messages.h"
#include "migration/readout.h"

namespace lockstep::course {

/// A field must equal `value` or, if there is none, be a number from `min` to `max`.
struct FieldTest {
  std::string field;
  std::optional<scenario::Value> value = {};
  int64_t min = INT64_MIN;
  int64_t max = INT64_MAX;

  bool operator==(const FieldTest&) const = default;
};

/// Something to be seen in a readout, or missing there.
struct Clue {
  Readout in = Readout::kQueue;
  std::string text;  ///< the text to find, or a description of `fields`
  bool there = true;
  std::vector<FieldTest> fields = {};  ///< if not empty, the clue is a row that passes all of these
  i18n::Text why = {};                 ///< what it proves; may be empty

  bool operator==(const Clue&) const = default;
};

/// `value` must be valid for the drill schema.
scenario::Result<Clue> clue_from_json(const nlohmann::json& value, const scenario::Place& place);

/// A range of a readout's lines, counted from 0. Continuation lines are not counted.
struct ClueLines {
  size_t first = 0;
  size_t last = 0;
};

/// The first match of the clue's text or fields, whether the clue wants one or not.
std::optional<ClueLines> find_clue(const Clue& clue, const ReadoutContent& content);

/// The wording of the readouts that a clue may quote; nullopt: the one that is shown.
using ClueWording = std::optional<migration::ReadoutWording>;
/// All of them, beginning with the one that is shown.
std::vector<ClueWording> clue_wordings();
/// What to search for the clue at this time.
ReadoutContent content_for(const Clue& clue, const trace::Trace& trace, TimeUs now_us, ClueWording wording);

}  // namespace lockstep::course
