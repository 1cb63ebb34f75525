#include "export/picture.h"

#include <algorithm>
#include <utility>

#include "i18n/messages.h"
#include "scene/canvas.h"
#include "scene/stage/stage.h"
#include "scene/timeline/timeline.h"
#include "trace/formats/text.h"
#include "trace/time_math.h"

namespace lockstep::picture {
namespace {

using scene::Canvas;
using scene::Font;
using scene::Rect;
using scene::Role;
using scene::Scene;

struct Heading {
  const trace::Trace& trace;
  const PictureOptions& options;
  int64_t index = trace::kNoEvent;
  TimeUs time_us = 0;
  float font_px = 14;
};

/// Title at the left, the event in words after it, time and step at the right.
Scene heading_of(const Heading& heading, const scene::TextMeasure& measure) {
  const float u = heading.font_px;
  Canvas canvas({heading.options.size.w, 2.6f * u}, measure);
  const Rect all = {0, 0, heading.options.size.w, 2.6f * u};
  canvas.open("band/heading", all);
  canvas.box(all, 0, {.role = Role::kPanel});
  canvas.line({0, all.h}, {all.w, all.h}, {{.role = Role::kLine}, 0.08f * u});
  const scene::FontSize bold = {Font::kBold, 1.05f * u};
  const scene::FontSize small = {Font::kSans, 0.9f * u};
  const std::string step = i18n::tr(heading.options.language, "scene.step", heading.index + 1, heading.trace.size());
  const std::string right = trace::time_text(heading.time_us) + "   " + step;
  const float right_w = std::min(canvas.width(right, small), 0.4f * all.w);
  canvas.text({all.w - 1.2f * u - right_w, 0, right_w, all.h}, right,
              {.size = small, .ink = {.role = Role::kTextDim}, .align = scene::Align::kRight});
  const std::string& name = heading.trace.header().scenario.name;
  const std::string& title = heading.options.title.empty() ? name : heading.options.title;
  float x = 1.2f * u;
  float left = all.w - 2.4f * u - right_w - x;
  const float taken = canvas.text({x, 0, left, all.h}, title, {.size = bold, .ink = {.role = Role::kText}});
  x += taken + 1.2f * u;
  left -= taken + 1.2f * u;
  if (heading.index >= 0 && left > 8 * u) {
    const trace::Event event = heading.trace.event(heading.index);
    canvas.text({x, 0, left, all.h}, scene::visible_sentence(event, heading.options.hidden, heading.options.language),
                {.size = small, .ink = {.role = Role::kTextDim}});
  }
  canvas.close();
  return canvas.take();
}

Scene stage_of(const Heading& heading, const scene::TextMeasure& measure, const trace::Snapshot& snapshot,
               float height) {
  trace::Event event;
  scene::StageInput input{.snapshot = snapshot,
                          .scenario = heading.trace.header().scenario,
                          .measure = measure,
                          .size = {heading.options.size.w, height},
                          .font_px = heading.font_px,
                          .language = heading.options.language,
                          .now_us = heading.time_us,
                          .chosen = heading.options.chosen,
                          .hidden = heading.options.hidden,
                          .focus = heading.options.focus,
                          .history = &heading.trace};
  if (heading.index >= 0) {
    event = heading.trace.event(heading.index);
    input.event = &event;
  }
  return compose_stage(input);
}

}  // namespace

float font_for(scene::Size size) { return std::clamp(std::min(size.h / 57, size.w / 88), 8.0f, 40.0f); }

Pictures::Pictures(const trace::Trace& trace, const scene::TextMeasure& measure, PictureOptions options)
    : trace_(trace), measure_(measure), options_(std::move(options)) {
  if (options_.font_px <= 0) options_.font_px = font_for(options_.size);
  if (options_.timeline) timeline_.extend(trace);
}

Scene Pictures::timeline_at(int64_t index, TimeUs now_us, float height_max) const {
  const TimeUs from = std::min(options_.from_us, trace::kTimeHorizon - 1);
  const TimeUs last = options_.to_us >= 0 ? options_.to_us : std::max(timeline_.end_us(), now_us);
  const TimeUs end = std::clamp(last, from + 1, trace::kTimeHorizon);
  scene::TimelineInput input{.trace = trace_,
                             .index = timeline_,
                             .measure = measure_,
                             .size = {options_.size.w, 0},
                             .font_px = options_.font_px,
                             .language = options_.language,
                             .from_us = from,
                             .to_us = end + (end - from) / 50 + 1,
                             .at_us = now_us,
                             .position = index,
                             .chosen = options_.chosen,
                             .compress_idle = options_.compress_idle,
                             .hidden = options_.hidden};
  input.size.h = std::min(scene::timeline_height(input), height_max);
  Scene timeline = compose_timeline(input);
  timeline.size = input.size;
  return timeline;
}

Scene Pictures::at(int64_t index, TimeUs now_us) const {
  Heading heading{.trace = trace_, .options = options_, .font_px = options_.font_px};
  heading.index = std::clamp<int64_t>(index, trace::kNoEvent, trace_.size() - 1);
  const trace::Snapshot snapshot = trace_.snapshot(heading.index);
  heading.time_us = now_us == kItsTime ? snapshot.time_us : now_us;

  Scene picture;
  picture.size = options_.size;
  const Scene top = heading_of(heading, measure_);
  append(picture, top, {0, 0});
  const float below = options_.size.h - top.size.h;
  float timeline_h = 0;
  if (options_.timeline) {
    const Scene timeline = timeline_at(heading.index, heading.time_us, 0.34f * below);
    timeline_h = timeline.size.h;
    append(picture, timeline, {0, options_.size.h - timeline_h});
  }
  append(picture, stage_of(heading, measure_, snapshot, below - timeline_h), {0, top.size.h});
  return picture;
}

Scene picture_of(const trace::Trace& trace, int64_t index, const scene::TextMeasure& measure,
                 const PictureOptions& options) {
  return Pictures(trace, measure, options).at(index);
}

Scene beside(const std::vector<Scene>& scenes, float gap) {
  Scene all;
  for (const Scene& scene : scenes) {
    const float x = all.size.w > 0 ? all.size.w + gap : 0;
    append(all, scene, {x, 0});
    all.size = {x + scene.size.w, std::max(all.size.h, scene.size.h)};
  }
  return all;
}

}  // namespace lockstep::picture
