#include "platform/host.h"

namespace lockstep::platform {

const Host& host() {
  static constexpr Host kDesktop = {.explorer_bytes = uint64_t{4} << 30,
                                    .export_unavailable = "gui.export_unavailable",
                                    .export_destination = "gui.take_where",
                                    .working_folder = "sandbox.working_folder"};
  return kDesktop;
}

}  // namespace lockstep::platform
