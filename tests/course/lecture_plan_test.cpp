// Ranges of steps, embedded runs and broken parts of a lecture plan, and its edits.
#include <cstdlib>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "course/catalog/opening.h"
#include "course/lecture/own_plans.h"
#include "course/lecture/plan_draft.h"
#include "course/lecture/plan_edits.h"
#include "course/lecture/step_notes.h"
#include "course/lesson/reading.h"
#include "course/lesson/script.h"
#include "course/tiny.h"
#include "scenario/reading.h"

namespace lockstep::lecture {
namespace {

/// A plan in a folder of its own.
class PlanFile {
 public:
  explicit PlanFile(const char* parts) {
    REQUIRE(mkdtemp(folder.data()) != nullptr);
    path = folder + "/plan.json";
    write(parts);
  }
  PlanFile(const PlanFile&) = delete;
  PlanFile& operator=(const PlanFile&) = delete;
  ~PlanFile() {
    std::error_code error;
    std::filesystem::remove_all(folder, error);
  }

  void write(const char* parts) const {
    REQUIRE_FALSE(write_plan(
        path, {{"lockstep_lecture", 3}, {"title", "T"}, {"minutes", 20}, {"parts", nlohmann::json::parse(parts)}}));
  }
  nlohmann::json parts() const { return nlohmann::json::parse(scenario::read_file(path).value()).at("parts"); }

  std::string folder = (std::filesystem::temp_directory_path() / "lockstep_plan_XXXXXX").string();
  std::string path;
};

void check_range_from(const course::Lesson& lesson, const course::Script& whole, size_t first) {
  INFO(lesson.id << " from " << whole.steps[first].beat.id);
  const StepRange range = {first, slide_ids(lesson).size() - 1};
  const course::Script cut = course::compile_script(std::make_shared<course::Lesson>(excerpt_of(lesson, range, "")));
  REQUIRE_FALSE(cut.problem);
  const bool is_mid_run = first > 0 && whole.steps[first - 1].run == whole.steps[first].run;
  const size_t skipped = is_mid_run ? first - 1 : first;
  REQUIRE(cut.steps.size() == whole.steps.size() - skipped);
  CHECK((cut.steps.front().beat.id == kSituationId) == is_mid_run);
  for (size_t step = 0; step < cut.steps.size(); ++step) {
    CHECK(cut.steps[step].at == whole.steps[step + skipped].at);
    const bool is_situation = is_mid_run && step == 0;
    CHECK(cut.steps[step].right == (is_situation ? std::nullopt : whole.steps[step + skipped].right));
  }
}

}  // namespace

TEST_CASE("a lecture's range from any step of any lesson stops at the lesson's events, with its answers") {
  const auto files = course::lesson_files(scenario::data_folder() + "/lessons");
  for (const std::string& file : files.value()) {
    const auto lesson = std::make_shared<const course::Lesson>(course::load_lesson(file).value());
    const course::Script whole = course::compile_script(lesson);
    for (size_t first = 1; first < whole.steps.size(); ++first) check_range_from(*lesson, whole, first);
  }
}

TEST_CASE("a lecture uses a lesson several times, each with its own steps, votes and file") {
  const PlanFile file(R"([{"lesson": "L18", "to": "a-paused"}, {"lesson": "L18", "to": "a-paused"},
    {"lesson": "L18", "from": "a-paused", "to": "a-paused",
     "steps": [{"step": "a-paused", "vote": "twice"}, {"step": "pause-length", "notes": "Not shown"}]},
    {"lesson": "L18"}, {"lesson": "L18"}])");
  const Plan plan = load_plan(file.path).value();
  CHECK(plan.findings.as_warnings().empty());
  for (size_t part = 0; part < plan.parts.size(); ++part) {
    const course::Lesson& lesson = *plan.parts[part].lesson;
    CHECK(plan.part_with_lesson(lesson.file) == part);
    CHECK(*course::open_file(lesson.file).value().lesson == lesson);
    CHECK(lesson.summary.en.empty() == (part < 3));
  }
  const Part& voted = plan.parts.at(2);
  CHECK(slide_ids(*voted.lesson) == std::vector<std::string>{kSituationId, "a-paused"});
  REQUIRE(voted.steps.size() == 1);
  CHECK(voted.question_at(voted.steps.front().step) != nullptr);
  CHECK(voted.minutes == 5);  // 2 steps and a question of 30 s, 2 votes of 60 s and a discussion of 90 s
}

TEST_CASE("a lecture's broken parts are named, and the others stay") {
  const PlanFile file(R"([7, {"lesson": "L99"}, {"lesson": "L18", "from": "no-such-step"},
    {"lesson": "L18", "from": "pause-length", "to": "a-paused"}, {"run": {"clients": 3}}, {"title": "T", "txet": "x"},
    {"title": "Two buyers", "run": {"clients": [{"id": "A"}, {"id": "B"}]}}])");
  const Plan plan = load_plan(file.path).value();
  REQUIRE(plan.parts.size() == 7);
  for (size_t part = 0; part < 6; ++part) {
    CHECK(plan.parts[part].problem.value_or(scenario::Problem()).pointer.starts_with("/parts/" + std::to_string(part)));
    CHECK_FALSE(plan.parts[part].has_slides());
  }
  const auto run = course::open_file(plan.parts.back().lesson->file).value().lesson;
  CHECK(run->title.en == "Two buyers");
  CHECK(course::compile_script(run).steps.size() == 6);  // The start, two acquisitions, two releases and the end.
}

TEST_CASE("a lecture's draft saves each change, undoes typing at once, and yields to another writer") {
  const PlanFile file(R"([{"title": {"en": "One", "zh": "一"}}, {"lesson": "L08"}])");
  const nlohmann::json original = file.parts();
  PlanDraft draft = PlanDraft::open(file.path).value();
  for (const char* typed : {"T", "Tw", "Two"}) {
    const auto type = [&](nlohmann::json& root) { set_text(root["parts"][0], "title", i18n::Language::kEn, typed); };
    draft.change({.apply = type, .field = "title"});
    CHECK(file.parts()[0]["title"] == nlohmann::json{{"en", typed}, {"zh", "一"}});
  }
  draft.change({[](nlohmann::json& root) { move_entry(root, 0, 1); }, 1});
  CHECK(file.parts()[0] == original[1]);
  draft.undo();
  draft.undo();
  CHECK(file.parts() == original);
  CHECK_FALSE(draft.can_undo());
  draft.redo();
  CHECK(draft.plan().parts.front().title.en == "Two");

  CHECK_FALSE(draft.follow_file());
  file.write("[]");
  CHECK(draft.follow_file());
  CHECK(draft.plan().parts.empty());

  std::filesystem::remove_all(file.folder);
  draft.undo();
  CHECK(draft.save_problem().has_value());
  CHECK(draft.plan().parts.size() == 2);
}

}  // namespace lockstep::lecture
