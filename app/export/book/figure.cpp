#include "export/book/figure.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "course/catalog/pseudocode.h"
#include "course/lesson/step_links.h"
#include "export/book/description.h"
#include "export/svg.h"
#include "recipes/fields.h"
#include "scene/stage/stage_narrow.h"
#include "storyboard/alternative_text.h"
#include "storyboard/labels.h"
#include "storyboard/slider_positions.h"

namespace lockstep::book {
namespace {

// At these sizes the whole stage's smallest text has 11 px on a phone of 390 px, and from kWideScreen on.
constexpr float kNarrowWidth = 390;
constexpr float kNarrowFont = 12.8F;
constexpr scene::Size kWideSize = {860, 520};
constexpr float kWideFont = 15;
constexpr const char* kWideScreen = "(min-width: 740px)";  // as in book.css

// Text sizes of a stop's picture.
constexpr float kNarrowPicturePx = 16;
constexpr float kWidePicturePx = 19;
constexpr float kLeastPicturePx = 14;
/// A phone must have room for a verdict above the picture, and for the buttons below it.
constexpr float kNarrowPictureHeight = 324;

struct StageImage {
  std::string href;
  scene::Size size;
  float focus = 0;  ///< where the focused item is, as a fraction of the width
};

/// Cuts off the room that the stage keeps for hidden bands.
void crop_bottom(scene::Scene& stage) {
  float bottom = 0;
  for (const scene::Shape& shape : stage.shapes) bottom = std::max(bottom, scene::bounds_of(shape).bottom());
  stage.size = {std::ceil(stage.size.w), std::ceil(bottom + 4)};
}

/// Files are named by their content, so equal figures share one, and a browser never shows an outdated one.
StageImage add_image(const Page& page, scene::Scene stage, const std::string& focus) {
  crop_bottom(stage);
  std::string svg = picture::adaptive_svg_of(stage, page.edition().measure);
  const std::string path = fmt::format("figures/{:016x}.svg", hash_of(svg));
  page.add_file(path, std::move(svg));
  const scene::Region* region = scene::focused_region(stage, focus);
  return {page.href(path), stage.size, region == nullptr ? 0 : region->rect.center().x / stage.size.w};
}

std::string pixels(float length) { return std::to_string(std::lround(length)); }

Html stage_html(const Page& page, const Moment& moment, scene::StageInput input, const std::string& alt) {
  const auto directed = [&](float width, float px) {
    constexpr float kTextPxMin = 11;
    views::Look look = {&input.measure, {width, views::height_em(true) * px}, px, input.language};
    look.least_px = kLeastPicturePx;
    if (width == kNarrowWidth) look.size.h = kNarrowPictureHeight;
    views::Picture picture = moment.picture(look);
    // A wide page can give a crowded picture more height, so that nothing is left out.
    if (width != kNarrowWidth && picture.densities.height == views::Density::kFolded) {
      constexpr float kTallerShare = 1.4F;
      look.size.h = std::round(kTallerShare * look.size.h);
      picture = moment.picture(look);
    }
    const float smallest_px = storyboard::labels_of(picture, input.measure).smallest_px;
    if (smallest_px == 0 || smallest_px >= kTextPxMin) return views::flatten(picture);
    look.size.w = std::ceil(width * 0.86F * px / smallest_px);  // It scrolls sideways instead.
    return views::flatten(moment.picture(look));
  };
  input.size = {kNarrowWidth, 0};
  input.font_px = kNarrowFont;
  const StageImage narrow =
      add_image(page, moment.picture ? directed(kNarrowWidth, kNarrowPicturePx) : scene::compose_narrow_stage(input),
                input.focus);
  Html sources;
  float wide_zoom = 1;
  if (!moment.always_narrow) {
    input.size = kWideSize;
    input.font_px = kWideFont;
    const StageImage wide = add_image(
        page, moment.picture ? directed(kWideSize.w, kWidePicturePx) : scene::compose_stage(input), input.focus);
    wide_zoom = wide.size.w / kWideSize.w;
    sources = tag("source", {{"media", kWideScreen},
                             {"srcset", wide.href},
                             {"width", pixels(wide.size.w)},
                             {"height", pixels(wide.size.h)}});
  }
  Attributes image = {{"loading", "lazy"},
                      {"src", narrow.href},
                      {"width", pixels(narrow.size.w)},
                      {"height", pixels(narrow.size.h)},
                      {"alt", alt}};
  const std::string css_class = moment.always_narrow ? "stage narrow" : "stage";
  const float zoom = narrow.size.w / kNarrowWidth;
  if (zoom <= 1 && wide_zoom <= 1)
    return element("div", {{"class", css_class}}, element("picture", sources + tag("img", image)));
  // Too many clients or servers: the stage scrolls sideways instead of shrinking.
  image.emplace_back("style", fmt::format("--zoom:{:.3f};--wide-zoom:{:.3f}", zoom, wide_zoom));
  image.emplace_back("data-focus", fmt::format("{:.2f}", narrow.focus));
  return scroller(css_class, page.tr("book.stage"), element("picture", sources + tag("img", image)));
}

struct SharedListing {
  recipes::Listing listing;
  std::vector<std::string> clients;
};

Html listing_html(const Page& page, const SharedListing& shared, const scene::StageInput& input) {
  constexpr size_t kNamesMax = 8;
  const auto names_of = [&](const auto& matches) {
    std::string names;
    size_t count = 0;
    for (const std::string& client : shared.clients) {
      if (matches(client) && ++count <= kNamesMax)
        names += (count > 1 ? page.tr("common.list_separator") : "") + client;
    }
    return count > kNamesMax ? names + " …" : names;
  };
  Html lines;
  for (const recipes::ListingLine& line : course::with_unused_lines(shared.listing)) {
    const std::string here = names_of([&](const std::string& client) {
      const trace::ClientRow* row = trace::find(input.snapshot.clients, client);
      return row != nullptr && row->line == line.number;
    });
    Html content = element("code", line.pseudo);
    if (line.mistake) content += Html(" ") + element("mark", page.tr("book.bug"));
    if (!here.empty()) content += Html(" ") + element("b", "← " + here);
    lines += element("li", {{"value", std::to_string(line.number)}}, content);
  }
  const std::string clients = names_of([](const std::string&) { return true; });
  return element("p", element("strong", clients)) + element("ol", {{"lang", "en"}}, lines);
}

/// What the window's Code tab shows. Clients with the same program share a listing.
Html code_html(const Page& page, const scene::StageInput& input) {
  std::vector<SharedListing> listings;
  for (const scenario::ClientSpec& client : input.scenario.clients) {
    recipes::Listing listing = recipes::listing(scenario::recipe_of(input.scenario, client));
    auto same = std::find_if(listings.begin(), listings.end(), [&](const auto& one) { return one.listing == listing; });
    if (same == listings.end()) same = listings.insert(same, {std::move(listing), {}});
    same->clients.push_back(client.id);
  }
  Html html;
  for (const SharedListing& shared : listings) html += listing_html(page, shared, input);
  return disclosure("listings", page.tr("book.code"), html);
}

Html app_link(const Page& page, const Moment& moment) {
  const BookLesson& entry = moment.entry;
  const bool app_missing = page.edition().options.app_missing;
  const Html download =
      element("p", element("a", {{"href", page.href("lessons/" + entry.name + ".json")}, {"download", ""}},
                           page.tr("book.download_lesson")));
  if (entry.own && entry.encoded.empty()) {
    const Html app = app_missing ? Html() : element("p", link(page.app_href(""), page.tr("book.start_app")));
    return disclosure("no-app", page.tr("book.open_in_app"), element("p", page.tr("book.too_large")) + download + app);
  }
  // An own lesson is in the page only once. book.js adds it to each link.
  const Attributes target = entry.own ? Attributes{{"class", "app"}, {"data-fields", moment.app_fields}, {"hidden", ""}}
                                      : Attributes{{"class", "app"}, {"href", page.app_href(moment.app_fields)}};
  if (!app_missing) return element("a", target, page.tr("book.open_in_app"));
  const Html desktop =
      entry.own ? download
                : element("p", Html(page.tr("book.desktop_command")) + element("code", "lockstep open " + entry.name));
  return disclosure("no-app", page.tr("book.open_in_app"),
                    element("p", page.tr("book.app_missing")) + desktop +
                        element("p", element("a", target, page.tr("book.try_app"))));
}

}  // namespace

Figure figure_of(const Page& page, const Moment& moment) {
  const trace::Trace& run = moment.entry.run(moment.variant);
  const trace::Snapshot snapshot = run.snapshot(moment.event);
  const trace::Event event = moment.event == trace::kNoEvent ? trace::Event() : run.event(moment.event);
  const scene::StageInput input = {.snapshot = snapshot,
                                   .scenario = run.header().scenario,
                                   .measure = page.edition().measure,
                                   .size = kWideSize,
                                   .font_px = kWideFont,
                                   .language = page.language(),
                                   .chosen = {},
                                   .event = moment.event == trace::kNoEvent ? nullptr : &event,
                                   .hidden = moment.hidden,
                                   .focus = moment.focus,
                                   .history = &run,
                                   .keeps_font = true};
  const Description description = moment.picture
                                      ? Description{storyboard::alternative_text(moment.picture, page.language()), {}}
                                      : describe_stage(input);
  Html tools = code_html(page, input) + app_link(page, moment);
  if (!moment.picture) tools = disclosure("description", page.tr("book.description"), description.full) + tools;
  const course::Lesson& lesson = *moment.entry.lesson;
  const std::string name = fmt::format("{}/{}/{}", lesson.id, course::variant_id(lesson, moment.variant), moment.event);
  return {stage_html(page, moment, input, description.brief),
          element("div", {{"class", "tools"}, {"data-moment", name}}, tools)};
}

Figure figure_of(const Page& page, Moment moment, const storyboard::Figure& figure, const std::string& name) {
  const std::vector<storyboard::SliderPosition> positions = slider_choices(figure, page.language());
  if (positions.empty()) {
    moment.picture = figure.still().draw;
    return figure_of(page, moment);
  }
  Figure whole = {element("p", {{"id", name}}, positions.front().label), {}};
  for (size_t index = 0; index < positions.size(); ++index) {
    moment.picture = positions[index].still.draw;
    const Figure one = figure_of(page, moment);
    const std::string id = fmt::format("{}_{}", name, index + 1);
    Attributes radio = {{"type", "radio"}, {"name", name}, {"id", id}};
    if (positions[index].is_start) radio.emplace_back("checked", "");
    // book.css shows only the picture that follows the checked button.
    whole.image += tag("input", radio) + element("label", {{"for", id}}, positions[index].value) + one.image;
    whole.tools = one.tools;
  }
  return {element("div", {{"class", "slider"}, {"role", "group"}, {"aria-labelledby", name}}, whole.image),
          whole.tools};
}

Html captioned_figure(const Page& page, const Moment& moment, const Html& caption) {
  const Figure figure = figure_of(page, moment);
  return element("div", {{"class", "figure"}},
                 element("figure", figure.image + element("figcaption", caption)) + figure.tools);
}

std::optional<size_t> variant_index(const course::Lesson& lesson, const std::string& id) {
  return id.empty() ? std::nullopt : std::optional(course::index_of(lesson.variants, id));
}

}  // namespace lockstep::book
