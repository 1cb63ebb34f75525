#include "platform/places.h"

#include <filesystem>

namespace lockstep::picture {

/// files.js downloads what is saved in the working folder.
std::string folder_of(Place /*place*/) { return std::filesystem::current_path().string(); }

}  // namespace lockstep::picture
