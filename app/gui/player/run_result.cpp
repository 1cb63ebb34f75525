#include "gui/player/run_result.h"

#include <algorithm>
#include <sstream>
#include <utility>

#include "i18n/messages.h"
#include "trace/formats/text.h"
#include "trace/summary/summary_text.h"

namespace lockstep::gui::sandbox {
namespace {

/// Whether the whole run can be simulated without visibly stalling playback.
bool is_quick_to_simulate(const scenario::Scenario& scenario) {
  constexpr TimeUs kClientTimeMax = 4000 * kSecond;
  return scenario.time_max_us <= kClientTimeMax / static_cast<TimeUs>(scenario.clients.size());
}

/// The summary of `lockstep play`, without its title.
std::vector<SummaryLine> summary_lines(const trace::Trace& trace, const std::string& ending, trace::Language language) {
  std::stringstream text;
  trace::write_summary(trace, ending, language, text);
  std::vector<SummaryLine> lines;
  for (std::string line; std::getline(text, line);) {
    const size_t indent = line.find_first_not_of(' ');
    if (indent != 0 && indent != std::string::npos) lines.push_back({line.substr(indent), indent > 2});
  }
  return lines;
}

}  // namespace

const play::Outlook* RunResult::outlook(Document& document) {
  if (document.world() != World::kSimulated) return nullptr;
  if (std::exchange(past_, document.past()) != document.past()) outlook_.reset();
  if (!outlook_ && (document.tape().ended() || is_quick_to_simulate(document.scenario())))
    outlook_ = play::outlook_of(*document.tape().run());
  return outlook_ ? &*outlook_ : nullptr;
}

bool RunResult::seek_idle(Document& document, int64_t earliest) {
  const play::Outlook* ahead = outlook(document);
  if (ahead == nullptr) return false;
  revision_.reset();
  play::Run& run = *document.tape().run();
  run.seek(std::max(ahead->last_progress, earliest));
  if (!play::is_idle(run, *ahead)) return false;
  run.forget_future();
  document.refresh();
  past_ = document.past();  // The outlook still holds.
  return true;
}

bool RunResult::becomes_idle(Document& document) {
  const play::Outlook* ahead = outlook(document);
  return ahead != nullptr && document.tape().position() == ahead->last_progress &&
         play::is_idle(*document.tape().run(), *ahead);
}

std::string RunResult::ending_at_position(Document& document, trace::Language language) {
  Tape& tape = document.tape();
  if (document.world() == World::kExplored || (tape.position() == trace::kNoEvent && !tape.ended())) return {};
  const play::Outlook* ahead = outlook(document);
  if (ahead != nullptr && play::is_idle(*tape.run(), *ahead)) {
    const std::string idle = i18n::tr(language, "sandbox.idle");
    return ahead->missed_step == 0 ? idle : i18n::tr(language, "ending.step_never_ran", idle, ahead->missed_step);
  }
  // A run only notices its end when it is asked for another event.
  if (ahead != nullptr && tape.position() == ahead->last_event) tape.grow();
  const bool at_end = tape.ended() && tape.position() + 1 == tape.trace().size();
  return at_end ? trace::words_of(tape.ending(), language) : std::string();
}

void RunResult::update(Document& document, bool playing, trace::Language language) {
  document.refresh();
  if (!playing && revision_ == document.revision() && language_ == language) return;
  summary_.clear();
  revision_.reset();
  if (playing) return;
  const std::string ending = ending_at_position(document, language);
  if (outlook_ && !ending.empty() && document.world() == World::kSimulated &&
      play::is_idle(*document.tape().run(), *outlook_)) {
    // A blockage is a violation only after its timeouts, which pass in the idle rest of the run.
    summary_ = summary_lines(document.tape().run()->whole(), ending, language);
    summary_.back().text =
        i18n::tr(language, "summary.ended", trace::time_text(document.trace().last().time_us), ending);
  } else if (!ending.empty()) {
    summary_ = summary_lines(document.trace(), ending, language);
  }
  revision_ = document.revision();
  language_ = language;
}

}  // namespace lockstep::gui::sandbox
