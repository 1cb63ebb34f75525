#include "course/script/direction_from_json.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <numeric>
#include <sstream>
#include <utility>

#include "course/lesson/patch.h"
#include "course/lesson/reading.h"
#include "course/lesson/route.h"
#include "course/script/choices_from_json.h"
#include "course/script/step_part_reader.h"
#include "i18n/messages.h"
#include "scenario/checks.h"
#include "scenario/reading.h"

namespace lockstep::script {
namespace {

Terms terms_from_json(const nlohmann::json& value) {
  const auto text_at = [&](const char* key) {
    return value.contains(key) ? scenario::text_from_json(value.at(key)) : Text();
  };
  return {text_at("service"), text_at("lease"), text_at("lock"), text_at("store"), text_at("failure")};
}

class DirectionReader : StepPartReader {
 public:
  DirectionReader(const scenario::Scenario& played, const Json& lesson, std::optional<i18n::Language> only_language)
      : StepPartReader(played, only_language), lesson_(lesson), base_(lesson.at("scenario")) {}

  std::vector<scenario::Problem> read(const Json& step, const Place& place, course::Beat& beat) {
    if (step.contains("id") && !lesson_.value("literal_braces", false)) {
      read_numbers(beat.text, place.at("text"), beat);
      direction_.numbers = beat.numbers;
      read_numbers(beat.headline, place.at("headline"), beat);
      read_numbers(beat.premise, place.at("premise"), beat);
      if (beat.predict) read_numbers(beat.predict->ask, place.at("predict").at("ask"), beat);
    }
    const bool is_table = step.value("view", "") == "table";
    if (!step.contains("show") && !is_table) {
      for (const char* key :
           {"view", "context", "damage", "should_be", "benefit", "code", "source", "notes", "terms", "table", "turn"}) {
        if (step.contains(key)) complain(place.at(key), i18n::diagnostic("error.direction.needs_show"));
      }
      return problems();
    }
    direction_.view = step.value("view", "stage");
    direction_.show = pointers(step, "show", place);
    direction_.context = pointers(step, "context", place);
    if (step.contains("damage")) direction_.damage = scenario::text_from_json(step.at("damage"));
    if (step.contains("should_be")) {
      direction_.should_be = step.at("should_be").get<int64_t>();
      if (!step.contains("damage")) complain(place.at("should_be"), i18n::diagnostic("error.direction.should_be"));
    }
    if (step.contains("benefit")) direction_.benefit = scenario::text_from_json(step.at("benefit"));
    if (step.contains("predict")) {
      direction_.gives_away = pointers(step.at("predict"), "gives_away", place.at("predict"));
      direction_.needs = pointers(step.at("predict"), "needs", place.at("predict"));
      direction_.shows_answer = step.at("predict").value("shows_answer", "");
    }
    if (step.contains("code") != (direction_.view == "code")) complain(place, i18n::diagnostic("error.direction.code"));
    each(step, "code", place, [&](const Json& line, const Place& at) { read_code_line(line, at); });
    direction_.source = step.value("source", "");
    each(step, "notes", place, [&](const Json& note, const Place& at) { read_note(note, at); });
    if (step.contains("terms")) direction_.terms = terms_from_json(step.at("terms"));
    each(step, "table", place, [&](const Json& row, const Place& at) { read_table_row(row, at); });
    if (is_table ? direction_.table.empty() : !direction_.table.empty() && !direction_.code.empty())
      complain(place, i18n::diagnostic("error.direction.table"));
    if (!direction_.table.empty() && (direction_.view == "tree" || direction_.view == "timeline"))
      complain(place.at("table"), i18n::diagnostic("error.direction.table_view", direction_.view));
    if (step.contains("turn")) read_turn(step, place.at("turn"), beat);
    beat.direction = std::move(direction_);
    return problems();
  }

 private:
  void read_table_row(const Json& cells, const Place& place) {
    std::vector<Text>& row = direction_.table.emplace_back();
    for (const Json& cell : cells) row.push_back(scenario::text_from_json(cell));
    if (row.size() != direction_.table.front().size()) complain(place, i18n::diagnostic("error.direction.table_row"));
  }

  void read_note(const Json& value, const Place& place) {
    Note note = {value.value("on", ""), scenario::text_from_json(value.at("text"))};
    if (!note.on.empty()) shown_pointer(note.on, place.at("on"));
    for (const std::string& placeholder : course::placeholders_in(note.text)) pointer(placeholder, place.at("text"));
    direction_.notes.push_back(std::move(note));
  }

  std::vector<std::string> pointers(const Json& object, const char* key, const Place& place) {
    std::vector<std::string> all;
    each(object, key, place,
         [&](const Json& one, const Place& at) { all.push_back(shown_pointer(one.get<std::string>(), at)); });
    return all;
  }

