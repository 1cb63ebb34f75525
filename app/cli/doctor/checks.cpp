#include "cli/doctor/checks.h"

#include <atomic>
#include <filesystem>
#include <ostream>

#include "gui/backend/font_files.h"
#include "gui/backend/graphics.h"
#include "platform/data_folder.h"
#include "platform/output.h"
#include "platform/setup_problem.h"
#include "platform/system.h"
#include "platform/system_name.h"
#include "platform/user.h"

#if LOCKSTEP_WITH_LIVE
#include "live/external/jdk.h"
#include "live/external/toolchain.h"
#include "live/run/missing_tools.h"
#include "live/system/folder.h"
#include "live/zookeeper/greeting.h"
#include "live/zookeeper/installation.h"
#include "live/zookeeper/servers.h"
#endif
#if LOCKSTEP_WITH_CLASSROOM
#include "classroom/phone_addresses.h"
#endif

namespace lockstep::doctor {
namespace {

using i18n::diagnostic;

/// A message says what is wrong, and after a semicolon what to do. The report has its own remedies.
std::string fault_of(const scenario::Problem& problem) {
  const std::string text = platform::without_doctor_hint(problem.message);
  return text.substr(0, text.find(diagnostic("doctor.semicolon")));
}

/// For a part that every download includes.
std::string reinstall_or(const std::string& package) {
  const bool is_download = platform::kIsWindows || platform::can_read(platform::data_folder() + "/runtime");
  return is_download ? diagnostic("doctor.remedy.unpack") : platform::install_advice(package);
}

Finding old_windows() { return {diagnostic("doctor.system.old"), diagnostic("doctor.remedy.update_windows")}; }

Finding check_course() {
  if (platform::missing_course_problem())
    return {diagnostic("doctor.course.missing"), diagnostic("doctor.remedy.unpack")};
  return {diagnostic("doctor.course.found")};
}

Finding check_window() {
  const gui::Graphics graphics = gui::probe_graphics();
  const std::string detail = graphics.detail.empty() ? "" : " (" + graphics.detail + ")";
  switch (graphics.state) {
    case gui::Graphics::State::kWorks: break;
    case gui::Graphics::State::kNoDisplay:
      return {diagnostic("doctor.window.no_display", detail), diagnostic("doctor.remedy.desktop")};
    case gui::Graphics::State::kNoXwayland:
      return {diagnostic("doctor.window.no_xwayland", detail), platform::install_advice("xwayland")};
    case gui::Graphics::State::kNoOpenGl:
      return {diagnostic("doctor.window.no_opengl", detail), platform::kIsWindows
                                                                 ? diagnostic("doctor.remedy.driver")
                                                                 : platform::install_advice("libgl1 libgl1-mesa-dri")};
  }
  return {graphics.detail};
}

Finding check_fonts() {
  const gui::FontFiles fonts = gui::find_font_files();
  const bool has_icons = !fonts.icons.empty();
  if (fonts.chinese && has_icons) return {diagnostic("doctor.fonts.found")};
  if (fonts.chinese) return {diagnostic("doctor.fonts.no_icons"), reinstall_or("fonts-font-awesome")};
  return {fonts.sans.empty() ? diagnostic("doctor.fonts.none") : diagnostic("doctor.fonts.no_chinese"),
          reinstall_or(has_icons ? "fonts-noto-cjk" : "fonts-noto-cjk fonts-font-awesome")};
}

Finding check_data_folder() {
  const std::string folder = std::filesystem::path(user_folder()).make_preferred().string();
  const std::string remedy = diagnostic("doctor.remedy.folder", "XDG_DATA_HOME");
  if (folder.empty()) return {diagnostic("doctor.data.unknown"), remedy};
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  if (error) return {diagnostic("doctor.data.unwritable", folder, i18n::translate_external(error.message())), remedy};
  const std::string file = scenario::free_name(folder + "/doctor.txt");
  const auto problem = scenario::write_lasting_file(file, [](std::ostream& out) { out << "test\n"; });
  std::filesystem::remove(file, error);
  if (problem) return {diagnostic("doctor.data.unwritable", folder, fault_of(*problem)), remedy};
  return {diagnostic("doctor.data.writable", folder)};
}

#if LOCKSTEP_WITH_LIVE
Finding no_temporary_folder(const scenario::Problem& problem) {
  return {diagnostic("doctor.temporary", fault_of(problem)), diagnostic("doctor.remedy.folder", "TMPDIR")};
}

Finding missing_server_part(const scenario::Problem& problem) {
  if (problem.file == "JAVA_HOME" || problem.file == "ZOOKEEPER_HOME")
    return {fault_of(problem), diagnostic("doctor.remedy.unset", problem.file)};
  if (problem.file.ends_with(".jar"))
    return {diagnostic("doctor.zookeeper.missing"), reinstall_or("libzookeeper-java")};
  return {fault_of(problem), reinstall_or("default-jre-headless")};
}

Finding check_java() {
  const auto jdk = live::find_jdk();
  const auto java = live::find_users_java();
  const bool wrong_home = !java && java.problems().front().file == "JAVA_HOME";
  if (!jdk && wrong_home) return missing_server_part(java.problems().front());
  if (!jdk) return {fault_of(jdk.problems().front()), reinstall_or("default-jdk-headless")};
  if (const auto jars = live::Toolchain::class_path(false); !jars) return missing_server_part(jars.problems().front());
  const auto folder = live::Folder::make();
  if (!folder) return no_temporary_folder(folder.problems().front());
  if (!live::fits_class_path(folder.value().path()))
    return no_temporary_folder({.message = diagnostic("toolchain.folder_name")});
  const std::atomic<bool> never = false;
  live::Toolchain toolchain(folder.value().path(), never);
  const auto built = toolchain.build(platform::data_folder() + "/recipes/examples/NaiveLock.java");
  const int version = jdk.value().version;

  if (built && !jdk.value().is_bundled) return {diagnostic("doctor.java.own", version)};
  if (built)
    return {diagnostic("doctor.java.bundled", version) + (wrong_home ? diagnostic("doctor.java.wrong_home") : "")};
  const std::string why = toolchain.output().empty() ? fault_of(built.problems().front()) : toolchain.output().front();
  return {diagnostic("doctor.java.fails", version, why), diagnostic("doctor.remedy.report")};
}

Finding check_zookeeper() {
  if (const auto problem = live::missing_tool(live::Tool::kZookeeper)) return missing_server_part(*problem);
  const auto folder = live::Folder::make();
  if (!folder) return no_temporary_folder(folder.problems().front());
  const auto servers = live::Servers::start({.folder = folder.value().path()});
  if (servers) return {diagnostic("doctor.zookeeper.started", live::zookeeper_version(servers.value().address(0)))};
  // The message quotes the server's log after the semicolon.
  return {platform::without_doctor_hint(servers.problems().front().message), diagnostic("doctor.remedy.report")};
}

Finding check_redis() {
  if (live::find_redis_server()) return {diagnostic("doctor.redis.found")};
  return {diagnostic("doctor.redis.missing"),
          platform::kIsWindows ? diagnostic("doctor.remedy.simulator") : reinstall_or("redis-tools")};
}

Finding check_python() {
  const std::atomic<bool> never = false;
  const auto python = live::Toolchain("", never).find_python(false);
  const std::string install =
      platform::kIsWindows ? diagnostic("doctor.remedy.python") : platform::install_advice("python3-kazoo");
  const auto ask = [&](const std::string& code) {
    const std::vector<std::string> lines =
        live::output_of({python.value(), "-B", "-c", "import sys; sys.path = list(filter(None, sys.path)); " + code});
    return lines.empty() ? std::string() : lines.back();
  };
  const std::string version = python ? ask("print(sys.version.split()[0])") : "";
  if (version.empty()) return {diagnostic("doctor.python.missing"), install};
  if (ask("print(sys.version_info >= (3, 9))") != "True")
    return {diagnostic("doctor.python.old", version), diagnostic("doctor.remedy.python")};
  const std::string kazoo = ask("import kazoo.version; print(kazoo.version.__version__)");
  if (!kazoo.empty()) return {diagnostic("doctor.python.found", version, kazoo)};
  return {diagnostic("doctor.python.no_kazoo", version),
          platform::kIsWindows ? diagnostic("doctor.remedy.pip") : install};
}
#endif

#if LOCKSTEP_WITH_CLASSROOM
Finding check_phones() {
  const std::vector<live::PhoneAddress> addresses = live::phone_addresses();
  if (addresses.empty()) return {diagnostic("doctor.phones.offline"), diagnostic("doctor.remedy.network")};
  return {diagnostic("doctor.phones.address", addresses.front().address, addresses.front().adapter)};
}
#endif

}  // namespace

std::vector<Check> checks() {
  std::vector<Check> all = {
      {"doctor.course", check_course}, {"doctor.window", check_window}, {"doctor.data", check_data_folder}};
  if (platform::is_unsupported_windows()) all.insert(all.begin(), {"doctor.system", old_windows});
  if (platform::missing_course_problem()) return all;  // The rest would fail for the same reason.
  all.push_back({"doctor.fonts", check_fonts});
#if LOCKSTEP_WITH_LIVE
  all.insert(all.end(), {{"doctor.zookeeper", check_zookeeper},
                         {"doctor.java", check_java},
                         {"doctor.python", check_python, true},
                         {"doctor.redis", check_redis, true}});
#endif
#if LOCKSTEP_WITH_CLASSROOM
  all.push_back({"doctor.phones", check_phones, true});
#endif
  return all;
}

}  // namespace lockstep::doctor
