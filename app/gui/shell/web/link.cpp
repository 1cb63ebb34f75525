#include "gui/shell/web/link.h"

#include <emscripten/val.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <utility>
#include <vector>

#include "course/assessment/homework_link.h"
#include "course/catalog/example.h"
#include "course/catalog/ids.h"
#include "course/catalog/lesson_reference.h"
#include "course/catalog/opening.h"
#include "course/lesson/file_kind.h"
#include "course/lesson/reading.h"
#include "course/lesson/scenario_claims.h"
#include "course/lesson/step_links.h"
#include "gui/interview/plan_view.h"
#include "gui/model/commands/checkpoint_commands.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/navigation.h"
#include "gui/model/commands/pair_commands.h"
#include "gui/model/commands/presenter.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/home.h"
#include "gui/model/lesson_position.h"
#include "gui/model/problem_text.h"
#include "gui/player/homework.h"
#include "gui/sandbox/file_dialog.h"
#include "gui/sandbox/sandbox.h"
#include "gui/shell/pages.h"
#include "migration/cards.h"
#include "scenario/reading.h"

namespace lockstep::gui {
namespace {

using LinkFields = std::map<std::string, std::string>;

/// Without the unknown ones, which mail programs and trackers add.
LinkFields fields_of(const std::string& fragment) {
  using emscripten::val;
  const val parameters = val::global("URLSearchParams").new_(fragment);
  LinkFields fields;
  for (const std::string name : {"lesson", "file", "source", "book", "variant", "step", "route", "at", "verdict",
                                 "page", "item", "moment", "sandbox", "homework", "lang"}) {
    const val value = parameters.call<val>("get", name);
    if (!value.isNull()) fields[name] = value.as<std::string>();
  }
  return fields;
}

std::string in_capitals(std::string text) {
  for (char& letter : text) letter = static_cast<char>(std::toupper(static_cast<unsigned char>(letter)));
  return text;
}

/// Each open_ function returns a message if the link is invalid.
class LinkOpener {
 public:
  LinkOpener(App& app, LinkFields fields) : app_(app), view_(app.view()), fields_(std::move(fields)) {}

  /// Closes whatever covers the document.
  void uncover() {
    while (app_.sandbox().dialog_open) app_.perform(cmd::CancelDialog{});
    view_.more = false;
    view_.searching = view_.help = view_.taking = view_.welcome = view_.connect.open = view_.contents.focused = false;
    view_.page = view_.below = Page::kNone;
    app_.perform(cmd::ClosePair{});
  }

  void show_page(Page page, const std::string& item = {}) {
    uncover();
    if (view_.presenter.on()) app_.perform(cmd::TogglePresenter{});
    // A page that already shows the item keeps its state, such as a half-finished drill.
    const bool stays = page != Page::kChapter && page != Page::kOverview && view_.page_items[page] == item;
    if (page == Page::kCheckpoint) {
      app_.perform(cmd::OpenCheckpoint{item});
    } else {
      app_.perform(cmd::ShowPage{page, stays ? "" : item});
    }
    view_.page_items[page] = item;
    view_.sought.overview = item.empty();
  }

  std::string open_page() {
    const std::string item = migration::current_card_id(fields_["item"]);
    std::string known;
    for (const PageSpec& spec : all_pages()) {
      const std::string name = address_name(spec.page);
      known += (known.empty() ? "" : ", ") + name;
      if (in_capitals(name) != in_capitals(fields_["page"])) continue;
      if (!may_have_item(spec.page, item)) return message("web.link.item", name, item);
      show_page(spec.page, item);
      return {};
    }
    return message("web.link.page", fields_["page"], known);
  }

  std::string open_moment() {
    const std::string& id = fields_["moment"];
    if (!app_.catalog().has_moment(id)) return message("web.link.moment", id);
    uncover();
    app_.perform(cmd::ShowMoment{id});
    return {};
  }

