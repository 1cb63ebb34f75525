#include "grade/adapt/deciding_line.h"

#include <algorithm>
#include <optional>

#include "scenario/pattern.h"

namespace lockstep::grade::adapt {
namespace {

size_t indent_of(const std::string& line) { return line.find_first_not_of(" \t"); }

/// Without its indentation and comment.
std::string code_of(const std::string& line) {
  const std::string code = line.substr(std::min(indent_of(line), line.size()));
  if (code.starts_with('*') || code.starts_with("/*")) return "";
  return code.substr(0, std::min(code.find("//"), code.find('#')));
}

/// The line that declares the frame's function, or else the frame's own.
size_t function_start(const StackLine& frame) {
  for (size_t index = frame.index; index-- > 0;) {
    const std::string code = code_of(frame.lines[index]);
    const bool is_outside = indent_of(frame.lines[index]) < indent_of(frame.lines[frame.index]);
    if (is_outside && !code.ends_with(';') && has_any(code, {" " + frame.function + "("})) return index;
  }
  return frame.index;
}

/// The first line that contains one of the parts, from the frame's line to the end of its function.
std::optional<size_t> find_below(const StackLine& frame, const Words& parts) {
  const size_t outer = indent_of(frame.lines[function_start(frame)]);
  for (size_t index = frame.index; index < frame.lines.size(); ++index) {
    const std::string code = code_of(frame.lines[index]);
    if (index > frame.index && !code.empty() && indent_of(frame.lines[index]) <= outer) break;
    if (has_any(code, parts)) return index;
  }
  return std::nullopt;
}

/// The nearest line that contains one of the parts, from the frame's line up to the start of its function.
std::optional<size_t> find_above(const StackLine& frame, const Words& parts) {
  const size_t start = function_start(frame);
  for (size_t index = frame.index + 1; index-- > start;) {
    if (has_any(code_of(frame.lines[index]), parts)) return index;
  }
  return std::nullopt;
}

/// "String name" in "String name = ..."; empty if the line is no assignment.
std::string assigned_in(const std::string& line) {
  const std::string code = code_of(line);
  const size_t sign = code.find('=');
  if (sign == 0 || sign >= code.find('(') || sign == std::string::npos) return {};
  return code.substr(0, code.find_last_not_of(' ', sign - 1) + 1);
}

/// Where a variable that the frame's line uses was last set.
std::optional<size_t> find_argument(const StackLine& frame) {
  const std::string& call = frame.lines[frame.index];
  const Words used = words_of(call.substr(call.find('(') + 1));
  const size_t start = function_start(frame);
  for (size_t index = frame.index; index-- > start;) {
    const Words name = words_of(assigned_in(frame.lines[index]));
    if (!name.empty() && contains(used, name.back())) return index;
  }
  return std::nullopt;
}

/// Whether the handler that begins in this line ends by throwing again.
bool rethrows(const Words& lines, size_t handler) {
  const std::string own = code_of(lines[handler]);
  if (has_any(own, {"{ throw ", ": raise"})) return true;
  std::optional<size_t> body_indent;
  for (size_t index = handler + 1; index < lines.size(); ++index) {
    const std::string code = code_of(lines[index]);
    if (code.empty() || code == "{") continue;
    if (indent_of(lines[index]) <= indent_of(lines[handler])) break;
    if (!body_indent) body_indent = indent_of(lines[index]);
    const bool throws = code.starts_with("throw ") || code.starts_with("raise ") || code == "raise";
    if (throws && indent_of(lines[index]) == *body_indent) return true;
  }
  return false;
}

/// The first handler of the try statement in line `start` that names one of the types.
std::optional<size_t> handler_of_try(const Words& lines, size_t start, const scenario::Pattern& types) {
  static const scenario::Pattern kHandler(R"((\bcatch *\([^)]*|^except\b[^:]*:))");
  for (size_t index = start; index < lines.size(); ++index) {
    const std::string code = code_of(lines[index]);
    if (code.empty() || indent_of(lines[index]) > indent_of(lines[start])) continue;
    const Words handler = kHandler.search(code);
    if (!handler.empty() && !types.search(handler.front()).empty()) return index;
    if (handler.empty() && index > start && code != "{" && code != "}") break;
  }
  return std::nullopt;
}

/// The innermost handler around the frame's line that swallows an exception of one of the types.
std::optional<size_t> find_handler(const StackLine& frame, const scenario::Pattern& types) {
  static const scenario::Pattern kTry(R"(\btry\b)");
  size_t inner_indent = indent_of(frame.lines[frame.index]) + 1;
  for (size_t index = frame.index + 1; index-- > 0;) {
    const std::string code = code_of(frame.lines[index]);
    if (code.empty() || code == "{" || indent_of(frame.lines[index]) >= inner_indent) continue;
    inner_indent = indent_of(frame.lines[index]);
    if (has_any(code, {"suppress("}) && !types.search(code).empty()) return index;
    if (kTry.search(code).empty()) continue;
    const std::optional<size_t> handler = handler_of_try(frame.lines, index, types);
    if (handler && !rethrows(frame.lines, *handler)) return handler;
  }
  return std::nullopt;
}

/// A helper such as delete(name) does not choose the node.
bool passes_on_parameter(const StackLine& frame) {
  return has_any(frame.function, {"delete", "remove"}) && function_start(frame) + 2 >= frame.index &&
         !has_any(frame.lines[function_start(frame)], {"()", "(self)"});
}

/// A retry helper's frames lie between a lambda and the function that contains it.
void drop_retry_helpers(std::vector<StackLine>& stack) {
  for (auto frame = stack.begin(); frame != stack.end(); ++frame) {
    const auto owner = std::find_if(frame + 1, stack.end(), [&](const StackLine& outer) {
      return outer.unit == frame->unit && (outer.index == frame->index || outer.function == frame->function);
    });
    if (owner == stack.end() || (owner == frame + 1 && owner->index != frame->index)) continue;
    frame->function = owner->function;
    stack.erase(frame + 1, owner + 1);
  }
}

/// The line of the frame's function that typically causes this bug, if it has one.
std::optional<size_t> find_typical_line(const StackLine& frame, diagnosis::BugKind bug) {
  using enum diagnosis::BugKind;
  // Each has the types that catch the exception. A dot after KeeperException begins one of its subtypes.
  static const scenario::Pattern kLostConnection(
      R"(ConnectionLoss|SessionExpired|ZookeeperError|\b((Keeper|Kazoo|Zk|Base)?Exception|Throwable)\b(?!\.)|except *:)");
  static const scenario::Pattern kInterruption(R"(\b((Interrupted)?Exception|Throwable)\b)");
  switch (bug) {
    // These look for what follows the request, and acts on its result.
    case kRecheck:
    case kTimeout: return find_below(frame, {".await(", "wait(", ".tryAcquire(", ".acquire(", ".take(", ".poll("});
    case kSort: return find_below(frame, {"sort", "TreeSet", "min("});
    case kToken: return find_below(frame, {"return"});
    case kEarly: return find_below(frame, {"new CountDownLatch", ".clear()", "Event()", "wait("});
    case kError: return find_handler(frame, kLostConnection);
    case kInterrupt: return find_handler(frame, kInterruption);

    case kFullPath: return find_above(frame, {"indexOf(", ".index(", "binarySearch("});
    case kFirst: return find_above(frame, {"==", "equals("});
    case kUniqueTag: return find_argument(frame);
    case kOwnNode:
      if (passes_on_parameter(frame)) return std::nullopt;
      return frame.index;
    case kThreads: {
      const std::string target = assigned_in(frame.lines[frame.index]);
      const bool declares_variable = target.contains(' ');
      if (target.empty() || declares_variable) return std::nullopt;
      return frame.index;
    }
    default: return std::nullopt;
  }
}

}  // namespace

std::optional<size_t> declaring_line(const Words& lines, const OtherMethod& method, bool java) {
  for (size_t index = 0; index < lines.size(); ++index) {
    const std::string code = code_of(lines[index]);
    const size_t at = code.find((java ? " " : "def ") + method.name + "(");
    if (at == std::string::npos) continue;
    if (!java) return index;
    const bool is_call = has_any(code.substr(0, at), {"(", "=", "return"}) || code.ends_with(");");
    if (!is_call && has_any(code, {method.name + "()"}) != method.has_parameters) return index;
  }
  return std::nullopt;
}

StackLine deciding_line(std::vector<StackLine> stack, diagnosis::BugKind bug) {
  drop_retry_helpers(stack);
  for (StackLine& frame : stack) {
    const std::optional<size_t> found = find_typical_line(frame, bug);
    if (!found) continue;
    frame.index = *found;
    return frame;
  }
  if (bug != diagnosis::BugKind::kOwnCheck && bug != diagnosis::BugKind::kVanished) return stack.front();
  // A helper that only returns the request's result decides nothing.
  const auto user = std::find_if(stack.begin(), stack.end(), [](const StackLine& frame) {
    const std::string code = code_of(frame.lines[frame.index]);
    return !code.starts_with("return ") || has_any(code, {" or ", " and ", "||", "&&"});
  });
  return user == stack.end() ? stack.front() : *user;
}

}  // namespace lockstep::grade::adapt
