#include "grade/diagnosis/slips.h"

#include <algorithm>
#include <optional>
#include <string>

#include "grade/adapt/printed_exception.h"
#include "grade/adapter_notes.h"
#include "grade/operation.h"
#include "i18n/messages.h"

namespace lockstep::diagnosis {
namespace {

using grade::adapt::contains;
using grade::adapt::has_any;

/// What the client did wrong.
struct Slip {
  i18n::Text fact;
  std::string_view fix;  ///< empty: the exception and its line are all that is known
  bool blames_exception = false;
  bool replaces_finding = false;  ///< The finding's own words would mislead.
};

/// -1 if the name has none.
int32_t number_of_node(const std::string& name) {
  int32_t number = 0;
  return zk::sequence_of(name, number) ? number : -1;
}

bool is_lowest_in(const std::vector<std::string>& names, const std::string& own) {
  return std::none_of(names.begin(), names.end(),
                      [&](const std::string& other) { return number_of_node(other) < number_of_node(own); });
}

/// It has claimed the lock because its node came first in the reply, or has watched a later node that came before it.
bool follows_reply_order(const grade::Contender& one) {
  const std::vector<std::string>& listed = one.evidence.listed;
  const auto own = std::find(listed.begin(), listed.end(), zk::name_in(one.client.node()));
  if (own == listed.end()) return false;
  const bool has_just_listed = one.evidence.last == Evidence::Last::kReply &&
                               grade::is_request_for(one.evidence.request.what, {grade::Operation::kGetChildren});
  if (own == listed.begin()) return one.client.claim().acquired && has_just_listed && !is_lowest_in(listed, *own);
  return *(own - 1) == zk::name_in(one.evidence.watched) && number_of_node(*(own - 1)) > number_of_node(*own);
}

/// Tries the rules in turn, from the most direct evidence to the least.
class SlipFinder {
 public:
  SlipFinder(const grade::Testbed& bed, const grade::Contender& one, const grade::Finding& found)
      : bed_(bed),
        one_(one),
        found_(found),
        seen_(one.evidence),
        id_(one.client.id()),
        name_(zk::name_in(one.client.node())),
        printed_(grade::adapt::last_exception_line(one.client.program().output())),
        type_(printed_.substr(0, printed_.find(':'))) {}

  std::optional<Slip> find() const {
    if (auto slip = in_watcher()) return slip;
    if (auto slip = after_expiry()) return slip;
    // After a fault, the same exceptions and requests follow from how the client has handled that.
    if (!one_.disconnected && !one_.expired) {
      if (auto slip = in_paths()) return slip;
      if (auto slip = in_position()) return slip;
      if (auto slip = in_exception()) return slip;
      if (auto slip = in_order()) return slip;
    }
    return in_waiting();
  }

 private:
  bool is_waiting() const { return !one_.client.finished() && !one_.client.claim().acquired; }

  Slip threw(std::string_view fix) const {
    return {i18n::both("grade.fact.threw", id_, type_), fix, /*blames_exception=*/true};
  }

  std::optional<Slip> in_watcher() const {
    const std::string type = grade::watcher_exception(one_.client);
    if (type.empty() || !is_waiting()) return std::nullopt;
    std::string_view fix = "grade.fix.watcher";
    if (type == "IllegalMonitorStateException") fix = "grade.fix.monitor";
    if (type == "TypeError" && has_any(printed_, {"positional argument"})) fix = "grade.fix.callback";
    return Slip{i18n::both("grade.fact.watcher_threw", id_, type), fix, /*blames_exception=*/true};
  }

  std::optional<Slip> after_expiry() const {
    if (!one_.expired || !one_.disconnected || !is_waiting() || bed_.owns_lock_node(one_)) return std::nullopt;
    if (type_.starts_with("SessionExpired") && one_.client.program().flooded())
      return Slip{i18n::both("grade.fact.retries_expired", id_), "grade.fix.expired", true, true};
    if (!bed_.has_session(one_) || one_.client.node().empty() || !bed_.polls(one_)) return std::nullopt;
    return Slip{i18n::both("grade.fact.loops_without_node", id_), "grade.fix.expired", false, true};
  }

  std::optional<Slip> in_paths() const {
    const std::string& node = one_.client.node();
    const std::string& directory = seen_.listed_path;
    if (directory.size() > 1 && node.starts_with(directory) && zk::parent_of(node) == zk::parent_of(directory))
      return Slip{i18n::both("grade.fact.outside", id_, node, directory), "grade.fix.outside"};
    if (has_any(printed_, {"Path must start with /"})) return threw("grade.fix.bare_name");
    if (seen_.bare_path.empty()) return std::nullopt;
    return Slip{i18n::both("grade.fact.bare_name", id_, seen_.bare_path), "grade.fix.bare_name"};
  }

