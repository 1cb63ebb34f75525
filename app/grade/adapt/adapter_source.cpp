#include "grade/adapt/adapter_source.h"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <set>

#include <fmt/format.h>

#include "grade/code_location.h"
#include "grade/shared_server.h"
#include "i18n/messages.h"

namespace lockstep::grade::adapt {
namespace {

constexpr std::string_view kSourcesMark = "Lockstep adapter for ";
constexpr std::string_view kCheckMark = " CHECK ";

std::string quoted_text(const std::string& text) { return '"' + text + '"'; }

std::string with_lock_path(std::string value) {
  constexpr std::string_view kVariable = "$LOCKSTEP_PATH";
  return value.starts_with(kVariable) ? value.replace(0, kVariable.size(), kLockPath) : value;
}

/// What both languages share: the values and the comments of a draft's steps.
class DraftSteps {
 public:
  DraftSteps(const Plan& draft, bool java) : draft_(draft), java_(java) {}

  /// nullptr if there is none.
  const PlanStep* find(StepKind kind) const {
    const auto found =
        std::find_if(draft_.calls.begin(), draft_.calls.end(), [&](const PlanStep& step) { return step.is(kind); });
    return found == draft_.calls.end() ? nullptr : &*found;
  }

  std::string mark(const std::string& text) const { return (java_ ? "  //" : "  #") + std::string(kCheckMark) + text; }

  /// Empty if the step has no guess. A helper's guesses are marked where it is made.
  std::string comment(const PlanStep& step) const {
    Words names;
    for (const auto& [parameter, argument] : step.arguments) {
      const PlanStep alone = {step.kind, step.name, {{parameter, argument}}};
      if (!alone.guesses().empty() && argument.role != Role::kHelper)
        names.push_back(java_ ? parameter.type + " " + parameter.name : parameter.name);
    }
    if (step.is(StepKind::kWait)) return mark(join(step.guesses(), ""));
    return names.empty() ? "" : mark(join(names, ", "));
  }

  /// For a step that sets up an object. How a helper is made is a guess, and so is how the lock is, if nothing else is.
  std::string setup_comment(const PlanStep& step, bool is_helper) const {
    const auto is_marked = [&](const PlanStep& one) { return one.is(StepKind::kBegin) || !comment(one).empty(); };
    const bool has_methods = find(StepKind::kLock) != nullptr || find(StepKind::kUnlock) != nullptr;
    const bool is_guess = is_helper || step.has_alternatives ||
                          (has_methods && std::none_of(draft_.calls.begin(), draft_.calls.end(), is_marked));
    if (!step.is(StepKind::kCreate) || !is_guess || !comment(step).empty()) return comment(step);
    return mark(i18n::diagnostic("adapt.adapter.check_setup"));
  }

  /// For any argument that is a number or a text.
  std::string literal(const std::string& value) const {
    if (value == "$LOCKSTEP_SESSION_MS") return std::to_string(kSessionTimeout / kMillisecond);
    if (value == "$LOCKSTEP_TRY_MS") return "1000";
    if (value == "$LOCKSTEP_CLIENT" || value == "$LOCKSTEP_CONNECT")
      return fmt::format(fmt::runtime(java_ ? R"(System.getenv("{}"))" : R"(os.environ["{}"])"), value.substr(1));
    const bool is_number = !value.empty() && value.find_first_not_of("0123456789") == std::string::npos;
    return is_number ? value : quoted_text(with_lock_path(value));
  }

 private:
  const Plan& draft_;
  bool java_;
};

class JavaAdapter {
 public:
  JavaAdapter(const Inventory& inventory, const Plan& draft)
      : inventory_(inventory), draft_(draft), steps_(draft, true) {
    const size_t dot = draft.type->name.rfind('.');
    if (dot != std::string::npos) package_ = draft.type->name.substr(0, dot);
  }

