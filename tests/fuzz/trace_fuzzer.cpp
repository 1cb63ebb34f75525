// Reads a trace and, if it is accepted, writes it in every text format and draws it.
#include <algorithm>
#include <sstream>
#include <string>

#include "json_mutator.h"
#include "recipes/bug.h"
#include "scene/plots.h"
#include "scene/timeline/timeline.h"
#include "storyboard/overview.h"
#include "trace/formats/mermaid.h"
#include "trace/formats/shiviz.h"
#include "trace/formats/text.h"
#include "trace/json.h"
#include "trace/metrics/client_metrics.h"
#include "trace/metrics/metrics_csv.h"
#include "trace/summary/summary_text.h"
#include "trace/time_math.h"

using namespace lockstep;

namespace {

class FixedWidthMeasure final : public scene::TextMeasure {
 public:
  float width(std::string_view text, scene::FontSize size) const override {
    if (size.font == scene::Font::kIcon) return size.px;
    return static_cast<float>(text.size()) * size.px / 2;
  }
  float height(scene::FontSize size) const override { return size.px; }
};

void draw(const trace::Trace& run, bool compress_idle) {
  const FixedWidthMeasure measure;
  const TimeUs now = run.last().time_us;
  const TimeUs end = std::clamp<TimeUs>(now, 1, trace::kTimeHorizon);
  const int64_t last = run.size() - 1;
  const views::Moment moment = {run, last, run.last()};
  views::compose(moment, storyboard::detailed_overview_of(moment, i18n::Language::kEn, {}), {&measure, {900, 400}});
  timeline::compose_zoomable({run, last, run.last()}, {.to_us = end, .at_us = now, .shortens_gaps = compress_idle},
                             {&measure, {1280, 220}, 14});
  trace::Metrics metrics;
  metrics.extend(run);
  const scene::PlotsInput plots = {
      .metrics = metrics, .run = run, .measure = measure, .to_us = end, .at_us = now, .position = last};
  scene::compose_plots(plots, scene::curves_of(plots));
}

}  // namespace

extern "C" size_t LLVMFuzzerCustomMutator(uint8_t* data, size_t size, size_t capacity, unsigned seed) {
  return json_mutator::mutate(data, size, capacity, seed);
}

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  const std::string input(reinterpret_cast<const char*>(data), size);
  std::istringstream in(input);
  const auto read = trace::read_json_lines(in, "input");
  if (!read) return 0;
  const trace::Trace& run = read.value();
  require(run.snapshot(run.size() - 1) == run.last(), "replaying the deltas gives a different final state");
  const auto language = size % 2 == 0 ? trace::Language::kEn : trace::Language::kZh;
  std::ostringstream out;
  trace::write_text(run, language, out);
  trace::write_summary(run, "", language, out);
  trace::write_mermaid(run, language, out);
  trace::write_shiviz(run, language, out);
  trace::write_metrics_csv(run, 0, out);
  trace::write_metrics_csv(run, trace::kTimeHorizon, out);
  trace::write_json_lines(run, out);
  out << trace::transcript(run.last(), run.lock_path(), language);
  trace::client_metrics(run, run.size() - 1);
  draw(run, size % 4 < 2);
  return 0;
}
