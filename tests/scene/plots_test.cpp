#include "scene/plots.h"

#include <algorithm>

#include "scene/toys.h"
#include "support/catch.h"

using namespace lockstep;
using namespace lockstep::scene;
using trace::EventKind;

namespace {

/// One client that waits for a second, holds for two, and so on; every other time its session is said to expire.
trace::Trace story(int rounds) {
  trace::Header header;
  header.scenario.clients = {{.id = "A"}};
  header.scenario.servers = {{"zk1"}};
  trace::Snapshot now;
  now.clients["A"].process = toys::Process::kRunning;
  trace::Trace trace(header, now);
  TimeUs time_us = 0;
  const auto turn = [&](toys::Belief belief, EventKind kind) {
    now.clients["A"].belief = belief;
    trace.append({.time_us = time_us += kSecond, .lane = "A", .kind = kind}, now);
  };
  for (int i = 0; i < rounds; ++i) {
    turn(toys::Belief::kWaiting, EventKind::kLine);
    turn(toys::Belief::kHolding, EventKind::kAcquired);
    turn(toys::Belief::kReleased, EventKind::kReleased);
  }
  return trace;
}

struct Picture {
  explicit Picture(const trace::Trace& run) : trace(run) {
    metrics.extend(trace);
  }
  PlotsInput at(TimeUs time_us, bool hides_future = false) const {
    return {.metrics = metrics,
            .run = trace,
            .measure = measure,
            .width = 301,
            .from_us = 0,
            .to_us = trace.time_at(trace.size() - 1),
            .at_us = time_us,
            .position = trace.index_at(time_us),
            .hides_future = hides_future};
  }
  static const PlotCurves& named(const std::vector<PlotCurves>& plots, std::string_view id) {
    return *std::find_if(plots.begin(), plots.end(), [&](const PlotCurves& plot) { return plot.row->id == id; });
  }

  const trace::Trace& trace;
  trace::Metrics metrics;
  toys::PlainMeasure measure;
};

}  // namespace

TEST_CASE("a plot steps where its metric does, and says the value at the scrubber") {
  const trace::Trace trace = story(1);  // waits from 1 s, holds from 2 s to 3 s, which is the end
  const Picture picture(trace);
  const auto plots = curves_of(picture.at(0));
  CHECK(Picture::named(plots, "waiting").curves.front().points ==
        std::vector<Point>{{0, 0}, {100, 0}, {100, 1}, {200, 1}, {200, 0}, {300, 0}});
  const Scene scene = compose_plots(picture.at(1500 * kMillisecond), plots);
  CHECK_THAT(text_in(scene, "plot/waiting"),
             Catch::Matchers::EndsWith("/locks/sku-1") || Catch::Matchers::StartsWith("1 "));
  CHECK_THAT(text_in(scene, "plot/leader"), Catch::Matchers::Contains("–"));
  CHECK_THAT(text_in(compose_plots(picture.at(2500 * kMillisecond), plots), "plot/waits"),
             Catch::Matchers::Contains("1.00 / 1.00 / 1.00 s"));
}

TEST_CASE("while somebody is asked what will come, no plot knows") {
  const trace::Trace trace = story(1);
  const Picture picture(trace);
  const auto plots = curves_of(picture.at(500 * kMillisecond, true));
  for (const PlotCurves& plot : plots) {
    CHECK(plot.stretches.empty());
    for (const Curve& curve : plot.curves) {
      for (const Point& point : curve.points) CHECK((point.x <= 50 && point.y == 0));
    }
  }
}

TEST_CASE("however long the run, a plot has a few points for each column of pixels") {
  const trace::Trace trace = story(20000);
  const Picture picture(trace);
  const auto plots = curves_of(picture.at(0));
  REQUIRE(picture.metrics.of(trace::Metric::kWaiting).samples.size() > 30000);
  const auto& points = Picture::named(plots, "waiting").curves.front().points;
  CHECK(points.size() > 300);
  CHECK(points.size() <= 4 * 302);
  CHECK(std::any_of(points.begin(), points.end(), [](const Point& point) { return point.y == 1; }));
}
