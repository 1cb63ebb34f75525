// The first screen after a lecture was interrupted. It hides the lesson, which may be on a projector.
#include <algorithm>
#include <array>
#include <cmath>
#include <string>

#include "gui/model/panel.h"
#include "gui/teaching/lecture/resume.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"

namespace lockstep::gui {
namespace {

void draw_resume_offer(const Frame& frame, scene::Rect rect) {
  const lecture::UnfinishedLecture* lecture = frame.model<UnfinishedLectures>().interrupted();
  if (!frame.view.presenter.offers_lecture || lecture == nullptr) return;
  constexpr float kWidthEm = 40;
  constexpr float kTopShare = 0.3F;
  const Ui& ui = frame.ui;
  const Pane pane(ui, {.id = "resume offer", .rect = rect, .role = scene::Role::kBackground, .over = true});
  const float width = std::min(rect.w, ui.em(kWidthEm));
  const float top = std::round(kTopShare * rect.h);
  const Scroll scroll("resume offer text", {std::round(rect.center().x - width / 2), top, width, rect.h - top},
                      ui.em(1));
  paragraph(ui, frame.word("lecture.offer.title"), kTitleText);
  paragraph(ui, frame.word("lecture.offer.text"), kDimText);
  gap(ui, 1);
  constexpr std::array kClickerKeys = {"f5", "pagedown", "right"};
  const bool is_clicked = std::any_of(kClickerKeys.begin(), kClickerKeys.end(),
                                      [&](const char* key) { return was_pressed(frame.presses, key); });
  ButtonRow row(ui, frame.presses);
  const ButtonSpec resume = {
      .id = "lecture/resume", .text = resume_label(frame, *lecture), .key = "Enter", .primary = true};
  if (row.add(resume, "enter") || is_clicked) {
    frame.ask(cmd::ResumeLecture{lecture->name});
  } else if (row.add({.id = "lecture/not-now", .text = frame.words("lecture.offer.not_now"), .key = "Esc"}, "escape")) {
    frame.ask(cmd::DeclineLecture{});
  }
}

}  // namespace

const lecture::UnfinishedLecture* UnfinishedLectures::interrupted() const {
  return !all.empty() && all.front().saved.is_interrupted ? &all.front() : nullptr;
}

std::string resume_label(const Frame& frame, const lecture::UnfinishedLecture& lecture) {
  const lecture::SavedSlide& slide = lecture.saved.slide;
  if (slide.id.empty() || slide.shows.empty() || !slide.text_slide.empty()) return frame.words("lecture.offer.resume");
  const size_t skipped = frame.model<UnfinishedLectures>().skipped_steps.at(slide.file);
  const size_t step = skipped + slide.step.number + (slide.shows == "comparison" ? 2 : 1);
  return i18n::tr(frame.ui.language, "lecture.offer.resume_at", frame.ui.lesson_label(slide.id), step);
}

std::unique_ptr<Panel> resume_offer_panel() { return make_panel("resume offer", Place::kOverview, draw_resume_offer); }

}  // namespace lockstep::gui
