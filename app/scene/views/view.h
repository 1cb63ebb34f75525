// The picture of a lesson step, made from the things that the step says it shows. See "Pictures" in
// docs/directing-lessons.md.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "i18n/language.h"
#include "scene/text_measure.h"
#include "scene/views/picture.h"
#include "trace/trace.h"

namespace lockstep::views {

enum class Kind : uint8_t { kStage, kTree, kCode, kTimeline, kServers, kTable };

enum class Diff : uint8_t { kSame, kAdded, kRemoved };

struct CodeLine {
  std::string text;
  std::vector<int32_t> lines = {};  ///< of the client's listing
  Diff diff = Diff::kSame;
  bool on_event_thread = false;
  bool notifies = false;                       ///< it is current once the client has been notified
  std::vector<scenario::Condition> when = {};  ///< must hold too while it is current
};

/// A few words beside the thing at `on`, or below the picture.
struct Note {
  std::string on;
  std::string text;    ///< with {/pointer} placeholders
  bool lasts = false;  ///< it is true on the way to the step too
};

/// A button in the picture. Its region is "turn/N", counted from 1.
struct Control {
  std::string on;  ///< the pointer of the thing that it belongs to
  std::string label;
  bool emphasized = true;
};

/// What a picture calls the parts of a system that its run only models. See script::Terms.
struct Terms {
  std::string service;
  std::string lease;
  std::string lock;
  std::string store = {};
  std::string failure = {};
};

/// The moment of a lesson's stop, while its picture shows an earlier one. The timeline's scale reaches this far.
struct Horizon {
  int64_t position = trace::kNoEvent;
  TimeUs time_us = 0;
  bool was_seen = false;  ///< the learner is looking back, so the timeline shows what lies before it
};

/// What a picture shows, and how. It does not depend on the size of the picture.
struct VisibleItems {
  Kind view = Kind::kStage;
  std::vector<std::string> pointers = {};
  std::vector<std::string> dimmed = {};  ///< some of `pointers`
  std::vector<std::string> cast = {};    ///< the clients of the whole run's pictures, in their usual order
  std::string damage = {};
  std::string benefit = {};
  std::vector<CodeLine> code = {};
  std::vector<Control> controls = {};
  bool has_lock_grid = false;  ///< the clients name their own locks
  std::string resource_label = {};
  std::vector<size_t> control_order = {};  ///< in which they are placed; empty: their own
  bool has_sliders = false;
  bool harms = false;  ///< a slider's outcome is bad
  std::vector<Note> notes = {};
  bool spares_data = false;  ///< the damage is not to what the database has accepted
  bool is_steady = false;    ///< the run plays on: the queue is in any order, and any link may fail
  bool asks = false;         ///< a question is open, so no caption says what will happen
  /// Pointers, or parts of pointers, that would give an answer away. Nothing is added for them unasked.
  std::vector<std::string> withheld = {};
  bool has_history = false;  ///< timing is the point, so the timeline is drawn where it fits
  bool time_flows = false;   ///< the moment may lie between two events, so heartbeats are seen on their way
  /// The clients that are not in the cast, and are drawn as a stack.
  std::vector<std::string> folded = {};
  bool has_writes = false;    ///< some picture of the run shows a write, so a roomy one has a column for them
  std::string selected = {};  ///< a client that is never folded
  bool has_gateway = false;
  std::optional<Terms> terms = {};
  std::optional<ScrubRange> scrub = {};
  std::optional<Horizon> horizon = {};
  bool follows_damage = false;  ///< an earlier step of the run has shown damage, so a wrong value stays red
  std::vector<std::vector<std::string>> table = {};  ///< by row; the first has the headings
  std::optional<int64_t> should_be = {};             ///< the database's value, or else the shown znode data, is wrong
  bool hides_table_values = false;                   ///< only the table's headings and first column are drawn
  bool labels_parts = false;  ///< they are new to the lesson, so rings and arcs have labels although they are not named

  /// They are true only at the step's own moment.
  void hide_results();
  bool has(std::string_view pointer) const;
  bool has_any(std::string_view prefix, std::string_view suffix = {}) const;
  bool withholds(std::string_view pointer) const;
  /// Whether something has gone wrong, and this thing is more than context.
  bool damages(std::string_view pointer) const;
  /// Whether this resource's value is drawn in red if the run has damaged it.
  bool reveals_wrong_value(std::string_view pointer) const { return is_steady || follows_damage || damages(pointer); }
  bool is_folded(const std::string& client) const;
  bool has_client(const std::string& id) const { return has("/clients/" + id) || (has("/clients") && !is_folded(id)); }
  bool has_node(const std::string& client) const {
    return has("/clients/" + client + "/node") || (has("/znodes") && !is_folded(client));
  }
  bool has_servers() const { return view != Kind::kTree && has("/servers"); }
  bool has_watch(const std::string& client) const {
    return has("/watches") || has("/clients/" + client + "/waits_for");
  }
};

/// "/znodes/~1locks" for "/locks".
std::string pointer_of_znode(const std::string& path);

class SharedLayouts;
struct RunningLayout;
struct PassingLayouts;

/// What a picture shares its layout with: the neighbors of its stop, or the earlier pictures of a run that plays on.
struct SharedStop {
  std::shared_ptr<const SharedLayouts> layouts = {};
  size_t stop = 0;
  std::shared_ptr<RunningLayout> running = {};
  std::shared_ptr<PassingLayouts> passing = {};  ///< set while the picture is on its way to the stop

  bool is_empty() const { return layouts == nullptr && running == nullptr; }
  bool operator==(const SharedStop&) const = default;
};

/// What a picture is drawn for.
struct Look {
  const scene::TextMeasure* measure = nullptr;
  scene::Size size;
  float px = 22;  ///< the largest text size
  i18n::Language language = i18n::Language::kZh;
  bool captioned = true;   ///< keeps room for a caption
  float least_px = 0;      ///< the smallest text that is legible; 0: a share of `px`
  bool has_extras = true;  ///< see Densities::has_extras
  SharedStop shared = {};

  bool is_narrow() const { return size.w < kNarrowEm * px; }
  scene::Size margin() const;
  bool operator==(const Look&) const = default;
};

/// One moment of a run. While a motion plays, `snapshot` may hold back effects that have not been shown yet.
struct Moment {
  const trace::Trace& run;
  int64_t position = trace::kNoEvent;
  const trace::Snapshot& snapshot;
};

/// The height that a page gives a picture, in multiples of its text size.
inline float height_em(bool captioned) { return captioned ? kCaptionedHeightEm : kPictureHeightEm; }
/// The largest text size for a picture of this size that has no other text beside it.
float natural_px(scene::Size size);

Picture compose(const Moment& moment, const VisibleItems& shown, const Look& look, const std::string& caption = {});

}  // namespace lockstep::views
