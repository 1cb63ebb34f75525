#include "gui/shell/progress_bar.h"

#include <algorithm>
#include <cmath>
#include <numeric>

#include "gui/model/commands/route_commands.h"
#include "gui/player/homework.h"
#include "gui/player/route/visited_steps.h"
#include "gui/sandbox/free_play/state.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

scene::Role dash_color(const stop::Content& content, size_t step) {
  if (step < content.marks.size()) return content.marks[step] ? scene::Role::kOk : scene::Role::kWarn;
  return step < content.number ? scene::Role::kAccent : scene::Role::kLine;
}

/// For the part of the bar that is under the pointer.
scene::Rect thickened(scene::Rect line) { return {line.x, line.y - line.h / 2, line.w, 2 * line.h}; }

/// One dash for each question of a checkpoint or review.
void draw_dashes(const Ui& ui, const stop::Content& content, scene::Rect rect) {
  const auto total = static_cast<float>(std::max<size_t>(content.total, 1));
  const float pitch = std::min(ui.em(1.4F), std::max(0.0F, rect.w) / total);
  const float half = ui.em(0.18F);
  for (size_t step = 0; step < content.total; ++step) {
    const float x = rect.center().x + pitch * (static_cast<float>(step) - total / 2);
    scene::Rect dash = {x, rect.center().y - half, 0.8F * pitch, 2 * half};
    if (content.show_question && step <= content.marks.size()) {
      const Touched touched = touch(ui, {"progress/question/" + std::to_string(step + 1), {x, rect.y, pitch, rect.h}});
      if (touched.hovered) dash = thickened(dash);
      if (touched.clicked) content.show_question(step);
    }
    ImGui::GetWindowDrawList()->AddRectFilled({dash.x, dash.y}, {dash.right(), dash.bottom()},
                                              ui.color(dash_color(content, step)), half);
    if (step < content.marks.size())
      ui.items.add(
          {.id = (content.marks[step] ? "mark/right/" : "mark/wrong/") + std::to_string(step + 1), .rect = dash});
  }
}

/// A lesson's progress: one track for each segment, filled up to the current step. A visited step can be clicked.
/// Lives for one frame.
class SegmentTracks {
 public:
  SegmentTracks(const Frame& frame, const stop::Content& content)
      : frame_(frame),
        ui_(frame.ui),
        content_(content),
        visited_(frame.model<VisitedSteps>()),
        thickness_(ui_.em(kThicknessEm)) {
    for (size_t steps = content.segments.front().steps;
         steps < content.number && current_ + 1 < content.segments.size();)
      steps += content.segments[++current_].steps;
  }

  /// Each track is below its name. False if they do not fit.
  bool try_all_names(scene::Rect room) {
    if (content_.segments.size() == 1) return false;
    const float gap = ui_.em(kGapEm);
    std::vector<float> widths;
    widths.reserve(content_.segments.size());
    // A name that is still hidden has its room already, so that nothing moves when it appears.
    for (size_t index = 0; index < content_.segments.size(); ++index)
      widths.push_back(std::max(width_of(content_.segments[index].name), width_of(run_number(index))));
    const float width = std::accumulate(widths.begin(), widths.end(), gap * static_cast<float>(widths.size() - 1));
    if (width > room.w) return false;
    const scene::Rect area = centered(room, width, name_height() + thickness_);
    float x = area.x;
    for (size_t index = 0; index < widths.size(); ++index) {
      draw_name(index, {x, area.y, widths[index], name_height()});
      draw_track(index, {x, area.bottom() - thickness_, widths[index], thickness_}, room);
      x += widths[index] + gap;
    }
    explain(area);
    return true;
  }

  /// The current segment's name is above all tracks. False if there is too little room even for that.
  bool try_current_name(scene::Rect room) {
    constexpr float kWidthEmMin = 7;
    constexpr float kUsualWidthEm = 20;
    if (room.w < ui_.em(kWidthEmMin)) return false;
    const float name = content_.segments[current_].name.empty() ? 0 : name_height();
    const scene::Rect area = centered(room, std::min(room.w, ui_.em(kUsualWidthEm)), name + thickness_);
    if (name > 0) draw_name(current_, {area.x, area.y, area.w, name});
    draw_tracks({area.x, area.bottom() - thickness_, area.w, thickness_}, room);
    explain({area.x, room.y, area.w, room.h});
    return true;
  }

  void draw_along_edge(scene::Rect top_bar) {
    const scene::Rect line = {top_bar.x, top_bar.bottom() - thickness_, top_bar.w, thickness_};
    draw_tracks(line, line);
    explain(line);
  }

  /// The line along the edge is too thin for a finger, so a button opens a list of the steps.
  void offer_list(scene::Rect room) const {
    const ButtonSpec spec = {.id = "lesson/steps",
                             .text = std::to_string(content_.number) + "/" + std::to_string(content_.total),
                             .tooltip = frame_.words("route.revisit"),
                             .enabled = visited_.first < visited_.last,
                             .frame = false};
    const scene::Size size = button_size(ui_, spec);
    if (size.w > room.w) return;
    const free_play::MenuId menu = {free_play::MenuKind::kSteps};
    const scene::Rect place = centered(room, size.w, size.h);
    frame_.model<free_play::Anchors>().rects[menu] = place;
    if (button(ui_, spec, place)) frame_.ask(cmd::OpenActions{menu});
  }

