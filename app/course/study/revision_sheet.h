// What to read on the eve of an interview, as a web page that prints on at most four pages of A4 or Letter.
#pragma once

#include <iosfwd>
#include <map>
#include <string>
#include <vector>

#include "course/study/cards.h"
#include "course/study/progress.h"

namespace lockstep::course {

struct Shelf;

/// A lesson's model answer or summary.
struct Recap {
  std::string title;
  std::string markdown;
};

struct SheetLessons {
  std::vector<Recap> model_answers;  ///< of the walkthroughs
  std::vector<Recap> recaps;         ///< of the finished core lessons
  std::vector<Recap> mistakes = {};  ///< as interview_mistakes()
  /// What each round of a walkthrough asks, by its name in Card::rounds.
  std::map<std::string, std::string> round_questions = {};
};

/// The wrong claims with their corrections, and what was missed in code reviews and drills, of the last two mock
/// interviews.
std::vector<Recap> interview_mistakes(const Shelf& shelf, const Progress& progress, bool chinese);

/// The model answers, the comparison, the code and the prompts for the candidate's own story are always there. The
/// candidate's mistakes, the weak and frequent questions and the recaps fill the remaining room, in this order. Without an
/// interview date, the recaps come before the questions.
void write_revision_sheet(const SheetLessons& lessons, const std::vector<Topic>& topics, const Progress& progress,
                          bool chinese, std::ostream& out);

}  // namespace lockstep::course
