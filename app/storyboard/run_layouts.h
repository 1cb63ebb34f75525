// The stops of a lesson's run, whose pictures are laid out together so that things keep their places.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <utility>

#include "storyboard/describe.h"

namespace lockstep::views {
class SharedLayouts;
}

namespace lockstep::storyboard {

class RunLayouts {
 public:
  /// `run` is an index into Script::runs. The script must outlive the pictures, or be kept alive by `owner`.
  RunLayouts(const course::Lesson& lesson, const course::Script& script, size_t run, const Reader& reader,
             std::shared_ptr<const void> owner = {});

  /// For Look::shared. Empty if the run has no such stop, or if that has sliders, which change what it shows.
  views::SharedStop at(const std::string& step, bool narrates) const;

 private:
  std::shared_ptr<views::SharedLayouts> layouts_;
  std::map<std::pair<std::string, bool>, size_t> indexes_;
};

}  // namespace lockstep::storyboard
