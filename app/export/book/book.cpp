#include "export/book/book.h"

#include <algorithm>
#include <array>
#include <filesystem>
#include <iterator>
#include <mutex>
#include <ostream>
#include <span>
#include <sstream>
#include <thread>

#include "export/book/pages.h"
#include "platform/output.h"
#include "scenario/reading.h"

namespace lockstep::book {
namespace {

namespace fs = std::filesystem;
using scenario::Problem;

/// Lists the book's files, so that the next export removes the outdated ones and nothing else.
constexpr const char* kManifest = ".lockstep-book";

std::optional<Problem> folder_problem(const fs::path& folder) {
  std::error_code error;
  if (!fs::exists(folder, error)) return std::nullopt;
  if (fs::is_directory(folder, error) && (fs::is_empty(folder, error) || fs::exists(folder / kManifest, error)))
    return std::nullopt;
  return Problem{folder.string(), "", i18n::diagnostic("error.book.folder")};
}

std::optional<Problem> put_file(const fs::path& path, const std::string& content) {
  std::error_code error;
  fs::create_directories(path.parent_path(), error);
  if (error) {
    return Problem{path.parent_path().string(), "",
                   i18n::diagnostic("error.file.create_directory", i18n::translate_external(error.message())),
                   scenario::ProblemKind::kEnvironment};
  }
  return scenario::write_file(path.string(), [&](std::ostream& out) { out << content; });
}

void remove_outdated(const fs::path& folder, const Files& files) {
  const auto manifest = scenario::read_file((folder / kManifest).string());
  std::istringstream names(manifest ? manifest.value() : "");
  for (std::string name; std::getline(names, name);) {
    const bool inside = (name.starts_with("en/") || name.starts_with("zh/")) && !name.contains("..");
    std::error_code error;
    if (inside && !files.contains(name)) fs::remove(folder / name, error);
  }
}

std::optional<Problem> put_files(const fs::path& folder, const Files& files) {
  remove_outdated(folder, files);
  std::string manifest;
  for (const auto& [name, content] : files) manifest += name + "\n";
  if (auto problem = put_file(folder / kManifest, manifest)) return problem;
  for (const auto& [name, content] : files) {
    if (auto problem = put_file(folder / name, content)) return problem;
  }
  return std::nullopt;
}

/// Adds pages that depend on no others.
using PageMaker = std::function<std::optional<Problem>(Edition&)>;

/// All pages but the search page, in the order of their search entries.
std::vector<PageMaker> page_makers(const Material& material) {
  const auto never_failing = [](void (*add_page)(Edition&)) {
    return [add_page](Edition& edition) -> std::optional<Problem> {
      add_page(edition);
      return std::nullopt;
    };
  };
  std::vector<PageMaker> makers;
  makers.reserve(material.shelf.chapters.size() + material.lessons.size());
  for (const course::Chapter& chapter : material.shelf.chapters)
    makers.emplace_back([&chapter](Edition& edition) { return add_chapter_page(edition, chapter); });
  for (size_t index = 0; index < material.lessons.size(); ++index)
    makers.emplace_back([index](Edition& edition) { return add_lesson_page(edition, index); });
  makers.emplace_back(add_card_pages);
  makers.emplace_back(never_failing(add_glossary_page));
  makers.emplace_back(never_failing(add_drills_page));
  makers.emplace_back(add_error_pages);
  makers.emplace_back(never_failing(add_contents_page));
  return makers;
}

/// What one page maker has made in one language.
struct MadePages {
  Files files;
  std::vector<SearchEntry> search_entries;
  std::optional<Problem> problem;
};

/// Pango's objects belong to the thread that has created them.
class ThreadMeasures {
 public:
  const picture::PangoMeasure& of_this_thread() {
    const std::scoped_lock lock(mutex_);
    return measures_[std::this_thread::get_id()];
  }

 private:
  std::mutex mutex_;
  std::map<std::thread::id, picture::PangoMeasure> measures_;
};

std::optional<Problem> add_pages(Material& material, const Options& options, Files& files) {
  constexpr std::array kLanguages = {i18n::Language::kEn, i18n::Language::kZh};
  const std::vector<PageMaker> makers = page_makers(material);
  ThreadMeasures measures;
  std::vector<MadePages> made(kLanguages.size() * makers.size());  // by language, then by maker
  options.run_tasks(made.size(), [&](size_t task) {
    const size_t index = made.size() - 1 - task;  // The cards take longest, so they must not come last.
    MadePages& own = made[index];
    Edition edition = {material, options, measures.of_this_thread(), kLanguages[index / makers.size()], own.files};
    own.problem = makers[index % makers.size()](edition);
    own.search_entries = std::move(edition.search_entries);
  });
  for (size_t language = 0; language < kLanguages.size(); ++language) {
    Edition edition = {material, options, measures.of_this_thread(), kLanguages[language], files};
    for (MadePages& own : std::span(made).subspan(language * makers.size(), makers.size())) {
      if (own.problem) return own.problem;
      files.merge(own.files);
      std::move(own.search_entries.begin(), own.search_entries.end(), std::back_inserter(edition.search_entries));
    }
    add_search_page(edition);
  }
  return std::nullopt;
}

}  // namespace

bool is_web_address(const std::string& address) {
  return address.starts_with("https://") || address.starts_with("http://");
}

std::vector<Problem> write_book(const Options& options) {
  if (const auto problem = folder_problem(options.folder)) return {*problem};
  scenario::Result<Material> material = load_material(options.own_lessons);
  if (!material) return material.problems();
  Files files = {{"index.html", language_choice_page()}};
  for (const char* extension : {".css", ".js"}) {
    const std::string name = std::string("book") + extension;  // The browser version looks for book.css.
    const auto asset = scenario::read_file(scenario::data_folder() + "/assets/book/" + name);
    if (!asset) return asset.problems();
    files[name] = asset.value();
  }
  if (const auto problem = add_pages(material.value(), options, files)) return {*problem};
  if (const auto problem = put_files(options.folder, files)) return {*problem};
  return {};
}

}  // namespace lockstep::book
