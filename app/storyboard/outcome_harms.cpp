#include "storyboard/outcome_harms.h"

#include <algorithm>
#include <set>

#include "storyboard/harm_words.h"

namespace lockstep::storyboard {
namespace {

std::vector<trace::Harm> unaccepted_harms(const std::vector<trace::Harm>& harms,
                                          const std::vector<std::string>& accepts) {
  std::vector<trace::Harm> found;
  std::set<trace::HarmKind> seen;
  for (const trace::Harm& harm : harms) {
    if (!seen.insert(harm.kind).second) continue;
    if (std::find(accepts.begin(), accepts.end(), name_of(harm.kind)) == accepts.end()) found.push_back(harm);
  }
  std::stable_partition(found.begin(), found.end(), [](const trace::Harm& harm) {
    return trace::invariant_of(harm.kind) == trace::Invariant::kData;
  });
  return found;
}

}  // namespace

std::vector<trace::Harm> undeclared_harms(const script::Branch& branch) {
  if (!branch.outcome) return unaccepted_harms(branch.harms, {});
  if (branch.outcome->harms) return {};
  return unaccepted_harms(branch.harms, branch.outcome->accepts);
}

std::vector<trace::Harm> undeclared_harms(const script::Vary& vary, std::optional<size_t> outcome,
                                          const std::vector<trace::Harm>& harms) {
  if (!outcome) return unaccepted_harms(harms, {});
  if (vary.outcomes[*outcome].harms) return {};
  return unaccepted_harms(harms, vary.outcomes[*outcome].accepts);
}

std::string harm_sentence(const trace::Trace& run, const trace::Harm& harm, i18n::Language language) {
  return harm_caption(run, harm, language) + i18n::tr(language, "common.period");
}

}  // namespace lockstep::storyboard
