#include "course/lesson/step_links.h"

#include <algorithm>
#include <charconv>
#include <utility>
#include <vector>

#include "course/lesson/route.h"
#include "i18n/messages.h"

namespace lockstep::course {
namespace {

std::vector<StepPlace> numbered_steps(const Lesson& lesson, bool on_route, std::optional<size_t> variant) {
  return on_route ? script_steps(lesson) : run_steps(lesson, variant);
}

class StepLinkReader {
 public:
  StepLinkReader(const Lesson& lesson, std::map<std::string, std::string> fields, const std::string& name,
                 i18n::Language language)
      : lesson_(lesson),
        fields_(std::move(fields)),
        name_(name),
        language_(language),
        on_route_(!fields_.contains("variant") && !fields_.contains("step") &&
                  (fields_.contains("route") || !lesson.route.segments.empty())),
        has_verdict_(fields_.contains("verdict")),
        variant_(variant_named(lesson, fields_["variant"])),
        steps_(numbered_steps(lesson, on_route_, variant_)) {}

  scenario::Result<LinkedStep> read() {
    if (variant_id(lesson_, variant_) != fields_["variant"]) {
      std::string known;
      for (const Variant& one : lesson_.variants) known += (known.empty() ? "" : ", ") + one.id;
      return problem("web.link.variant", fields_["variant"], known.empty() ? "-" : known);
    }
    if (!fields_["at"].empty() && !lesson_.beats.empty()) return by_id(fields_["at"]);
    return by_number();
  }

 private:
  template <class... Values>
  scenario::Problem problem(i18n::Key key, const Values&... values) const {
    return {"", "", i18n::tr(language_, key, name_, values...)};
  }

  /// 0 if it is no number.
  size_t number(const std::string& field) {
    const std::string& text = fields_[field];
    if (text.empty()) return 1;
    size_t value = 0;
    const char* const end = text.data() + text.size();
    return std::from_chars(text.data(), end, value).ptr == end ? value : 0;
  }
  std::string number_field() const { return on_route_ ? "route" : "step"; }

  bool is_judged_at(const StepPlace& question, const StepPlace& step) const {
    return question.segment == step.segment && question.step <= step.step && step_at(lesson_, question).predict;
  }

  scenario::Result<LinkedStep> by_number() {
    const size_t step = number(number_field());
    if (steps_.empty() && step == 1) return LinkedStep();  // the start of a challenge
    if (steps_.empty() || step < 1) {
      const size_t last = steps_.size() + (on_route_ && !lesson_.route.compare.empty() ? 1 : 0);
      return problem("web.link.step", fields_[number_field()], std::max<size_t>(last, 1));
    }
    if (has_verdict_ && number("verdict") < 1) return problem("web.link.verdict", fields_["verdict"]);
    if (step > steps_.size()) return last_stop();
    const StepPlace& place = steps_[step - 1];
    const size_t asked = number("verdict");
    if (has_verdict_ && asked <= step && is_judged_at(steps_[asked - 1], place))
      return LinkedStep{place, steps_[asked - 1].step};
    return with_verdict({place});
  }

  /// The number finds the nearest step once this one has been removed.
  scenario::Result<LinkedStep> by_id(const std::string& id) {
    if (id == kComparisonId && on_route_ && !steps_.empty()) return last_stop();
    std::optional<size_t> index = find_step(lesson_, steps_, id);
    if (!index && fields_.contains(number_field()) && !steps_.empty())
      index = std::clamp<size_t>(number(number_field()), 1, steps_.size()) - 1;
    if (index) return with_verdict({steps_[*index]});
    const size_t beat = index_of(lesson_.beats, id);
    if (beat < lesson_.beats.size() && !variant_) return LinkedStep{usual_place(lesson_, beat)};
    return problem("web.link.at", id);
  }

  LinkedStep last_stop() const { return {steps_.back(), {}, on_route_ && !lesson_.route.compare.empty()}; }

  /// Numbers change with the lesson, so the verdict is that on the last question before the step.
  LinkedStep with_verdict(LinkedStep linked) const {
    for (const StepPlace& step : steps_) {
      if (has_verdict_ && is_judged_at(step, linked.place)) linked.verdict = step.step;
    }
    return linked;
  }

  const Lesson& lesson_;
  std::map<std::string, std::string> fields_;
  const std::string& name_;
  i18n::Language language_;
  bool on_route_;
  bool has_verdict_;
  std::optional<size_t> variant_;
  std::vector<StepPlace> steps_;
};

}  // namespace

size_t linked_number(const Lesson& lesson, const StepPlace& place) {
  const std::vector<StepPlace> steps = numbered_steps(lesson, place.segment.has_value(), place.variant);
  return static_cast<size_t>(std::count_if(steps.begin(), steps.end(), [&](const StepPlace& other) {
    return std::pair(other.segment, other.step) <= std::pair(place.segment, place.step);
  }));
}

std::string step_link_fields(const Lesson& lesson, const LinkedStep& step) {
  const auto at = [](std::string_view id) { return "&at=" + std::string(id); };
  if (step.comparison) return "route=" + std::to_string(step_count(lesson.route) + 1) + at(kComparisonId);
  StepPlace place = step.place;
  std::string fields = place.segment ? "route=" : "step=";
  if (!place.segment && place.variant) fields = "variant=" + variant_id(lesson, place.variant) + "&" + fields;
  fields += std::to_string(linked_number(lesson, place)) + at(step_at(lesson, place).id);
  if (!step.verdict) return fields;
  place.step = *step.verdict;
  return fields + "&verdict=" + std::to_string(linked_number(lesson, place));
}

scenario::Result<LinkedStep> linked_step_of(const Lesson& lesson, std::map<std::string, std::string> fields,
                                            const std::string& name, i18n::Language language) {
  return StepLinkReader(lesson, std::move(fields), name, language).read();
}

}  // namespace lockstep::course
