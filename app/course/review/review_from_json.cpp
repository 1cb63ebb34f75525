#include "course/review/review_from_json.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>
#include <utility>

#include "base/place.h"
#include "course/catalog/lesson_reference.h"
#include "course/lesson/json_reader.h"
#include "i18n/messages.h"

namespace lockstep::course {
namespace {

class ReviewReader : JsonReader {
 public:
  explicit ReviewReader(const Lesson& lesson)
      : JsonReader(lesson.only_language), lesson_(lesson), place_{lesson.file, "/review"} {}

  scenario::Result<Review> read(const Json& value) {
    review_.library = value.at("library").get<std::string>();
    review_.lessons = referenced_ids(value.at("lessons").get<std::vector<std::string>>());
    review_.task = prose(value.at("task"), place_.at("task"));
    review_.why = prose(value.at("why"), place_.at("why"));
    review_.code = value.at("code").get<std::vector<std::string>>();
    review_.faulty_lines = line_numbers(value, "faulty_lines");
    review_.suspects = line_numbers(value, "suspects");
    read_fixes(value.value("fixes", Json::array()));
    if (problems_.empty()) check_suspects();
    check_first_run();
    if (!problems_.empty()) return problems_;
    return std::move(review_);
  }

 private:
  std::vector<size_t> line_numbers(const Json& value, const char* key) {
    auto lines = value.value(key, std::vector<size_t>{});
    std::set<size_t> seen;
    for (size_t i = 0; i < lines.size(); ++i) {
      if (lines[i] > review_.code.size() || !seen.insert(lines[i]).second)
        complain(place_.at(key).at(i), i18n::diagnostic("error.review.line", lines[i], review_.code.size()));
    }
    return lines;
  }

  void read_fixes(const Json& fixes) {
    size_t right = 0;
    for (size_t i = 0; i < fixes.size(); ++i) {
      const Json& fix = fixes.at(i);
      const Place place = place_.at("fixes").at(i);
      review_.fixes.push_back({prose(fix.at("text"), place.at("text")), prose(fix.at("why"), place.at("why")),
                               edits_of(fix.at("edits"), place.at("edits"))});
      if (!fix.value("right", false)) continue;
      review_.right_fix = i;
      ++right;
    }
    if (review_.has_bug() ? right != 1 : !fixes.empty())
      complain(fixes.empty() ? place_ : place_.at("fixes"), i18n::diagnostic("error.review.fixes"));
  }

  std::vector<CodeEdit> edits_of(const Json& list, const Place& place) {
    std::vector<CodeEdit> edits;
    size_t first_free = 1;
    for (size_t i = 0; i < list.size(); ++i) {
      const Json& value = list.at(i);
      CodeEdit edit = {value.at("line").get<size_t>(), value.value("remove", size_t{0}),
                       value.value("insert", std::vector<std::string>{})};
      const size_t end = edit.line + edit.remove;
      if (edit.line < first_free || end > review_.code.size() + 1 || (edit.remove == 0 && edit.insert.empty()))
        complain(place.at(i), i18n::diagnostic("error.review.edit", review_.code.size()));
      first_free = end;
      edits.push_back(std::move(edit));
    }
    return edits;
  }

  void check_suspects() {
    const auto right = std::count_if(review_.suspects.begin(), review_.suspects.end(),
                                     [&](size_t line) { return review_.is_right_line(line); });
    if (review_.has_bug() && right != 1) complain(place_.at("suspects"), i18n::diagnostic("error.review.suspects"));
  }

  /// The first run shows the listing as written, so it must break a claim exactly if the listing has a bug.
  void check_first_run() {
    if (lesson_.route.segments.empty()) return complain(place_, i18n::diagnostic("error.review.no_route"));
    const std::optional<size_t> variant = lesson_.route.segments.front().variant;
    const bool fails = variant && !lesson_.variants[*variant].breaks.empty();
    if (fails != review_.has_bug()) complain({lesson_.file, "/segments/0"}, i18n::diagnostic("error.review.first_run"));
  }

  const Lesson& lesson_;
  Place place_;
  Review review_;
};

}  // namespace

scenario::Result<Review> review_from_json(const nlohmann::json& value, const Lesson& lesson) {
  return ReviewReader(lesson).read(value);
}

}  // namespace lockstep::course
