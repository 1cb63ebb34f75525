// A few lines of the first shown client's program, in one lane for each thread, above the queue and the database.
#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "scene/views/database.h"
#include "scene/views/parts.h"

namespace lockstep::views {
namespace {

constexpr float kCodeCardEm = 9;

/// The width of a thread's lane, in multiples of the text size; 0 if it has no lines.
float code_lane_em(const Shown& shown, bool event_thread) {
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
    const float wide = std::min(sheet_.look.size.w - 2 * u_, std::max(40.0F, code_width_em(sheet_.shown)) * u_);
    const float left = (sheet_.look.size.w - wide) / 2;
    const float beside_card = (kCodeCardEm + 0.6F) * u_;
    const float event_em = code_lane_em(sheet_.shown, true);
    Rect below = sheet_.row(left, wide, 13.6F, 5.9F);
    // Two lanes need the whole width, so the card goes below them.
    const Rect card = sheet_.row(left, kCodeCardEm * u_, event_em > 0 ? 13.6F : 0, kCardEm);
    add_card(sheet_, client_, card);
    add_chip(sheet_, client_, card);
    if (event_em > 0) {
      const float event =
          (wide - 0.6F * u_) * event_em / (event_em + std::max(9.0F, code_lane_em(sheet_.shown, false)));
      draw_lane(false, left, wide - event - 0.6F * u_, "picture.thread.main");
      draw_lane(true, left + wide - event, event, "picture.thread.event");
      below.x += beside_card;
      below.w -= beside_card;
    } else {
      draw_lane(false, left + beside_card, wide - beside_card, {});
    }
    if (sheet_.shown.has("/resources/" + sheet_.scenario().resource.id)) {
      below.w -= kDatabaseEm * u_;
      add_database(sheet_,
                   sheet_.row(below.right() + u_, (kDatabaseEm - 1.5F) * u_, std::max(10.2F, bottom_em_ + 0.4F), 7.4F));
    }
    draw_queue(below);
  }

 private:
  bool is_current(const CodeLine& line) const {
    return line.notifies ? was_woken(sheet_, client_) : line.line != 0 && line.line == row_.line;
  }

  void draw_lane(bool event_thread, float x, float wide, i18n::Key title) {
    constexpr float kLineEm = 1.55F;
    std::vector<CodeLine> code = sheet_.shown.code;
    std::erase_if(code, [&](const CodeLine& line) { return line.on_event_thread != event_thread; });
    const std::string id = event_thread ? "event thread" : "code";
    const float top_em = title.empty() ? 0.4F : 0.4F + kLineEm;
    const Rect panel = sheet_.row(x, wide, 0, top_em + 0.4F + kLineEm * static_cast<float>(code.size()));
    bottom_em_ = std::max(bottom_em_, panel.h / u_);
    sheet_.add("band/" + id, panel, {}, [&](scene::Canvas& canvas) {
      canvas.box(panel, 0.55F * u_, ink_of(Role::kPanel), {{Role::kIdentity, sheet_.identity(client_)}, 0.07F * u_});
      if (!title.empty())
        canvas.text(sheet_.row(x + 0.7F * u_, wide - u_, 0.3F, kLineEm), sheet_.say(title), {sheet_.bold});
    });
    const auto rect_of = [&](size_t index) {
      return sheet_.row(x + 0.4F * u_, wide - 0.8F * u_, top_em + kLineEm * static_cast<float>(index), kLineEm);
    };
    sheet_.add("band/" + id + "/diff", panel, {}, [&](scene::Canvas& canvas) {
      for (size_t index = 0; index < code.size(); ++index) {
        if (code[index].diff != Diff::kSame)
          canvas.box(rect_of(index), 0, ink_of(code[index].diff == Diff::kAdded ? Role::kOkWash : Role::kDangerWash));
      }
    });
    const auto here = std::find_if(code.begin(), code.end(), [&](const CodeLine& line) { return is_current(line); });
    const auto current = static_cast<size_t>(here - code.begin());
    if (here != code.end()) draw_marker(id + "/current", *here, rect_of(current));
    for (size_t index = 0; index < code.size(); ++index)
      draw_line(id + "/" + std::to_string(index + 1), code[index], rect_of(index));
  }

  /// A sprite of its own, so that it slides from line to line.
  void draw_marker(const std::string& id, const CodeLine& line, Rect rect) {
    const bool is_stopped =
        !line.on_event_thread && (row_.process == trace::Process::kPaused || row_.process == trace::Process::kHung);
    sheet_.add(id, rect, {"/clients/" + client_ + "/line"}, [&](scene::Canvas& canvas) {
      canvas.box(rect, 0.3F * u_, ink_of(Role::kWarnWash), {ink_of(Role::kWarn), 0.07F * u_});
      const std::string words = sheet_.say("picture.code.stopped");
      const float wide = sheet_.width(words, sheet_.small) + 0.4F * u_;
      // The card says so too, if there is no room here.
      if (is_stopped && sheet_.width(line.text, sheet_.mono) + wide + 1.6F * u_ <= rect.w)
        canvas.text({rect.right() - wide, rect.y, wide, rect.h}, words, {sheet_.small, ink_of(Role::kWarn)});
    });
  }

  void draw_line(const std::string& id, const CodeLine& line, Rect rect) {
    const bool is_added = line.diff == Diff::kAdded;
    sheet_.add(id, rect, {}, [&](scene::Canvas& canvas) {
      if (line.diff != Diff::kSame)
        canvas.text({rect.x, rect.y, 1.2F * u_, rect.h}, is_added ? "+" : "-", centered(sheet_.mono));
      canvas.text({rect.x + 1.2F * u_, rect.y, rect.w - 1.2F * u_, rect.h}, line.text,
                  {.size = sheet_.mono, .struck = line.diff == Diff::kRemoved});
    });
  }

  void draw_queue(Rect box) {
    const std::vector<QueueNode> nodes = shown_queue(sheet_);
    if (nodes.empty() && !sheet_.shown.has("/znodes")) return;
    add_zookeeper(sheet_, box, {"/znodes"});
    const float pitch = (box.w - u_) / static_cast<float>(std::max(nodes.size(), sheet_.shown.cast.size()));
    for (size_t index = 0; index < nodes.size(); ++index) {
      add_node(
          sheet_, nodes[index],
          {box.x + 0.7F * u_ + pitch * static_cast<float>(index), box.y + 2.1F * u_, pitch - 0.4F * u_, 3.3F * u_});
    }
  }

  Sheet& sheet_;
  const std::string client_;
  const trace::ClientRow& row_;
  const float u_;
  float bottom_em_ = 0;  // of the longest lane
};

}  // namespace

float code_width_em(const Shown& shown) {
  return std::max(30.0F, 2.6F + code_lane_em(shown, false) + std::max(kCodeCardEm, code_lane_em(shown, true)));
}

void draw_code_view(Sheet& sheet) {
  const std::vector<std::string> clients = shown_clients(sheet);
  const trace::ClientRow* row = clients.empty() ? nullptr : trace::find(sheet.moment.snapshot.clients, clients.front());
  if (row != nullptr) CodeView(sheet, clients.front(), *row).draw();
}

}  // namespace lockstep::views
