#include "gui/widgets/output_view.h"

#include <algorithm>
#include <sstream>

#include "gui/widgets/code_block.h"

namespace lockstep::gui {

void draw_output(const Ui& ui, const std::string& text) {
  constexpr size_t kValuesAt = 28;  // where the numbers of `mntr` stand
  std::string code;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line);) {
    const size_t tab = line.find('\t');
    if (tab != std::string::npos) line.replace(tab, 1, tab == 0 ? 4 : kValuesAt - std::min(kValuesAt - 2, tab), ' ');
    code += line + "\n";
  }
  code_block(ui, {.code = code, .language = kConsoleLanguage});
}

}  // namespace lockstep::gui
