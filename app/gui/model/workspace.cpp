#include "gui/model/workspace.h"

#include <algorithm>
#include <filesystem>
#include <stdexcept>
#include <string_view>
#include <utility>

#include "base/paths.h"
#include "course/assessment/checkpoint_lesson.h"
#include "course/lecture/part_address.h"
#include "gui/model/commands/homework.h"
#include "gui/model/problem_text.h"
#include "gui/model/remembered.h"
#include "gui/model/signals.h"
#include "gui/model/time_range.h"

namespace lockstep::gui {

void Workspace::subscribe(std::type_index command, std::unique_ptr<CommandHandler> handler) {
  handlers_[command].push_back(std::move(handler));
}

void Workspace::run(const AnyCommand& command) {
  const auto found = handlers_.find(command.id);
  if (found == handlers_.end()) throw std::logic_error(std::string("no controller handles ") + command.id.name());
  for (const auto& handler : found->second) handler->handle(command);
}

std::vector<scenario::Problem> Workspace::open(const std::string& file) {
  const std::vector<CourseEntry>& entries = catalog.entries;
  const auto first = std::find_if(entries.begin(), entries.end(),
                                  [](const CourseEntry& entry) { return entry.group != course::kOwnGroup; });
  const std::string path = file.empty() && first != entries.end() ? first->file : file;
  scenario::Result<std::unique_ptr<Document>> opened = Document::open(path);
  if (!opened && is_homework_file(path)) {
    std::vector<scenario::Problem> problems;
    run(cmd::OpenHomework{path, &problems});
    return problems;
  }
  if (!opened) return opened.problems();
  show_file(std::move(opened.value()));
  return {};
}

void Workspace::show_file(std::unique_ptr<Document> next) {
  const std::string path = next->file();
  show(std::move(next));
  if (path.starts_with(course::kCheckpointScheme) || lecture::is_part_address(path)) return;
  std::error_code error;
  const auto same_file = [&](const CourseEntry& entry) { return std::filesystem::equivalent(entry.file, path, error); };
  if (path != "-" && std::none_of(catalog.entries.begin(), catalog.entries.end(), same_file))
    note_opened(view.recent, base::normal_path_text(std::filesystem::absolute(path)));
}

bool Workspace::try_open(const std::string& file) {
  const auto problems = open(file);
  if (!problems.empty()) notice(problem_text(problems.front()));
  return problems.empty();
}

void Workspace::show(std::unique_ptr<Document> next) {
  std::unique_ptr<Document> previous = std::exchange(document, std::move(next));
  view.tools = {};
  view.menu = {};
  view.page = view.below = Page::kNone;
  view.searching = view.welcome = false;
  view.shown = {};
  const auto& clients = document->scenario().clients;
  view.chosen = clients.empty() ? std::string() : clients.front().id;
  const bool teaches = document->session() != nullptr || document->attempt() != nullptr;
  if (teaches) view.tab = Tab::kLesson;
  if (!teaches && view.tab == Tab::kLesson) view.tab = Tab::kCode;
  after_new_run();
  run(cmd::DocumentReplaced{previous});
}

void Workspace::after_seek() {
  view.playback.settle_after_seek(document->tape());
  view.range = showing(view.range, view.playback.now_us);
  document->refresh();
}

void Workspace::after_new_run() {
  view.playback.reset();
  view.range = {};
  after_seek();
}

void Workspace::select_client(const std::string& id) {
  if (document->number_of(id) >= 0) view.chosen = id;
}

void Workspace::select_focus(const std::string& focus) {
  constexpr std::string_view kPrefix = "/clients/";
  if (focus.starts_with(kPrefix)) select_client(focus.substr(kPrefix.size()));
}

void Workspace::ensure_selection() {
  if (document->number_of(view.chosen) < 0) view.chosen = document->scenario().clients.front().id;
}

void Workspace::notice(std::string text, NoticeStyle style) {
  constexpr double kNoticeSeconds = 6;
  constexpr double kActionSeconds = 10;
  constexpr double kBytesReadPerSecond = 12;  // Two English words, or four Chinese characters.
  view.notice = std::move(text);
  view.notice_s = std::max(kNoticeSeconds, static_cast<double>(view.notice.size()) / kBytesReadPerSecond);
  if (!style.action_label.empty()) view.notice_s += kActionSeconds;
  view.notice_style = std::move(style);
}

}  // namespace lockstep::gui
