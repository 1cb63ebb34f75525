// "Choices" in docs/directing-lessons.md: its example, its rules, and the decisions of the course.
#include "storyboard/choices.h"

#include <set>

#include "course/catalog/chapter.h"
#include "course/lesson/quiz.h"
#include "storyboard/directed_lessons.h"
#include "storyboard/rules.h"
#include "trace/damage.h"

namespace lockstep::storyboard_tests {
namespace {

using storyboard::Tone;

nlohmann::json manual_example() {
  const std::string page = scenario::read_file(scenario::data_folder() + "/docs/directing-lessons.md").value();
  const size_t begin = page.find('{');
  return nlohmann::json::parse(page.substr(begin, page.find("```", begin) - begin));
}

std::vector<storyboard::AtStep> options_at(const Staged& staged, size_t stop) {
  return with_each_option(storyboard::place_of(staged.lesson, staged.script, stop));
}

storyboard::Consequence result_of(const storyboard::AtStep& option) {
  return describe(option, {}).consequence.value_or(storyboard::Consequence());
}

std::string choice_faults(const nlohmann::json& value) {
  const auto lesson = course::lesson_from_json(value, "lesson.json");
  std::string all;
  for (const auto& problem :
       lesson ? storyboard::check_pictures(lesson.value(), storyboard::EstimatedMeasure()) : lesson.problems())
    all += scenario::describe(problem) + "\n";
  return all;
}

/// Whether the learner can reach both harm and safety in a simulated run from this stop.
bool is_decision(const Staged& staged, size_t stop) {
  std::set<bool> harms;
  const script::Turn& turn = *staged.board.turn(stop);
  for (const storyboard::AtStep& option : options_at(staged, stop)) {
    if (!turn.choices[option.tried->option].explanation) harms.insert(result_of(option).tone == Tone::kHarmful);
  }
  if (turn.vary.outcomes.empty()) return harms.size() == 2;
  script::Experiment experiment(turn.vary);
  for (size_t position = 0; position < turn.vary.sliders.front().positions(); ++position) {
    experiment.move(0, static_cast<int64_t>(position));
    harms.insert(turn.vary.outcomes.at(experiment.current().outcome.value_or(SIZE_MAX)).harms);
  }
  return harms.size() == 2;
}

}  // namespace

TEST_CASE("the manual's example has a harmful outcome and a safe one") {
  CHECK(choice_faults(manual_example()).empty());
  const Staged staged(manual_example());
  const auto options = options_at(staged, 0);
  REQUIRE(options.size() == 2);
  CHECK(result_of(options[0]).tone == Tone::kGood);
  CHECK(result_of(options[1]).tone == Tone::kHarmful);
  CHECK(options[0].tried->branch.run.last().counters.believers == 1);
  CHECK(options[1].tried->branch.run.last().counters.believers == 2);
}

TEST_CASE("the color of a pick's outcome never contradicts its mark") {
  const Staged staged(storyboard_tests::lesson_json("L22-claim-first"));
  size_t picks = 0;
  for (size_t stop = 0; stop < staged.script.stops.size(); ++stop) {
    const script::Turn* turn = staged.board.turn(stop);
    if (turn == nullptr || turn->kind != script::TurnKind::kPick) continue;
    for (const storyboard::AtStep& option : options_at(staged, stop)) {
      ++picks;
      const bool is_right = option.tried->option == staged.board.step(stop).right;
      CHECK(result_of(option).tone != (is_right ? Tone::kHarmful : Tone::kGood));
      if (!is_right) CHECK(storyboard::outcome_shown(option, i18n::Language::kEn).benefit.empty());
    }
  }
  CHECK(picks >= 3);
}

TEST_CASE("an option without an outcome gets a sentence from its run") {
  nlohmann::json lesson = manual_example();
  lesson["steps"][0]["turn"].erase("seeks_fix");
  for (nlohmann::json& option : lesson["steps"][0]["turn"]["act"]) option.erase("outcomes");
  const Staged staged(lesson);
  const auto options = options_at(staged, 0);
  CHECK(result_of(options.at(0)).tone == Tone::kNeutral);
  CHECK(result_of(options.at(0)).headline == "B holds the lock at the end.");
  CHECK(result_of(options.at(1)).tone == Tone::kHarmful);
  CHECK(result_of(options.at(1)).headline == "A and B each think they hold the lock.");
  CHECK_THAT(choice_faults(lesson), Catch::Contains("/steps/0/turn/act/1: this option has no"));
}

TEST_CASE("an outcome that is called safe is shown as its harm and reported, unless the lesson accepts that") {
  nlohmann::json lesson = manual_example();
  nlohmann::json& outcome = lesson["steps"][0]["turn"]["act"][1]["outcomes"][0];
  outcome.erase("harms");
  outcome.erase("damage");
  outcome["benefit"] = {{"en", "safe"}};
  const bool is_accepted = GENERATE(false, true);
  outcome["accepts"] = {is_accepted ? "two_holders" : "lost_update"};
  const Staged staged(lesson);
  const storyboard::AtStep option = options_at(staged, 0).at(1);
  const views::VisibleItems shown = outcome_shown(option, i18n::Language::kEn);
  CHECK(result_of(option).tone == (is_accepted ? Tone::kGood : Tone::kHarmful));
  CHECK(shown.benefit.empty() != is_accepted);
  CHECK(shown.damage.empty() == is_accepted);
  if (is_accepted) {
    CHECK(choice_faults(lesson).empty());
  } else {
    CHECK_THAT(choice_faults(lesson), Catch::Contains("/steps/0/turn/act/1") && Catch::Contains("\"two_holders\""));
  }
}

TEST_CASE("an option that leaves a client stuck is harmful") {
  nlohmann::json lesson = manual_example();
  lesson["steps"][0]["turn"]["act"][1]["do"] = "hang A";
  const Staged staged(lesson);
  const storyboard::Consequence result = result_of(options_at(staged, 0).at(1));
  CHECK(result.tone == Tone::kHarmful);
  CHECK_THAT(result.headline, Catch::Contains("A is hung"));
}

TEST_CASE("a harm from before the choice does not count against an option, unless a new run ends with it") {
  nlohmann::json value = manual_example()["scenario"];
  value["steps"] = nlohmann::json::parse(R"([{"after_ms": 1000, "do": ["pause A"]}])");
  const scenario::Scenario paused = scenario::scenario_from_json(value, "scenario", "").value();
  const trace::Trace run = play::play_to_end(paused);
  const int64_t position = run.index_at(12 * kSecond);
  REQUIRE(run.snapshot(position).counters.believers == 2);
  script::Choice choice = {.label = {}, .on = {}, .action = "crash A", .span_us = kSecond};
  CHECK(script::play_choice(paused, position, choice).value().harms.empty());
  choice.patched = paused;
  CHECK(script::play_choice(paused, position, choice).value().harms.empty());
  choice.action.clear();
  choice.from = {{.at = "/facts/believers", .test = scenario::Test::kIs, .operand = int64_t{2}}};
  CHECK(script::play_choice(paused, position, choice).value().harms.at(0).kind == trace::HarmKind::kTwoHolders);
}

TEST_CASE("the run decides whether a slider's position is harmful") {
  nlohmann::json lesson = manual_example();
  lesson["scenario"]["time_max_ms"] = 20000;
  lesson["scenario"]["steps"] = nlohmann::json::parse(R"([{"after_ms": 1000, "do": ["pause A"]},
                                                          {"after_ms": 2000, "do": ["resume A"]}])");
  nlohmann::json& turn = lesson["steps"][0]["turn"];
  turn.erase("act");
  turn.erase("seeks_fix");
  turn["vary"] = nlohmann::json::parse(R"({
    "sliders": [{"label": {"en": "Resume at"}, "path": "/steps/1/after_ms", "from": 2000, "to": 16000, "step": 14000}],
    "outcomes": [{"label": {"en": "fine"}, "text": {"en": "Nothing goes wrong."}}]})");
  const auto texts_at = [&](int64_t position) {
    const Staged staged(lesson);
    script::Experiment experiment(staged.board.turn(0)->vary);
    experiment.move(0, position);
    const views::Picture picture = storyboard::experiment_picture(experiment, 1, {}, staged.look);
    return storyboard::labels_of(picture, staged.measure).texts;
  };
  using Catch::VectorContains;
  CHECK_THAT(texts_at(0), !VectorContains(std::string("harmful")));
  CHECK_THAT(texts_at(1), VectorContains(std::string("harmful")));
  CHECK_THAT(choice_faults(lesson), Catch::Contains("/turn/vary/outcomes/0") && Catch::Contains("called safe"));
  turn["vary"]["outcomes"][0]["accepts"] = {"two_holders", "two_workers"};
  CHECK_THAT(texts_at(1), !VectorContains(std::string("harmful")));
  CHECK_THAT(choice_faults(lesson), !Catch::Contains("called safe"));
}

