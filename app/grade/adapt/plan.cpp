#include "grade/adapt/plan.h"

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include "grade/adapt/lock_calls.h"
#include "grade/adapt/lock_class.h"
#include "grade/adapt/tokens.h"
#include "grade/code_location.h"
#include "i18n/messages.h"
#include "platform/data_folder.h"

namespace lockstep::grade::adapt {
namespace {

using i18n::diagnostic;
using scenario::Problem;
using scenario::Result;
using Classes = std::vector<const Class*>;

bool has_method(const std::vector<Method>& methods, const std::string& name, const std::string& flag = {}) {
  return std::any_of(methods.begin(), methods.end(), [&](const Method& method) {
    return method.name == name && (flag.empty() || contains(method.flags, flag));
  });
}

std::string source_name(const Class& type) { return join(split(type.name, '$'), "."); }

Words names_of(const Classes& classes) {
  Words names;
  for (const Class* type : classes) names.push_back(source_name(*type));
  return names;
}

class Planner {
 public:
  Planner(const Inventory& inventory, const std::string& input, bool is_folder, const LockSelection& selection,
          std::vector<Candidate>& candidates)
      : inventory_(inventory), input_(input), is_folder_(is_folder), selection_(selection), candidates_(candidates) {}

  Result<Plan> plan() {
    const Classes all = eligible_classes();
    const Classes named = where(all, [&](const Class& type) {
      return selection_.class_name.empty() || ("." + source_name(type)).ends_with("." + selection_.class_name);
    });
    if (named.empty() && !selection_.class_name.empty()) {
      return Problem{"--class", "",
                     diagnostic("adapt.unknown_class", selection_.class_name, join(names_of(all), ", "))};
    }
    const bool may_run_main =
        selection_.lock.empty() && selection_.unlock.empty() && (is_folder_ || selection_.class_name.empty());
    const Classes mains = where(named, [&](const Class& type) { return may_run_main && is_program(type); });
    const Classes programs =
        where(mains, [&](const Class& type) { return inventory_.mentions(type.file, "lockstep:"); });
    if (!programs.empty()) return plan_program(programs, true);

    Classes locks = where(named, [&](const Class& type) { return is_lock(type); });
    if (locks.empty() && !selection_.class_name.empty()) locks = named;
    if (selection_.class_name.empty()) leave_out_parts(locks);
    prefer(locks, [](const Class& type) { return !contains(type.flags, "module"); });
    prefer(locks,
           [&](const Class& type) { return source_name(type) == selection_.class_name || is_named_like_input(type); });
    if (locks.size() > 1) return ambiguity("--class", names_of(locks), &LockSelection::class_name);
    if (!locks.empty()) return plan_class(*locks.front());
    const bool knows_lockstep =
        !mains.empty() && (inventory_.mentions(0, "lockstep") || inventory_.mentions(0, "LOCKSTEP_"));
    if (!is_folder_ && knows_lockstep) return plan_program(mains, false);
    return no_lock(named);
  }

  const std::optional<Plan>& draft() const { return draft_; }

  std::optional<Plan> plan_inner_class(const Plan& program) {
    Classes locks = where(eligible_classes(), [&](const Class& type) {
      return is_lock(type) && inventory_.reaches(program.file, type.file);
    });
    prefer(locks, [](const Class& type) { return !contains(type.flags, "module"); });
    leave_out_parts(locks);
    if (locks.size() != 1) return std::nullopt;
    const auto plan = plan_class(*locks.front());
    return plan ? std::optional(plan.value()) : std::nullopt;
  }

 private:
  template <class Condition>
  static Classes where(Classes classes, const Condition& condition) {
    std::erase_if(classes, [&](const Class* type) { return !condition(*type); });
    return classes;
  }

  template <class Condition>
  static void prefer(Classes& classes, const Condition& condition) {
    if (Classes better = where(classes, condition); !better.empty()) classes = std::move(better);
  }

  Classes eligible_classes() const {
    Classes classes;
    for (const Class& type : inventory_.classes) {
      const bool can_run = !contains(type.flags, "abstract") || has_method(type.methods, "main");
      if (can_run && (is_folder_ || type.file == 0)) classes.push_back(&type);
    }
    return classes;
  }

  bool is_named_like_input(const Class& type) const {
    return !is_folder_ &&
           join(words_of(type.simple_name()), "") == join(words_of(std::filesystem::path(input_).stem().string()), "");
  }

