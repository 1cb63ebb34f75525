#include "export/storyboard_sheets.h"

#include <fmt/format.h>

#include <filesystem>
#include <memory>
#include <nlohmann/json.hpp>
#include <ostream>

#include "base/paths.h"
#include "course/assessment/checkpoint_lesson.h"
#include "course/catalog/lesson_numbers.h"
#include "course/lesson/prose.h"
#include "export/draw.h"
#include "export/pango_measure.h"
#include "i18n/messages.h"
#include "platform/output.h"
#include "scene/canvas.h"
#include "scene/line_breaks.h"
#include "storyboard/board.h"
#include "storyboard/choices.h"
#include "storyboard/labels.h"
#include "storyboard/picture_parts.h"
#include "storyboard/run_log.h"
#include "storyboard/screen.h"

namespace lockstep::picture {
namespace {

storyboard::Screen screen_for(scene::Size window) {
  constexpr float kPortraitAspect = 1.15F;
  return storyboard::screen_of({0, 0, window.w, window.h}, window.h > kPortraitAspect * window.w);
}

/// Text that runs down a column.
class TextColumn {
 public:
  TextColumn(scene::Canvas& canvas, scene::Rect rect, float px)
      : canvas_(canvas), line_{rect.x + px, rect.y + px, rect.w - 2 * px, 1.6F * px}, px_(px) {}

  void write(const std::string& markdown, scene::Font font = scene::Font::kSans,
             scene::Role role = scene::Role::kText) {
    for (const course::Paragraph& paragraph : course::paragraphs_of(markdown)) {
      std::string words = paragraph.marker.empty() ? "" : paragraph.marker + " ";
      for (const course::Span& span : paragraph.spans)
        words += span.code ? span.text : course::built_in_numbers().replace_ids(span.text);
      for (const std::string& part : scene::wrap_lines(canvas_.measure(), words, {font, px_}, line_.w)) {
        canvas_.text(line_, part, {{font, px_}, {.role = role}});
        line_.y += line_.h;
      }
      line_.y += 0.5F * px_;
    }
  }

 private:
  scene::Canvas& canvas_;
  scene::Rect line_;
  float px_;
};

/// Writes an image of each stop, numbered in order, and then storyboard.json.
class StoryboardWriter {
  using Json = nlohmann::ordered_json;
  using Role = scene::Role;

 public:
  StoryboardWriter(const StoryboardOptions& options, const std::string& folder)
      : options_(options), folder_(folder), screen_(screen_for(options.size)) {}

  std::optional<scenario::Problem> write(const storyboard::Board& board) {
    if (auto problem = make_folder()) return problem;
    for (size_t stop = 0; stop < board.script().stops.size(); ++stop) {
      if (auto problem = write_stop(board, stop)) return problem;
      if (auto problem = write_choices(board, stop)) return problem;
    }
    if (auto problem = write_comparison(board)) return problem;
    return write_index(board.lesson().id);
  }

  std::optional<scenario::Problem> write(const course::Checkpoint& checkpoint) {
    if (auto problem = make_folder()) return problem;
    for (size_t index = 0; index < checkpoint.questions.size(); ++index) {
      const storyboard::Stop question =
          describe(storyboard::AtCheckpoint{&checkpoint.questions[index], index}, {options_.language});
      const Json view = question.figures.empty() ? Json() : view_name(question.figures.front().still().shown);
      if (auto problem = add_stop(question, view, {}, stop_look())) return problem;

      const auto lesson = std::make_shared<const course::Lesson>(course::explanation_lesson(checkpoint, index));
      const course::Script script = course::compile_script(lesson);
      if (script.problem) return script.problem;
      const storyboard::AtStep place = storyboard::place_of(*lesson, script, script.stops.size() - 1);
      storyboard::Stop run = describe(place, {options_.language});
      run.id = question.id + "-run";
      run.situation.clear();
      const views::VisibleItems shown = run.figures.front().still().shown;
      const motion::Motion motion = motion::direct(*place.run, place.from, place.at, shown, options_.language);
      if (auto problem = add_stop(run, view_name(shown), motion, stop_look())) return problem;
    }
    return write_index(std::string(course::kCheckpointScheme) + checkpoint.chapter);
  }

  std::optional<scenario::Problem> write(const storyboard::RunLog& log) {
    if (auto problem = make_folder()) return problem;
    int64_t from = trace::kNoEvent;
    for (const int64_t at : log.stops()) {
      const storyboard::Stop stop = describe(storyboard::AtRun{&log, at}, {options_.language});
      const views::VisibleItems shown = stop.figures.front().still().shown;
      const motion::Motion motion = motion::direct(log.run(), from, at, shown, options_.language);
      from = at;
      if (auto problem = add_stop(stop, view_name(shown), motion, stop_look())) return problem;
      stops_.back().update({{"caption", caption_at(log, at, options_.language)}, {"harms", !shown.damage.empty()}});
    }
    return write_index(log.run().header().scenario.name);
  }

