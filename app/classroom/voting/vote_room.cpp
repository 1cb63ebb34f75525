#include "classroom/voting/vote_room.h"

#include <fmt/format.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <utility>

#include "i18n/messages.h"
#include "live/system/client_name.h"
#include "live/system/monotonic.h"
#include "scenario/reading.h"

namespace lockstep::voting {
namespace {

std::vector<std::string> options_in(const VotedQuestion& question, i18n::Language language) {
  std::vector<std::string> options;
  options.reserve(question.options.size());
  for (const asking::Option& option : question.options) options.push_back(option.text.in(language));
  return options;
}

classroom::PhoneReply presenter_is_away() { return classroom::refusal(503, "away"); }

}  // namespace

bool VoteRoom::restore(const SavedRoom& saved) {
  const std::lock_guard lock(mutex_);
  participants_ = saved.voters;
  for (const SavedQuestion& one : saved.questions) {
    const Round empty = {{}, std::vector<size_t>(one.question.options.size())};
    asked_.push_back({one.question, one.language, std::vector(one.rounds, empty), one.last_round, one.revealed});
    rounds_ = std::max(rounds_, one.last_round);
  }
  shown_ = saved.shown;
  open_ = saved.open;
  version_ = saved.version + 1;

  LogRecords records;
  std::error_code error;
  if (!asked_.empty() && std::filesystem::is_regular_file(saved.log, error)) {
    const auto text = scenario::read_file(saved.log);
    auto read = read_log(text ? text.value() : "", saved.log);
    if (read && is_own_log(read.value())) {
      records = std::move(read.value());
      log_.resume(saved.log, text.value().substr(0, records.bytes));
      replay(records);
    }
  }
  for (size_t number = 0; number < participants_.size(); ++number) numbers_[participants_[number].key] = number;
  for (size_t number = 0; number < asked_.size(); ++number) {  // what the log has lost
    const auto logged = records.questions.find(number + 1);
    if (logged == records.questions.end()) log_question(number);
    const std::optional<size_t> answer = asked_[number].answer();
    if (answer && (logged == records.questions.end() || !logged->second.answer)) log_.add_answer(number, *answer);
  }
  return asked_.empty() || records.bytes > 0;
}

/// The log may have more than the saved room, since the two are not written atomically.
bool VoteRoom::is_own_log(const LogRecords& records) const {
  size_t expected = 0;
  for (const auto& [number, logged] : records.questions) {
    if (number != ++expected || logged.options.empty()) return false;
    if (number > asked_.size()) continue;
    const Asked& asked = asked_[number - 1];
    if (logged.options != options_in(asked.question, asked.language)) return false;
  }
  return std::all_of(records.votes.begin(), records.votes.end(), [&](const auto& entry) {
    const auto& [question, round, participant] = entry.first;
    if (round > kRoundsMax || participant > kVotersMax) return false;
    return participant > participants_.size() || participants_[participant - 1].name == entry.second.name;
  });
}

void VoteRoom::replay(const LogRecords& records) {
  for (const auto& [number, logged] : records.questions) {
    if (number > asked_.size()) {
      asked_.push_back({{{.ask = {logged.ask, logged.ask}}, logged.lesson}, i18n::Language::kEn});
      for (const std::string& option : logged.options) asked_.back().question.options.push_back({{option, option}});
    }
    if (!logged.answer) continue;
    asked_[number - 1].revealed = true;
    asked_[number - 1].question.right = asking::option_answer(*logged.answer - 1);
    if (shown_ == number - 1) open_ = false;
  }
  for (const auto& [key, vote] : records.votes) {
    const auto& [question, round, participant] = key;
    while (participants_.size() < participant) {
      const std::string unknown = classroom::new_participant_key();
      participants_.push_back({unknown, unknown});
    }
    SavedVoter& voter = participants_[participant - 1];
    if (voter.name == voter.key) voter = {voter.key, vote.name, true};
    Asked& asked = asked_[question - 1];
    if (asked.rounds.size() < round)
      asked.rounds.resize(round, {{}, std::vector<size_t>(asked.question.options.size())});
    asked.rounds[round - 1].votes[participant - 1] = vote.option - 1;
    ++asked.rounds[round - 1].counts[vote.option - 1];
  }
}

void VoteRoom::expect_rejoins() {
  const std::lock_guard lock(mutex_);
  for (SavedVoter& participant : participants_) participant.rejoins = true;
}

void VoteRoom::save_in(std::string file, SavedLink link) {
  const std::lock_guard lock(mutex_);
  saved_file_ = std::move(file);
  link_ = std::move(link);
  save();
}

void VoteRoom::move_to(std::string file) {
  const std::lock_guard lock(mutex_);
  saved_file_ = std::move(file);
  save();
}

bool VoteRoom::has_link(const SavedLink& link) const {
  const std::lock_guard lock(mutex_);
  return link.word == link_.word;
}

void VoteRoom::save() {
  if (saved_file_.empty()) return;
  std::error_code error;
  SavedRoom saved = {.link = link_,
                     .log = std::filesystem::absolute(log_.path(), error).string(),
                     .voters = participants_,
                     .shown = shown_,
                     .open = open_,
                     .version = version_};
  for (const Asked& one : asked_)
    saved.questions.push_back({one.question, one.language, one.rounds.size(), one.last_round, one.revealed});
  save_problem_ = write_saved_room(saved_file_, saved);
}

void VoteRoom::suspend() {
  const std::lock_guard lock(mutex_);
  std::error_code error;
  ended_ = ended_ || !std::filesystem::is_regular_file(saved_file_, error);
  suspended_ = !ended_;
  saved_file_.clear();
  open_ = false;
  notify_phones();
}

std::map<std::string, size_t> VoteRoom::question_numbers() const {
  const std::lock_guard lock(mutex_);
  std::map<std::string, size_t> numbers;
  for (size_t number = 0; number < asked_.size(); ++number) numbers[asked_[number].question.id] = number;
  return numbers;
}

std::map<size_t, VotedQuestion> VoteRoom::unrevealed_questions() const {
  const std::lock_guard lock(mutex_);
  std::map<size_t, VotedQuestion> questions;
  for (size_t number = 0; number < asked_.size(); ++number) {
    if (!asked_[number].revealed) questions[number] = asked_[number].question;
  }
  return questions;
}

std::optional<scenario::Problem> VoteRoom::save_problem() const {
  const std::lock_guard lock(mutex_);
  return save_problem_;
}

void VoteRoom::log_question(size_t question) {
  const Asked& asked = asked_[question];
  log_.add_question(question, asked.question.lesson, asked.question.ask.in(asked.language),
                    options_in(asked.question, asked.language));
}

void VoteRoom::set_lecture(std::string title) {
  const std::lock_guard lock(mutex_);
  log_.set_lecture(std::move(title));
}

size_t VoteRoom::add(VotedQuestion question, i18n::Language language) {
  const std::lock_guard lock(mutex_);
  asked_.push_back({std::move(question), language});
  log_question(asked_.size() - 1);
  save();
  return asked_.size() - 1;
}

void VoteRoom::show(std::optional<size_t> question) {
  const std::lock_guard lock(mutex_);
  if (std::exchange(shown_, question) == question) return;
  open_ = false;
  notify_phones();
}

void VoteRoom::open_round() {
  const std::lock_guard lock(mutex_);
  if (!shown_ || open_ || ended_ || asked_[*shown_].revealed) return;
  Asked& asked = asked_[*shown_];
  asked.rounds.push_back({{}, std::vector<size_t>(asked.question.options.size())});
  asked.last_round = ++rounds_;
  open_ = true;
  notify_phones();
}

void VoteRoom::close_round() {
  const std::lock_guard lock(mutex_);
  if (std::exchange(open_, false)) notify_phones();
}

void VoteRoom::hold_counts(bool holds) {
  const std::lock_guard lock(mutex_);
  if (shown_) asked_[*shown_].question.holds_counts = holds;
  notify_phones();
}

void VoteRoom::reveal(std::optional<size_t> answer, i18n::Text why) {
  const std::lock_guard lock(mutex_);
  if (!shown_) return;
  Asked& asked = asked_[*shown_];
  if (std::exchange(asked.revealed, true)) return;
  asked.question.right = asking::option_answer(answer);
  asked.question.why = std::move(why);
  if (answer) log_.add_answer(*shown_, *answer);
  open_ = false;
  notify_phones();
}

bool VoteRoom::is_revealed(size_t question) const {
  const std::lock_guard lock(mutex_);
  return asked_.at(question).revealed;
}

void VoteRoom::end() {
  const std::lock_guard lock(mutex_);
  ended_ = true;
  open_ = false;
  std::error_code error;
  std::filesystem::remove(std::exchange(saved_file_, {}), error);
  notify_phones();
}

Tally VoteRoom::tally() const {
  const std::lock_guard lock(mutex_);
  Tally tally = {.participants = participants_.size(), .open = open_};
  if (!shown_) return tally;
  for (const Round& round : asked_[*shown_].rounds) tally.rounds.push_back(round.counts);
  tally.answer = asked_[*shown_].answer();
  tally.is_held = asked_[*shown_].is_held();
  return tally;
}

std::string VoteRoom::log_path() const {
  const std::lock_guard lock(mutex_);
  return log_.path();
}

std::string VoteRoom::log_text() const {
  const std::lock_guard lock(mutex_);
  return log_.text();
}

std::optional<scenario::Problem> VoteRoom::log_problem() const {
  const std::lock_guard lock(mutex_);
  return log_.write_problem();
}

void VoteRoom::notify_phones() {
  ++version_;
  save();
  changed_.notify_all();
}

bool VoteRoom::has_participant(const std::string& key) const {
  const std::lock_guard lock(mutex_);
  return numbers_.contains(key);
}

classroom::PhoneReply VoteRoom::join(const std::string& name) {
  if (!live::is_valid_name(name)) return classroom::refusal(409, "unreadable");
  const std::string key = classroom::new_participant_key();
  const std::lock_guard lock(mutex_);
  if (ended_) return classroom::refusal(409, "over");
  if (suspended_) return presenter_is_away();
  auto participant =
      std::find_if(participants_.begin(), participants_.end(), [&](const SavedVoter& one) { return one.name == name; });
  if (participant == participants_.end()) {
    if (participants_.size() >= kVotersMax) return classroom::refusal(409, "full");
    numbers_[key] = participants_.size();
    participant = participants_.insert(participant, {key, name});
  } else if (!std::exchange(participant->rejoins, false)) {
    return classroom::refusal(409, "taken");
  }
  save();
  return {.json = nlohmann::json{{"key", participant->key}}.dump()};
}

/// Wakes no long poll: the reply is the phone's confirmation, which halves the requests when a class votes at once.
classroom::PhoneReply VoteRoom::vote(const std::string& key, size_t round, size_t option) {
  const std::lock_guard lock(mutex_);
  const auto found = numbers_.find(key);
  if (found == numbers_.end()) return classroom::refusal(404, "gone");
  if (suspended_) return presenter_is_away();
  if (!shown_ || !open_ || round != asked_[*shown_].last_round) return classroom::refusal(409, "closed");
  std::vector<Round>& rounds = asked_[*shown_].rounds;
  Round& current = rounds.back();
  if (option >= current.counts.size()) return classroom::refusal(400, "no such option");
  const size_t participant = found->second;
  const auto [vote, is_first] = current.votes.try_emplace(participant, option);
  if (!is_first && vote->second == option) return {};
  if (!is_first) --current.counts[std::exchange(vote->second, option)];
  ++current.counts[option];
  log_.add_vote(*shown_, rounds.size() - 1, participant, participants_[participant].name, option);
  return {};
}

classroom::PhoneReply VoteRoom::view(const classroom::ViewRequest& request) {
  std::unique_lock lock(mutex_);
  const auto found = numbers_.find(request.key);
  if (found == numbers_.end()) return classroom::refusal(404, ended_ ? "over" : "gone");
  const size_t participant = found->second;
  if (std::exchange(participants_[participant].rejoins, false)) save();  // This phone still has its key.
  const auto has_news = [&] {
    return ended_ || suspended_ || view_name(participant, request.language) != request.seen;
  };
  changed_.wait_for(lock, std::chrono::microseconds(request.until_us - live::monotonic_us()), has_news);
  if (ended_) return classroom::refusal(404, "over");
  if (suspended_) return presenter_is_away();
  const nlohmann::json view = {{"name", participants_[participant].name},
                               {"seen", view_name(participant, request.language)},
                               {"ballot", ballot_for(participant, request.language)}};
  return {.json = view.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace), .unchanged = !has_news()};
}

