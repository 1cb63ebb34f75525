// The course as a static site. See docs/book.md.
#pragma once

#include <string>
#include <vector>

#include "base/problem.h"
#include "base/task_runner.h"

namespace lockstep::book {

struct Options {
  std::string folder;
  std::vector<std::string> own_lessons;  ///< files, or folders of them
  std::string app = "../lockstep.html";  ///< the browser version: a web address, or a path relative to `folder`
  bool app_missing = false;              ///< links to it then explain what the reader needs
  base::TaskRunner run_tasks = base::run_in_turn;  ///< makes the pages
};

/// Whether the address has a scheme that the book links to.
bool is_web_address(const std::string& address);

/// Writes nothing unless all input is valid. The folder must be new, empty or an earlier book, which is replaced.
[[nodiscard]] std::vector<scenario::Problem> write_book(const Options& options);

}  // namespace lockstep::book