 private:
  /// Of an automatic picture.
  static Json view_name(const views::VisibleItems& shown) {
    if (shown.view == views::Kind::kServers) return "servers";
    return shown.view == views::Kind::kTree ? "tree" : "stage";
  }

  std::optional<scenario::Problem> make_folder() const {
    std::error_code error;
    std::filesystem::create_directories(folder_, error);
    if (!error) return std::nullopt;
    return scenario::Problem{base::path_text(folder_), "",
                             i18n::diagnostic("error.file.write", i18n::translate_external(error.message()))};
  }

  std::optional<scenario::Problem> write_index(const std::string& id) const {
    const Json all = {{"lesson", id}, {"stops", stops_}};
    return scenario::write_file(base::path_text(folder_ / "storyboard.json"),
                                [&](std::ostream& out) { out << all.dump(2) << "\n"; });
  }

  static Json turn_name(const storyboard::Stop& stop) {
    if (stop.turn == nullptr) return stop.question ? Json("predict") : Json();
    if (stop.turn->kind == script::TurnKind::kAct) return "act";
    return stop.turn->kind == script::TurnKind::kPick ? "pick" : "vary";
  }

  std::optional<scenario::Problem> add(Json entry, const scene::Scene& image,
                                       const std::vector<views::Picture>& pictures) {
    size_t count = 0;
    float smallest_px = screen_.picture_px;
    for (const views::Picture& picture : pictures) {
      const storyboard::Labels labels = storyboard::labels_of(picture, measure_);
      count = std::max(count, labels.count);
      if (!labels.texts.empty()) smallest_px = std::min(smallest_px, labels.smallest_px);
    }
    const std::string name = fmt::format("{:02}.png", stops_.size() + 1);
    entry.update({{"image", name}, {"labels", count}, {"smallest_text_px", static_cast<int>(smallest_px)}});
    entry["parts"] = storyboard::parts_of(pictures.front());
    stops_.push_back(std::move(entry));
    return draw(image, scene::palette_of(options_.theme), base::path_text(folder_ / name));
  }

  void write_narration(const storyboard::Stop& stop, TextColumn column) const {
    for (const storyboard::Light& light : stop.lights)
      column.write(light.sign() + (" " + light.text), scene::Font::kSans, light.role());
    if (!stop.segments.empty()) column.write(stop.headline, scene::Font::kBold);
    column.write(stop.situation);
    if (stop.outcome) column.write(stop.outcome->why, scene::Font::kSans, Role::kTextDim);
    column.write(stop.text);
    if (stop.turn != nullptr) column.write(stop.prompt, scene::Font::kBold, Role::kWarn);
    if (stop.question) column.write(stop.question->ask, scene::Font::kBold);
    for (const storyboard::Option& option : stop.question ? stop.question->options : stop.actions) {
      const bool is_chosen = option.state == storyboard::OptionState::kChosen;
      column.write("- " + option.text, is_chosen ? scene::Font::kBold : scene::Font::kSans,
                   is_chosen || !stop.consequence ? Role::kText : Role::kTextDim);
    }
    if (!stop.consequence) return;
    column.write(stop.consequence->headline, scene::Font::kBold, stop.consequence->role());
    column.write(stop.consequence->text);
    column.write(stop.consequence->note, scene::Font::kSans, Role::kTextDim);
  }

  views::Look stop_look() const { return storyboard::stop_look(screen_, measure_, options_.language); }

  /// The whole screen, and the picture in it.
  std::pair<scene::Scene, views::Picture> sheet_of(const storyboard::Stop& stop, const views::Look& look) const {
    scene::Canvas canvas(options_.size, measure_);
    const float px = screen_.text_px;
    canvas.box(screen_.bar, 0, {.role = Role::kPanel});
    canvas.text({px, 0, screen_.bar.w - 2 * px, screen_.bar.h}, stop.title, {{scene::Font::kBold, px}});
    canvas.box(screen_.side, 0, {.role = Role::kPanel});
    write_narration(stop, {canvas, screen_.side, px});
    scene::Scene image = canvas.take();
    if (stop.figures.empty()) return {std::move(image), views::Picture()};
    const views::Picture picture = stop.figures.front().still().draw(look);
    scene::append(image, views::flatten(picture), {screen_.picture.x, screen_.picture.y});
    return {std::move(image), picture};
  }

