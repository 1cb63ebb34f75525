#include "course/study/path.h"

#include <algorithm>
#include <map>
#include <set>

#include "course/study/study_plan.h"

namespace lockstep::course {
namespace {

using Ids = std::vector<std::string>;

/// Finished or chosen to be.
using Done = std::set<std::string>;

Done finished_lessons(const Progress& progress) {
  Done done;
  for (const auto& [id, lesson] : progress.lessons) {
    if (lesson.finished) done.insert(id);
  }
  return done;
}

/// All unfinished lessons: from `last` on, then from the beginning. Core lessons come first.
Ids in_order(const Course& course, const Done& done, const std::string& last) {
  Ids order;
  const size_t count = course.lessons.size();
  const size_t from = index_of(course.lessons, last);
  for (const bool optional : {false, true}) {
    for (size_t passed = 0; passed < count; ++passed) {
      const Stop& lesson = course.lessons[(from + passed) % count];
      if (lesson.optional == optional && done.count(lesson.id) == 0) order.push_back(lesson.id);
    }
  }
  return order;
}

/// Adds the lesson behind all that it builds on.
void add_with_beginnings(const Course& course, const std::string& id, Done& chosen) {
  const size_t at = index_of(course.lessons, id);
  if (at == course.lessons.size() || !chosen.insert(id).second) return;
  for (const std::string& earlier : course.lessons[at].builds_on) add_with_beginnings(course, earlier, chosen);
}

/// Those that most of the questions lead to, with what they build on, as long as there is room; in the course's order.
Ids most_asked(const Course& course, const Done& done, const std::vector<Topic>& topics, size_t room) {
  std::map<std::string, int32_t> asked;
  for (const Topic& topic : topics) {
    for (const Card& card : topic.cards) ++asked[card.show.lesson];
  }
  std::vector<Stop> by_questions = course.lessons;
  std::stable_sort(by_questions.begin(), by_questions.end(),
                   [&](const Stop& a, const Stop& b) { return asked[a.id] > asked[b.id]; });
  Done chosen = done;
  for (const Stop& lesson : by_questions) {
    Done more = chosen;
    add_with_beginnings(course, lesson.id, more);
    if (more.size() - done.size() <= room) chosen = std::move(more);
  }
  Ids order;
  for (const Stop& lesson : course.lessons) {
    if (chosen.count(lesson.id) > 0 && done.count(lesson.id) == 0) order.push_back(lesson.id);
  }
  return order;
}

}  // namespace

Course in_chapter_order(Course course, const std::vector<Chapter>& chapters) {
  Ids order;
  for (const Chapter& chapter : chapters) order.insert(order.end(), chapter.members.begin(), chapter.members.end());
  const auto before = [&](const std::string& a, const std::string& b) {
    return std::find(order.begin(), order.end(), a) < std::find(order.begin(), order.end(), b);
  };
  std::stable_sort(course.lessons.begin(), course.lessons.end(),
                   [&](const Stop& a, const Stop& b) { return before(a.id, b.id); });
  std::stable_sort(course.challenges.begin(), course.challenges.end(), before);
  return course;
}

Course with_optional_lessons(Course course, const std::vector<Chapter>& chapters) {
  for (Stop& lesson : course.lessons) {
    const Chapter* chapter = find_chapter(chapters, lesson.id);
    lesson.optional = chapter != nullptr && chapter->is_optional(lesson.id);
    if (chapter != nullptr) lesson.chapter = chapter->id;
  }
  return course;
}

bool is_started(const Progress& progress, const std::string& lesson) {
  const auto found = progress.lessons.find(lesson);
  if (found == progress.lessons.end()) return false;
  const LessonProgress& saved = found->second;
  return saved.finished || !saved.place.step.id.empty() || saved.studied.size() > 1 || !saved.answers.empty();
}

Progress make_current(const Progress& progress, const std::string& lesson) {
  const std::string last = last_studied(progress);
  Progress change;
  if (last != lesson) change.lessons[lesson].turn = last.empty() ? 1 : progress.lessons.at(last).turn + 1;
  return change;
}

Ids lessons_ahead(Day day, const Course& course, const Progress& progress, const std::vector<Topic>& topics) {
  const Done done = finished_lessons(progress);
  Ids all = in_order(course, done, last_studied(progress));
  const std::optional<Day>& interview = progress.interview.day;
  if (!interview || *interview <= day) return all;
  const auto room = static_cast<size_t>(*interview - day) * kLessonsADay;
  return all.size() <= room ? all : most_asked(course, done, topics, room);
}

Next next_for(Day day, const Course& course, const Progress& progress, const std::vector<Topic>& topics) {
  StudyDay today = {day, {}};
  if (has_study_plan(day, progress)) today.entries = entries_of(day, course, progress, topics);
  return next_for(today, course, progress, topics);
}

Next next_for(const StudyDay& today, const Course& course, const Progress& progress, const std::vector<Topic>& topics) {
  const Day day = today.day;
  const std::string last = last_studied(progress);
  const bool known = index_of(course.lessons, last) < course.lessons.size();
  if (known && !is_finished(progress, last) && !(has_study_plan(day, progress) && last_ended(progress, last)))
    return {.kind = Next::Kind::kLesson, .id = last};
  if (has_study_plan(day, progress)) {
    if (Next next = next_in_plan(today, course, progress, topics); next.kind != Next::Kind::kNothing) return next;
  } else if (const auto cards = static_cast<int32_t>(cards_for(day, progress, topics).cards.size()); cards > 0) {
    return {.kind = Next::Kind::kCards, .cards = cards};
  }
  const Ids lessons = lessons_ahead(day, course, progress, topics);
  if (!lessons.empty()) return {.kind = Next::Kind::kLesson, .id = lessons.front()};
  for (const std::string& challenge : course.challenges) {
    if (progress.challenges.count(challenge) == 0) return {.kind = Next::Kind::kChallenge, .id = challenge};
  }
  return {};
}

Next next_after(const std::string& lesson, Day day, const Course& course, const Progress& progress,
                const std::vector<Topic>& topics) {
  Progress change = make_current(progress, lesson);
  change.lessons[lesson].finished = day;
  return next_for(day, course, merged(progress, change), topics);
}

}  // namespace lockstep::course
