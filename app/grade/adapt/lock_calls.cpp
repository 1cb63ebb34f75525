#include "grade/adapt/lock_calls.h"

#include <algorithm>
#include <map>
#include <optional>
#include <tuple>
#include <utility>

#include "grade/adapt/arguments.h"
#include "grade/adapt/lock_class.h"
#include "grade/adapt/tokens.h"
#include "i18n/messages.h"

namespace lockstep::grade::adapt {
namespace {

struct Call {
  const Method* method = nullptr;
  std::vector<std::pair<Parameter, Argument>> arguments = {};

  bool has(Role role) const {
    return std::any_of(arguments.begin(), arguments.end(), [&](const auto& one) { return one.second.role == role; });
  }
  int size() const { return static_cast<int>(arguments.size()); }
};

constexpr int kHelperDepthMax = 3;

std::string shown_value(const Argument& argument) {
  if (argument.role == Role::kUnknown) return "null";
  if (argument.role == Role::kName) return '"' + argument.value + '"';
  if (argument.value == "unstarted") return "<CuratorFramework>";
  if (argument.role == Role::kJob) return "<job>";
  if (argument.role == Role::kHelper) return "<" + argument.value.substr(4) + ">";
  if (argument.role == Role::kSettings) return "<" + join(split(argument.value, ';'), " ") + ">";
  return argument.role == Role::kClient || argument.role == Role::kListener ? "<" + argument.value + ">"
                                                                            : argument.value;
}

class CallPlanner {
 public:
  CallPlanner(const Inventory& inventory, const Class& type, int depth = 0)
      : inventory_(inventory),
        java_(inventory.java),

        depth_(depth),
        type_(type),
        methods_(methods_of(inventory, type)),
        chooser_(inventory, type.file) {}

  LockCalls plan(const std::string& lock_name, const std::string& unlock_name) {
    if (lock_name.empty() || unlock_name.empty()) return plan_object();
    // Of tryLock() and tryLock(time, unit), only the second waits.
    const bool tries = contains_any(words_of(lock_name), {"try", "trylock", "attempt"});
    const Call lock = best_call(
        lock_name, [&](const Call& call) { return (tries && call.has(Role::kSetting) ? 100 : 0) - call.size(); });
    const Call unlock = best_call(unlock_name, [](const Call& call) { return -call.size(); }, &lock);
    const bool is_static = contains(lock.method->flags, "static") && contains(unlock.method->flags, "static");
    const Call creation = is_static ? Call{} : best_creation();
    for (const Call* call : {&lock, &unlock, &creation}) note_obstacle(*call);

    if (creation.method != nullptr) {
      calls_.setup.push_back(add(StepKind::kCreate, creation));
      calls_.plan.back().has_alternatives = creations().size() > 1;
    }
    add_setup(creation, lock_name);
    const bool locks_itself =
        creation.method != nullptr && contains(calls_from({creation.method->name}, methods_), lock_name);
    calls_.lock = locks_itself ? callee(creation) + "()" : add(StepKind::kLock, lock);
    const bool is_context = contains(lock.method->flags, "context");
    const bool is_around = contains(lock.method->flags, "around");
    calls_.unlock = is_context ? "__exit__()" : is_around ? "return" : add(StepKind::kUnlock, unlock);
    if (is_context) add_flag(StepKind::kContext);
    const std::string& result = lock.method->result;
    const bool is_checked = !is_context && !is_around && (java_ ? result != "void" : result == "boolean");
    if (is_checked) add_flag(StepKind::kChecked);
    const Method* wait = result == "boolean" && !locks_itself ? wait_method(lock_name, methods_) : nullptr;
    if (wait != nullptr) add(StepKind::kWait, {wait});
    const bool closes = contains_any(calls_from({unlock_name}, methods_), {".close", ".stop", ".closeQuietly"});
    if (unlock_name != "close" && !closes && !locks_itself) add_flag(StepKind::kReusable);
    add_queries(lock);
    const bool acquires_in_call = !add_signal(creation, lock) && !locks_itself && !is_context;
    if (acquires_in_call) add_timed_lock(lock);
    add_other_methods(lock, /*can_call=*/acquires_in_call && !is_around);
    return calls_;
  }

