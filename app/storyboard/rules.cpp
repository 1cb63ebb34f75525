#include "storyboard/rules.h"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "course/lesson/route.h"
#include "i18n/messages.h"
#include "scene/thing.h"
#include "scene/views/sheet.h"
#include "storyboard/board.h"
#include "storyboard/choice_rules.h"
#include "storyboard/choices.h"
#include "storyboard/labels.h"
#include "storyboard/screen.h"
#include "storyboard/slider_positions.h"
#include "storyboard/stills.h"
#include "trace/conditions.h"
#include "trace/damage.h"

namespace lockstep::storyboard {
namespace {

/// The runs of ASCII letters, digits and name characters in a text.
std::set<std::string> words_in(const std::string& text) {
  std::set<std::string> words;
  std::string word;
  for (const char c : text + " ") {
    const bool is_alphanumeric = (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
    if (is_alphanumeric || c == '/' || (!word.empty() && (c == '-' || c == '.' || c == ','))) {
      word += c;
    } else if (!word.empty()) {
      words.insert(word.substr(0, word.find_last_not_of("-.,") + 1));
      word.clear();
    }
  }
  return words;
}

/// A number as a text gives it: times are in seconds.
std::string number_words(const std::string& pointer, const scenario::Value& value) {
  if (const auto* text = std::get_if<std::string>(&value)) return *text;
  const auto* number = std::get_if<int64_t>(&value);
  if (number == nullptr || !pointer.ends_with("_us")) return trace::to_text(value);
  const std::string seconds = views::seconds_text(*number, i18n::Language::kEn);
  return seconds.substr(0, seconds.find(' '));
}

void check_stated_numbers(const course::Beat& step, const trace::Trace& run, int64_t event,
                          const scenario::Place& place, std::vector<scenario::Problem>& problems) {
  for (const i18n::Text& text :
       {step.text, step.headline, step.premise, step.predict ? step.predict->ask : i18n::Text()}) {
    for (const std::string& pointer : course::placeholders_in(text))
      problems.push_back(place.problem(i18n::diagnostic("error.direction.number", "{" + pointer + "=70}")));
  }
  for (const auto& [pointer, stated] : step.numbers) {
    const std::string found = number_words(pointer, trace::value_at(run.snapshot(event), run.lock_path(), pointer));
    if (found != stated)
      problems.push_back(place.problem(i18n::diagnostic("error.picture.wrong_number", pointer, stated, found)));
  }
}

// The least text sizes. A comparison's pictures are lower, which makes their text smaller.
constexpr float kStopTextPxMin = 16;
constexpr float kSideTextPxMin = 15;

/// Applies the picture rules to one lesson in one language. It adds no problem twice.
class PictureCheck {
 public:
  PictureCheck(const Board& board, const scene::TextMeasure& measure, std::vector<scenario::Problem>& problems)
      : board_(board), lesson_(board.lesson()), measure_(measure), problems_(problems) {}

  void check() {
    constexpr size_t kMedianMax = 25;
    std::vector<size_t> counts;
    for (size_t stop = 0; stop < board_.script().stops.size(); ++stop) {
      if (board_.has_picture(stop)) counts.push_back(check_stop(stop));
    }
    std::sort(counts.begin(), counts.end());
    const size_t median = counts[counts.size() / 2];
    place_ = {lesson_.file, "/steps"};
    if (median > kMedianMax) complain("error.picture.median", median, kMedianMax);
    if (!board_.script().comparison.empty()) check_comparison();
  }

 private:
  /// A picture as the window shows it, with its texts.
  struct CheckedPicture {
    views::Picture picture;
    Labels labels;
  };

  template <class... Arguments>
  void complain(i18n::Key key, const Arguments&... arguments) {
    add(place_.problem(i18n::diagnostic(key, arguments...)));
  }

  void add(scenario::Problem problem) {
    const auto is_same = [&](const auto& other) {
      return other.pointer == problem.pointer && other.message == problem.message;
    };
    if (std::none_of(problems_.begin(), problems_.end(), is_same)) problems_.push_back(std::move(problem));
  }

  /// What a turn's runs do is the same in each language, so they are checked only in the first.
  bool checks_runs() const { return board_.language() == i18n::Language::kEn; }

  scenario::Value value_at(size_t stop, const std::string& pointer) const {
    const trace::Trace& run = board_.run(stop);
    return trace::value_at(run.snapshot(board_.script().stops[stop].at), run.lock_path(), pointer);
  }

  /// Returns the number of labels in its picture.
  size_t check_stop(size_t stop) {
    const course::Beat& beat = board_.step(stop).beat;
    place_ = course::step_in_file(lesson_, course::index_of(lesson_.beats, beat.id));
    const Stop described = board_.described(stop);
    const StopPicture still = board_.still(stop, true);
    const auto [picture, labels] = check_labels(still, board_.look_at(stop, look_, true));
    for (const Figure& figure : described.figures) {
      for (const SliderPosition& sample : slider_samples(figure, board_.language())) check_labels(sample.still, look_);
    }
    if (!board_.script().stops[stop].narrates) return labels.count;
    check_drawn(still.shown, picture);
    if (still.shown.view != views::Kind::kTable) check_names(stop, picture);
    check_numbers(stop, picture);
    if (beat.predict) check_question(stop, *beat.predict, picture);
    if (described.turn != nullptr) check_turn(stop, *described.turn);
    return labels.count;
  }

  CheckedPicture check_labels(const StopPicture& still, const views::Look& look, float px_min = kStopTextPxMin) {
    constexpr size_t kLabelsMax = 40;
    views::Picture picture = still.draw(look);
    Labels labels = labels_of(picture, measure_);
    check_crowding(labels);
    if (!labels.texts.empty() && labels.smallest_px < px_min)
      complain("error.picture.small", static_cast<int>(labels.smallest_px), static_cast<int>(px_min));
    if (labels.count > kLabelsMax) complain("error.picture.labels", labels.count, kLabelsMax);
    return {std::move(picture), std::move(labels)};
  }

  void check_crowding(const Labels& labels) {
    for (const std::string& text : labels.clipped) complain("error.picture.clipped", text);
    for (const std::string& text : labels.overlapping) complain("error.picture.overlap", text);
  }

  void check_drawn(const views::VisibleItems& shown, const views::Picture& picture) {
    for (const std::string& pointer : shown.pointers) {
      if (!picture.draws(pointer)) complain("error.picture.not_drawn", pointer);
    }
    for (const views::Note& note : shown.notes) {
      if (!note.on.empty() && !picture.draws(note.on)) complain("error.picture.not_drawn", note.on);
      for (const std::string& pointer : course::placeholders_in({note.text, note.text})) {
        if (!picture.draws(pointer)) complain("error.picture.not_drawn", pointer);
      }
    }
    for (size_t index = 0; index < shown.controls.size(); ++index) {
      if (picture.find(scene::region_id(scene::ThingKind::kTurnControl, std::to_string(index + 1))) == nullptr)
        complain("error.picture.not_drawn", shown.controls[index].on);
    }
  }

  void check_names(size_t stop, const views::Picture& picture) {
    const i18n::Text& text = board_.step(stop).beat.text;
    const std::set<std::string> english = words_in(text.en);
    const std::set<std::string> chinese = words_in(text.zh);  // has no article "A"
    for (const scenario::ClientSpec& client : board_.run(stop).header().scenario.clients) {
      const std::string pointer = "/clients/" + client.id;
      if (english.contains(client.id) && chinese.contains(client.id) && !picture.draws(pointer) &&
          !picture.draws(pointer + "/node"))
        complain("error.picture.not_shown", client.id);
    }
    for (const std::string& word : english) {
      const bool is_path = word.size() > 1 && word.front() == '/';
      const bool is_node = word.starts_with("lock-") && word.back() >= '0' && word.back() <= '9';
      const auto has_name = [&](const views::Sprite& one) {
        const auto spells = [&](const scene::Shape& shape) {
          return std::holds_alternative<scene::Text>(shape) &&
                 words_in(std::get<scene::Text>(shape).text).contains(word);
        };
        return (scene::stands_for(one.id, scene::ThingKind::kZnode) && one.id.ends_with(word)) ||
               std::any_of(one.shapes.begin(), one.shapes.end(), spells);
      };
      if ((is_path || is_node) && std::none_of(picture.sprites.begin(), picture.sprites.end(), has_name))
        complain("error.picture.not_shown", word);
    }
  }

  void check_numbers(size_t stop, const views::Picture& picture) {
    std::set<std::string> bare = words_in(board_.step(stop).beat.text.in(board_.language()));
    for (const script::StatedNumber& stated : board_.direction(stop).numbers) {
      bare.erase(stated.number);
      if (!picture.draws(stated.pointer)) complain("error.picture.not_shown", stated.pointer);
    }
    for (const views::Sprite& sprite : picture.sprites) {
      for (const std::string& pointer : sprite.pointers) {
        const bool is_a_number =
            pointer.starts_with("/facts/") || pointer.ends_with("/value") || pointer.ends_with("/timeout_us");
        const std::string number = is_a_number ? number_words(pointer, value_at(stop, pointer)) : "";
        if (bare.erase(number) > 0)
          complain("error.picture.bare_number", number, fmt::format("{{{}={}}}", pointer, number));
      }
    }
  }

  void check_question(size_t stop, const course::Prediction& question, const views::Picture& picture) {
    for (const std::string& pointer : board_.direction(stop).gives_away) {
      if (picture.draws(pointer)) complain("error.picture.gives_away", pointer);
    }
    for (const std::string& pointer : board_.direction(stop).needs) {
      if (!picture.draws(pointer)) complain("error.picture.needed", pointer);
    }
    // A value that has been there for a while only raises the question of whether it will stay.
    const std::optional<course::Answer>& answer = board_.step(stop).answer;
    const bool is_old = stop > 0 && board_.step(stop - 1).run == board_.step(stop).run &&
                        value_at(stop - 1, question.at) == value_at(stop, question.at);
    const bool is_waived = !board_.direction(stop).shows_answer.empty();
    if (answer && picture.draws(question.at) && value_at(stop, question.at) == answer->value && !is_old && !is_waived)
      complain("error.picture.shows_answer", question.at);
  }

  void check_outcomes(size_t stop) {
    if (checks_runs()) {
      for (scenario::Problem& problem : check_choices(board_, stop)) add(std::move(problem));
    }
    std::map<std::vector<std::string>, bool> harms;  // by what the picture takes from the run
    for (const AtStep& place : with_each_option(place_of(lesson_, board_.script(), stop))) {
      const script::Branch& branch = place.tried->branch;
      if (!branch.outcome || !branch.outcome->picture) continue;
      place_ = option_in_file(place, place.tried->option);
      StopPicture still = describe(place, {board_.language()}).figures.front().still();
      check_drawn(still.shown, check_labels(still, look_).picture);
      if (branch.outcome->harms && still.shown.damage.empty()) complain("error.choice.no_damage");
      if (played_turn(place)->choices[place.tried->option].explanation) continue;
      still.shown.hide_results();
      const views::Picture bare = still_of(branch.run, branch.end(), still.shown).draw(look_);
      const auto same = harms.try_emplace(labels_of(bare, measure_).texts, branch.outcome->harms).first;
      if (same->second != branch.outcome->harms) complain("error.choice.same_picture");
    }
  }

  void check_turn(size_t stop, const script::Turn& turn) {
    if (turn.kind != script::TurnKind::kVary) return check_outcomes(stop);
    if (!checks_runs()) return;
    script::Experiment experiment(turn.vary);
    for (size_t slider = 0; slider < turn.vary.sliders.size(); ++slider) {
      for (const size_t position : {turn.vary.sliders[slider].positions() - 1, size_t{0}}) {
        experiment.move(slider, static_cast<int64_t>(position));
        const script::Trial& trial = experiment.current();
        if (!trial.problems.empty()) return complain("error.picture.turn", scenario::describe(trial.problems.front()));
        if (!trial.outcome && turn.vary.count.empty()) complain("error.picture.no_outcome");
        if (trial.outcome && !turn.vary.outcomes[*trial.outcome].until.empty() && !trial.shown_at)
          complain("error.picture.no_moment");
      }
    }
  }

  void check_comparison() {
    const views::Look look = side_look(screen_, measure_, board_.language());
    const Stop comparison = describe(comparison_of(lesson_, board_.script()), {board_.language()});
    std::vector<std::vector<std::string>> texts;
    for (size_t index = 0; index < comparison.figures.size(); ++index) {
      place_ = scenario::Place{lesson_.file, "/compare"}.at(index == 0 ? "left" : "right");
      const StopPicture still = comparison.figures[index].still();
      const views::VisibleItems& shown = still.shown;
      const auto [picture, labels] = check_labels(still, look, kSideTextPxMin);
      check_drawn(shown, picture);
      texts.push_back(labels.texts);
      std::erase(texts.back(), shown.damage);
      std::erase(texts.back(), shown.benefit);
      const course::ScriptSide& moment = board_.script().comparison[index];
      if (shown.has_any("/resources/") && shown.damage.empty() &&
          trace::is_damaged(board_.script().runs[moment.run].trace, moment.at))
        complain("error.picture.no_damage");
    }
    place_ = {lesson_.file, "/compare"};
    if (texts[0] == texts[1]) complain("error.picture.same_sides");
  }

  const Board& board_;
  const course::Lesson& lesson_;
  const scene::TextMeasure& measure_;
  const Screen screen_ = screen_of({0, 0, 1366, 768}, false);
  const views::Look look_ = stop_look(screen_, measure_, board_.language());
  std::vector<scenario::Problem>& problems_;
  scenario::Place place_;
};

}  // namespace

std::vector<scenario::Problem> check_pictures(const course::Lesson& lesson, const scene::TextMeasure& measure) {
  std::vector<scenario::Problem> problems;
  const auto has_picture = [](const course::Beat& step) { return step.direction.has_value(); };
  if (std::any_of(lesson.beats.begin(), lesson.beats.end(), has_picture) && !is_directed(lesson))
    problems.push_back({lesson.file, "/steps", i18n::diagnostic("error.picture.partly_directed")});
  const course::Script script = course::compile_script(std::make_shared<const course::Lesson>(lesson));
  if (script.problem) return problems;
  for (const auto& stop : script.stops) {
    const course::ScriptStep& step = script.steps[stop.step];
    if (!stop.narrates || lesson.has_literal_braces) continue;
    check_stated_numbers(step.beat, script.runs[step.run].trace, stop.at,
                         course::step_in_file(lesson, course::index_of(lesson.beats, step.beat.id)), problems);
  }
  if (!is_directed(lesson)) return problems;
  for (const i18n::Language language : {i18n::Language::kEn, i18n::Language::kZh})
    PictureCheck(Board(lesson, script, language), measure, problems).check();
  const Board board(lesson, script, i18n::Language::kEn);
  for (size_t stop = 0; stop < script.stops.size(); ++stop) {
    if (!board.has_picture(stop) || board.turn(stop) == nullptr) continue;
    for (scenario::Problem& problem : check_safe_outcomes(board, stop)) problems.push_back(std::move(problem));
  }
  return problems;
}

}  // namespace lockstep::storyboard
