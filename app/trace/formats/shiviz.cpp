#include "trace/formats/shiviz.h"

#include <algorithm>
#include <map>
#include <ostream>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "base/printable.h"
#include "base/utf8.h"
#include "trace/origins.h"

namespace lockstep::trace {
namespace {

/// How many events of each lane have happened before, or are this one; by the lanes' numbers.
using VectorClock = std::vector<int64_t>;

/// What "\s" matches in JavaScript, apart from the control characters.
bool is_javascript_space(uint32_t code) {
  return code == ' ' || code == 0xA0 || code == 0x1680 || (code >= 0x2000 && code <= 0x200A) || code == 0x202F ||
         code == 0x205F || code == 0x3000 || code == 0xFEFF;
}

/// The log's pattern reads a host up to the first white space.
std::string host_name(const std::string& lane) {
  const std::string text = base::printable(lane);
  std::string host;
  for (size_t at = 0; at < text.size();) {
    const Utf8Character character = character_at(text, at);
    host += is_javascript_space(character.code) ? std::string_view("_") : character.bytes;
    at += character.bytes.size();
  }
  return host.empty() ? "-" : host;
}

class ClockWriter {
 public:
  ClockWriter(const Trace& trace, Language language, std::ostream& out)
      : trace_(trace), language_(language), out_(out) {}

  void write() {
    count_uses();
    Origins origins;
    for (int64_t index = 0; index < trace_.size() && out_; ++index) {
      const Event event = trace_.event(index);
      const size_t lane = number_of(event.lane);
      VectorClock& clock = clocks_[lane];
      clock.resize(std::max(clock.size(), lane + 1));
      for (const int64_t origin : origins.of(event)) learn(clock, origin);
      ++clock[lane];
      if (uses_.count(index) != 0) remembered_[index] = clock;
      write_event(event, clock);
    }
  }

 private:
  /// Clocks are remembered only until the last event that comes from theirs: a long run has many.
  void count_uses() {
    Origins origins;
    for (int64_t index = 0; index < trace_.size(); ++index) {
      for (const int64_t origin : origins.of(trace_.event(index))) {
        if (origin != kNoEvent) ++uses_[origin];
      }
    }
  }

  void learn(VectorClock& clock, int64_t origin) {
    const auto known = remembered_.find(origin);
    if (known == remembered_.end()) return;
    const VectorClock& theirs = known->second;
    clock.resize(std::max(clock.size(), theirs.size()));
    for (size_t lane = 0; lane < theirs.size(); ++lane) clock[lane] = std::max(clock[lane], theirs[lane]);
    if (--uses_[origin] == 0) remembered_.erase(known);
  }

  size_t number_of(const std::string& lane) {
    const auto [found, is_new] = numbers_.emplace(lane, hosts_.size());
    if (is_new) {
      std::string host = host_name(lane);
      while (!taken_hosts_.insert(host).second) host += '_';
      hosts_.push_back(host);
      clock_keys_.push_back(nlohmann::json(host).dump() + ':');
      clocks_.emplace_back();
    }
    return found->second;
  }

  void write_event(const Event& event, const VectorClock& clock) {
    const std::string told = base::printable(sentence(event, language_));
    std::string entries;
    for (size_t lane = 0; lane < clock.size(); ++lane) {
      if (clock[lane] == 0) continue;
      if (!entries.empty()) entries += ',';
      entries += clock_keys_[lane];
      entries += fmt::format_int(clock[lane]).c_str();
    }
    out_ << time_text(event.time_us) << "  " << told << '\n';
    out_ << hosts_[number_of(event.lane)] << " {" << entries << "}\n";
  }

  const Trace& trace_;
  const Language language_;
  std::ostream& out_;
  std::map<std::string, size_t> numbers_;
  std::vector<std::string> hosts_;  // the lanes' names, by their numbers
  std::vector<std::string> clock_keys_;  // the same in JSON, each with its colon
  std::set<std::string> taken_hosts_;
  std::vector<VectorClock> clocks_;
  std::map<int64_t, int64_t> uses_;
  std::map<int64_t, VectorClock> remembered_;
};

}  // namespace

void write_shiviz(const Trace& trace, Language language, std::ostream& out) {
  out << "(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})\n\n";
  ClockWriter(trace, language, out).write();
}

}  // namespace lockstep::trace
