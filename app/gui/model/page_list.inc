// The pages, in sidebar order. Each line declares Page::ENUMERATOR and the factory, and registers the page.
// LOCKSTEP_PAGE(enumerator, unique number, factory, title, area, maximum width in em, and if the sidebar
//               lists it: icon, description)
LOCKSTEP_PAGE(kHome, 8, home_page, "home.title", Area::kCourse, 62)
LOCKSTEP_PAGE(kOverview, 23, overview_page, "gui.chapters", Area::kCourse, 57)
LOCKSTEP_PAGE(kChapter, 5, chapter_page, "gui.chapters", Area::kCourse, 58)
LOCKSTEP_PAGE(kCheckpoint, 14, checkpoint_page, "checkpoint.title", Area::kCourse, 46)
LOCKSTEP_PAGE(kExample, 6, example_page, "gui.example_program", Area::kCourse, 58)
LOCKSTEP_PAGE(kGlossary, 4, glossary_page, "gui.glossary", Area::kCourse, 46, Glyph::kList, "page.glossary.about")
#if LOCKSTEP_WITH_LIVE
LOCKSTEP_PAGE(kGrade, 9, grade_page, "grade.page.title", Area::kCourse, 46, Glyph::kCode, "page.grade.about")
LOCKSTEP_PAGE(kExercise, 21, exercise_page, "exercise.title", Area::kCourse, 46)
#endif
LOCKSTEP_PAGE(kHomework, 16, homework_page, "homework.title", Area::kCourse, 46, Glyph::kPencil, "page.homework.about")
LOCKSTEP_PAGE(kInterview, 1, interview_page, "gui.interview", Area::kInterview, 46, Glyph::kComments, "page.interview.about")
LOCKSTEP_PAGE(kReviews, 18, reviews_page, "review.title", Area::kInterview, 46, Glyph::kCode, "page.reviews.about")
LOCKSTEP_PAGE(kDrills, 2, drills_page, "page.drills", Area::kInterview, 46, Glyph::kBell, "page.drills.about")
LOCKSTEP_PAGE(kNotes, 3, notes_page, "gui.notes", Area::kInterview, 46, Glyph::kWarning, "page.notes.about")
LOCKSTEP_PAGE(kTeach, 22, teach_page, "teach.title", Area::kTeach, 46)
LOCKSTEP_PAGE(kLecture, 30, lecture_page, "editor.title", Area::kTeach, 72)
