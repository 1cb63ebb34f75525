// A few lines of the first shown client's program, in one lane for each thread, above the queue and the database.
#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "scene/views/database.h"
#include "scene/views/fence.h"
#include "scene/views/znodes.h"
#include "trace/conditions.h"

namespace lockstep::views {
namespace {

constexpr float kCodeCardEm = 9;
constexpr float kNarrowestChipEm = 8;
constexpr float kWidestChipEm = 11;

/// The width of a thread's lane, in multiples of the text size; 0 if it has no lines.
float code_lane_em(const VisibleItems& shown, bool event_thread) {
  float widest = 0;
  for (const CodeLine& line : shown.code) {
    if (line.on_event_thread == event_thread)
      widest = std::max({widest, 9.0F, 2.4F + 0.53F * static_cast<float>(line.text.size())});
  }
  return widest;
}

class CodeView {
  using Role = scene::Role;
  using Rect = scene::Rect;

 public:
  CodeView(Sheet& sheet, std::string client, const trace::ClientRow& row)
      : sheet_(sheet), client_(std::move(client)), row_(row), u_(sheet.u) {}

  void draw() {
    const VisibleItems& shown = sheet_.shown;
    const float wide = std::min(sheet_.look.size.w - 2 * sheet_.margin, 46 * u_);
    const float left = (sheet_.look.size.w - wide) / 2;
    const float em = sheet_.look.on_phone() ? sheet_.mono.px / 0.86F : u_;
    const float main = std::max(9.0F, code_lane_em(shown, false)) * em;
    const float event = code_lane_em(shown, true) * em;
    const float gap = 0.6F * u_;
    std::vector<std::string> others = shown_clients(sheet_);
    if (event == 0 && !(sheet_.look.on_phone() && has_line_labels()) && wide >= main + gap + kCodeCardEm * u_) {
      const float card =
          has_line_labels() ? kCodeCardEm * u_ : std::clamp(wide - main - 6 * u_, kCodeCardEm * u_, 13 * u_);
      draw_client(client_, sheet_.row(left, card, 0, kCardEm));
      std::erase(others, client_);
      draw_lane(false, {left + card + gap, 0}, wide - card - gap, {});
    } else if (event > 0 && wide >= main + gap + event) {
      const float first = (wide - gap) * main / (main + event);
      draw_lane(false, {left, 0}, first, "picture.thread.main");
      draw_lane(true, {left + first + gap, 0}, wide - first - gap, "picture.thread.event");
    } else {
      line_em_ = sheet_.line_em(event > 0 ? 1.15F : 1.3F);
      draw_lane(false, {left, 0}, wide, event > 0 ? "picture.thread.main" : "picture.code.of");
      if (event > 0) draw_lane(true, {left, bottom_em_ + 0.2F}, wide, "picture.thread.event");
    }
    draw_below(others, sheet_.row(left, wide, std::max(10.6F, bottom_em_ + 0.4F), 5.9F));
  }

 private:
  void draw_client(const std::string& client, Rect card) {
    add_card(sheet_, client, cards_[client] = card);
    add_chip(sheet_, client, card);
  }

  /// With its chip in the `room` at the right of its card. Returns how much of that it has used.
  float draw_client_in_row(const std::string& client, Rect card, float room) {
    add_card(sheet_, client, cards_[client] = card);
    const Rect above_chip = {card.right() + 0.6F * u_, card.y - 0.4F * u_, room - 0.6F * u_, 0};
    return add_chip(sheet_, client, above_chip) > above_chip.y ? room : 0;
  }

  /// In its column of the stage, if that leaves `needed` free at its left. Returns its left edge.
  float draw_database(Rect row, float needed) {
    const float fence = fence_height(sheet_);
    const float wide = (fence > 0 ? 9.0F : 8.0F) * u_;
    float x = row.right() - wide;
    if (!sheet_.look.on_phone())
      x = std::min(x, std::max(database_place(sheet_).center().x - wide / 2, row.x + needed + 0.6F * u_));
    add_database(sheet_, {x, row.y, wide, row.h + std::max(0.0F, fence - 0.4F * u_)});
    return x;
  }

  /// The other clients, the lock and the database, from left to right.
  void draw_below(const std::vector<std::string>& clients, Rect row) {
    const VisibleItems& shown = sheet_.shown;
    const bool has_lock = shown.has_any("/znodes") || shown.has("/servers") || shown.has_any("/clients/", "/node");
    const float lock = has_lock ? std::max(8.0F, 6 * static_cast<float>(shown_queue(sheet_).size())) * u_ : 0;
    if (shown.has("/resources/" + sheet_.scenario().resource.id)) {
      const size_t cards = std::max(clients.size() + 1, shown.cast.size()) - 1;
      row.w = draw_database(row, lock + (kCodeCardEm + 0.6F) * u_ * static_cast<float>(cards)) - 0.6F * u_ - row.x;
    }
    const float pitch = std::clamp((row.w - lock) / static_cast<float>(std::max<size_t>(1, clients.size())), 5 * u_,
                                   (kCodeCardEm + 0.6F) * u_);
    const float spare = row.w - lock - pitch;
    const bool has_chip_beside =
        sheet_.is_low() && clients.size() == 1 && spare >= kNarrowestChipEm * u_ && !shown.has_watch(clients.front());
    for (const std::string& client : clients) {
      const Rect card = {row.x, row.y, pitch - 0.6F * u_, kCardEm * u_};
      float taken = pitch;
      if (has_chip_beside) {
        taken += draw_client_in_row(client, card, std::min(spare, kWidestChipEm * u_));
      } else {
        draw_client(client, card);
      }
      row.x += taken;
      row.w -= taken;
    }
    if (has_lock) {
      if (shown.has("/servers")) {
        add_servers(sheet_, row);
      } else {
        draw_queue(row);
      }
    }
  }

