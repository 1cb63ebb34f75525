// Shows an error to a user who started the program without a terminal.
#pragma once

#include <string>

namespace lockstep::gui {

/// Shows the text in a message box unless standard error is being read. If `page` names the browser version, the box
/// offers to open it. Only Windows waits for the answer. Linux needs zenity, kdialog or xmessage.
void show_error_box(const std::string& text, const std::string& page = {});
/// The same for an error in a file, which the box names even if it cannot show the text.
void show_file_error_box(const std::string& text, const std::string& file);

}  // namespace lockstep::gui
