#include "classroom/join_json.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>
#include <string_view>

#include "classroom/phone_server.h"
#include "live/system/client_name.h"

namespace lockstep::live {
namespace {

using nlohmann::json;

constexpr std::array<std::string_view, 6> kMoods = {"aside", "waits", "holds", "unsure", "frozen", "deceived"};
constexpr JoinAction kActions[] = {JoinAction::kQueue, JoinAction::kLetGo, JoinAction::kFreeze, JoinAction::kThaw,
                                   JoinAction::kLeave};
/// A text from another machine is not longer than a screen.
constexpr size_t kCharactersMax = 600;

json ballot_to_json(const BallotPage& ballot) {
  if (ballot.question.empty()) return nullptr;
  json all = {{"question", ballot.question}, {"options", ballot.options}, {"open", ballot.open}};
  all["status"] = ballot.status;
  if (ballot.vote) all["vote"] = *ballot.vote;
  if (!ballot.answer) return all;
  all["answer"] = *ballot.answer;
  all["counts"] = ballot.counts;
  return all;
}

std::string text_in(const json& object, const char* member) {
  return printable_with_names(classroom::string_member(object, member), kCharactersMax);
}

bool is_true(const json& object, const char* member) {
  const auto found = object.find(member);
  return found != object.end() && found->is_boolean() && found->get<bool>();
}

std::optional<size_t> number_in(const json& object, const char* member) {
  const auto found = object.find(member);
  return found != object.end() && found->is_number_unsigned() ? std::optional(found->get<size_t>()) : std::nullopt;
}

/// The member's elements that are of this kind.
std::vector<json> elements_of(const json& object, const char* member, json::value_t kind) {
  std::vector<json> all;
  const auto found = object.find(member);
  if (found == object.end() || !found->is_array()) return all;
  std::copy_if(found->begin(), found->end(), std::back_inserter(all),
               [&](const json& one) { return one.type() == kind; });
  return all;
}

std::vector<std::string> texts_in(const json& object, const char* member) {
  std::vector<std::string> all;
  for (const json& text : elements_of(object, member, json::value_t::string))
    all.push_back(printable_with_names(text.get<std::string>(), kCharactersMax));
  return all;
}

BallotPage ballot_from_json(const json& object) {
  BallotPage ballot = {.question = text_in(object, "question"),
                       .options = texts_in(object, "options"),
                       .open = is_true(object, "open"),
                       .vote = number_in(object, "vote"),
                       .answer = number_in(object, "answer"),
                       .status = text_in(object, "status")};
  for (const json& count : elements_of(object, "counts", json::value_t::number_unsigned))
    ballot.counts.push_back(count);
  ballot.counts.resize(ballot.answer ? ballot.options.size() : 0);
  return ballot;
}

}  // namespace

json screen_to_json(const JoinScreen& screen) {
  const JoinPage& page = screen.page;
  json buttons = json::array();
  for (const JoinButton& button : page.buttons)
    buttons.push_back({{"action", std::string(1, key_of(button.action))}, {"label", button.label}});
  json queue = json::array();
  for (const Neighbour& one : screen.queue) {  // Initializer lists would allocate several times as often.
    json& entry = queue.emplace_back();
    entry["name"] = one.name;
    entry["own"] = one.own;
    entry["holds"] = one.holds;
  }
  return {{"name", screen.name},
          {"mood", kMoods[static_cast<size_t>(page.mood)]},
          {"headline", page.headline},
          {"belief", page.belief},
          {"truth", page.truth},
          {"notes", page.notes},
          {"buttons", buttons},
          {"queue", std::move(queue)},
          {"ballot", ballot_to_json(screen.ballot)}};
}

JoinScreen screen_from_json(const json& object) {
  JoinScreen screen = {.name = text_in(object, "name"),
                       .page = {.headline = text_in(object, "headline"),
                                .belief = text_in(object, "belief"),
                                .truth = text_in(object, "truth"),
                                .notes = texts_in(object, "notes")}};
  const auto mood = std::find(kMoods.begin(), kMoods.end(), text_in(object, "mood"));
  if (mood != kMoods.end()) screen.page.mood = static_cast<JoinMood>(mood - kMoods.begin());
  for (const json& button : elements_of(object, "buttons", json::value_t::object)) {
    for (const JoinAction action : kActions) {
      if (text_in(button, "action") == std::string(1, key_of(action)))
        screen.page.buttons.push_back({action, text_in(button, "label")});
    }
  }
  for (const json& one : elements_of(object, "queue", json::value_t::object))
    screen.queue.push_back({text_in(one, "name"), is_true(one, "own"), is_true(one, "holds")});
  const auto ballot = object.find("ballot");
  if (ballot != object.end() && ballot->is_object()) screen.ballot = ballot_from_json(*ballot);
  return screen;
}

}  // namespace lockstep::live
