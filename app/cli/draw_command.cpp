// `lockstep draw`: exports one image of a run.
#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/progress_line.h"
#include "cli/shared_options.h"
#include "cli/slides_command.h"
#include "course/assessment/checkpoint_lesson.h"
#include "i18n/messages.h"

#if LOCKSTEP_WITH_EXPORT
#include "cli/lesson_steps.h"
#include "cli/playing.h"
#include "cli/subject.h"
#include "course/lecture/playlist.h"
#include "export/draw.h"
#include "export/pango_measure.h"
#include "export/picture.h"
#include "export/storyboard_sheets.h"
#include "platform/output.h"
#include "storyboard/clips.h"

namespace lockstep {

using scenario::Result;

namespace {

int checkpoint_storyboard_command(const DrawCommand& command) {
  const ProgressLine progress(i18n::diagnostic("cli.working.writing", command.out));
  const auto checkpoint = course::make_checkpoint(command.file.substr(course::kCheckpointScheme.size()),
                                                  command.seed.value_or(lecture::kDefaultCheckpointSeed));
  if (!checkpoint) return complain(checkpoint.problems());
  return exit_code_for(picture::write_checkpoint_storyboard(
      checkpoint.value(), {command.size, command.theme, command.language}, command.out));
}

int storyboard_command(const DrawCommand& command) {
  const bool is_checkpoint = command.file.starts_with(course::kCheckpointScheme);
  const std::pair<const char*, std::string> excluded[] = {
      {"--at", command.at}, {"--variant", is_checkpoint ? command.variant : ""}, {"--client", command.chosen}};
  for (const auto& [name, value] : excluded) {
    if (!value.empty()) return complain({bad_argument(name, i18n::diagnostic("cli.draw.not_with_storyboard"))});
  }
  if (is_checkpoint) return checkpoint_storyboard_command(command);
  Result<course::Opened> opened = open_input(command.file);
  if (!opened) return complain(opened.problems());
  const ProgressLine progress(i18n::diagnostic("cli.working.writing", command.out));
  const auto& lesson = opened.value().lesson;
  const bool is_plain_run = lesson == nullptr && opened.value().challenge == nullptr;
  const bool is_variant = lesson != nullptr && !command.variant.empty();
  if (is_plain_run || is_variant) {
    const Result<trace::Trace> run = run_of(opened.value(), command.variant);
    if (!run) return complain(run.problems());
    if (!storyboard::fits_picture(run.value()))
      return complain({{command.file, "", i18n::diagnostic("cli.no_picture")}});
    return exit_code_for(
        picture::write_run_storyboard(run.value(), {command.size, command.theme, command.language}, command.out));
  }
  if (lesson == nullptr) return complain({{command.file, "", i18n::diagnostic("cli.draw.needs_steps")}});
  return exit_code_for(
      picture::write_storyboard(*lesson, {command.size, command.theme, command.language}, command.out));
}

int write_image(const DrawCommand& command, const trace::Trace& run, const storyboard::StopPicture& still) {
  if (const auto stranger = unknown_client(run, command.chosen)) return complain({*stranger});
  const picture::PangoMeasure measure;
  const scene::Scene image =
      picture::picture_of({{still.draw}}, measure, {command.size, command.font_px, command.language, command.chosen});
  return exit_code_for(picture::draw(image, scene::palette_of(command.theme), command.out));
}

int draw_step(const DrawCommand& command, const course::Opened& opened) {
  const Result<NamedStep> step = named_step(opened, command.variant, "--at", command.at);
  if (!step) return complain(step.problems());
  const storyboard::AtStep place = storyboard::place_of(*opened.lesson, *step.value().script, step.value().stop);
  const storyboard::Stop stop = describe(place, {command.language, storyboard::Audience::kPaper});
  if (!stop.figures.empty()) return write_image(command, *place.run, stop.figures.front().still());
  // A code review's listing has no picture of its own.
  return write_image(command, *place.run, still_at(storyboard::RunLog(*place.run), place.at, command.language));
}

}  // namespace

int draw_command(const DrawCommand& command) {
  if (command.storyboard) return storyboard_command(command);
  const Result<picture::Format> format = picture::format_of(command.out);
  if (!format) return complain(format.problems());
  if (const auto wrong = scenario::output_problem(command.out)) return complain({*wrong});
  Result<course::Opened> opened = open_input(command.file);
  if (!opened) return complain(opened.problems());
  const ProgressLine progress(i18n::diagnostic("cli.working.writing", command.out));
  if (names_step(command.at)) return draw_step(command, opened.value());
  const Result<trace::Trace> trace =
      trace_of(opened.value(), {.file = command.file, .variant = command.variant, .language = command.language});
  if (!trace) return complain(trace.problems());
  const Result<int64_t> index = event_at(trace.value(), "--at", command.at);
  if (!index) return complain(index.problems());
  const storyboard::RunLog log(trace.value());
  return write_image(command, trace.value(), still_at(log, index.value(), command.language));
}

}  // namespace lockstep
#else
int lockstep::draw_command(const DrawCommand&) { return complain({missing_part("draw", Part::kExport)}); }
#endif

