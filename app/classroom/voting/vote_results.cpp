#include "classroom/voting/vote_results.h"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <string_view>

#include "base/paths.h"

namespace lockstep::voting {
namespace {

/// Reads only the header.
std::string lecture_of_log(const std::string& path) {
  constexpr size_t kHeaderBytesMax = 4096;
  std::string header(kHeaderBytesMax, '\0');
  std::ifstream(path, std::ios::binary).getline(header.data(), kHeaderBytesMax);
  header.resize(header.find('\0'));
  const auto records = read_log(header, path);
  return records ? records.value().lecture : "";
}

}  // namespace

std::vector<VoteResult> vote_results(const LogRecords& records) {
  std::map<size_t, std::map<size_t, std::vector<size_t>>> counts;  // by question and round
  for (const auto& [key, vote] : records.votes) {
    const auto& [question, round, participant] = key;
    std::vector<size_t>& options = counts[question][round];
    options.resize(records.questions.at(question).options.size());
    ++options[vote.option - 1];
  }
  std::vector<VoteResult> results;
  for (const auto& [question, rounds] : counts) {
    results.push_back({records.questions.at(question)});
    for (const auto& [round, options] : rounds) results.back().rounds.push_back(options);
  }
  return results;
}

std::vector<DatedLog> dated_logs(const std::string& folder) {
  constexpr std::string_view kPrefix = "votes-";
  constexpr std::string_view kStamp = "2026-03-02-141500";
  constexpr size_t kHourAt = kStamp.rfind('-') + 1;
  std::vector<DatedLog> logs;
  if (folder.empty()) return logs;
  std::error_code error;
  std::filesystem::directory_iterator entry(std::filesystem::path(folder) / "votes", error);
  for (; !error && entry != std::filesystem::directory_iterator(); entry.increment(error)) {
    const std::string name = base::path_text(entry->path().stem());
    const bool is_dated = name.starts_with(kPrefix) && name.size() >= kPrefix.size() + kStamp.size();
    if (!is_dated || entry->path().extension() != ".jsonl") continue;
    const std::string stamp = name.substr(kPrefix.size());
    logs.push_back(
        {base::path_text(entry->path()), fmt::format("{} {}:{}", stamp.substr(0, kHourAt - 1), stamp.substr(kHourAt, 2),
                                                     stamp.substr(kHourAt + 2, 2))});
    logs.back().lecture = lecture_of_log(logs.back().path);
  }
  std::sort(logs.begin(), logs.end(), [](const DatedLog& one, const DatedLog& other) { return one.path > other.path; });
  return logs;
}

}  // namespace lockstep::voting
