#include "grade/adapt/tokens.h"

#include <algorithm>
#include <cctype>

namespace lockstep::grade::adapt {
namespace {

bool in_identifier(char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; }

void append_tokens(std::string_view text, bool java, Words& tokens) {
  for (size_t at = 0; at < text.size();) {
    const std::string_view rest = text.substr(at);
    const auto up_to = [&](std::string_view end, size_t from) { return std::min(rest.find(end, from), rest.size()); };
    size_t length = 1;
    if (rest.starts_with(java ? "//" : "#")) {
      length = up_to("\n", 0);
    } else if (rest.starts_with(java ? "/*" : R"(""")")) {
      length = java ? up_to("*/", 2) + 2 : up_to(R"(""")", 3) + 3;
    } else if (rest[0] == '"' || rest[0] == '\'') {
      while (length < rest.size() && rest[length] != rest[0] && rest[length] != '\n')
        length += rest[length] == '\\' ? 2 : 1;
      tokens.push_back('"' + std::string(rest.substr(1, length++ - 1)));
    } else if (rest.starts_with("this.") || rest.starts_with("self.")) {
      length = 5;
    } else if (std::isspace(static_cast<unsigned char>(rest[0])) == 0) {
      while (in_identifier(rest[0]) && length < rest.size() && in_identifier(rest[length])) ++length;
      tokens.emplace_back(rest.substr(0, length));
    }
    at += length;
  }
}

bool has_name_with(const Words& tokens, const Words& parts) {
  return std::any_of(tokens.begin(), tokens.end(),
                     [&](const std::string& token) { return token[0] != '"' && has_any(token, parts); });
}

/// Python code that is handed its client need not import kazoo.
bool uses_given_client(const Words& tokens) {
  const Words recipes = {"Lock", "WriteLock", "ReadLock", "Semaphore", "Election", "NonBlockingLease"};
  const Words local_modules = {"threading", "asyncio", "multiprocessing"};
  for (size_t at = 2; at + 2 < tokens.size(); ++at) {
    const bool is_call = tokens[at - 1] == "." && tokens[at + 1] == "(" && tokens[at + 2] != ")";
    if (is_call && contains(recipes, tokens[at]) && !contains(local_modules, tokens[at - 2])) return true;
  }
  return contains_any(tokens, {"zk", "_zk", "zk_client", "get_children", "ensure_path", "makepath"});
}

}  // namespace

Words tokens_of(const Inventory& inventory, size_t file) {
  Words tokens;
  for (const size_t used : inventory.closure(file)) append_tokens(inventory.files[used].text, inventory.java, tokens);
  return tokens;
}

std::vector<size_t> argument_counts_of_new(const Words& tokens, const std::string& class_name) {
  std::vector<size_t> counts;
  for (size_t at = 0; at + 3 < tokens.size(); ++at) {
    if (tokens[at] != "new" || tokens[at + 1] != class_name || tokens[at + 2] != "(") continue;
    size_t count = tokens[at + 3] == ")" ? 0 : 1;
    int depth = 1;
    for (size_t next = at + 3; next < tokens.size() && depth > 0; ++next) {
      if (tokens[next] == "(" || tokens[next] == "{") ++depth;
      if (tokens[next] == ")" || tokens[next] == "}") --depth;
      if (tokens[next] == "," && depth == 1) ++count;
    }
    counts.push_back(count);
  }
  return counts;
}

Backend backend_of(const Words& tokens) {
  if (has_name_with(tokens,
                    {"ZooKeeper", "zookeeper", "Curator", "InterProcess", "ZkClient", "kazoo", "Kazoo", "ephemeral"}))
    return Backend::kZookeeper;
  if (has_name_with(tokens, {"redis", "Redis", "Jedis", "Redlock", "redlock", "lettuce"})) return Backend::kRedis;
  if (contains_any(tokens, {"sql", "sqlite3", "pymysql", "MySQLdb", "psycopg", "psycopg2", "sqlalchemy", "ibatis",
                            "JdbcTemplate", "DataSource"}))
    return Backend::kDatabase;
  return uses_given_client(tokens) ? Backend::kZookeeper : Backend::kUnknown;
}

bool uses_files_or_ports(const Words& tokens) {
  return has_name_with(tokens, {"File", "Socket", "socket", "HttpServer", "HTTPServer", "ProcessBuilder", "sqlite"}) ||
         contains_any(tokens, {"open", "bind", "listen", "exec", "system", "subprocess", "mkdir", "makedirs", "pathlib",
                               "shelve", "dbm", "filelock", "start_http_server", "DriverManager"});
}

}  // namespace lockstep::grade::adapt
