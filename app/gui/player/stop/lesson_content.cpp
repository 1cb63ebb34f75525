// The controls of a lesson's step, for a learner or on a slide.
#include "course/assessment/checkpoint_lesson.h"
#include "course/catalog/opening.h"
#include "course/lesson/prose.h"
#include "gui/model/commands/display.h"
#include "gui/model/commands/lesson.h"
#include "gui/model/commands/route_commands.h"
#include "gui/model/commands/turn_commands.h"
#include "gui/model/free_play.h"
#include "gui/model/lesson_pacing.h"
#include "gui/model/lesson_position.h"
#include "gui/model/play_catalog.h"
#include "gui/player/homework.h"
#include "gui/player/route/route_comparison.h"
#include "gui/player/stop/content.h"
#include "gui/player/turns/turn_state.h"

namespace lockstep::stop {
namespace {

constexpr size_t kCaptionsMax = 6;
constexpr size_t kOutcomeCaptionsMax = 3;  // They share the panel with the options.

void add_captions(const gui::Frame& frame, size_t most, Blocks& text) {
  const std::vector<std::string> captions = frame.model<turns::TurnState>().display.captions();
  if (frame.view.portrait) most = 1;
  for (size_t i = captions.size() - std::min(most, captions.size()); i < captions.size(); ++i)
    text.push_back({.runs = {{captions[i], gui::kDimText}}});
}

/// Heads the panel during the motion to the next stop: the choice just made, if there was one.
std::string motion_heading(const gui::Frame& frame, const storyboard::Stop& stop) {
  const auto& state = frame.model<turns::TurnState>();
  const std::string& taken = state.taken.in(frame.ui.language);
  if (state.returns && !frame.view.presenter.on())  // A class knows of no lesson to go back to.
    return taken.empty() ? frame.words("turn.returns") : frame.say("turn.returns_with", {taken});
  if (!taken.empty()) return taken;
  const auto chosen = stop.question ? stop.question->find(storyboard::OptionState::kChosen) : std::nullopt;
  if (chosen && stop.question) return frame.say("route.your_answer", {stop.question->options[*chosen].text});
  return frame.words("turn.happening");
}

/// The stop with its options bound. An outcome is named only when its motion has ended.
Content with_options(const gui::Frame& frame, storyboard::Stop stop) {
  const gui::Presenter& presenter = frame.view.presenter;
  const auto bind_press = [&](Control& option, size_t index) {
    option.spec.enabled = true;
    option.run = [&queue = frame.commands, index] { queue.emplace_back(gui::cmd::PressControl{index}); };
    // All options stand out until one is chosen, and then only that one.
    if (!stop.consequence && option.look == gui::ChoiceLook::kPlain) option.look = gui::ChoiceLook::kOffered;
  };
  const auto bind_answer = [&](Control& option, size_t index, size_t place) {
    option.spec.id = (presenter.on() ? "caption/option/" : "lesson/option/") + std::to_string(index + 1);
    option.run = [&queue = frame.commands, place] { queue.emplace_back(gui::cmd::Answer{place}); };
    if (turns::plays_answers(stop.turn)) bind_press(option, index);
    if (presenter.on()) option.votes = gui::vote_share("vote/bar/" + std::to_string(place + 1), presenter.votes, place);
  };
  const auto bind_action = [&](Control& option, size_t index, size_t /*place*/) {
    const bool is_only_listed = stop.turn != nullptr && stop.turn->choices[index].on.empty();  // not in the picture
    option.spec.id = (is_only_listed ? "turn/" : "lesson/action/") + std::to_string(index + 1);
    if (stop.question) option.spec.key.clear();  // The number keys answer that.
    bind_press(option, index);
  };
  if (stop.consequence && frame.model<turns::TurnState>().is_trying) {
    stop.consequence = storyboard::Consequence{.headline = ""};
    stop.outcome.reset();
  }
  // A phone has no room to list the buttons of its picture again.
  if (frame.view.narrow && !stop.consequence && !stop.actions.empty() && !stop.turn->choices.front().on.empty())
    stop.actions.clear();
  return content_of(stop, bind_answer, bind_action);
}

/// Says which of an act's options are real, recorded or simulated.
std::string live_act_note(const gui::Frame& frame, const script::Turn& turn) {
  const std::optional<size_t> own = turn.own_option();
  if (!own) return frame.words("turn.options_simulated");
  const script::Choice& choice = turn.choices[*own];
  const bool is_at_step = gui::live_run_is_at_step(frame.document, frame.view.playback);
  if (is_at_step && !choice.live) return frame.say("turn.live_by_itself", {choice.label.in(frame.ui.language)});
  const bool is_real = is_at_step && choice.live;
  if (turn.choices.size() == 1)
    return frame.words(is_real ? i18n::Key("turn.live_act") : i18n::Key("turn.live_recorded"));
  return frame.say(is_real ? i18n::Key("turn.live_act_named") : i18n::Key("turn.live_recorded_named"),
                   {choice.label.in(frame.ui.language)});
}

void add_turn_notes(const gui::Frame& frame, const script::Turn& turn, Blocks& text) {
  if (frame.document.world() != gui::World::kLive) return;
  if (turn.kind == script::TurnKind::kVary) text.push_back(note(frame.words("turn.slider_simulated")));
  if (turn.kind == script::TurnKind::kAct) text.push_back(note(live_act_note(frame, turn)));
  if (turns::plays_answers(&turn)) text.push_back(note(frame.words("turn.live_pick"), /*is_optional=*/true));
}

/// Progress records whether a question was ever answered correctly, but not which option was chosen.
bool was_answered_correctly(const gui::Frame& frame, size_t step) {
  const gui::Document& document = frame.document;
  if (!gui::follows_script(document) || document.tape().own_after()) return false;
  const course::LessonProgress progress = frame.learner.progress_of(*document.lesson());
  const auto& question = course::step_at(*document.lesson(), gui::shown_place(document, step)).predict;
  return question && progress.answers.contains(question->id) && progress.answers.at(question->id);
}

void add_homework_notes(const gui::Frame& frame, const storyboard::Stop& stop, Blocks& text) {
  if (gui::homework_needs_answer(*frame.models, frame.document))
    text.push_back(note(frame.words("homework.answer_first"), true));
  if (!stop.question || !stop.question->is_open) return;
  const size_t step = stop.question->step;
  const bool counts = gui::does_homework(*frame.models) && gui::counts_as_homework(frame.document);
  if (counts && !frame.model<gui::Homework>().open_question(frame.document, step))
    text.push_back(note(frame.words("homework.bar.answered"), false, scene::Role::kWarn));
}

Control variants_button(const gui::Frame& frame) {
  const gui::ButtonSpec spec = {.id = "lesson/variants", .text = frame.words("turn.variants")};
  return asks(frame, spec, gui::cmd::OpenActions{{free_play::MenuKind::kVariants}});
}

/// The recap must be the last block.
void add_recap_frame(const gui::Frame& frame, Blocks& text) {
  text.insert(text.end() - 1, recap_heading(frame));
  add_recap_conditions(frame, text);
}

void add_learner_notes(const gui::Frame& frame, const storyboard::Stop& stop, Blocks& text) {
  if (!stop.summary.empty() && stop.situation.empty()) add_recap_frame(frame, text);
  if (stop.outcome && stop.outcome->judgment == storyboard::Judgment::kUnanswered &&
      was_answered_correctly(frame, stop.outcome->question.step))
    text.insert(text.begin() + kHeadingBlocks, note(frame.words("route.answered_before"), true));
  if (const auto& why = frame.model<gui::RouteState>().why_simulated)
    text.insert(text.begin() + kHeadingBlocks,
                note(frame.say("route.simulated_because", {why->in(frame.ui.language)})));
  if (frame.view.tried)
    text.insert(text.begin() + kHeadingBlocks, note(frame.words("choice.own_run"), false, scene::Role::kWarn));
  if (stop.turn != nullptr) add_turn_notes(frame, *stop.turn, text);
  add_homework_notes(frame, stop, text);
  const bool is_checkpoint = frame.document.file().starts_with(course::kCheckpointScheme);
  if (frame.view.screen.shows_stop() && frame.view.screen.picture == screen::Picture::kAutomatic && !is_checkpoint)
    text.push_back(note(frame.words("stop.see_details"), true));
  if (!frame.document.at_lesson_end()) return;
  text.push_back(buttons(skipped_buttons(frame)));
  if (!frame.document.lesson()->variants.empty() && frame.view.screen.shows_stop())
    text.push_back(buttons({variants_button(frame)}, /*is_optional=*/true));
}

/// Empty unless the lesson goes on with another action than the one on screen.
std::string rewind_label(const gui::Frame& frame, const storyboard::Stop& stop) {
  if (stop.turn == nullptr || stop.turn->kind != script::TurnKind::kAct || !frame.view.tried) return {};
  const std::optional<size_t> own = stop.turn->own_option();
  if (!own || own == frame.view.tried->option) return {};
  const std::string label = frame.say("turn.rewind_and", {stop.turn->choices[*own].label.in(frame.ui.language)});
  constexpr float kLongestLabelEm = 13;
  const bool fits = !frame.view.narrow && frame.ui.width(label, gui::kBodyText) <= frame.ui.em(kLongestLabelEm);
  return fits ? label : frame.words("turn.rewind");
}

/// The conclusion of a step's sliders, once the learner has found it or has been shown it.
void add_slider_conclusion(const gui::Frame& frame, Blocks& text) {
  const auto& state = frame.model<turns::TurnState>();
  if (!state.experiment || !(state.has_swept || state.experiment->has_reached_goal())) return;
  const std::optional<script::SliderGoal>& goal = state.experiment->vary().goal;
  if (!goal) return;
  if (!state.has_swept) {
    text.push_back(
        {.runs = {{"✓ " + frame.words("turn.goal_reached"), gui::strong_text(scene::Role::kOk)}}, .id = "lesson/goal"});
  }
  text.push_back({.markdown = goal->text.in(frame.ui.language), .bar = scene::Role::kOk, .id = "lesson/conclusion"});
}

/// Enter neither skips a question nor passes over a mistake, so those have a key and a button of their own.
void protect_question(const gui::Frame& frame, Content& content) {
  const auto& state = frame.model<turns::TurnState>();
  if (!content.next || gui::homework_needs_answer(*frame.models, frame.document)) return;
  const char* const key = frame.view.narrow ? "" : "Ctrl+Enter";
  if (state.awaits_choice) {
    const gui::ButtonSpec skip = {
        .id = content.next->spec.id, .text = frame.words("turn.skip_question"), .key = key, .frame = false};
    content.next = asks(frame, skip, gui::cmd::NextStep{});
  }
  if (!state.offers_retry) return;
  const gui::ButtonSpec onward = {.id = content.next->spec.id, .text = frame.words("turn.skip_question"), .key = key};
  content.text.push_back(buttons({asks(frame, onward, gui::cmd::NextStep{})}, /*is_optional=*/true));
  const gui::ButtonSpec retry = {
      .id = "lesson/retry", .text = frame.words("turn.try_again"), .key = "Enter", .primary = true};
  content.next = asks(frame, retry, gui::cmd::PreviousStep{});
}

/// A recap would answer the last step's task, so it waits until that is done. A mark that the outcome before has
/// shown is not repeated. The question then heads an explanation that has its own screen.
storyboard::Stop for_learner(const gui::Frame& frame, storyboard::Stop stop) {
  if (frame.view.presenter.on()) return stop;
  const auto& state = frame.model<turns::TurnState>();
  if (stop.consequence) {
    if (stop.is_last && !state.is_trying && !stop.consequence->is_mistake)
      stop.summary = course::recap_of(*frame.document.lesson(), frame.ui.language);
    return stop;
  }
  const bool has_task = state.awaits_choice || (state.experiment && !state.is_done_with_sliders());
  if (has_task) stop.summary.clear();
  const bool holds_outcomes = frame.document.world() == gui::World::kSimulated && frame.view.screen.shows_stop();
  if (stop.outcome && stop.outcome->was_played && holds_outcomes && !gui::does_homework(*frame.models)) {
    if (stop.headline.empty() && stop.text.empty()) stop.headline = stop.outcome->question.ask;
    stop.outcome = storyboard::Outcome{{.why = stop.outcome->why}};
  }
  return stop;
}

/// A model answer keeps its numbered parts.
std::string copied_recap(const course::Lesson& lesson, i18n::Language language) {
  std::string text;
  for (const course::Paragraph& part : course::paragraphs_of(lesson.model_answer.in(language))) {
    if (!part.marker.empty()) text += part.marker + " ";
    for (const course::Span& span : part.spans) text += span.text;
    text += "\n";
  }
  return text.empty() ? course::plain_text(lesson.summary.in(language) + "\n\n" + lesson.conditions.in(language))
                      : text;
}

/// Continue is quiet while the learner has something to do or to watch.
gui::ButtonSpec continue_button(const gui::Frame& frame, const storyboard::Stop& stop, bool is_moving) {
  const auto quiet = [&](i18n::Key label) {
    return gui::ButtonSpec{.id = "lesson/next", .text = frame.words(label), .key = "Enter", .frame = false};
  };
  const auto& state = frame.model<turns::TurnState>();
  if (frame.view.playback.waiting) return quiet("turn.waiting");
  if (is_moving || state.is_sweeping) return quiet("turn.skip");
  gui::ButtonSpec onward = {
      .id = stop.is_last ? "lesson/go-on" : "lesson/next", .text = stop.onward, .key = "Enter", .primary = true};
  if (stop.consequence) {
    const bool passes_over =
        frame.view.tried && frame.view.tried->branch.outcome && !frame.view.tried->branch.outcome->covers.empty();
    if (passes_over) {
      onward.text = frame.words("gui.next");
      return onward;
    }
    if (const std::string label = rewind_label(frame, stop); !label.empty()) onward.text = label;
    return onward;
  }
  if (gui::homework_awaits_submit(*frame.models, frame.document)) {
    onward.text = frame.words("homework.submit");
    return onward;
  }
  if (stop.turn != nullptr && stop.turn->kind == script::TurnKind::kAct && !stop.turn->own_option()) {
    onward.primary = false;
    onward.frame = false;
    if (!stop.is_last) onward.text = frame.words("turn.skip");  // The next run's name could give the answer away.
    return onward;
  }
  if (gui::homework_needs_answer(*frame.models, frame.document) && !stop.is_last) return quiet("homework.choose");
  if (stop.turn != nullptr &&
      (stop.turn->kind == script::TurnKind::kAct || (state.experiment && !state.is_done_with_sliders())))
    return quiet("turn.do_it");
  return onward;
}

}  // namespace

std::vector<Control> skipped_buttons(const gui::Frame& frame) {
  const course::LessonProgress progress = frame.learner.progress_of(*frame.document.lesson());
  const size_t count = gui::skipped_questions(frame.document, progress).size();
  if (count == 0 || progress.finished || frame.document.lesson()->review || gui::does_homework(*frame.models))
    return {};
  const std::string text = i18n::tr(frame.ui.language, "route.answer_skipped", count);
  const std::string tip = frame.words("route.answer_skipped_tip");
  return {asks(frame, {.id = "lesson/skipped", .text = text, .tooltip = tip, .on = true}, gui::cmd::AnswerSkipped{})};
}

Block recap_heading(const gui::Frame& frame) {
  const bool is_finished =
      frame.learner.progress_of(*frame.document.lesson()).finished && !gui::does_homework(*frame.models);
  Block heading = is_finished ? note(frame.words("recap.finished"), false, scene::Role::kOk)
                              : note(frame.words("gui.summary"), true);
  if (is_finished) heading.id = "lesson/finished";
  return heading;
}

Control copy_recap_button(const gui::Frame& frame) {
  const bool has_answer = !frame.document.lesson()->model_answer.in(frame.ui.language).empty();
  return {{.id = "lesson/copy", .text = frame.words(has_answer ? "recap.copy_answer" : "gui.code.copy")},
          [&frame, has_answer] {
            ImGui::SetClipboardText(copied_recap(*frame.document.lesson(), frame.ui.language).c_str());
            frame.ask(gui::cmd::ShowNotice{frame.words(has_answer ? "recap.copied_answer" : "recap.copied"),
                                           /*is_success=*/true});
          },
          frame.view.narrow ? "" : "ctrl+c"};
}

std::vector<Control> play_on_offer(const gui::Frame& frame) {
  const bool is_offered = !gui::does_homework(*frame.models) && course::is_built_in_lesson(frame.document.file());
  if (!is_offered || !free_play::has_play(frame.document.id())) return {};
  return {asks(frame,
               {.id = "lesson/play-on", .text = frame.words("free.play_on"), .icon = gui::Icon::kPlay, .on = true},
               gui::cmd::PlayOn{}, frame.view.narrow ? "" : "shift+enter")};
}

Content lesson_content(const gui::Frame& frame, const storyboard::Stop& described) {
  const gui::Presenter& presenter = frame.view.presenter;
  const storyboard::Stop stop = for_learner(frame, described);
  Content content = with_options(frame, stop);
  content.exhibits.front().follows_run = true;
  content.clients = client_colors(frame.document.scenario());
  const bool is_trying = frame.model<turns::TurnState>().is_trying;
  const bool is_on_way = frame.view.playback.until || frame.model<turns::TurnState>().awaits_live_run;
  const bool is_moving = is_trying || (frame.view.screen.shows_stop() && is_on_way);
  if (is_moving && !is_trying) {
    content.text.resize(kPositionBlocks);
    content.text.push_back(strong(motion_heading(frame, stop), layout::Size::kNarration));
  }
  if (is_moving) add_captions(frame, is_trying ? kOutcomeCaptionsMax : kCaptionsMax, content.text);
  if (stop.consequence) content.id += stop.consequence->headline;
  if (presenter.on()) {
    content.id += std::to_string(static_cast<int>(presenter.slide()));
    content.text.erase(content.text.begin());  // The presenter's bar has the position.
    if (presenter.discusses) {
      content.text.push_back(note(frame.words("vote.discuss"), false, scene::Role::kAccent));
    } else if (stop.question && stop.remark.empty() && !presenter.votes.empty()) {
      content.text.push_back(note(frame.words(presenter.votes.size() > 1 ? "vote.result_compared" : "vote.result")));
    }
    return content;
  }
  if (!is_moving) add_slider_conclusion(frame, content.text);
  if (!is_moving && !stop.consequence) add_learner_notes(frame, stop, content.text);
  if (!is_moving && stop.consequence && !stop.summary.empty()) add_recap_frame(frame, content.text);
  if (!is_moving && stop.is_last) {
    // On a phone, sliders need all the room, so the offer goes into the toolbar.
    const bool is_crowded = frame.view.narrow && frame.model<turns::TurnState>().experiment;
    std::vector<Control> offers = play_on_offer(frame);
    if (!stop.summary.empty() && stop.situation.empty()) offers.insert(offers.begin(), copy_recap_button(frame));
    if (is_crowded) {
      content.exits = std::move(offers);
    } else {
      content.text.push_back(buttons(std::move(offers)));
    }
  }
  const gui::ButtonSpec back = {
      .id = "lesson/back", .text = frame.words("gui.previous"), .enabled = !stop.is_first || stop.consequence};
  content.back = asks(frame, back, gui::cmd::PreviousStep{});
  const gui::ButtonSpec replay = {.id = "lesson/replay",
                                  .tooltip = frame.words("turn.replay") + "  " + frame.key_of(gui::cmd::ReplayMotion{}),
                                  .icon = gui::Icon::kReplay,
                                  .enabled = frame.model<turns::TurnState>().can_replay};
  content.replay = asks(frame, replay, gui::cmd::ReplayMotion{});
  content.next = asks(frame, continue_button(frame, stop, is_moving), gui::cmd::NextStep{});
  if (!is_moving && !frame.view.playback.waiting) protect_question(frame, content);
  return content;
}

}  // namespace lockstep::stop
