// What the readers of a step's picture and of its choices share.
#pragma once

#include <algorithm>
#include <utility>

#include "course/lesson/json_reader.h"
#include "course/script/direction.h"

namespace lockstep::script {

/// Checks pointers and conditions against one scenario, which must outlive it, and collects the problems.
class StepPartReader : protected course::JsonReader {
 public:
  explicit StepPartReader(const scenario::Scenario& played, std::optional<i18n::Language> only_language = {})
      : JsonReader(only_language), played_(played) {}

  const scenario::Scenario& played() const { return played_; }
  const std::vector<scenario::Problem>& problems() const { return problems_; }

  /// Checks the pointer, and returns it.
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
    if (text == "/quorum" || text == kCzxidsPointer || text.starts_with("/code/")) return text;
    const std::string stored = is_derived ? text.substr(0, text.rfind('/')) : text;
    pointer(stored, place);
    return text;
  }

  std::vector<scenario::Condition> conditions(const Json& object, const Place& place, const char* key = "when") {
    return read_conditions(played_, object, key, place);
  }

 protected:
  /// The `id` of an option, a slider or a case. Without one, it is named by its label, which may repeat.
  template <class T>
  std::string id_or_label(const Json& value, const i18n::Text& label, const std::vector<T>& earlier,
                          const Place& place) {
    if (value.contains("id")) return new_id(value, earlier, place);
    if (course::index_of(earlier, label.en) == earlier.size()) return label.en;
    return label.en + " " + std::to_string(earlier.size() + 1);
  }

 private:
  const scenario::Scenario& played_;
};

}  // namespace lockstep::script
