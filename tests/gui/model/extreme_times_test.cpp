// Times at the limits of 64 bits, which a trace file can contain.
#include <sstream>

#include "gui/model/time_range.h"
#include "scene/views/time_scale.h"
#include "support/catch.h"
#include "trace/metrics/client_metrics.h"
#include "trace/metrics/metrics_csv.h"
#include "trace/time_math.h"

namespace lockstep::gui {

TEST_CASE("metrics saturate at extreme times") {
  trace::Trace run;
  run.append({.lane = "A"}, {.clients = {{"A", {.process = trace::Process::kPaused, .process_since_us = INT64_MIN}}}});
  run.append({.time_us = INT64_MAX, .lane = "A"}, {.clients = {{"A", {.process = trace::Process::kRunning}}}});
  CHECK(trace::client_metrics(run, 1).at("A").longest_pause_us == INT64_MAX);
  std::ostringstream out;
  trace::write_metrics_csv(run, INT64_MAX, out);
  const std::string csv = out.str();
  CHECK(std::count(csv.begin(), csv.end(), '\n') == 3);
  CHECK(trace::from_milliseconds(INT64_MAX) == 9'223'372'036'854'775'000);
}

TEST_CASE("the time axis stops at the horizon") {
  const TimeRange second = {false, kSecond, 2 * kSecond};
  CHECK(zoomed(second, kSecond, 1e30).to_us == trace::kTimeHorizon);
  CHECK(panned(second, INT64_MAX).to_us == trace::kTimeHorizon);
  CHECK(panned(second, INT64_MIN).from_us == 0);
  CHECK(showing(second, INT64_MAX).from_us == trace::kTimeHorizon - kSecond);
  CHECK(views::TimeScale::even(0, INT64_MAX, 0, 1).tick_step(100) == 5'000'000'000'000'000'000);
}

}  // namespace lockstep::gui
