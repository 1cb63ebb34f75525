#include "gui/model/time_range.h"

#include <algorithm>

#include "trace/time_math.h"

namespace lockstep::gui {
namespace {

constexpr TimeUs kShortest = 2 * kMillisecond;

}  // namespace

TimeRange shown_range(const TimeRange& range, const Document& document, TimeUs now_us) {
  if (!range.all) return range;
  const TimeUs end = std::min(std::max(document.trace().last().time_us, now_us), trace::kTimeHorizon);
  if (document.tape().ended()) return {true, 0, std::max(end + end / 40, 100 * kMillisecond)};
  // Grows in steps, so that the picture does not crawl while a run is played.
  TimeUs to = 200 * kMillisecond;
  while (to < end + end / 8) to += to / 2;
  return {true, 0, std::min(to, trace::kTimeHorizon)};
}

bool hides_future(const Document& document) {
  const course::Session* session = document.session();
  return session != nullptr && session->shown().predict && !session->quiz(session->beat()).answer;
}

TimeRange zoomed(const TimeRange& range, TimeUs around_us, double factor) {
  const double length = static_cast<double>(range.to_us - range.from_us);
  const double next = std::max(length * factor, static_cast<double>(kShortest));
  const double share = static_cast<double>(around_us - range.from_us) / std::max(length, 1.0);
  const TimeUs from = trace::within_horizon(static_cast<double>(around_us) - share * next);
  return panned({false, from, from + trace::within_horizon(next)}, 0);
}

TimeRange panned(const TimeRange& range, TimeUs by_us) {
  const TimeUs length = std::min(range.to_us - range.from_us, trace::kTimeHorizon);
  const TimeUs from = range.from_us + std::clamp(by_us, -range.from_us, trace::kTimeHorizon - length - range.from_us);
  return {false, from, from + length};
}

TimeRange showing(const TimeRange& range, TimeUs at_us) {
  if (range.all || (at_us >= range.from_us && at_us <= range.to_us)) return range;
  const TimeUs length = range.to_us - range.from_us;
  return panned(range, at_us - range.from_us - (at_us > range.to_us ? length * 3 / 4 : length / 4));
}

}  // namespace lockstep::gui
