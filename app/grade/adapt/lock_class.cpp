#include "grade/adapt/lock_class.h"

#include <algorithm>
#include <functional>
#include <iterator>
#include <optional>

namespace lockstep::grade::adapt {
namespace {

/// A lower rank is a better match.
using Rank = std::optional<int>;

Rank rank_as_unlock(const Method& method) {
  const Words words = words_of(method.name);
  const std::string name = join(words, "");
  if (name == "unlock") return 0;
  if (name == "release" || name == "releaselock") return 1;
  if (words.empty() || contains({"is", "on", "wait", "await", "test", "force"}, words[0])) return std::nullopt;
  if (name.contains("unlock")) return 2;
  if (name.starts_with("un") && name.ends_with("lock") && name != "unblock") return 2;
  if (words.back() == "lock" && contains({"release", "un", "free", "delete", "remove", "close"}, words[0])) return 2;
  if (method.name == "__exit__") return 3;
  return name == "close" ? Rank(4) : std::nullopt;
}

/// Whether the method's result is a grant that it has acquired, as opposed to a lock object that is still to be locked.
bool returns_grant(const Method& method) {
  return contains_any(method.calls, {".acquire", ".lock", ".create", ".createEphemeral", ".createEphemeralSequential"});
}

Rank rank_as_lock(const Method& method) {
  const Words words = words_of(method.name);
  const std::string name = join(words, "");
  if (words.empty() || rank_as_unlock(method)) return std::nullopt;
  if (contains(method.flags, "around"))
    return contains(words, "read") ? std::nullopt : Rank(name.contains("lock") ? 6 : 7);
  const bool returns_lock = contains_any(words_of(method.result), {"lock", "mutex"});
  if (returns_lock && contains({"get", "create", "new"}, words[0]) && !returns_grant(method)) return std::nullopt;
  if (name == "lock") return 0;
  if (contains({"acquire", "acquirelock", "getlock"}, name)) return 1;
  if (method.name == "__enter__") return 5;
  if (contains(method.flags, "context") && name.contains("lock")) return 5;
  if (name == "lockinterruptibly") return 2;
  const bool ends_in_lock = name.ends_with("lock") && !contains({"block", "clock", "unblock"}, words.back());
  if (!ends_in_lock && !contains(words, "acquire")) return std::nullopt;
  if (contains_any(words, {"is", "has", "have", "holds", "on", "wait", "await", "waiting", "watch", "check", "init",
                           "set", "test", "read", "with", "new", "renew"})) {
    return std::nullopt;
  }
  if (contains({"try", "trylock", "attempt"}, words[0]) || contains_any(words, {"write", "multi"})) return 3;
  return words[0] == "create" ? 4 : 2;
}

Words best_names(const std::vector<Method>& methods, const std::function<Rank(const Method&)>& rank_of) {
  Rank best;
  Words names;
  for (const Method& method : methods) {
    const Rank rank = contains(method.flags, "private") ? std::nullopt : rank_of(method);
    if (!rank || (best && *rank > *best)) continue;
    if (rank != best) names.clear();
    best = rank;
    if (!contains(names, method.name)) names.push_back(method.name);
  }
  // Of acquireLock() and the getLock() that it calls, the caller is the entry point.
  Words outer = names;
  for (const Method& method : methods) {
    if (!contains(names, method.name)) continue;
    std::erase_if(outer, [&](const std::string& name) { return name != method.name && contains(method.calls, name); });
  }
  return outer.empty() ? names : outer;
}

bool same_signature(const Method& a, const Method& b, bool java) {
  const auto same_type = [](const Parameter& x, const Parameter& y) { return x.type == y.type; };
  return a.name == b.name && (!java || std::equal(a.parameters.begin(), a.parameters.end(), b.parameters.begin(),
                                                  b.parameters.end(), same_type));
}

std::vector<Method> library_methods(const std::string& base, bool java) {
  std::vector<Method> methods = {{.name = "acquire", .result = "void"}, {.name = "release", .result = "void"}};
  if (java ? !base.starts_with("InterProcess") : !contains({"Lock", "WriteLock", "Semaphore"}, base)) return {};
  if (java) {
    methods.push_back({.name = "acquire", .result = "boolean", .parameters = {{"long", "time"}, {"TimeUnit", "unit"}}});
  } else {
    methods.front().parameters = {{"bool", "blocking", true}, {"float", "timeout", true}};
  }
  methods.push_back({.name = std::string(kConstructor), .parameters = {{"KazooClient", "client"}, {"str", "path"}}});
  return methods;
}

}  // namespace

std::vector<Method> methods_of(const Inventory& inventory, const Class& type) {
  std::vector<Method> methods = type.methods;
  const auto inherit = [&](const std::vector<Method>& inherited) {
    for (const Method& method : inherited) {
      const auto overrides = [&](const Method& own) { return same_signature(own, method, inventory.java); };
      if (method.name.starts_with('<') && inventory.java) {
        // Not inherited, but its calls count as the class's own.
        methods.push_back({.name = "<super>", .flags = {"private"}, .calls = method.calls});
      } else if (std::none_of(methods.begin(), methods.end(), overrides)) {
        methods.push_back(method);
      }
    }
  };
  std::vector<const Class*> lineage = {&type};
  for (size_t next = 0; next < lineage.size(); ++next) {
    for (const std::string& name : lineage[next]->bases) {
      const auto base = std::find_if(inventory.classes.begin(), inventory.classes.end(), [&](const Class& other) {
        return other.simple_name() == name && !contains(other.flags, "module") &&
               inventory.reaches(type.file, other.file) &&
               std::find(lineage.begin(), lineage.end(), &other) == lineage.end();
      });
      inherit(base == inventory.classes.end() ? library_methods(name, inventory.java) : base->methods);
      if (base != inventory.classes.end()) lineage.push_back(&*base);
    }
  }
  if (!inventory.java) inherit({{.name = std::string(kConstructor)}});
  if (!inventory.java || !unlock_method_names(methods).empty()) return methods;
  for (Method& method : methods) {
    const bool releases = contains_any(calls_from({method.name}, methods), {".release", ".unlock", ".delete"}) ||
                          contains(words_of(method.name), "lock");
    if (releases && job_parameter(inventory, method)) method.flags.emplace_back("around");
  }
  return methods;
}

Words lock_method_names(const std::vector<Method>& methods) { return best_names(methods, rank_as_lock); }
Words unlock_method_names(const std::vector<Method>& methods) { return best_names(methods, rank_as_unlock); }

Words calls_from(Words names, const std::vector<Method>& methods) {
  Words calls;
  for (size_t next = 0; next < names.size(); ++next) {
    for (const Method& method : methods) {
      if (method.name != names[next]) continue;
      for (const std::string& call : method.calls) {
        if (!contains(calls, call)) calls.push_back(call);
        if (!contains(names, call)) names.push_back(call);
      }
    }
  }
  return calls;
}

std::optional<size_t> job_parameter(const Inventory& inventory, const Method& method) {
  for (size_t index = 0; index < method.parameters.size(); ++index) {
    const std::string& name = method.parameters[index].type;
    const bool is_own = std::any_of(inventory.classes.begin(), inventory.classes.end(), [&](const Class& type) {
      return type.simple_name() == name && contains(type.flags, "interface");
    });
    if (is_own || contains({"Runnable", "Callable", "Supplier"}, name)) return index;
  }
  return std::nullopt;
}

std::optional<size_t> timeout_parameter(const Method& method, bool java) {
  const std::vector<Parameter>& all = method.parameters;
  const bool has_unit =
      std::any_of(all.begin(), all.end(), [](const Parameter& one) { return one.type == "TimeUnit"; });
  for (size_t index = 0; index < all.size(); ++index) {
    const Words words = words_of(all[index].name);
    const bool is_number = contains({"int", "Integer", "long", "Long", "float", "Duration"}, all[index].type) ||
                           (!java && all[index].type == "?" && words != Words{"wait"});
    if (!is_number || contains_any(words, {"lease", "expire", "expiry", "expiration", "ttl", "session", "sleep",
                                           "interval", "hold", "retry", "connection"}))
      continue;
    if (has_unit || contains_any(words, {"timeout", "time", "wait", "seconds", "millis", "ms"})) return index;
  }
  return std::nullopt;
}

const Method* wait_method(const std::string& lock_name, const std::vector<Method>& methods) {
  const auto waits = [&](const std::string& name) {
    return contains_any(calls_from({name}, methods), {".await", ".wait", "wait", ".acquire", ".tryAcquire", ".take"});
  };
  if (waits(lock_name)) return nullptr;
  const auto found = std::find_if(methods.begin(), methods.end(), [&](const Method& method) {
    const Words words = words_of(method.name);
    return !words.empty() && contains({"wait", "await"}, words[0]) && !contains_any(words, {"connect", "connection"}) &&
           method.parameters.empty() && !contains(method.flags, "private") && waits(method.name);
  });
  return found == methods.end() ? nullptr : &*found;
}

bool implements(const Inventory& inventory, const Class& type, const std::string& base) {
  Words bases = type.bases;
  for (size_t next = 0; next < bases.size(); ++next) {
    for (const Class& other : inventory.classes) {
      if (other.simple_name() != bases[next] || !inventory.reaches(type.file, other.file)) continue;
      if (bases[next] == base) return false;  // The user's own class of that name promises nothing.
      std::copy_if(other.bases.begin(), other.bases.end(), std::back_inserter(bases),
                   [&](const std::string& name) { return !contains(bases, name); });
    }
  }
  return contains(bases, base);
}

std::string signature_of(const Method& method, bool java) {
  Words parameters;
  for (const Parameter& parameter : method.parameters) parameters.push_back(java ? parameter.type : parameter.name);
  return method.name + "(" + join(parameters, ", ") + ")";
}

bool is_setup_method(const Method& method) {
  if (contains(method.flags, "setup")) return true;
  const Words words = words_of(method.name);
  if (words.empty() || method.name.starts_with('<') || contains(method.flags, "private")) return false;
  return contains({"init", "initialize", "connect"}, words[0]) ||
         contains({"start", "open", "setup", "afterpropertiesset", "createconnection"}, join(words, ""));
}

}  // namespace lockstep::grade::adapt
