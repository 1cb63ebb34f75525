#include "explore/numbers.h"

#include <algorithm>
#include <string_view>

#include "recipes/traits.h"
#include "scenario/locks.h"

namespace lockstep::explore {
namespace {

constexpr size_t kDigits = 10;

/// Who follows a node works by its version; all others take the czxid, unless they say otherwise.
Numbering::Tokens tokens_of(const recipes::RecipeOptions& options) {
  const recipes::Traits traits = recipes::traits_of(options);
  if (traits.token == recipes::TokenSource::kSequence) return Numbering::Tokens::kSequences;
  const bool plain = traits.follows || traits.token != recipes::TokenSource::kCzxid;
  return plain ? Numbering::Tokens::kPlain : Numbering::Tokens::kZxids;
}

/// Any function of the key is correct. This one keeps T1, T2 and T3 apart.
size_t task_group_of(const std::string& key) {
  return key.empty() ? 0 : static_cast<unsigned char>(key.back()) % kTaskGroups;
}

/// Finds user-supplied text that would be mistaken for the name of a sequential node.
struct SequenceLookalikes {
  bool found = false;

  template <class Integer>
  void number(Stands /*member*/, Integer&) {}
  void text(Stands /*member*/, std::string_view text) {
    for (size_t end = kDigits; end <= text.size(); ++end) found = found || number_behind(text.substr(0, end)) >= 0;
  }
};

bool needs_every_token(const scenario::Scenario& scenario) {
  const auto sends_several = [&](const scenario::ClientSpec& client) {
    return (client.job.claim_first || !client.job.writes.empty()) && scenario::locks_of(scenario, client).size() > 1;
  };
  return scenario::has_different_locks(scenario) &&
         std::any_of(scenario.clients.begin(), scenario.clients.end(), sends_several);
}

bool mentions_sequence(const scenario::Scenario& scenario) {
  SequenceLookalikes lookalikes;
  walk(scenario.lock_path, lookalikes);
  walk(scenario.lock_data, lookalikes);
  walk(scenario.resource.tasks, lookalikes);
  for (const scenario::ClientSpec& client : scenario.clients) {
    walk(client.id, lookalikes);
    walk(client.lock_path, lookalikes);
    walk(client.options, lookalikes);
  }
  return lookalikes.found;
}

}  // namespace

bool has_clock_tokens(const scenario::Scenario& scenario) {
  return std::any_of(scenario.clients.begin(), scenario.clients.end(), [](const scenario::ClientSpec& client) {
    return recipes::traits_of(client.options).token == recipes::TokenSource::kClock;
  });
}

bool tokens_have_order(const scenario::Scenario& scenario) {
  return std::none_of(scenario.clients.begin(), scenario.clients.end(), [](const scenario::ClientSpec& client) {
    const recipes::TokenSource token = recipes::traits_of(client.options).token;
    return token == recipes::TokenSource::kUuid || token == recipes::TokenSource::kClock;
  });
}

bool asks_for_changes(const scenario::Scenario& scenario) {
  return std::any_of(scenario.clients.begin(), scenario.clients.end(), [](const scenario::ClientSpec& client) {
    return !recipes::traits_of(client.options).watches_only_deletions;
  });
}

bool needs_guids(const recipes::RecipeOptions& options) { return recipes::traits_of(options).depends_on_guids; }

int64_t number_behind(std::string_view name) {
  if (name.size() <= kDigits || name[name.size() - kDigits - 1] != '-') return -1;
  int64_t number = 0;
  for (const char c : name.substr(name.size() - kDigits)) {
    if (c < '0' || c > '9') return -1;
    number = 10 * number + (c - '0');
  }
  return number;
}

void replace_number_behind(std::string& name, int32_t number) {
  name.replace(name.size() - kDigits, kDigits, zk::sequence_suffix(number));
}

Numbering numbering_of(const scenario::Scenario& scenario, bool forgets) {
  if (scenario::uses_redis(scenario)) {
    return {true, false, Numbering::Tokens::kPlain, scenario::may_repeat_writes(scenario)};
  }
  const auto ranks_tokens = [](const scenario::ClientSpec& client) {
    return recipes::traits_of(client.options).token != recipes::TokenSource::kUuid;
  };
  const auto first = std::find_if(scenario.clients.begin(), scenario.clients.end(), ranks_tokens);
  Numbering numbering{.zxids = true,
                      .sequences = scenario.sequence_start == 0 && !mentions_sequence(scenario),
                      .tokens = first == scenario.clients.end() ? Numbering::Tokens::kPlain : tokens_of(first->options),
                      .keeps_serials = scenario::may_repeat_writes(scenario),
                      .keeps_changes = !forgets || asks_for_changes(scenario),
                      .keeps_writer = !forgets || !tokens_have_order(scenario),
                      // With equal sets of locks, one token decides, so a multi-lock can forget the others.
                      .keeps_shown = !forgets || needs_every_token(scenario)};
  for (const scenario::ClientSpec& client : scenario.clients) {
    if (ranks_tokens(client) && tokens_of(client.options) != numbering.tokens) return as_they_are(scenario);
  }
  const auto is_semaphore = [](const scenario::ClientSpec& client) {
    return recipes::traits_of(client.options).counts_permits && !scenario::has_own_locks(client);
  };
  numbering.has_gate =
      forgets && numbering.sequences && std::all_of(scenario.clients.begin(), scenario.clients.end(), is_semaphore);
  return numbering;
}

Numbering as_they_are(const scenario::Scenario& scenario) {
  return {.zxids = false,
          .sequences = false,
          .tokens = Numbering::Tokens::kPlain,
          .keeps_serials = scenario::may_repeat_writes(scenario)};
}

uint64_t* mask_of(const Numbering& numbering, Stands stands, Numbers& numbers) {
  if (stands == Stands::kToken && numbering.tokens != Numbering::Tokens::kPlain) {
    stands = numbering.tokens == Numbering::Tokens::kZxids ? Stands::kZxid : Stands::kSequence;
  }
  if (stands == Stands::kChange || stands == Stands::kLastZxid) stands = Stands::kZxid;
  if (stands == Stands::kNextSequence) stands = Stands::kSequence;
  if (stands == Stands::kClaim) return &numbers.claims;
  if (stands == Stands::kZxid && numbering.zxids) return &numbers.zxids;
  if (stands == Stands::kSequence && numbering.sequences) return &numbers.sequences;
  return nullptr;
}

void Mentioned::add(Stands stands, int64_t number) {
  uint64_t* mask = mask_of(numbering_, stands, numbers_);
  if (mask == nullptr || is_hashed_token(stands, number)) return;
  const bool is_next = stands == Stands::kNextSequence;
  if (numbering_.has_gate && mask == &numbers_.sequences && number >= kGateBase) {
    (is_next ? numbers_.next_gate_sequences : numbers_.gate_sequences) |= bit_of(number - kGateBase);
    return;
  }
  if (stands == Stands::kClaim) mask = &numbers_.claims_of(task_group_);
  if (stands == Stands::kLastZxid) mask = &numbers_.last_zxids;
  if (is_next) mask = &numbers_.next_sequences;
  *mask |= bit_of(number);
}

void Mentioned::text(Stands member, const std::string& text) {
  if (member == Stands::kTaskKey) task_group_ = task_group_of(text);
  const int64_t number = numbering_.sequences ? number_behind(text) : -1;
  if (number >= 0) add(Stands::kSequence, number);
}

int64_t Ranking::rank_of(Stands stands, int64_t number) {
  const uint64_t* mask = mask_of(numbering_, stands, all_);
  if (mask == nullptr || is_hashed_token(stands, number)) return number;
  if (numbering_.has_gate && mask == &all_.sequences && number >= kGateBase)
    return kGateBase + std::popcount(all_.gate_sequences & (bit_of(number - kGateBase) - 1));
  if (stands == Stands::kClaim) mask = &all_.claims_of(task_group_);
  const uint64_t bit = bit_of(number);
  const int32_t below = std::popcount(*mask & (bit - 1));
  const bool is_between = stands == Stands::kLastZxid && (*mask & bit) == 0;  // The highest below it is as good.
  return is_between ? below - 1 : below;
}

void Ranking::text(Stands member, std::string& text) {
  if (member == Stands::kTaskKey) task_group_ = task_group_of(text);
  const int64_t number = numbering_.sequences ? number_behind(text) : -1;
  if (number >= 0) replace_number_behind(text, static_cast<int32_t>(rank_of(Stands::kSequence, number)));
}

}  // namespace lockstep::explore
