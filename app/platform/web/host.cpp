#include "platform/host.h"

#include <emscripten/val.h>

namespace lockstep::platform {
namespace {

std::string link_to_scenario(const std::string& json) {
  return emscripten::val::global("scenarioLink")(json).as<std::string>();
}

bool browser_prefers_reduced_motion() {
  static const emscripten::val kQuery =
      emscripten::val::global().call<emscripten::val>("matchMedia", std::string("(prefers-reduced-motion: reduce)"));
  return kQuery["matches"].as<bool>();
}

void copy_in_browser(const std::string& text) { emscripten::val::global("copyHandIn")(text); }

void share_in_browser(const std::string& file_name, const std::string& text) {
  emscripten::val::global("shareHandIn")(file_name, text);
}

bool take_sent_in_browser() { return emscripten::val::global("takeHandInSent")().as<bool>(); }

}  // namespace

const Host& host() {
  // The heap ends at 2 GiB, and a growing table briefly needs three times its size.
  static constexpr Host kBrowser = {.explorer_bytes = uint64_t{512} << 20,
                                    .upload_file = [] { emscripten::val::global("chooseFile")(); },
                                    .show_licenses = [] { emscripten::val::global("showLicenses")(); },
                                    .scenario_link = link_to_scenario,
                                    .prefers_reduced_motion = browser_prefers_reduced_motion,
                                    .course_is_bundled = true,
                                    .needs_desktop = "web.needs_desktop",
                                    .export_unavailable = "web.export_unavailable",
                                    .export_destination = "web.export_destination",
                                    .working_folder = "web.downloads",
                                    .download_folder = "/Downloads/",
                                    .copy_hand_in = copy_in_browser,
                                    .share_hand_in = share_in_browser,
                                    .storage_warning = "web.storage_warning",
                                    .take_hand_in_sent = take_sent_in_browser};
  return kBrowser;
}

}  // namespace lockstep::platform
