// Decides where the sandbox's run ends, and keeps the summary that is shown there.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "gui/model/document.h"
#include "play/idle.h"

namespace lockstep::gui::sandbox {

struct SummaryLine {
  std::string text;
  bool is_item = false;  ///< listed under a heading
};

/// Assign a new one when the document is replaced or a fault is injected.
class RunResult {
 public:
  /// Moves to where only heartbeats are left, but not before `earliest`, and forgets the rest, so that a fault continues
  /// from there. False if the run has no such point. Requires that it has been simulated to its end.
  bool seek_idle(Document& document, int64_t earliest);
  /// True at the event after which only heartbeats are left.
  bool becomes_idle(Document& document);
  void update(Document& document, bool playing, trace::Language language);

  /// Empty unless the run has stopped at its end.
  const std::vector<SummaryLine>& summary() const { return summary_; }

 private:
  /// Null for a run that is not simulated, and for a large one that has never reached its end.
  const play::Outlook* outlook(Document& document);
  std::string ending_at_position(Document& document, trace::Language language);

  std::optional<play::Outlook> outlook_;
  uint64_t past_ = 0;  ///< Document::past() for outlook_
  std::vector<SummaryLine> summary_;
  std::optional<uint64_t> revision_;  ///< Document::revision() for summary_
  trace::Language language_ = trace::Language::kEn;
};

}  // namespace lockstep::gui::sandbox
