#include "storyboard/shown.h"

#include <algorithm>
#include <string>

#include "course/lesson/route.h"
#include "scenario/client_spec.h"
#include "scenario/locks.h"
#include "scene/views/sheet.h"
#include "storyboard/outcome_harms.h"
#include "trace/conditions.h"

namespace lockstep::storyboard {
namespace {

/// The pointers of the items to draw. The czxids are no item, but a detail of the nodes.
std::vector<std::string> pointers_of(const script::Direction& direction) {
  std::vector<std::string> pointers = direction.show;
  pointers.insert(pointers.end(), direction.context.begin(), direction.context.end());
  std::erase(pointers, script::kCzxidsPointer);
  return pointers;
}

bool lists_czxids(const script::Direction& direction) {
  return std::count(direction.show.begin(), direction.show.end(), script::kCzxidsPointer) > 0 ||
         std::count(direction.context.begin(), direction.context.end(), script::kCzxidsPointer) > 0;
}

/// Parses the `view` of a lesson's step.
views::Kind view_named(std::string_view name) {
  constexpr std::pair<std::string_view, views::Kind> kViews[] = {{"tree", views::Kind::kTree},
                                                                 {"code", views::Kind::kCode},
                                                                 {"timeline", views::Kind::kTimeline},
                                                                 {"servers", views::Kind::kServers},
                                                                 {"table", views::Kind::kTable}};
  for (const auto& [word, kind] : kViews) {
    if (word == name) return kind;
  }
  return views::Kind::kStage;
}

views::VisibleItems things_of(const script::Direction& direction, i18n::Language language) {
  views::VisibleItems shown = {.view = view_named(direction.view),
                               .pointers = pointers_of(direction),
                               .dimmed = direction.context,
                               .damage = direction.damage.in(language),
                               .benefit = direction.benefit.in(language)};
  shown.should_be = direction.should_be;
  for (const script::Note& note : direction.notes)
    shown.notes.push_back({note.on, note.text.in(language), !course::placeholders_in(note.text).empty()});
  for (const script::CodeLine& line : direction.code) {
    const views::Diff changed = line.diff == "added" ? views::Diff::kAdded : views::Diff::kRemoved;
    shown.code.push_back({line.in(language), line.lines, line.diff.empty() ? views::Diff::kSame : changed,
                          line.thread == "event", line.notifies, line.when});
  }
  for (const std::vector<i18n::Text>& row : direction.table) {
    shown.table.emplace_back();
    for (const i18n::Text& cell : row) shown.table.back().push_back(cell.in(language));
  }
  return shown;
}

/// The picture's own terms, or else the first ones of its run.
std::optional<views::Terms> terms_of(const script::Direction& direction, const course::Segment& segment,
                                     i18n::Language language) {
  std::optional<script::Terms> terms = direction.terms;
  for (const course::Beat& step : segment.steps) {
    if (!terms && step.direction) terms = step.direction->terms;
  }
  if (!terms) return std::nullopt;
  return views::Terms{terms->service.in(language), terms->lease.in(language), terms->lock.in(language),
                      terms->store.in(language), terms->failure.in(language)};
}

bool has_outcome_picture(const script::Direction& step, const script::Direction& picture) {
  if (!step.turn) return false;
  const auto is_it = [&](const script::ChoiceOutcome& outcome) { return outcome.picture.get() == &picture; };
  return std::any_of(step.turn->choices.begin(), step.turn->choices.end(), [&](const script::Choice& choice) {
    return std::any_of(choice.outcomes.begin(), choice.outcomes.end(), is_it);
  });
}

/// The run's latest code stays below the stage, with its fix applied, for as long as its client is shown.
void keep_listing(const course::Segment& segment, const script::Direction& direction, i18n::Language language,
                  views::VisibleItems& shown) {
  const script::Direction* listed = nullptr;
  bool is_reached = false;
  for (const course::Beat& step : segment.steps) {
    if (!step.direction || is_reached) continue;
    if (!step.direction->code.empty()) listed = &*step.direction;
    is_reached = *step.direction == direction || has_outcome_picture(*step.direction, direction);
  }
  if (listed == nullptr || !is_reached) return;
  const auto is_client = [](const std::string& pointer) {
    return pointer.starts_with("/clients/") && std::count(pointer.begin(), pointer.end(), '/') == 2;
  };
  const auto owner = std::find_if(listed->show.begin(), listed->show.end(), is_client);
  if (owner == listed->show.end() || (!shown.has(*owner) && !shown.has("/clients"))) return;
  std::erase(shown.pointers, *owner);
  shown.pointers.insert(shown.pointers.begin(), *owner);
  shown.code = things_of(*listed, language).code;
  std::erase_if(shown.code, [](const views::CodeLine& line) { return line.diff == views::Diff::kRemoved; });
  for (views::CodeLine& line : shown.code) line.diff = views::Diff::kSame;
}

/// A note that the step before has too is also true between the two.
void keep_repeated_notes(const script::Direction& direction, const script::Direction& before,
                         views::VisibleItems& shown) {
  for (size_t i = 0; i < direction.notes.size(); ++i) {
    if (std::count(before.notes.begin(), before.notes.end(), direction.notes[i]) > 0) shown.notes[i].lasts = true;
  }
}

/// Whether the run has a pause or a late write, or a fault under which a shown session runs down.
bool is_about_timing(const scenario::Scenario& played, const views::VisibleItems& whole) {
  using scenario::Action;
  const auto contends = [](const scenario::ClientSpec& client) { return scenario::contends(client); };
  if (!std::all_of(played.clients.begin(), played.clients.end(), contends)) return false;
  if (whole.has("/servers") && !scenario::uses_redis(played)) return false;  // It is about the ensemble.
  for (const scenario::Step& step : played.steps) {
    for (const scenario::Intervention& fault : step.actions) {
      const bool is_late_write = fault.action == Action::kHold && fault.target.ends_with(">" + played.resource.id);
      const bool silences =
          fault.action == Action::kCrash || fault.action == Action::kCut || fault.action == Action::kPartition;
      if (silences && whole.has_any("/sessions/")) return true;
      if ((fault.action == Action::kPause || is_late_write) && (whole.has_any("/resources/") || whole.has("/keys")))
        return true;
    }
  }
  return false;
}

/// In other lessons, the outline of a gate that checks nothing would only raise a question.
bool is_about_tokens(const course::Lesson& lesson) {
  const auto is_token = [](const std::string& pointer) {
    return pointer.contains("/token") || pointer.ends_with("/rule");
  };
  return std::any_of(lesson.beats.begin(), lesson.beats.end(), [&](const course::Beat& step) {
    return step.direction && std::any_of(step.direction->show.begin(), step.direction->show.end(), is_token);
  });
}

/// True from a lesson's start to its first step with two nodes, which is the first that can have a ring and an arc.
bool introduces_parts(const course::Lesson& lesson, const script::Direction& direction) {
  for (const course::Beat& step : lesson.route.segments.front().steps) {
    if (!step.direction) continue;
    if (*step.direction == direction) return true;
    const std::vector<std::string> pointers = pointers_of(*step.direction);
    const auto is_node = [](const std::string& pointer) { return pointer.ends_with("/node"); };
    if (std::count_if(pointers.begin(), pointers.end(), is_node) > 1 ||
        std::count(pointers.begin(), pointers.end(), "/znodes") > 0)
      break;
  }
  return false;
}

int64_t count_in(const trace::Trace& run, const std::string& pointer) {
  const scenario::Value value = trace::value_at(run.last(), run.lock_path(), pointer);
  return std::holds_alternative<int64_t>(value) ? std::get<int64_t>(value) : 0;
}

/// What has been found at this position of the first slider. The run decides whether it is harmful.
std::optional<views::Finding> slider_finding(const script::Experiment& experiment, size_t position,
                                             i18n::Language language) {
  const script::Vary& vary = experiment.vary();
  const std::optional<size_t> outcome = experiment.found(0, position);
  if (!undeclared_harms(vary, outcome, experiment.harms_found(0, position)).empty())
    return views::Finding{i18n::tr(language, "picture.slider.harmful"), true};
  if (!outcome) return std::nullopt;
  return views::Finding{vary.outcomes[*outcome].label.in(language), vary.outcomes[*outcome].harms};
}

}  // namespace

void assign_places(views::VisibleItems& shown, const views::VisibleItems& whole, const scenario::Scenario& played) {
  for (const scenario::ClientSpec& client : played.clients) {
    if (whole.has_client(client.id) || whole.has("/clients/" + client.id + "/node")) shown.cast.push_back(client.id);
  }
  shown.has_lock_grid = scenario::has_own_locks(played);
  shown.has_gateway = played.resource.has_gateway && played.resource.rule != scenario::RegisterRule::kNone;
  shown.has_writes = whole.has_any("/ledger") || whole.has_any("/links/", ">" + played.resource.id);
}

bool is_directed(const course::Lesson& lesson) {
  const std::vector<course::Segment>& segments = lesson.route.segments;
  const int listings = lesson.review ? 1 : 0;
  return std::ssize(segments) > listings &&
         std::all_of(segments.begin() + listings, segments.end(), [](const course::Segment& segment) {
           return std::all_of(segment.steps.begin(), segment.steps.end(),
                              [](const auto& step) { return step.direction.has_value(); });
         });
}

const script::Turn* turn_of(const course::Beat& step) {
  return step.direction && step.direction->turn ? &*step.direction->turn : nullptr;
}

views::VisibleItems shown_of(const course::Lesson& lesson, size_t segment, const script::Direction& direction,
                             i18n::Language language) {
  return shown_in(course::scenario_of(lesson, lesson.route.segments[segment].variant), lesson, segment, direction,
                  language);
}

views::VisibleItems shown_in(const scenario::Scenario& played, const course::Lesson& lesson, size_t segment,
                             const script::Direction& direction, i18n::Language language) {
  views::VisibleItems shown = things_of(direction, language);
  shown.resource_label = lesson.scenario.resource.label.in(language);
  shown.terms = terms_of(direction, lesson.route.segments[segment], language);
  views::VisibleItems whole = {.pointers = shown.pointers};
  const script::Direction* before = nullptr;
  bool has_shown_damage = false;
  for (const course::Beat& step : lesson.route.segments[segment].steps) {
    if (!step.direction) continue;
    const bool is_this_step = *step.direction == direction;
    if (is_this_step) shown.follows_damage = has_shown_damage;
    has_shown_damage = has_shown_damage || !step.direction->damage.in(language).empty();
    if (is_this_step && step.predict) {
      shown.asks = true;
      shown.withheld = direction.gives_away;
      if (!step.predict->at.empty()) shown.withheld.push_back(step.predict->at);
    }
    if (is_this_step && before != nullptr) keep_repeated_notes(direction, *before, shown);
    before = &*step.direction;
    // A slider that only counts has bars instead of a stage.
    if (before->turn && !before->turn->vary.count.empty()) continue;
    for (const std::string& pointer : pointers_of(*step.direction)) whole.pointers.push_back(pointer);
  }
  if (!lists_czxids(direction)) shown.withheld.emplace_back(script::kCzxidsPointer);
  if (played.resource.rule == scenario::RegisterRule::kNone && !is_about_tokens(lesson))
    shown.withheld.push_back("/resources/" + played.resource.id + "/rule");
  shown.labels_parts = segment == 0 && introduces_parts(lesson, direction);
  assign_places(shown, whole, played);
  // An option's own faults do not count, or the stage would move when it is played.
  const scenario::Scenario& scripted = course::scenario_of(lesson, lesson.route.segments[segment].variant);
  shown.has_history = is_about_timing(scripted, whole) && !shown.has_lock_grid;
  // These fill the picture by themselves.
  shown.has_sliders = direction.turn && direction.turn->kind == script::TurnKind::kVary;
  if (shown.has_sliders || shown.view == views::Kind::kTree || shown.view == views::Kind::kTimeline ||
      shown.view == views::Kind::kTable) {
    shown.has_history = false;
    return shown;
  }
  // An option with other clients has other code too.
  if (shown.code.empty() && shown.table.empty() && !shown.has_history && played.clients == scripted.clients)
    keep_listing(lesson.route.segments[segment], direction, language, shown);
  return shown;
}

views::VisibleItems shown_of(const course::Lesson& lesson, const course::ComparedRun& side, i18n::Language language) {
  views::VisibleItems shown = things_of(direction_of(lesson, side), language);
  shown.terms = terms_of(direction_of(lesson, side), lesson.route.segments[side.segment], language);
  if (!is_about_tokens(lesson)) shown.withheld.push_back("/resources/" + lesson.scenario.resource.id + "/rule");
  views::VisibleItems both;
  for (const course::ComparedRun& one : lesson.route.compare) {
    for (const std::string& pointer : pointers_of(direction_of(lesson, one))) both.pointers.push_back(pointer);
  }
  assign_places(shown, both, course::scenario_of(lesson, lesson.route.segments[side.segment].variant));
  return shown;
}

std::vector<views::Control> controls_of(const script::Turn& turn, std::optional<size_t> chosen,
                                        i18n::Language language) {
  std::vector<views::Control> controls;
  for (const script::Choice& choice : turn.choices) {
    const bool emphasized = turn.kind == script::TurnKind::kAct || !chosen || chosen == controls.size();
    if (!choice.on.empty()) controls.push_back({choice.on, choice.label.in(language), emphasized});
  }
  return controls;
}

const script::Direction& direction_of(const course::Lesson& lesson, const course::ComparedRun& side) {
  static const script::Direction kNone;
  const auto& direction = side.direction ? side.direction : lesson.route.segments[side.segment].steps.back().direction;
  return direction ? *direction : kNone;
}

std::string slider_words(const script::Slider& slider, size_t position, i18n::Language language) {
  if (!slider.cases.empty()) return slider.cases[position].title.in(language);
  const int64_t value = slider.value_at(position);
  return slider.path.ends_with("_ms") ? views::seconds_text(value * kMillisecond, language) : std::to_string(value);
}

int64_t count_max(const script::Experiment& experiment) {
  int64_t most = 1;
  if (experiment.vary().count.empty()) return most;
  std::vector<size_t> ends;
  for (const script::Slider& slider : experiment.vary().sliders) ends.push_back(slider.positions() - 1);
  for (const std::vector<size_t>& positions : {std::vector<size_t>(ends.size()), ends}) {
    for (const trace::Trace& run : experiment.trial_at(positions).runs)
      most = std::max(most, count_in(run, experiment.vary().count));
  }
  return most;
}

views::Picture experiment_picture(const script::Experiment& experiment, int64_t count_max,
                                  const views::VisibleItems& shown, const views::Look& look, Sliders sliders) {
  const script::Vary& vary = experiment.vary();
  const script::Trial& trial = experiment.current();
  views::SliderView view;
  for (size_t index = 0; index < vary.sliders.size(); ++index) {
    const script::Slider& slider = vary.sliders[index];
    const size_t position = experiment.positions()[index];
    view.sliders.push_back(
        {slider.label.in(look.language), slider_words(slider, position, look.language), position, {}});
    for (const auto& one : slider.cases) view.sliders.back().cases.push_back(one.title.in(look.language));
    view.sliders.back().is_fixed = sliders == Sliders::kFixed;
    view.sliders.back().findings.resize(slider.positions());
    for (size_t at = 0; at < slider.positions() && index == 0; ++at)
      view.sliders.back().findings[at] = slider_finding(experiment, at, look.language);
  }
  if (trial.runs.empty()) {
    const trace::Trace none;
    view.caption = scenario::describe(trial.problems.front());
    return views::compose_sliders({none, trace::kNoEvent, none.last()}, {}, look, view);
  }
  const trace::Trace& run = trial.runs.front();
  for (size_t index = 0; index < trial.runs.size() && !vary.count.empty(); ++index) {
    view.bars.push_back({vary.runs[index].title.in(look.language), count_in(trial.runs[index], vary.count)});
    view.count_max = std::max({view.count_max, count_max, view.bars.back().count});
  }
  view.end_us = run.header().scenario.time_max_us;
  if (trial.outcome)
    view.caption = course::with_values(vary.outcomes[*trial.outcome].text, run, run.size() - 1).in(look.language);
  const std::vector<trace::Harm> undeclared = undeclared_harms(vary, trial.outcome, trial.harms);
  if (!undeclared.empty()) view.caption = harm_sentence(run, undeclared.front(), look.language);
  const int64_t position = trial.shown_at.value_or(run.size() - 1);
  trace::Snapshot end = trial.shown_at ? run.snapshot(position) : run.last();
  if (shown.view == views::Kind::kTimeline && !trial.shown_at) end.time_us = view.end_us;
  views::VisibleItems varied = shown;  // A slider may change who takes part.
  varied.cast.clear();
  varied.has_history = false;
  varied.has_sliders = true;
  varied.harms = !undeclared.empty() || (trial.outcome && vary.outcomes[*trial.outcome].harms);
  assign_places(varied, shown, run.header().scenario);
  return views::compose_sliders({run, position, end}, varied, look, view);
}

}  // namespace lockstep::storyboard
