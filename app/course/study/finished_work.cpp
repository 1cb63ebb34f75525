#include "course/study/finished_work.h"

namespace lockstep::course {
namespace {

/// Begins the keys in Progress::checked_off of the work that was finished on a day before its plan changed. The id of
/// an entry or a card follows.
std::string finished_work_prefix(PlanEntry::Kind kind) {
  switch (kind) {
    case PlanEntry::Kind::kLesson: return "finished/lesson/";
    case PlanEntry::Kind::kCards: return "finished/card/";
    case PlanEntry::Kind::kReview: return "finished/review/";
    case PlanEntry::Kind::kMockInterview: return "finished/mock-interview/";
    case PlanEntry::Kind::kReading: return "finished/reading/";
    case PlanEntry::Kind::kRevisionSheet: return "finished/sheet/";
  }
  return {};
}

}  // namespace

Progress at_start_of(Day day, Progress progress) {
  for (auto& [id, lesson] : progress.lessons) {
    if (lesson.finished == day) lesson.finished.reset();
    if (lesson.ended.erase(day) == 0) continue;
    for (auto& [chapter, checkpoint] : progress.checkpoints) checkpoint.reviewed.erase(id);
  }
  for (auto& [id, tries] : progress.cards) tries.erase(day);
  std::erase_if(progress.cards, [](const auto& card) { return card.second.empty(); });
  std::erase_if(progress.reviews, [&](const auto& one) { return one.second.line && one.second.line->day == day; });
  std::erase_if(progress.rounds, [&](const auto& one) { return one.second.day == day; });
  std::erase_if(progress.mock_interviews, [&](const InterviewRecord& record) { return record.day == day; });
  std::erase_if(progress.checked_off, [&](const auto& one) { return one.second == day; });
  return progress;
}

bool is_answered_on(Day day, const Progress& progress, const std::string& card) {
  const auto tries = progress.cards.find(card);
  return tries != progress.cards.end() && tries->second.contains(day);
}

std::vector<std::string> open_cards_of(const PlanEntry& entry, Day day, const Progress& progress) {
  std::vector<std::string> open = entry.cards;
  std::erase_if(open, [&](const std::string& card) { return is_answered_on(day, progress, card); });
  return open;
}

void mark_finished_entries(StudyDay& plan, const Progress& morning, const Progress& progress) {
  const Day day = plan.day;
  const bool had_interview = progress.mock_interviews.size() > morning.mock_interviews.size();
  for (PlanEntry& entry : plan.entries) {
    switch (entry.kind) {
      case PlanEntry::Kind::kLesson:
        entry.done = last_ended(progress, entry.id) == day ||
                     (progress.checked_off.contains(entry.id) && !morning.checked_off.contains(entry.id));
        break;
      case PlanEntry::Kind::kReading:
      case PlanEntry::Kind::kRevisionSheet: entry.done = progress.checked_off.contains(entry.id); break;
      case PlanEntry::Kind::kCards: entry.done = open_cards_of(entry, day, progress).empty(); break;
      case PlanEntry::Kind::kReview: entry.done = progress.reviews.contains(entry.id); break;
      case PlanEntry::Kind::kMockInterview: entry.done = had_interview; break;
    }
  }
}

Progress keep_finished_work(const StudyDay& today, const Progress& progress) {
  Progress change;
  for (const PlanEntry& entry : today.entries) {
    const std::string prefix = finished_work_prefix(entry.kind);
    if (entry.done && entry.kind != PlanEntry::Kind::kCards) change.checked_off[prefix + entry.id] = today.day;
    for (const std::string& card : entry.cards) {
      if (is_answered_on(today.day, progress, card)) change.checked_off[prefix + card] = today.day;
    }
  }
  return change;
}

std::vector<std::string> finished_work(Day day, const Progress& progress, PlanEntry::Kind kind) {
  const std::string prefix = finished_work_prefix(kind);
  std::vector<std::string> ids;
  for (const auto& [key, marked] : progress.checked_off) {
    if (marked == day && key.starts_with(prefix)) ids.push_back(key.substr(prefix.size()));
  }
  return ids;
}

}  // namespace lockstep::course
