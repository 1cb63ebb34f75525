#include "gui/model/remembered.h"

#include <algorithm>
#include <filesystem>
#include <ostream>

#include <nlohmann/json.hpp>

#include "gui/model/limits.h"
#include "platform/output.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"

namespace lockstep::gui {
namespace {

using nlohmann::json;

constexpr const char* kThemeNames[] = {"dark", "light", "print"};

constexpr size_t kRecentFiles = 8;

template <class T>
T value_or(const json& object, const char* name, T otherwise) {
  const auto found = object.find(name);
  if (found == object.end()) return otherwise;
  if constexpr (std::is_same_v<T, std::string>) return found->is_string() ? found->template get<T>() : otherwise;
  return found->is_number() ? found->template get<T>() : otherwise;
}

float within(float value, float least, float most) { return value >= least && value <= most ? value : 0; }

}  // namespace

void note_opened(std::vector<std::string>& recent, const std::string& file) {
  std::erase(recent, file);
  recent.insert(recent.begin(), file);
  if (recent.size() > kRecentFiles) recent.resize(kRecentFiles);
}

std::optional<Remembered> read_remembered(const std::string& file) {
  const auto bytes = scenario::read_file(file);
  if (!bytes) return std::nullopt;
  const json object = scenario::try_parse_json(bytes.value());
  if (!object.is_object()) return std::nullopt;
  Remembered read;
  if (value_or<std::string>(object, "language", "") == "en") read.language = trace::Language::kEn;
  const std::string theme = value_or<std::string>(object, "theme", kThemeNames[0]);
  const auto named = std::find(std::begin(kThemeNames), std::end(kThemeNames), theme);
  if (named != std::end(kThemeNames)) read.theme = static_cast<scene::Theme>(named - std::begin(kThemeNames));
  read.font_px = within(value_or(object, "font_px", 0.0f), kFontPxMin, kFontPxMax);
  constexpr float kPixelsMax = 16384;
  const scene::Size size = {within(value_or(object, "width", 0.0f), 320, kPixelsMax),
                            within(value_or(object, "height", 0.0f), 240, kPixelsMax)};
  if (size.w > 0 && size.h > 0) read.size = size;
  if (object.contains("x") && object.contains("y"))
    read.place = scene::Point{value_or(object, "x", 0.0f), value_or(object, "y", 0.0f)};
  read.file = value_or<std::string>(object, "file", "");
  read.panels = {within(value_or(object, "side_share", 0.0f), 0, 1),
                 within(value_or(object, "narration_share", 0.0f), kNarrationShareMin, kNarrationShareMax)};
  const json recent = object.value("recent", json::array());
  for (const json& opened : recent) {
    if (opened.is_string() && read.recent.size() < kRecentFiles) read.recent.push_back(opened.get<std::string>());
  }
  return read;
}

std::optional<scenario::Problem> write_remembered(const std::string& file, const Remembered& remembered) {
  json object = {{"language", remembered.language == trace::Language::kEn ? "en" : "zh"},
                 {"theme", kThemeNames[static_cast<size_t>(remembered.theme)]},
                 {"font_px", remembered.font_px},
                 {"width", remembered.size.w},
                 {"height", remembered.size.h},
                 {"recent", remembered.recent}};
  if (remembered.panels.side_share > 0) object["side_share"] = remembered.panels.side_share;
  if (remembered.panels.narration_share > 0) object["narration_share"] = remembered.panels.narration_share;
  if (remembered.place) object.update({{"x", remembered.place->x}, {"y", remembered.place->y}});
  if (!remembered.file.empty()) object["file"] = remembered.file;
  std::error_code error;
  std::filesystem::create_directories(std::filesystem::path(file).parent_path(), error);
  return scenario::write_file(file, [&](std::ostream& out) { out << object.dump(2) << "\n"; });
}

}  // namespace lockstep::gui
