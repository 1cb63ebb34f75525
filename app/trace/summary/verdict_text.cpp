#include "trace/summary/verdict_text.h"

#include <algorithm>
#include <set>

#include "i18n/messages.h"
#include "recipes/traits.h"
#include "trace/formats/text.h"
#include "trace/summary/harm_words.h"

namespace lockstep::trace {
namespace {

/// How a summary names an invariant, and why it may be unchecked.
struct InvariantWords {
  Invariant invariant;
  i18n::Key name;
  i18n::Key unchecked;
};

constexpr InvariantWords kInvariantWords[] = {
    {Invariant::kExclusion, "summary.exclusion", "summary.why_no_lock"},
    {Invariant::kData, "summary.data", "summary.why_no_data"},
    {Invariant::kProgress, "summary.progress", "summary.why_no_progress"},
};

std::string finding_line(const Trace& run, const std::string& name, const Harm& harm, bool is_risk, Language language) {
  const HarmText text = text_of(run, harm, language);
  const std::string from = time_text(run.time_at(harm.event));
  if (is_risk) return i18n::tr(language, "summary.at_risk", name, from, text.caption, text.why);
  if (harm.ends_at >= run.size() || harm.ends_at == harm.event + 1)
    return i18n::tr(language, "summary.violated", name, from, text.caption, text.why);
  return i18n::tr(language, "summary.was_violated", name, from, text.caption, text.why,
                  time_text(run.time_at(harm.ends_at)));
}

}  // namespace

bool follows_znode(const Trace& run) {
  const std::vector<scenario::ClientSpec>& clients = run.header().scenario.clients;
  return std::any_of(clients.begin(), clients.end(),
                     [](const scenario::ClientSpec& client) { return recipes::traits_of(client.options).follows; });
}

std::vector<std::string> verdict_lines(const Trace& run, const Judge& judged, Language language) {
  const int64_t end = run.size() - 1;
  const std::vector<Harm> episodes = episodes_of(judged.harms());
  std::vector<std::string> lines;
  for (const InvariantWords& words : kInvariantWords) {
    const std::string name = i18n::tr(language, words.name);
    std::set<HarmKind> listed;
    for (const Harm& harm : episodes) {
      if (invariant_of(harm.kind) != words.invariant) continue;
      const bool comes_back = words.invariant != Invariant::kData && harm.lasts_at(end);
      if (listed.insert(harm.kind).second || comes_back)
        lines.push_back(finding_line(run, name, harm, false, language));
    }
    const Standing standing = judged.standing(words.invariant, end);
    if (standing == Standing::kAtRisk)
      lines.push_back(finding_line(run, name, *judged.finding(words.invariant, end), true, language));
    if (!listed.empty()) continue;
    if (standing == Standing::kHolds) lines.push_back(i18n::tr(language, "summary.holds", name));
    if (standing != Standing::kUnchecked) continue;
    const bool is_znode = words.invariant == Invariant::kData && follows_znode(run);
    const std::string why = i18n::tr(language, is_znode ? "summary.why_no_znode_data" : words.unchecked);
    lines.push_back(i18n::tr(language, "summary.unchecked", name, why));
  }
  return lines;
}

}  // namespace lockstep::trace
