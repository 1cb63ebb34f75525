#include "gui/model/document.h"

#include <algorithm>
#include <set>
#include <utility>

#include "course/catalog/opening.h"
#include "course/lesson/script.h"
#include "gui/model/branches.h"
#include "gui/model/lesson_pacing.h"
#include "gui/model/paced_tape.h"
#include "i18n/messages.h"
#include "play/counterexample/story.h"

namespace lockstep::gui {

using scenario::Result;

Document::Document(std::string file, std::unique_ptr<Tape> tape)
    : file_(std::move(file)), scenario_(tape->scenario()), tape_(std::move(tape)) {}

Document::Document(Document&& other) = default;
Document& Document::operator=(Document&& other) = default;
Document::~Document() = default;

Result<std::unique_ptr<Document>> Document::open(const std::string& path) {
  Result<course::Opened> opened = course::open_file(path);
  if (!opened) return opened.problems();
  course::Opened& what = opened.value();
  if (what.recorded) return of_trace(path, std::move(*what.recorded));
  std::unique_ptr<Document> document(new Document(path, tape_of(play::Run(what.scenario))));
  document->lesson_ = std::move(what.lesson);
  if (document->lesson_) document->session_.emplace(document->lesson_, std::nullopt);
  if (what.drill) document->id_ = what.drill->id, document->title_ = what.drill->title;
  if (what.challenge) document->attempt_.emplace(std::move(what.challenge));
  if (document->attempt_) document->show_attempt();
  document->refresh();
  return document;
}

std::unique_ptr<Document> Document::of_trace(const std::string& path, trace::Trace recorded) {
  std::unique_ptr<Document> document(new Document(path, tape_of(play::Run(std::move(recorded)))));
  document->refresh();
  return document;
}

std::unique_ptr<Document> Document::of_run(std::string id, scenario::Text title, play::Run run) {
  std::unique_ptr<Document> document(new Document(id, tape_of(std::move(run))));
  document->id_ = std::move(id);
  document->title_ = std::move(title);
  document->refresh();
  return document;
}

std::unique_ptr<Document> Document::of_lesson(std::shared_ptr<const course::Lesson> lesson) {
  std::unique_ptr<Document> document(new Document(lesson->file, tape_of(play::Run(lesson->scenario))));
  document->lesson_ = std::move(lesson);
  document->session_.emplace(document->lesson_, std::nullopt);
  document->refresh();
  return document;
}

std::unique_ptr<Document> Document::of_challenge(std::shared_ptr<const course::Challenge> challenge) {
  std::unique_ptr<Document> document(new Document(challenge->file, tape_of(play::Run(challenge->scenario))));
  document->attempt_.emplace(std::move(challenge));
  document->show_attempt();
  document->refresh();
  return document;
}

std::unique_ptr<Document> Document::of_class(std::unique_ptr<Tape> tape) {
  std::unique_ptr<Document> document(new Document("", std::move(tape)));
  document->title_ = i18n::both("class.title");
  document->live_ = true;
  document->refresh();
  return document;
}

std::string Document::id() const {
  if (attempt_) return attempt_->challenge().id;
  return lesson_ ? lesson_->id : id_;
}

std::string Document::title(bool chinese) const {
  if (attempt_) return attempt_->challenge().title.in(chinese);
  if (lesson_) return lesson_->title.in(chinese);
  if (!title_.in(chinese).empty()) return title_.in(chinese);
  return scenario_.name.empty() ? file_ : scenario_.name;
}

World Document::world() const {
  switch (trace().header().source) {
    case trace::Source::kSimulated:
      return tape_->branches().front().name == "recorded" ? World::kRecorded : World::kSimulated;
    case trace::Source::kExplored: return World::kExplored;
    case trace::Source::kLive:
    case trace::Source::kSampled: return live_ ? World::kLive : World::kRecorded;
  }
  return World::kSimulated;
}

std::optional<scenario::Text> Document::why_unverified(const course::Claim& claim) const {
  return live_ ? course::why_not_live(claim, live_servers_) : std::nullopt;
}

void Document::refresh() {
  const Seen now = {tape_->branch(), tape_->position(), trace().size(), tape_->ended()};
  if (seen_ == now) return;
  if (now.branch != seen_.branch || now.events < seen_.events) {
    metrics_.reset();
    ++past_;
    bookmarks_.cut(now.branch, now.events);
  }
  seen_ = now;
  event_.reset();
  if (now.position != trace::kNoEvent) event_ = trace().event(now.position);
  if (session_) {
    session_->follow(*tape_);
    session_->catch_up();
  }
  ++revision_;
}

// ---- What somebody has noted --------------------------------------------------------------------

void Document::toggle_bookmark(int64_t event) {
  bookmarks_.toggle(tape_->branches(), {.branch = tape_->branch(), .event = event});
  ++revision_;
}

void Document::name_bookmark(int64_t event, const std::string& name) {
  bookmarks_.name(tape_->branches(), {.branch = tape_->branch(), .event = event, .name = name});
  ++revision_;
}

std::string Document::branch_name(int32_t branch, trace::Language language) const {
  const auto given = branch_names_.find(branch);
  if (given != branch_names_.end()) return given->second;
  return made_by(tape_->branches()[static_cast<size_t>(branch)], language);
}

void Document::name_branch(int32_t branch, const std::string& name) {
  branch_names_.erase(branch);
  if (!name.empty()) branch_names_[branch] = name;
}

void Document::compare_with(int32_t branch) {
  const int32_t here = tape_->branch();
  const int64_t shared = last_shared(tape_->branches(), here, branch);
  comparison_ = compare(tape_->whole(here), tape_->whole(branch), shared);
  comparison_->branches = {here, branch};
}

// ---- What is played ------------------------------------------------------------------------------

/// Another run: what was noted about the last one goes with it.
void Document::take_up(std::unique_ptr<Tape> tape) {
  tape_ = std::move(tape);
  seen_ = {};
  bookmarks_ = {};
  branch_names_.clear();
  comparison_.reset();
}

void Document::measure() {
  constexpr int64_t kEventsAtOnce = 4000;
  metrics_.extend(trace(), kEventsAtOnce);
}

std::optional<size_t> Document::variant() const { return session_ ? session_->variant() : std::nullopt; }

void Document::reset_predictions() {
  if (!session_) return;
  const size_t step = session_->beat();
  const int64_t position = tape_->position();
  begin_session(variant());
  session_->go_to(step, *tape_);
  tape_->seek(position);
  session_->follow(*tape_);
  session_->catch_up();
  ++revision_;
}

void Document::play_variant(std::optional<size_t> variant) {
  if (!lesson_) return;
  end_detour();
  segment_.reset();
  begin_session(variant);
  scenario_ = session_->scenario();
  play_simulated();
}

LessonRun Document::play_segment(size_t segment, LessonRun run) {
  end_detour();
  LessonRun before = {std::move(tape_), std::exchange(session_, std::move(run.session))};
  segment_ = segment;
  if (!session_) {
    begin_session(lesson_->route.segments[segment].variant);
    if (run.tape != nullptr) run.tape->seek(trace::kNoEvent);
  }
  scenario_ = session_->scenario();
  take_up(run.tape != nullptr ? std::move(run.tape) : tape_of(play::Run(scenario_)));
  live_ = tape_->live_status().has_value();
  refresh();
  return before;
}

void Document::begin_session(std::optional<size_t> variant) {
  session_.emplace(course::steps_shown(lesson_, segment_, variant), variant);
}

bool Document::at_lesson_end() const {
  return session_ && session_->at_last() && (!segment_ || *segment_ + 1 == lesson_->route.segments.size());
}

std::optional<scenario::Problem> Document::play_live(const LiveTarget& target, bool paced) {
  end_detour();
  if (live_) play_simulated();  // Stop the previous run first: both could use the same lock.
  std::optional<live::Pacing> pacing = paced && segment_ ? pacing_of(*lesson_, *segment_) : std::nullopt;
  Result<std::unique_ptr<Tape>> tape = live_tape(scenario_, target, is_course_file(), std::move(pacing));
  if (!tape) return tape.problems().front();
  leave_session();
  if (lesson_) begin_session(left_variant_);
  take_up(paced && lesson_ ? paced_tape(std::move(tape.value())) : std::move(tape.value()));
  live_servers_ = target.servers();
  live_ = true;
  refresh();
  return std::nullopt;
}

void Document::begin_detour(play::Run run) {
  interrupted_ = LessonRun{std::move(tape_), session_};
  leave_session();
  live_ = false;
  show_run(std::move(run));
}

void Document::begin_live_detour() {
  interrupted_.emplace();
  leave_session();
  if (std::unique_ptr<Tape> recording = tape_->take_recording()) take_up(std::move(recording));
  tape_->stop_pacing();
  tape_->follow_latest();
  refresh();
}

void Document::end_detour() {
  if (!interrupted_) return;
  LessonRun run = std::move(*interrupted_);
  interrupted_.reset();
  if (run.tape == nullptr) return play_simulated();
  session_ = std::move(run.session);
  scenario_ = session_->scenario();
  take_up(std::move(run.tape));
  live_ = tape_->live_status().has_value();
  refresh();
}

void Document::show_run(play::Run run) {
  scenario_ = run.scenario();
  take_up(tape_of(std::move(run)));
  refresh();
}

void Document::play_simulated() {
  if (interrupted_) return end_detour();
  if (live_) leave_session();  // Its answers came from the live trace.
  if (lesson_ && !session_) begin_session(left_variant_);
  if (session_) scenario_ = session_->scenario();
  take_up(tape_of(play::Run(scenario_)));
  live_ = false;
  refresh();
}

/// What is shown next is not the lesson's own run; whoever comes back finds the variant that was left.
void Document::leave_session() {
  if (session_) left_variant_ = session_->variant();
  session_.reset();
}

void Document::show_story(const scenario::Scenario& explored, const std::vector<explore::Move>& moves) {
  std::vector<int64_t> begins;
  show_scripted_story(play::tell(explored, moves, &begins));
  told_ = moves;
  told_at_ = std::move(begins);
}

void Document::show_scripted_story(trace::Trace story) {
  told_.clear();
  told_at_.clear();
  leave_session();
  take_up(tape_of(play::Run(std::move(story))));
  live_ = false;
  refresh();
}

void Document::show_attempt() { show_attempt_followed_by({}); }

void Document::show_attempt_followed_by(const std::vector<explore::Move>& more) {
  std::vector<explore::Move> moves = attempt_->moves();
  const size_t made = moves.size();
  moves.insert(moves.end(), more.begin(), more.end());
  Bookmarks marked = std::move(bookmarks_);
  show_story(attempt_->challenge().scenario, moves);
  // The same story as before, with a move more or fewer.
  marked.cut(0, trace().size());
  bookmarks_ = std::move(marked);
  tape_->seek((made < told_at_.size() ? told_at_[made] : trace().size()) - 1);
  refresh();
}

void Document::go_where(const Document& before) {
  const course::Session* shown = before.session();
  if (shown == nullptr || !session_) return;
  const course::StepMark mark = course::mark_of(*before.lesson(), {before.segment_, shown->variant(), shown->beat()});
  const course::StepPlace place = course::place_of(*lesson_, mark);
  if (place.segment) {
    play_segment(*place.segment);
  } else {
    play_variant(course::variant_named(*lesson_, course::variant_id(*before.lesson(), shown->variant())));
  }
  session_->go_to(course::same_beat(shown->lesson(), shown->beat(), session_->lesson()), *tape_->run());
  refresh();
}

scenario::Scenario Document::scenario_with_current_rule() const {
  scenario::Scenario played = scenario_;
  if (const auto* row = trace::find(snapshot().resources, played.resource.id)) played.resource.rule = row->rule;
  return played;
}

std::vector<std::string> Document::joined() const {
  const auto& clients = scenario().clients;
  std::vector<std::string> ids;
  if (snapshot().clients.size() == clients.size()) return ids;
  std::set<std::string_view> known;
  for (const scenario::ClientSpec& client : clients) known.insert(client.id);
  for (const auto& [id, row] : snapshot().clients) {
    if (known.count(id) == 0) ids.push_back(id);
  }
  return ids;
}

int32_t Document::number_of(const std::string& client) const {
  const auto& clients = scenario().clients;
  for (size_t i = 0; i < clients.size(); ++i) {
    if (clients[i].id == client) return static_cast<int32_t>(i);
  }
  const std::vector<std::string> others = joined();
  const auto found = std::find(others.begin(), others.end(), client);
  if (found == others.end()) return -1;
  return static_cast<int32_t>(clients.size()) + static_cast<int32_t>(found - others.begin());
}

}  // namespace lockstep::gui