 private:
  /// Creates and sets up an object, without locking.
  LockCalls plan_object() {
    const Call creation = best_creation();
    note_obstacle(creation);
    calls_.setup.push_back(add(StepKind::kCreate, creation));
    add_setup(creation, {});
    return calls_;
  }

  /// `lock` is given for the unlock method, which may want the same arguments or the result.
  Call bind(const Method& method, const Call* lock = nullptr) const {
    Call call = {&method};
    for (const Parameter& parameter : method.parameters) {
      Argument argument = argument_for(parameter);
      const bool locates_lock =
          argument.role == Role::kClient || argument.role == Role::kAddress || argument.role == Role::kPath;
      if (parameter.optional && !(locates_lock && parameter.default_value == DefaultValue::kUnset)) continue;
      // A lock method that takes a callback may return before it holds the lock, or after it has released it.
      if (argument.role == Role::kListener && is_lock_method(method)) argument = {};
      if (contains(method.flags, "around") &&
          &parameter == &method.parameters[job_parameter(inventory_, method).value_or(0)])
        argument = job_for(parameter);
      if (lock != nullptr) argument = carried_over(parameter, *lock).value_or(argument);
      const bool starts_it = contains(method.calls, ".start") && argument.value == "CuratorFramework";
      if (starts_it) argument.value = "unstarted";
      call.arguments.emplace_back(parameter, std::move(argument));
    }
    return call;
  }

  /// "job", or "job:METHOD" if the user's interface also has methods for a timeout or an error.
  Argument job_for(const Parameter& parameter) const {
    const Class* own = own_class(parameter.type);
    for (const Method& method : own == nullptr ? std::vector<Method>() : own->methods) {
      const bool is_failure =
          contains_any(words_of(method.name), {"fail", "failed", "failure", "timeout", "error", "exception", "not"});
      if (!method.name.starts_with('<') && !is_failure) return {Role::kJob, "job:" + method.name};
    }
    return {Role::kJob, "job"};
  }

  bool is_lock_method(const Method& method) const { return contains(lock_method_names({method}), method.name); }

  /// The user's class of this name among those that this class uses; nullptr if there is none.
  const Class* own_class(const std::string& name) const {
    const auto found = std::find_if(inventory_.classes.begin(), inventory_.classes.end(), [&](const Class& other) {
      return other.simple_name() == name && inventory_.reaches(type_.file, other.file);
    });
    return !java_ || found == inventory_.classes.end() ? nullptr : &*found;
  }

  Argument argument_for(const Parameter& parameter) const {
    const Class* own = own_class(parameter.type);
    if (own == nullptr) return chooser_.choose(parameter);
    if (contains(own->flags, "interface")) {
      const auto answers = [](const Method& method) {
        return !method.name.starts_with('<') && method.result != "void";
      };
      if (std::none_of(own->methods.begin(), own->methods.end(), answers)) return {Role::kListener, kListener};
    }
    if (contains(own->flags, "abstract")) own = implementation_of(*own);
    if (own == nullptr || own == &type_ || depth_ == kHelperDepthMax || plan_helper(*own).obstacle) return {};
    return {Role::kHelper, "new:" + own->name};
  }

  const Class* implementation_of(const Class& base) const {
    for (const Class& other : inventory_.classes) {
      if (!contains(other.flags, "abstract") && contains(other.bases, base.simple_name())) return &other;
    }
    return nullptr;
  }

  const LockCalls& plan_helper(const Class& helper) const {
    const auto known = helpers_.find(helper.name);
    if (known != helpers_.end()) return known->second;
    return helpers_[helper.name] = CallPlanner(inventory_, helper, depth_ + 1).plan_object();
  }

