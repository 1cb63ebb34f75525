#include "course/lecture/plays.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <numeric>
#include <optional>

#include "base/nearest.h"
#include "course/script/slider_setting.h"
#include "i18n/messages.h"
#include "trace/conditions.h"

namespace lockstep::lecture {
namespace {

std::optional<size_t> option_to_play(const nlohmann::json& play, const script::Turn& turn, const scenario::Place& place,
                                     std::vector<scenario::Problem>& warnings) {
  std::vector<std::string> playable;
  for (size_t option = 0; option < turn.choices.size(); ++option) {
    if (!turn.choices[option].has_outcome()) continue;
    if (play == turn.choices[option].id) return option;
    playable.push_back(turn.choices[option].id);
  }
  warnings.push_back(
      place.problem(i18n::diagnostic("lecture.warning.option", play.dump(), scenario::one_of(playable))));
  return std::nullopt;
}

std::optional<std::vector<size_t>> positions_to_play(const nlohmann::json& play, const script::Vary& vary,
                                                     const scenario::Place& place,
                                                     std::vector<scenario::Problem>& warnings) {
  if (!play.is_object()) {
    warnings.push_back(place.problem(i18n::diagnostic("lecture.warning.setting", vary.sliders.front().id)));
    return std::nullopt;
  }
  const script::SliderSetting wanted = script::setting_from_json(play);
  std::vector<size_t> positions = script::nearest_positions(vary, wanted);
  const script::SliderSetting played = script::setting_at(vary, positions);
  for (const auto& [slider, value] : wanted) {
    if (!played.contains(slider)) {
      const std::string known = scenario::one_of(scenario::ids_of(vary.sliders));
      warnings.push_back(place.at(slider).problem(i18n::diagnostic("lecture.warning.slider", slider, known)));
    } else if (played.at(slider) != value) {
      warnings.push_back(place.at(slider).problem(
          i18n::diagnostic("lecture.warning.value", trace::to_text(value), trace::to_text(played.at(slider)))));
    }
  }
  return positions;
}

template <class Play>
void add_play(std::vector<Play>& plays, const Play& play, const scenario::Place& place,
              std::vector<scenario::Problem>& warnings) {
  if (std::find(plays.begin(), plays.end(), play) == plays.end()) return plays.push_back(play);
  warnings.push_back(place.problem(i18n::diagnostic("lecture.warning.repeated")));
}

}  // namespace

std::vector<size_t> presented_options(const script::Turn& turn, const std::vector<size_t>& planned) {
  if (!planned.empty() || turn.kind != script::TurnKind::kAct || turn.own_option()) return planned;
  std::vector<size_t> options(turn.choices.size());
  std::iota(options.begin(), options.end(), size_t{0});
  return options;
}

Plays plays_from_json(const nlohmann::json& list, const course::Beat* step, const scenario::Place& place,
                      std::vector<scenario::Problem>& warnings) {
  const script::Turn* turn =
      step != nullptr && step->direction && step->direction->turn ? &*step->direction->turn : nullptr;
  const auto has_outcome = [](const script::Choice& choice) { return choice.has_outcome(); };
  const bool has_sliders = turn != nullptr && turn->kind == script::TurnKind::kVary;
  if (turn == nullptr || (!has_sliders && std::none_of(turn->choices.begin(), turn->choices.end(), has_outcome))) {
    warnings.push_back(place.problem(i18n::diagnostic("lecture.error.play_nothing")));
    return {};
  }
  Plays plays;
  for (size_t index = 0; index < list.size(); ++index) {
    const scenario::Place at = place.at(index);
    if (has_sliders) {
      if (const auto positions = positions_to_play(list[index], turn->vary, at, warnings))
        add_play(plays.positions, *positions, at, warnings);
    } else if (const auto option = option_to_play(list[index], *turn, at, warnings)) {
      add_play(plays.options, *option, at, warnings);
    }
  }
  return plays;
}

}  // namespace lockstep::lecture
