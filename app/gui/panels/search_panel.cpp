// The search over everything: one field, and below it what the whole course has, by kind, best first, and what can be done.
// As the command palette it lists the commands first (all, if nothing is typed), then what matches by id or title.
#include <GLFW/glfw3.h>

#include <algorithm>
#include <filesystem>

#include "course/errors/symptom_search.h"
#include "gui/model/action_list.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/pages/chapter_navigation.h"
#include "gui/panels/panel.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/keycap.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/text_field.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

using course::Hit;
using course::Source;
using scene::Rect;

/// So many of a kind are shown until one asks for all.
constexpr size_t kOfEach = 4;
/// Errors take more room, since each shows its whole cause.
constexpr size_t kOfErrors = 2;

/// One row of the list: a kind's name, something that was found, or how many more there are.
struct FoundRow {
  enum class Kind : uint8_t { kHeading, kHit, kMore, kError, kMoreErrors, kDrill, kAction, kFile };

  Kind kind = Kind::kHit;
  Source source = Source::kLesson;
  size_t number = 0;  ///< of the hit or action, or how many more
  std::vector<std::string> lines = {};  ///< below the title of an error or a drill
  i18n::Key title = {};                 ///< of a heading that is not a source's

  float height(const Ui& ui) const {
    return ui.em(kind == Kind::kHit ? 3.2f : can_choose() ? 1.9f : 2.1f) +
           ui.em(1.3f) * static_cast<float>(lines.size());
  }
  bool can_choose() const { return kind != Kind::kHeading; }
};

std::string source_name(const Frame& frame, Source source) {
  switch (source) {
    case Source::kLesson: return frame.words("gui.found_lessons");
    case Source::kChallenge: return course::group_title("challenges").in(frame.ui.chinese());
    case Source::kEntry: return frame.words("gui.glossary");
    case Source::kCard: return frame.words("gui.interview");
    case Source::kClaim: return frame.words("gui.notes");
    case Source::kChapter: return frame.words("gui.chapters");
    case Source::kReview: return frame.words("review.title");
    case Source::kSources_: break;
  }
  return {};
}

bool matches_by_name(const Ui& ui, const Hit& hit, const std::vector<std::string>& words) {
  const std::string name = hit.id + " " + ui.lesson_label(hit.id) + " " + hit.title.en + " " + hit.title.zh;
  return std::all_of(words.begin(), words.end(),
                     [&](const std::string& word) { return !course::places_of({word}, name).empty(); });
}

/// One line of text with the words that were typed set apart.
void draw_found(const Ui& ui, const std::vector<std::string>& words, const std::string& text, Rect box, Style style) {
  Style found = style;
  found.ink = {.role = scene::Role::kAccent};
  size_t from = 0;
  const auto draw = [&](size_t to, Style in) {
    const std::string_view part = std::string_view(text).substr(from, to - from);
    const float wide = ui.width(part, in);
    if (box.w > ui.em(1)) ui.text(part, {box.x, box.y, std::min(box.w, wide + 1), box.h}, in);
    box = {box.x + wide, box.y, box.w - wide, box.h};
    from = to;
  };
  for (const auto& [begin, end] : course::places_of(words, text)) {
    draw(begin, style);
    draw(end, found);
  }
  draw(text.size(), style);
}

class SearchPanel {
 public:
  void draw(const Frame& frame, Rect rect) {
    if (!frame.view.searching) {
      typed_ = {};
      found_for_.clear();
      return;
    }
    const Ui& ui = frame.ui;
    find(frame);
    const float head = ui.em(3.6f);
    const float foot = ui.em(1.9f);
    const float wide = std::min(rect.w - ui.em(2), ui.em(46));
    wrap_causes(ui, wide);
    const float top = rect.y + ui.em(3.2f);
    const float high = std::min(rect.bottom() - ui.em(1) - top, head + list_height(ui) + foot);
    const Rect box = {std::round(rect.x + (rect.w - wide) / 2), top, wide, high};
    const Pane pane(ui, {.id = "search", .rect = box, .role = scene::Role::kCard, .over = true});
    const Rect field = {box.x + ui.em(0.7f), box.y + ui.em(0.7f), box.w - ui.em(1.4f), ui.em(2.2f)};
    const i18n::Key hint = frame.view.commanding ? "gui.command_hint" : "gui.search_hint";
    if (text_field(frame.ui, {.id = "search/field", .hint = frame.words(hint)}, field, typed_)) {
      find(frame);
      wrap_causes(ui, wide);
    }
    listen(frame);
    draw_list(frame, {box.x + 1, box.y + head, box.w - 2, box.h - head - foot});
    close_by_click(frame, box);
    const Rect footer = {field.x + ui.em(0.4f), box.bottom() - foot, field.w, foot};
    if (!problem_.empty()) ui.text(problem_, footer, kSmallDim);
    if (problem_.empty() && shows_shortcuts()) ui.text(frame.word("gui.search_keys"), footer, kSmallDim);
  }