void lockstep::declare_draw(cli::Command& command) {
  command.describe("cli.draw.summary", "cli.draw.footer");
  auto& options = command.make<DrawCommand>();
  auto& files = command.make<std::vector<std::string>>();
  bool& handout = command.make<bool>();
  bool& answers = command.make<bool>();
  bool& answer_sheet = command.make<bool>();
  bool& slides = command.make<bool>();
  auto& site = command.make<std::string>();
  auto& seed = options.seed;
  add_input(command, files, "cli.option.input").required();
  command.text("--out", "PICTURE", options.out, "cli.draw.out").required();
  command.text("--at", "MOMENT", options.at, "cli.draw.at");
  command.text("--variant", "ID", options.variant, "cli.option.variant");
  command.text("--client", "ID", options.chosen, "cli.option.client");
  auto& size = command.make<scene::Size>();
  add_size(command, size);
  add_font(command, options.font_px);
  add_theme(command, options.theme);
  command.flag("--storyboard", options.storyboard, "cli.draw.storyboard");
  command.flag("--handout", handout, "cli.draw.handout");
  command.flag("--slides", slides, "cli.draw.slides");
  command.text("--site", "URL", site, "cli.present.site");
  command.flag("--answers", answers, "cli.draw.answers");
  command.flag("--answer-sheet", answer_sheet, "cli.draw.answer_sheet");
  command.number("--seed", "N", seed, {}, "cli.present.seed");
  command.language(options.language);
  command.run = [&] {
    if (options.storyboard) options.size = {1366, 768};
    if (size.w > 0) options.size = size;
    if (handout && options.storyboard)
      return complain({bad_argument("--handout", i18n::diagnostic("cli.draw.not_with_storyboard"))});
    if (slides) {
      const std::pair<const char*, bool> others[] = {{"--handout", handout},
                                                     {"--storyboard", options.storyboard},
                                                     {"--at", !options.at.empty()},
                                                     {"--variant", !options.variant.empty()},
                                                     {"--client", !options.chosen.empty()},
                                                     {"--size", size.w > 0},
                                                     {"--font", options.font_px > 0},
                                                     {"--seed", seed.has_value()}};
      for (const auto& [name, is_given] : others) {
        if (is_given) return complain({bad_argument(name, i18n::diagnostic("cli.draw.not_with_slides"))});
      }
    }
    if (!site.empty() && !slides) return complain({bad_argument("--site", i18n::diagnostic("cli.draw.needs_slides"))});
    if (handout) return handout_command({files, options.out, answers, options.language, answer_sheet, seed});
    if (seed && !(options.storyboard && files.front().starts_with(course::kCheckpointScheme)))
      return complain({bad_argument("--seed", i18n::diagnostic("cli.draw.needs_checkpoint"))});
    if (answer_sheet) return complain({bad_argument("--answer-sheet", i18n::diagnostic("cli.draw.needs_handout"))});
    if (answers) return complain({bad_argument("--answers", i18n::diagnostic("cli.draw.needs_handout"))});
    if (files.size() > 1) return complain({bad_argument(files[1], i18n::diagnostic("cli.draw.one_file"))});
    options.file = files.front();
    return slides ? slides_command(options, site) : draw_command(options);
  };
}
