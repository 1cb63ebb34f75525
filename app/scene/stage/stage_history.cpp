#include "scene/stage/stage_history.h"

#include <algorithm>

#include "recipes/curator_plan.h"
#include "recipes/traits.h"
#include "scene/stage/stage_views.h"
#include "scene/timeline/spans.h"

namespace lockstep::scene {
namespace {

/// Walks backwards through one client's events. The search is bounded, and skipped in large runs, to keep frames cheap.
class PastEvents {
 public:
  PastEvents(const StageInput& input, std::string_view client) : history_(input.history), client_(client) {
    constexpr int64_t kEventsMax = 20000;
    if (history_ == nullptr || input.snapshot.clients.size() > kUnfoldedClientsMax) return;
    const int64_t position = input.event != nullptr ? input.event->index : history_->index_at(input.snapshot.time_us);
    end_ = std::min(position + 1, history_->size());
    begin_ = std::max<int64_t>(end_ - kEventsMax, 0);
  }

  void stop_at(TimeUs time_us) {
    if (end_ > begin_) begin_ = std::max(begin_, history_->index_at(time_us) + 1);
  }

  std::optional<trace::Event> previous(std::initializer_list<trace::EventKind> kinds) {
    while (end_ > begin_) {
      --end_;
      const bool wanted = std::find(kinds.begin(), kinds.end(), history_->kind_at(end_)) != kinds.end();
      if (wanted && history_->lane_at(end_) == client_) return history_->event(end_);
    }
    return std::nullopt;
  }

 private:
  const trace::Trace* history_;
  std::string_view client_;
  int64_t begin_ = 0;
  int64_t end_ = 0;
};

/// "NoNode", or "Ok" followed by what a console printed. Empty if the client has not had a reply since it started.
std::string previous_result(PastEvents& events) {
  constexpr std::string_view kPrefix = "reply ";
  while (const auto event = events.previous({trace::EventKind::kInput, trace::EventKind::kStarted})) {
    if (event->kind == trace::EventKind::kStarted) break;
    if (event->data.what.starts_with(kPrefix)) return event->data.what.substr(kPrefix.size());
  }
  return {};
}

ReplyView console_reply(PastEvents& events, std::span<const std::string> commands) {
  const std::string result = previous_result(events);
  if (result.empty()) return {};
  const auto line = events.previous({trace::EventKind::kLine});
  if (!line || line->data.line < 1 || line->data.line > std::ssize(commands)) return {};
  const std::string& command = commands[static_cast<size_t>(line->data.line - 1)];
  const std::string name = command.find(';') != std::string::npos ? "multi" : command.substr(0, command.find(' '));
  const std::string status = result.substr(0, result.find(' '));
  std::string output = result.substr(result.find(' ') + 1);
  if (name == "ls" && output == "Ok") output = "[]";
  return {.text = command + " → " + output,
          .brief_text = name + " → " + (output.size() <= 8 ? output : status),
          .status = status};
}

}  // namespace

ReplyView last_reply(const StageInput& input, const Member& member) {
  if (member.spec == nullptr || member.row->process == trace::Process::kCrashed) return {};
  PastEvents events(input, member.id);
  const recipes::Traits traits = recipes::traits_of(member.spec->options);
  if (traits.is_console) return console_reply(events, traits.commands);
  constexpr TimeUs kErrorShownFor = kSecond;
  events.stop_at(between(kErrorShownFor, now_of(input)));
  const std::string result = previous_result(events);
  return result == "Ok" ? ReplyView{} : ReplyView{.text = result, .status = result};
}

std::optional<int> hold_count(const StageInput& input, const Member& member) {
  if (member.spec == nullptr || !trace::believes_to_hold(*member.row)) return std::nullopt;
  const auto plan = recipes::curator_plan_of(member.spec->options);
  if (!plan || !plan->reentrant) return std::nullopt;
  PastEvents events(input, member.id);
  int count = 1;
  while (const auto event = events.previous({trace::EventKind::kLine})) {
    const std::string& line = event->data.what;
    if (line == "reenter") ++count;
    if (line == "leave") --count;
    // The listing is also run after a reconnect, so only a new znode resets the count.
    if (line == "create") return count;
  }
  return std::nullopt;
}

}  // namespace lockstep::scene
