// Interview questions: today's, all of them by topic, a mock interview, and the days until the real one.
#include <algorithm>
#include <cmath>
#include <utility>

#include "course/lesson/prose.h"
#include "course/study/cards_text.h"
#include "gui/interview/card_view.h"
#include "gui/interview/mock_view.h"
#include "gui/interview/plan_settings.h"
#include "gui/interview/plan_view.h"
#include "gui/interview/practice_view.h"
#include "gui/model/commands/study.h"
#include "gui/model/panel.h"
#include "gui/model/saved_json.h"
#include "gui/study/page/card.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/controls.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/page_keys.h"
#include "i18n/messages.h"

namespace lockstep::gui {
namespace {

enum class Section : uint8_t { kToday, kAll, kMock };
enum class CardFilter : uint8_t { kAll, kFrequent, kWeak };
constexpr size_t kSections = static_cast<size_t>(Section::kMock) + 1;

class InterviewPage final : public TabContent {
 public:
  std::optional<float> width_em() const override { return mock_.rounds() ? mock_.rounds()->width_em() : std::nullopt; }

  i18n::Key heading_key() const override {
    const bool shows_mock = !practice_.running() && (mock_.running() || section_ == Section::kMock);
    return shows_mock ? i18n::Key("gui.section_mock") : i18n::Key();
  }

  bool shows_stop(const Models&) const override { return mock_.rounds() != nullptr && mock_.rounds()->shows_review(); }

  nlohmann::json save() const override {
    return {{"section", section_}, {"practice", practice_.save()}, {"mock", mock_.save()}};
  }

  void restore(const Frame& frame, const nlohmann::json& saved) override {
    section_ = static_cast<Section>(resume::index_at(saved, "section", kSections).value_or(0));
    resume::read_part(saved, "practice", [&](const nlohmann::json& part) { practice_.restore(part); });
    resume::read_part(saved, "mock", [&](const nlohmann::json& part) { mock_.restore(frame, part); });
  }

  void update(double seconds) override {
    if (!practice_.running()) mock_.pass(std::llround(seconds * static_cast<double>(kSecond)));
  }

  void draw(const Frame& frame) override {
    if (mock_.rounds() == nullptr) scroll_with_keys(frame.ui, frame.presses);
    if (!shows_stop(*frame.models)) gap(frame.ui, 1);
    frame.change([](View& next) { next.practise = false; });
    if (frame.view.practise || frame.view.sought.fresh) mock_.close_report();
    if (frame.view.practise && !mock_.running()) begin_today(frame);
    if (frame.view.sought.fresh && !mock_.running()) show_item(frame.view.sought.id);
    // The key that has led here must not reveal a card or start an interview.
    const bool has_arrived = frame.view.practise || frame.view.sought.fresh;
    if (has_arrived && !frame.presses.empty()) return frame.redraw_in(0);
    practice_.expire(frame.learner.today());
    if (practice_.is_from_before(frame.learner.today()) && !mock_.running()) section_ = Section::kToday;
    if (practice_.running()) return practice_.draw(frame);
    if (const float back = std::exchange(scroll_, 0.0f); back > 0) ImGui::SetScrollY(back);
    if (mock_.running()) return mock_.draw(frame, practice_);
    draw_sections(frame);
    gap(frame.ui, section_ == Section::kAll ? 0.2f : 0.7F);  // There a heading follows.
    switch (section_) {
      case Section::kToday: return draw_today(frame);
      case Section::kAll: return draw_all(frame);
      case Section::kMock: return mock_.draw_setup(frame);
    }
  }

 private:
  void draw_sections(const Frame& frame) {
    ButtonRow row(frame.ui, frame.presses);
    const auto add = [&](const char* id, i18n::Key name, Section section) {
      if (row.add({.id = id, .text = frame.words(name), .on = section_ == section, .frame = false})) section_ = section;
    };
    add("interview/today", "gui.section_today", Section::kToday);
    add("interview/all", "gui.section_all", Section::kAll);
    add("interview/mock", "gui.section_mock", Section::kMock);
  }

  void begin_today(const Frame& frame) { practice_.begin(frame.learner.cards_today().cards); }

  void show_item(const std::string& id) {
    if (id.ends_with(kAnswerFragment)) return practice_.read(id.substr(0, id.size() - kAnswerFragment.size()));
    if (id != kMockInterviewItem && id != kPlanItem) return practice_.begin({id});
    practice_.begin({});
    section_ = id == kPlanItem ? Section::kToday : Section::kMock;
  }

  // ---- Today -----------------------------------------------------------------------------------

  void draw_today(const Frame& frame) {
    if (frame.learner.has_study_plan()) return draw_study_days(frame);
    draw_due_cards(frame);
    gap(frame.ui, 1.2F);
    draw_interview_date(frame);
    draw_revision_sheet(frame);
  }

  void draw_due_cards(const Frame& frame) {
    const Ui& ui = frame.ui;
    const course::DayCards cards = frame.learner.cards_today();
    if (cards.cards.empty()) return draw_nothing_today(frame);
    paragraph(ui, frame.say("gui.cards_today", {std::to_string(cards.cards.size())}), kTitleText);
    if (cards.fresh > 0 && cards.fresh < static_cast<int32_t>(cards.cards.size()))
      paragraph(ui, frame.say("gui.cards_fresh", {std::to_string(cards.fresh)}), kDimText);
    gap(ui, 0.9f);
    ButtonRow row(frame.ui, frame.presses, ButtonRow::Size::kLarge);
    if (row.add({.id = "interview/start", .text = frame.words("gui.start_cards"), .primary = true}, "enter"))
      practice_.begin(cards.cards);
  }

