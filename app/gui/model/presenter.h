// Presenting: the stage has the window, and below it stands one slide at a time. A lesson's part is one; the question before
// it comes back once the run has answered it, first without the answer, so that a hall can be asked, and then with it.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "course/lesson/session.h"

namespace lockstep::gui {

enum class Slide : uint8_t {
  kText,      ///< the part of the story, with what it asks
  kQuestion,  ///< what was asked before, now that the run has shown the answer
  kAnswer,
  kSummary,
};

/// The size of long captions, the timeline and the speaker notes in a presentation with text of `px`.
float presenter_small_px(float px);
/// The size of a question and its options beside a step's picture.
float presenter_question_px(float px);

class Presenter {
 public:
  bool on() const { return on_; }
  /// `font_px`: the size of text until now, which end() gives back.
  void begin(float font_px);
  float end();
  float font_px() const { return font_px_; }
  void set_font_px(float px) { font_px_ = px; }

  /// Lists the slides of the session's stop. Call it once a frame. `summarizes`: the summary follows this stop.
  void follow_stop(const course::Session& session, bool summarizes);
  /// Call it instead while no lesson is shown.
  void leave_lesson();
  Slide slide() const { return slides_.empty() ? Slide::kText : slides_[at_]; }
  /// The beat whose question a kQuestion or kAnswer is about.
  size_t asked() const { return asked_; }
  bool has_next() const { return at_ + 1 < slides_.size(); }
  /// False, and nothing changes, if this was the beat's last slide (or first).
  bool next();
  bool back();
  /// Turns to this slide, if the beat has it.
  void show(Slide slide);

  bool blank = false;      ///< the screen is dark: the hall looks at who speaks
  bool spotlight = false;  ///< all but the place round the mouse is dim
  bool loops = false;      ///< goes on by itself, after the last lesson with the first
  bool notes = false;      ///< a second window is for whoever speaks
  bool timeline = false;   ///< is shown between the stage and the caption
  bool vote_on_question = false;  ///< voting has started, and the slide has a question
  std::vector<std::vector<size_t>> votes;  ///< on that question, by closed round and option
  bool vote_panel = false;  ///< is shown beside the stage
  bool overview = false;    ///< covers the presentation
  bool has_voters = false;  ///< phones are connected, also while presenter mode is left
  float wanted = 0;        ///< height that the caption needs, in pixels
  std::optional<size_t> text_slide;  ///< the part of the lecture plan whose slide covers the lesson
  bool shows_controls = true;        ///< the teacher's buttons
  double seconds = 0;      ///< since it first began
  int32_t second_of_day = 0;  ///< what its clock shows
  bool narrates = false;     ///< slides have the narration instead of their headline
  bool discusses = false;    ///< the first round has closed, and a second is to follow
  bool holds_votes = false;  ///< the first round has closed, and its counts are held back
  bool offers_lecture = false;  ///< the offer to resume an interrupted lecture covers the window
  bool has_one_screen = false;  ///< the audience would see the notes too

  /// How long somebody needs to read the slide.
  double reading_seconds(const course::Session& session, bool chinese) const;

 private:
  bool on_ = false;
  float font_px_ = 16;
  const course::Lesson* lesson_ = nullptr;
  std::optional<size_t> variant_;
  std::optional<size_t> beat_;
  size_t asked_ = 0;
  std::optional<size_t> verdict_;
  std::vector<Slide> slides_;
  size_t at_ = 0;
};

}  // namespace lockstep::gui