  void read_numbers(Text& text, const Place& place, course::Beat& beat) {
    for (const std::string& placeholder : course::placeholders_in(text)) {
      const size_t equals = placeholder.find('=');
      if (equals == std::string::npos) continue;
      beat.numbers.push_back({pointer(placeholder.substr(0, equals), place), placeholder.substr(equals + 1)});
    }
    text = with_stated_numbers(text);
  }

  void read_code_line(const Json& value, const Place& place) {
    direction_.code.push_back({value.at("java").get<std::string>(),
                               {},
                               value.value("thread", "main"),
                               value.value("diff", ""),
                               false,
                               conditions(value, place),
                               value.value("comment_zh", "")});
    CodeLine& code = direction_.code.back();
    if (!code.comment_zh.empty() && code.comment_start() == std::string::npos)
      complain(place.at("comment_zh"), i18n::diagnostic("error.direction.comment"));
    if (!value.contains("line")) return;
    if (code.diff == "removed") return complain(place.at("line"), i18n::diagnostic("error.direction.removed_line"));
    code.notifies = value.at("line") == "notified";
    if (code.notifies != (code.thread == "event"))
      return complain(place.at("line"), i18n::diagnostic("error.direction.event_line"));
    if (code.notifies) return;
    for (const std::string& shown : direction_.show) {
      for (const scenario::ClientSpec& client : played().clients) {
        if (shown == "/clients/" + client.id) return read_line_ids(value.at("line").get<std::string>(), client, place);
      }
    }
    complain(place, i18n::diagnostic("error.direction.code"));
  }

  void read_line_ids(const std::string& ids, const scenario::ClientSpec& client, const Place& place) {
    scenario::Step at_line;
    at_line.client = client.id;
    for (std::istringstream words(ids); words >> at_line.at_line;) {
      complain(scenario::check_line(played(), at_line, place));
      for (const recipes::ListingLine& line : recipes::listing(scenario::recipe_of(played(), client))) {
        if (line.id == at_line.at_line) direction_.code.back().lines.push_back(line.number);
      }
    }
  }

  static bool can_do_harm(const Turn& turn) {
    const auto is_harmful = [](const Choice& choice) {
      const auto harms = [](const ChoiceOutcome& outcome) { return outcome.harms; };
      return std::any_of(choice.outcomes.begin(), choice.outcomes.end(), harms) ||
             (choice.explanation && choice.explanation->harms);
    };
    return turn.kind == TurnKind::kAct && std::any_of(turn.choices.begin(), turn.choices.end(), is_harmful);
  }

  static bool offers_fix(const Turn& turn) {
    const auto is_fix = [](const Choice& choice) {
      return std::any_of(choice.outcomes.begin(), choice.outcomes.end(), [](const ChoiceOutcome& outcome) {
        return !outcome.harms && !outcome.picture->benefit.en.empty();
      });
    };
    return turn.kind == TurnKind::kAct && std::any_of(turn.choices.begin(), turn.choices.end(), is_fix);
  }

  void read_turn(const Json& step, const Place& place, course::Beat& beat) {
    const Json& value = step.at("turn");
    if (value.count("act") + value.count("pick") + value.count("vary") != 1)
      return complain(place, i18n::diagnostic("error.direction.turn"));
    Turn turn = {TurnKind::kVary, scenario::text_from_json(value.at("prompt"))};
    if (value.contains("vary")) {
      turn.vary = vary_of(value.at("vary"), place.at("vary"));
    } else {
      complain(read_choices(step, place, played(), lesson_, turn, only_language()));
    }
    turn.seeks_harm = value.value("seeks_harm", false);
    if (turn.seeks_harm && !can_do_harm(turn))
      complain(place.at("seeks_harm"), i18n::diagnostic("error.direction.seeks_harm"));
    turn.seeks_fix = value.value("seeks_fix", false);
    // An option that could not be read has no outcomes, and has been reported.
    if (turn.seeks_fix && problems().empty() && (turn.seeks_harm || !offers_fix(turn)))
      complain(place.at("seeks_fix"), i18n::diagnostic("error.direction.seeks_fix"));
    if (turn.kind == TurnKind::kPick) order_options(turn, place, beat.predict);
    direction_.turn = std::move(turn);
  }

  /// Sorts them by label, so that Accept and Reject keep their places when they recur.
  void order_options(const Turn& pick, const Place& place, std::optional<course::Prediction>& question) {
    if (!question || question->options.size() != pick.choices.size())
      return complain(place.at("pick"), i18n::diagnostic("error.direction.pick"));
    std::vector<size_t>& order = question->shown_order;
    order.resize(pick.choices.size());
    std::iota(order.begin(), order.end(), size_t{0});
    std::stable_sort(order.begin(), order.end(), [&](size_t one, size_t other) {
      return pick.choices[one].label.en < pick.choices[other].label.en;
    });
  }

