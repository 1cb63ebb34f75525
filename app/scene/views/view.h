// The picture of a lesson step, made from the things that the step says it shows. See "Pictures" in
// docs/directing-lessons.md.
#pragma once

#include <cstdint>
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

/// The time axis of a history strip that is also the scrub bar. It reaches from the start of the run to `end_us`.
struct ScrubRange {
  TimeUs from_us = 0;  ///< Time before this is condensed,
  TimeUs to_us = 0;    ///< and so is time after this.
  TimeUs end_us = 0;
};

/// What a picture shows, and how. It does not depend on the size of the picture.
struct VisibleItems {
  Kind view = Kind::kStage;
  std::vector<std::string> pointers = {};
  std::vector<std::string> dimmed = {};  ///< some of `pointers`
  /// The clients, and whether the database, have a place on the stage. The same for a whole run, so nothing jumps.
  std::vector<std::string> cast = {};
  bool has_database = false;
  bool database_is_alone = false;  ///< nothing else is below the clients, so it goes in the middle
  std::string damage = {};
  std::string benefit = {};
  std::vector<CodeLine> code = {};
  std::vector<Control> controls = {};
  bool has_lock_grid = false;  ///< the clients name their own locks
  size_t servers = 0;          ///< how many have a place
  std::string resource_label = {};
  std::vector<size_t> control_order = {};  ///< in which they are placed; empty: their own
  float least_em = 0;                      ///< the width that its labels need, in multiples of the text size
  bool harms = false;                      ///< a slider's outcome is bad
  std::vector<Note> notes = {};
  bool spares_data = false;  ///< the damage is not to what the database has accepted
  bool is_steady = false;    ///< the run plays on: the queue is in any order, and any link may fail
  bool asks = false;         ///< a question is open, so no caption says what will happen
  /// Pointers, or parts of pointers, that would give an answer away. Nothing is added for them unasked.
  std::vector<std::string> withheld = {};
  bool has_history = false;  ///< timing is the point, so the history strip is drawn where it fits
  bool time_flows = false;   ///< the moment may lie between two events, so heartbeats are seen on their way
  /// The clients that are not in the cast, and share the column before `cast[fold_column]`.
  std::vector<std::string> folded = {};
  size_t fold_column = 0;
  /// The height of the run's longest listing, in multiples of the text size. It is kept free below the stage.
  float code_em = 0;
  bool has_gateway = false;
  std::optional<Terms> terms = {};
  std::optional<ScrubRange> scrub = {};
  bool follows_damage = false;  ///< an earlier step of the run has shown damage, so a wrong value stays red
  std::vector<std::vector<std::string>> table = {};  ///< by row; the first has the headings
  std::optional<int64_t> should_be = {};             ///< the database's value, or else the shown znode data, is wrong
  bool hides_table_values = false;                   ///< only the table's headings and first column are drawn

  /// They are true only at the step's own moment.
  void hide_results();
  bool has(std::string_view pointer) const;
  bool has_any(std::string_view prefix, std::string_view suffix = {}) const;
  bool withholds(std::string_view pointer) const;
  /// Whether something has gone wrong, and this thing is more than context.
  bool damages(std::string_view pointer) const;
  /// Whether this resource's value is drawn in red if the run has damaged it.
  bool reveals_wrong_value(std::string_view pointer) const { return is_steady || follows_damage || damages(pointer); }
  bool has_client(const std::string& id) const { return has("/clients") || has("/clients/" + id); }
  bool has_node(const std::string& client) const { return has("/znodes") || has("/clients/" + client + "/node"); }
  bool has_watch(const std::string& client) const {
    return has("/watches") || has("/clients/" + client + "/waits_for");
  }
};

/// "/znodes/~1locks" for "/locks".
std::string pointer_of_znode(const std::string& path);

/// What a picture is drawn for.
struct Look {
  const scene::TextMeasure* measure = nullptr;
  scene::Size size;
  float px = 20;
  i18n::Language language = i18n::Language::kZh;
  bool captioned = true;  ///< keeps room for a caption
  float least_px = 0;     ///< makes the layout tight: no text is smaller, even if `px` is, and margins are narrow

  /// Whether the layout is tight, as it also is on a crowded slide.
  bool on_phone() const { return least_px > 0; }
  bool operator==(const Look&) const = default;
};

/// One moment of a run. While a motion plays, `snapshot` may hold back effects that have not been shown yet.
struct Moment {
  const trace::Trace& run;
  int64_t position = trace::kNoEvent;
  const trace::Snapshot& snapshot;
};

/// The height of a picture, in multiples of its text size.
float height_em(bool captioned);
/// Whether the picture has the height for its history strip. The height is kept free even while code is shown.
bool fits_history(const VisibleItems& shown, const Look& look);
/// Whether the picture has the room for its code below the stage. Otherwise the code takes the stage's place.
bool fits_code_below_stage(const VisibleItems& shown, const Look& look);
/// The height that this code takes below the stage, in multiples of the text size.
float listing_height_em(const std::vector<CodeLine>& code);
/// Likewise of a table.
float table_height_em(const VisibleItems& shown);
/// The largest text size, up to `look.px`, at which the pictures of this cast fit.
/// This is only the first try of storyboard::fit_picture(): call that.
float fitting_px(const VisibleItems& shown, const Look& look);

Picture compose(const Moment& moment, const VisibleItems& shown, const Look& look, const std::string& caption = {});

}  // namespace lockstep::views
