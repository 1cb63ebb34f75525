// Lays out storyboard::stage_text().
#pragma once

#include <string>

#include "export/book/html.h"
#include "scene/stage/stage.h"

namespace lockstep::book {

struct Description {
  std::string brief;  ///< the time, the latest event and what the clients believe
  Html full;          ///< a list for each band
};

Description describe_stage(const scene::StageInput& input);

}  // namespace lockstep::book
