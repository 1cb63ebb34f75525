#include "scenario/scenario.h"

#include <algorithm>
#include <cmath>

#include "base/utf8.h"
#include "recipes/fields.h"
#include "recipes/queue.h"
#include "recipes/traits.h"

namespace lockstep::scenario {

bool is_valid_id(std::string_view id) {
  constexpr std::string_view kAllowed = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_-";
  const auto fits = [&](char c) { return (c & 0x80) != 0 || kAllowed.find(c) != std::string_view::npos; };
  // Bytes that go on with a character of several are not counted.
  const size_t characters = count_characters(id);
  return characters >= 1 && characters <= 32 && std::all_of(id.begin(), id.end(), fits);
}

namespace {

/// Calls `visit` with each time among the options, which their names tell.
template <class Visit>
void each_time(recipes::RecipeOptions& options, Visit&& visit) {
  std::visit(
      [&]<class Options>(Options& chosen) {
        Options::each_field(chosen, [&]<class Field>(std::string_view name, Field& field) {
          if constexpr (std::is_same_v<Field, TimeUs>) {
            if (name.ends_with("_us")) visit(field);
          }
        });
      },
      options);
}

int32_t masters_of(const Scenario& scenario) {
  return static_cast<int32_t>(std::count_if(scenario.servers.begin(), scenario.servers.end(),
                                            [](const ServerSpec& server) { return server.replica_of.empty(); }));
}

}  // namespace

uint64_t guid_seed_of(const Scenario& scenario, const ClientSpec& client, uint32_t incarnation) {
  return hash_combine(hash_combine(scenario.seed, hash_of(client.id)), incarnation);
}

recipes::Recipe recipe_of(const Scenario& scenario, const ClientSpec& client, uint32_t incarnation) {
  return recipes::make_recipe(client.options, {.path = client.lock_path.empty() ? scenario.lock_path : client.lock_path,
                                               .guid_seed = guid_seed_of(scenario, client, incarnation),
                                               .job = client.job,
                                               .client = client.id,
                                               .permits = recipes::permits_in(scenario.lock_data),
                                               .masters = masters_of(scenario)});
}

bool may_repeat_writes(const Scenario& scenario) {
  return std::any_of(scenario.clients.begin(), scenario.clients.end(),
                     [](const ClientSpec& client) { return client.job.resend_us > 0; });
}

bool may_lose_changes(const Scenario& scenario) {
  return std::any_of(scenario.clients.begin(), scenario.clients.end(),
                     [](const ClientSpec& client) { return client.job.sum == recipes::Sum::kByClient; });
}

bool contends(const ClientSpec& client) { return recipes::traits_of(client.options).contends; }

bool has_lock(const Scenario& scenario) {
  return scenario.clients.empty() || std::any_of(scenario.clients.begin(), scenario.clients.end(), contends);
}

bool uses_redis(const Scenario& scenario) {
  return std::any_of(scenario.clients.begin(), scenario.clients.end(),
                     [](const ClientSpec& client) { return recipes::speaks_redis(client.options); });
}

Scenario at_tick(Scenario scenario, TimeUs tick_us) {
  const auto scale = [from = scenario.tick_us, tick_us](TimeUs& time, TimeUs unit) {
    if (time == 0) return;
    const auto scaled = static_cast<double>(time) * static_cast<double>(tick_us) / static_cast<double>(from);
    const TimeUs whole = std::llround(scaled / static_cast<double>(unit));
    time = unit * (whole != 0 ? whole : time < 0 ? -1 : 1);
  };
  for (ClientSpec& client : scenario.clients) {
    for (TimeUs* time : {&client.session_timeout_us, &client.reply_timeout_us, &client.start_us, &client.job.work_us,
                         &client.job.resend_us})
      scale(*time, kMillisecond);
    each_time(client.options, [&](TimeUs& time) { scale(time, kMillisecond); });
  }
  for (Step& step : scenario.steps) {
    scale(step.after_us, kMillisecond);
    for (Intervention& action : step.actions) {
      if (action.action != Action::kJump) continue;
      TimeUs by_us = std::stoll(action.argument) * kMillisecond;
      scale(by_us, kMillisecond);
      action.argument = std::to_string(by_us / kMillisecond);
    }
  }
  for (Latency* latency : {&scenario.link, &scenario.server_link, &scenario.resource_link, &scenario.step}) {
    scale(latency->min_us, 1);
    scale(latency->max_us, 1);
  }
  scale(scenario.time_max_us, kMillisecond);
  scenario.tick_us = tick_us;
  return scenario;
}

size_t first_server(const Scenario& scenario, const std::vector<std::string>& servers, size_t client) {
  const auto named = std::find(servers.begin(), servers.end(), scenario.clients[client].server);
  if (named != servers.end()) return static_cast<size_t>(named - servers.begin());
  return static_cast<size_t>(hash_combine(scenario.seed, client) % servers.size());
}

}  // namespace lockstep::scenario
