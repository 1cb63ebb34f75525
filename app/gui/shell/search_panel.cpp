// The search over everything: one field, and below it the best matches, the other matches by kind, commands and
// weak matches.
// As the command palette it lists the commands first (all, if nothing is typed), then what matches by id or title.
#include <GLFW/glfw3.h>
#include <imgui_internal.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "course/lesson/letters.h"
#include "course/search/ranking.h"
#include "gui/interview/practice_view.h"
#include "gui/model/commands/checkpoint_commands.h"
#include "gui/model/commands/faults.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/panel.h"
#include "gui/model/problem_text.h"
#include "gui/model/templates.h"
#include "gui/player/route/route_comparison.h"
#include "gui/shell/action_list.h"
#include "gui/study/chapters/chapter_navigation.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/keycap.h"
#include "gui/widgets/pane.h"
#include "gui/widgets/text_field.h"
#include "i18n/messages.h"
#include "scenario/reading.h"
#include "scene/text_measure.h"

namespace lockstep::gui {
namespace {

using course::Hit;
using course::Source;
using scene::Rect;

constexpr ptrdiff_t kBestMatches = 5;
/// So many of a kind are shown until one asks for all.
constexpr size_t kOfEach = 4;
/// Errors take more room, since each shows its whole cause.
constexpr size_t kOfErrors = 2;

/// One row of the list: a kind's name, something that was found, or how many more there are.
struct FoundRow {
  std::string id = {};     ///< empty for a heading
  std::string label = {};  ///< before the title
  std::string title = {};
  Style style = kStrongText;
  std::string note = {};  ///< after the title
  std::string key = {};
  std::string tag = {};      ///< at the right edge
  std::string excerpt = {};  ///< one line below the title
  std::string cause = {};    ///< of an error: as many lines as it needs
  bool marks_words = true;   ///< those that were typed
  std::function<void(const Frame&)> open = {};  ///< empty if it shows the rest of its group

  /// Leaves room for the margins and the scroll bar.
  std::vector<std::string> cause_lines(const Ui& ui, float panel_width) const {
    return cause.empty() ? std::vector<std::string>() : wrap_lines(ui, cause, kSmallDim, panel_width - ui.em(3.5f));
  }
  float height(const Ui& ui, float panel_width) const {
    const size_t lines = excerpt.empty() ? cause_lines(ui, panel_width).size() : 1;
    return ui.em(can_choose() ? 1.9f : 2.1f) + ui.em(1.3f) * static_cast<float>(lines);
  }
  bool can_choose() const { return !id.empty(); }
};
using FoundRows = std::vector<FoundRow>;

auto asking(AnyCommand command) {
  return [command = std::move(command)](const Frame& frame) { frame.ask(command); };
}

bool matches_by_name(const Ui& ui, const Hit& hit, const std::vector<std::string>& words) {
  if (hit.source == Source::kError) return hit.is_complete && words.size() > 2;
  const std::string name = hit.id + " " + ui.lesson_label(hit.id) + " " + hit.title.en + " " + hit.title.zh;
  return std::all_of(words.begin(), words.end(),
                     [&](const std::string& word) { return !course::places_of({word}, name).empty(); });
}

/// One line of text with the words that were typed set apart. Returns false if it is truncated.
bool draw_found(const Ui& ui, const std::vector<std::string>& words, const std::string& whole, Rect box, Style style) {
  Style found = style;
  found.ink = {.role = scene::Role::kAccent};
  const std::string text = scene::fitted(ui.fonts, whole, ui.font(style), box.w);
  size_t from = 0;
  const auto draw = [&](size_t to, Style in) {
    const std::string_view part = std::string_view(text).substr(from, to - from);
    const float wide = ui.width(part, in);
    ui.text(part, {box.x, box.y, wide + 1, box.h}, in);
    box.x += wide;
    from = to;
  };
  for (const auto& [begin, end] : course::places_of(words, text)) {
    draw(begin, style);
    draw(end, found);
  }
  draw(text.size(), style);
  return text == whole;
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
    const float top = rect.y + ui.em(3.2f);
    const float high = std::min(rect.bottom() - ui.em(1) - top, head + list_height(ui, wide - 2) + foot);
    const Rect box = {std::round(rect.x + (rect.w - wide) / 2), top, wide, high};
    const Pane pane(ui, {.id = "search", .rect = box, .role = scene::Role::kCard, .over = true});
    const Rect field = {box.x + ui.em(0.7f), box.y + ui.em(0.7f), box.w - ui.em(1.4f), ui.em(2.2f)};
    const i18n::Key hint = frame.view.commanding ? "gui.command_hint" : "gui.search_hint";
    if (text_field(frame.ui, {.id = "search/field", .hint = frame.words(hint)}, field, typed_)) find(frame);
    listen(frame);
    draw_list(frame, {box.x + 1, box.y + head, box.w - 2, box.h - head - foot});
    if (was_clicked_beside(frame, box)) frame.change([](View& next) { next.searching = false; });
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
    marked_.clear();
    if (!commanding || !words_.empty()) {
      problem_ = frame.index.prepare().empty() ? "" : problem_text(frame.index.prepare().front());
      for (const search::Term& term :
           frame.index.ranking().terms_in(typed_.text.substr(0, search::kQueryBytesMax), false))
        marked_.push_back(course::lowered(typed_.text.substr(term.from, term.to - term.from)));
    }
    expanded_.clear();
    list_rows(frame);
    chosen_ = 1;  // below the first heading. If nothing matches, that is the heading of the weak matches.
    follow_ = true;
  }

