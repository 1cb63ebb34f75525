// What a lesson's handout says, before anybody knows how large it will be.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "export/handout.h"
#include "scene/views/view.h"
#include "trace/trace.h"

namespace lockstep::picture {

/// What stands at the left of a paragraph.
enum class Mark : uint8_t {
  kNone,
  kBullet,
  kBox,     ///< to tick
  kTicked,  ///< the right answer
  kNumber,  ///< of a listing's line: the paragraph's `number`
  kListNumber,  ///< of a list's item: likewise
  kHolds,   ///< of a claim
};

struct Paragraph {
  std::string markup;  ///< Pango's
  Mark mark = Mark::kNone;
  int32_t number = 0;  ///< also of an option, as on the slide
  bool code = false;
  float above = 0.15f;    ///< room, in ems
  bool answered = false;  ///< lines to write on follow
};

/// Paragraphs that stand together, under a heading.
struct Part {
  std::string heading;  ///< empty: it goes on with the part before, perhaps in the next column
  std::vector<Paragraph> paragraphs;
};

struct Content {
  std::string id;
  std::string title;
  std::string note;             ///< chapter and minutes
  std::string name;             ///< at the right of the title
  bool writes_name = false;     ///< a learner's, who writes it there
  std::vector<Paragraph> aims;  ///< objectives, and what the lesson builds on
  std::string caption;          ///< of the picture
  trace::Trace run;
  int64_t moment = trace::kNoEvent;  ///< which the picture shows
  std::vector<Part> parts;
  std::vector<Part> story = {};  ///< the narration, above the picture
  bool has_picture = true;
  views::VisibleItems shown = {};
  bool is_half = false;                    ///< it is set on the upper half of its sheet
  bool fills_sheet = false;                ///< it is set larger, and the rest of its sheet has lines for notes
  std::string lecture = {};                ///< the title above the head of a lecture's first page
  std::vector<Part> opening = {};  ///< the text slides below that title
};

/// One for each prediction, and at least one, and then the summary's. A checkpoint's question has no summary.
std::vector<Content> pages_of(const std::shared_ptr<const course::Lesson>& lesson, const HandoutOptions& options);
/// The lesson's entries on the answer sheet.
std::vector<Part> answers_of(const std::shared_ptr<const course::Lesson>& lesson, const HandoutOptions& options);
/// For each question, its number, where it is asked, a box for each option and a line for the reason.
std::vector<Part> answer_boxes_of(const std::shared_ptr<const course::Lesson>& lesson, const HandoutOptions& options);
/// The lecture's text slides that follow this many lessons. One without text is left out.
std::vector<Part> text_slides_of(const HandoutOptions& options, size_t lessons_before);
/// How many of the numbers of a lecture's questions the lesson takes. A checkpoint's questions have their own.
size_t lecture_question_count(const std::shared_ptr<const course::Lesson>& lesson, const HandoutOptions& options);
/// The first of pages_of().
Content content_of(const std::shared_ptr<const course::Lesson>& lesson, const HandoutOptions& options);

/// Whether the text has this id as a word of its own, in either language.
bool names_id(const scenario::Text& text, const std::string& id);

}  // namespace lockstep::picture
