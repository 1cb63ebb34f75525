#include "live/zookeeper/installation.h"

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <sstream>

#include "i18n/messages.h"
#include "live/system/child_locale.h"
#include "live/system/process.h"
#include "platform/data_folder.h"
#include "platform/setup_problem.h"
#include "platform/system.h"

namespace lockstep::live {
namespace {

std::string environment_variable(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

bool has_zookeeper_jar(const std::string& folder) {
  std::error_code error;
  for (const auto& entry : std::filesystem::directory_iterator(folder, error)) {
    const std::string name = entry.path().filename().string();
    if (name.starts_with("zookeeper") && name.ends_with(".jar")) return true;
  }
  return false;
}

/// The manifest of Debian's zookeeper.jar lists every dependency except a logging backend.
scenario::Result<std::string> debian_classes(const std::string& folder) {
  std::string classes;
  for (const char* jar : {"zookeeper.jar", "slf4j-log4j12.jar", "log4j-1.2.jar"}) {
    const std::string path = folder + "/" + jar;
    if (!platform::can_read(path)) {
      return platform::setup_problem(
          path, platform::kIsWindows
                    ? i18n::diagnostic("error.windows.incomplete")
                    : i18n::diagnostic("error.zookeeper.jar_missing", platform::install_advice("libzookeeper-java")));
    }
    classes = join_class_path({classes, path});
  }
  return classes;
}

std::string jar_folder() {
  const std::string bundled = bundled_file("jars");
  return bundled.empty() ? "/usr/share/java" : bundled;
}

scenario::Result<std::string> checked_java(const std::string& java) {
  if (platform::can_execute(java)) return java;
  return platform::setup_problem(
      java.empty() ? "java" : java,
      platform::kIsWindows
          ? i18n::diagnostic("error.windows.incomplete")
          : i18n::diagnostic("error.zookeeper.java_missing", platform::install_advice("default-jre-headless")));
}

}  // namespace

std::string bundled_file(const std::string& name) {
  const std::string path = path_for_java(platform::data_folder()) + "/runtime/" + name;
  return platform::can_read(path) ? path : "";
}

scenario::Result<std::string> find_java(const std::string& preferred) {
  if (!preferred.empty()) return checked_java(preferred);
  const std::string bundled = bundled_file("java/bin");
  return bundled.empty() ? find_users_java() : checked_java(program_file(bundled + "/java"));
}

scenario::Result<std::string> find_users_java() {
  const std::string home = environment_variable("JAVA_HOME");
  if (home.empty()) return checked_java(program_on_path("java"));
  std::string java = program_file(home + "/bin/java");
  if (platform::can_execute(java)) return java;
  return platform::setup_problem("JAVA_HOME", i18n::diagnostic("error.zookeeper.java_home", java));
}

scenario::Result<std::string> find_redis_server() {
  for (const std::string& program : {program_on_path("redis-server"), bundled_file("bin/redis-server"),
                                     program_on_path("redis-check-rdb"), program_on_path("valkey-server")}) {
    if (!program.empty()) return program;
  }
  if (!platform::kIsWindows)
    return platform::setup_problem(
        "", i18n::diagnostic("error.redis.not_installed", platform::install_advice("redis-tools")));
  return scenario::Problem{"", "", i18n::diagnostic("error.windows.no_redis"), scenario::ProblemKind::kEnvironment};
}

std::string packaged_jar(const std::string& name) { return jar_folder() + "/" + name + ".jar"; }

std::string join_class_path(const std::vector<std::string>& parts) {
  std::string joined;
  for (const std::string& part : parts) {
    if (!joined.empty() && !part.empty()) joined += platform::kPathListSeparator;
    joined += part;
  }
  return joined;
}

scenario::Result<std::string> find_zookeeper_classes(const std::string& jars) {
  if (!jars.empty()) return debian_classes(jars);
  const std::string home = environment_variable("ZOOKEEPER_HOME");
  std::error_code error;
  // Debian keeps only scripts in its ZooKeeper folder.
  if (home.empty() || std::filesystem::equivalent(home, "/usr/share/zookeeper", error)) {
    return debian_classes(jar_folder());
  }
  if (has_zookeeper_jar(home + "/lib") || has_zookeeper_jar(home))
    return join_class_path({home + "/*", home + "/lib/*"});
  return platform::setup_problem("ZOOKEEPER_HOME", i18n::diagnostic("error.zookeeper.home", home));
}

bool fits_class_path(const std::string& folder) {
  constexpr unsigned char kFourByteLead = 0xf0;
  return std::ranges::none_of(
      folder, [](unsigned char byte) { return byte == platform::kPathListSeparator || byte >= kFourByteLead; });
}

std::string with_quiet_logging(const std::string& class_path) {
  std::istringstream entries(class_path);
  for (std::string entry; std::getline(entries, entry, platform::kPathListSeparator);) {
    // Logback warns at length if it finds two.
    if (platform::can_read((std::filesystem::path(entry) / "logback.xml").string())) return class_path;
  }
  return join_class_path({class_path, path_for_java(platform::data_folder()) + "/assets/java-logging"});
}

}  // namespace lockstep::live
