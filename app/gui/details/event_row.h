// An event as a line of a list: its time and its sentence. A click goes there.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "gui/model/panel.h"

namespace lockstep::gui {

/// The texts of one event.
struct EventRow {
  int64_t event = trace::kNoEvent;
  std::string time;
  std::string text;
  scene::Role role = scene::Role::kText;
};

EventRow event_row(const trace::Trace& run, int64_t index, i18n::Language language);

/// Each row's id is `prefix` and the event's number, counted from 1.
void draw_event_rows(const Frame& frame, const std::string& prefix, std::span<const EventRow> rows);

}  // namespace lockstep::gui