  std::optional<Argument> carried_over(const Parameter& parameter, const Call& lock) const {
    for (const auto& [earlier, argument] : lock.arguments) {
      if (earlier.name == parameter.name && earlier.type == parameter.type) return argument;
    }
    const std::string& result = lock.method->result;
    if (java_ ? result == parameter.type : result == "object") return Argument{Role::kSetting, "$result"};
    for (const auto& [earlier, argument] : lock.arguments) {
      if (earlier.type == parameter.type && (argument.role == Role::kPath || argument.role == Role::kName))
        return argument;
    }
    return std::nullopt;
  }

  /// The first call with the highest score. Those that cannot be made, and then private ones, come last.
  template <class Score>
  static Call best_of(const std::vector<Call>& calls, const Score& score) {
    const auto key = [&](const Call& call) {
      return std::tuple(!call.has(Role::kUnknown), !contains(call.method->flags, "private"), score(call));
    };
    return *std::max_element(calls.begin(), calls.end(), [&](const Call& a, const Call& b) { return key(a) < key(b); });
  }

  template <class Score>
  Call best_call(const std::string& name, const Score& score, const Call* lock = nullptr) const {
    std::vector<Call> calls;
    for (const Method& method : methods_) {
      if (method.name == name) calls.push_back(bind(method, lock));
    }
    return best_of(calls, score);
  }

  std::vector<Call> creations() const {
    std::vector<Call> calls;
    for (const Method& method : methods_) {
      const bool is_factory = contains(method.flags, "static") && method.result == type_.simple_name();
      if (method.name == kConstructor || is_factory) calls.push_back(bind(method));
    }
    return calls;
  }

  Call best_creation() const {
    constexpr int kUsedBonus = 10;
    const std::vector<size_t> used = argument_counts_of_new(tokens_of(inventory_, type_.file), type_.simple_name());
    return best_of(creations(), [&](const Call& call) {
      const bool is_used =
          call.method->name == kConstructor && std::count(used.begin(), used.end(), call.method->parameters.size()) > 0;
      const bool connects = call.has(Role::kClient) || call.has(Role::kAddress) || has_connected_helper(call);
      return 100 * (int{connects} + int{call.has(Role::kPath) || call.has(Role::kName)}) + (is_used ? kUsedBonus : 0) -
             call.size();
    });
  }

  bool has_connected_helper(const Call& call) const {
    return std::any_of(call.arguments.begin(), call.arguments.end(), [&](const auto& one) {
      if (one.second.role != Role::kHelper) return false;
      const std::string steps = join(helpers_.at(one.second.value.substr(4)).steps, " ");
      return contains_any(words_of(one.first.type), {"client", "connection"}) || supplies_connection(steps);
    });
  }

  /// Does what a dependency injection container or the demo's main() would.
  void add_setup(const Call& creation, const std::string& lock_name) {
    for (const Parameter& field : type_.injected_fields) {
      const Argument argument = argument_for(field);
      if (creation.method == nullptr || (contains(type_.flags, "settings") && creation.size() > 0)) continue;
      add_step({step_word(StepKind::kSet), field.name, {{field, argument}}});
      if (argument.role != Role::kUnknown) calls_.setup.push_back(field.name + " = " + shown_value(argument));
    }
    for (const Method& method : methods_) {
      if (!method.name.starts_with("set") || method.parameters.size() != 1 || creation.size() > 0) continue;
      const Call call = bind(method);
      const bool wanted = call.has(Role::kClient) || call.has(Role::kAddress) || call.has(Role::kIdentity) ||
                          has_connected_helper(call);
      if (wanted && can_call(method, creation)) calls_.setup.push_back(add(StepKind::kCall, call));
    }
    // Leaves out what the class calls by itself, including from another setup method.
    Words entries = {lock_name, std::string(kConstructor), "<fields>", "<super>"};
    if (creation.method != nullptr) entries.push_back(creation.method->name);
    for (const Method& method : methods_) {
      if (is_setup_method(method)) entries.push_back(method.name);
    }
    Words called = calls_from(entries, methods_);
    called.push_back(lock_name);
    for (const Method& method : methods_) {
      const bool by_factory = creation.method != nullptr && creation.method->name != kConstructor &&
                              contains(creation.method->calls, "." + method.name);
      if (by_factory || contains(called, method.name) || !is_setup_method(method)) continue;
      const Call call = bind(method);
      if (call.has(Role::kUnknown) || !can_call(method, creation)) continue;
      called.push_back(method.name);
      calls_.setup.push_back(add(StepKind::kCall, call));
    }
    if (join(calls_.steps, " ").contains("=ZooKeeper") && chooser_.uses_default_watcher()) {
      add_flag(StepKind::kWatch);
    }
  }