TEST_CASE("the damage in a trace follows it when it is copied, cut and assigned") {
  const Staged staged(lesson_json("L18-gc-pause"));
  trace::Trace run = options_at(staged, staged.stop("same-stale-write")).at(0).tried->branch.run;
  const trace::LedgerRow write = run.last().ledger.rbegin()->second;
  const int64_t event = trace::damage_by(run, write).value_or(trace::Harm()).event;
  REQUIRE(event != trace::kNoEvent);
  CHECK_FALSE(trace::is_damaged(run, event - 1));
  const trace::Trace copy = run;
  run.truncate(event - 1);
  CHECK_FALSE(trace::is_damaged(run, event));
  CHECK(trace::is_damaged(copy, event));
  run = copy;
  CHECK(trace::is_damaged(run, event));
}

TEST_CASE("each rule about options names the option that breaks it") {
  const auto [change, fault] = GENERATE(table<std::string, std::string>({
      {R"({"for_ms": 100})", "none of this option's outcomes holds within 100 ms"},
      {R"({"do": ["pause A", "resume B"]})", "cannot be run"},
      {R"({"do": "force db maybe"})", "is not a verdict"},
      {R"({"on": "/clients/A"})", "to all buttons of the turn"},
      {R"({"patch": [{"op": "remove", "path": "/nothing"}]})", "/patch/0"},
      {R"({"from": [{"at": "/facts/believers", "is": 9}]})", "never hold"},
      {R"({"explanation": {"label": {"en": "No"}, "text": {"en": "No"}}})", "cannot be played"},
      {R"({"outcomes": [{"label": {"en": "Bad"}, "text": {"en": "Bad"}, "harms": true}]})", "what it costs"},
  }));
  nlohmann::json lesson = manual_example();
  lesson["steps"][0]["turn"]["act"][1].merge_patch(nlohmann::json::parse(change));
  CHECK_THAT(choice_faults(lesson), Catch::Contains("/steps/0/turn/act/1") && Catch::Contains(fault));
}