  std::string text() {
    const std::string type = name_of(draft_.type->name);
    const bool has_object = steps_.find(StepKind::kCreate) != nullptr;
    const std::string setup = set_up();
    const std::string methods = lock_and_unlock();
    if (client_.empty() && (needs_value_ || steps_.find(StepKind::kLock) == nullptr)) client_ = likely_client();
    const std::string parameter = client_.empty() ? "" : imported(client_) + " client";
    std::string out = package_.empty() ? "" : "package " + package_ + ";\n\n";
    for (const std::string& line : imports_) out += line + "\n";
    out += fmt::format("{}public class {} {{\n", imports_.empty() ? "" : "\n", kAdapterClass);
    if (has_object) out += "  private final " + type + " lock;\n";
    if (!client_.empty()) out += "  private final " + parameter + ";\n";
    out += fields_ + fmt::format("\n  public {}({}) throws Exception {{\n", kAdapterClass, parameter);
    if (!client_.empty()) out += "    this.client = client;\n";
    return out + setup + "  }\n" + methods + (sets_fields_ ? kSetField : "") + "}\n";
  }

 private:
  static constexpr const char* kSetField = R"(
  private static void set(Object owner, String name, Object value) throws Exception {
    var field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    field.set(owner, value);
  }
)";

  std::string name_of(const std::string& qualified) const {
    const bool is_near =
        !package_.empty() && qualified.starts_with(package_ + ".") && qualified.rfind('.') == package_.size();
    return join(split(is_near ? qualified.substr(package_.size() + 1) : qualified, '$'), ".");
  }

  /// For the user to make the missing values from.
  std::string likely_client() const {
    if (inventory_.mentions(draft_.file, "org.apache.curator")) return "CuratorFramework";
    return inventory_.mentions(draft_.file, "ZkClient") ? "ZkClient" : "ZooKeeper";
  }

  static std::string variable_of(const std::string& qualified) {
    std::string name = qualified.substr(qualified.find_last_of(".$") + 1);
    name[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(name[0])));
    return name + "Helper";
  }

  /// Imports a library's type as the user's code does.
  std::string imported(const std::string& type) {
    static const std::map<std::string, std::string> kUsual = {
        {"ZooKeeper", "org.apache.zookeeper"},
        {"ZooDefs", "org.apache.zookeeper"},
        {"CuratorFramework", "org.apache.curator.framework"},
        {"ZkClient", "org.I0Itec.zkclient"},
        {"TimeUnit", "java.util.concurrent"},
        {"Duration", "java.time"},
        {"InterProcessMutex", "org.apache.curator.framework.recipes.locks"}};
    for (const size_t file : inventory_.closure(draft_.file)) {
      for (const std::string& name : inventory_.files[file].imports) {
        if (!name.ends_with("." + type)) continue;
        imports_.insert("import " + name + ";");
        return type;
      }
    }
    if (const auto usual = kUsual.find(type); usual != kUsual.end())
      imports_.insert("import " + usual->second + "." + type + ";");
    return type;
  }

  std::string listener(const Parameter& parameter) const {
    if (parameter.type == "Watcher" || parameter.type == "Consumer") return "event -> {}";
    if (parameter.type == "Runnable") return "() -> {}";
    for (const Class& type : inventory_.classes) {
      std::vector<Method> methods = type.methods;
      std::erase_if(methods, [](const Method& method) { return method.name.starts_with('<'); });
      if (type.simple_name() != parameter.type || methods.size() != 1) continue;
      Words names;
      for (const Parameter& one : methods.front().parameters) names.push_back(one.name + "Ignored");
      return "(" + name_of(type.name) + ") (" + join(names, ", ") + ") -> {}";
    }
    return "null";
  }

  std::string job(const Parameter& parameter) const {
    if (parameter.type == "Runnable") return "job";
    const bool returns = !std::any_of(inventory_.classes.begin(), inventory_.classes.end(), [&](const Class& type) {
      return type.simple_name() == parameter.type && !type.methods.empty() && type.methods.front().result == "void";
    });
    return returns ? "() -> { job.run(); return null; }" : "job::run";
  }

