// Copying a trace event by event.
#include "live/run/event_patch.h"

#include "support/catch.h"
#include "trace/random_trace.h"

namespace lockstep::live {

TEST_CASE("event patches reproduce every snapshot of a trace") {
  const trace::Trace source = trace::testing::random_trace(7, 300).trace;
  trace::Cursor cursor(source);
  trace::Trace copy(source.header(), cursor.snapshot());
  for (int64_t index = 0; index < source.size(); ++index) {
    cursor.seek(index);
    EventPatch(source, cursor).append_to(copy);
    REQUIRE((copy.event(index) == source.event(index)));
    REQUIRE((copy.snapshot(index) == cursor.snapshot()));
  }
}

}  // namespace lockstep::live
