#include "gui/details/fault_menu.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "gui/backend/imgui_versions.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/faults.h"
#include "gui/model/interventions.h"
#include "gui/widgets/controls.h"

namespace lockstep::gui {
namespace {

/// A row of the menu, and what it does.
struct FaultMenuRow {
  RowSpec spec;
  AnyCommand command;
};

std::vector<FaultMenuRow> fault_menu_rows(const Frame& frame, const std::string& region) {
  const trace::Snapshot& now = frame.document.snapshot();
  std::vector<FaultMenuRow> rows;
  for (const Offer& offer : offers_for_region({now, frame.document.scenario(), frame.possible}, region)) {
    rows.push_back({{.id = "menu/" + offer.id,
                     .text = text_of(offer, frame.ui.language),
                     .enabled = offer.possible,
                     .key = frame.key_of(cmd::ClientAction{offer.key})},
                    cmd::InjectFault{offer.fault}});
  }
  if (const std::string client = client_of_region(now, region); !client.empty())
    rows.push_back({{.id = "menu/choose", .text = frame.words("gui.focus")}, cmd::SelectClient{client}});
  rows.push_back(
      {{.id = "menu/inspect", .text = frame.words("gui.show_inspect")}, cmd::Inspect{scene::thing_of(region)}});
  return rows;
}

float fault_menu_width(const Ui& ui, const std::string& title, const std::vector<FaultMenuRow>& rows) {
  constexpr float kMarginsAndKeyEm = 4.4F;
  float widest = ui.width(title, kSmallDim);
  for (const FaultMenuRow& one : rows) widest = std::max(widest, ui.width(one.spec.text, kBodyText));
  return std::ceil(widest) + ui.em(kMarginsAndKeyEm);
}

void draw_fault_rows(const Frame& frame, const std::string& title, const std::vector<FaultMenuRow>& rows) {
  const scene::Rect line = take_row(frame.ui.row_height());
  const float indent = frame.ui.em(1);
  frame.ui.text(title, {line.x + indent, line.y, line.w - indent, line.h}, kSmallDim);
  for (const FaultMenuRow& one : rows) {
    if (!row(frame.ui, one.spec)) continue;
    frame.ask(one.command);
    ImGui::CloseCurrentPopup();
  }
  extend_content_to_cursor();
}

}  // namespace

void draw_fault_menu(const Frame& frame) {
  constexpr const char* kPopup = "fault menu";
  constexpr float kPaddingEm = 0.4F;
  const OpenMenu& menu = frame.view.menu;
  if (menu.region.empty()) return;
  if (menu.fresh) {
    ImGui::OpenPopup(kPopup);
    frame.change([](View& next) { next.menu.fresh = false; });
  }
  const std::string title = menu.region.substr(menu.region.find('/') + 1);
  const std::vector<FaultMenuRow> rows = fault_menu_rows(frame, menu.region);
  const float padding = frame.ui.em(kPaddingEm);
  const ImVec2 size = {fault_menu_width(frame.ui, title, rows),
                       frame.ui.row_height() * static_cast<float>(rows.size() + 1) + 2 * padding};
  const ImVec2 window = ImGui::GetIO().DisplaySize;
  ImGui::SetNextWindowPos(
      {std::max(0.0F, std::min(menu.at.x, window.x - size.x)), std::max(0.0F, std::min(menu.at.y, window.y - size.y))});
  ImGui::SetNextWindowSize({size.x, 0});
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, {0, padding});
  if (ImGui::BeginPopup(kPopup, ImGuiWindowFlags_NoMove)) {
    draw_fault_rows(frame, title, rows);
    if (menu.closing) ImGui::CloseCurrentPopup();
    ImGui::EndPopup();
  } else {
    frame.change([](View& next) { next.menu.region.clear(); });
  }
  ImGui::PopStyleVar();
}

}  // namespace lockstep::gui
