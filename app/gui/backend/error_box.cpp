#include "gui/backend/error_box.h"

#include <sys/stat.h>
#include <unistd.h>

#include "i18n/messages.h"
#include "platform/posix/shell.h"
#include "platform/system.h"

namespace lockstep::gui {
namespace {

/// $1 is the text, and $2 the page or empty. xmessage shows only Latin letters and does not wrap, so it gets $3.
constexpr const char* kErrorBoxScript = R"(
kind=error kde_kind=error buttons=OK:1
if [ "$2" ]; then kind=question kde_kind=yesno buttons=Yes:0,No:1; fi
{
  if command -v zenity; then zenity "--$kind" --title=Lockstep --width=480 --no-markup "--text=$1"
  elif command -v kdialog; then kdialog --title Lockstep "--$kde_kind=$1"
  else xmessage -center -title Lockstep -buttons "$buttons" "$3"
  fi && [ "$2" ] && xdg-open "$2"
} &)";

/// A desktop's launcher sends standard error to a log file, a socket or /dev/null.
bool standard_error_is_read() {
  struct stat status = {};
  return isatty(STDERR_FILENO) != 0 || (fstat(STDERR_FILENO, &status) == 0 && S_ISFIFO(status.st_mode));
}

}  // namespace

void show_error_box(const std::string& text, const std::string& page) {
  if (standard_error_is_read() || !platform::has_display()) return;
  const auto with_question = [&](const std::string& message, i18n::Language language) {
    return page.empty() ? message : message + "\n" + i18n::tr(language, "error.window.open_page");
  };
  const std::string plain = i18n::tr(i18n::Language::kEn, "error.window.see_terminal");
  platform::run_shell_script(kErrorBoxScript, {with_question(text, i18n::diagnostic_language()), page,
                                               with_question(plain, i18n::Language::kEn)});
}

}  // namespace lockstep::gui