  static bool can_call(const Method& method, const Call& creation) {
    return creation.method != nullptr || contains(method.flags, "static");
  }

  void add_queries(const Call& lock) {
    const bool has_listener = std::any_of(methods_.begin(), methods_.end(), [](const Method& method) {
      return method.parameters.size() == 1 && method.parameters[0].type.ends_with("LockListener");
    });
    for (const Method& method : methods_) {
      if (!method.parameters.empty() || contains(method.flags, "private")) continue;
      const std::string name = join(words_of(method.name), "");
      if (contains({"token", "gettoken", "fencingtoken", "getfencingtoken"}, name)) add(StepKind::kToken, {&method});
      // The shape of ZooKeeper's own WriteLock recipe.
      if (name == "isowner" && has_listener && lock.method->result == "boolean") add(StepKind::kPoll, {&method});
    }
  }

  /// A lock that is handed a listener may report through it that it holds the lock, and return before.
  bool add_signal(const Call& creation, const Call& lock) {
    for (const auto& [parameter, argument] : creation.arguments) {
      const Class* listener = argument.role == Role::kListener ? own_class(parameter.type) : nullptr;
      if (listener == nullptr || (lock.method->result != "void" && lock.method->result != "boolean")) continue;
      for (const Method& method : listener->methods) {
        const Words words = words_of(method.name);
        const bool gets_lock = contains(words, "lock") && contains_any(words, {"get", "got"});
        if (!gets_lock && !contains_any(words, {"acquired", "acquire", "locked", "granted", "success"})) continue;
        add_step({step_word(StepKind::kSignal), method.name});
        return true;
      }
    }
    return contains(calls_.steps, "poll isOwner");
  }

  /// The arguments that say which lock a call is about.
  static Words subject_of(const Call& call) {
    Words values;
    for (const auto& [parameter, argument] : call.arguments) {
      if (argument.role != Role::kSetting && argument.role != Role::kBlocking) values.push_back(argument.value);
    }
    return values;
  }

  /// Gives the parameter this value, also if the call has left it out.
  static void set_argument(Call& call, const Parameter& parameter, const Argument& argument) {
    const auto given = std::find_if(call.arguments.begin(), call.arguments.end(),
                                    [&](const auto& one) { return one.first.name == parameter.name; });
    if (given == call.arguments.end()) {
      call.arguments.emplace_back(parameter, argument);
    } else {
      given->second = argument;
    }
  }

  /// With a short timeout, if the method takes one.
  Call brief_call(const Method& method) const {
    Call call = bind(method);
    if (const std::optional<size_t> index = timeout_parameter(method, java_)) {
      const Parameter& timeout = method.parameters[*index];
      // Without a unit, 1 is short whether it means seconds or milliseconds.
      const bool is_ms = timeout.type == "Duration" || contains_any(words_of(timeout.name), {"ms", "millis"}) ||
                         join(words_of(method.parameters.back().type), "") == "timeunit";
      set_argument(call, timeout, {Role::kSetting, is_ms ? "$LOCKSTEP_TRY_MS" : "1"});
    }
    return call;
  }

