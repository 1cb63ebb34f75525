#include "grade/adapt/libraries.h"

#include <algorithm>
#include <string_view>

#include "i18n/messages.h"
#include "live/system/environment.h"
#include "live/zookeeper/installation.h"
#include "platform/system.h"

namespace lockstep::grade::adapt {
namespace {

struct Library {
  std::string_view prefix;
  std::string_view name;
  std::string_view jars = {};  ///< Debian's, separated by spaces
};

constexpr Library kLibraries[] = {
    {"org.I0Itec.zkclient", "ZkClient (com.101tec:zkclient)"},
    {"com.github.zkclient", "ZkClient (com.github.adyliu:zkclient)"},
    {"org.apache.curator", "Apache Curator (org.apache.curator)"},
    {"com.netflix.curator", "Netflix Curator (com.netflix.curator)"},
    {"org.springframework", "Spring (org.springframework)",
     "spring3-core spring3-beans spring3-context commons-logging"},
    {"org.apache.commons.lang3", "Commons Lang 3 (org.apache.commons:commons-lang3)", "commons-lang3"},
    {"org.apache.commons.lang.", "Commons Lang 2 (commons-lang:commons-lang)", "commons-lang"},
    {"org.apache.commons.collections4", "Commons Collections 4 (org.apache.commons:commons-collections4)",
     "commons-collections4"},
    {"org.apache.commons.collections.", "Commons Collections 3 (commons-collections:commons-collections)",
     "commons-collections3"},
    {"org.apache.commons.logging", "Commons Logging (commons-logging:commons-logging)", "commons-logging"},
    {"org.apache.commons.io", "Commons IO (commons-io:commons-io)", "commons-io"},
    {"org.apache.logging.log4j", "Log4j 2 (org.apache.logging.log4j:log4j-api)", "log4j-api"},
    {"org.apache.log4j", "Log4j 1 (log4j:log4j)"},
    {"com.google.common", "Guava (com.google.guava:guava)"},
    {"com.alibaba.fastjson", "Fastjson (com.alibaba:fastjson)"},
    {"cn.hutool", "Hutool (cn.hutool:hutool-all)"},
    {"org.junit", "JUnit (junit:junit)", "junit4"},
};

}  // namespace

scenario::Problem missing_java_imports(const std::string& input, const Words& names) {
  Words libraries;
  Words lombok;
  Words unknown;
  for (const std::string& name : names) {
    const auto* library = std::find_if(std::begin(kLibraries), std::end(kLibraries),
                                       [&](const Library& one) { return name.starts_with(one.prefix); });
    if (library == std::end(kLibraries)) {
      (name.starts_with("lombok") ? lombok : unknown).push_back(name);
    } else if (!contains(libraries, library->name)) {
      libraries.emplace_back(library->name);
    }
  }
  Words parts;
  if (!libraries.empty()) parts.push_back(i18n::diagnostic("adapt.missing_library", join(libraries, ", ")));
  if (!unknown.empty()) parts.push_back(i18n::diagnostic("adapt.missing_import", join(unknown, ", ")));
  if (!lombok.empty()) parts.push_back(i18n::diagnostic("adapt.lombok", join(lombok, ", ")));
  const std::string message = join(parts, i18n::diagnostic("adapt.also"));
  return libraries.empty() ? scenario::Problem{input, "", message} : live::environment(input, message);
}

std::string utility_jars(const Words* imports) {
  Words jars;
  for (const Library& library : kLibraries) {
    const auto needs = [&](const std::string& name) { return name.starts_with(library.prefix); };
    if (library.jars.empty() || (imports != nullptr && std::none_of(imports->begin(), imports->end(), needs))) continue;
    for (const std::string& name : split(library.jars, ' ')) {
      if (platform::can_read(live::packaged_jar(name))) jars.push_back(live::packaged_jar(name));
    }
  }
  return live::join_class_path(jars);
}

}  // namespace lockstep::grade::adapt
