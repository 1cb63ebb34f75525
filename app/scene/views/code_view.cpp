// A few lines of the first shown client's program with its current line, above the queue.
#include <algorithm>
#include <string>
#include <vector>

#include "scene/views/parts.h"

namespace lockstep::views {

void draw_code_view(Sheet& sheet) {
  using scene::Role;
  const std::vector<std::string> clients = shown_clients(sheet);
  if (clients.empty()) return;
  const std::string& client = clients.front();
  const trace::ClientRow* row = trace::find(sheet.moment.snapshot.clients, client);
  if (row == nullptr) return;
  const float u = sheet.u;
  const float wide = std::min(sheet.look.size.w - 2 * u, 40 * u);
  const float left = (sheet.look.size.w - wide) / 2;
  const float card = std::min(10 * u, 0.24F * wide);
  add_card(sheet, client, sheet.row(left, card, 0, kCardEm));

  constexpr float kLineEm = 1.55F;
  const scene::Rect panel = sheet.row(left + card + 0.6F * u, wide - card - 0.6F * u, 0,
                                      0.8F + kLineEm * static_cast<float>(sheet.shown.code.size()));
  sheet.add("band/code", panel, {}, [&](scene::Canvas& canvas) {
    canvas.box(panel, 0.55F * u, ink_of(Role::kPanel), {{Role::kIdentity, sheet.identity(client)}, 0.07F * u});
  });
  const auto line_rect = [&](size_t index) {
    return sheet.row(panel.x + 0.4F * u, panel.w - 0.8F * u, 0.4F + kLineEm * static_cast<float>(index), kLineEm);
  };
  const std::vector<CodeLine>& code = sheet.shown.code;
  const auto here = std::find_if(code.begin(), code.end(),
                                 [&](const CodeLine& one) { return one.line != 0 && one.line == row->line; });
  if (here != code.end()) {
    const scene::Rect rect = line_rect(static_cast<size_t>(here - code.begin()));
    sheet.add("current line", rect, {"/clients/" + client + "/line"}, [&](scene::Canvas& canvas) {
      canvas.box(rect, 0.3F * u, ink_of(Role::kWarnWash), {ink_of(Role::kWarn), 0.07F * u});
    });
  }
  for (size_t index = 0; index < code.size(); ++index) {
    const scene::Rect rect = line_rect(index);
    sheet.label("code/" + std::to_string(index + 1), {rect.x + 0.3F * u, rect.y, rect.w - 0.3F * u, rect.h},
                code[index].text, {sheet.mono});
  }

  const std::vector<QueueNode> nodes = shown_queue(sheet);
  if (nodes.empty()) return;
  add_zookeeper(sheet, sheet.row(left, wide, 14.4F, 6), {"/znodes"});
  const float pitch = (wide - u) / static_cast<float>(std::max(nodes.size(), sheet.shown.cast.size()));
  for (size_t index = 0; index < nodes.size(); ++index) {
    add_node(sheet, nodes[index],
             sheet.row(left + 0.7F * u + pitch * static_cast<float>(index), pitch - 0.4F * u, 16.5F, 3.3F));
  }
}

}  // namespace lockstep::views
