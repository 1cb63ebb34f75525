#include "trace/formats/text.h"

#include <algorithm>
#include <optional>
#include <ostream>

#include <fmt/format.h>

#include "base/text_width.h"
#include "i18n/messages.h"
#include "trace/formats/ending.h"
#include "trace/formats/sentences.h"

namespace lockstep::trace {
namespace {

// ---- Filling in a sentence ---------------------------------------------------------------------

std::optional<std::string> unless_empty(std::string text) {
  if (text.empty()) return std::nullopt;
  return text;
}

/// What follows the words that the form has matched: of "let go A>db", "A>db".
std::string rest_of(const Event& event, const SentenceForm& form) {
  const size_t matched = form.what.size() + 1;
  return event.data.what.size() > matched ? event.data.what.substr(matched) : event.lane;
}

/// "from A to db" for "A>db", "between A and db" for "A-db".
std::string link_ends_text(const std::string& link, Language language) {
  const size_t at = link.find_first_of(">-");
  if (at == std::string::npos) return i18n::tr(language, "trace.link_of", link);
  return i18n::tr(language, link[at] == '>' ? "trace.link_one_way" : "trace.link_both_ways", link.substr(0, at),
                  link.substr(at + 1));
}

/// "zk1, A" for "zk1,A".
std::string group_text(const std::string& group, Language language) {
  std::string text;
  for (const std::string& id : scenario::members_of(group))
    text += (text.empty() ? "" : i18n::tr(language, "common.list_separator")) + id;
  return text;
}

/// "token ≥ highest" for "db greater_or_equal".
std::string rule_name(const std::string& target, Language language) {
  RegisterRule rule = RegisterRule::kNone;
  if (!from_name(std::string_view(target).substr(target.rfind(' ') + 1), rule)) return target;
  return std::string(rule_label(rule, language));
}

/// A queue's node is known by its name without the GUID, any other by its path.
std::string node_text(const std::string& path) {
  const std::string name = short_name(path);
  int32_t number = 0;
  const bool queues = zk::sequence_of(name, number) || name != zk::name_in(path);
  return queues ? name : path;
}

/// The text of one member; nothing if it has nothing to say.
std::optional<std::string> member(std::string_view name, const Event& event, const SentenceForm& form,
                                  Language language) {
  const EventData& data = event.data;
  if (name == "lane") return event.lane;
  if (name == "what" && event.kind == EventKind::kLine && data.what == std::to_string(data.line)) return std::nullopt;
  if (name == "what") return unless_empty(data.what);
  if (name == "rest") return rest_of(event, form);
  if (name == "group") return group_text(rest_of(event, form), language);
  if (name == "link") return link_ends_text(rest_of(event, form), language);
  if (name == "rule") return rule_name(rest_of(event, form), language);
  if (name == "path") return unless_empty(node_text(data.path));
  if (name == "peer") return unless_empty(data.peer);
  if (name == "session") return unless_empty(data.session);
  if (name == "error") return unless_empty(data.error);
  if (name == "line") return std::to_string(data.line);
  if (name == "value") return std::to_string(data.value);
  if (name == "token" && data.token != -1) return token_text(data.token);
  if (name == "zxid" && data.zxid != 0) return hex_text(data.zxid);
  if (name == "czxid" && data.zxid != 0) return token_text(data.zxid);
  if (name == "seconds" && data.value != 0) return time_text(data.value);
  if (name == "stale" && data.stale) return std::string();
  return std::nullopt;
}

/// Fills one group, or what lies between groups; nothing if a member has nothing to say.
std::optional<std::string> fill(std::string_view group, const Event& event, const SentenceForm& form,
                                Language language) {
  std::string text;
  while (!group.empty()) {
    const size_t open = group.find('{');
    text += group.substr(0, open);
    if (open == std::string_view::npos) break;
    const size_t close = group.find('}', open);
    const auto value = member(group.substr(open + 1, close - open - 1), event, form, language);
    if (!value) return std::nullopt;
    text += *value;
    group.remove_prefix(close + 1);
  }
  return text;
}

}  // namespace

std::string sentence(const Event& event, Language language) {
  if (event.kind == EventKind::kEnded) {
    const std::string why = words_of_end(event.data.what, language);
    if (why != event.data.what) {
      Event told = event;
      told.data.what = why;
      return sentence(told, language);
    }
  }
  if (event.kind == EventKind::kIntervened && event.data.error == kNotPossible) {
    return i18n::tr(language, "trace.action_without_effect", event.data.what);
  }
  const SentenceForm& form = form_of(event);
  std::string_view pattern = language == Language::kZh ? form.zh : form.en;
  std::string text;
  while (!pattern.empty()) {
    const bool optional = pattern.front() == '[';
    const size_t end = pattern.find(optional ? ']' : '[');
    const std::string_view group = pattern.substr(optional ? 1 : 0, optional ? end - 1 : end);
    // Outside of brackets every member is told, if only as a dash.
    if (const auto filled = fill(group, event, form, language)) {
      text += *filled;
    } else if (!optional) {
      text += event.lane + " \u2013";
    }
    pattern.remove_prefix(end == std::string_view::npos ? pattern.size() : end + (optional ? 1 : 0));
  }
  return text;
}

std::string sentence(const Trace& trace, int64_t index, Language language) {
  Event event = trace.event(index);
  if (!trace.has_own_locks() || !event.data.path.starts_with('/')) return sentence(event, language);
  const std::string parent = zk::parent_of(event.data.path);
  if (event.kind == EventKind::kAcquired && event.data.what.empty()) {
    event.data.what = recipes::kOneOfSeveral;
    event.data.path = parent;
  }
  std::string text = sentence(event, language);
  const std::string name = node_text(event.data.path);
  const size_t at = text.find(name);
  if (name != event.data.path && at != std::string::npos) text.insert(at, parent + "/");
  return text;
}

std::string time_text(TimeUs time_us) {
  // Unsigned, since the smallest number has no positive twin.
  const auto bits = static_cast<uint64_t>(time_us);
  const uint64_t milliseconds = (time_us < 0 ? ~bits + 1 : bits) / uint64_t{kMillisecond};
  return fmt::format("{}{}.{:03} s", time_us < 0 ? "-" : "", milliseconds / 1000, milliseconds % 1000);
}

std::string short_name(std::string_view path_or_name) {
  const std::string_view name = zk::name_in(path_or_name);
  // Curator and our own fair lock: _c_GUID-NAME; kazoo: GUID__NAME. The GUIDs are 36 and 32 characters.
  constexpr size_t kProtected = 3 + 36 + 1;
  constexpr size_t kKazoo = 32;
  if (name.substr(0, 3) == "_c_" && name.size() > kProtected && name[kProtected - 1] == '-') {
    return std::string(name.substr(kProtected));
  }
  if (name.size() > kKazoo + 2 && name.substr(kKazoo, 2) == "__" &&
      name.find_first_not_of("0123456789abcdef") == kKazoo) {
    return std::string(name.substr(kKazoo + 2));
  }
  return std::string(name);
}

std::string_view rule_label(RegisterRule rule, Language language) {
  switch (rule) {
    case RegisterRule::kGreater: return i18n::message(language, "scene.rule_greater");
    case RegisterRule::kGreaterOrEqual: return i18n::message(language, "scene.rule_greater_or_equal");
    case RegisterRule::kClaimed: return i18n::message(language, "scene.rule_claimed");
    default: return i18n::message(language, "scene.rule_none");
  }
}

std::string token_text(int64_t token) { return token == -1 ? "\u2013" : std::to_string(token); }

std::string hex_text(int64_t number) {
  return number == -1 ? "\u2013" : fmt::format("{:#x}", static_cast<uint64_t>(number));
}

void write_text(const Trace& trace, Language language, std::ostream& out) {
  if (trace.empty()) return;
  const size_t number_width = std::to_string(trace.size()).size();
  const size_t time_width = time_text(trace.time_at(trace.size() - 1)).size();
  size_t lane_width = 0;
  for (int64_t index = 0; index < trace.size(); ++index) {
    lane_width = std::max(lane_width, columns_of(std::string(trace.lane_at(index))));
  }
  for (int64_t index = 0; index < trace.size(); ++index) {
    const Event event = trace.event(index);
    out << fmt::format("{:>{}}  {:>{}}  {:{}}  {}\n", index + 1, number_width, time_text(event.time_us), time_width,
                       event.lane, lane_width, sentence(trace, event.index, language));
  }
}

}  // namespace lockstep::trace
