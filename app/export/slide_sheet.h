// Lays out one slide of a lecture as a page.
#pragma once

#include <optional>
#include <string>

#include "course/lecture/homework_slide.h"
#include "export/pango_measure.h"
#include "export/typesetting.h"
#include "storyboard/stop.h"

namespace lockstep::picture {

/// In points.
inline constexpr scene::Size kSlideSize = {1280, 720};
/// Where the homework slide has its QR code.
inline constexpr scene::Rect kSlideCode = {836, 152, 380, 380};

/// Each function returns nullopt if the text does not fit, even in the smallest size. `footer` is plain text.
class SlideSetter {
 public:
  /// `context` must outlive it and its sheets.
  SlideSetter(PangoContext* context, i18n::Language language) : context_(context), language_(language) {}

  std::optional<Sheet> stop_sheet(const storyboard::Stop& stop, const std::string& footer) const;
  /// Requires a part with a text. `homework` is used if the part shows it. `has_code` keeps kSlideCode free.
  std::optional<Sheet> text_sheet(const lecture::Part& part, const lecture::HomeworkSlide& homework,
                                  const std::string& footer, bool has_code) const;

 private:
  Sheet empty_sheet(const std::string& footer) const;
  void add_picture(Sheet& sheet, const storyboard::Figure& figure, scene::Rect room, bool is_captioned) const;
  bool add_comparison(Sheet& sheet, const storyboard::Stop& stop, scene::Rect room) const;

  PangoContext* context_;
  i18n::Language language_;
  PangoMeasure measure_;
};

}  // namespace lockstep::picture