  void list_rows(const Frame& frame) {
    rows_.clear();
    if (words_.empty() && !frame.view.commanding) return list_files(frame);
    std::vector<Hit> hits = frame.index.ranked(typed_.text, frame.ui.chinese());
    if (frame.view.commanding)
      std::erase_if(hits, [&](const Hit& hit) { return !matches_by_name(frame.ui, hit, words_); });
    FoundRows weak;
    if (!frame.view.commanding) {
      for (const Hit& hit : hits) {
        if (hit.is_weak) weak.push_back(hit_row(frame, hit, !frame.view.narrow));
      }
      hits.resize(hits.size() - weak.size());
    }
    list_hits(frame, std::move(hits));
    list_actions(frame);
    const i18n::Key weak_title = rows_.empty() ? i18n::Key("search.weak") : i18n::Key("search.other");
    if (rows_.empty()) {
      const i18n::Key notice = weak.empty() ? i18n::Key("gui.nothing_found") : i18n::Key("search.no_match");
      rows_ = {{.title = frame.words(notice), .style = kDimText, .marks_words = false}};
    }
    shorten(frame, weak, kOfEach, "more/weak");
    insert_group(rows_.end(), frame.words(weak_title), weak);
  }

  void insert_group(FoundRows::iterator at, const std::string& title, FoundRows group) {
    if (!group.empty()) group.insert(group.begin(), {.title = title, .style = kHeadingText, .marks_words = false});
    rows_.insert(at, group.begin(), group.end());
  }

  /// Replaces all but the first `shown` rows with the row `id`, until the user has chosen that one.
  void shorten(const Frame& frame, FoundRows& group, size_t shown, const std::string& id) const {
    if (group.size() <= shown + 1 || expanded_.contains(id)) return;
    const std::string more = frame.say("gui.more_of", {std::to_string(group.size() - shown)});
    group.resize(shown);
    group.push_back({.id = id, .title = more, .style = kSmallDim, .marks_words = false});
  }

  void list_hits(const Frame& frame, std::vector<Hit> hits) {
    for (auto hit = hits.begin(); hit != hits.end();) {
      const Source source = hit->source;
      const bool is_best = hit == hits.begin();
      const auto end =
          is_best ? hit + std::min(kBestMatches, hits.end() - hit)
                  : std::stable_partition(hit, hits.end(), [&](const Hit& one) { return one.source == source; });
      FoundRows group;
      for (; hit != end; ++hit) group.push_back(hit_row(frame, *hit, is_best && !frame.view.narrow));
      if (!is_best && source == Source::kError) shorten(frame, group, kOfErrors, "more/errors");
      if (!is_best && source != Source::kError)
        shorten(frame, group, kOfEach, "more/" + std::to_string(static_cast<int>(source)));
      insert_group(rows_.end(),
                   is_best ? frame.words("search.best") : course::source_title(source).in(frame.ui.chinese()), group);
    }
  }

