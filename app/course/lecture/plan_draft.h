// A lecture plan that is being edited.
#pragma once

#include <cstddef>
#include <functional>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "course/lecture/plan_reader.h"

namespace lockstep::lecture {

/// One step of the undo history.
struct PlanChange {
  std::function<void(nlohmann::json& root)> apply;
  std::optional<size_t> selects = {};  ///< an entry, afterward
  std::string field = {};              ///< consecutive changes of one text field are undone together
};

/// Every change, undo and redo is written to the file at once. What the editor does not show is kept as it is.
class PlanDraft {  // NOLINT(bugprone-exception-escape): nlohmann::json
 public:
  static scenario::Result<PlanDraft> open(const std::string& file);

  const nlohmann::json& entries() const { return current_.root.at("parts"); }
  const Plan& plan() const { return plan_; }
  /// An index into entries(), unless that is empty.
  size_t selected() const { return current_.selected; }
  /// Why the last change is not in the file.
  const std::optional<scenario::Problem>& save_problem() const { return save_problem_; }
  /// It has a scene, and its file has the last change.
  bool can_present() const;
  bool can_undo() const { return !earlier_.empty(); }
  bool can_redo() const { return !later_.empty(); }

  void select(size_t entry);
  void change(const PlanChange& change);
  void undo();
  void redo();
  void save();
  /// Takes over what another window or program has written, as a change that can be undone. True if there was any.
  bool follow_file();

 private:
  struct Version {  // NOLINT(bugprone-exception-escape): nlohmann::json
    nlohmann::json root;
    size_t selected = 0;
  };

  void read_parts();
  void move_between(std::vector<Version>& from, std::vector<Version>& to);

  std::string file_;
  nlohmann::json in_file_;
  Version current_;
  std::vector<Version> earlier_;
  std::vector<Version> later_;
  std::string field_;  // of the last change
  PlanReader reader_;
  Plan plan_;
  std::optional<scenario::Problem> save_problem_;
};

}  // namespace lockstep::lecture