  bool has_line_labels() const {
    const auto is_on_line = [](const auto& label) { return label.on.starts_with("/code/"); };
    return std::any_of(sheet_.shown.notes.begin(), sheet_.shown.notes.end(), is_on_line) ||
           std::any_of(sheet_.shown.controls.begin(), sheet_.shown.controls.end(), is_on_line);
  }

  bool is_current(const CodeLine& line) const {
    const auto holds = [&](const scenario::Condition& one) {
      return trace::holds(one, sheet_.moment.snapshot, sheet_.moment.run.lock_path());
    };
    if (!std::all_of(line.when.begin(), line.when.end(), holds)) return false;
    if (line.notifies) return was_woken(sheet_, client_);
    return line.lines.empty() ? !line.when.empty() : std::count(line.lines.begin(), line.lines.end(), row_.line) > 0;
  }

  /// A low picture saves a row by putting a lane's heading at the right of its first line.
  bool fits_beside_first_line(const std::string& heading, const std::vector<CodeLine>& code, float wide) const {
    constexpr float kPaddingEm = 3.2F;
    if (!sheet_.is_low() || heading.empty() || code.empty() || has_line_labels()) return false;
    if (is_current(code.front()) && row_.process != trace::Process::kRunning) return false;  // It has a label.
    return sheet_.width(code.front().text, sheet_.mono) + sheet_.width(heading, sheet_.bold) + kPaddingEm * u_ <= wide;
  }

  /// `corner.y` is in multiples of the text size.
  void draw_lane(bool event_thread, scene::Point corner, float wide, i18n::Key title) {
    const float x = corner.x;
    std::vector<CodeLine> code = sheet_.shown.code;
    std::erase_if(code, [&](const CodeLine& line) { return line.on_event_thread != event_thread; });
    const ThingKind panel_kind = event_thread ? ThingKind::kEventPanel : ThingKind::kCodePanel;
    const ThingKind line_kind = event_thread ? ThingKind::kEventLine : ThingKind::kCodeLine;
    const std::string heading = title.empty() ? "" : sheet_.say(title, client_);
    const bool shares_row = fits_beside_first_line(heading, code, wide);
    const float top_em = corner.y + (title.empty() || shares_row ? 0.4F : 0.4F + line_em_);
    std::vector<size_t> numbers;
    std::vector<float> tops = {top_em};
    for (size_t number = 1; number <= sheet_.shown.code.size(); ++number) {
      if (sheet_.shown.code[number - 1].on_event_thread != event_thread) continue;
      numbers.push_back(number);
      tops.push_back(tops.back() + line_em_ * static_cast<float>(rows_of(number, wide - 2 * u_).size()));
    }
    const Rect panel = sheet_.row(x, wide, corner.y, tops.back() - corner.y + 0.3F);
    bottom_em_ = std::max(bottom_em_, corner.y + panel.h / u_);
    sheet_.add(region_id(panel_kind), panel, {}, [&](scene::Canvas& canvas) {
      canvas.box(panel, kCardRadiusEm * u_, ink_of(Role::kPanel),
                 {{Role::kIdentity, sheet_.identity(client_)}, kOutlineEm * u_});
      if (!shares_row)
        canvas.text(sheet_.row(x + 0.7F * u_, wide - u_, corner.y + 0.3F, line_em_), heading, {sheet_.bold});
    });
    const auto rect_of = [&](size_t index) {
      return sheet_.row(x + 0.4F * u_, wide - 0.8F * u_, tops[index], tops[index + 1] - tops[index]);
    };
    sheet_.add(region_id(panel_kind, {}, "diff"), panel, {}, [&](scene::Canvas& canvas) {
      for (size_t index = 0; index < code.size(); ++index) {
        if (code[index].diff != Diff::kSame)
          canvas.box(rect_of(index), 0, ink_of(code[index].diff == Diff::kAdded ? Role::kOkWash : Role::kDangerWash));
      }
    });
    const auto here = std::find_if(code.begin(), code.end(), [&](const CodeLine& line) { return is_current(line); });
    const auto current = static_cast<size_t>(here - code.begin());
    if (here != code.end()) draw_marker(region_id(line_kind, "current"), *here, rect_of(current));
    for (size_t index = 0; index < numbers.size(); ++index)
      draw_line(region_id(line_kind, std::to_string(index + 1)), numbers[index], rect_of(index));
    if (shares_row)
      sheet_.label(region_id(panel_kind, {}, "title"), sheet_.row(x, wide - 0.8F * u_, top_em, line_em_), heading,
                   {sheet_.bold, {Role::kIdentity, sheet_.identity(client_)}, scene::Align::kRight});
  }

