#include "course/catalog/example.h"

#include <algorithm>
#include <array>
#include <sstream>
#include <vector>

#include "i18n/messages.h"
#include "recipes/traits.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

struct OpenRegion {
  std::string name;
  size_t indent = 0;
};

/// The text of a comment that fills the line; empty for any other line.
std::string_view whole_line_comment(std::string_view line) {
  for (const std::string_view opener : {"// ", "# ", "-- "}) {
    if (line.starts_with(opener)) return line.substr(opener.size());
  }
  return {};
}

}  // namespace

scenario::Result<Example> parse_example(const std::string& text, const std::string& file) {
  constexpr std::string_view kRegion = "region ";
  Example example;
  std::vector<OpenRegion> open;
  std::istringstream input(text);
  size_t number = 0;
  const auto problem = [&](const std::string& message) {
    return scenario::Problem{file, "", i18n::diagnostic("error.example.line", number, message)};
  };
  for (std::string line; std::getline(input, line);) {
    ++number;
    if (line.ends_with('\r')) line.pop_back();
    const size_t indent = std::min(line.find_first_not_of(' '), line.size());
    const std::string_view comment = whole_line_comment(std::string_view(line).substr(indent));
    if (comment.starts_with(kRegion)) {
      open.push_back({std::string(comment.substr(kRegion.size())), indent});
      if (!example.regions.emplace(open.back().name, "").second)
        return problem(i18n::diagnostic("error.example.duplicate_region"));
    } else if (comment == "endregion") {
      if (open.empty()) return problem(i18n::diagnostic("error.example.unmatched_endregion"));
      open.pop_back();
    } else {
      line += '\n';
      example.code += line;
      for (const OpenRegion& region : open)
        example.regions[region.name] += line.substr(std::min(indent, region.indent));
    }
  }
  if (!open.empty()) return problem(i18n::diagnostic("error.example.unclosed_region", open.back().name));
  return example;
}

scenario::Result<Example> read_example(std::string_view name) {
  const std::string file = scenario::data_folder() + "/recipes/examples/" + std::string(name);
  const auto text = scenario::read_file(file);
  if (!text) return text.problems();
  return parse_example(text.value(), file);
}

std::string_view java_example_for(std::string_view recipe) {
  const auto options = recipes::recipe_named(recipe);
  return options ? recipes::traits_of(*options).java_example : std::string_view();
}

std::string_view region_for_line(const Example& example, std::string_view line_id) {
  // Curator performs all of these inside one call.
  constexpr auto kAcquireSteps = std::to_array<std::string_view>({"create", "find", "list", "look", "watch", "wait"});
  if (!example.regions.contains(line_id)) {
    if (std::find(kAcquireSteps.begin(), kAcquireSteps.end(), line_id) != kAcquireSteps.end()) line_id = "acquire";
  }
  const auto found = example.regions.find(line_id);
  return found == example.regions.end() ? std::string_view() : found->first;
}

}  // namespace lockstep::course
