// Error messages of ZooKeeper and lock libraries, each with its cause and an event of a lesson's run that shows it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "i18n/language.h"
#include "trace/trace.h"

namespace lockstep::course {

struct ErrorMessage {
  std::string text;  ///< with "…" for each variable part
  std::string project;
  std::string source;                   ///< the file in the project's repository
  std::vector<std::string> signatures;  ///< any one of them identifies the message in a log; "…" is a short gap
};

struct ErrorRun {
  std::string lesson;
  std::string variant;  ///< empty: the lesson's own scenario
  trace::Event event;   ///< its lane and kind must match, and so must `what`, `peer` and `error` unless they are empty
  i18n::Text text;      ///< what the event shows, in Markdown

  /// The index of the first matching event, or of the deadlock that it begins.
  std::optional<int64_t> find_in(const trace::Trace& trace) const;
  /// The pointer of the client that the event is about; empty if there is none.
  std::string focus(const trace::Trace& trace) const;
};

struct KnownError {
  std::string id;
  std::vector<ErrorMessage> messages;
  i18n::Text cause;  ///< two sentences of Markdown
  ErrorRun run;

  /// Its id among the moments that links can open.
  std::string moment_id() const { return "error/" + id; }
};

using KnownErrors = std::vector<KnownError>;

scenario::Result<KnownErrors> parse_known_errors(const std::string& text, const std::string& file);
std::string known_errors_file();
/// The course's list. It is read on first use, to keep it out of start-up.
const scenario::Result<KnownErrors>& known_errors();
/// nullptr if no error has this moment id.
const KnownError* error_of_moment(const std::string& moment_id);

}  // namespace lockstep::course
