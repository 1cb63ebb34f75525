#include <algorithm>
#include <istream>
#include <utility>

#include <nlohmann/json.hpp>

#include "i18n/messages.h"
#include "migration/trace.h"
#include "scenario/reading.h"
#include "scenario/schema.h"
#include "trace/json.h"
#include "trace/json_reader.h"
#include "trace/json_rows.h"
#include "trace/json_stream.h"
#include "trace/names.h"

namespace lockstep::trace {
namespace {

using nlohmann::json;
using scenario::Problem;
using scenario::Result;

constexpr int64_t kFormat = 1;
/// What is read must fit into memory.
constexpr int64_t kEventsMax = 20'000'000;

/// The members of an object, by name: all that it may have.
void refuse_others(const json& object, const std::vector<std::string>& known, LineReader& reader) {
  for (const auto& [name, member] : object.items()) {
    if (std::find(known.begin(), known.end(), name) == known.end()) {
      return reader.refuse(Spot{}.at(name),
                           i18n::diagnostic("error.trace.unknown_line_field", scenario::one_of(known)));
    }
  }
}

/// The member of a line, or nullptr after a complaint.
const json* required(const json& line, const char* name, i18n::Key expected, LineReader& reader) {
  const auto member = line.find(name);
  if (member != line.end()) return &*member;
  reader.refuse(Spot{}, i18n::diagnostic("error.trace.missing_field", name, i18n::diagnostic(expected)));
  return nullptr;
}

// ---- The header --------------------------------------------------------------------------------

void read_format(const json& line, LineReader& reader) {
  const json* format = required(line, "lockstep_trace", "error.trace.field.version", reader);
  const Spot root;
  if (!format) return;
  const int64_t number = reader.number(*format, root.at("lockstep_trace"), 0);
  if (!reader.failed() && number != kFormat) {
    reader.refuse(root.at("lockstep_trace"), i18n::diagnostic("error.trace.version", number));
  }
}

void read_source(const json& line, Source& source, LineReader& reader) {
  const json* member = required(line, "source", "error.trace.field.source", reader);
  if (!member) return;
  const Spot root;
  const Spot spot = root.at("source");
  const std::string name = reader.text(*member, spot);
  if (!reader.failed() && !from_name(name, source)) {
    reader.refuse(spot, i18n::diagnostic("error.trace.source", name, names_of<Source>()));
  }
}

void read_scenario(const json& line, scenario::Scenario& scenario, LineReader& reader) {
  const json* member = required(line, "scenario", "error.trace.field.scenario", reader);
  if (!member) return;
  // A graded lock may keep its node directly under the root, which a scenario file may not.
  json members = *member;
  const bool locks_in_root = members.is_object() && members.value("lock_path", json()) == "/";
  if (locks_in_root) members.erase("lock_path");
  auto result = scenario::scenario_from_json(members, reader.file(), "/scenario");
  if (!result) return reader.refuse_all(result.problems().front());
  scenario = std::move(result.value());
  if (locks_in_root) scenario.lock_path = "/";
  migration::convert_trace_scenario(*member, scenario);
}

/// Rows are read by way of a trace of their own, since only a writer puts rows.
void read_initial(const json& line, Snapshot& initial, LineReader& reader) {
  const json* member = required(line, "initial", "error.trace.field.initial", reader);
  if (!member) return;
  const Spot root;
  const Spot spot = root.at("initial");
  Trace rows;
  Writer writer(rows);
  reader.read_rows(*member, spot, rows.last(), writer);
  if (reader.failed()) return;
  initial = rows.last();
  if (const auto time = member->find("time_us"); time != member->end()) {
    initial.time_us = reader.number(*time, spot.at("time_us"), 0);
  }
  if (const auto facts = member->find("facts"); facts != member->end()) {
    reader.read_counters(*facts, spot.at("facts"), initial.counters);
  }
}

/// How many events there should be; of a header that does not say so, none.
void read_count(const json& line, int64_t& count, LineReader& reader) {
  const auto member = line.find("events");
  if (member != line.end()) count = reader.number(*member, Spot{}.at("events"), 0);
}

Trace read_header(const json& line, int64_t& count, LineReader& reader) {
  Header header;
  Snapshot initial;
  if (!reader.is_object(line, Spot{})) return {};
  if (!reader.failed()) read_format(line, reader);
  if (!reader.failed()) {
    refuse_others(line, {"lockstep_trace", "version", "source", "events", "scenario", "initial"}, reader);
  }
  if (!reader.failed()) read_count(line, count, reader);
  if (!reader.failed()) read_source(line, header.source, reader);
  if (!reader.failed()) read_scenario(line, header.scenario, reader);
  if (!reader.failed()) read_initial(line, initial, reader);
  if (reader.failed()) return {};
  return Trace(std::move(header), std::move(initial));
}

// ---- Events ------------------------------------------------------------------------------------

void read_index(const json& line, int64_t expected, LineReader& reader) {
  const json* member = required(line, "i", "error.trace.field.index", reader);
  if (!member) return;
  const Spot root;
  const int64_t index = reader.number(*member, root.at("i"), 0);
  if (!reader.failed() && index != expected) {
    reader.refuse(root.at("i"), i18n::diagnostic("error.trace.event_order", index, expected));
  }
}

void read_time(const json& line, TimeUs before, Event& event, LineReader& reader) {
  const json* member = required(line, "t_us", "error.trace.field.time", reader);
  if (!member) return;
  const Spot root;
  event.time_us = reader.number(*member, root.at("t_us"), 0);
  if (!reader.failed() && event.time_us < before) {
    reader.refuse(root.at("t_us"), i18n::diagnostic("error.trace.time_order", event.time_us, before));
  }
}

void read_kind(const json& line, Event& event, LineReader& reader) {
  const json* member = required(line, "kind", "error.trace.field.kind", reader);
  if (!member) return;
  const Spot root;
  const std::string name = reader.text(*member, root.at("kind"));
  if (!reader.failed() && !from_name(name, event.kind)) {
    reader.refuse(root.at("kind"), i18n::diagnostic("error.trace.event_kind", name, names_of<EventKind>()));
  }
}

void read_cause(const json& line, int64_t index, Event& event, LineReader& reader) {
  const auto member = line.find("cause");
  if (member == line.end()) return;
  const Spot root;
  event.cause = reader.number(*member, root.at("cause"), 0);
  if (!reader.failed() && event.cause >= index) {
    reader.refuse(root.at("cause"), i18n::diagnostic("error.trace.cause", index));
  }
}

void read_event(const json& line, Trace& trace, LineReader& reader) {
  if (!reader.is_object(line, Spot{})) return;
  refuse_others(line, {"i", "t_us", "lane", "kind", "cause", "data", "delta"}, reader);
  Event event;
  const Spot root;
  if (!reader.failed()) read_index(line, trace.size(), reader);
  if (!reader.failed()) read_time(line, trace.last().time_us, event, reader);
  if (!reader.failed()) read_kind(line, event, reader);
  if (!reader.failed()) read_cause(line, trace.size(), event, reader);
  const json* lane = reader.failed() ? nullptr : required(line, "lane", "error.trace.field.lane", reader);
  if (lane) event.lane = reader.text(*lane, root.at("lane"));
  if (const auto data = line.find("data"); data != line.end() && !reader.failed()) {
    reader.read_data(*data, root.at("data"), event.data);
  }
  Writer writer(trace);
  if (const auto delta = line.find("delta"); delta != line.end() && !reader.failed()) {
    reader.read_rows(*delta, root.at("delta"), trace.last(), writer);
  }
  if (!reader.failed()) writer.commit(std::move(event));
}

/// One line as JSON. A line that ends early is mostly the last one of a recording that broke off.
json parse_line(const std::string& text, LineReader& reader) {
  auto parsed = scenario::parse_json(text, reader.file());
  if (parsed) return std::move(parsed.value());
  scenario::Problem problem = parsed.problems().front();
  const std::string first_line = i18n::diagnostic("error.json.line", 1);  // The file's line is known, and told.
  if (problem.message.rfind(first_line, 0) == 0) problem.message.erase(0, first_line.size());
  reader.refuse_all(problem);
  return {};
}

/// The next line, without its end; false if there is none. Of a line that is too long, as much as is refused.
bool next_line(std::istream& in, std::string& line) {
  char block[1 << 16];
  line.clear();
  while (true) {
    in.getline(block, sizeof block);
    const auto count = static_cast<size_t>(in.gcount());
    if (in.good()) {
      line.append(block, count - 1);  // The line's end was taken too.
      return true;
    }
    line.append(block, count);
    if (in.eof() || in.bad()) return !line.empty();
    in.clear();  // The block is full, and the line goes on.
    if (line.size() > scenario::kJsonBytesMax) return true;
  }
}

}  // namespace

void add_joined_client(const Event& event, Trace& trace) {
  if (event.kind != EventKind::kIntervened || !event.data.error.empty()) return;
  const auto added = scenario::intervention_named(event.data.what);
  if (!added || added->action != scenario::Action::kAddClient) return;
  const auto& clients = trace.header().scenario.clients;
  const auto same_id = [&](const scenario::ClientSpec& client) { return client.id == added->target; };
  if (clients.size() >= scenario::kClientsMax) return;
  if (clients.empty() || std::any_of(clients.begin(), clients.end(), same_id)) return;
  scenario::ClientSpec client = clients.back();
  client.id = added->target;
  trace.welcome(std::move(client));
}

JsonLinesReader::JsonLinesReader(std::istream& in, std::string file) : in_(in), file_(std::move(file)) {}

bool JsonLinesReader::advance() {
  if (problem_ || !next_line(in_, text_)) return false;
  ++line_number_;
  if (text_.size() <= scenario::kJsonBytesMax && text_.find_first_not_of(" \t\r") == std::string::npos) return true;
  LineReader reader(file_ + ":" + std::to_string(line_number_));
  json line = parse_line(text_, reader);
  if (is_streamed_ && reader.failed() && in_.eof()) return false;
  if (!reader.failed() && !has_header_) trace_ = read_header(line, announced_events_, reader);
  if (!reader.failed() && has_header_) {
    events_.convert(line);
    read_event(line, trace_, reader);
  }
  if (reader.failed()) {
    problem_ = reader.problem();
    return false;
  }
  if (!has_header_) events_ = migration::TraceEvents(line, trace_.header().scenario);
  if (std::max(announced_events_, trace_.size()) > kEventsMax) {
    problem_ = Problem{file_, "", i18n::diagnostic("error.trace.too_many_events", kEventsMax)};
    return false;
  }
  has_header_ = true;
  if (trace_.empty()) is_streamed_ = trace_.header().source == Source::kLive && !line.contains("events");
  if (is_streamed_ && !trace_.empty()) add_joined_client(trace_.event(trace_.size() - 1), trace_);
  return true;
}

Result<Trace> JsonLinesReader::take_trace(int64_t* missing) {
  if (problem_) return *problem_;
  if (in_.bad()) return Problem{file_, "", i18n::diagnostic("error.trace.read")};
  if (!has_header_) return Problem{file_, "", i18n::diagnostic("error.trace.empty")};
  if (missing != nullptr) *missing = std::max<int64_t>(0, announced_events_ - trace_.size());
  return std::move(trace_);
}

Result<Trace> read_json_lines(std::istream& in, const std::string& file, int64_t* missing) {
  JsonLinesReader reader(in, file);
  while (reader.advance()) continue;
  return reader.take_trace(missing);
}

}  // namespace lockstep::trace
