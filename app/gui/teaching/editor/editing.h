// What the parts of the editor's page draw with.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

#include "gui/teaching/editor/fields.h"
#include "gui/teaching/editor/state.h"
#include "gui/teaching/editor/step_pictures.h"
#include "gui/widgets/button_row.h"

namespace lockstep::editor {

/// Lives for one frame.
struct Editing {
  const gui::Frame& frame;
  const gui::Ui& ui;
  const lecture::PlanDraft& draft;
  gui::Walk& walk;
  Fields& fields;
  StepPictures& pictures;

  // These three require an entry.
  const nlohmann::json& entry() const { return draft.entries().at(draft.selected()); }
  /// The first one of the selected entry.
  const lecture::Part& part() const { return parts_of_entry(draft.plan(), draft.selected()).front(); }
  /// Queues a change of the selected entry.
  void change_entry(const std::function<void(nlohmann::json& entry)>& apply, const std::string& field = {}) const;

  void move_entry(size_t from, size_t to) const;
  /// True if it was clicked, or reached with the keys.
  bool button(gui::ButtonRow& row, const gui::ButtonSpec& spec) const;
  /// Two buttons around a number of minutes, whose ids end with "/less" and "/more". Returns the new number.
  int32_t minutes(gui::ButtonRow& row, const std::string& id, const std::string& label, int32_t value) const;
  /// The width that minutes() takes in a row.
  float minutes_width(const std::string& label) const;
};

enum class EntryKind : uint8_t { kLesson, kRun, kCheckpoint, kText, kUnknown };
/// Also of an entry that cannot be read.
EntryKind entry_kind(const nlohmann::json& entry);

/// "6.1"; empty if no chapter lists the part's lesson.
std::string lesson_number(const gui::Frame& frame, const lecture::Part& part);
std::string entry_title(const Editing& editing, size_t entry);
/// What names a step beside its picture. `step` is an index into lecture::slide_ids().
std::string step_headline(const gui::Ui& ui, const course::Lesson& lesson, size_t step);

}  // namespace lockstep::editor
