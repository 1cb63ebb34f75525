// Znodes that a step names by their path: by themselves, or as a tree.
#pragma once

#include <string>
#include <vector>

#include "scene/views/content.h"
#include "scene/views/queue.h"

namespace lockstep::views {

/// Whether the step shows this znode or one of its fields.
bool names_znode(const VisibleItems& shown, const std::string& path);
/// The paths of the named znodes that are not in the queue.
std::vector<std::string> named_znodes(const Sheet& sheet, const ShownQueue& queue);
/// With the shown fields, such as its version, as its parts.
Plate znode_plate(const Sheet& sheet, const std::string& path, const std::string& name);
Plates field_plates(const Sheet& sheet, const std::string& path);
/// Parents before their children, and the queue in its order. Defined in tree.cpp.
PlateList tree_list(const Sheet& sheet, const ShownQueue& queue);

}  // namespace lockstep::views
