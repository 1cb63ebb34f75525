// Pages have the same type scale as stops.
#include <fmt/ranges.h>
#include <imgui_internal.h>

#include <map>

#include "gui/model/commands/navigation.h"
#include "gui/shell/pages.h"
#include "headless.h"
#include "inspection.h"

namespace lockstep::layout_test {
namespace {

ImGuiWindow& page_column() {
  const auto is_column = [](const ImGuiWindow* pane) {
    return pane->Active && std::string_view(pane->Name).starts_with("page/");
  };
  ImGuiWindow** const found = std::find_if(GImGui->Windows.begin(), GImGui->Windows.end(), is_column);
  REQUIRE(found != GImGui->Windows.end());
  return **found;
}

/// From its top to its end.
void read_page(Headless& window, const Sizes& sizes, const std::string& name) {
  ImGuiWindow& column = page_column();
  size_t at_reading_size = 0;
  for (int screens = 0; static_cast<float>(screens - 1) * column.Size.y < column.ScrollMax.y; ++screens) {
    ImGui::SetScrollY(&column, static_cast<float>(screens) * column.Size.y);
    window.settle();
    for (const gui::Line& line : window.items().lines())
      at_reading_size += line.layer == column.DrawList && line.px >= sizes.reading ? 1U : 0U;
    if (const Faults faults = faults_of_text(window.items(), sizes); !faults.empty())
      FAIL_CHECK(fmt::format("{} at {} ({}): {}", name, sizes.window.w, window.app().view().chinese() ? "zh" : "en",
                             fmt::join(faults, "; ")));
  }
  CHECK(at_reading_size > 0);
  ImGui::SetScrollY(&column, 0);
  window.settle();
}

void take_mock_interview(Headless& window, const Sizes& sizes) {
  window.perform(gui::cmd::ShowPage{gui::Page::kInterview});
  window.click("interview/mock");
  read_page(window, sizes, "mock setup");
  window.press("enter");
  read_page(window, sizes, "mock question");
  window.press("ctrl+enter");
  read_page(window, sizes, "mock answer");
  ImGui::SetScrollY(&page_column(), page_column().ScrollMax.y);
  window.settle();
  window.click("mock/round");
  CHECK(window.items().on_screen("review/no-bug"));
  CHECK_THAT(faults_of_stop(window.items(), sizes), Catch::Equals(Faults()));
  window.click("mock/stop");
  read_page(window, sizes, "mock report");
  window.press("backspace");
}

void read_pages(const Sizes& sizes, i18n::Language language) {
  Headless window(sizes.window, language);
  const auto read = [&](gui::Page page, const std::string& item) {
    window.perform(gui::cmd::ShowPage{page, item});
    read_page(window, sizes, gui::page_name(page) + " " + item);
  };
  for (const gui::PageSpec& spec : gui::all_pages()) {
    if (spec.page != gui::Page::kCheckpoint && spec.page != gui::Page::kExample) read(spec.page, "");
  }
  take_mock_interview(window, sizes);
  const course::Shelf& shelf = window.app().catalog().shelf;
  for (const course::Chapter& chapter : shelf.chapters) read(gui::Page::kChapter, chapter.id);
  for (const course::Chapter& chapter : shelf.chapters) read(gui::Page::kOverview, chapter.id);
  for (const course::Drill& drill : shelf.drills) read(gui::Page::kDrills, drill.id);
  for (const course::Topic& topic : shelf.topics) {
    read(gui::Page::kInterview, topic.cards.front().id);
    window.click("card/open");
    read_page(window, sizes, topic.cards.front().id + " answer");
  }
}

TEST_CASE("pages follow the type scale on a phone in English and on a laptop in Chinese") {
  read_pages(kPhone, i18n::Language::kEn);
  read_pages(kLaptop, i18n::Language::kZh);
}

TEST_CASE("pages follow the type scale at every size", "[slow]") {
  for (const Sizes& sizes : {kPhone, kSmallLaptop, kLaptop, kFullHd, kUltraHd}) {
    for (const i18n::Language language : {i18n::Language::kEn, i18n::Language::kZh}) read_pages(sizes, language);
  }
}

}  // namespace
}  // namespace lockstep::layout_test