  /// Lessons and the like go by their numbers; an entry by its word in the other language, too.
  static FoundRow hit_row(const Frame& frame, const Hit& hit, bool names_source) {
    const Ui& ui = frame.ui;
    const bool entry = hit.source == Source::kEntry;
    const bool is_numbered =
        !entry && hit.source != Source::kCard && hit.source != Source::kChapter && hit.source < Source::kError;
    FoundRow row = {.id = "found/" + hit.id,
                    .label = is_numbered ? ui.lesson_label(hit.id) : "",
                    .title = hit.title.in(ui.chinese()),
                    .style = hit.is_weak ? Style() : kStrongText,
                    .note = entry && hit.title.zh != hit.title.en ? hit.title.in(!ui.chinese()) : "",
                    .tag = names_source ? course::source_title(hit.source).in(ui.chinese()) : "",
                    .open = [hit](const Frame& now) { open_hit(now, hit); }};
    (hit.source == Source::kError && !hit.is_weak ? row.cause : row.excerpt) = hit.line;
    return row;
  }

  /// Those that were opened lately: each one's name, and the folder behind it.
  void list_files(const Frame& frame) {
    FoundRows group;
    for (const std::string& file : frame.view.recent) {
      const std::string name = std::filesystem::path(file).filename().string();
      const std::string folder = std::filesystem::path(file).parent_path().string();
      group.push_back(
          {.id = "file/" + name, .title = name, .style = {}, .note = folder, .open = asking(cmd::Open{file})});
    }
    insert_group(rows_.end(), frame.words("gui.recent_files"), group);
  }

  void list_actions(const Frame& frame) {
    FoundRows group;
    ptrdiff_t by_phrase = 0;  // These come first.
    for (const NamedAction& action : named_actions(frame.keys)) {
      const ActionMatch match = match_of(action, words_);
      if (match == ActionMatch::kNone) continue;
      group.insert(match == ActionMatch::kPhrase ? group.begin() + by_phrase++ : group.end(), action_row(frame, action));
    }
    for (size_t i = 0; i < group.size(); ++i) group[i].id = "do/" + std::to_string(i);
    // Nearly any phrase matches some lesson, which would push the command that it names out of view.
    const bool is_first = frame.view.commanding || by_phrase > 0 || words_.size() > 2;
    insert_group(is_first ? rows_.begin() : rows_.end(), frame.words("gui.commands"), group);
  }

  static FoundRow action_row(const Frame& frame, const NamedAction& action) {
    FoundRow row = {.title = frame.words(action.what), .style = {}, .key = action.key, .open = asking(action.command)};
    if (action.command.is<cmd::ClientAction>()) row.title += "  " + frame.view.chosen;  // It is done to the chosen client.
    const bool is_open_page = action.command == cmd::ShowPage{frame.view.page};  // Its command would close it.
    if (is_open_page) row.open = [](const Frame& /*frame*/) {};
    return row;
  }

  float list_height(const Ui& ui, float width) const {
    float high = rows_.empty() ? 0 : ui.em(0.4f);
    for (const FoundRow& row : rows_) high += row.height(ui, width);
    return high;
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
    if (rows_.empty() || rect.h <= 0) return;
    const Scroll scroll("search list", rect, 0);
    for (size_t i = 0; i < rows_.size(); ++i) draw_row(frame, i);
  }

  void draw_row(const Frame& frame, size_t number) {
    const Ui& ui = frame.ui;
    const FoundRow& row = rows_[number];
    const Rect rect = take_row(row.height(ui, ImGui::GetWindowWidth()));
    const TouchSpec spec = {.id = row.id, .rect = rect, .text = row.title, .explained = true};
    const Touched touched = row.can_choose() ? touch(ui, spec) : Touched();
    ui.highlight(rect, number == chosen_ && row.can_choose(), touched.hovered);
    if (number == chosen_ && std::exchange(follow_, false)) ImGui::ScrollToItem(ImGuiScrollFlags_KeepVisibleEdgeY);
    const float top = rect.y + ui.em(row.can_choose() ? 0.2f : 0.5f);
    const std::string truncated = draw_texts(ui, row, {rect.x + ui.em(1.1f), top, rect.w - ui.em(2), ui.em(1.5f)});
    if (touched.hovered) tooltip(ui, truncated);
    if (touched.clicked) open(frame, number);
  }

