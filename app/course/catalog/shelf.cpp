#include "course/catalog/shelf.h"

#include <filesystem>
#include <map>

#include <nlohmann/json.hpp>

#include "base/paths.h"
#include "course/lesson/file_kind.h"
#include "course/lesson/reading.h"
#include "i18n/messages.h"
#include "migration/cards.h"
#include "play/run.h"
#include "scenario/reading.h"
#include "scenario/schema.h"

namespace lockstep::course {
namespace {

using scenario::Place;
using scenario::Problem;
using scenario::Result;

/// A moment that is named somewhere.
struct Named {
  const Showing* showing;
  Place place;
};

/// All of them by the run that they are looked for in: lesson, variant.
using ByRun = std::map<std::pair<std::string, std::string>, std::vector<Named>>;

ByRun showings_of(const Shelf& shelf) {
  ByRun runs;
  const auto add = [&](const Showing& showing, const Place& place) {
    runs[{showing.lesson, showing.variant}].push_back({&showing, place.at("show")});
  };
  for (const Topic& topic : shelf.topics) {
    for (size_t i = 0; i < topic.cards.size(); ++i) {
      const Place place = Place{topic.file, ""}.at("cards").at(i);
      const Card& card = topic.cards[i];
      add(card.show, place);
    }
  }
  for (const Note& note : shelf.notes) {
    for (size_t i = 0; i < note.claims.size(); ++i) add(note.claims[i].show, Place{note.file, ""}.at("claims").at(i));
  }
  return runs;
}

void check_pointers_of(const Named& named, const scenario::Scenario& scenario, std::vector<Problem>& problems) {
  for (size_t i = 0; i < named.showing->until.size(); ++i)
    append_problems(problems, check_condition(scenario, named.showing->until[i], named.place.at("until").at(i)));
  if (!named.showing->focus.empty())
    append_problems(problems, check_pointer(scenario, named.showing->focus, named.place.at("focus")));
}

void check_run(const std::vector<Named>& asked, const Lesson& lesson, std::vector<Problem>& problems) {
  const scenario::Scenario* scenario = scenario_of(*asked.front().showing, lesson);
  if (scenario == nullptr) {
    const std::vector<std::string> known = scenario::ids_of(lesson.variants);
    for (const Named& named : asked)
      problems.push_back(named.place.at("variant").problem(
          i18n::diagnostic("error.course.demo_variant", lesson.id, named.showing->variant, scenario::one_of(known))));
    return;
  }
  const trace::Trace trace = play::play_to_end(*scenario);
  for (const Named& named : asked) {
    const size_t before = problems.size();
    check_pointers_of(named, *scenario, problems);
    if (problems.size() == before && !find(*named.showing, trace))
      problems.push_back(named.place.at("until").problem(i18n::diagnostic("error.course.demo_condition", lesson.id)));
  }
}

template <class T>
std::vector<Problem> add_to(std::vector<T>& list, Result<T> read) {
  if (!read) return read.problems();
  const size_t taken = index_of(list, read.value().id);
  if (taken < list.size())
    return {Problem{read.value().file, "",
                    i18n::diagnostic("error.course.duplicate_file_id", read.value().id, list[taken].file)}};
  list.push_back(std::move(read.value()));
  return {};
}

/// Cards of two topics with one id.
std::vector<Problem> taken_ids(const Shelf& shelf, const Topic& topic) {
  std::vector<Problem> problems;
  for (const Topic& other : shelf.topics) {
    for (size_t i = 0; i < topic.cards.size() && &other != &topic; ++i) {
      if (index_of(other.cards, topic.cards[i].id) == other.cards.size()) continue;
      problems.push_back(Place{topic.file, ""}.at("cards").at(i).at("id").problem(
          i18n::diagnostic("error.course.duplicate_card", topic.cards[i].id, other.file)));
    }
  }
  return problems;
}

}  // namespace

size_t Shelf::showings() const {
  size_t count = 0;
  for (const Topic& topic : topics) count += topic.cards.size();
  for (const Note& note : notes) count += note.claims.size();
  return count;
}

const Showing* Shelf::find(const std::string& id) const {
  if (const Card* card = find_card(topics, migration::current_card_id(id))) return &card->show;
  for (const Note& note : notes) {
    const size_t at = index_of(note.claims, id);
    if (at < note.claims.size()) return &note.claims[at].show;
  }
  return nullptr;
}

const Sign* Shelf::sign(const std::string& id) const {
  for (const Sign& sign : signs.all) {
    if (id == "sign/" + sign.id) return &sign;
  }
  return nullptr;
}

std::string all_text(const Shelf& shelf) {
  std::string all;
  const auto add = [&](const Text& text) { all += text.zh + text.en; };
  for (const Topic& topic : shelf.topics) {
    add(topic.title);
    for (const Card& card : topic.cards) {
      for (const Text* text : {&card.ask, &card.brief, &card.full, &card.show.text}) add(*text);
      for (const Point& point : card.points) add(point.text), add(point.probe);
      for (const WrongAnswer& wrong : card.wrong) add(wrong.said), add(wrong.but);
    }
  }
  for (const Note& note : shelf.notes) {
    add(note.title);
    for (const NoteSection& section : note.sections) add(section.title);
    for (const NoteClaim& claim : note.claims) add(claim.says), add(claim.happens), add(claim.show.text);
  }
  for (const Entry& entry : shelf.glossary.entries) {
    add(entry.text);
    for (const std::string& word : entry.zh) all += word;
  }
  for (const Drill& drill : shelf.drills) {
    for (const Text* text : {&drill.title, &drill.report}) add(*text);
    for (const Fault& fault : drill.faults) add(fault.diagnosis), add(fault.truth);
    for (const Remedy& remedy : drill.remedies) add(remedy.text), add(remedy.after);
  }
  for (const Lesson& lesson : shelf.reviews) all += all_text(lesson);
  for (const Sign& sign : shelf.signs.all) add(sign.incident), add(sign.tells);
  for (const Chapter& chapter : shelf.chapters) {
    add(chapter.title);
    for (const bool chinese : {true, false}) {
      for (const Block& block : chapter.blocks(chinese)) all += block.text();
    }
  }
  return all;
}

std::vector<std::string> shelf_files(const std::string& folder) {
  std::vector<std::string> files;
  for (const char* part : {kInterviewFolder, kNotesFolder, kGlossaryFolder, kDrillsFolder, kSignsFolder}) {
    const Result<std::vector<std::string>> within = lesson_files(folder + "/" + part);
    if (within) files.insert(files.end(), within.value().begin(), within.value().end());
  }
  return files;
}

bool is_on_shelf(const std::string& path) {
  const Result<std::string> text = scenario::read_file(path);
  if (!text || is_trace(text.value())) return false;
  const Result<nlohmann::json> json = scenario::parse_json(text.value(), path);
  if (!json) return false;
  const FileKind kind = kind_of(json.value());
  return kind == FileKind::kCards || kind == FileKind::kNote || kind == FileKind::kGlossary ||
         kind == FileKind::kDrill || kind == FileKind::kSigns;
}

std::string lessons_beside(const std::string& path) {
  return base::path_text(std::filesystem::absolute(path).parent_path().parent_path());
}

std::vector<Problem> add_file(const std::string& path, Shelf& shelf) {
  const Result<nlohmann::json> json = scenario::read_json_file(path, path);
  if (!json) return json.problems();
  const FileKind kind = kind_of(json.value());
  if (kind == FileKind::kNote) return add_to(shelf.notes, note_from_json(json.value(), path));
  if (kind == FileKind::kDrill) return add_to(shelf.drills, drill_from_json(json.value(), path));
  if (kind == FileKind::kSigns) {
    Result<Signs> signs = signs_from_json(json.value(), path);
    if (!signs) return signs.problems();
    shelf.signs = std::move(signs.value());
    return {};
  }
  if (kind == FileKind::kGlossary) {
    Result<Glossary> glossary = glossary_from_json(json.value(), path);
    if (!glossary) return glossary.problems();
    shelf.glossary = std::move(glossary.value());
    return {};
  }
  if (kind != FileKind::kCards) return {wrong_kind(path, kind, i18n::diagnostic("error.file_kind.study_material"))};
  std::vector<Problem> problems = add_to(shelf.topics, topic_from_json(json.value(), path));
  if (problems.empty()) problems = taken_ids(shelf, shelf.topics.back());
  return problems;
}

std::vector<Problem> check_showings(const Shelf& shelf, const std::string& folder) {
  std::vector<Problem> problems = check_signs(shelf.signs);
  std::map<std::string, Lesson> lessons;
  const auto load = [&](const std::string& file) {
    if (Result<Lesson> lesson = load_lesson(file)) lessons.emplace(lesson.value().id, std::move(lesson.value()));
  };
  if (const Result<std::vector<std::string>> files = lesson_files(folder)) {
    for (const std::string& file : files.value()) load(file);
  }
  const auto require_lesson = [&](const Place& place, const std::string& id) {
    if (lessons.count(id) == 0) {
      if (const std::string file = file_of_lesson(id, place.file); !file.empty()) load(file);
    }
    if (lessons.count(id) == 0)
      problems.push_back(place.problem(i18n::diagnostic("error.course.unknown_lesson", id, folder)));
  };
  for (const auto& [run, asked] : showings_of(shelf)) {
    for (const Named& named : asked) require_lesson(named.place.at("lesson"), run.first);
    const auto lesson = lessons.find(run.first);
    if (lesson != lessons.end()) check_run(asked, lesson->second, problems);
  }
  for (size_t i = 0; i < shelf.glossary.entries.size(); ++i) {
    for (const std::string& id : shelf.glossary.entries[i].lessons)
      require_lesson(Place{shelf.glossary.file, ""}.at("glossary").at(i).at("lessons"), id);
  }
  for (const Drill& drill : shelf.drills) {
    for (const std::string& id : drill.lessons) require_lesson(Place{drill.file, ""}.at("lessons"), id);
  }
  for (const Note& note : shelf.notes) {
    for (size_t i = 0; i < note.sections.size(); ++i) {
      for (const std::string& id : note.sections[i].lessons)
        require_lesson(Place{note.file, ""}.at("sections").at(i).at("lessons"), id);
    }
  }
  return problems;
}

}  // namespace lockstep::course