  std::string open_sandbox(bool revisit) {
    if (fields_["sandbox"].empty()) return show_sandbox();
    const emscripten::val bytes = emscripten::val::global("decodeScenario")(fields_["sandbox"]);
    if (bytes.isNull()) return message("web.link.damaged");
    const std::string name = "sandbox";
    const auto parsed = scenario::parse_json(bytes.as<std::string>(), name);
    if (!parsed) return message("web.link.damaged") + " " + problem_text(parsed.problems().front());
    const nlohmann::json& source = parsed.value();
    if (const course::FileKind kind = course::kind_of(source); kind != course::FileKind::kScenario)
      return problem_text(course::wrong_kind(name, kind, i18n::diagnostic("error.file_kind.scenario")));
    if (const auto read = course::scenario_claims_from_json(source, name); !read)
      return problem_text(read.problems().front());

    const Sandbox& sandbox = app_.models().get<Sandbox>();
    const bool edited_since = revisit && std::count(sandbox.history.begin(), sandbox.history.end(), source) > 0;
    if (source == sandbox.source || edited_since) return show_sandbox();
    uncover();
    // After a reload, Save still writes to the scenario's file.
    const auto file = std::find_if(view_.recent.begin(), view_.recent.end(),
                                   [&](const std::string& path) { return json_in_file(path) == source; });
    app_.perform(cmd::OpenScenario{{file == view_.recent.end() ? "" : *file, source}});
    return {};
  }

  std::string open_lesson() {
    const std::string id = course::referenced_id(fields_["lesson"]);
    for (const std::string& spelling : {id, in_capitals(id)}) {
      const CourseEntry* entry = app_.catalog().find(spelling);
      const std::string file = entry != nullptr ? entry->file : course::built_in_file(spelling);
      if (!file.empty()) return open_at_step(file, spelling);
    }
    return message("web.link.lesson", id);
  }

  std::string open_file() {
    const std::string& file = fields_["file"];
    std::error_code error;
    if (!std::filesystem::is_regular_file(file, error)) return message("web.link.file", file_name_of(file));
    return open_at_step(std::filesystem::absolute(file, error).string(), file_name_of(file));
  }

  /// The lesson gets a file only once the whole link is valid, because an open lesson follows changes of its file.
  std::string open_source(Addresses& addresses) {
    const emscripten::val bytes = emscripten::val::global("decodeScenario")(fields_["source"]);
    if (bytes.isNull()) return message("web.link.damaged_lesson");
    const std::string name = "source";
    const auto parsed = scenario::parse_json(bytes.as<std::string>(), name);
    if (!parsed) return message("web.link.damaged_lesson") + " " + problem_text(parsed.problems().front());
    if (const course::FileKind kind = course::kind_of(parsed.value()); kind != course::FileKind::kLesson)
      return problem_text(course::wrong_kind(name, kind, i18n::diagnostic("error.file_kind.lesson")));
    const auto lesson = course::lesson_from_json(parsed.value(), name);
    if (!lesson) return problem_text(lesson.problems().front());
    if (std::string problem = names_step() ? find_step(lesson.value(), lesson.value().id) : ""; !problem.empty())
      return problem;

    const std::string file = "/Links/" + lesson.value().id + ".json";
    emscripten::val::global("createFile")(file, bytes);
    addresses.carry(file, link_field("source", fields_["source"]) +
                              (fields_.contains("book") ? "&" + link_field("book", fields_["book"]) : ""));
    return open_document(file);
  }

  /// `file`: what the page has downloaded for a name that is not built in.
  std::string open_homework(const std::string& file) {
    const std::string& name = fields_["homework"];
    const std::string path = file.empty() ? assessment::built_in_assignment(name) : file;
    if (path.empty()) return message("web.link.homework", name);
    const Page page = view_.page;
    uncover();
    view_.page = page;  // It stays while a long assignment is read, or if that fails.
    std::vector<scenario::Problem> problems;
    app_.perform(cmd::OpenHomework{path, &problems});
    if (problems.empty()) return {};
    problems.front().file = name;
    return problem_text(problems.front());
  }

 private:
  template <class... Values>
  std::string message(i18n::Key key, const Values&... values) const {
    return i18n::tr(view_.language, key, values...);
  }

