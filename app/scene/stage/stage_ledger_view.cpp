// The resource's value in words, and the damage that a write has done to it.
#include <algorithm>

#include "i18n/messages.h"
#include "recipes/traits.h"
#include "scene/stage/stage_model.h"
#include "scene/stage/stage_requests.h"
#include "trace/damage.h"

namespace lockstep::scene {
namespace {

std::string value_label(const StageInput& input) {
  const std::string& label = input.scenario.resource.label.in(input.language);
  return label.empty() ? input.scenario.resource.id : label;
}

/// Whether the tokens prove that `row` is at least as recent as `before`. Only czxids and versions always increase.
bool follows_in_order(const Census& census, const trace::LedgerRow& row, const trace::LedgerRow& before) {
  const Member* writer = member_named(census, row.client);
  if (writer == nullptr || writer->spec == nullptr || before.token < 0) return false;
  const recipes::Traits traits = recipes::traits_of(writer->spec->options);
  return traits.token == recipes::TokenSource::kCzxid && !traits.lease && before.token <= row.token;
}

/// What a harmful write has destroyed, given the accepted write before it (which may be null). Empty: nothing.
std::string damage_of(const StageInput& input, const Census& census, const trace::LedgerRow& row,
                      const trace::LedgerRow* before, bool loses_update) {
  if (row.adds)
    return row.repeated ? i18n::tr(input.language, "scene.damage_twice", change_text(input, row.value)) : "";
  if (before == nullptr || before->client == row.client) return {};
  const bool in_order = !row.repeated && follows_in_order(census, row, *before);
  if (!loses_update && (in_order || (!before->adds && before->value == row.value))) return {};
  return i18n::tr(input.language, "scene.damage_overwrote", row.client, before->client,
                  before->adds ? change_text(input, before->value) : std::to_string(before->value));
}

std::string damage_by_last_write(const StageInput& input, const Census& census) {
  const auto& ledger = input.snapshot.ledger;
  const auto is_accepted = [](const auto& entry) { return entry.second.accepted; };
  const auto last = std::find_if(ledger.rbegin(), ledger.rend(), is_accepted);
  if (last == ledger.rend() || input.history == nullptr) return {};
  const trace::LedgerRow& row = last->second;
  // To keep frames cheap, a large run is judged only for a stale or repeated write.
  if (input.snapshot.clients.size() > kSearchedClientsMax && !row.stale && !row.repeated) return {};
  const std::optional<trace::Harm> harm = trace::damage_by(*input.history, row);
  if (!harm) return {};
  const auto before = std::find_if(std::next(last), ledger.rend(), is_accepted);
  return damage_of(input, census, row, before == ledger.rend() ? nullptr : &before->second,
                   harm->kind == trace::HarmKind::kLostUpdate);
}

}  // namespace

std::string value_text(const StageInput& input, int64_t value) {
  return i18n::tr(input.language, "scene.value", value_label(input), std::to_string(value));
}

std::string change_text(const StageInput& input, int64_t change) {
  const std::string number = std::to_string(change);
  const std::string sum = change < 0 ? "\u2212 " + number.substr(1) : "+ " + number;
  return i18n::tr(input.language, "scene.change", value_label(input), sum);
}

std::string latest_damage(const StageInput& input, const Census& census) {
  if (!input.snapshot.tasks.empty() || input.snapshot.resources.empty()) return {};
  const ZnodeWriteLog log = znode_write_log(input, census);
  const bool has_reached_resource = log.data == std::to_string(input.snapshot.resources.begin()->second.value);
  return !log.damage.empty() && has_reached_resource ? log.damage : damage_by_last_write(input, census);
}

}  // namespace lockstep::scene
