#include "live/zookeeper/server_words.h"

#include <algorithm>
#include <charconv>
#include <sstream>

#include "live/zookeeper/greeting.h"

namespace lockstep::live {
namespace {

/// The number behind `key` ("to="); 0 if there is none.
int64_t number_behind(const std::string& line, const std::string& key, int base = 10) {
  const size_t at = line.find(key);
  if (at == std::string::npos) return 0;
  uint64_t number = 0;  // Session ids use all 64 bits.
  std::from_chars(line.data() + at + key.size(), line.data() + line.size(), number, base);
  return static_cast<int64_t>(number);
}

/// " /10.0.0.7:46188[1](queued=0,...": the host.
std::string host_in(const std::string& line) {
  const size_t from = line.find('/') + 1;
  const size_t to = line.find('[', line[from] == '[' ? from + 1 : from);  // An IPv6 address may stand in brackets.
  const size_t colon = line.rfind(':', to);
  return colon == std::string::npos || colon < from ? "" : line.substr(from, colon - from);
}

/// One server, word after word.
class Asking {
 public:
  Asking(const Address& server, size_t index, TimeUs patience_us, ServerWords& words)
      : server_(server), index_(index), patience_us_(patience_us), words_(words) {}

  void ask_all() {
    std::string answer;
    ServerWords::Server& told = words_.servers[index_];
    told.sessions = ask("cons", answer);
    if (told.sessions) take_cons(answer, index_, words_);
    if (answer.empty() || !ask("wchs", answer)) return;
    if (number_behind(answer, "Total watches:") > kWatchesMax) return miss("wchp", NotTold::Why::kTooMuch);
    told.watches = ask("wchp", answer);
    if (told.watches) take_wchp(answer, words_);
  }

 private:
  bool ask(const std::string& word, std::string& answer) {
    answer = four_letter_word(server_, word, patience_us_);
    words_.bytes += answer.size();
    if (answer.empty()) {
      miss(word, NotTold::Why::kNoAnswer);
      return false;
    }
    if (answer.find("not in the whitelist") == std::string::npos) return true;
    miss(word, NotTold::Why::kNotAllowed);
    return false;
  }

  void miss(const std::string& word, NotTold::Why why) { words_.not_told.push_back({to_text(server_), word, why}); }

  const Address& server_;
  size_t index_;
  TimeUs patience_us_;
  ServerWords& words_;
};

/// How many servers the ensemble has; one more than `known` if it does not tell.
size_t members_of(const Address& server, TimeUs patience_us, size_t known) {
  const std::string answer = four_letter_word(server, "conf", patience_us);
  if (answer.find("serverId=") == std::string::npos) return known + 1;
  size_t count = 0;
  for (size_t at = answer.find("\nserver."); at != std::string::npos; at = answer.find("\nserver.", at + 1)) ++count;
  return std::max<size_t>(count, 1);
}

}  // namespace

bool ServerWords::tells_all_sessions() const {
  return !servers.empty() &&
         std::all_of(servers.begin(), servers.end(), [](const Server& one) { return one.sessions; });
}

void take_cons(const std::string& answer, size_t index, ServerWords& words) {
  // Servers count `lresp`, the time of the last answer, from a zero of their own: the latest stands for now.
  std::map<zk::SessionId, int64_t> answered;
  int64_t latest = 0;
  std::istringstream lines(answer);
  for (std::string line; std::getline(lines, line);) {
    const zk::SessionId session = number_behind(line, ",sid=0x", 16);
    if (session == 0 || line.back() != ')') continue;  // A four-letter word like ours; or the answer was cut off.
    latest = std::max(latest, answered[session] = number_behind(line, ",lresp="));
    words.sessions[session] = {.host = host_in(line),
                               .server = index,
                               .timeout_ms = number_behind(line, ",to="),
                               .established_ms = number_behind(line, ",est=")};
  }
  for (const auto& [session, at] : answered) words.sessions[session].silent_ms = latest - at;
}

void take_wchp(const std::string& answer, ServerWords& words) {
  std::istringstream lines(answer);
  std::string path;
  for (std::string line; std::getline(lines, line);) {
    if (!line.empty() && line[0] == '/') path = line;
    if (line.starts_with("\t0x")) words.watchers[path].push_back(number_behind(line, "\t0x", 16));
  }
}

ServerWords ask_servers(const std::vector<Address>& servers, TimeUs patience_us) {
  ServerWords words;
  words.servers.resize(servers.size());
  for (size_t i = 0; i < servers.size(); ++i) Asking(servers[i], i, patience_us, words).ask_all();
  // Those that we were not given have told nothing.
  if (words.tells_all_sessions()) {
    words.servers.resize(std::max(servers.size(), members_of(servers.front(), patience_us, servers.size())));
  }
  return words;
}

}  // namespace lockstep::live