  std::string value_of(const Parameter& parameter, const Argument& argument) {
    const std::string& type = parameter.type;
    if (argument.value == "$result") return "result";
    needs_value_ = needs_value_ || argument.role == Role::kUnknown;
    if (argument.role == Role::kJob) return job(parameter);
    if (argument.value == "InterProcessMutex") {
      client_ = "CuratorFramework";
      return "new " + imported(argument.value) + "(client, " + quoted_text(kLockPath) + ")";
    }
    if (argument.role == Role::kClient) {
      client_ = type;
      return "client";
    }
    if (argument.role == Role::kHelper) return variable_of(argument.value);
    if (argument.role == Role::kListener) return listener(parameter);
    if (argument.role == Role::kUnknown)
      return type == "boolean"                                              ? "false"
             : contains({"double", "float", "short", "byte", "char"}, type) ? "(" + type + ") 0"
                                                                            : "null";
    if (type == "TimeUnit") return imported(type) + "." + argument.value;
    if (type == "List") return imported("ZooDefs") + ".Ids." + argument.value;
    if (argument.role == Role::kBlocking) return argument.value;
    std::string literal = steps_.literal(argument.value);
    if (type == "Duration") return imported(type) + ".ofMillis(" + literal + ")";
    return literal + (type == "byte[]" ? ".getBytes()" : type == "Long" || type == "long" ? "L" : "");
  }

  std::string call(const PlanStep& step, const std::string& type, const std::string& object) {
    Words values;
    for (const auto& [parameter, argument] : step.arguments) values.push_back(value_of(parameter, argument));
    const std::string callee =
        step.name == kConstructor ? "new " + type : (step.is_static ? type : object) + "." + step.name;
    return callee + "(" + join(values, ", ") + ")";
  }

  std::string set_up() {
    std::string out;
    std::vector<std::pair<std::string, std::string>> objects = {{name_of(draft_.type->name), "lock"}};
    for (const PlanStep& step : draft_.calls) {
      if (step.is(StepKind::kBegin)) objects.emplace_back(name_of(step.name), variable_of(step.name));
      const auto [type, object] = objects.back();
      if (step.is(StepKind::kEnd)) objects.pop_back();
      const std::string field = fmt::format("  private {} {};\n", type, object);
      if (step.is(StepKind::kBegin) && !fields_.contains(field)) fields_ += field;
      std::string code;
      if (step.is(StepKind::kCreate)) code = object + " = " + call(step, type, object);
      if (step.is(StepKind::kCall)) code = call(step, type, object);
      if (step.is(StepKind::kWatch) && contains(draft_.type->bases, "Watcher") && object == "lock")
        code = "client.register(lock)";
      if (step.is(StepKind::kSet)) {
        sets_fields_ = true;
        const auto& [parameter, argument] = step.arguments.front();
        code = fmt::format("set({}, {}, {})", object, quoted_text(step.name), value_of(parameter, argument));
      }
      if (!code.empty()) out += fmt::format("    {};{}\n", code, steps_.setup_comment(step, objects.size() > 1));
    }
    return out;
  }

  static std::string method(const std::string& signature, const std::string& body) {
    return "\n  public " + signature + " throws Exception {\n" + body + "  }\n";
  }

  std::string statement(const std::string& start, const PlanStep& step) {
    return "    " + start + call(step, name_of(draft_.type->name), "lock") + ";" + steps_.comment(step) + "\n";
  }

  /// The body of a method that returns whether it holds the lock.
  std::string acquire(const PlanStep& step, const std::string& keep_result) {
    if (step.result == "void") return statement("", step) + "    return true;\n";
    const bool is_flag = step.result == "boolean" || step.result == "Boolean";
    const std::string holds = is_flag                                         ? "result"
                              : step.result == "long" || step.result == "int" ? "true"
                                                                              : "result != null";
    const std::string start = statement("var result = ", step) + keep_result;
    const PlanStep* wait = steps_.find(StepKind::kWait);
    if (!step.is(StepKind::kLock) || wait == nullptr) return start + "    return " + holds + ";\n";
    return start + "    if (" + holds + ") return true;\n" + statement("", *wait) + "    return lock();\n";
  }