const VoteRoom::Round* VoteRoom::shown_round() const {
  return shown_ && !asked_[*shown_].rounds.empty() ? &asked_[*shown_].rounds.back() : nullptr;
}

std::string VoteRoom::view_name(size_t participant, i18n::Language language) const {
  const Round* round = shown_round();
  const bool voted = round != nullptr && round->votes.contains(participant);
  return fmt::format("{}-{}-{}", version_, static_cast<int>(language), voted ? round->votes.at(participant) + 1 : 0);
}

nlohmann::json VoteRoom::ballot_for(size_t participant, i18n::Language language) const {
  const Round* round = shown_round();
  if (!shown_ || round == nullptr) return nullptr;
  const Asked& asked = asked_[*shown_];
  i18n::Key status = asked.rounds.size() > 1 ? "vote.phone.again" : "ballot.open";
  if (!open_) status = asked.revealed ? "ballot.decided" : "ballot.closed";
  if (!open_ && asked.is_held()) status = "vote.discuss";
  nlohmann::json ballot = {{"question", asked.question.ask.in(language)},
                           {"options", options_in(asked.question, language)},
                           {"round", asked.last_round},
                           {"open", open_},
                           {"status", i18n::tr(language, status)}};
  if (const auto vote = round->votes.find(participant); vote != round->votes.end()) ballot["vote"] = vote->second;
  if (!open_ && !asked.is_held()) ballot["counts"] = round->counts;
  if (asked.revealed) ballot.update({{"revealed", true}, {"why", asked.question.why.in(language)}});
  if (const std::optional<size_t> answer = asked.answer()) ballot["answer"] = *answer;
  return ballot;
}

}  // namespace lockstep::voting
