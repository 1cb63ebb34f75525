// The URL fragment for what is on the screen. link.h opens it again.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "gui/shell/application.h"
#include "gui/shell/pages.h"

namespace lockstep::gui {

struct Address {
  /// The page or document without the position in it. Each new place gets a history entry.
  std::string place;
  /// nullopt for a run that cannot be opened by name.
  std::optional<std::string> fragment;
};

class Addresses {  // NOLINT(bugprone-exception-escape): nlohmann::json
 public:
  Address of_screen(const App& app);
  /// Of the open document, even if a page covers it. Without the language.
  Address of_document(const App& app);
  /// The file holds a lesson that came in a link, so its address has these fields instead of the path.
  void carry(const std::string& file, std::string fields) { carried_[file] = std::move(fields); }

 private:
  /// Of a document outside the sandbox, without the faults that were injected into it.
  Address of_unchanged_document(const App& app) const;
  std::string sandbox_field(const nlohmann::json& source);

  std::map<std::string, std::string> carried_;
  nlohmann::json scenario_;  // the one that was last encoded
  std::string encoded_;
};

/// "name=value", with the value escaped.
std::string link_field(const std::string& name, const std::string& value);

/// For automation: "lesson/variant/event" of each run on the screen, separated by spaces, as the book's figures have it.
std::string shown_moments(const App& app);

inline std::string address_name(Page page) { return page_name(page); }

}  // namespace lockstep::gui
