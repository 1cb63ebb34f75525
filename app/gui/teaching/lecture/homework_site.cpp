#include "gui/teaching/lecture/homework_site.h"

#include <nlohmann/json.hpp>

#include "course/assessment/homework_link.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"

namespace lockstep::gui {
namespace {

constexpr const char* kHomeworkSitePart = "homework_site";

}  // namespace

std::string saved_homework_site(const View& view) {
  const auto saved = view.saved.find(kHomeworkSitePart);
  if (saved == view.saved.end() || !saved->is_string()) return {};
  const auto site = saved->get<std::string>();
  return assessment::site_problem(site) ? "" : site;
}

void HomeworkSiteView::draw(const Frame& frame, Walk& walk) {
  const Ui& ui = frame.ui;
  if (ImGui::IsWindowAppearing()) typed_.reset();
  const std::string site = saved_homework_site(frame.view);
  gap(ui, 0.6F);
  paragraph(ui, site.empty() ? frame.words("teach.site_about") : frame.say("teach.site", {site}), kDimText);
  gap(ui, 0.4F);
  if (!typed_) {
    ButtonRow buttons(ui, frame.presses);
    if (!walk.step(ui, buttons.add({.id = "teach/site/edit", .text = frame.words("teach.site_edit")}))) return;
    typed_ = Typed{site, site.size()};
    problem_.clear();
    return walk.leave();  // Enter now saves the address.
  }
  form_field(ui, {.id = "teach/site", .hint = "https://example.org/lockstep.html", .active = !frame.is_page_covered()},
             *typed_);
  gap(ui, 0.4F);
  if (!problem_.empty()) paragraph(ui, problem_, {.ink = {scene::Role::kDanger}});
  ButtonRow buttons(ui, frame.presses);
  if (buttons.add({.id = "teach/site/save", .text = frame.words("teach.site_save")}, "enter"))
    save(frame, typed_->text);
  if (buttons.add({.id = "teach/site/cancel", .text = frame.words("vote.cancel")})) typed_.reset();
}

void HomeworkSiteView::save(const Frame& frame, const std::string& site) {
  if (const auto problem = assessment::site_problem(site); problem && !site.empty()) {
    problem_ = problem->message;
    return;
  }
  frame.change([site](View& view) { view.saved[kHomeworkSitePart] = site; });
  typed_.reset();
}

}  // namespace lockstep::gui
