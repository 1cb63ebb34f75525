// The pages that a search for a symptom leads to: one for each known error, and the list of drills.
#include "course/errors/known_errors.h"
#include "export/book/figure.h"
#include "export/book/pages.h"

namespace lockstep::book {
namespace {

/// Empty if the run or its event does not exist.
Html error_figure(const Page& page, const course::KnownError& error) {
  const course::ErrorRun& run = error.run;
  BookLesson* entry = page.edition().material.find(run.lesson);
  if (entry == nullptr) return {};
  const std::optional<size_t> variant = variant_index(*entry->lesson, run.variant);
  if (variant && *variant >= entry->lesson->variants.size()) return {};
  const std::optional<int64_t> event = run.find_in(entry->run(variant));
  if (!event) return {};
  const Moment moment = {*entry, variant, *event, "moment=" + error.moment_id()};
  return captioned_figure(page, moment,
                          page.inline_prose(run.text.in(page.language())) + " " +
                              link(page.href(lesson_path(*entry)), page.title_of(*entry)));
}

}  // namespace

std::optional<scenario::Problem> add_error_pages(Edition& edition) {
  const auto& errors = course::known_errors();
  if (!errors) return errors.problems().front();
  for (const course::KnownError& error : errors.value()) {
    const Page page(edition, "errors/" + error.id + ".html");
    const Html figure = error_figure(page, error);
    if (figure.empty())
      return scenario::Problem{course::known_errors_file(), "", i18n::diagnostic("error.book.error_run", error.id)};
    Html sources;
    for (const course::ErrorMessage& message : error.messages) {
      sources +=
          element("dt", message.text) + element("dd", Html(message.project + ": ") + element("code", message.source));
      edition.search_entries.push_back(
          {page.path(), message.project, message.text, course::plain_text(page.text(error.cause)), message.signatures});
    }
    page.finish("answer", error.messages.front().text,
                page.prose(error.cause.in(page.language()), true) + figure +
                    element("h2", page.tr("known_errors.sources")) + element("dl", {{"lang", "en"}}, sources));
  }
  return std::nullopt;
}

void add_drills_page(Edition& edition) {
  const Page page(edition, "drills.html");
  const std::string warning = edition.options.app_missing ? " " + page.tr("book.app_missing") : "";
  Html html = element("p", page.tr("gui.drills_about")) +
              element("p", {{"class", "note"}}, page.tr("book.exercises_need_app") + warning);
  for (const course::Drill& drill : edition.material.shelf.drills) {
    html += element("h2", {{"id", drill.id}}, page.text(drill.title)) + page.prose(drill.report.in(page.language())) +
            element("p", link(page.app_href("page=drills&item=" + drill.id), page.tr("book.open_in_app")));
    edition.search_entries.push_back({page.path() + "#" + drill.id, page.tr("gui.drills"), page.text(drill.title),
                                      course::plain_text(page.text(drill.report))});
  }
  page.finish("drills", page.tr("gui.drills"), html);
}

}  // namespace lockstep::book
