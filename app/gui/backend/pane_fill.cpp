// Where OpenGL runs in software, clearing a large rectangle costs much less than blending two textured triangles.
#include "gui/backend/pane_fill.h"

#include <glad/gl.h>

#include <bit>
#include <cmath>
#include <cstdint>

namespace lockstep::gui {
namespace {

/// The renderer sets the scissor box again for its next command.
void clear_clip_rectangle(const ImDrawList* /*list*/, const ImDrawCmd* command) {
  const ImDrawData& frame = *ImGui::GetDrawData();
  const auto x = [&](float at) { return static_cast<GLint>(std::lround(at * frame.FramebufferScale.x)); };
  const auto y = [&](float at) {
    return static_cast<GLint>(std::lround((frame.DisplaySize.y - at) * frame.FramebufferScale.y));
  };
  const ImVec4& clip = command->ClipRect;
  const ImVec4 color =
      ImGui::ColorConvertU32ToFloat4(static_cast<ImU32>(std::bit_cast<uintptr_t>(command->UserCallbackData)));
  glScissor(x(clip.x), y(clip.w), x(clip.z) - x(clip.x), y(clip.y) - y(clip.w));
  glClearColor(color.x, color.y, color.z, 1);
  glClear(GL_COLOR_BUFFER_BIT);
}

}  // namespace

void fill_pane(ImDrawList& list, ImVec2 from, ImVec2 to, ImU32 color) {
  list.PushClipRect(from, to);
  list.AddCallback(clear_clip_rectangle, std::bit_cast<void*>(uintptr_t{color}));
  list.PopClipRect();
}

}  // namespace lockstep::gui
