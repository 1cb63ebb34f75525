// Chooses the part of a long list that a slow test runs. See "Samples" in docs/dev/testing.md.
#pragma once

#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <random>
#include <string>
#include <utility>
#include <vector>

namespace lockstep::sampling {

/// True under `tests/run --soak`.
inline bool is_soak() {
  const char* soak = std::getenv("LOCKSTEP_SOAK");
  return soak != nullptr && std::string(soak) == "1";
}

/// Returns `count` of the items, chosen by $LOCKSTEP_SEED (default: 1), or all of them in a soak run.
template <class Item>
std::vector<Item> sample(std::vector<Item> items, size_t count) {
  if (is_soak() || items.size() <= count) return items;
  const char* text = std::getenv("LOCKSTEP_SEED");
  const uint64_t seed = text == nullptr ? 1 : std::strtoull(text, nullptr, 10);
  std::cout << "Sampling " << count << " of " << items.size() << " with --seed " << seed << "\n";
  std::mt19937_64 random(seed);
  for (size_t i = 0; i < count; ++i) std::swap(items[i], items[i + random() % (items.size() - i)]);
  items.resize(count);
  return items;
}

}  // namespace lockstep::sampling
