#include "gui/widgets/two_columns.h"

#include <imgui.h>

#include <cmath>

namespace lockstep::gui {

TwoColumns::TwoColumns(const Ui& ui, const char* id, float share) {
  constexpr float kLeastWidthEm = 46;
  constexpr float kHalfGapEm = 0.6F;
  const float room = ImGui::GetContentRegionAvail().x;
  if (room < ui.em(kLeastWidthEm)) return;
  ImGui::PushStyleVar(ImGuiStyleVar_CellPadding, {std::round(ui.em(kHalfGapEm)), 0});
  are_side_by_side_ = ImGui::BeginTable(id, 2, ImGuiTableFlags_NoClip | ImGuiTableFlags_NoSavedSettings);
  if (!are_side_by_side_) {
    ImGui::PopStyleVar();
    return;
  }
  ImGui::TableSetupColumn("first", ImGuiTableColumnFlags_WidthFixed, std::round(share * room));
  ImGui::TableSetupColumn("second", ImGuiTableColumnFlags_WidthStretch);
  ImGui::TableNextColumn();
}

TwoColumns::~TwoColumns() {
  if (!are_side_by_side_) return;
  ImGui::EndTable();
  ImGui::PopStyleVar();
}

void TwoColumns::begin_second() const {
  if (are_side_by_side_) ImGui::TableNextColumn();
}

}  // namespace lockstep::gui
