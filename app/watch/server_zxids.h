// Reads how far the servers' transaction history goes, without a session.
#pragma once

#include <set>
#include <vector>

#include "live/system/sockets.h"
#include "recipes/zookeeper.h"

namespace lockstep::watch {

/// The last zxids of the servers that are serving and answer `srvr` in time.
std::set<zk::Zxid> server_zxids(const std::vector<live::Address>& servers, TimeUs timeout_us);

}  // namespace lockstep::watch