  /// Whether its name and its arguments show that the method acquires the same lock as `lock`.
  bool acquires_same_lock(const Method& method, const Call& lock) const {
    const std::string lock_name = join(words_of(lock.method->name), "");
    const Words names = {lock_name, "try" + lock_name,   "trylock", "tryacquire", "trygetlock",
                         "acquire", "lockinterruptibly", "lock",    "enter"};
    const Call call = bind(method);
    return !contains(method.flags, "private") && contains(names, join(words_of(method.name), "")) &&
           !call.has(Role::kUnknown) && subject_of(call) == subject_of(lock);
  }

  /// The lock method with a short timeout, or its try method for the same lock.
  void add_timed_lock(const Call& lock) {
    for (const Method& method : methods_) {
      if (!timeout_parameter(method, java_) || !acquires_same_lock(method, lock)) continue;
      add(StepKind::kTry, brief_call(method));
      if (method.result != "void") add_flag(StepKind::kTryChecked);
      return;
    }
  }

  void add_other_method(const Call& call, const std::string& signature) {
    const Method& method = *call.method;
    const bool is_checked = java_ ? method.result != "void" : method.result == "boolean" && method.name != "__enter__";
    add(is_checked ? StepKind::kOtherChecked : StepKind::kOther, call);
    calls_.other_methods.push_back({method.name, signature, !method.parameters.empty()});
  }

  /// A method that the lock method calls may be only one of its steps, unless the interface Lock says what it does.
  void add_other_methods(const Call& lock, bool can_call) {
    const Words steps_of_lock = calls_from({lock.method->name}, methods_);
    const bool is_lock = java_ && implements(inventory_, type_, "Lock");
    for (const Method& method : methods_) {
      if (&method == lock.method || !is_lock_method(method)) continue;
      const bool is_step = contains(steps_of_lock, method.name) && !timeout_parameter(method, java_);
      const bool is_public = !java_ || contains(method.flags, "public") || method.flags == lock.method->flags;
      if (can_call && acquires_same_lock(method, lock) && (is_lock || (is_public && !is_step))) {
        add_other_method(brief_call(method), signature_of(method, java_));
      } else if (is_public) {
        calls_.untried_methods.push_back(signature_of(method, java_));
      }
    }
    for (const Parameter& parameter : lock.method->parameters) {
      if (can_call && argument_for(parameter).role == Role::kBlocking) add_opposite_call(lock, parameter);
    }
  }

  /// The lock method with the other value of a flag such as `blocking`.
  void add_opposite_call(Call call, const Parameter& flag) {
    const bool turns_on = flag.default_value == DefaultValue::kFalse;
    set_argument(call, flag, {Role::kBlocking, turns_on ? "true" : "false"});
    const std::string python_value = turns_on ? "=True" : "=False";
    add_other_method(call, call.method->name + "(" + flag.name + (java_ ? " = false" : python_value) + ")");
  }

  void add_flag(StepKind kind) { add_step({step_word(kind)}); }

  /// After the steps that make its helpers.
  void add_step(PlanStep step) {
    Words words = {step.kind};
    if (!step.name.empty()) words.push_back(step.name);
    bool is_possible = true;
    for (const auto& [parameter, argument] : step.arguments) {
      if (argument.role == Role::kHelper) add_helper(argument.value.substr(4));
      is_possible = is_possible && argument.role != Role::kUnknown;
      words.push_back((java_ ? parameter.type : parameter.name) + "=" + argument.value);
    }
    if (is_possible) calls_.steps.push_back(join(words, " "));
    calls_.plan.push_back(std::move(step));
  }

