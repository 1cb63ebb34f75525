// A controller owns the state of one feature and handles its commands.
#pragma once

#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "gui/model/problem_text.h"
#include "gui/model/workspace.h"
#include "i18n/messages.h"

namespace lockstep::gui {

struct GuiOptions;

class Controller {
 public:
  explicit Controller(Workspace& workspace) : workspace_(workspace), view_(workspace.view) {}
  virtual ~Controller() = default;
  Controller(const Controller&) = delete;
  Controller& operator=(const Controller&) = delete;

  /// Called first in each frame, with the time since the last one.
  virtual void update(double /*seconds*/) {}
  /// Called after the keys' commands have run.
  virtual void before_draw() {}
  /// Called after the panels' commands have run.
  virtual void after_frame(double /*seconds*/) {}

  /// Updates this feature's part of View::saved, and adds to `screen` what it has put on the screen.
  virtual void save_state(nlohmann::json& /*screen*/) {}
  /// Called once at the start. `screen` is null if the window is to show something else.
  virtual void restore_state(const nlohmann::json& /*screen*/) {}

  /// True while the window must draw continuously.
  virtual bool busy() const { return false; }
  /// Seconds until an idle window must draw again.
  virtual std::optional<double> wake_after() const { return std::nullopt; }
  /// Polled while the window is idle; true wakes it.
  virtual bool file_has_changed() const { return false; }
  /// How often an idle window must call has_news(), which costs no frame unless it returns true.
  virtual std::optional<double> poll_seconds() const { return std::nullopt; }
  virtual bool has_news() const { return false; }

 protected:
  /// Subscribes to command C. The handler takes a `const C&` or nothing.
  template <TypedCommand C, class Handler>
  void on(Handler handler) {
    workspace_.subscribe(typeid(C), std::unique_ptr<CommandHandler>(new TypedHandler<C, Handler>(handler)));
  }

  /// Shows a catalog message as a notice.
  template <class... Arguments>
  void notify(std::string_view key, const Arguments&... arguments) {
    workspace_.notice(i18n::tr(view_.language, key, arguments...));
  }
  /// Likewise, for something that has succeeded.
  template <class... Arguments>
  void notify_done(std::string_view key, const Arguments&... arguments) {
    workspace_.notice(i18n::tr(view_.language, key, arguments...), {.is_success = true});
  }
  void report(const scenario::Problem& problem) { workspace_.notice(problem_text(problem)); }

  Document& document() const { return *workspace_.document; }
  Tape& tape() const { return document().tape(); }

  Workspace& workspace_;
  View& view_;

 private:
  /// Calls a handler with the command of type C, or without it if the handler takes no argument.
  template <class C, class Handler>
  class TypedHandler final : public CommandHandler {
   public:
    explicit TypedHandler(const Handler& handler) : handler_(handler) {}

    void handle([[maybe_unused]] const AnyCommand& command) const override {
      if constexpr (requires { handler_(); }) {
        handler_();
      } else {
        handler_(command.as<C>());
      }
    }

   private:
    Handler handler_;
  };
};

using ControllerFactory = std::unique_ptr<Controller>(Workspace&, const GuiOptions&);

/// One of each controller, in the order in which their hooks are called.
std::vector<std::unique_ptr<Controller>> all_controllers(Workspace& workspace, const GuiOptions& options);

}  // namespace lockstep::gui