  /// Pages that are not listed here deal with an unknown item themselves.
  bool may_have_item(Page page, const std::string& item) const {
    const course::Shelf& shelf = app_.catalog().shelf;
    const auto is_among = [&](const auto& list) { return course::index_of(list, item) < list.size(); };
    if (page == Page::kExample) return !item.contains('/') && course::read_example(item);
    if (page == Page::kCheckpoint) return course::find_chapter(shelf.chapters, item) != nullptr;
    if (item.empty()) return true;
    if (page == Page::kReviews) return is_among(shelf.reviews);
    if (page == Page::kChapter || page == Page::kOverview) return course::find_chapter(shelf.chapters, item) != nullptr;
    if (page == Page::kDrills) return is_among(shelf.drills);
    if (page == Page::kGlossary) return is_among(shelf.glossary.entries);
    if (page == Page::kInterview)
      return item == kPlanItem || item == kMockInterviewItem || course::find_card(shelf.topics, item) != nullptr;
    return true;
  }

  std::string show_sandbox() {
    uncover();
    app_.perform(cmd::OpenSandbox{});
    return {};
  }

  std::string open_document(const std::string& file) {
    uncover();
    const auto problems = app_.open(file);
    if (!problems.empty()) return problem_text(problems.front());
    for (const AnyCommand& command : to_step_) app_.perform(command);
    return {};
  }

  std::string open_at_step(const std::string& file, const std::string& name) {
    if (!names_step()) return open_document(file);
    const auto opened = course::open_file(file);
    if (!opened) return problem_text(opened.problems().front());
    const course::Lesson none;  // A challenge has no steps or variants.
    const std::string problem = find_step(opened.value().lesson ? *opened.value().lesson : none, name);
    return problem.empty() ? open_document(file) : problem;
  }

  bool names_step() const {
    return fields_.contains("variant") || fields_.contains("step") || fields_.contains("route") ||
           fields_.contains("at");
  }

  /// Sets `to_step_`.
  std::string find_step(const course::Lesson& lesson, const std::string& name) {
    const auto found = course::linked_step_of(lesson, fields_, name, view_.language);
    if (!found) return found.problems().front().message;
    const course::LinkedStep& step = found.value();
    to_step_ = {step.comparison ? AnyCommand(cmd::ShowComparison{}) : go_to(lesson, step.place)};
    if (step.verdict) to_step_.emplace_back(cmd::SkipToVerdict{*step.verdict});
    return {};
  }

  App& app_;
  View& view_;
  LinkFields fields_;
  std::vector<AnyCommand> to_step_;  // lead from the opened lesson to the link's step
};

/// Returns a message if the language is unknown.
std::string set_linked_language(App& app, const std::string& name) {
  trace::Language& language = app.view().language;
  const std::string code = in_capitals(name);
  if (code != "EN" && code != "ZH") return i18n::tr(language, "web.link.language", name);
  language = code == "EN" ? trace::Language::kEn : trace::Language::kZh;
  i18n::set_diagnostic_language(language);
  return {};
}

}  // namespace

std::string follow_link(App& app, Addresses& addresses, const std::string& fragment, bool revisit,
                        const std::string& download) {
  LinkFields fields = fields_of(fragment);
  const trace::Language& language = app.view().language;
  if (const auto field = fields.extract("lang"); field && !revisit) {
    if (std::string problem = set_linked_language(app, field.mapped()); !problem.empty()) return problem;
  }
  LinkOpener opener(app, fields);
  if (fields.empty()) {
    opener.show_page(kHomePage);
    return {};
  }
  // Back from a page returns to the run as it was left, with its injected faults and answers.
  if (const auto open = addresses.of_document(app).fragment;
      revisit && !fields.contains("page") && open && fields_of(*open) == fields) {
    opener.uncover();
    return {};
  }
  if (fields.contains("lesson")) return opener.open_lesson();
  app.load_course();
  if (fields.contains("file")) return opener.open_file();
  if (fields.contains("source")) return opener.open_source(addresses);
  if (fields.contains("homework")) return opener.open_homework(download);
  if (fields.contains("page")) return opener.open_page();
  if (fields.contains("moment")) return opener.open_moment();
  if (fields.contains("sandbox")) return opener.open_sandbox(revisit);
  return i18n::tr(language, "web.link.format", fragment);
}

}  // namespace lockstep::gui
