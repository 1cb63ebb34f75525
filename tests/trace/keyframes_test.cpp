#include "trace/keyframes.h"

#include "random_trace.h"
#include "support/catch.h"
#include "trace/records.h"
#include "trace/writer.h"

using namespace lockstep;
using namespace lockstep::trace;
using namespace lockstep::trace::testing;

namespace {

struct Ledgers {
  Trace trace;
  std::map<int64_t, Table<LedgerRow>> after;  // a random sample of the events, and kNoEvent
};

/// Every event writes a row. Now and then, if `rewrites`, an old one is changed or erased as well.
void go_on(Ledgers& ledgers, Dice& dice, int events, bool rewrites) {
  Writer writer(ledgers.trace);
  for (int i = 0; i < events; ++i) {
    const Table<LedgerRow>& ledger = ledgers.trace.last().ledger;
    const uint64_t next = ledger.empty() ? 1 : std::stoull(ledger.rbegin()->first) + 1;
    writer.put(&Snapshot::ledger, std::to_string(next),
               {.resource = std::string(100, static_cast<char>('a' + dice.below(26))), .value = i});
    const std::string old = std::to_string(1 + dice.below(next));
    if (rewrites && dice.below(700) == 0) writer.put(&Snapshot::ledger, old, {.value = -i});
    if (rewrites && dice.below(700) == 0) writer.erase<LedgerRow>(&Snapshot::ledger, old);
    writer.commit(Event{.lane = "db", .kind = EventKind::kWriteAccepted});
    if (dice.below(15) == 0) ledgers.after[ledgers.trace.size() - 1] = ledgers.trace.last().ledger;
  }
}

void check_everywhere(const Ledgers& ledgers, Dice& dice) {
  Cursor cursor(ledgers.trace);
  for (int i = 0; i < 200; ++i) {
    const auto sample = std::next(ledgers.after.begin(), static_cast<int64_t>(dice.below(ledgers.after.size())));
    CAPTURE(sample->first);
    cursor.seek(sample->first);
    REQUIRE(cursor.snapshot().ledger == sample->second);
  }
}

}  // namespace

TEST_CASE("wherever one goes, the ledger is as it was then, also if a row was changed or erased") {
  for (const uint64_t seed : {1u, 2u, 3u, 4u}) {
    CAPTURE(seed);
    Dice dice(seed);
    const bool rewrites = seed > 1;
    Ledgers ledgers{.after = {{kNoEvent, {}}}};
    go_on(ledgers, dice, 3000, rewrites);
    check_everywhere(ledgers, dice);
    for (int i = 0; i < 3; ++i) {  // Cut off, and another future.
      const int64_t last = static_cast<int64_t>(dice.below(static_cast<uint64_t>(ledgers.trace.size()) + 1)) - 1;
      ledgers.trace.truncate(last);
      ledgers.after.erase(ledgers.after.upper_bound(last), ledgers.after.end());
      go_on(ledgers, dice, 1000, rewrites);
      check_everywhere(ledgers, dice);
    }
  }
}

TEST_CASE("records come back as they were added, short ones, huge ones, and those added after a cut") {
  const uint64_t seed = 5;
  CAPTURE(seed);
  Dice dice(seed);
  Records records;
  std::vector<Bytes> wanted;
  std::vector<Records::Place> places;
  for (int i = 0; i < 3000; ++i) {
    if (dice.below(500) == 0 && !places.empty()) {
      const auto keep = dice.below(places.size());
      records.truncate(places[keep]);
      places.resize(keep);
      wanted.resize(keep);
    }
    const uint64_t size = dice.below(100) == 0 ? dice.below(300'000) : 1 + dice.below(300);
    Bytes bytes(size, static_cast<uint8_t>(dice.below(256)));
    const uint8_t* const middle = bytes.data() + dice.below(size + 1);
    places.push_back(
        records.add({.begin = bytes.data(), .end = middle}, {.begin = middle, .end = bytes.data() + size}));
    wanted.push_back(std::move(bytes));
  }
  for (size_t i = 0; i < places.size(); ++i) {
    CAPTURE(i);
    const ByteRange record = records.at(places[i], i + 1 < places.size() ? places[i + 1] : records.end());
    REQUIRE(Bytes(record.begin, record.end) == wanted[i]);
  }
}