  /// The client has its node in the list that it received, and has misjudged where.
  std::optional<Slip> in_position() const {
    if (!contains(seen_.listed, name_)) return std::nullopt;
    const bool is_out_of_bounds = type_.ends_with("IndexOutOfBoundsException");
    if ((is_out_of_bounds && has_any(printed_, {" -2"})) ||
        (type_ == "ValueError" && has_any(printed_, {"not in list"})))
      return threw("grade.fix.full_path");
    if (is_out_of_bounds && has_any(printed_, {" -1"}) && is_lowest_in(seen_.listed, name_))
      return threw("grade.fix.first");
    return std::nullopt;
  }

  /// Every client runs the same code, so any of them may show it.
  std::optional<Slip> in_order() const {
    const bool is_unexplained =
        !found_.fix || contains({"grade.fix.queue", "grade.fix.predecessor", "grade.fix.vanished"}, *found_.fix);
    const bool is_about_queue =
        found_.verdict == grade::Verdict::kFail || found_.event.kind == trace::EventKind::kWatchFired;
    for (const grade::Contender& other : bed_.contenders()) {
      if (is_unexplained && is_about_queue && follows_reply_order(other))
        return Slip{
            i18n::both("grade.fact.unsorted", other.client.id(), grade::adapt::join(other.evidence.listed, ", ")),
            "grade.fix.unsorted"};
    }
    return std::nullopt;
  }

  /// It has printed an exception that only a programming error causes.
  std::optional<Slip> in_exception() const {
    const bool is_about_monitor = printed_ == type_ || has_any(printed_, {"not owner"});
    if (type_ == "IllegalMonitorStateException" && is_about_monitor) return threw("grade.fix.monitor");
    const bool is_error = type_.ends_with("IndexOutOfBoundsException") ||
                          contains({"NullPointerException", "ClassCastException", "NumberFormatException",
                                    "NoSuchElementException", "ConcurrentModificationException", "TypeError",
                                    "AttributeError", "NameError", "UnboundLocalError", "IndexError", "KeyError"},
                                   type_);
    // In a release or in a second thread, the finding's own fix says more.
    if (!is_error || one_.client.claim().told_to_release || found_.blames_create) return std::nullopt;
    return threw("");
  }

  std::optional<Slip> in_waiting() const {
    // Without a delayed packet, the notification came long after the client had begun to wait.
    if (found_.fix == "grade.fix.early" && one_.trapped.empty())
      return Slip{i18n::both("grade.fact.not_woken", id_), "grade.fix.signal"};
    if (grade::has_note(one_.client, grade::AdapterNote::kRecipe))
      return std::nullopt;  // The library sets the watches.
    const bool has_second_thread = grade::has_note(one_.client, grade::AdapterNote::kThreads);
    const bool had_to_wait = has_second_thread ? found_.fix == "grade.fix.threads" && !one_.client.finished() &&
                                                     !grade::has_note(one_.client, grade::AdapterNote::kOverlap) &&
                                                     !bed_.owns_lock_node(one_)
                                               : is_waiting() && !found_.fix && bed_.contenders().size() > 1;
    const bool was_answered = seen_.last == Evidence::Last::kReply || seen_.last == Evidence::Last::kDisconnect;
    const bool saw_holder = seen_.result == Evidence::Result::kOk ||
                            (seen_.result == Evidence::Result::kNodeExists && seen_.request.creates_lock_node);
    if (!had_to_wait || !was_answered || !saw_holder || seen_.has_watched || seen_.uses_add_watch || bed_.polls(one_))
      return std::nullopt;
    return Slip{i18n::both("grade.fact.never_watched", id_), "grade.fix.no_watch"};
  }

  const grade::Testbed& bed_;
  const grade::Contender& one_;
  const grade::Finding& found_;
  const Evidence& seen_;
  const std::string id_;
  const std::string name_;     // of its node
  const std::string printed_;  // its last exception, with the message
  const std::string type_;
};

}  // namespace

bool has_slip(const grade::Testbed& bed, const grade::Contender& one, const grade::Finding& found) {
  return SlipFinder(bed, one, found).find().has_value();
}

void explain_slip(const grade::Testbed& bed, const grade::Contender& one, grade::Finding& found) {
  const std::optional<Slip> slip = SlipFinder(bed, one, found).find();
  if (!slip) return;
  if (slip->replaces_finding) {
    found.what = slip->fact;
    found.fatal = false;
  } else {
    found.what = slip->blames_exception ? i18n::both("grade.two_sentences", slip->fact, found.what)
                                        : i18n::both("grade.two_sentences", found.what, slip->fact);
  }
  found.fix = slip->fix;
  found.lesson = {};
  found.blames_exception = slip->blames_exception;
  if (slip->fix == "grade.fix.no_watch") found.blames_create = false;
}

}  // namespace lockstep::diagnosis
