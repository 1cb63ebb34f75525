// Ranges of steps, embedded runs and broken parts of a lecture plan, and its edits.
#include <algorithm>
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
#include "course/lecture/step_numbers.h"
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
  CHECK(slide_ids(*voted.lesson).front() == kSituationId);
  CHECK(slide_ids(*voted.lesson).at(1) == "a-paused");
  REQUIRE(voted.steps.size() == 1);
  CHECK(voted.question_at(voted.steps.front().step) != nullptr);
  CHECK(voted.minutes == 6);  // 3 steps and a question of 30 s, 2 votes of 60 s and a discussion of 90 s
}

TEST_CASE("a lecture's range that ends at a question has the picture of its answer") {
  const auto files = course::lesson_files(scenario::data_folder() + "/lessons");
  for (const std::string& file : files.value()) {
    const auto lesson = std::make_shared<const course::Lesson>(course::load_lesson(file).value());
    const course::Script whole = course::compile_script(lesson);
    for (const course::ScriptStop& verdict : whole.stops) {
      if (!verdict.verdict) continue;
      INFO(lesson->id << " " << whole.steps[*verdict.verdict].beat.id);
      const StepRange range = range_with_answers(whole, {0, *verdict.verdict});
      const course::Script cut =
          course::compile_script(std::make_shared<course::Lesson>(excerpt_of(*lesson, range, "")));
      const auto is_same = [&](const course::ScriptStop& stop) {
        return stop.verdict == verdict.verdict && stop.pictured == verdict.pictured && stop.at == verdict.at;
      };
      CHECK(std::any_of(cut.stops.begin(), cut.stops.end(), is_same));
    }
  }
}

TEST_CASE("a lecture's sandbox run says what harm is done, and gives a token only if it is checked") {
  for (const std::string rule : {"none", "greater_or_equal"}) {
    const std::string parts = R"([{"title": "Pause", "run": {"resource": {"rule": ")" + rule + R"("},
      "clients": [{"id": "A", "job": {"work_ms": 60000}}, {"id": "B", "start_ms": 200}],
      "steps": [{"after_ms": 1000, "do": ["pause A"]}]}}])";
    const Part part = load_plan(PlanFile(parts.c_str()).path).value().parts.at(0);
    const auto is_second_grant = [](const course::Beat& step) { return step.id == "acquired-2"; };
    const auto grant = std::find_if(part.whole->beats.begin(), part.whole->beats.end(), is_second_grant);
    REQUIRE(grant != part.whole->beats.end());
    CAPTURE(grant->text.en);
    CHECK(grant->text.en.contains("A and B"));
    CHECK(grant->text.en.contains("token") == (rule != "none"));
  }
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

TEST_CASE("a lecture of format 2 keeps a part that cannot be converted, and converts it once it can be") {
  const PlanFile file("[]");
  REQUIRE_FALSE(write_plan(file.path, nlohmann::json::parse(R"({"lockstep_lecture": 2, "title": "T", "minutes": 27,
    "parts": [{"lesson": "L08", "minutes": 9, "notes": "N", "steps": [{"step": 1, "notes": "First"}]},
              {"lesson": "mine.json", "minutes": 9, "notes": "N", "steps": [{"step": 1, "notes": "Mine"}]},
              {"lesson": "L03", "minutes": 9}]})")));
  const std::string copy = copy_plan(file.path, file.folder + "/plans", std::nullopt).value();
  for (const std::string& path : {file.path, copy}) {
    const Plan plan = load_plan(path).value();
    CHECK(plan.parts.at(0).steps.at(0).notes.en == "First");
    CHECK(plan.parts.at(1).problem.value_or(scenario::Problem()).file.ends_with("mine.json"));
    CHECK(plan.parts.at(2).problem.value_or(scenario::Problem()).pointer == "/parts/2");
  }
  std::filesystem::copy_file(scenario::data_folder() + "/lessons/L08-herd.json", file.folder + "/mine.json");
  CHECK(load_plan(copy).value().parts.at(1).steps.at(0).notes.en == "Mine");
}

TEST_CASE("a lecture for a colleague finds the teacher's own lessons beside it") {
  const PlanFile file(R"([{"lesson": "mine.json"}, {"lesson": "L18"}, {"lesson": "mine.json"}])");
  const std::string lesson = file.folder + "/mine.json";
  std::filesystem::copy_file(scenario::data_folder() + "/lessons/L08-herd.json", lesson);
  const SharedPlan shared = shared_plan(copy_plan(file.path, file.folder + "/plans", std::nullopt).value()).value();
  CHECK(shared.other_files == std::vector{lesson});

  const PlanFile received("[]");
  REQUIRE_FALSE(write_plan(received.path, nlohmann::json::parse(shared.text)));
  std::filesystem::rename(lesson, received.folder + "/mine.json");
  CHECK(load_plan(received.path).value().findings.broken.empty());
}

TEST_CASE("a lecture with two own lessons of one name is not shared, and the message names both") {
  const PlanFile file(R"([{"lesson": "mine.json"}, {"lesson": "old/mine.json"}])");
  const auto shared = shared_plan(file.path);
  REQUIRE_FALSE(shared);
  CHECK(shared.problems().front().message.contains(file.folder + "/mine.json"));
  CHECK(shared.problems().front().message.contains(file.folder + "/old/mine.json"));
}

TEST_CASE("a lecture's sandbox run is narrated in the picture's words, and a range keeps its numbers") {
  const PlanFile file(R"([{"title": "Crash", "from": "session-expired", "run": {
    "clients": [{"id": "A", "job": {"work_ms": 60000}}, {"id": "B", "start_ms": 200}],
    "steps": [{"after_ms": 1000, "do": ["crash A"]}]}}])");
  const Part part = load_plan(file.path).value().parts.at(0);
  REQUIRE_FALSE(part.problem);
  std::string narration;
  for (const course::Beat& step : part.whole->beats) narration += step.text.en + "\n";
  CAPTURE(narration);
  CHECK(narration.contains("lock-0000000000"));
  for (const char* log_word : {"zk1", "A#1", "Fault", "db "}) CHECK_FALSE(narration.contains(log_word));
  CHECK(skipped_steps(part) == 2);  // The start and the grant. The crash is the situation.
  CHECK(skipped_steps(part.lesson->file) == 2);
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
