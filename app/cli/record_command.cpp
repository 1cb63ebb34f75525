// `lockstep record`: a span of a run as a moving picture.
#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/shared_options.h"
#include "i18n/messages.h"

#if LOCKSTEP_WITH_EXPORT

#include <cmath>
#include <iostream>

#include "cli/subject.h"
#include "export/film.h"
#include "export/route_film.h"
#include "platform/interruption.h"
#include "platform/output.h"
#include "platform/terminal.h"
#include "storyboard/run_log.h"

namespace lockstep {
namespace {

using scenario::Problem;
using scenario::Result;

/// Where the film begins and ends.
std::optional<Problem> set_span(const trace::Trace& trace, const RecordCommand& command, picture::FilmOptions& film) {
  const Result<int64_t> first = event_at(trace, "--from", command.from.empty() ? "0" : command.from);
  if (!first) return first.problems().front();
  const Result<int64_t> last = event_at(trace, "--to", command.to);
  if (!last) return last.problems().front();
  if (last.value() < first.value())
    return bad_argument("--to " + command.to, i18n::diagnostic("cli.record.reversed", command.from));
  film.first = first.value();
  film.last = last.value();
  return std::nullopt;
}

/// "37 %", over and over in the same place.
bool tell_progress(int64_t done, int64_t all) {
  std::cerr << "\r" << done * 100 / all << " %" << (done == all ? "\n" : "") << std::flush;
  return true;
}

}  // namespace

int record_command(const RecordCommand& command) {
  if (const auto wrong = scenario::output_problem(command.out)) return complain({*wrong});
  if (const auto lacking = picture::film_problem(command.out)) return complain({*lacking});
  Result<course::Opened> opened = course::open_file(command.file);
  if (!opened) return complain(opened.problems());
  picture::FilmOptions film{.theme = command.theme, .speed = command.speed, .fps = command.fps};
  film.picture = {.size = command.size,
                  .font_px = command.font_px,
                  .language = command.language,
                  .title = title_of(opened.value(), command.language),
                  .chosen = command.chosen};
  const course::Lesson* lesson = opened.value().lesson.get();
  if (command.route && lesson == nullptr)
    return complain({bad_argument("--route", i18n::diagnostic("cli.record.no_route", command.file))});
  if (command.route && !(command.variant + command.from + command.to).empty())
    return complain({bad_argument("--route", i18n::diagnostic("cli.record.route_alone"))});
  const Result<trace::Trace> trace = run_of(opened.value(), command.variant);
  if (!trace) return complain(trace.problems());
  if (command.storyboard && (command.route || !(command.from + command.to + command.chosen).empty()))
    return complain({bad_argument("--storyboard", i18n::diagnostic("cli.record.storyboard_alone"))});
  if (command.storyboard && !storyboard::fits_picture(trace.value()))
    return complain({{command.file, "", i18n::diagnostic("cli.no_picture")}});
  if (const auto wrong = set_span(trace.value(), command, film)) return complain({*wrong});
  if (const auto stranger = unknown_client(trace.value(), command.chosen)) return complain({*stranger});
  if (terminal::is_terminal(terminal::Stream::kError)) film.go_on = tell_progress;
  const RemovedOnInterruption half_written(scenario::part_of(command.out));
  if (command.storyboard) return exit_code_for(picture::record_stops(trace.value(), film, command.out));
  if (command.route) return exit_code_for(picture::record_route(*lesson, film, command.out));
  return exit_code_for(picture::record(trace.value(), film, command.out));
}

}  // namespace lockstep
#else
int lockstep::record_command(const RecordCommand&) { return complain({missing_part("record", Part::kExport)}); }
#endif

void lockstep::declare_record(cli::Command& command) {
  command.describe("cli.record.summary", "cli.record.footer");
  auto& options = command.make<RecordCommand>();
  add_input(command, options.file, "cli.option.input").required();
  command.text("--out", "VIDEO", options.out, "cli.record.out").required();
  command.text("--from", "MOMENT", options.from, "cli.record.from");
  command.text("--to", "MOMENT", options.to, "cli.record.to");
  command.flag("--route", options.route, "cli.record.route");
  command.flag("--storyboard", options.storyboard, "cli.record.storyboard");
  add_speed(command, options.speed);
  command.number("--fps", "N", options.fps, {1, 50}, "cli.record.fps");
  command.text("--variant", "ID", options.variant, "cli.option.variant");
  command.text("--client", "ID", options.chosen, "cli.option.client");
  add_size(command, options.size);
  add_font(command, options.font_px);
  add_theme(command, options.theme);
  command.language(options.language);
  command.run = [&] { return record_command(options); };
}
