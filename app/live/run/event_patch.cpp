#include "live/run/event_patch.h"

#include <string>

#include "trace/delta.h"

namespace lockstep::live {
namespace {

template <class Row>
std::function<void(trace::Writer&)> row_change(const trace::Table<Row>& rows, const std::string& id) {
  const Row* found = trace::find(rows, id);
  if (found == nullptr) return [id](trace::Writer& writer) { writer.erase(trace::kTableOf<Row>, id); };
  return [id, row = *found](trace::Writer& writer) { writer.put(trace::kTableOf<Row>, id, row); };
}

}  // namespace

EventPatch::EventPatch(const trace::Trace& source, const trace::Cursor& cursor) : event_(source.event(cursor.index())) {
  for (const trace::RowRef& changed : source.touched(cursor.index())) {
    trace::with_table(cursor.snapshot(), changed.table,
                      [&](const auto& rows) { changes_.push_back(row_change(rows, std::string(changed.id))); });
  }
}

void EventPatch::append_to(trace::Trace& copy) const {
  trace::Writer writer(copy);
  for (const auto& change : changes_) change(writer);
  writer.commit(event_);
}

}  // namespace lockstep::live
