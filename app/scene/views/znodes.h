// Znodes that a step names by their path, and the watches that lead to nodes.
#pragma once

#include <string>
#include <vector>

#include "scene/views/parts.h"

namespace lockstep::views {

struct NodeField {
  std::string pointer;
  std::string words;  ///< "version 3"
};

/// Digits, or a short value such as "1O0" that begins with one and has capital letters. It may be drawn large.
bool looks_like_number(const std::string& data);
/// Amber for data that only looks like a number.
scene::Role data_role(const std::string& data);
/// Whether the step shows this znode or one of its fields.
bool names_znode(const VisibleItems& shown, const std::string& path);
std::vector<NodeField> shown_fields(const Sheet& sheet, const std::string& path);
/// The named znodes that have no sprite yet, side by side. A low `row` has one line for each.
void add_named_znodes(Sheet& sheet, scene::Rect row);

// Defined in watches.cpp.
/// Whether a watch on the parent of the lock's nodes is shown.
bool is_parent_watched(const Sheet& sheet);
/// An arrow for each watch whose ends are shown: from its client's node in `queue`, or else from its session, or else
/// from the rectangle that `card_of` gives. It is dim unless the step names it. Returns whether there is any.
bool add_watches(Sheet& sheet, const std::vector<QueueNode>& queue,
                 const std::function<scene::Rect(const std::string&)>& card_of);
/// Names the kind of the tree's watch above its arrow, between the left of ZooKeeper's `box` and `right`.
void add_watch_legend(Sheet& sheet, scene::Rect box, float right);

}  // namespace lockstep::views
