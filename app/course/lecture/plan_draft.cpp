#include "course/lecture/plan_draft.h"

#include <algorithm>
#include <utility>

#include "course/assessment/teaching_file.h"
#include "course/lecture/own_plans.h"

namespace lockstep::lecture {

scenario::Result<PlanDraft> PlanDraft::open(const std::string& file) {
  const auto content = assessment::read_teaching_file(file, course::FileKind::kLecture);
  if (!content) return content.problems();
  PlanDraft draft;
  draft.file_ = file;
  draft.in_file_ = draft.current_.root = content.value();
  draft.read_parts();
  return draft;
}

void PlanDraft::select(size_t entry) {
  current_.selected = entries().empty() ? 0 : std::min(entry, entries().size() - 1);
  field_.clear();
}

void PlanDraft::change(const PlanChange& change) {
  Version before = current_;
  change.apply(current_.root);
  if (current_.root == before.root) return;
  if (change.field.empty() || change.field != field_) earlier_.push_back(std::move(before));
  later_.clear();
  select(change.selects.value_or(current_.selected));
  field_ = change.field;
  save();
  read_parts();
}

bool PlanDraft::can_present() const {
  const auto has_lesson = [](const Part& part) { return part.lesson != nullptr; };
  return std::any_of(plan_.parts.begin(), plan_.parts.end(), has_lesson) && !save_problem_;
}

void PlanDraft::undo() { move_between(earlier_, later_); }

void PlanDraft::redo() { move_between(later_, earlier_); }

void PlanDraft::save() {
  save_problem_ = write_plan(file_, current_.root);
  if (!save_problem_) in_file_ = current_.root;
}

bool PlanDraft::follow_file() {
  const auto content = assessment::read_teaching_file(file_, course::FileKind::kLecture);
  if (!content || content.value() == in_file_) return false;
  earlier_.push_back(current_);
  later_.clear();
  in_file_ = current_.root = content.value();
  select(current_.selected);
  read_parts();
  return true;
}

void PlanDraft::read_parts() { plan_ = reader_.read(current_.root, file_); }

void PlanDraft::move_between(std::vector<Version>& from, std::vector<Version>& to) {
  if (from.empty()) return;
  to.push_back(std::exchange(current_, from.back()));
  from.pop_back();
  field_.clear();
  save();
  read_parts();
}

}  // namespace lockstep::lecture