  bool is_program(const Class& type) const {
    if (inventory_.java) return has_method(methods_of(inventory_, type), "main");
    return contains(type.flags, "module") && contains(inventory_.files[type.file].flags, "main");
  }

  Backend backend(size_t file) const {
    const auto known = backends_.find(file);
    return known != backends_.end() ? known->second : backends_[file] = backend_of(tokens_of(inventory_, file));
  }

  /// A project may also have locks on Redis or a database, whose connections would not be redirected.
  bool uses_zookeeper(const Class& type) const { return backend(type.file) == Backend::kZookeeper; }

  /// Base classes, internals and read locks are parts of a lock, unless there is nothing else.
  void leave_out_parts(Classes& locks) const {
    const Classes all = locks;
    const auto is_part_of = [&](const Class& type, const Class& other) {
      const bool is_hidden = inventory_.java ? !contains(type.flags, "public") : type.simple_name().starts_with('_');
      return contains(other.bases, type.simple_name()) ||
             (is_hidden && (!inventory_.java || contains(other.flags, "public")) &&
              inventory_.reaches(other.file, type.file));
    };
    prefer(locks, [&](const Class& type) {
      return std::none_of(all.begin(), all.end(),
                          [&](const Class* other) { return other != &type && is_part_of(type, *other); });
    });
    prefer(locks, [](const Class& type) {
      const Words words = words_of(type.simple_name());
      return !contains_any(words, {"base", "abstract", "internal", "internals", "test"}) &&
             (!contains(words, "read") || contains(words, "write"));
    });
  }

  /// Says what the code is instead. For ZooKeeper code, the draft has a class to start from if there is just one.
  Problem no_lock(const Classes& classes) {
    std::vector<Backend> used;
    for (const Class* type : classes) used.push_back(backend(type->file));
    const auto has = [&](Backend one) { return std::find(used.begin(), used.end(), one) != used.end(); };
    if (!has(Backend::kZookeeper) && has(Backend::kRedis))
      return {input_, "", diagnostic("adapt.redis_lock", "L27", platform::program_command())};
    if (!has(Backend::kZookeeper) && has(Backend::kDatabase))
      return {input_, "", diagnostic("adapt.database_lock", "L25", platform::program_command())};
    Classes likely = where(classes, [&](const Class& type) { return uses_zookeeper(type); });
    prefer(likely, [](const Class& type) { return !contains(type.flags, "module"); });
    prefer(likely, [](const Class& type) { return contains_any(words_of(type.simple_name()), {"lock", "mutex"}); });
    if (!likely.empty()) note_draft(*likely.front(), {}, {});
    return {input_, "", diagnostic("adapt.no_lock")};
  }

  LockCalls note_draft(const Class& type, const std::string& lock, const std::string& unlock) {
    const bool is_script = lock.empty() && contains(type.flags, "module");
    LockCalls calls = is_script ? LockCalls() : draft_calls(inventory_, type, lock, unlock);
    draft_ = {.file = type.file, .type = &type, .calls = calls.plan};
    return calls;
  }

  Words lock_names(const std::vector<Method>& methods) const {
    if (selection_.lock.empty()) return lock_method_names(methods);
    return has_method(methods, selection_.lock) ? Words{selection_.lock} : Words{};
  }

  Words unlock_names(const std::vector<Method>& methods, const std::string& lock) const {
    if (!selection_.unlock.empty()) return has_method(methods, selection_.unlock) ? Words{selection_.unlock} : Words{};
    if (has_method(methods, lock, "context") || has_method(methods, lock, "around")) return {lock};
    Words names = unlock_method_names(methods);
    // Of several, writeUnlock() belongs to writeLock().
    Words counterpart = words_of(lock);
    std::replace(counterpart.begin(), counterpart.end(), std::string("lock"), std::string("unlock"));
    for (const std::string& name : names) {
      if (join(words_of(name), "") == join(counterpart, "")) return {name};
    }
    return names;
  }

  bool is_lock(const Class& type) const {
    const std::vector<Method> methods = methods_of(inventory_, type);
    const Words locks = lock_names(methods);
    return !contains(type.flags, "abstract") && !locks.empty() && !unlock_names(methods, locks.front()).empty() &&
           uses_zookeeper(type);
  }