TEST_CASE("words alone do not make a harmful picture differ from a safe one") {
  nlohmann::json lesson = manual_example();
  nlohmann::json& options = lesson["steps"][0]["turn"]["act"];
  options[1]["do"] = options[0]["do"];
  options[1]["outcomes"][0]["when"] = options[0]["outcomes"][0]["when"];
  CHECK_THAT(choice_faults(lesson), Catch::Contains("end in the same picture"));
}

TEST_CASE("a wrong pick must branch, and no outcome passes a question") {
  nlohmann::json lesson = lesson_json("L18-gc-pause");
  nlohmann::json& pick = step_in(lesson, "same-stale-write")["turn"]["pick"];
  pick[0].erase("do");
  step_in(lesson, "first-write")["turn"]["act"][0]["outcomes"][0]["when"] = {{{"at", "/facts/believers"}, {"is", 2}}};
  CHECK_THAT(choice_faults(lesson),
             Catch::Contains("played as the right one") && Catch::Contains("still to be answered"));
}

TEST_CASE("the database does what the learner decides, for one write") {
  const Staged staged(lesson_json("L18-gc-pause"));
  const auto stock = [&](const char* step, size_t option) {
    return options_at(staged, staged.stop(step)).at(option).tried->branch.run.last().resources.at("db").value;
  };
  CHECK(stock("b-write-arrives", 0) == 40);
  CHECK(stock("b-write-arrives", 1) == 70);
  CHECK(stock("same-stale-write", 0) == 60);
  CHECK(stock("same-stale-write", 1) == 40);
  play::Run run(staged.lesson.scenario);
  REQUIRE_FALSE(run.intervene("force db accept"));  // A's first write uses it up.
  run.simulate_to_end();
  CHECK(run.trace().last().counters.stale_writes_refused == 1);
  for (uint64_t seed = 0; seed < 8; ++seed) {
    for (const char* step : {"b-write-arrives", "same-stale-write"}) {
      const auto question = staged.board.step(staged.stop(step)).beat.predict.value_or(course::Prediction());
      CHECK(course::option_order(question, seed) == std::vector<size_t>{0, 1});
    }
  }
}

