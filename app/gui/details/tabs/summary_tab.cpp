// The run's summary, as `play` prints it, and the state at the run's position as text.
#include <algorithm>
#include <memory>
#include <sstream>
#include <string>
#include <tuple>
#include <utility>

#include "gui/model/panel.h"
#include "gui/model/time_range.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "trace/summary/summary_text.h"

namespace lockstep::gui {
namespace {

/// A large run has a line for each client, and the inspector lists those.
void draw_indented_lines(const Frame& frame, const std::string& text) {
  constexpr size_t kLinesMax = 200;
  constexpr float kSpaceEm = 0.5F;
  std::istringstream lines(text);
  size_t count = 0;
  for (std::string line; std::getline(lines, line);) {
    if (++count > kLinesMax) continue;
    const size_t spaces = std::min(line.find_first_not_of(' '), line.size());
    if (spaces == line.size()) {
      gap(frame.ui, kSpaceEm);
    } else {
      paragraph(frame.ui, line.substr(spaces), {}, {.indent = frame.ui.em(kSpaceEm * static_cast<float>(spaces))});
    }
  }
  if (count > kLinesMax) paragraph(frame.ui, frame.say("gui.more_of", {std::to_string(count - kLinesMax)}), kSmallDim);
}

/// A summary reads the whole run, so it waits while the run plays.
class SummaryTab final : public TabContent {
 public:
  void draw(const Frame& frame) override {
    const Document& document = frame.document;
    if (hides_future(document)) {
      paragraph(frame.ui, frame.word("gui.summary_hidden"), kDimText);
    } else {
      refresh_summary(frame);
      draw_indented_lines(frame, summary_);
    }
    const Key moment = {&document, document.revision(), 0, frame.ui.language};
    if (std::exchange(state_key_, moment) != moment)
      state_ = trace::transcript(document.snapshot(), document.trace().lock_path(), frame.ui.language);
    heading(frame.ui, frame.word("gui.now"));
    draw_indented_lines(frame, state_);
  }

 private:
  using Key = std::tuple<const Document*, uint64_t, int64_t, i18n::Language>;

  void refresh_summary(const Frame& frame) {
    const Document& document = frame.document;
    const Key key = {&document, document.past(), document.trace().size(), frame.ui.language};
    Key grown = summary_key_;
    std::get<int64_t>(grown) = document.trace().size();
    if (key == summary_key_ || (key == grown && frame.view.playback.playing)) return;
    summary_key_ = key;
    const std::string ending =
        document.tape().ended() ? trace::words_of(document.tape().ending(), frame.ui.language) : std::string();
    std::ostringstream text;
    trace::write_summary(document.trace(), ending, frame.ui.language, text);
    summary_ = text.str();
  }

  Key summary_key_;
  std::string summary_;
  Key state_key_;
  std::string state_;
};

}  // namespace

std::unique_ptr<TabContent> summary_tab() { return std::make_unique<SummaryTab>(); }

}  // namespace lockstep::gui
