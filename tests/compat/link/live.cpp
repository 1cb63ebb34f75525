// Links only lockstep_live.
#include "live/lock_watch.h"
#include "live/seats.h"

int main() {
  namespace live = lockstep::live;
  live::Seats seats("A", "/lock");
  seats.take("B");
  const live::LockWatch unopened({.paths = {"/lock"}});
  return seats.clients().size() == 2 && unopened.link() == live::LinkState::kConnecting ? 0 : 1;
}
