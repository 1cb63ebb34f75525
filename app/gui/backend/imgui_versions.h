// What differs between the supported versions of Dear ImGui, 1.86 to 1.92. Only the two implementations of
// add_face_to_atlas(), in fonts.cpp and freetype_loader.cpp, depend on the version elsewhere.
#pragma once

#include <imgui.h>
#include <imgui_impl_opengl3.h>
#include <imgui_internal.h>

/// From 1.92 on, Dear ImGui rasterizes glyphs when they are first used, and the renderer updates textures by itself.
#define LOCKSTEP_DYNAMIC_FONTS (IMGUI_VERSION_NUM >= 19200)

namespace lockstep::gui {

// ---- Fonts ----

inline constexpr bool kDynamicFonts = LOCKSTEP_DYNAMIC_FONTS;

#if LOCKSTEP_DYNAMIC_FONTS

inline float font_line_height(const ImFont& font) { return font.LegacySize; }
inline float font_ascent(ImFont& font) { return font.GetFontBaked(font.LegacySize)->Ascent; }
inline bool font_has_glyph(ImFont& font, ImWchar code) { return font.IsGlyphInFont(code); }
inline const ImFontGlyph& font_glyph(ImFont& font, ImWchar code) {
  return *font.GetFontBaked(font.LegacySize)->FindGlyph(code);
}
inline void push_font(ImFont* font) { ImGui::PushFont(font, font->LegacySize); }
/// Call before each frame, since the style would keep the size of the first default font.
inline void follow_default_font_size() { ImGui::GetStyle().FontSizeBase = 0; }
inline void set_atlas_width(ImFontAtlas& /*atlas*/, int /*width*/) {}
inline void upload_font_texture() {}

/// Each font keeps one size and is scaled to others, so that text has the same measures with every version.
inline void build_atlas(ImFontAtlas& atlas) {
  for (ImFont* font : atlas.Fonts) {
    font->FallbackChar = '?';
    font->GetFontBaked(font->LegacySize);
    font->Flags |= ImFontFlags_LockBakedSizes;
  }
}

#else

inline float font_line_height(const ImFont& font) { return font.FontSize; }
inline float font_ascent(ImFont& font) { return font.Ascent; }
inline bool font_has_glyph(ImFont& font, ImWchar code) { return font.FindGlyphNoFallback(code) != nullptr; }
inline const ImFontGlyph& font_glyph(ImFont& font, ImWchar code) { return *font.FindGlyph(code); }
inline void push_font(ImFont* font) { ImGui::PushFont(font); }
inline void follow_default_font_size() {}
inline void set_atlas_width(ImFontAtlas& atlas, int width) { atlas.TexDesiredWidth = width; }
inline void build_atlas(ImFontAtlas& atlas) { atlas.Build(); }

inline void upload_font_texture() {
  ImGui_ImplOpenGL3_DestroyFontsTexture();
  ImGui_ImplOpenGL3_CreateFontsTexture();
}

#if IMGUI_VERSION_NUM < 19190
inline ImFontConfig& last_font_source(ImFontAtlas& atlas) { return atlas.ConfigData.back(); }
#else
inline ImFontConfig& last_font_source(ImFontAtlas& atlas) { return atlas.Sources.back(); }
#endif

#endif

// ---- Windows ----

/// A child window without a border, which still has the style's padding.
inline void begin_padded_child(const char* id, ImVec2 size, ImGuiWindowFlags flags) {
#if IMGUI_VERSION_NUM < 19000
  ImGui::BeginChild(id, size, false, flags | ImGuiWindowFlags_AlwaysUseWindowPadding);
#else
  ImGui::BeginChild(id, size, ImGuiChildFlags_AlwaysUseWindowPadding, flags);
#endif
}

/// Call before a window ends. Older versions extend its content to a cursor that was set; 1.92 reports an error.
inline void extend_content_to_cursor() {
#if IMGUI_VERSION_NUM >= 19200
  ImGuiWindowTempData& layout = ImGui::GetCurrentWindowRead()->DC;
  if (layout.IsSetPos) layout.CursorMaxPos = ImMax(layout.CursorMaxPos, layout.CursorPos);
#endif
}

// ---- Keys ----

#if IMGUI_VERSION_NUM < 18700

/// `index`: any number below 512 that no other key has.
inline void set_imgui_key(ImGuiIO& io, ImGuiKey key, int index, bool down) {
  io.KeyMap[key] = index;
  io.KeysDown[index] = down;
}

inline void set_imgui_modifiers(ImGuiIO& io, bool ctrl, bool shift, bool alt) {
  io.KeyCtrl = ctrl;
  io.KeyShift = shift;
  io.KeyAlt = alt;
}

inline ImVec2 imgui_caret_position() { return GImGui->PlatformImePos; }

#else

inline void set_imgui_key(ImGuiIO& io, ImGuiKey key, int /*index*/, bool down) { io.AddKeyEvent(key, down); }

inline void set_imgui_modifiers(ImGuiIO& io, bool ctrl, bool shift, bool alt) {
  io.ConfigInputTrickleEventQueue = false;  // Input has already divided the events into frames.
  io.AddKeyEvent(ImGuiMod_Ctrl, ctrl);
  io.AddKeyEvent(ImGuiMod_Shift, shift);
  io.AddKeyEvent(ImGuiMod_Alt, alt);
}

inline ImVec2 imgui_caret_position() { return GImGui->PlatformImeData.InputPos; }

#endif

// ---- Text fields ----

/// Activates the next InputText in this frame. SetKeyboardFocusHere() would take two frames and lose their input.
inline void activate_input(ImGuiID id) {
#if IMGUI_VERSION_NUM < 18940
  GImGui->NavActivateInputId = id;
#else
  GImGui->NavActivateId = id;
#endif
  GImGui->NavActivateFlags = ImGuiActivateFlags_PreferInput;
}

/// Sets ImGuiIO::WantTextInput for the next frame, even if no InputText is active.
inline void request_text_input() {
  GImGui->WantTextInputNextFrame = 1;
#if IMGUI_VERSION_NUM >= 19200
  GImGui->PlatformImeData.WantTextInput = true;  // The end of the frame overwrites the former with this.
#endif
}

}  // namespace lockstep::gui
