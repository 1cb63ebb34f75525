#include "scene/views/sheet.h"

#include <algorithm>
#include <cmath>
#include <numeric>
#include <utility>
#include <variant>

#include "base/line_breaks.h"
#include "recipes/fields.h"
#include "scene/short_names.h"
#include "scene/views/folded_cast.h"

namespace lockstep::views {
namespace {

/// Text changes its colour instead of fading, which keeps its contrast.
void dim_shape(scene::Shape& shape) {
  constexpr float kOpacity = 0.4F;
  std::visit(overloaded{[](scene::Text& text) {
                          text.tints.clear();
                          if (text.ink.role == scene::Role::kText || text.ink.role == scene::Role::kIdentity)
                            text.ink = ink_of(scene::Role::kTextDim);
                        },
                        [&](auto& other) { other.stroke.ink.opacity *= kOpacity; }},
             shape);
}

/// Splits a path or an identifier before each slash and camel-case hump, and after each hyphen.
std::vector<std::string> parts_of_name(const std::string& name) {
  constexpr size_t kLongestPart = 14;
  std::vector<std::string> parts(1);
  char before = ' ';
  for (const char c : name) {
    const bool is_hump = before >= 'a' && before <= 'z' && c >= 'A' && c <= 'Z';
    const bool is_overlong = parts.back().size() >= kLongestPart && c > ' ' && c <= '~';
    if (parts.back().size() > 1 && (c == '/' || before == '-' || is_hump || is_overlong)) parts.emplace_back();
    parts.back() += before = c;
  }
  return parts;
}

std::string without_trailing_spaces(const std::string& line) { return line.substr(0, line.find_last_not_of(' ') + 1); }

}  // namespace

float text_px(const Look& look, TextSize size) {
  const float usual = std::round(look.px / kLargestScale);
  const float least = std::min(look.px, look.least_px > 0 ? look.least_px : kLeastScale * look.px);
  switch (size) {
    case TextSize::kLargest: return look.px;
    case TextSize::kUsual: return std::max(least, usual);
    case TextSize::kSmall: return std::max(least, kSmallScale * usual);
    case TextSize::kLeast: break;
  }
  return least;
}

WholeStage::WholeStage(const Moment& moment, i18n::Language language)
    : event(moment.position < 0 ? trace::Event() : moment.run.event(moment.position)),
      input{.snapshot = moment.snapshot,
            .scenario = moment.run.header().scenario,
            .language = language,
            .event = moment.position < 0 ? nullptr : &event,
            .history = moment.position < 0 ? nullptr : &moment.run},
      census(scene::census_of(input.snapshot, input.scenario)) {}

const scene::ServersModel& WholeStage::servers() const {
  return servers_ ? *servers_ : servers_.emplace(scene::servers_model(input));
}

const std::vector<scene::RequestLine>& WholeStage::requests() const {
  if (requests_) return *requests_;
  if (!input.snapshot.tasks.empty()) return requests_.emplace(scene::provider_requests(input));
  return requests_.emplace(scene::znode_write_log(input, census).lines);
}

const WholeStage& Sheet::whole() const {
  if (!whole_) whole_ = std::make_unique<WholeStage>(moment, look.language);
  return *whole_;
}

const trace::Truth& Sheet::truth() const {
  return truth_ ? *truth_ : truth_.emplace(trace::truth_of(moment.snapshot, moment.run.lock_path()));
}

Sheet::Sheet(const Moment& at, const VisibleItems& things, const Look& how, const Densities& chosen)
    : folded_(with_fold(at, things, kUsualFold)), moment(at), shown(folded_ ? *folded_ : things), picture{how.size} {
  use(how, chosen);
}

void Sheet::use(const Look& how, const Densities& chosen) {
  look = how;
  look.shared.layouts = nullptr;  // They may own this sheet.
  densities = chosen;
  u = text_px(look, densities.text);
  const float small_px =
      densities.text < TextSize::kSmall ? std::max(kSmallScale * u, text_px(look, TextSize::kLeast)) : u;
  small = {scene::Font::kSans, small_px};
  body = {scene::Font::kSans, u};
  bold = {scene::Font::kBold, u};
  mono = {scene::Font::kMono, small_px};
  large = {scene::Font::kBold, kLargeScale * look.px};
}

bool Sheet::is_dimmed(const std::string& pointer) const {
  return std::find(shown.dimmed.begin(), shown.dimmed.end(), pointer) != shown.dimmed.end();
}

void Sheet::add(std::string id, scene::Rect rect, std::vector<std::string> pointers,
                const std::function<void(scene::Canvas&)>& draw) {
  scene::Canvas canvas(look.size, *look.measure);
  draw(canvas);
  std::vector<scene::Shape> shapes = canvas.take().shapes;
  if (!pointers.empty() && is_dimmed(pointers.front())) std::for_each(shapes.begin(), shapes.end(), dim_shape);
  std::vector<Sprite>& sprites = picture.sprites;
  const auto found = std::find_if(sprites.begin(), sprites.end(), [&](const Sprite& one) { return one.id == id; });
  if (found == sprites.end()) return sprites.push_back({std::move(id), rect, std::move(pointers), std::move(shapes)});
  found->shapes.insert(found->shapes.end(), std::make_move_iterator(shapes.begin()),
                       std::make_move_iterator(shapes.end()));
  for (std::string& pointer : pointers) {
    if (std::find(found->pointers.begin(), found->pointers.end(), pointer) == found->pointers.end())
      found->pointers.push_back(std::move(pointer));
  }
}

std::vector<std::string> Sheet::wrapped(const std::string& text, scene::FontSize size, float room) const {
  const auto fits = [&](const std::string& line) { return width(without_trailing_spaces(line), size) <= room; };
  std::vector<std::string> words = base::breakable_pieces(text);
  // A unit stays with its number, and a short last word with the one before.
  for (size_t index = words.size(); index-- > 1;) {
    const bool is_unit = words[index] == "s " || (index + 1 == words.size() && index > 1 && words[index].size() <= 3);
    if (!is_unit || !fits(words[index - 1] + words[index])) continue;
    words[index - 1] += words[index];
    words.erase(words.begin() + static_cast<std::ptrdiff_t>(index));
  }
  return base::break_lines(words, fits, parts_of_name);
}

float Sheet::least_room(const std::string& text, scene::FontSize size) const {
  float room = 0;
  for (const std::string& word : base::breakable_pieces(text)) {
    constexpr size_t kLongestWholeName = 10;  // "ZooKeeper" and a space
    if (word.size() <= kLongestWholeName) {
      room = std::max(room, width(without_trailing_spaces(word), size));
      continue;
    }
    for (const std::string& part : parts_of_name(word))
      room = std::max(room, width(without_trailing_spaces(part), size));
  }
  return room;
}

std::string Sheet::name_of(const std::string& client) const {
  constexpr ByDensity kLongestName = {16, 8, 5};
  return scene::short_name(client, shown.cast, static_cast<size_t>(kLongestName.at(densities.width)));
}

int32_t Sheet::identity(const std::string& client) const {
  const int32_t number = identity_of(moment.run, client);
  if (number < scene::kIdentities || !shown.folded.empty() || shown.cast.size() > scene::kIdentities) return number;
  std::vector<int32_t> free_hues(scene::kIdentities);
  std::iota(free_hues.begin(), free_hues.end(), 0);
  size_t earlier = 0;  // of those that need a free one too
  for (const std::string& other : shown.cast) {
    const int32_t own = identity_of(moment.run, other);
    std::erase(free_hues, own);
    if (own >= scene::kIdentities && own < number) ++earlier;
  }
  return earlier < free_hues.size() ? free_hues[earlier] : number;
}

int32_t Sheet::identity_of(const trace::Trace& run, const std::string& client) {
  const auto& clients = run.header().scenario.clients;
  const auto found = std::find_if(clients.begin(), clients.end(), [&](const auto& one) { return one.id == client; });
  auto number = static_cast<int32_t>(found - clients.begin());
  if (found != clients.end()) return number;
  for (const auto& added : run.last().clients) {
    if (added.first == client) break;
    if (std::none_of(clients.begin(), clients.end(), [&](const auto& one) { return one.id == added.first; })) ++number;
  }
  return number;
}

trace::Event Sheet::last_event(trace::EventKind kind, const std::function<bool(const trace::Event&)>& matches) const {
  for (int64_t index = moment.position; index >= 0; --index) {
    if (moment.run.kind_at(index) != kind) continue;
    if (trace::Event event = moment.run.event(index); matches(event)) return event;
  }
  trace::Event none;
  none.index = trace::kNoEvent;
  return none;
}

std::string seconds_text(TimeUs span_us, i18n::Language language) {
  const int64_t tenths = (span_us + 50 * kMillisecond) / (100 * kMillisecond);
  const std::string fraction = tenths % 10 == 0 ? "" : "." + std::to_string(tenths % 10);
  return i18n::tr(language, "picture.seconds", std::to_string(tenths / 10) + fraction);
}

}  // namespace lockstep::views
