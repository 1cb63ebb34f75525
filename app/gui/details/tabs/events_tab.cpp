// The latest events up to the run's position, the newest first.
#include <memory>
#include <tuple>
#include <utility>
#include <vector>

#include "gui/details/event_row.h"
#include "gui/widgets/flow.h"

namespace lockstep::gui {
namespace {

/// Makes its rows again only when the moment or the language has changed.
class EventsTab final : public TabContent {
 public:
  void draw(const Frame& frame) override {
    constexpr int64_t kEventsShown = 200;
    const Key key = {&frame.document, frame.document.revision(), frame.ui.language};
    if (std::exchange(key_, key) != key) {
      rows_.clear();
      const int64_t last = frame.document.tape().position();
      for (int64_t index = last; index >= 0 && index > last - kEventsShown; --index)
        rows_.push_back(event_row(frame.document.trace(), index, frame.ui.language));
    }
    if (rows_.empty()) paragraph(frame.ui, frame.word("gui.no_events"), kDimText);
    draw_event_rows(frame, "event/", rows_);
  }

 private:
  using Key = std::tuple<const Document*, uint64_t, i18n::Language>;

  Key key_;
  std::vector<EventRow> rows_;
};

}  // namespace

std::unique_ptr<TabContent> events_tab() { return std::make_unique<EventsTab>(); }

}  // namespace lockstep::gui
