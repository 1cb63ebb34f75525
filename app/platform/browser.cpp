#include "platform/browser.h"

#include "platform/posix/shell.h"

namespace lockstep::platform {

bool open_in_browser(const std::string& url) {
  // xdg-open can run for as long as the browser does.
  return is_web_address(url) && run_shell_script(R"(command -v xdg-open || exit 1; xdg-open "$1" &)", {url});
}

}  // namespace lockstep::platform
