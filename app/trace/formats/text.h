// A trace told in sentences, in Chinese and in English: one line an event, nothing that colour or
// position alone would say.
#pragma once

#include <iosfwd>
#include <string>
#include <string_view>

#include "i18n/language.h"
#include "trace/trace.h"

namespace lockstep::trace {

/// "A's session expired on zk1; its node lock-0000000000 is deleted." Names of ZooKeeper stay as they are.
std::string sentence(const Event& event, Language language);
/// The same for an event of this trace. With several locks, it also says which queue a node is in.
std::string sentence(const Trace& trace, int64_t index, Language language);

/// "8.004 s": seconds with milliseconds.
std::string time_text(TimeUs time_us);

/// A node's name as a person reads it: without its GUID ("lock-0000000041").
std::string short_name(std::string_view path_or_name);

/// "token ≥ highest": the condition under which the database accepts a write.
std::string_view rule_label(RegisterRule rule, Language language);

/// "257": a fencing token, or the czxid it comes from, in decimal. A dash for -1.
std::string token_text(int64_t token);

/// "0x101": a zxid or session id as ZooKeeper prints it. A dash for -1.
std::string hex_text(int64_t number);

/// Every event: its step, counted from 1 as the window does, time, lane, sentence.
void write_text(const Trace& trace, Language language, std::ostream& out);

/// What a client takes for true, as in "has released"; and its connection.
std::string_view words_of(Belief belief, Language language);
std::string_view words_of(Connection connection, Language language);

/// One snapshot as a transcript: belief, truth, ledger; everything that the stage shows.
std::string transcript(const Snapshot& snapshot, std::string_view lock_path, Language language);

}  // namespace lockstep::trace
