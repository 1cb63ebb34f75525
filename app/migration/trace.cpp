#include "migration/trace.h"

#include <nlohmann/json.hpp>
#include <variant>

namespace lockstep::migration {
namespace {

/// Null unless `object` is an object that has the member.
const nlohmann::json& trace_member(const nlohmann::json& object, const std::string& name) {
  static const nlohmann::json kMissing;
  const auto found = object.find(name);
  return found == object.end() ? kMissing : *found;
}

recipes::Belief belief_with_name(const std::string& name) {
  for (uint8_t number = 0; number <= static_cast<uint8_t>(recipes::Belief::kUntold); ++number) {
    const auto belief = static_cast<recipes::Belief>(number);
    if (recipes::name_of(belief) == name) return belief;
  }
  return recipes::Belief::kIdle;
}

bool lacks_call_sites(const nlohmann::json& header) {
  const nlohmann::json& version = trace_member(header, "version");
  if (!version.is_string()) return false;
  const auto& release = version.get_ref<const std::string&>();
  return release.starts_with("0.1.") || release.starts_with("0.2.");
}

}  // namespace

void convert_trace_scenario(const nlohmann::json& written, scenario::Scenario& scenario) {
  const std::string text = written.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  if (text.contains("report_timeout")) return;
  const auto report_after_cleanup = [](auto& options) {
    if constexpr (requires { options.report_timeout; }) {
      if (options.acquire_timeout_us > 0) options.report_timeout = recipes::ReportTimeout::kAfterCleanup;
    }
  };
  for (scenario::ClientSpec& client : scenario.clients) std::visit(report_after_cleanup, client.options);
}

TraceEvents::TraceEvents(const nlohmann::json& header, const scenario::Scenario& scenario) {
  if (!lacks_call_sites(header)) return;
  const nlohmann::json& rows = trace_member(trace_member(header, "initial"), "clients");
  for (const scenario::ClientSpec& client : scenario.clients) {
    const auto* mutex = std::get_if<recipes::ReentrantMutexOptions>(&client.options);
    if (mutex == nullptr) continue;
    Caller& caller = callers_[client.id];
    caller.options = *mutex;
    caller.apply(trace_member(rows, client.id));
  }
}

void TraceEvents::convert(nlohmann::json& line) {
  for (auto& [client, caller] : callers_) {
    if (!trace_member(trace_member(trace_member(line, "delta"), "clients"), client).is_object()) continue;
    if (trace_member(line, "kind") == "line" && trace_member(line, "lane") == client) {
      const nlohmann::json& what = trace_member(trace_member(line, "data"), "what");
      if (what == "reenter") ++caller.reentries;
      if (what == "leave") --caller.reentries;
    }
    nlohmann::json& row = line["delta"]["clients"][client];
    caller.apply(row);
    caller.complete(row);
  }
}

/// A row has only the members that have changed.
void TraceEvents::Caller::apply(const nlohmann::json& row) {
  if (const nlohmann::json& belief = trace_member(row, "belief"); belief.is_string())
    state.belief = belief_with_name(belief.get<std::string>());
  if (const nlohmann::json& token = trace_member(row, "token"); token.is_number()) state.has_token = token >= 0;
  if (const nlohmann::json& works = trace_member(row, "works"); works.is_boolean()) state.works = works.get<bool>();
  if (const nlohmann::json& line = trace_member(row, "line"); line.is_number()) state.has_ended = line == 0;
}

void TraceEvents::Caller::complete(nlohmann::json& row) {
  const bool holds = state.belief == recipes::Belief::kHolding || state.belief == recipes::Belief::kSuspended;
  const bool has_failed = state.belief == recipes::Belief::kFailed;
  if (!holds) reentries = 0;
  state.release_threw = has_failed && worked_without_lock;
  const recipes::CallSite site = recipes::call_site_of(options, state);
  if (!has_failed) worked_without_lock = site == recipes::CallSite::kAcquireFailed;
  const bool counts = holds && state.has_token && !options.not_reentrant;
  row["hold_count"] = counts ? 1 + reentries : 0;
  row["call_site"] = std::string(recipes::name_of(site));
}

}  // namespace lockstep::migration