 private:
  void find(const Frame& frame) {
    const bool commanding = frame.view.commanding;
    const std::string wanted =
        (frame.ui.chinese() ? "zh " : "en ") + std::string(commanding ? "> " : "  ") + typed_.text;
    if (wanted == found_for_) return;
    found_for_ = wanted;
    words_ = course::typed_words(typed_.text);
    hits_ = frame.index.find(typed_.text, frame.ui.chinese());
    if (commanding) std::erase_if(hits_, [&](const Hit& hit) { return !matches_by_name(frame.ui, hit, words_); });
    find_symptoms(frame);
    actions_first_ = commanding;
    actions_ = named_actions(frame.keys);
    std::erase_if(actions_, [&](const NamedAction& action) { return !is_meant(action, words_); });
    if (words_.empty() && !commanding) actions_.clear();
    files_ = words_.empty() && !commanding ? frame.view.recent : std::vector<std::string>();
    all_of_ = Source::kSources_;
    list_rows();
    chosen_ = 1;  // below the first heading
    follow_ = true;
  }

  void find_symptoms(const Frame& frame) {
    drills_ = course::find_drills(frame.shelf.drills, typed_.text, frame.ui.chinese());
    errors_.clear();
    all_errors_ = false;
    if (words_.empty()) return;
    const auto& known = course::known_errors();
    problem_ = known ? "" : scenario::describe(known.problems().front());
    if (known) errors_ = course::find_errors(known.value(), typed_.text, frame.ui.chinese());
    if (frame.view.commanding) std::erase_if(errors_, [](const course::SymptomHit& hit) { return !hit.exact; });
  }

  /// A group with an exact hit goes first. Any other follows the first group, where it is still in view.
  void insert_group(const std::vector<FoundRow>& group, bool exact) {
    const auto is_heading = [](const FoundRow& row) { return !row.can_choose(); };
    const auto at = exact || rows_.empty() ? rows_.begin() : std::find_if(rows_.begin() + 1, rows_.end(), is_heading);
    rows_.insert(at, group.begin(), group.end());
  }

  void list_errors() {
    if (errors_.empty()) return;
    const size_t shown = all_errors_ || errors_.size() <= kOfErrors + 1 ? errors_.size() : kOfErrors;
    std::vector<FoundRow> group = {{.kind = FoundRow::Kind::kHeading, .title = "known_errors.title"}};
    for (size_t i = 0; i < shown; ++i) group.push_back({.kind = FoundRow::Kind::kError, .number = i});
    if (shown < errors_.size()) group.push_back({.kind = FoundRow::Kind::kMoreErrors, .number = errors_.size() - shown});
    insert_group(group, errors_.front().exact);
  }

  void list_drills() {
    if (drills_.empty()) return;
    std::vector<FoundRow> group = {{.kind = FoundRow::Kind::kHeading, .title = "gui.drills"}};
    for (size_t i = 0; i < drills_.size(); ++i)
      group.push_back({.kind = FoundRow::Kind::kDrill, .number = i, .lines = {drills_[i].text}});
    insert_group(group, drills_.front().exact);
  }

  /// Leaves room for the margins and the scroll bar.
  void wrap_causes(const Ui& ui, float panel_width) {
    for (FoundRow& row : rows_) {
      if (row.kind == FoundRow::Kind::kError)
        row.lines = wrap_lines(ui, errors_[row.number].text, kSmallDim, panel_width - ui.em(3.5f));
    }
  }

