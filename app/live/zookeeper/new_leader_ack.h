// Works around ZOOKEEPER-4685, which Debian 12's ZooKeeper 3.8.0 has.
//
// A follower that is catching up logs the missing transactions in a second thread. That thread's ACK can overtake the
// ACK of NEWLEADER, which the follower is about to send in any case. The leader takes the first ACK for that of
// NEWLEADER, rejects its zxid, and gives up after initLimit ticks if it needs this follower for a quorum.
// With the right zxid the first ACK counts, and the leader ignores the second.
#pragma once

#include "live/system/relay.h"

namespace lockstep::live {

/// Inspects one connection to a quorum port, and gives the follower's first ACK the zxid of NEWLEADER.
/// Other traffic passes unchanged.
Inspector correct_new_leader_ack();

}  // namespace lockstep::live