  /// Adds them to the stop that was written last.
  std::optional<scenario::Problem> write_choices(const storyboard::Board& board, size_t index) {
    for (const auto& place : with_each_option(storyboard::place_of(board.lesson(), board.script(), index))) {
      const storyboard::Stop stop = describe(place, {options_.language});
      if (!stop.consequence) continue;
      const std::string name = fmt::format("{:02}-{}.png", stops_.size(), place.tried->option + 1);
      stops_.back()["choices"].push_back({{"label", option_label(place, options_.language)},
                                          {"image", name},
                                          {"outcome", stop.consequence->headline},
                                          {"harms", stop.consequence->tone == storyboard::Tone::kHarmful}});
      const scene::Scene image = sheet_of(stop, stop_look()).first;
      if (auto problem = draw(image, scene::palette_of(options_.theme), base::path_text(folder_ / name)))
        return problem;
    }
    return std::nullopt;
  }

  std::optional<scenario::Problem> write_stop(const storyboard::Board& board, size_t index) {
    const storyboard::Stop stop = board.described(index);
    if (stop.figures.empty()) return std::nullopt;
    const bool is_directed = storyboard::is_directed(board.lesson());
    const Json view = is_directed ? Json(board.direction(index).view) : view_name(board.shown(index, true));
    return add_stop(stop, view, board.motion(index), board.look_at(index, stop_look(), true));
  }

  std::optional<scenario::Problem> add_stop(const storyboard::Stop& stop, const Json& view,
                                            const motion::Motion& motion, const views::Look& look) {
    const auto [image, picture] = sheet_of(stop, look);
    Json keys = Json::array();
    for (const motion::Shot& shot : motion.shots) {
      if (shot.continues) keys.back()["ms"] = keys.back()["ms"].get<int32_t>() + shot.ms;
      if (!shot.continues && !shot.caption.empty()) keys.push_back({{"caption", shot.caption}, {"ms", shot.ms}});
    }
    const bool moves = !motion.shots.empty() && motion.shots.front().position != motion.shots.back().position;
    return add({{"id", stop.id},
                {"view", view},
                {"turn", turn_name(stop)},
                {"play_ms", moves ? motion.ms() : motion::kFadeMs},
                {"key_events", keys}},
               image, {picture});
  }

  std::optional<scenario::Problem> write_comparison(const storyboard::Board& board) {
    if (board.script().comparison.empty()) return std::nullopt;
    const storyboard::Stop stop =
        describe(storyboard::comparison_of(board.lesson(), board.script()), {options_.language});
    const views::Look look = storyboard::side_look(screen_, measure_, options_.language);
    const scene::Rect& area = screen_.picture;
    const float heading = area.w - look.size.w;
    scene::Canvas canvas(options_.size, measure_);
    std::vector<views::Picture> sides;
    for (const storyboard::Figure& side : stop.figures) {
      const float top = area.y + look.size.h * static_cast<float>(sides.size());
      TextColumn(canvas, {area.x, top, heading, look.size.h}, screen_.text_px)
          .write(side.title + "\n\n" + side.conclusion, scene::Font::kBold);
      sides.push_back(side.still().draw(look));
    }
    TextColumn(canvas, screen_.side, screen_.text_px).write(stop.summary);
    scene::Scene image = canvas.take();
    scene::append(image, views::flatten(sides[0]), {heading, area.y});
    scene::append(image, views::flatten(sides[1]), {heading, area.y + look.size.h});
    return add({{"id", stop.id},
                {"view", storyboard::direction_of(board.lesson(), board.lesson().route.compare[0]).view},
                {"turn", nullptr},
                {"play_ms", 0},
                {"key_events", Json::array()}},
               image, sides);
  }

  const StoryboardOptions& options_;
  const std::filesystem::path folder_;
  const storyboard::Screen screen_;
  const PangoMeasure measure_;
  Json stops_ = Json::array();
};

}  // namespace

std::optional<scenario::Problem> write_storyboard(const course::Lesson& lesson, const StoryboardOptions& options,
                                                  const std::string& folder) {
  const course::Script script = course::compile_script(std::make_shared<const course::Lesson>(lesson));
  if (script.problem) return script.problem;
  return StoryboardWriter(options, folder).write(storyboard::Board(lesson, script, options.language));
}

std::optional<scenario::Problem> write_run_storyboard(const trace::Trace& run, const StoryboardOptions& options,
                                                      const std::string& folder) {
  return StoryboardWriter(options, folder).write(storyboard::RunLog(run));
}

std::optional<scenario::Problem> write_checkpoint_storyboard(const course::Checkpoint& checkpoint,
                                                             const StoryboardOptions& options,
                                                             const std::string& folder) {
  return StoryboardWriter(options, folder).write(checkpoint);
}

}  // namespace lockstep::picture
