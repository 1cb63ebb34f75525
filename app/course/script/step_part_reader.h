// What the readers of a step's picture and of its choices share.
#pragma once

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "course/lesson/reading.h"
#include "scenario/reading.h"

namespace lockstep::script {

/// Checks pointers and conditions against one scenario, which must outlive it, and collects the problems.
class StepPartReader {
 public:
  using Json = nlohmann::json;
  using Place = scenario::Place;

  explicit StepPartReader(const scenario::Scenario& played) : played_(played) {}

  const scenario::Scenario& played() const { return played_; }
  const std::vector<scenario::Problem>& problems() const { return problems_; }

  void complain(const Place& place, std::string message) { problems_.push_back(place.problem(std::move(message))); }
  void complain(const std::vector<scenario::Problem>& more) {
    problems_.insert(problems_.end(), more.begin(), more.end());
  }

  template <class Read>
  static void each(const Json& object, const char* key, const Place& place, const Read& read) {
    if (!object.contains(key)) return;
    for (size_t i = 0; i < object.at(key).size(); ++i) read(object.at(key)[i], place.at(key).at(i));
  }

  std::string pointer(const std::string& text, const Place& place) {
    complain(course::check_pointer(played_, text, place));
    return text;
  }

  /// Also accepts what pictures work out from the run, and no snapshot stores.
  std::string shown_pointer(const std::string& text, const Place& place) {
    constexpr std::pair<std::string_view, std::string_view> kDerived[] = {
        {"/clients/", "/reply"}, {"/clients/", "/messages"}, {"/clients/", "/command"}, {"/clients/", "/list"},
        {"/clients/", "/guid"},  {"/clients/", "/data"},     {"/znodes/", "/counter"}};
    const bool is_derived = std::any_of(std::begin(kDerived), std::end(kDerived), [&](const auto& one) {
      return text.starts_with(one.first) && text.ends_with(one.second);
    });
    if (text != "/quorum" && !text.starts_with("/code/"))
      pointer(is_derived ? text.substr(0, text.rfind('/')) : text, place);
    return text;
  }

  std::vector<scenario::Condition> conditions(const Json& object, const Place& place, const char* key = "when") {
    std::vector<scenario::Condition> all;
    each(object, key, place, [&](const Json& one, const Place& at) {
      const auto condition = scenario::condition_from_json(one, at.file, at.pointer);
      complain(condition ? course::check_condition(played_, condition.value(), at) : condition.problems());
      if (condition) all.push_back(condition.value());
    });
    return all;
  }

 private:
  const scenario::Scenario& played_;
  std::vector<scenario::Problem> problems_;
};

}  // namespace lockstep::script