  void add_helper(const std::string& name) {
    if (contains(calls_.steps, "begin " + name)) return;
    const LockCalls& helper = helpers_.at(name);
    add_step({step_word(StepKind::kBegin), name});
    calls_.steps.insert(calls_.steps.end(), helper.steps.begin(), helper.steps.end());
    calls_.plan.insert(calls_.plan.end(), helper.plan.begin(), helper.plan.end());
    add_flag(StepKind::kEnd);
  }

  /// Adds a step, and returns it as code.
  std::string add(StepKind kind, const Call& call) {
    add_step({step_word(kind), call.method->name, call.arguments, contains(call.method->flags, "static"),
              call.method->result});
    Words values;
    for (const auto& [parameter, argument] : call.arguments)
      values.push_back(parameter.name + "=" + shown_value(argument));
    return callee(call) + "(" + join(values, ", ") + ")";
  }

  std::string callee(const Call& call) const {
    return call.method->name == kConstructor ? type_.simple_name() : call.method->name;
  }

  void note_obstacle(const Call& call) {
    for (const auto& [parameter, argument] : call.arguments) {
      if (argument.role != Role::kUnknown || calls_.obstacle) continue;
      const std::string declared = java_ ? parameter.type + " " + parameter.name : parameter.name;
      calls_.obstacle = {inventory_.files[type_.file].path, "",
                         i18n::diagnostic("adapt.unknown_argument", declared, callee(call))};
    }
  }

  const Inventory& inventory_;
  bool java_;

  int depth_;  // 0: the lock; 1: its helper; and so on
  const Class& type_;
  std::vector<Method> methods_;
  ArgumentChooser chooser_;
  mutable std::map<std::string, LockCalls> helpers_;  // By class.
  LockCalls calls_;
};

}  // namespace

std::string step_word(StepKind kind) {
  switch (kind) {
    case StepKind::kCreate: return "create";
    case StepKind::kSet: return "set";
    case StepKind::kCall: return "call";
    case StepKind::kBegin: return "begin";
    case StepKind::kEnd: return "end";
    case StepKind::kWatch: return "watch";
    case StepKind::kLock: return "lock";
    case StepKind::kUnlock: return "unlock";
    case StepKind::kToken: return "token";
    case StepKind::kPoll: return "poll";
    case StepKind::kTry: return "try";
    case StepKind::kSignal: return "signal";
    case StepKind::kChecked: return "checked";
    case StepKind::kTryChecked: return "try-checked";
    case StepKind::kContext: return "context";
    case StepKind::kReusable: return "reusable";
    case StepKind::kWait: return "wait";
    case StepKind::kOther: return "other";
    case StepKind::kOtherChecked: return "other-checked";
  }
  return {};
}

Words PlanStep::guesses() const {
  Words guessed;
  if (is(StepKind::kTry) || is(StepKind::kOther) || is(StepKind::kOtherChecked)) return guessed;
  if (has_alternatives) guessed.push_back(i18n::diagnostic("adapt.guess.constructor"));
  if (is(StepKind::kWait)) guessed.push_back(i18n::diagnostic("adapt.guess.wait", name));
  for (const auto& [parameter, argument] : arguments) {
    const bool is_sure = argument.role == Role::kClient || argument.role == Role::kAddress ||
                         argument.role == Role::kPath || argument.value == "$result";
    if (!is_sure || argument.is_inferred) guessed.push_back(parameter.name + " = " + shown_value(argument));
  }
  return guessed;
}

bool supplies_connection(const std::string& steps) {
  const Words signs = {"=ZooKeeper",         "=CuratorFramework", "=unstarted",        "=ZkClient",
                       "=InterProcessMutex", "=KazooClient",      "=$LOCKSTEP_CONNECT"};
  return has_any(steps, signs);
}

LockCalls draft_calls(const Inventory& inventory, const Class& type, const std::string& lock,
                      const std::string& unlock) {
  return CallPlanner(inventory, type).plan(lock, unlock);
}

}  // namespace lockstep::grade::adapt
