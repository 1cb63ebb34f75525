// The address of the teacher's hosted lockstep.html, to which a lecture's homework slide links.
#pragma once

#include <optional>
#include <string>

#include "gui/model/panel.h"
#include "gui/widgets/text_field.h"
#include "gui/widgets/walk.h"

namespace lockstep::gui {

/// Empty if the teacher has entered none.
std::string saved_homework_site(const View& view);

/// Shows and edits the address on the Teach page.
class HomeworkSiteView {
 public:
  void draw(const Frame& frame, Walk& walk);

 private:
  void save(const Frame& frame, const std::string& site);

  std::optional<Typed> typed_;  ///< while the address is edited
  std::string problem_;         ///< of the last attempt to save it
};

}  // namespace lockstep::gui
