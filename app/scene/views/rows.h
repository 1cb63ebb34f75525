// The rows of the stage: which client and which nodes each has.
#pragma once

#include <vector>

#include "scene/views/content.h"
#include "scene/views/queue.h"
#include "scene/views/watches.h"

namespace lockstep::views {

/// One for each shown client, in the cast's order, and one for the folded ones. They have no nodes.
std::vector<Row> client_rows(const Sheet& sheet);
/// In the order of the queue, with each node in its owner's row. Any other node has a row of its own.
std::vector<Row> queue_rows(const Sheet& sheet, const ShownQueue& queue, const ShownWatches& watches);
/// A column for each lock, with its name in the first row. Sets the service's locks and watches.
std::vector<Row> lock_rows(const Sheet& sheet, Service& service);

}  // namespace lockstep::views
