// The kinds of page. Each function adds its pages, their figures and their search entries to an edition.
#pragma once

#include <optional>

#include "export/book/page.h"

namespace lockstep::book {

/// Links to the chapter's lessons, with their durations.
Html lesson_list(const Page& page, const course::Chapter& chapter);

/// `index` is the lesson's place in Material::lessons.
[[nodiscard]] std::optional<scenario::Problem> add_lesson_page(Edition& edition, size_t index);
/// Also adds the example programs that the chapter links to.
[[nodiscard]] std::optional<scenario::Problem> add_chapter_page(Edition& edition, const course::Chapter& chapter);
/// The deck, and a page with the full answer for each card.
[[nodiscard]] std::optional<scenario::Problem> add_card_pages(Edition& edition);
[[nodiscard]] std::optional<scenario::Problem> add_error_pages(Edition& edition);
void add_drills_page(Edition& edition);
void add_glossary_page(Edition& edition);
void add_contents_page(Edition& edition);
/// Must come last, since it writes the search entries of all other pages.
void add_search_page(Edition& edition);

}  // namespace lockstep::book