 private:
  static constexpr float kThicknessEm = 0.25F;
  static constexpr float kVisitedOpacity = 0.4F;
  static constexpr float kGapEm = 0.5F;
  static constexpr float kNameHeightEm = 1.45F;

  static scene::Rect centered(scene::Rect room, float width, float height) {
    return {std::round(room.center().x - width / 2), std::round(room.center().y - height / 2), width, height};
  }

  float name_height() const { return ui_.em(kNameHeightEm); }
  float width_of(const std::string& name) const { return std::ceil(ui_.width(name, kSmallDim)) + 1; }
  std::string run_number(size_t index) const { return i18n::tr(ui_.language, "route.run_number", index + 1); }

  size_t steps_before(size_t segment) const {
    size_t steps = 0;
    for (size_t earlier = 0; earlier < segment; ++earlier) steps += content_.segments[earlier].steps;
    return steps;
  }

  void draw_name(size_t index, scene::Rect rect) const {
    const storyboard::ProgressSegment& segment = content_.segments[index];
    const bool is_run = index < frame_.document.lesson()->route.segments.size();
    // In homework, even a hint at a prediction is too much.
    const bool is_ahead = index > current_ && steps_before(index) >= visited_.last;
    const bool is_hidden = is_ahead && is_run && (segment.is_spoiler || does_homework(*frame_.models));
    const std::string name = is_hidden ? run_number(index) : segment.name;
    ui_.text(name, rect, index == current_ ? small_text() : kSmallDim);
    if (ui_.items.listening())
      ui_.items.add({.id = "lesson/segment/" + std::to_string(index + 1), .rect = rect, .text = name});
  }

  /// Its steps can be clicked over the height of `room`.
  void draw_track(size_t index, scene::Rect rect, scene::Rect room) {
    const size_t before = steps_before(index);
    const size_t steps = content_.segments[index].steps;
    const auto width_up_to = [&](size_t number) {
      const size_t reached = std::clamp(number, before, before + steps) - before;
      return reached == 0 ? 0 : std::round(rect.w * static_cast<float>(reached) / static_cast<float>(steps));
    };
    const auto fill_up_to = [&](size_t number, scene::Ink ink) {
      if (width_up_to(number) > 0) ui_.fill({rect.x, rect.y, width_up_to(number), rect.h}, ink, rect.h / 2);
    };
    ui_.fill(rect, {scene::Role::kLine}, rect.h / 2);
    if (visited_.last > content_.number)
      fill_up_to(visited_.last, {.role = scene::Role::kAccent, .opacity = kVisitedOpacity});
    fill_up_to(content_.number, {scene::Role::kAccent});
    for (size_t number = before + 1; number <= before + steps; ++number) {
      const float left = width_up_to(number - 1);
      if (visited_.can_go_to(number))
        offer_step(number, {rect.x + left, rect.y, width_up_to(number) - left, rect.h}, room);
    }
  }

  void offer_step(size_t number, scene::Rect piece, scene::Rect room) {
    const Touched touched = touch(
        ui_,
        {.id = "lesson/step/" + std::to_string(number), .rect = {piece.x, room.y, piece.w, room.h}, .explained = true});
    if (touched.clicked) frame_.ask(cmd::RevisitStep{number});
    if (!touched.hovered) return;
    points_at_step_ = true;
    ui_.fill(thickened(piece), {scene::Role::kText}, piece.h);
    tooltip(ui_, i18n::tr(ui_.language, "gui.beat", number, content_.total) + "\n" +
                     step_headline(*frame_.document.lesson(), number, ui_.language));
  }

  /// Every step has the same width.
  void draw_tracks(scene::Rect line, scene::Rect room) {
    const float gaps = thickness_ * static_cast<float>(content_.segments.size() - 1);
    const float step_width = std::max(0.0F, line.w - gaps) / static_cast<float>(std::max<size_t>(content_.total, 1));
    float x = line.x;
    for (size_t index = 0; index < content_.segments.size(); ++index) {
      const float end = x + step_width * static_cast<float>(content_.segments[index].steps);
      draw_track(index, {std::round(x), line.y, std::round(end) - std::round(x), line.h}, room);
      x = end + thickness_;
    }
  }

  void explain(scene::Rect area) const {
    if (points_at_step_) {  // The step has its own tooltip, and takes the click.
      if (ui_.items.listening()) ui_.items.add({.id = "lesson/progress", .rect = area, .text = content_.position});
      return;
    }
    if (touch(ui_, {.id = "lesson/progress", .rect = area, .text = content_.position, .explained = true}).hovered)
      tooltip(ui_, content_.position);
  }

  const Frame& frame_;
  const Ui& ui_;
  const stop::Content& content_;
  const VisitedSteps& visited_;
  float thickness_;
  size_t current_ = 0;
  bool points_at_step_ = false;
};

}  // namespace

void draw_progress_bar(const Frame& frame, const stop::Content& content, scene::Rect top_bar, scene::Rect room) {
  if (content.segments.empty()) return draw_dashes(frame.ui, content, room);
  SegmentTracks tracks(frame, content);
  if (frame.ui.touch_px == 0 && (tracks.try_all_names(room) || tracks.try_current_name(room))) return;
  tracks.offer_list(room);
  tracks.draw_along_edge(top_bar);
}

}  // namespace lockstep::gui