  void list_rows() {
    rows_.clear();
    for (size_t from = 0; from < hits_.size();) {
      const Source source = hits_[from].source;
      size_t to = from;
      while (to < hits_.size() && hits_[to].source == source) ++to;
      const size_t shown = source == all_of_ || to - from == kOfEach + 1 ? to : std::min(to, from + kOfEach);
      rows_.push_back({FoundRow::Kind::kHeading, source});
      for (size_t i = from; i < shown; ++i) rows_.push_back({FoundRow::Kind::kHit, source, i});
      if (shown < to) rows_.push_back({FoundRow::Kind::kMore, source, to - shown});
      from = to;
    }
    list_errors();
    list_drills();
    if (!files_.empty()) rows_.push_back({.kind = FoundRow::Kind::kHeading, .title = "gui.recent_files"});
    for (size_t i = 0; i < files_.size(); ++i) rows_.push_back({.kind = FoundRow::Kind::kFile, .number = i});
    const auto before_actions = std::ssize(rows_);
    if (!actions_.empty()) rows_.push_back({.kind = FoundRow::Kind::kHeading, .title = "gui.commands"});
    for (size_t i = 0; i < actions_.size(); ++i) rows_.push_back({.kind = FoundRow::Kind::kAction, .number = i});
    if (actions_first_) std::rotate(rows_.begin(), rows_.begin() + before_actions, rows_.end());
  }

  float list_height(const Ui& ui) const {
    if (words_.empty() && rows_.empty()) return 0;
    float high = rows_.empty() ? ui.em(2) : ui.em(0.4f);
    for (const FoundRow& row : rows_) high += row.height(ui);
    return high;
  }

  /// A click beside it closes it; above it stands the button that does so, too.
  static void close_by_click(const Frame& frame, const Rect& box) {
    const scene::Point mouse = frame.mouse;
    const bool beside = mouse.y > box.y && (mouse.y > box.bottom() || mouse.x < box.x || mouse.x > box.right());
    if (beside && ImGui::IsMouseClicked(0)) frame.change([](View& next) { next.searching = false; });
  }

  /// The keys that move through the list.
  void listen(const Frame& frame) {
    if (ImGui::IsWindowAppearing() || rows_.empty()) return;
    for (const KeyPress& press : frame.presses) {
      if (press.key == GLFW_KEY_DOWN) choose(1);
      if (press.key == GLFW_KEY_UP) choose(-1);
      if (press.key == GLFW_KEY_ENTER) return open(frame, chosen_);
    }
  }

  void choose(int32_t by) {
    size_t next = chosen_;
    do {
      if (by < 0 && next == 0) return;
      next = by < 0 ? next - 1 : next + 1;
      if (next >= rows_.size()) return;
    } while (!rows_[next].can_choose());
    chosen_ = next;
    follow_ = true;
  }

  void draw_list(const Frame& frame, const Rect& rect) {
    const Ui& ui = frame.ui;
    if ((words_.empty() && rows_.empty()) || rect.h <= 0) return;
    const Scroll scroll("search list", rect, 0);
    if (rows_.empty())
      ui.text(frame.word("gui.nothing_found"), {rect.x + ui.em(1.1f), rect.y, rect.w - ui.em(2), ui.em(1.9f)},
              kDimText);
    for (size_t i = 0; i < rows_.size(); ++i) draw_row(frame, i);
  }

  void draw_row(const Frame& frame, size_t number) {
    const Ui& ui = frame.ui;
    const FoundRow row = rows_[number];
    const Rect rect = cursor_row(row.height(ui));
    if (!row.can_choose()) {
      const std::string title = row.title.empty() ? source_name(frame, row.source) : frame.words(row.title);
      ui.text(title, {rect.x + ui.em(1.1f), rect.y + ui.em(0.4f), rect.w, rect.h - ui.em(0.4f)}, kHeadingText);
    } else {
      draw_choice(frame, number, rect);
      if (std::exchange(clicked_, false)) open(frame, number);
    }
    ImGui::SetCursorScreenPos(top_left(rect));
    ImGui::Dummy({rect.w, rect.h});
  }

