// Names what is open, for the top bar and the window title.
#pragma once

#include <string>

#include "course/catalog/lesson_numbers.h"
#include "gui/model/learner.h"
#include "gui/model/view.h"

namespace lockstep::gui {

struct Frame;

/// "Glossary", "Chapter 6 · Fencing tokens". Requires an open page.
std::string page_title(const View& view, const std::vector<course::Chapter>& chapters);

/// The number of a built-in lesson, or else the document's id. `numbers` can be nullptr.
std::string document_label(const Document& document, const Learner& learner, const course::LessonNumbers* numbers);
/// The same, except that a learner who follows the 30-minute path sees its numbers.
std::string document_label(const Frame& frame);
/// The 30-minute path counts its lessons from 1. Any other lesson has its number in the course.
std::string label_on_path(const Frame& frame, const std::string& lesson);
bool follows_quick_path(const Frame& frame);

/// Of a button that returns to the chapter that was open last, which may be the 30-minute path.
std::string chapter_return_label(const Frame& frame);

}  // namespace lockstep::gui