  /// Returns the texts that are truncated, one per line.
  std::string draw_texts(const Ui& ui, const FoundRow& row, Rect line) const {
    const std::vector<std::string> words = row.marks_words ? marked_ : std::vector<std::string>();
    std::string truncated;
    const auto draw = [&](const std::string& text, Rect box, Style style) {
      if (!draw_found(ui, words, text, box, style)) truncated += text + "\n";
    };
    const Rect below = {line.x, line.bottom(), line.w, ui.em(1.3f)};
    draw_keycap(ui, row.key, line, scene::Align::kRight);
    line.w -= keycap_width(ui, row.key);
    if (!row.tag.empty()) {
      const float wide = ui.width(row.tag, kSmallDim) + 1;
      ui.text(row.tag, {line.x + line.w - wide, line.y, wide, line.h}, kSmallDim);
      line.w -= wide + ui.em(0.6f);
    }
    for (const auto& [text, style] : {std::pair(row.label, kSmallDim), {row.title, row.style}, {row.note, kSmallDim}}) {
      draw(text, line, style);
      const float taken = text.empty() ? 0 : ui.width(text, style) + ui.em(0.6f);
      line = {line.x + taken, line.y, line.w - taken, line.h};
    }
    draw(ui.with_lesson_numbers(row.excerpt), below, kSmallDim);
    draw_text_lines(ui, row.cause_lines(ui, ImGui::GetWindowWidth()), below, kSmallDim);
    return truncated;
  }

  void open(const Frame& frame, size_t number) {
    const FoundRow row = rows_[std::min(number, rows_.size() - 1)];
    if (!row.can_choose()) return;
    if (!row.open) {
      expanded_.insert(row.id);
      return list_rows(frame);
    }
    frame.change([](View& next) { next.searching = false; });
    row.open(frame);
  }

  static void open_hit(const Frame& frame, const Hit& hit) {
    const auto turn_to = [&](Page page) { frame.ask(cmd::ShowPage{page, hit.id}); };
    if (hit.source == Source::kEntry) turn_to(Page::kGlossary);
    if (hit.source == Source::kCard) frame.ask(cmd::ShowPage{Page::kInterview, hit.id + std::string(kAnswerFragment)});
    if (hit.source == Source::kReview) turn_to(Page::kReviews);
    if (hit.source == Source::kClaim) turn_to(Page::kNotes);
    if (hit.source == Source::kChapter) frame.ask(open_chapter(hit.id + "#" + std::to_string(hit.beat)));
    if (hit.source == Source::kDrill) turn_to(Page::kDrills);
    if (hit.source == Source::kError) frame.ask(cmd::ShowMoment{hit.id});
    if (hit.source == Source::kCheckpoint) frame.ask(cmd::OpenCheckpoint{hit.id.substr(hit.id.find('/') + 1)});
    if (hit.source == Source::kAnswer) {
      frame.open_lesson(hit.id.substr(hit.id.find('/') + 1), 0);
      frame.ask(cmd::ShowComparison{});
      frame.ask(cmd::ShowComparedSide{kAnswerSide});
    }
    if (!hit.file.empty()) {
      const auto text = scenario::read_file(hit.file);
      const auto source = scenario::parse_json(text ? text.value() : "", hit.file);
      source ? frame.ask(cmd::OpenTemplate{source.value()})
             : frame.ask(cmd::Open{hit.file});  // Open reports the error.
    }
    frame.open_lesson(hit.id, hit.beat);
  }

  Typed typed_;
  std::string found_for_;  ///< the language, and what was typed, for which the rest was found
  std::vector<std::string> words_;
  std::vector<std::string> marked_;  ///< the query without its stop words
  std::string problem_;              ///< what the index could not read
  FoundRows rows_;
  std::set<std::string> expanded_;  ///< ids of the "more" rows that were chosen
  size_t chosen_ = 0;
  bool follow_ = false;  ///< the chosen row is to come into sight
};

}  // namespace

std::unique_ptr<Panel> search_panel() { return make_panel<SearchPanel>("search", Place::kOver); }

}  // namespace lockstep::gui