TEST_CASE("an outcome that ends as a watch fires calls no waiter stuck") {
  nlohmann::json lesson = lesson_json("L03-five-steps");
  for (nlohmann::json& step : lesson["steps"]) {
    if (step["id"] != "watch-chain") continue;
    step["turn"]["act"][1]["outcomes"][0]["when"] =
        nlohmann::json::parse(R"([{"at": "/facts/watch_events", "is": 1}])");
  }
  const Staged staged(lesson);
  const storyboard::AtStep leaving = options_at(staged, staged.stop("watch-chain")).at(1);
  constexpr i18n::Language kEnglish = i18n::Language::kEn;
  REQUIRE(leaving.tried->branch.run.kind_at(leaving.tried->branch.end()) == trace::EventKind::kWatchFired);
  for (const motion::Shot& shot : outcome_motion(leaving, outcome_shown(leaving, kEnglish), kEnglish).shots)
    CHECK_THAT(shot.caption, !Catch::Contains("no notification will come"));
}

TEST_CASE("an outcome claims no lock that was never lost, and no damage to data that it did not write") {
  const Staged locks(lesson_json("L50-two-locks"));
  const storyboard::AtStep restart = options_at(locks, locks.stop("deadlock")).at(1);
  constexpr i18n::Language kEnglish = i18n::Language::kEn;
  for (const motion::Shot& shot : outcome_motion(restart, outcome_shown(restart, kEnglish), kEnglish).shots)
    CHECK_THAT(shot.caption, !Catch::Contains("holds that lock"));
  const Staged tokens(lesson_json("L20-equal-tokens"));
  const auto verdicts = options_at(tokens, tokens.stop("first-write"));
  CHECK_FALSE(outcome_shown(verdicts.at(0), kEnglish).spares_data);
  CHECK(outcome_shown(verdicts.at(2), kEnglish).spares_data);
}

TEST_CASE("a node does not move backward when another leaves the queue") {
  const Staged staged(lesson_json("L13-fairness"));
  const auto left_edge = [&](const char* step) {
    const views::Picture picture = staged.board.picture(staged.stop(step), staged.look, false);
    const auto node = std::find_if(picture.sprites.begin(), picture.sprites.end(),
                                   [](const views::Sprite& one) { return one.id.ends_with("lock-0000000001"); });
    REQUIRE(node != picture.sprites.end());
    return node->rect.x;
  };
  CHECK(left_edge("d-leaves") <= left_edge("b-queued-last"));
}

TEST_CASE("every core lesson has a real decision, and at most ten acts have one button") {
  const std::string folder = scenario::data_folder() + "/lessons";
  std::vector<scenario::Problem> problems;
  const auto chapters = course::load_chapter_outlines(folder, problems);
  const std::vector<std::string> files = course::lesson_files(folder).value();
  size_t single_buttons = 0;
  for (const std::string& file : files) {
    INFO(file);
    const Staged staged(nlohmann::json::parse(scenario::read_file(file).value()));
    bool is_met = course::find_chapter(chapters, staged.lesson.id)->is_optional(staged.lesson.id);
    for (size_t stop = 0; stop < staged.script.stops.size(); ++stop) {
      if (staged.board.turn(stop) == nullptr) continue;
      single_buttons += staged.board.turn(stop)->choices.size() == 1 ? 1 : 0;
      is_met = is_met || is_decision(staged, stop);
    }
    CHECK(is_met);
  }
  CHECK(single_buttons <= 10);
}

TEST_CASE("of a review's fixes, only the right one does no harm") {
  const std::vector<std::string> files = course::lesson_files(scenario::data_folder() + "/lessons/reviews").value();
  for (const std::string& file : files) {
    INFO(file);
    const Staged staged(nlohmann::json::parse(scenario::read_file(file).value()));
    const course::Review review = staged.lesson.review.value_or(course::Review());
    if (!review.has_bug()) continue;
    REQUIRE(storyboard::plays_fixes(staged.lesson));
    const auto fixes = options_at(staged, staged.stop(staged.lesson.route.segments[1].steps.front().id));
    for (size_t fix = 0; fix < review.fixes.size(); ++fix)
      CHECK(result_of(fixes.at(fix)).tone == (fix == review.right_fix ? Tone::kGood : Tone::kHarmful));
  }
}

TEST_CASE("an action that is meant to be a fix gets a mark") {
  const Staged staged(manual_example());
  const std::vector<storyboard::AtStep> options = options_at(staged, staged.stop("stuck"));
  const auto mark_of = [](const storyboard::AtStep& option) {
    return describe(option, {}).outcome.value_or(storyboard::Outcome()).judgment;
  };
  CHECK(mark_of(options.at(0)) == storyboard::Judgment::kRight);
  CHECK(mark_of(options.at(1)) == storyboard::Judgment::kWrong);
}

