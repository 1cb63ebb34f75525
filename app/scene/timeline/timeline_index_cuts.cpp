// Records when links were cut, and which messages each cut stopped.
#include <algorithm>

#include "scene/timeline/timeline_index.h"

namespace lockstep::scene {

void TimelineIndex::take_links(const trace::Snapshot& snapshot, TimeUs time_us, const std::string& group) {
  std::set<std::pair<uint32_t, uint32_t>> cut_now;
  for (const auto& [id, link] : snapshot.links) {
    if (link.cut) cut_now.emplace(lane_of(link.from), lane_of(link.to));
  }
  std::set<size_t> healing;
  for (const auto& [link, row] : cut_links_) {
    if (!cut_now.contains(link)) healing.insert(static_cast<size_t>(row));
  }
  for (const size_t row : healing) {
    NetworkCut rest = cuts_[row];
    cuts_[row].to_us = rest.from_us = time_us;
    settle(cut_ends_, row, time_us);
    for (const auto& link : rest.links) cut_links_.erase(link);
    std::erase_if(rest.links, [&](const auto& link) { return !cut_now.contains(link); });
    open_cut(std::move(rest));
  }
  NetworkCut added = {.from_us = time_us, .partition = !group.empty()};
  for (const auto& link : cut_now) {
    if (!cut_links_.contains(link)) added.links.push_back(link);
  }
  if (added.links.empty()) return;
  if (added.partition) {
    for (const std::string& member : scenario::members_of(group)) {
      if (const auto lane = lane_numbers_.find(member); lane != lane_numbers_.end())
        added.lanes.push_back(lane->second);
    }
    std::sort(added.lanes.begin(), added.lanes.end());
  } else {
    const auto [from, to] = added.links.front();
    added.lanes = {is_client(from) ? from : to};
  }
  open_cut(std::move(added));
}

void TimelineIndex::open_cut(NetworkCut cut) {
  if (cut.links.empty()) return;
  const auto row = static_cast<int32_t>(cuts_.size());
  for (const auto& link : cut.links) cut_links_[link] = row;
  open_row(cut_ends_, cuts_.size());
  cuts_.push_back(std::move(cut));
  for (const auto& [number, index] : in_flight_) {
    Flight& flight = flights_[index];
    if (flight.cut < 0 && cut_links_.contains({flight.from, flight.to})) flight.cut = row;
  }
}

size_t TimelineIndex::first_cut(TimeUs from_us) const { return std::min(first_row(cut_ends_, from_us), cuts_.size()); }

}  // namespace lockstep::scene
