#include "storyboard/lights.h"

#include <algorithm>

#include <algorithm>

#include "i18n/messages.h"
#include "trace/summary/harm_words.h"
#include "trace/summary/verdict_text.h"

namespace lockstep::storyboard {
namespace {

using trace::Invariant;
using trace::Standing;

/// What a green or grey light says.
i18n::Key plain_words(const RunLog& log, Invariant invariant, Standing standing, int64_t position) {
  const bool holds = standing == Standing::kHolds;
  switch (invariant) {
    case Invariant::kExclusion: return holds ? "light.no_conflict" : "light.no_lock";
    case Invariant::kData:
      if (holds) return "light.data";
      return trace::follows_znode(log.run()) ? "light.no_znode_data" : "light.no_data";
    case Invariant::kProgress:
      if (!holds) return "light.no_progress";
      return log.judge().has_victim(position) ? "light.others_progress" : "light.progress";
  }
  return "";
}

/// A green light says if it was red before, or it would contradict the timeline beside it.
Light plain_light(const RunLog& log, Invariant invariant, int64_t position, i18n::Language language) {
  const Standing standing = log.judge().standing(invariant, position);
  Light light = {i18n::tr(language, plain_words(log, invariant, standing, position)), standing};
  const auto earlier = std::find_if(log.harms().rbegin(), log.harms().rend(), [&](const trace::Harm& harm) {
    return harm.event <= position && trace::invariant_of(harm.kind) == invariant;
  });
  if (standing != Standing::kHolds || earlier == log.harms().rend()) return light;
  const trace::HarmText text = trace::text_of(log.run(), *earlier, language);
  if (invariant == Invariant::kExclusion) light.text = i18n::tr(language, "light.conflict_over");
  light.why = i18n::tr(language, "light.earlier", clock_text(log.run(), log.run().time_at(earlier->event), language),
                       text.caption);
  light.lesson = text.lesson;
  light.earlier_event = earlier->event;
  return light;
}

Light light_at(const RunLog& log, Invariant invariant, int64_t position, i18n::Language language) {
  const Standing standing = log.judge().standing(invariant, position);
  const trace::Harm* finding = log.judge().finding(invariant, position);
  if (finding == nullptr) return plain_light(log, invariant, position, language);
  const trace::HarmText text = trace::text_of(log.run(), *finding, language);
  return {text.headline, standing, finding->event, i18n::tr(language, "light.why", text.caption, text.why),
          text.lesson};
}

}  // namespace

const char* Light::sign() const {
  constexpr const char* kSigns[] = {"✓", "!", "✗", "-"};
  return kSigns[static_cast<size_t>(standing)];
}

scene::Role Light::role() const {
  using scene::Role;
  constexpr Role kRoles[] = {Role::kOk, Role::kWarn, Role::kDanger, Role::kTextDim};
  return kRoles[static_cast<size_t>(standing)];
}

std::vector<Light> lights_at(const RunLog& log, int64_t position, i18n::Language language) {
  std::vector<Light> lights;
  for (const Invariant invariant : {Invariant::kExclusion, Invariant::kData, Invariant::kProgress})
    lights.push_back(light_at(log, invariant, position, language));
  return lights;
}

}  // namespace lockstep::storyboard