  Problem ambiguity(const std::string& option, const Words& names, std::string LockSelection::* member) {
    for (const std::string& name : names) {
      candidates_.push_back({name, selection_});
      candidates_.back().selection.*member = name;
    }
    const std::string choose = diagnostic("adapt.ambiguous", option, join(names, ", "));
    return {input_, "", option == "--class" ? diagnostic("adapt.all_classes", choose) : choose};
  }

  Result<Plan> plan_program(Classes programs, bool speaks_protocol) {
    prefer(programs, [&](const Class& type) { return is_named_like_input(type); });
    if (programs.size() > 1 && is_folder_) return ambiguity("--class", names_of(programs), &LockSelection::class_name);
    Plan plan = {.file = programs.front()->file, .type = programs.front(), .speaks_protocol = speaks_protocol};
    if (!speaks_protocol) plan.adaptation.notes.push_back(i18n::both("adapt.note.run_as_program"));
    if (is_folder_)
      plan.adaptation.notes.push_back(i18n::both("adapt.note.program", shown_code(inventory_.files[plan.file].path)));
    return plan;
  }

  Result<Plan> plan_class(const Class& type) {
    const std::vector<Method> methods = methods_of(inventory_, type);
    const Words locks = lock_names(methods);
    if (locks.size() > 1) return ambiguity("--lock", locks, &LockSelection::lock);
    const Words unlocks = locks.empty() ? Words{} : unlock_names(methods, locks.front());
    if (unlocks.size() > 1) return ambiguity("--unlock", unlocks, &LockSelection::unlock);
    if (unlocks.empty()) {
      note_draft(type, {}, {});
      Words names;
      for (const Method& method : methods) {
        if (!method.name.starts_with('<') && !contains(names, method.name)) names.push_back(method.name);
      }
      return Problem{
          input_, "",
          diagnostic("adapt.no_method", source_name(type), locks.empty() ? "--lock" : "--unlock", join(names, ", "))};
    }
    const LockCalls made = note_draft(type, locks.front(), unlocks.front());
    if (made.obstacle) return *made.obstacle;
    Adaptation adaptation = {source_name(type), inventory_.files[type.file].path, locks.front(), unlocks.front()};
    adaptation.notes.push_back(
        i18n::both("adapt.note.class", shown_code(adaptation.class_name), shown_code(adaptation.file)));
    if (!made.setup.empty())
      adaptation.notes.push_back(i18n::both("adapt.note.setup", shown_code(join(made.setup, "; "))));
    adaptation.notes.push_back(i18n::both("adapt.note.calls", shown_code(made.lock), shown_code(made.unlock)));
    adaptation.other_methods = made.other_methods;
    adaptation.untried_methods = made.untried_methods;
    for (const PlanStep& step : made.plan) {
      if (!step.is(StepKind::kWait)) continue;
      adaptation.guesses_waiting = true;
      adaptation.notes.push_back(i18n::both("adapt.note.waits", shown_code(adaptation.lock), shown_code(step.name)));
    }
    adaptation.notes.push_back(i18n::both("adapt.note.redirect"));
    return Plan{
        .file = type.file, .type = &type, .steps = made.steps, .adaptation = std::move(adaptation), .calls = made.plan};
  }

  const Inventory& inventory_;
  const std::string& input_;
  bool is_folder_;
  const LockSelection& selection_;
  std::vector<Candidate>& candidates_;
  std::optional<Plan> draft_;
  mutable std::map<size_t, Backend> backends_;  // By file.
};

}  // namespace

Result<Plan> make_plan(const Inventory& inventory, const std::string& input, bool is_folder,
                       const LockSelection& selection, std::vector<Candidate>& candidates, std::optional<Plan>* draft) {
  Planner planner(inventory, input, is_folder, selection, candidates);
  Result<Plan> plan = planner.plan();
  if (draft != nullptr) *draft = planner.draft();
  return plan;
}

std::optional<Plan> plan_inner_class(const Inventory& inventory, const std::string& input, bool is_folder,
                                     const Plan& program, const std::string& ability) {
  if (!program.speaks_protocol || inventory.mentions(program.file, "can " + ability)) return std::nullopt;
  const LockSelection none;
  std::vector<Candidate> candidates;
  return Planner(inventory, input, is_folder, none, candidates).plan_inner_class(program);
}

}  // namespace lockstep::grade::adapt