TEST_CASE("only an act that seeks a fix marks its options, and keeps Enter from playing its own") {
  nlohmann::json lesson = manual_example();
  nlohmann::json& turn = step_in(lesson, "stuck")["turn"];
  turn["act"][0].erase("do");
  const bool seeks_fix = GENERATE(false, true);
  turn["seeks_fix"] = seeks_fix;
  const Staged staged(lesson);
  CHECK(staged.board.described(staged.stop("stuck")).awaits_choice() == seeks_fix);
  CHECK(describe(options_at(staged, staged.stop("stuck")).at(1), {}).outcome.has_value() == seeks_fix);
}

TEST_CASE("an act that seeks a fix must offer one, and cannot also seek harm") {
  nlohmann::json without_fix = manual_example();
  step_in(without_fix, "stuck")["turn"]["act"][0]["outcomes"][0].erase("benefit");
  CHECK_THAT(choice_faults(without_fix), Catch::Contains("/turn/seeks_fix"));
  nlohmann::json with_both = manual_example();
  step_in(with_both, "stuck")["turn"]["seeks_harm"] = true;
  CHECK_THAT(choice_faults(with_both), Catch::Contains("/turn/seeks_fix"));
}

TEST_CASE("a learner who is asked to break something, and does, has succeeded") {
  nlohmann::json lesson = manual_example();
  step_in(lesson, "stuck")["turn"].erase("seeks_fix");
  step_in(lesson, "stuck")["turn"]["seeks_harm"] = true;
  const Staged staged(lesson);
  CHECK(staged.board.described(staged.stop("stuck")).awaits_choice());
  const std::vector<storyboard::AtStep> options = options_at(staged, staged.stop("stuck"));
  const auto mark_of = [](const storyboard::AtStep& option) {
    return describe(option, {}).outcome.value_or(storyboard::Outcome()).judgment;
  };
  CHECK(mark_of(options.at(0)) == storyboard::Judgment::kWrong);
  CHECK(result_of(options.at(0)).is_mistake);
  CHECK(mark_of(options.at(1)) == storyboard::Judgment::kRight);
  CHECK_FALSE(result_of(options.at(1)).is_mistake);

  step_in(lesson, "stuck")["turn"]["act"].erase(1);
  const auto read = course::lesson_from_json(lesson, "M01.json");
  REQUIRE_FALSE(read.ok());
  CHECK_THAT(read.problems().front().pointer, Catch::EndsWith("/seeks_harm"));
}

TEST_CASE("a verdict has its own stop before an action, with the picture of that action's step") {
  nlohmann::json lesson = manual_example();
  lesson["steps"].insert(lesson["steps"].begin(), nlohmann::json::parse(R"({
      "id": "asks", "text": {"en": "A starts first."}, "show": ["/clients/A"],
      "predict": {"ask": {"en": "What will B do?"}, "why": {"en": "A holds the lock."},
                  "answer": {"at": "/clients/B/belief", "until": [{"at": "/clients/B/belief", "is": "waiting"}]},
                  "options": [{"en": "Wait", "value": "waiting"}, {"en": "Hold", "value": "holding"}]}})"));
  lesson["segments"][0]["steps"] = {"asks", "stuck", "end"};
  const Staged staged(lesson);
  const size_t action = staged.stop("stuck");
  REQUIRE(action == 2);
  CHECK_FALSE(staged.board.described(action).outcome);
  const storyboard::Stop verdict = staged.board.described(action - 1);
  CHECK(verdict.outcome);
  CHECK((verdict.prompt.empty() && verdict.actions.empty() && verdict.text.empty()));
  CHECK(staged.board.shown(action - 1, false).pointers == staged.board.shown(action, false).pointers);
}

TEST_CASE("a table in a view that has no room for one is an error") {
  nlohmann::json lesson = manual_example();
  const nlohmann::json row = nlohmann::json::array({{{"en", "one"}}, {{"en", "two"}}});
  step_in(lesson, "end").update({{"view", "timeline"}, {"table", nlohmann::json::array({row, row})}});
  CHECK_THAT(choice_faults(lesson), Catch::Contains("no room for a table"));
}

TEST_CASE("an act that has a right answer waits for a choice, although the lesson goes on with that answer") {
  const storyboard_tests::Staged staged(storyboard_tests::lesson_json("L31-not-exactly-once"));
  CHECK(staged.board.described(staged.stop("idempotency-key")).awaits_choice());
}

}  // namespace lockstep::storyboard_tests
