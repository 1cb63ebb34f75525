#include "watch/server_zxids.h"

#include <sstream>
#include <string>
#include <string_view>

#include "live/zookeeper/greeting.h"

namespace lockstep::watch {

std::set<zk::Zxid> server_zxids(const std::vector<live::Address>& servers, TimeUs timeout_us) {
  constexpr std::string_view kLabel = "\nZxid: 0x";
  std::set<zk::Zxid> zxids;
  for (const live::Address& server : servers) {
    const std::string answer = live::four_letter_word(server, "srvr", timeout_us);
    const size_t label = answer.find(kLabel);
    // A read-only server is cut off from its ensemble, so it can be far behind.
    if (label == std::string::npos || answer.contains("\nMode: read-only")) continue;
    std::istringstream in(answer.substr(label + kLabel.size()));
    if (zk::Zxid zxid = 0; in >> std::hex >> zxid && in.get() == '\n') zxids.insert(zxid);
  }
  return zxids;
}

}  // namespace lockstep::watch
