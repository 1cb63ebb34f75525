// A few lines of one client's program, in one panel for each thread.
#include <algorithm>
#include <utility>

#include "scene/views/content.h"
#include "scene/views/parts.h"
#include "trace/conditions.h"

namespace lockstep::views {
namespace {

using scene::Role;

bool is_current_line(const Sheet& sheet, const std::string& client, const CodeLine& line) {
  const auto holds = [&](const scenario::Condition& one) {
    return trace::holds(one, sheet.moment.snapshot, sheet.moment.run.lock_path());
  };
  if (!std::all_of(line.when.begin(), line.when.end(), holds)) return false;
  if (line.notifies) return was_woken(sheet, client);
  const int32_t at = sheet.moment.snapshot.clients.at(client).line;
  return line.lines.empty() ? !line.when.empty() : std::count(line.lines.begin(), line.lines.end(), at) > 0;
}

ThingKind line_kind(bool event_thread) { return event_thread ? ThingKind::kEventLine : ThingKind::kCodeLine; }

/// The lines of a thread, by their numbers in the step, and the position of the current one among them.
struct Thread {
  std::vector<size_t> numbers;
  std::optional<size_t> current;
};

Thread thread_of(const Sheet& sheet, const std::string& client, bool event_thread) {
  Thread thread;
  for (size_t number = 1; number <= sheet.shown.code.size(); ++number) {
    const CodeLine& line = sheet.shown.code[number - 1];
    if (line.on_event_thread != event_thread) continue;
    if (!thread.current && is_current_line(sheet, client, line)) thread.current = thread.numbers.size();
    thread.numbers.push_back(number);
  }
  return thread;
}

Plate code_line_plate(const Sheet& sheet, size_t number, size_t position, bool is_current) {
  const std::vector<CodeLine>& code = sheet.shown.code;
  const CodeLine& line = code[number - 1];
  scene::Ink fill = {Role::kWarnWash, 0, is_current ? 1.0F : 0.0F};
  if (line.diff != Diff::kSame) fill = ink_of(line.diff == Diff::kAdded ? Role::kOkWash : Role::kDangerWash);
  Line spans = {
      {.kind = Span::Kind::kCode, .text = line.text, .type = Type::kMono, .is_struck = line.diff == Diff::kRemoved}};
  if (std::any_of(code.begin(), code.end(), [](const CodeLine& one) { return one.diff != Diff::kSame; })) {
    constexpr const char* kSigns[] = {" ", "+", "-"};
    spans.insert(spans.begin(), text_span(kSigns[static_cast<size_t>(line.diff)], Role::kText, Type::kMono));
  }
  return {.id = region_id(line_kind(line.on_event_thread), std::to_string(position + 1)),
          .pointers = {"/code/" + std::to_string(number)},
          .frame = Frame{.fill = fill, .stroke_em = 0, .radius_em = 0, .is_label = true},
          .lines = {std::move(spans)},
          .has_parts_beside = true};
}

Plate thread_panel(const Sheet& sheet, const std::string& client, bool event_thread, bool has_two_threads) {
  const Thread thread = thread_of(sheet, client, event_thread);
  i18n::Key title = event_thread ? "picture.thread.event" : "picture.thread.main";
  if (!has_two_threads) title = "picture.code.of";
  Span heading = text_span(sheet.say(title, sheet.name_of(client)), Role::kText, Type::kSmallBold);
  heading.ink = sheet.hue(client);
  Plate panel = {.id = region_id(event_thread ? ThingKind::kEventPanel : ThingKind::kCodePanel),
                 .frame = Frame{.fill = ink_of(Role::kPanel),
                                .radius_em = kCardRadiusEm,
                                .is_label = sheet.densities.height == Density::kFolded},
                 .lines = {{std::move(heading)}}};
  for (size_t position = 0; position < thread.numbers.size(); ++position)
    panel.parts.push_back(code_line_plate(sheet, thread.numbers[position], position, position == thread.current));
  const trace::Process process = sheet.moment.snapshot.clients.at(client).process;
  const bool is_stopped = !event_thread && (process == trace::Process::kPaused || process == trace::Process::kHung);
  // The card says so too.
  if (thread.current && is_stopped && sheet.is_wide()) {
    panel.parts[*thread.current].parts.push_back(
        {.id = region_id(ThingKind::kCodeLine, "current"),
         .lines = {{text_span(sheet.say("picture.code.stopped"), Role::kWarn)}},
         .hugs = true});
  }
  return panel;
}

}  // namespace

std::string client_with_code(const Sheet& sheet) {
  constexpr std::string_view kClients = "/clients/";
  for (const std::string& pointer : sheet.shown.pointers) {
    if (pointer.starts_with(kClients) && sheet.moment.snapshot.clients.contains(pointer.substr(kClients.size())))
      return pointer.substr(kClients.size());
  }
  return {};
}

Plates listing_panels(const Sheet& sheet) {
  const std::vector<CodeLine>& code = sheet.shown.code;
  const std::string client = code.empty() ? "" : client_with_code(sheet);
  if (client.empty()) return {};
  const bool has_two = std::any_of(code.begin(), code.end(), [](const CodeLine& line) { return line.on_event_thread; });
  Plates panels = {thread_panel(sheet, client, false, has_two)};
  if (has_two) panels.push_back(thread_panel(sheet, client, true, true));
  return panels;
}

void add_listing_markers(Sheet& sheet) {
  if (sheet.picture.find(region_id(ThingKind::kCodePanel)) == nullptr) return;
  const std::string client = client_with_code(sheet);
  for (const bool event_thread : {false, true}) {
    const std::optional<size_t> current = thread_of(sheet, client, event_thread).current;
    if (!current) continue;
    const scene::Rect rect = sheet.picture.find(region_id(line_kind(event_thread), std::to_string(*current + 1)))->rect;
    const std::string id = region_id(line_kind(event_thread), "current");
    sheet.add(id, rect, {"/clients/" + client + "/line"}, [&](scene::Canvas& canvas) {
      canvas.box(rect, kPlateRadiusEm * sheet.u, {.opacity = 0}, {ink_of(Role::kWarn), kOutlineEm * sheet.u});
    });
    // Its label may have begun the sprite. The frame comes first, so that it slides whether or not there is one.
    Sprite& marker = *std::find_if(sheet.picture.sprites.begin(), sheet.picture.sprites.end(),
                                   [&](const Sprite& one) { return one.id == id; });
    marker.rect = rect;
    std::rotate(marker.shapes.begin(), marker.shapes.end() - 1, marker.shapes.end());
  }
}

}  // namespace lockstep::views
