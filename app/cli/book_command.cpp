// `lockstep book`: exports the course as a static site.
#include <filesystem>

#include "cli/command_line.h"
#include "cli/commands.h"
#include "cli/parallel_tasks.h"
#include "cli/progress_line.h"
#include "cli/shared_options.h"
#include "i18n/messages.h"

#if LOCKSTEP_WITH_EXPORT
#include "export/book/book.h"
#endif

namespace lockstep {
namespace {

struct BookCommand {
  std::vector<std::string> files;
  std::string out;
  std::string app;
};

#if LOCKSTEP_WITH_EXPORT
int book_command(const BookCommand& command) {
  if (command.out.empty()) return complain({bad_argument("--out", i18n::diagnostic("error.book.no_folder"))});
  book::Options options = {command.out, command.files};
  std::error_code error;
  // The browser resolves ".." without following symbolic links.
  const std::filesystem::path beside =
      std::filesystem::absolute(command.out + "/" + options.app, error).lexically_normal();
  if (command.app.empty()) {
    options.app_missing = !std::filesystem::is_regular_file(beside, error);
  } else if (command.app.find_first_of(book::is_web_address(command.app) ? "#" : "#:\\") != std::string::npos) {
    return complain({bad_argument("--app " + command.app, i18n::diagnostic("error.book.app"))});
  } else {
    options.app = command.app;
  }
  const std::string activity = i18n::diagnostic("cli.working.writing", command.out);
  const ProgressLine progress(activity);
  options.run_tasks = parallel_runner(activity);
  if (const auto problems = book::write_book(options); !problems.empty()) return complain(problems);
  print_notice(i18n::diagnostic("cli.book.written", (std::filesystem::path(command.out) / "index.html").string()));
  if (options.app_missing) print_notice(i18n::diagnostic("cli.book.app_missing", beside.string()));
  return kExitDone;
}
#else
int book_command(const BookCommand& /*command*/) { return complain({missing_part("book", Part::kExport)}); }
#endif

}  // namespace

void declare_book(cli::Command& command) {
  command.describe("cli.book.summary", "cli.book.footer");
  auto& options = command.make<BookCommand>();
  add_input(command, options.files, "cli.book.files");
  command.text("--out", "DIR", options.out, "cli.book.out").required();
  command.text("--app", "ADDRESS", options.app, "cli.book.app");
  add_message_language(command);
  command.run = [&] { return book_command(options); };
}

}  // namespace lockstep
