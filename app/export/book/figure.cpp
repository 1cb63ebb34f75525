#include "export/book/figure.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "course/catalog/pseudocode.h"
#include "course/lesson/step_links.h"
#include "export/svg.h"
#include "recipes/fields.h"
#include "storyboard/alternative_text.h"
#include "storyboard/clips.h"
#include "storyboard/labels.h"
#include "storyboard/slider_positions.h"

namespace lockstep::book {
namespace {

// Widths of a picture on a phone, and from kWideScreen on.
constexpr float kNarrowWidth = 390;
constexpr float kWideWidth = 860;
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
};

/// Cuts off the empty room below the picture.
void crop_bottom(scene::Scene& stage) {
  float bottom = 0;
  for (const scene::Shape& shape : stage.shapes) bottom = std::max(bottom, scene::bounds_of(shape).bottom());
  stage.size = {std::ceil(stage.size.w), std::ceil(bottom + 4)};
}

/// Files are named by their content, so equal figures share one, and a browser never shows an outdated one.
StageImage add_image(const Page& page, scene::Scene stage) {
  crop_bottom(stage);
  std::string svg = picture::adaptive_svg_of(stage, page.edition().measure);
  const std::string path = fmt::format("figures/{:016x}.svg", hash_of(svg));
  page.add_file(path, std::move(svg));
  return {page.href(path), stage.size};
}

std::string pixels(float length) { return std::to_string(std::lround(length)); }

Html stage_html(const Page& page, const Moment& moment) {
  const scene::TextMeasure& measure = page.edition().measure;
  const auto drawn = [&](float width, float px) {
    constexpr float kTextPxMin = 11;
    views::Look look = {&measure, {width, views::height_em(true) * px}, px, page.language()};
    look.least_px = kLeastPicturePx;
    if (width == kNarrowWidth) look.size.h = kNarrowPictureHeight;
    views::Picture picture = moment.picture(look);
    // A wide page can give a crowded picture more height, so that nothing is left out.
    if (width != kNarrowWidth && picture.densities.height == views::Density::kFolded) {
      constexpr float kTallerShare = 1.4F;
      look.size.h = std::round(kTallerShare * look.size.h);
      picture = moment.picture(look);
    }
    const float smallest_px = storyboard::labels_of(picture, measure).smallest_px;
    if (smallest_px == 0 || smallest_px >= kTextPxMin) return views::flatten(picture);
    look.size.w = std::ceil(width * 0.86F * px / smallest_px);  // It scrolls sideways instead.
    return views::flatten(moment.picture(look));
  };
  const StageImage narrow = add_image(page, drawn(kNarrowWidth, kNarrowPicturePx));
  Html sources;
  float wide_zoom = 1;
  if (!moment.always_narrow) {
    const StageImage wide = add_image(page, drawn(kWideWidth, kWidePicturePx));
    wide_zoom = wide.size.w / kWideWidth;
    sources = tag("source", {{"media", kWideScreen},
                             {"srcset", wide.href},
                             {"width", pixels(wide.size.w)},
                             {"height", pixels(wide.size.h)}});
  }
  Attributes image = {{"loading", "lazy"},
                      {"src", narrow.href},
                      {"width", pixels(narrow.size.w)},
                      {"height", pixels(narrow.size.h)},
                      {"alt", storyboard::alternative_text(moment.picture, page.language())}};
  const std::string css_class = moment.always_narrow ? "stage narrow" : "stage";
  const float zoom = narrow.size.w / kNarrowWidth;
  if (zoom <= 1 && wide_zoom <= 1)
    return element("div", {{"class", css_class}}, element("picture", sources + tag("img", image)));
  // Too many clients or servers: the picture scrolls sideways instead of shrinking.
  image.emplace_back("style", fmt::format("--zoom:{:.3f};--wide-zoom:{:.3f}", zoom, wide_zoom));
  return scroller(css_class, page.tr("book.stage"), element("picture", sources + tag("img", image)));
}

struct SharedListing {
  recipes::Listing listing;
  std::vector<std::string> clients;
};

Html listing_html(const Page& page, const SharedListing& shared, const trace::Snapshot& snapshot) {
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
      const trace::ClientRow* row = trace::find(snapshot.clients, client);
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
Html code_html(const Page& page, const scenario::Scenario& played, const trace::Snapshot& snapshot) {
  std::vector<SharedListing> listings;
  for (const scenario::ClientSpec& client : played.clients) {
    recipes::Listing listing = recipes::listing(scenario::recipe_of(played, client));
    auto same = std::find_if(listings.begin(), listings.end(), [&](const auto& one) { return one.listing == listing; });
    if (same == listings.end()) same = listings.insert(same, {std::move(listing), {}});
    same->clients.push_back(client.id);
  }
  Html html;
  for (const SharedListing& shared : listings) html += listing_html(page, shared, snapshot);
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
  Moment pictured = moment;
  if (!moment.picture)
    pictured.picture = storyboard::still_at(storyboard::RunLog(run), moment.event, page.language()).draw;
  const Html tools = code_html(page, run.header().scenario, run.snapshot(moment.event)) + app_link(page, moment);
  const course::Lesson& lesson = *moment.entry.lesson;
  const std::string name = fmt::format("{}/{}/{}", lesson.id, course::variant_id(lesson, moment.variant), moment.event);
  return {stage_html(page, pictured), element("div", {{"class", "tools"}, {"data-moment", name}}, tools)};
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
