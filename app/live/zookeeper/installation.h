// Finds Java, the ZooKeeper server's jars and the Redis server.
#pragma once

#include <string>
#include <vector>

#include "base/problem.h"

namespace lockstep::live {

/// A file in the runtime that comes with a download, such as "java/bin/java"; empty if there is none.
std::string bundled_file(const std::string& name);

/// The Java launcher: `preferred` if it is not empty, else the bundled one, else the user's.
scenario::Result<std::string> find_java(const std::string& preferred);

/// The Java launcher in JAVA_HOME, else the one on PATH.
scenario::Result<std::string> find_users_java();

/// redis-server, or else Debian's redis-check-rdb, which is the server when it is started under that name, or else
/// valkey-server.
scenario::Result<std::string> find_redis_server();

/// A bundled jar, or else Debian's, by its unversioned name. It need not exist.
std::string packaged_jar(const std::string& name);

/// Joins class paths with the system's separator, leaving out empty ones.
std::string join_class_path(const std::vector<std::string>& parts);

/// The server's class path: Debian's jars in the folder `jars` if it is not empty, else the release in ZOOKEEPER_HOME,
/// else the bundled jars, else Debian's package.
scenario::Result<std::string> find_zookeeper_classes(const std::string& jars);

/// False for a path with the class path's separator, or with a character beyond U+FFFF, on which the class loader of Java 17 fails.
bool fits_class_path(const std::string& folder);

/// Appends a configuration that silences the client libraries' logs, unless a folder on the class path has its own.
std::string with_quiet_logging(const std::string& class_path);

}  // namespace lockstep::live
