#include "gui/shell/resume/screen.h"

#include <filesystem>

#include "base/paths.h"
#include "course/assessment/checkpoint_lesson.h"
#include "course/catalog/ids.h"
#include "gui/details/tabs/tabs.h"
#include "gui/interview/review/review_stage.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/review_commands.h"
#include "gui/model/commands/sandbox_commands.h"
#include "gui/model/home.h"
#include "gui/model/lesson_position.h"
#include "gui/model/saved_json.h"
#include "gui/player/homework.h"
#include "gui/player/run_place.h"
#include "gui/sandbox/scenario_files.h"
#include "gui/shell/pages.h"
#include "platform/data_folder.h"

namespace lockstep::gui::resume {
namespace {

/// Empty for what is not opened again, such as a trace, which can take long to read.
std::string document_address(const Document& document) {
  if (document.lesson() == nullptr && document.attempt() == nullptr) return {};
  if (document.file().starts_with(course::kCheckpointScheme)) return document.file();
  static const std::string course_folder = platform::data_folder() + "/lessons/";
  std::error_code error;
  const std::string file = base::normal_path_text(std::filesystem::absolute(document.file(), error));
  const bool built_in = file.starts_with(course_folder) && file.contains("/" + document.id() + "-");
  return built_in ? document.id() : file;  // The program may move, and the course's files may be renamed.
}

Page page_at(const nlohmann::json& object, const char* name) { return page_named(object.value(name, "")); }

nlohmann::json save_view(const View& view, Page page) {
  const auto item = view.page_items.find(page);
  return {{"page", page_name(page)},
          {"item", item == view.page_items.end() ? "" : item->second},
          {"sought", view.sought.id},
          {"below", page_name(view.below)},
          {"tab", view.tab},
          {"client", view.chosen},
          {"java", view.java},
          {"chapter", view.reading.chapter},
          {"behind_chapter", view.reading.document},
          {"followed_link", view.reading.followed_link}};
}

void restore_view(Workspace& workspace, const nlohmann::json& saved, bool has_document) {
  View& view = workspace.view;
  const Page page = page_at(saved, "page");
  view.page = page == Page::kNone && !has_document ? kHomePage : page;
  view.welcome = false;
  view.below = page_at(saved, "below");
  view.page_items[page] = saved.value("item", "");
  view.sought = {.id = saved.value("sought", "")};
  view.java = saved.value("java", false);
  view.reading.chapter = saved.value("chapter", "");
  view.reading.document = has_document ? saved.value("behind_chapter", "") : workspace.document->id();
  view.reading.followed_link = has_document && saved.value("followed_link", false);
  if (!has_document) return;
  for (const TabSpec& spec : all_tabs()) {
    if (spec.tab == saved.value("tab", Tab::kLesson)) view.tab = spec.tab;
  }
  const std::string client = saved.value("client", "");
  if (workspace.document->number_of(client) >= 0) workspace.run(cmd::SelectClient{client});
}

/// Whether the document of the saved screen is open again. It is not if its file has gone, for example.
bool is_reopened(const Workspace& workspace, const nlohmann::json& screen) {
  if (screen.contains("sandbox")) return workspace.models.get<SandboxStatus>().shown;
  if (screen.contains("homework")) return does_homework(workspace.models);
  if (screen.contains("moment")) return screen.at("moment") == workspace.view.shown.id;
  return screen.contains("document") && screen.at("document") == document_address(*workspace.document);
}

}  // namespace

std::string subject_of(const Workspace& workspace) {
  const Page page = workspace.view.page;
  const auto& homework = workspace.models.get<Homework>();
  if (homework.assignment && (page == Page::kHomework || (page == Page::kNone && homework.on_stage)))
    return "homework " + homework.assignment->id;
  const bool covered = page != Page::kNone && !(page == Page::kReviews && is_review(*workspace.document));
  return covered ? "" : document_address(*workspace.document);
}

nlohmann::json save_screen(const Workspace& workspace) {
  const View& view = workspace.view;
  const Document& document = *workspace.document;
  nlohmann::json screen = {{"subject", subject_of(workspace)}};
  const std::string address = document_address(document);
  if (!address.empty()) {
    if (!does_homework(workspace.models)) screen["document"] = address;
    const auto& before_live = workspace.models.get<BeforeLive>();
    const bool was_further =
        before_live.place && document.session() != nullptr && before_live.step_number >= step_counter(document).number;
    screen["place"] = was_further ? *before_live.place : save_run_place(workspace);
  } else if (!view.shown.id.empty() && workspace.catalog.has_moment(view.shown.id)) {
    screen["moment"] = view.shown.id;
  }
  // A graded trace is not opened again, so its report takes its place.
  const bool returns = view.page == Page::kNone && address.empty() && !screen.contains("moment");
  screen["view"] = save_view(view, returns ? view.shown.page : view.page);
  if (!view.shown.id.empty()) {
    screen["shown"] = {
        {"id", view.shown.id}, {"page", page_name(view.shown.page)}, {"text", text_to_json(view.shown.text)}};
  }
  if (is_review(document)) screen["review_origin"] = page_name(workspace.models.get<ReviewState>().origin);
  return screen;
}

bool needs_whole_course(const nlohmann::json& screen) { return screen.contains("moment"); }

void reopen_document(Workspace& workspace, const nlohmann::json& screen) {
  read_part(screen, "moment", [&](const nlohmann::json& id) { workspace.run(cmd::ShowMoment{id.get<std::string>()}); });
  read_part(screen, "document", [&](const nlohmann::json& saved) {
    const auto address = saved.get<std::string>();
    if (address.empty() || address == "-" || address == document_address(*workspace.document)) return;
    const std::string built_in = course::built_in_file(address);
    const std::string& file = built_in.empty() ? address : built_in;
    if (file.starts_with(course::kCheckpointScheme) || path_exists(file)) workspace.try_open(file);
  });
}

void restore_place(Workspace& workspace, const nlohmann::json& screen) {
  const bool has_document = screen.is_object() && is_reopened(workspace, screen);
  if (has_document) {
    read_part(screen, "place", [&](const nlohmann::json& place) { restore_run_place(workspace, place); });
    read_part(screen, "shown", [&](const nlohmann::json& shown) {
      workspace.view.shown = {shown.value("id", ""), page_at(shown, "page"), text_at(shown, "text")};
    });
    read_part(screen, "review_origin", [&](const nlohmann::json& name) {
      workspace.models.get<ReviewState>().origin = page_named(name.get<std::string>());
    });
  }
  read_part(screen, "view", [&](const nlohmann::json& view) { restore_view(workspace, view, has_document); });
}

}  // namespace lockstep::gui::resume
