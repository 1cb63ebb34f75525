#include "recipes/leader_election.h"

#include <iterator>

namespace lockstep::recipes {
namespace {

ListingLine line_of(LeaderElectionLine number, std::string pseudo, std::string java, bool mistake = false) {
  const int n = static_cast<int>(number);
  return {n, std::string(LeaderElection::line_id(n)), std::move(pseudo), std::move(java), mistake};
}

ListingLine lead_line(const LeaderElectionOptions& options) {
  if (options.work_unelected)
    return line_of(LeaderElectionLine::kLead, "node exists: start(job); lost: cancel(job)",
                   "if (latch.getOurPath() != null) job = pool.submit(work);", true);
  if (options.when_suspended == WhenSuspended::kCarryOn)
    return line_of(LeaderElectionLine::kLead, "leader: start(job); lost: cancel(job)",
                   "isLeader: job = pool.submit(work);  LOST: job.cancel(true);", true);
  return line_of(LeaderElectionLine::kLead, "leader: start(job); disconnected or lost: cancel(job)",
                 "isLeader: job = pool.submit(work);  notLeader: job.cancel(true);");
}

ListingLine release_line(const LeaderElectionOptions& options) {
  if (options.old_work == OldWork::kLeaveRunning)
    return line_of(LeaderElectionLine::kRelease, "delete(node); cancel(job)", "latch.close(); job.cancel(true);", true);
  return line_of(LeaderElectionLine::kRelease, "cancel(job); await(job); delete(node)",
                 "pool.shutdownNow(); pool.awaitTermination(30, SECONDS); latch.close();");
}

}  // namespace

std::string_view LeaderElection::line_id(int number) {
  constexpr std::string_view kIds[] = {"",     "create", "find", "list",  "look",   "watch",
                                       "wait", "lead",   "work", "write", "release"};
  return number >= 0 && number < static_cast<int>(std::size(kIds)) ? kIds[number] : std::string_view();
}

Listing LeaderElection::listing() const {
  Listing listing = election_.listing();
  listing.resize(static_cast<size_t>(LeaderElectionLine::kWait));  // As for any lock: create, ..., wait.
  if (options_.leave_on_disconnect) {
    listing.back().pseudo += "; disconnected: leave the election";
    listing.back().mistake = true;
  }
  listing.push_back(lead_line(options_));
  listing.push_back(
      line_of(LeaderElectionLine::kWork, "  job: work until cancelled", "work();"));
  listing.push_back(line_of(LeaderElectionLine::kWrite, "  job: write(value, token)", "resource.write(value, token);"));
  listing.push_back(release_line(options_));
  return listing;
}

}  // namespace lockstep::recipes
