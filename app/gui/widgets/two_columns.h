// Two columns of a page that scroll together. In a narrow window, the second one follows the first.
#pragma once

#include "gui/widgets/ui.h"

namespace lockstep::gui {

/// Open while it lives. Afterwards, the cursor is below the longer column.
class TwoColumns {
 public:
  /// `share` is the first column's part of the width.
  TwoColumns(const Ui& ui, const char* id, float share);
  ~TwoColumns();
  TwoColumns(const TwoColumns&) = delete;
  TwoColumns& operator=(const TwoColumns&) = delete;
  TwoColumns(TwoColumns&&) = delete;
  TwoColumns& operator=(TwoColumns&&) = delete;

  bool are_side_by_side() const { return are_side_by_side_; }
  void begin_second() const;

 private:
  bool are_side_by_side_ = false;
};

}  // namespace lockstep::gui
