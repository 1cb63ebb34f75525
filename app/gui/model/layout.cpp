#include "gui/model/layout.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "scene/views/view.h"

namespace lockstep::gui {

bool course_fits(scene::Size size, float px) { return size.w / px >= 62; }

bool is_portrait(scene::Size size) { return size.h > 1.15f * size.w; }

float presenter_bar_height(float px) { return std::round(1.85f * px); }

namespace {

Layout layout_beside_picture(const LayoutInput& input) {
  const scene::Size size = input.size;
  Layout layout;
  layout.over = layout.page = {0, 0, size.w, size.h};
  const float high = std::max(2.0f, size.h - presenter_bar_height(input.px));
  layout.stage = {0, 0, std::round(0.66f * size.w), high};
  layout.caption = {layout.stage.w, 0, size.w - layout.stage.w, high};
  if (input.text_slide) {
    layout.stage.w = input.presents_vote ? layout.stage.w : size.w;
    layout.vote = std::exchange(layout.caption, {});
  }
  if (input.text_slide || !input.presents_vote) return layout;
  // The picture has the same size and position wherever the votes are.
  constexpr float kVotesEm = 6.9f;
  const float bar = input.live ? std::round(2.8f * input.px) : 0;
  const float em = std::max(1.0f, high - bar) / (views::height_em(false) + kVotesEm);
  layout.stage.h = std::round(bar + em * views::height_em(!input.votes_below));
  if (!input.votes_below) layout.caption.h = std::round(0.58f * high);
  const scene::Rect& above = input.votes_below ? layout.stage : layout.caption;
  layout.vote = {above.x, above.h, above.w, std::max(1.0f, high - above.h)};
  return layout;
}

Layout layout_for_hall(const LayoutInput& input) {
  if (input.caption_beside || input.text_slide) return layout_beside_picture(input);
  const scene::Size size = input.size;
  Layout layout;
  layout.over = layout.page = {0, 0, size.w, size.h};
  const float high = std::round(std::clamp(input.caption_wanted, 0.16f * size.h, 0.46f * size.h));
  // Beside the stage, whose text size is limited by its height long before its width.
  const float vote = input.presents_vote ? std::round(0.24f * size.w) : 0;
  const float timeline = input.presents_timeline ? std::round(0.34f * (size.w - vote)) : 0;
  layout.stage = {0, 0, size.w - timeline - vote, std::max(1.0f, size.h - high)};
  layout.timeline = {layout.stage.right(), 0, timeline, layout.stage.h};
  layout.vote = {size.w - vote, 0, vote, layout.stage.h};
  layout.caption = {0, size.h - high, size.w, high};
  return layout;
}

Layout layout_with_panels(const LayoutInput& input) {
  const auto em = [&](float n) { return std::round(n * input.px); };
  const float w = input.size.w;
  const float h = input.size.h;
  Layout layout;
  layout.over = {0, 0, w, h};
  layout.top = {0, 0, w, em(2.8f)};
  const float below = h - layout.top.h;
  const float course = input.course_open ? std::min(em(13), std::round((input.portrait ? 0.5f : 0.3f) * w)) : 0;
  const float side_min = std::min(em(17), 0.4f * w);
  constexpr float kPictureEmMin = 48;
  const float two_columns = std::min(em(49), w - course - em(kPictureEmMin));
  const bool widens = input.side_is_split && two_columns >= em(kTwoColumnsEm + 1);
  const float side_default = widens ? two_columns : std::clamp(0.33f * w, side_min, em(27));
  const float side_max = std::max(side_default, w - course - em(30));
  const float side =
      std::round(input.side_share > 0 ? std::clamp(input.side_share * w, side_min, side_max) : side_default);
  layout.course = {0, layout.top.h, course, below};
  const float under = input.portrait ? std::round(std::min(0.42f * below, em(32))) : 0;
  layout.side = input.portrait ? scene::Rect{course, h - under, std::max(1.0f, w - course), under}
                               : scene::Rect{w - side, layout.top.h, side, below};
  layout.page = {course, layout.top.h, std::max(1.0f, w - course), below};
  const float x = course;
  const float middle = std::max(1.0f, w - course - (input.portrait ? 0 : side));
  const float strip = em(2.4f);
  const float actions = input.action_rows == 0 ? 0 : strip + static_cast<float>(input.action_rows - 1) * em(2.1f);
  const float transport = input.has_transport ? em(2.8f) : 0;
  const float rest = std::max(1.0f, below - under - actions - transport);
  const float tools = std::min(input.timeline_tools, 0.3f * rest);
  const float share = input.live ? 0.25f : 0.33f;  // A live run needs more room for its bar and taller cards.
  const float lanes = std::round(std::min({std::max(em(8), input.timeline_wanted), share * rest, em(24)}));
  const float timeline = input.timeline_open ? tools + lanes : 0;
  layout.stage = {x, layout.top.h, middle, rest - timeline};
  layout.actions = {x, layout.stage.bottom(), middle, actions};
  layout.timeline = {x, layout.actions.bottom(), middle, timeline};
  layout.transport = {x, layout.timeline.bottom(), middle, transport};
  return layout;
}

}  // namespace

Layout layout_of(const LayoutInput& input) {
  Layout layout = input.presents ? layout_for_hall(input) : layout_with_panels(input);
  if (!input.live || input.text_slide) return layout;
  scene::Rect& stage = layout.stage;
  layout.live = {stage.x, stage.y, stage.w, std::round(std::min(2.8f * input.px, stage.h / 2))};
  stage = {stage.x, layout.live.bottom(), stage.w, stage.h - layout.live.h};
  return layout;
}

scene::Rect Layout::at(Place place) const {
  switch (place) {
    case Place::kTop: return top;
    case Place::kCourse: return course;
    case Place::kStage:
    case Place::kNotice:
    case Place::kTextSlide: return stage;
    case Place::kActions: return actions;
    case Place::kTransport: return transport;
    case Place::kTimeline: return timeline;
    case Place::kSide: return side;
    case Place::kPage: return page;
    case Place::kCaption: return caption;
    case Place::kJoin:
    case Place::kOverview:
    case Place::kOver: return over;
    case Place::kLive: return live;
    case Place::kVote: return vote;
  }
  return over;
}

}  // namespace lockstep::gui