  void draw_study_days(const Frame& frame) {
    const std::optional<course::PlanEntry> chosen = draw_study_plan(frame, mistakes_);
    if (!chosen) return;
    if (chosen->kind == course::PlanEntry::Kind::kMockInterview) {
      section_ = Section::kMock;
      return ImGui::SetScrollY(0);
    }
    const auto& today = frame.learner.study_plan().days.front().entries;
    if (!chosen->done && std::count(today.begin(), today.end(), *chosen) > 0) return begin_today(frame);
    practice_.begin(course::mixed(chosen->cards, frame.shelf.topics));
  }

  void draw_nothing_today(const Frame& frame) {
    const bool any = !frame.learner.progress().cards.empty();
    paragraph(frame.ui, frame.word(any ? "gui.cards_done" : "gui.cards_none"), any ? kTitleText : kBodyText);
    const std::vector<std::string> more =
        course::more_cards(frame.learner.today(), frame.learner.progress(), frame.shelf.topics);
    if (more.empty()) return;
    gap(frame.ui, 0.9f);
    ButtonRow row(frame.ui, frame.presses, ButtonRow::Size::kLarge);
    if (row.add({.id = "interview/more", .text = frame.words("gui.cards_more"), .primary = !any}, "enter"))
      practice_.begin(course::mixed(more, frame.shelf.topics));
  }

  // ---- All -------------------------------------------------------------------------------------

  void draw_all(const Frame& frame) {
    const Ui& ui = frame.ui;
    const auto& tried = frame.learner.progress().cards;
    const auto is_listed = [&](const course::Card& card) {
      if (filter_ == CardFilter::kWeak) return course::is_weak_card(frame.learner.progress(), card.id);
      return filter_ == CardFilter::kAll || card.is_frequent_or_essential();
    };
    draw_filters(frame);
    for (const course::Topic& topic : frame.shelf.topics) {
      if (std::none_of(topic.cards.begin(), topic.cards.end(), is_listed)) continue;
      const auto known = std::count_if(topic.cards.begin(), topic.cards.end(),
                                       [&](const course::Card& card) { return tried.count(card.id) > 0; });
      heading(ui, topic.title.in(ui.chinese()) + "  ·  " +
                      frame.say("gui.cards_tried", {std::to_string(known), std::to_string(topic.cards.size())}));
      const page::Card surface(ui, page::Card::Content::kRows);
      for (const course::Card& card : topic.cards) {
        if (!is_listed(card)) continue;
        const std::string ask = course::plain_text(card.ask.in(ui.chinese()));
        std::string note = due_text(frame, card.id);
        if (card.is_frequent()) note += (note.empty() ? "" : "  ·  ") + frame.words("cards.frequent");
        if (row(ui, {.id = "question/" + card.id,
                     .text = ask,
                     .note = note,
                     .tooltip = ask,
                     .style = card.is_frequent() ? kStrongText : kBodyText}))
          begin_one(card.id);
      }
    }
    draw_taking(frame);
  }

  void draw_filters(const Frame& frame) {
    gap(frame.ui, 0.6f);
    const size_t weak = course::weak_cards(frame.learner.progress(), frame.shelf.topics).size();
    if (weak == 0 && filter_ == CardFilter::kWeak) filter_ = CardFilter::kAll;
    ButtonRow row(frame.ui, frame.presses);
    row.say(frame.words("cards.filter"), kDimText);
    const auto add = [&](const char* id, const std::string& text, CardFilter filter, bool enabled) {
      if (row.add({.id = id, .text = text, .enabled = enabled, .on = filter_ == filter})) filter_ = filter;
    };
    add("cards/all", frame.words("cards.filter.all"), CardFilter::kAll, true);
    add("cards/frequent", frame.words("cards.filter.frequent"), CardFilter::kFrequent, true);
    add("cards/weak", i18n::tr(frame.ui.language, "cards.filter.weak", weak), CardFilter::kWeak, weak > 0);
  }

  /// Afterwards the list is where it was.
  void begin_one(const std::string& card) {
    scroll_ = ImGui::GetScrollY();
    practice_.begin({card});
  }

  /// When the card comes again.
  static std::string due_text(const Frame& frame, const std::string& card) {
    const auto found = frame.learner.progress().cards.find(card);
    if (found == frame.learner.progress().cards.end()) return "";
    const course::Day days = course::due_day(found->second) - frame.learner.today();
    if (days <= 0) return frame.words("gui.due_today");
    if (is_after_interview(frame, course::due_day(found->second))) return frame.words("cards.after_interview");
    return days == 1 ? frame.words("gui.due_tomorrow") : frame.say("gui.in_days", {std::to_string(days)});
  }

  static void draw_taking(const Frame& frame) {
    heading(frame.ui, frame.word("gui.take_cards"));
    gap(frame.ui, 0.3f);
    ButtonRow row(frame.ui, frame.presses);
    const auto take = [&](const char* id, const char* name, course::CardsFormat format) {
      if (row.add({.id = id, .text = name})) frame.ask(cmd::ExportCards{format});
    };
    take("interview/markdown", "Markdown", course::CardsFormat::kMarkdown);
    take("interview/anki", "Anki", course::CardsFormat::kAnki);
  }

  Section section_ = Section::kToday;
  CardFilter filter_ = CardFilter::kAll;
  PracticeView practice_;
  MockView mock_;
  MistakesView mistakes_;
  float scroll_ = 0;  // to go back to
};

}  // namespace

std::unique_ptr<TabContent> interview_page() { return std::make_unique<InterviewPage>(); }

}  // namespace lockstep::gui