  Vary vary_of(const Json& value, const Place& place) {
    Vary vary;
    each(value, "sliders", place, [&](const Json& one, const Place& at) {
      Slider slider = slider_of(one, at);
      slider.id = id_or_label(one, slider.label, vary.sliders, at);
      vary.sliders.push_back(std::move(slider));
    });
    each(value, "runs", place, [&](const Json& run, const Place& at) {
      Json patched = base_;
      if (run.contains("patch")) complain(course::apply_patches(run.at("patch"), patched, at.at("patch")));
      vary.runs.push_back({run.contains("title") ? scenario::text_from_json(run.at("title")) : Text(), patched.dump()});
    });
    if (vary.runs.empty()) vary.runs.push_back({{}, base_.dump()});
    each(value, "outcomes", place,
         [&](const Json& one, const Place& at) { vary.outcomes.push_back(outcome_of(one, at)); });
    if (value.contains("count")) vary.count = pointer(value.at("count").get<std::string>(), place.at("count"));
    if (value.contains("goal")) vary.goal = goal_of(value.at("goal"), place.at("goal"), vary);
    return vary;
  }

  SliderGoal goal_of(const Json& value, const Place& place, const Vary& vary) {
    SliderGoal goal = {.text = scenario::text_from_json(value.at("text")),
                       .reaches = value.value("reaches", size_t{0}),
                       .again = value.value("again", false)};
    for (const size_t number : value.value("finds", std::vector<size_t>())) goal.finds.push_back(number - 1);
    const auto is_unknown = [&](size_t outcome) { return outcome >= vary.outcomes.size(); };
    if ((goal.finds.empty() && goal.reaches == 0) || std::any_of(goal.finds.begin(), goal.finds.end(), is_unknown) ||
        (goal.again && vary.sliders.size() < 2))
      complain(place, i18n::diagnostic("error.direction.goal"));
    return goal;
  }

  Slider sweep_slider(const Json& value, const Place& place) {
    Slider slider = {.label = scenario::text_from_json(value.at("label")),
                     .path = {},
                     .start = value.value("start", int64_t{0}),
                     .sweep = value.value("sweep", "")};
    each(lesson_, "sweeps", {place.file, ""}, [&](const Json& sweep, const Place& sweep_place) {
      if (sweep.at("id") != slider.sweep) return;
      each(sweep, "cases", sweep_place, [&](const Json& one, const Place& at) {
        const Text title = scenario::text_from_json(one.at("title"));
        const std::string id = id_or_label(one, title, slider.cases, at);
        slider.cases.push_back({title, one.value("patch", Json::array()).dump(), id});
      });
    });
    slider.to = std::ssize(slider.cases) - 1;
    if (slider.to < std::max<int64_t>(1, slider.start) || value.contains("path"))
      complain(place, i18n::diagnostic("error.direction.sweep"));
    return slider;
  }

  Slider slider_of(const Json& value, const Place& place) {
    if (value.contains("sweep") || value.count("path") + value.count("from") + value.count("to") < 3)
      return sweep_slider(value, place);
    constexpr int64_t kStepsMax = 100;
    const auto from = value.at("from").get<int64_t>();
    Slider slider = {scenario::text_from_json(value.at("label")),
                     value.at("path").get<std::string>(),
                     from,
                     value.at("to").get<int64_t>(),
                     value.value("step", int64_t{1}),
                     value.value("start", from),
                     value.value("plus", int64_t{0})};
    if (slider.to <= from || slider.start < from || slider.start > slider.to ||
        (slider.to - from) / slider.step > kStepsMax)
      complain(place, i18n::diagnostic("error.direction.slider", kStepsMax));
    return slider;
  }

  Outcome outcome_of(const Json& value, const Place& place) {
    Outcome outcome = {conditions(value, place),
                       scenario::text_from_json(value.at("label")),
                       scenario::text_from_json(value.at("text")),
                       value.value("harms", false),
                       conditions(value, place, "until"),
                       value.value("accepts", std::vector<std::string>())};
    for (const std::string& placeholder : course::placeholders_in(outcome.text)) pointer(placeholder, place.at("text"));
    return outcome;
  }

  const Json& lesson_;
  const Json& base_;
  Direction direction_;
};

}  // namespace

Text with_stated_numbers(Text text) {
  for (const std::string& placeholder : course::placeholders_in(text)) {
    if (!placeholder.contains('=')) continue;  // storyboard::check_pictures() reports it.
    const std::string whole = "{" + placeholder + "}";
    for (std::string* words : {&text.zh, &text.en}) {
      for (size_t at = words->find(whole); at != std::string::npos; at = words->find(whole, at))
        words->replace(at, whole.size(), placeholder.substr(placeholder.find('=') + 1));
    }
  }
  return text;
}

std::vector<scenario::Problem> read_direction(const nlohmann::json& step, const scenario::Place& place,
                                              const scenario::Scenario& played, const nlohmann::json& lesson,
                                              course::Beat& beat, std::optional<i18n::Language> only_language) {
  return DirectionReader(played, lesson, only_language).read(step, place, beat);
}

}  // namespace lockstep::script
