// Every integer in the explored state has a class, which belongs to its type and not to its name.
#include "explore/state_fields.h"

#include <set>
#include <string>
#include <utility>

#include "explore/standstill.h"
#include "explore/worlds_of.h"

using namespace lockstep;

namespace lockstep::field_test {

/// Uses names that other types have classified, inside containers that are empty.
struct NewRecipe {
  int32_t sent = 7;
  uint32_t client = 0;
  std::optional<std::variant<bool, std::vector<std::map<std::string, uint8_t>>>> rows;
  std::string text;
  sim::Link link;

  template <class Self, class Visit>
  static void each_field(Self& self, Visit&& visit) {
    visit("sent", self.sent);
    visit("client", self.client);
    visit("rows", self.rows);
    visit("text", self.text);
    visit("link", self.link);
  }
};

/// Visits types instead of values, so it reaches every alternative and the elements of empty containers.
class FieldCensus {
 public:
  template <class T>
  void add(std::string_view owner = {}, std::string_view member = {}) {
    if constexpr (explore::kIsSkipped<T>) {
      return;
    } else if constexpr (std::is_integral_v<T> || std::is_same_v<T, std::string>) {
      const explore::FieldClass* entry = explore::find_field_class(owner, member);
      if (entry != nullptr) used.insert(entry);
      if (entry == nullptr && std::is_integral_v<T>) unclassified.insert(std::string(owner).append(" ").append(member));
    } else if constexpr (Described<T>) {
      if (!types_.insert(explore::type_name<T>()).second) return;
      const T value{};
      T::each_field(value, [&]<class F>(const char* name, const F&) { add<F>(explore::type_name<T>(), name); });
    } else if constexpr (requires(T value) { value.has_value(); }) {
      add<typename T::value_type>(owner, member);
    } else if constexpr (requires(T value) { value.index(); }) {
      add_alternatives(std::type_identity<T>(), owner, member);
    } else if constexpr (requires { typename T::first_type; }) {
      add<std::remove_const_t<typename T::first_type>>(owner, member);
      add<typename T::second_type>(owner, member);
    } else {
      add<std::remove_cvref_t<decltype(*std::declval<const T&>().begin())>>(owner, member);
    }
  }

  std::set<std::string> unclassified;
  std::set<const explore::FieldClass*> used;

 private:
  template <class... Ts>
  void add_alternatives(std::type_identity<std::variant<Ts...>>, std::string_view owner, std::string_view member) {
    (add<Ts>(owner, member), ...);
  }

  std::set<std::string_view> types_;
};

}  // namespace lockstep::field_test

TEST_CASE("every integer in the explored state is classified, and every class is in use") {
  field_test::FieldCensus census;
  census.add<sim::World>();
  census.add<explore::ClientPart>();
  census.add<explore::DatabasePart>();
  census.add<explore::RedisPart>();
  for (const std::string& field : census.unclassified) {
    FAIL_CHECK("The explorer does not know what this integer means: "
               << field << ". Add it to kFieldRows in app/explore/state_fields.cpp, with a class from state_fields.h.");
  }
  for (const explore::FieldClass& entry : explore::field_classes()) {
    INFO(entry.type << " " << entry.member
                    << " is listed twice or is not in the state. Remove it from app/explore/state_fields.cpp.");
    CHECK(census.used.contains(&entry));
  }
}

TEST_CASE("a new integer is reported as unclassified whatever its name and container") {
  field_test::FieldCensus census;
  census.add<field_test::NewRecipe>();
  CHECK(census.unclassified == std::set<std::string>{"field_test::NewRecipe client", "field_test::NewRecipe rows",
                                                     "field_test::NewRecipe sent"});
}

TEST_CASE("an integer is not forgotten or relabeled because another type has a member of its name") {
  const scenario::Scenario scenario = alike(2, {{"pause", 1}});
  field_test::NewRecipe recipe;
  recipe.link.sent = 7;
  explore::Forgetting forgetting(explore::numbering_of(scenario));
  explore::walk(recipe, forgetting);
  CHECK(recipe.sent == 7);
  CHECK(recipe.link.sent == 0);

  explore::Identities identities(scenario, 1);
  const explore::Places swapped = {1, 0};
  explore::Relabeling relabeling(identities, swapped);
  explore::walk(recipe, relabeling);
  CHECK(recipe.client == 0);
  CHECK(recipe.link.client == 1);
}

TEST_CASE("a claim that has lapsed in a run is still lapsed when a search starts from there") {
  const auto scenario = scenario::scenario_from_json(
      {{"clients", {{{"id", "A"}, {"recipe", "task_worker"}}}}, {"resource", {{"tasks", {"a", "b"}}}}}, "test", "");
  REQUIRE(scenario);
  sim::World world = sim::initial_world(scenario.value());
  world.now_us = 5 * kSecond;
  world.tasks->tasks = {{.key = "a", .state = tasks::State::kRunning, .claim = 1, .until_us = 4 * kSecond},
                        {.key = "b", .state = tasks::State::kRunning, .claim = 1, .until_us = 7 * kSecond}};
  const std::optional<sim::World> start = explore::standstill(scenario.value(), world);
  const std::vector<sim::Task> tasks = start ? start->tasks->tasks : std::vector<sim::Task>();
  REQUIRE(tasks.size() == 2);
  CHECK(tasks[0].until_us == 0);
  CHECK(tasks[1].until_us == 2 * kSecond);
}
