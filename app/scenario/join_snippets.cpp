#include "scenario/join_snippets.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <string_view>
#include <utility>
#include <variant>

#include "platform/data_folder.h"
#include "scenario/locks.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"

namespace lockstep::scenario {
namespace {

bool takes_exclusive_queue_lock(const ClientSpec& client) {
  if (const auto* lock = std::get_if<recipes::FairLock::Options>(&client.options))
    return lock->access == recipes::Access::kWrite;
  return std::holds_alternative<recipes::ReentrantMutex::Options>(client.options);
}

/// A string literal in Java and in Python.
std::string string_literal(const std::string& text) { return nlohmann::json(text).dump(); }

/// zkCli has quotes, but no escapes.
std::string cli_word(const std::string& text) {
  if (text.find_first_of(" '\"") == std::string::npos) return text;
  const std::string quote = text.contains('"') ? "'" : "\"";
  return quote + text + quote;
}

/// A line has at most one placeholder, so that a path which looks like one stays as it is.
std::string filled_line(std::string line, const std::string& address, const std::string& path) {
  const std::pair<std::string_view, std::string> values[] = {{"{address}", address},
                                                             {"{address literal}", string_literal(address)},
                                                             {"{path literal}", string_literal(path)},
                                                             {"{node}", cli_word(path + "/lock-")}};
  for (const auto& [placeholder, value] : values) {
    if (const size_t at = line.find(placeholder); at != std::string::npos)
      return line.replace(at, placeholder.size(), value);
  }
  return line;
}

}  // namespace

bool can_be_joined(const Scenario& played) {
  return !has_own_locks(played) &&
         std::all_of(played.clients.begin(), played.clients.end(), takes_exclusive_queue_lock);
}

std::vector<JoinSnippet> join_snippets(const std::string& address, const std::string& path) {
  static const Result<std::string> text = read_file(data_folder() + "/assets/join_snippets.json");
  if (!text) return {};
  static const nlohmann::json entries = parse_trusted_json(text.value());
  std::vector<JoinSnippet> snippets;
  for (const nlohmann::json& entry : entries) {
    JoinSnippet snippet = {entry.value("id", ""), entry.value("name", ""), text_from_json(entry.at("hint")), ""};
    for (const nlohmann::json& line : entry.at("code"))
      snippet.code += filled_line(line.get<std::string>(), address, path) + "\n";
    snippets.push_back(std::move(snippet));
  }
  return snippets;
}

}  // namespace lockstep::scenario