  /// Its name, and the folder behind it.
  void draw_file(const Frame& frame, size_t number, const Rect& rect) {
    const Ui& ui = frame.ui;
    const std::filesystem::path file = files_[rows_[number].number];
    const std::string name = file.filename().string();
    touch_row(ui, number, {.id = "file/" + name, .rect = rect, .text = name});
    const float left = rect.x + ui.em(1.1f);
    const float wide = std::min(ui.width(name, kBodyText) + ui.em(0.8f), rect.w - ui.em(2));
    ui.text(name, {left, rect.y, wide, rect.h}, kBodyText);
    ui.text(file.parent_path().string(), {left + wide, rect.y, rect.w - wide - ui.em(2), rect.h}, kSmallDim);
  }

  void draw_symptom(const Frame& frame, size_t number, const course::SymptomHit& hit, const Rect& rect) {
    const Ui& ui = frame.ui;
    touch_row(ui, number, {.id = "found/" + hit.id, .rect = rect, .text = hit.title});
    Rect line = {rect.x + ui.em(1.1f), rect.y + ui.em(0.2f), rect.w - ui.em(2), ui.em(1.5f)};
    const float label = ui.width(hit.label, kSmallDim) + ui.em(0.6f);
    ui.text(hit.label, {line.x, line.y, label, line.h}, kSmallDim);
    draw_found(ui, hit.exact ? std::vector<std::string>() : words_, hit.title,
               {line.x + label, line.y, line.w - label, line.h}, kStrongText);
    for (const std::string& text : rows_[number].lines) {
      line = {line.x, line.bottom(), line.w, ui.em(1.3f)};
      ui.text(text, line, kSmallDim);
    }
  }

  void draw_choice(const Frame& frame, size_t number, const Rect& rect) {
    const Ui& ui = frame.ui;
    const FoundRow row = rows_[number];
    if (row.kind == FoundRow::Kind::kAction) return draw_action(frame, number, rect);
    if (row.kind == FoundRow::Kind::kFile) return draw_file(frame, number, rect);
    if (row.kind == FoundRow::Kind::kError) return draw_symptom(frame, number, errors_[row.number], rect);
    if (row.kind == FoundRow::Kind::kDrill) return draw_symptom(frame, number, drills_[row.number], rect);
    const bool is_hit = row.kind == FoundRow::Kind::kHit;
    const std::string more = is_hit ? "" : frame.say("gui.more_of", {std::to_string(row.number)});
    const std::string group =
        row.kind == FoundRow::Kind::kMoreErrors ? "errors" : std::to_string(static_cast<int>(row.source));
    const std::string id = is_hit ? "found/" + hits_[row.number].id : "more/" + group;
    const std::string text = is_hit ? hits_[row.number].title.in(ui.chinese()) : more;
    touch_row(ui, number, {.id = id, .rect = rect, .text = text});
    if (is_hit) draw_hit(ui, hits_[row.number], rect);
    if (!is_hit) ui.text(more, {rect.x + ui.em(1.1f), rect.y, rect.w, rect.h}, kSmallDim);
  }

  void touch_row(const Ui& ui, size_t number, const TouchSpec& spec) {
    const Touched touched = touch(ui, spec);
    clicked_ = touched.clicked;
    ui.highlight(spec.rect, number == chosen_, touched.hovered);
    if (number == chosen_ && follow_) keep_in_sight(spec.rect);
  }

  void draw_action(const Frame& frame, size_t number, const Rect& rect) {
    const Ui& ui = frame.ui;
    const NamedAction& action = actions_[rows_[number].number];
    std::string name = frame.words(action.what);
    if (action.command.is<cmd::ClientAction>()) name += "  " + frame.view.chosen;  // It is done to the chosen client.
    touch_row(ui, number, {.id = "do/" + std::to_string(rows_[number].number), .rect = rect, .text = name});
    const float key = keycap_width(ui, action.key) + ui.em(1.1f);
    draw_found(ui, words_, name, {rect.x + ui.em(1.1f), rect.y, rect.w - ui.em(1.6f) - key, rect.h}, kBodyText);
    draw_keycap(ui, action.key, {rect.right() - key, rect.y, key, rect.h});
  }

