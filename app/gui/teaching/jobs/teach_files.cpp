#include "gui/teaching/jobs/teach_files.h"

#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <ostream>

#include "base/printable.h"
#include "course/assessment/homework_link.h"
#include "course/lecture/own_plans.h"
#include "course/lecture/plan_notes.h"
#include "course/lecture/playlist.h"
#include "gui/model/problem_text.h"
#include "gui/teaching/jobs/title_in_file_name.h"
#include "i18n/messages.h"
#include "platform/output.h"
#include "scenario/reading.h"
#if LOCKSTEP_WITH_CLASSROOM
#include "classroom/qr_code.h"
#endif
#if LOCKSTEP_WITH_EXPORT
#include "export/handout_files.h"
#include "export/notes_pictures.h"
#include "export/slide_deck.h"
#include "export/unicode_folding.h"
#endif

namespace lockstep::gui {
namespace {

const char* lecture_file_ending(TeachJobKind kind) {
  switch (kind) {
    case TeachJobKind::kHandout: return "-handout.pdf";
    case TeachJobKind::kAfterClassHandout: return "-after-class.pdf";
    case TeachJobKind::kAnswerSheet: return "-answers.pdf";
    case TeachJobKind::kSlides: return "-slides.pdf";
    case TeachJobKind::kPlan: return ".json";
    default: return "-notes.html";
  }
}

std::string lecture_file_stem(const std::string& plan, i18n::Language language) {
  const std::vector<std::string> built_in = lecture::plan_files(scenario::data_folder() + "/lessons");
  const bool is_built_in = std::count(built_in.begin(), built_in.end(), plan) > 0;
  const auto outline = lecture::plan_outline(plan);
  const std::string title = outline && !is_built_in ? title_in_file_name(outline.value().title.in(language)) : "";
  return title.empty() ? std::filesystem::path(plan).stem().string() : title;
}

scenario::Result<std::string> lecture_file_content(const LectureFile& file,
                                                   [[maybe_unused]] const Taking::GoOn& go_on) {
  const TeachJobKind kind = file.kind;
  const std::string& plan = file.plan;
  const i18n::Language language = file.language;
  lecture::DrawSteps draw_steps;
#if LOCKSTEP_WITH_EXPORT
  draw_steps = picture::notes_pictures;
  const picture::HandoutOptions handout = {.language = language,
                                           .answers = kind == TeachJobKind::kAfterClassHandout,
                                           .answer_sheet = kind == TeachJobKind::kAnswerSheet};
  if (kind == TeachJobKind::kHandout || handout.answers || handout.answer_sheet) {
    return picture::handout_of_files({plan}, lecture::kDefaultCheckpointSeed, handout);
  }
  if (kind == TeachJobKind::kSlides) {
    const auto loaded = lecture::load_plan(plan);
    if (!loaded) return loaded.problems();
    picture::DeckOptions options = {language, file.theme, go_on, file.site};
#if LOCKSTEP_WITH_CLASSROOM
    options.encode_link = [](const std::string& link) {
      const live::QrCode code = live::qr_code(link);
      return picture::LinkCode{code.size, code.dark};
    };
#endif
    return picture::slide_deck_of(loaded.value(), options);
  }
#endif
  if (kind == TeachJobKind::kPlan) {
    const auto shared = lecture::shared_plan(plan);
    if (!shared) return shared.problems();
    return shared.value().text;
  }
  if (kind == TeachJobKind::kAssignment) {
    const auto path = assessment::assignment_of_plan(plan);
    if (!path) return path.problems();
    const auto assignment = assessment::load_assignment(path.value());
    if (!assignment) return assignment.problems();
    return assignment.value().source;
  }
  const auto lines = lecture::notes_of_plan_file(plan, language, draw_steps);
  if (!lines) return lines.problems();
  return lecture::notes_html(lines.value(), language);
}

}  // namespace

std::string lecture_file_name(const LectureFile& file) {
  if (file.kind == TeachJobKind::kAssignment) {
    const auto path = assessment::assignment_of_plan(file.plan);
    return path ? std::filesystem::path(path.value()).filename().string() : "";
  }
  return lecture_file_stem(file.plan, file.language) + lecture_file_ending(file.kind);
}

std::optional<scenario::Problem> write_lecture_file(const LectureFile& file, const std::string& path,
                                                    const Taking::GoOn& go_on) {
  constexpr int64_t kStages = 20;  // The first is to start and the last to write. The content takes the rest.
  if (!go_on(1, kStages)) return std::nullopt;
  const scenario::Result<std::string> content = lecture_file_content(file, go_on);
  if (!content) return content.problems().front();
  if (!go_on(kStages - 1, kStages)) return std::nullopt;
  return scenario::write_file(path, [&](std::ostream& out) { out << content.value(); });
}

#if LOCKSTEP_WITH_EXPORT
std::optional<scenario::Problem> write_gradebook(const std::string& assignment_file, ScoredHandIns& scored,
                                                 const std::string& path, const Taking::GoOn& go_on) {
  const auto assignment = assessment::load_assignment(assignment_file);
  if (!assignment) return assignment.problems().front();
  const auto book = assessment::make_gradebook(assignment.value(), scored.source, picture::folded_text, go_on);
  if (!book) return book.problems().front();
  for (const assessment::GradebookRow& row : book.value().rows)
    scored.students.push_back({row.student, assessment::total_score(row.scores)});
  for (scenario::Problem problem : book.value().problems) {
    std::error_code error;
    if (std::filesystem::equivalent(problem.file, assignment_file, error)) continue;
    if (problem.file.starts_with(scored.source + "/")) problem.file.erase(0, scored.source.size() + 1);
    scored.warnings.push_back(base::printable(problem_text(problem)));
  }
  for (const i18n::Language language : {i18n::Language::kEn, i18n::Language::kZh})
    scored.missed[language] = assessment::most_missed(assignment.value(), book.value(), language);
  if (scored.students.empty()) return scenario::Problem{scored.source, "", i18n::diagnostic("teach.no_hand_ins")};
  const auto students = std::ssize(scored.students);
  if (!go_on(students, students + 1)) return std::nullopt;  // The table of a stopped job would lack students.
  return scenario::write_file(path, [&](std::ostream& out) { out << gradebook_csv(assignment.value(), book.value()); });
}
#endif

}  // namespace lockstep::gui
