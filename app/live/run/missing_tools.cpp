#include "live/run/missing_tools.h"

#include <atomic>

#include "live/external/toolchain.h"
#include "live/zookeeper/installation.h"

namespace lockstep::live {
namespace {

template <class... Results>
std::optional<scenario::Problem> first_problem_of(const Results&... results) {
  std::optional<scenario::Problem> first;
  const auto note = [&](const auto& result) {
    if (!first && !result) first = result.problems().front();
  };
  (note(results), ...);
  return first;
}

}  // namespace

std::optional<scenario::Problem> missing_tool(Tool tool) {
  const std::atomic<bool> never = false;
  switch (tool) {
    case Tool::kZookeeper: return first_problem_of(find_java(""), find_zookeeper_classes(""));
    case Tool::kRedis: return first_problem_of(find_redis_server());
    case Tool::kCurator: return first_problem_of(Toolchain::java_launcher(), Toolchain::class_path(true));
    case Tool::kJavaCompiler: return first_problem_of(Toolchain::java_launcher());
    case Tool::kPython: return first_problem_of(Toolchain("", never).find_python(true));
  }
  return std::nullopt;
}

}  // namespace lockstep::live
