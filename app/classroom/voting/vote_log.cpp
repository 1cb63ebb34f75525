#include "classroom/voting/vote_log.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <ctime>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <system_error>

#include "base/csv.h"
#include "classroom/phone_server.h"
#include "i18n/messages.h"
#include "live/system/environment.h"
#include "platform/output.h"
#include "platform/system.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"

namespace lockstep::voting {
namespace {

using classroom::index_member;
using classroom::string_member;
using nlohmann::json;

std::string utc_now() {
  const std::tm parts = platform::utc_time(std::time(nullptr));
  std::array<char, 32> text = {};
  std::strftime(text.data(), text.size(), "%Y-%m-%dT%H:%M:%SZ", &parts);
  return text.data();
}

std::string log_line(const json& record) { return record.dump(-1, ' ', false, json::error_handler_t::replace); }

bool read_question(const json& record, LogRecords::Asked& question) {
  const auto options = record.find("options");
  if (!question.options.empty() || options == record.end() || !options->is_array()) return false;
  question.lesson = string_member(record, "lesson");
  question.ask = string_member(record, "text");
  for (const json& option : *options) {
    if (!option.is_string()) return false;
    question.options.push_back(option.get<std::string>());
  }
  return true;
}

/// False if the record is invalid.
bool read_record(const json& record, LogRecords& records) {
  const std::string kind = string_member(record, "kind");
  const size_t number = index_member(record, "question").value_or(0);
  if (kind == "question") return number > 0 && read_question(record, records.questions[number]);
  const auto question = records.questions.find(number);
  const size_t option = index_member(record, "option").value_or(0);
  if (question == records.questions.end() || option == 0 || option > question->second.options.size()) return false;
  if (kind == "answer") {
    question->second.answer = option;
    return true;
  }
  const size_t round = index_member(record, "round").value_or(0);
  const size_t participant = index_member(record, "participant").value_or(0);
  records.votes[{number, round, participant}] = {string_member(record, "name"), string_member(record, "time"), option};
  return kind == "vote" && round > 0 && participant > 0;
}

/// Of a line that is too long, only enough for parse_json() to reject it.
std::string line_between(const std::string& log, size_t begin, size_t end) {
  return log.substr(begin, std::min(end - begin, scenario::kJsonBytesMax + 1));
}

/// Whether the line is a JSON object as far as it goes, but ends early. A power failure can pad it with zero bytes.
bool is_incomplete(const std::string& line) {
  if (line.size() > scenario::kJsonBytesMax) return false;
  const std::string written = line.substr(0, line.find_last_not_of('\0') + 1);
  if (written.empty()) return true;
  return written.starts_with('{') && scenario::is_truncated_json(written);
}

/// parse_json() sees a single line, which it calls line 1.
scenario::Problem on_line(size_t line, scenario::Problem problem) {
  const std::string first = i18n::diagnostic("error.json.line", 1);
  problem.message.replace(0, problem.message.starts_with(first) ? first.size() : 0,
                          i18n::diagnostic("error.json.line", line));
  return problem;
}

std::optional<scenario::Problem> header_problem(const std::string& line, const std::string& file) {
  const auto header = scenario::parse_json(line, file);
  // UTF-16 has zero bytes. For any other text without the marker, it helps more to say that this is the wrong file.
  const bool may_be_log = line.contains("lockstep_votes") || line.contains('\0');
  if (!header && (may_be_log || line.size() > scenario::kJsonBytesMax)) return header.problems().front();
  const size_t version = header ? index_member(header.value(), "lockstep_votes").value_or(0) : 0;
  if (version == 1) return std::nullopt;
  if (version == 0) return scenario::Problem{file, "", i18n::diagnostic("vote.error.not_a_log")};
  return scenario::Problem{file, "", i18n::diagnostic("error.progress.newer_version", version, 1)};
}

}  // namespace

void VoteLog::resume(std::string path, std::string text) {
  path_ = std::move(path);
  text_ = std::move(text);
  std::error_code error;
  std::filesystem::resize_file(path_, text_.size(), error);
  if (error) return note_failure(error.default_error_condition().value());
  open();
  if (!text_.ends_with('\n')) append("");
}

void VoteLog::add_question(size_t question, const std::string& lesson, const std::string& ask,
                           const std::vector<std::string>& options) {
  if (text_.empty()) {
    std::error_code error;
    if (std::filesystem::is_regular_file(path_, error)) path_ = scenario::free_name(path_);
    open();
    json header = {{"lockstep_votes", 1}};
    if (!lecture_.empty()) header["lecture"] = lecture_;
    append(log_line(header));
  }
  append(log_line(
      {{"kind", "question"}, {"question", question + 1}, {"lesson", lesson}, {"text", ask}, {"options", options}}));
}

void VoteLog::add_vote(size_t question, size_t round, size_t participant, const std::string& name, size_t option) {
  append(log_line({{"kind", "vote"},
                   {"question", question + 1},
                   {"round", round + 1},
                   {"participant", participant + 1},
                   {"name", name},
                   {"option", option + 1},
                   {"time", utc_now()}}));
}

void VoteLog::add_answer(size_t question, size_t option) {
  append(log_line({{"kind", "answer"}, {"question", question + 1}, {"option", option + 1}}));
}

void VoteLog::open() {
  file_.open(path_, std::ios::binary | std::ios::app);
  if (file_) sync_ = std::make_unique<classroom::BackgroundSync>(path_);
}

void VoteLog::append(const std::string& line) {
  text_.append(line).push_back('\n');
  if (write_problem_) return;
  if (!(file_ << line << '\n' << std::flush)) return note_failure(errno);
  if (const int error = sync_->request()) note_failure(error);
}

void VoteLog::note_failure(int error) {
  const std::string reason = i18n::translate_external(std::generic_category().message(error));
  write_problem_ = live::environment(path_, i18n::diagnostic("vote.error.write", reason));
}

scenario::Result<LogRecords> read_log(const std::string& log, const std::string& file) {
  size_t end = log.find('\n');
  const std::string header = line_between(log, 0, end);
  if (auto problem = header_problem(header, file)) return *problem;
  LogRecords records;
  records.lecture = string_member(scenario::parse_json(header, file).value(), "lecture");
  records.bytes = log.size();
  for (size_t line = 2; end != std::string::npos; ++line) {
    const size_t begin = end + 1;
    end = log.find('\n', begin);
    const std::string text = line_between(log, begin, end);
    if (text.size() <= scenario::kJsonBytesMax && text.find_first_not_of(" \t\r") == std::string::npos) continue;
    const auto record = scenario::parse_json(text, file);
    if (!record && !is_incomplete(text)) return on_line(line, record.problems().front());
    if (!record && end == std::string::npos) {
      records.bytes = begin;
      records.incomplete_line = line;
    } else if (!record || !read_record(record.value(), records)) {
      return scenario::Problem{file, "", i18n::diagnostic("vote.error.line", line)};
    }
  }
  return records;
}

std::string votes_csv(const LogRecords& records, CsvNames names) {
  using base::csv_cell;
  const bool named = names == CsvNames::kNamed;
  std::string text = "lesson,question,question_text,round,participant,option,option_text,correct";
  text += named ? ",name,time\r\n" : "\r\n";
  for (const auto& [key, vote] : records.votes) {
    const auto& [number, round, participant] = key;
    const LogRecords::Asked& question = records.questions.at(number);
    const char* correct = vote.option == question.answer ? "1" : "0";
    text += fmt::format("{},{},{},{},{},{},{},{}", csv_cell(question.lesson), number, csv_cell(question.ask), round,
                        participant, vote.option, csv_cell(question.options[vote.option - 1]),
                        question.answer ? correct : "");
    text += named ? fmt::format(",{},{}\r\n", csv_cell(vote.name), csv_cell(vote.time)) : "\r\n";
  }
  return text;
}

}  // namespace lockstep::voting