  /// On a phone, a long line goes on in another row, and a note or button that does not fit beside it gets one too.
  std::vector<std::string> rows_of(size_t number, float room) const {
    std::vector<std::string> rows = {sheet_.shown.code[number - 1].text};
    if (!sheet_.look.on_phone()) return rows;
    const size_t indent = std::min(rows.front().find_first_not_of(' '), rows.front().size());
    const auto columns = static_cast<size_t>(room / sheet_.width("m", sheet_.mono));
    while (rows.back().size() > columns && sheet_.width(rows.back(), sheet_.mono) > room) {
      const size_t space = rows.back().rfind(' ', columns);
      if (space == std::string::npos || space <= indent + 4) break;
      const std::string rest = std::string(indent + 3, ' ') + rows.back().substr(space);
      rows.back().resize(space);
      rows.push_back(rest);
    }
    const std::string pointer = "/code/" + std::to_string(number);
    float label = 0;
    for (const Note& note : sheet_.shown.notes) {
      if (note.on == pointer) label = sheet_.width(note.text, sheet_.small) + u_;
    }
    for (const Control& control : sheet_.shown.controls) {
      if (control.on == pointer) label = sheet_.width(control.label, sheet_.bold) + 1.4F * u_;
    }
    if (label > 0 && sheet_.width(rows.back(), sheet_.mono) + label > room) rows.emplace_back();
    return rows;
  }

  /// A sprite of its own, so that it slides from line to line.
  void draw_marker(const std::string& id, const CodeLine& line, Rect rect) {
    const bool is_stopped =
        !line.on_event_thread && (row_.process == trace::Process::kPaused || row_.process == trace::Process::kHung);
    sheet_.add(id, rect, {"/clients/" + client_ + "/line"}, [&](scene::Canvas& canvas) {
      canvas.box(rect, kPlateRadiusEm * u_, ink_of(line.diff == Diff::kAdded ? Role::kOkWash : Role::kWarnWash),
                 {ink_of(Role::kWarn), kOutlineEm * u_});
      const std::string words = sheet_.say("picture.code.stopped");
      const float wide = sheet_.width(words, sheet_.small) + 0.4F * u_;
      // The card says so too, if there is no room here.
      if (is_stopped && !has_line_labels() && sheet_.width(line.text, sheet_.mono) + wide + 1.6F * u_ <= rect.w)
        canvas.text({rect.right() - wide, rect.y, wide, rect.h}, words, {sheet_.small, ink_of(Role::kWarn)});
    });
  }

  void draw_line(const std::string& id, size_t number, Rect rect) {
    const CodeLine& line = sheet_.shown.code[number - 1];
    const bool is_added = line.diff == Diff::kAdded;
    sheet_.add(id, rect, {"/code/" + std::to_string(number)}, [&](scene::Canvas& canvas) {
      Rect at = {rect.x + 1.2F * u_, rect.y, rect.w - 1.2F * u_, line_em_ * u_};
      if (line.diff != Diff::kSame)
        canvas.text({rect.x, rect.y, 1.2F * u_, at.h}, is_added ? "+" : "-", centered(sheet_.mono));
      for (const std::string& row : rows_of(number, at.w)) {
        canvas.text(at, row, {.size = sheet_.mono, .struck = line.diff == Diff::kRemoved});
        at.y += at.h;
      }
    });
  }

  void draw_queue(Rect box) {
    const std::vector<QueueNode> nodes = shown_queue(sheet_);
    add_zookeeper(sheet_, box, {"/znodes"});
    const float pitch = std::min(11 * u_, box.w / static_cast<float>(std::max<size_t>(1, nodes.size())));
    for (size_t index = 0; index < nodes.size(); ++index) {
      add_node(
          sheet_, nodes[index],
          {box.x + 0.6F * u_ + pitch * static_cast<float>(index), box.y + 2.1F * u_, pitch - 1.2F * u_, 3.3F * u_});
    }
    if (nodes.empty()) add_named_znodes(sheet_, {box.x, box.y + 2 * u_, box.w, 3.6F * u_});
    add_watches(sheet_, nodes, [this](const std::string& client) { return cards_[client]; });
  }

  Sheet& sheet_;
  const std::string client_;
  const trace::ClientRow& row_;
  const float u_;
  std::map<std::string, Rect> cards_;
  float line_em_ = kCodeLineEm;
  float bottom_em_ = 0;  // of the longest lane
};

}  // namespace

float code_width_em(const VisibleItems& shown) {
  return std::max(30.0F, 2 + std::max(code_lane_em(shown, false), code_lane_em(shown, true)));
}

void draw_code_view(Sheet& sheet) {
  for (const std::string& pointer : sheet.shown.pointers) {
    for (const auto& [id, row] : sheet.moment.snapshot.clients) {
      if (pointer == "/clients/" + id) return CodeView(sheet, id, row).draw();
    }
  }
}

}  // namespace lockstep::views
