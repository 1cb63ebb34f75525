// Which versions of a drive script run, and what the others are told.
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <string>

#include "gui/screen.h"
#include "scenario/reading.h"
#include "support/built_files.h"
#include "support/catch.h"

namespace lockstep::gui_test {
namespace {

/// A script that needs today's window and saves a picture of it.
class VersionedScript {
 public:
  /// `version` is the member with its comma, or empty.
  explicit VersionedScript(const std::string& version) {
    std::filesystem::create_directories(folder_);
    std::ofstream(file(), std::ios::binary)
        << "{" << version << R"("steps": [{"open": "lessons/L18-gc-pause.json"}, {"expect_on_screen": "tab/more"},)"
        << R"({"expect_not_on_screen": "transport/play"}, {"picture": ")" << picture() << R"("}]})";
  }
  VersionedScript(const VersionedScript&) = delete;
  VersionedScript(VersionedScript&&) = delete;
  VersionedScript& operator=(const VersionedScript&) = delete;
  VersionedScript& operator=(VersionedScript&&) = delete;
  ~VersionedScript() {
    std::error_code error;
    std::filesystem::remove_all(folder_, error);
  }

  std::string file() const { return folder_ / "script.json"; }
  std::string picture() const { return folder_ / "window.png"; }
  /// Without a display.
  Finished run(const std::string& language) const {
    return run_program({built::kBinary, "drive", "--lang", language, file()}, {"DISPLAY="}, /*seconds=*/60);
  }

 private:
  std::filesystem::path folder_ =
      std::filesystem::temp_directory_path() / ("lockstep-script-" + std::to_string(getpid()));
};

int png_dimension(const std::string& png, size_t offset) {
  return 256 * static_cast<unsigned char>(png.at(offset + 2)) + static_cast<unsigned char>(png.at(offset + 3));
}

}  // namespace

TEST_CASE("script versions: none and 5 get the window of a user, at 1366x768") {
  const Screen screen;
  REQUIRE(screen.ok());
  for (const char* version : {"", R"("version": 5,)"}) {
    const VersionedScript script(version);
    const Finished outcome = screen.run({built::kBinary, "drive", script.file()});
    INFO(version << outcome.errors);
    REQUIRE(outcome.exit_code == 0);
    const std::string png = scenario::read_file(script.picture()).value();
    CHECK(png_dimension(png, 16) == 1366);
    CHECK(png_dimension(png, 20) == 768);
  }
}

TEST_CASE("script versions: 1 to 4 are rejected with a message that says how to update them") {
  const std::string number = std::to_string(GENERATE(1, 2, 3, 4));
  const VersionedScript script(R"("version": )" + number + ",");
  const Finished english = script.run("en");
  const Finished chinese = script.run("zh");
  CHECK(english.errors != chinese.errors);
  for (const Finished& outcome : {english, chinese}) {
    CHECK(outcome.exit_code == 2);
    CHECK_THAT(outcome.errors,
               Catch::Contains("#/version") && Catch::Contains(" " + number + " ") && Catch::Contains("CHANGELOG.md"));
  }
}

TEST_CASE("script versions: an unknown one is an error") {
  const VersionedScript script(std::string(R"("version": )") + GENERATE("0", "6", "4.5", R"("5")") + ",");
  const Finished outcome = script.run("en");
  CHECK(outcome.exit_code == 2);
  CHECK_THAT(outcome.errors, Catch::Contains("#/version") && Catch::Contains("expected 5"));
}

}  // namespace lockstep::gui_test
