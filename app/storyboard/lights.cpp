#include "storyboard/lights.h"

#include <algorithm>

#include "i18n/messages.h"
#include "storyboard/harm_words.h"

namespace lockstep::storyboard {

std::vector<Light> lights_at(const RunLog& log, int64_t position, i18n::Language language) {
  const scenario::Scenario& played = log.run().header().scenario;
  const auto writes = [](const scenario::ClientSpec& client) { return !client.job.writes.empty(); };
  const bool has_data =
      !played.resource.tasks.empty() || std::any_of(played.clients.begin(), played.clients.end(), writes);
  std::vector<Light> lights = {
      {i18n::tr(language, "light.no_conflict")},
      {.text = i18n::tr(language, has_data ? "light.data" : "light.no_data"), .is_checked = has_data},
      {i18n::tr(language, "light.progress")}};
  const std::span<const Mark> marks = log.marks(position);
  for (auto mark = marks.rbegin(); mark != marks.rend(); ++mark) {
    if (mark->kind != MarkKind::kHarm || !log.harms()[mark->harm].lasts_at(position)) continue;
    Light& light = lights[static_cast<size_t>(trace::invariant_of(log.harms()[mark->harm].kind))];
    if (light.is_red()) continue;
    const Consequence harm = explain(log.run(), log.harms()[mark->harm], language);
    light = {harm.headline, mark->event, harm.text, harm.lesson};
  }
  return lights;
}

}  // namespace lockstep::storyboard
