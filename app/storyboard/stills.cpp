#include "storyboard/stills.h"

#include "scene/motion/key_events.h"
#include "storyboard/overview.h"

namespace lockstep::storyboard {

Still still_of(const trace::Trace& run, int64_t position, views::Shown shown, std::string caption) {
  auto draw = [&run, position, shown, snapshot = run.snapshot(position),
               caption = std::move(caption)](const views::Look& look) {
    return views::compose({run, position, snapshot}, shown, look, caption);
  };
  return {std::move(shown), std::move(draw)};
}

Still automatic_still(const trace::Trace& run, int64_t position, i18n::Language language,
                      const course::Challenge* challenge) {
  const views::Shown shown = overview_of(run, position, language, challenge);
  const std::vector<motion::KeyEvent> events = motion::shown_events(run, trace::kNoEvent, position, shown);
  return still_of(run, position, shown, events.empty() ? "" : motion::caption_of(events.back(), shown, language));
}

}  // namespace lockstep::storyboard