  std::string lock_and_unlock() {
    const PlanStep* lock = steps_.find(StepKind::kLock);
    const PlanStep* unlock = steps_.find(StepKind::kUnlock);
    if (lock != nullptr && unlock == nullptr) return method("void lock(Runnable job)", statement("", *lock));
    if (unlock == nullptr) {
      const std::string missing = "    throw new UnsupportedOperationException();";
      return method("void lock()", missing + steps_.mark(i18n::diagnostic("adapt.adapter.call_lock")) + "\n") +
             method("void unlock()", missing + steps_.mark(i18n::diagnostic("adapt.adapter.call_unlock")) + "\n");
    }
    const bool takes_result = std::any_of(unlock->arguments.begin(), unlock->arguments.end(),
                                          [](const auto& one) { return one.second.value == "$result"; });
    std::string keep_result = takes_result ? statement("held = () -> ", *unlock) : "";
    if (takes_result) fields_ += "  private AutoCloseable held;\n";
    std::string queries;
    if (const PlanStep* token = steps_.find(StepKind::kToken)) {
      queries = method("Object fencingToken()", statement("return ", *token));
    } else if (lock != nullptr && (lock->result == "long" || lock->result == "Long")) {
      fields_ += "  private Long token;\n";
      keep_result += "    token = result;\n";
      queries = method("Object fencingToken()", "    return token;\n");
    }
    if (const PlanStep* timed = steps_.find(StepKind::kTry))
      queries += method("boolean tryLock(int seconds)", acquire(*timed, ""));
    return method("boolean lock()", lock == nullptr ? "    return true;\n" : acquire(*lock, keep_result)) +
           method(steps_.find(StepKind::kReusable) == nullptr ? "void close()" : "void unlock()",
                  takes_result ? "    held.close();\n" : statement("", *unlock)) +
           queries;
  }

  const Inventory& inventory_;
  const Plan& draft_;
  DraftSteps steps_;
  std::string package_;
  std::set<std::string> imports_;
  std::string fields_;
  std::string client_;  // Its type; empty if no call takes one.
  bool sets_fields_ = false;
  bool needs_value_ = false;
};

class PythonAdapter {
 public:
  PythonAdapter(const Inventory& inventory, const Plan& draft, const std::string& folder)
      : draft_(draft),
        steps_(draft, false),
        file_(std::filesystem::path(inventory.files[draft.file].path).lexically_relative(folder).generic_string()) {}

  std::string text() const {
    const bool is_module = contains(draft_.type->flags, "module");
    const PlanStep* lock = steps_.find(StepKind::kLock);
    const PlanStep* unlock = steps_.find(StepKind::kUnlock);
    const std::string name = is_module ? (lock == nullptr ? "" : lock->name) : draft_.type->simple_name();
    std::string body = fmt::format(
        "\n\nclass {}:\n    def __init__(self, client: KazooClient):\n        self.client = client\n", kAdapterClass);
    if (is_module && lock != nullptr) body += "        self.inner = module\n";
    for (const PlanStep& step : draft_.calls) {
      if (step.is(StepKind::kCreate)) body += line("self.inner = ", step);
      if (step.is(StepKind::kCall)) body += line("", step);
    }
    body += "\n    def lock(self):\n";
    const std::string missing = "        raise NotImplementedError";
    if (steps_.find(StepKind::kContext) != nullptr) {
      body += line("self.held = ", *lock) + "        self.held.__enter__()\n";
    } else if (lock != nullptr && lock->name == "__enter__") {
      body += line("self.result = ", *lock);
    } else if (const PlanStep* wait = steps_.find(StepKind::kWait)) {
      body += line("self.result = ", *lock) + "        if self.result:\n            return self.result\n" +
              line("", *wait) + "        return self.lock()\n";
    } else if (lock != nullptr) {
      body += line("self.result = ", *lock) + "        return " +
              (steps_.find(StepKind::kChecked) != nullptr ? "self.result or False\n" : "self.result\n");
    } else {
      body += unlock != nullptr ? "        pass\n"
                                : missing + steps_.mark(i18n::diagnostic("adapt.adapter.call_lock")) + "\n";
    }
    body += (unlock != nullptr && steps_.find(StepKind::kReusable) == nullptr) ? "\n    def close(self):\n"
                                                                               : "\n    def unlock(self):\n";
    if (steps_.find(StepKind::kContext) != nullptr) {
      body += "        self.held.__exit__(None, None, None)\n";
    } else {
      body += unlock != nullptr ? line("", *unlock)
                                : missing + steps_.mark(i18n::diagnostic("adapt.adapter.call_unlock")) + "\n";
    }
    if (const PlanStep* token = steps_.find(StepKind::kToken))
      body += "\n    def fencing_token(self):\n" + line("return ", *token);
    if (const PlanStep* timed = steps_.find(StepKind::kTry))
      body += "\n    def try_lock(self, seconds):\n" + line("return ", *timed);
    std::string head = body.contains("os.environ") ? "import os\n" : "";
    head += "from kazoo.client import KazooClient\n";
    if (name.empty()) return head + body;
    const bool has_settings = body.contains("Settings(");
    return head +
           fmt::format("from lockstep_source import {}load\n\nmodule = load({}, {})\n",
                       has_settings ? "Settings, " : "", quoted_text(file_), quoted_text(name)) +
           body;
  }