  void draw_hit(const Ui& ui, const Hit& hit, const Rect& rect) const {
    const float left = rect.x + ui.em(1.1f);
    const float room = rect.w - ui.em(2);
    const float y = rect.y + ui.em(0.2f);
    // Lessons and the like go by their numbers; an entry by its word in the other language, too.
    const bool entry = hit.source == Source::kEntry;
    const bool same = hit.title.zh == hit.title.en;
    const std::string beside = !entry ? ui.lesson_label(hit.id) : same ? "" : hit.title.in(!ui.chinese());
    const std::string& title = hit.title.in(ui.chinese());
    const float wide = ui.width(entry ? title : beside, entry ? kStrongText : kSmallDim) + ui.em(0.6f);
    const Rect first = {left, y, std::min(wide, room), ui.em(1.5f)};
    const Rect second = {left + wide, y, room - wide, ui.em(1.5f)};
    draw_found(ui, words_, title, entry ? first : second, kStrongText);
    draw_found(ui, words_, beside, entry ? second : first, kSmallDim);
    const std::string line = ui.with_lesson_numbers(hit.line);
    draw_found(ui, words_, line, {left, y + ui.em(1.45f), room, ui.em(1.3f)}, kSmallDim);
  }

  /// Scrolls as far as it needs.
  void keep_in_sight(const Rect& rect) {
    follow_ = false;
    const float top = ImGui::GetWindowPos().y;
    const float bottom = top + ImGui::GetWindowHeight();
    if (rect.y < top) ImGui::SetScrollY(ImGui::GetScrollY() + rect.y - top);
    if (rect.bottom() > bottom) ImGui::SetScrollY(ImGui::GetScrollY() + rect.bottom() - bottom);
  }

  void open(const Frame& frame, size_t number) {
    const FoundRow row = rows_[std::min(number, rows_.size() - 1)];
    if (row.kind == FoundRow::Kind::kMore) {
      all_of_ = row.source;
      return list_rows();
    }
    if (row.kind == FoundRow::Kind::kMoreErrors) {
      all_errors_ = true;
      return list_rows();
    }
    frame.change([](View& next) { next.searching = false; });
    if (row.kind == FoundRow::Kind::kAction) return frame.ask(actions_[row.number].command);
    if (row.kind == FoundRow::Kind::kFile) return frame.ask(cmd::Open{files_[row.number]});
    if (row.kind == FoundRow::Kind::kError) return frame.ask(cmd::ShowMoment{errors_[row.number].id});
    if (row.kind == FoundRow::Kind::kDrill) return frame.ask(cmd::ShowPage{Page::kDrills, drills_[row.number].id});
    open_hit(frame, hits_[row.number]);
  }

  static void open_hit(const Frame& frame, const Hit& hit) {
    const auto turn_to = [&](Page page) { frame.ask(cmd::ShowPage{page, hit.id}); };
    if (hit.source == Source::kEntry) turn_to(Page::kGlossary);
    if (hit.source == Source::kCard) turn_to(Page::kInterview);
    if (hit.source == Source::kReview) turn_to(Page::kReviews);
    if (hit.source == Source::kClaim) turn_to(Page::kNotes);
    if (hit.source == Source::kChapter) frame.ask(open_chapter(hit.id + "#" + std::to_string(hit.beat)));
    frame.open_lesson(hit.id, hit.beat);
  }

  Typed typed_;
  std::string found_for_;  ///< the language, and what was typed, for which the rest was found
  std::vector<std::string> words_;
  std::vector<Hit> hits_;
  std::vector<course::SymptomHit> errors_;
  std::vector<course::SymptomHit> drills_;
  bool all_errors_ = false;
  std::string problem_;  ///< why the known errors cannot be read
  bool actions_first_ = false;
  std::vector<NamedAction> actions_;
  std::vector<std::string> files_;  ///< that were opened lately, as long as nothing is typed
  std::vector<FoundRow> rows_;
  Source all_of_ = Source::kSources_;  ///< of this kind all are shown
  size_t chosen_ = 0;
  bool clicked_ = false;  ///< the row that is being drawn
  bool follow_ = false;  ///< the chosen row is to come into sight
};

}  // namespace

std::unique_ptr<Panel> search_panel() { return make_panel<SearchPanel>("search", Place::kOver); }

}  // namespace lockstep::gui
