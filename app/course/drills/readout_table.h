// The tables in a drill's readouts. Each column has a stable field name for clues and a heading that may change.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "course/drills/readout.h"

namespace lockstep::course {

struct ReadoutColumn {
  std::string_view field;
  std::string_view heading = {};  ///< empty: the field has no column of its own
};
using ReadoutColumns = std::span<const ReadoutColumn>;

/// The tables of a readout, in order. ZooKeeper's four-letter words have none.
std::vector<ReadoutColumns> tables_of(Readout readout);

struct ReadoutCell {
  scenario::Value value;
  std::string text = {};
};
/// One cell for each column. Missing cells at the end are not printed, and their fields are null.
using ReadoutCells = std::vector<ReadoutCell>;

/// Records the fields of the line that is appended to `content.text` next.
void add_fields(ReadoutColumns columns, const ReadoutCells& cells, ReadoutContent& content);

/// Appends the headings and the rows, with the columns aligned.
void add_table(ReadoutColumns columns, const std::vector<ReadoutCells>& rows, ReadoutContent& content);

}  // namespace lockstep::course