 private:
  std::string value_of(const Argument& argument) const {
    if (argument.value == "$result") return "self.result";
    if (argument.role == Role::kClient) return "self.client";
    if (argument.role == Role::kUnknown) return "None";
    if (argument.role == Role::kBlocking) return "True";
    if (argument.role == Role::kListener) return "lambda *arguments: None";
    if (argument.role != Role::kSettings) return steps_.literal(argument.value);
    Words members;
    for (const std::string& member : split(argument.value, ';')) {
      const size_t sign = member.find('=');
      if (sign != std::string::npos)
        members.push_back(quoted_text(member.substr(0, sign)) + ": " + steps_.literal(member.substr(sign + 1)));
    }
    return "Settings({" + join(members, ", ") + "})";
  }

  std::string line(const std::string& start, const PlanStep& step) const {
    Words values;
    for (const auto& [parameter, argument] : step.arguments)
      values.push_back(parameter.name + "=" + value_of(argument));
    if (step.name == "__exit__") values = {"None", "None", "None"};
    std::string callee = "self.inner." + step.name;
    if (step.name == kConstructor) callee = "module." + draft_.type->simple_name();
    if (step.name != kConstructor && step.is_static && !contains(draft_.type->flags, "module"))
      callee = "module." + draft_.type->simple_name() + "." + step.name;
    return "        " + start + callee + "(" + join(values, ", ") + ")" + steps_.setup_comment(step, false) + "\n";
  }

  const Plan& draft_;
  DraftSteps steps_;
  std::string file_;
};

}  // namespace

std::string adapter_source(const Inventory& inventory, const Plan& draft, const std::string& sources,
                           const std::string& folder) {
  const std::string comment = inventory.java ? "// " : "# ";
  // Forward slashes, because Java reads a backslash and a "u" as an escape even in a comment.
  std::string text = comment + std::string(kSourcesMark) + std::filesystem::path(sources).generic_string() + "\n";
  for (const std::string& line : split(i18n::diagnostic("adapt.adapter.header"), '\n')) text += comment + line + "\n";
  return text +
         (inventory.java ? JavaAdapter(inventory, draft).text() : PythonAdapter(inventory, draft, folder).text());
}

std::string adapter_file_name(const Inventory& inventory, const Plan& draft) {
  if (inventory.java) return draft.type->simple_name() + "Adapter.java";
  return std::filesystem::path(inventory.files[draft.file].path).stem().string() + "_adapter.py";
}

std::string adapted_sources(const std::string& text) {
  const std::string first = text.substr(0, text.find_first_of("\r\n"));
  const size_t at = first.find(kSourcesMark);
  constexpr size_t kLeadMax = 3;  // The start of a comment.
  return at > kLeadMax ? "" : first.substr(at + kSourcesMark.size());
}

bool passes_placeholder(const std::string& marked_line) {
  const std::string code = marked_line.substr(0, marked_line.find(kCheckMark));
  return has_any(code, {"=None,", "=None)", "(null,", "(null)", " null,", " null)"});
}

Words marked_lines(const std::string& text) {
  Words marked;
  const Words lines = split(text, '\n');
  for (size_t index = 0; index < lines.size(); ++index) {
    const std::string& line = lines[index];
    if (!has_any(line, {"//" + std::string(kCheckMark), "#" + std::string(kCheckMark)})) continue;
    const size_t start = line.find_first_not_of(' ');
    marked.push_back(fmt::format("{}: {}", index + 1, shown_code(line.substr(start, line.find('\r') - start))));
  }
  return marked;
}

}  // namespace lockstep::grade::adapt
