// The pictures of the whole course on a phone of 390x664, measured with the fonts that it is drawn in.
#include <algorithm>
#include <memory>
#include <string_view>

#include "course/lesson/reading.h"
#include "export/pango_measure.h"
#include "scenario/reading.h"
#include "storyboard/board.h"
#include "storyboard/labels.h"
#include "storyboard/screen.h"
#include "support/catch.h"

namespace lockstep::storyboard {
namespace {

void check_phone_picture(const views::Picture& picture, const scene::TextMeasure& measure) {
  const Labels labels = labels_of(picture, measure);
  CAPTURE(labels.clipped, labels.overlapping);
  CHECK(labels.clipped.empty());
  CHECK(labels.overlapping.empty());
  if (!labels.texts.empty()) CHECK(labels.smallest_px >= 14);
}

TEST_CASE("every picture of the course fits a phone in text of 14 px") {
  const picture::PangoMeasure measure;
  const Screen screen = screen_of({0, 0, 390, 664}, true);
  const auto files = course::lesson_files(scenario::data_folder() + "/lessons");
  for (const std::string& file : files.value()) {
    const auto lesson = std::make_shared<const course::Lesson>(course::load_lesson(file).value());
    const course::Script script = course::compile_script(lesson);
    for (const i18n::Language language : {i18n::Language::kEn, i18n::Language::kZh}) {
      const Board board(*lesson, script, language);
      const views::Look look = {&measure, {screen.picture.w, screen.picture.h}, screen.picture_px, language, true, 14};
      for (size_t stop = 0; stop < script.stops.size(); ++stop) {
        CAPTURE(lesson->id, board.id(stop), language == i18n::Language::kZh);
        if (board.has_picture(stop)) check_phone_picture(board.picture(stop, look, true), measure);
      }
      for (size_t side = 0; side < script.comparison.size(); ++side) {
        CAPTURE(lesson->id, side, language == i18n::Language::kZh);
        check_phone_picture(board.side(side, look), measure);
      }
    }
  }
}

TEST_CASE("a client that is acquiring the lock says so on a phone too") {
  const picture::PangoMeasure measure;
  const auto says = [&](const Board& board, size_t stop, const views::Look& look, std::string_view word) {
    const Labels labels = labels_of(board.picture(stop, look, true), measure);
    return std::count(labels.texts.begin(), labels.texts.end(), word);
  };
  const Screen laptop = screen_of({0, 0, 1366, 768}, false);
  const Screen phone = screen_of({0, 0, 390, 664}, true);
  const views::Look wide = {&measure, {laptop.picture.w, laptop.picture.h}, laptop.picture_px, i18n::Language::kEn};
  const views::Look narrow = {&measure, {phone.picture.w, phone.picture.h}, phone.picture_px, wide.language, true, 14};
  const auto files = course::lesson_files(scenario::data_folder() + "/lessons");
  int stops = 0;
  for (const std::string& file : files.value()) {
    const auto lesson = std::make_shared<const course::Lesson>(course::load_lesson(file).value());
    const course::Script script = course::compile_script(lesson);
    const Board board(*lesson, script, wide.language);
    for (size_t stop = 0; stop < script.stops.size(); ++stop) {
      const auto acquiring = board.has_picture(stop) ? says(board, stop, wide, "I want the lock") : 0;
      if (acquiring == 0) continue;
      ++stops;
      CAPTURE(lesson->id, board.id(stop));
      CHECK(says(board, stop, narrow, "I want the lock") + says(board, stop, narrow, "locking") >= acquiring);
    }
  }
  CHECK(stops > 0);
}

}  // namespace
}  // namespace lockstep::storyboard
