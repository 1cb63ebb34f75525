// Reads an assignment one item at a time. Each lesson is checked and simulated, so a long assignment takes seconds.
#pragma once

#include <cstddef>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "course/assessment/assignment.h"

namespace lockstep::assessment {

class AssignmentReader {
 public:
  /// Requires JSON that fits the schema. `names`: by item, what errors call it instead of its place in the file.
  AssignmentReader(nlohmann::json root, std::string file, std::vector<std::string> names = {});

  /// Reads the next item. False once none is left, or one was wrong.
  bool advance();
  size_t items_read() const { return assignment_.items.size(); }
  size_t item_count() const { return root_.at("items").size(); }
  /// Reads whatever is left first.
  scenario::Result<Assignment> take_assignment();

 private:
  nlohmann::json root_;
  std::string file_;
  std::vector<std::string> names_;
  Assignment assignment_;
  std::vector<scenario::Problem> problems_;
};

/// Reads and converts the file, but none of its items yet.
scenario::Result<AssignmentReader> start_reading_assignment(const std::string& path);

}  // namespace lockstep::assessment
