#include "export/book/book.h"

#include <filesystem>
#include <ostream>
#include <sstream>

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

std::optional<Problem> add_pages(Edition& edition) {
  for (const course::Chapter& chapter : edition.material.shelf.chapters) {
    if (auto problem = add_chapter_page(edition, chapter)) return problem;
  }
  for (size_t index = 0; index < edition.material.lessons.size(); ++index) {
    if (auto problem = add_lesson_page(edition, index)) return problem;
  }
  if (auto problem = add_card_pages(edition)) return problem;
  add_glossary_page(edition);
  add_drills_page(edition);
  if (auto problem = add_error_pages(edition)) return problem;
  add_contents_page(edition);
  add_search_page(edition);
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
  const picture::PangoMeasure measure;
  for (const i18n::Language language : {i18n::Language::kEn, i18n::Language::kZh}) {
    Edition edition = {material.value(), options, measure, language, files};
    if (const auto problem = add_pages(edition)) return {*problem};
  }
  if (const auto problem = put_files(options.folder, files)) return {*problem};
  return {};
}

}  // namespace lockstep::book
