#include "export/bundled_fonts.h"

#include <fontconfig/fontconfig.h>

#include <mutex>
#include <string>

#include "platform/bundled_fonts.h"

namespace lockstep::picture {
namespace {

/// What handouts need from a system's configuration: a family for <tt>, and synthetic italics and bold.
constexpr const char* kFontRules = R"(<fontconfig>
  <alias binding="same">
    <family>monospace</family>
    <prefer><family>DejaVu Sans Mono</family><family>Noto Sans CJK SC</family></prefer>
  </alias>
  <match target="font">
    <test name="slant"><const>roman</const></test>
    <test target="pattern" name="slant" compare="not_eq"><const>roman</const></test>
    <edit name="matrix">
      <times>
        <name>matrix</name>
        <matrix><double>1</double><double>0.2</double><double>0</double><double>1</double></matrix>
      </times>
    </edit>
    <edit name="slant"><const>oblique</const></edit>
  </match>
  <match target="font">
    <test name="weight" compare="less_eq"><const>medium</const></test>
    <test target="pattern" name="weight" compare="more_eq"><const>bold</const></test>
    <edit name="embolden"><bool>true</bool></edit>
    <edit name="weight"><const>bold</const></edit>
  </match>
</fontconfig>)";

void configure_bundled_fonts() {
  const std::string folder = platform::bundled_fonts_folder();
  if (folder.empty()) return;
  const auto fc_text = [](const char* text) { return reinterpret_cast<const FcChar8*>(text); };
  FcConfig* config = FcConfigCreate();
  FcConfigParseAndLoadFromMemory(config, fc_text(kFontRules), FcTrue);
  // Adding the folder instead would write a cache.
  for (const char* name : {"NotoSansCJK-Regular.ttc", "NotoSansCJK-Bold.ttc", "DejaVuSans.ttf", "DejaVuSans-Bold.ttf",
                           "DejaVuSansMono.ttf", "FontAwesome.otf"}) {
    FcConfigAppFontAddFile(config, fc_text((folder + "/" + name).c_str()));
  }
  FcConfigSetCurrent(config);
  FcConfigDestroy(config);
}

}  // namespace

void use_bundled_fonts() {
  static std::once_flag once;
  std::call_once(once, configure_bundled_fonts);
}

}  // namespace lockstep::picture
