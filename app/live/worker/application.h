// The code that a Worker runs one step at a time: a recipe, or calls to a real Curator mutex.
#pragma once

#include "live/worker/wire.h"
#include "recipes/deadlines.h"
#include "recipes/shelf.h"

namespace lockstep::live {

/// The members mean the same as the functions in recipes/shelf.h.
class Application {
 public:
  virtual ~Application() = default;
  virtual void handle(const recipes::Input& input, TimeUs now, recipes::Outputs& out) = 0;
  virtual bool ready() const = 0;
  virtual bool ended() const = 0;
  virtual bool listens() const { return true; }
  virtual bool awaits(recipes::DeadlineId) const { return true; }
  /// Without `writes_sent` and `inputs`, which the worker counts.
  virtual AppState state() const = 0;
};

class RecipeApplication final : public Application {
 public:
  explicit RecipeApplication(recipes::Recipe& recipe) : recipe_(recipe) {}

  void handle(const recipes::Input& input, TimeUs now, recipes::Outputs& out) override {
    recipes::handle(recipe_, input, now, out);
  }
  bool ready() const override { return recipes::ready(recipe_); }
  bool ended() const override { return recipes::ended(recipe_); }
  bool listens() const override { return recipes::listens(recipe_); }
  bool awaits(recipes::DeadlineId id) const override { return recipes::awaits(recipe_, id); }
  AppState state() const override {
    return {.belief = recipes::belief(recipe_),
            .token = recipes::token(recipe_),
            .line = recipes::line(recipe_),
            .at_line = ready(),
            .node = recipes::node(recipe_),
            .waits_for = recipes::waits_for(recipe_),
            .rounds_done = recipes::rounds_done(recipe_),
            .works = recipes::works(recipe_),
            .hold_count = recipes::hold_count(recipe_),
            .call_site = recipes::call_site(recipe_),
            .locks_held = recipes::locks_held(recipe_)};
  }

 private:
  recipes::Recipe& recipe_;
};

}  // namespace lockstep::live
