#include "platform/data_folder.h"

namespace lockstep::platform {

/// The page unpacks its data here.
std::string data_folder() { return "/lockstep"; }

}  // namespace lockstep::platform
