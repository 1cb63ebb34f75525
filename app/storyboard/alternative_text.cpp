#include "storyboard/alternative_text.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <span>
#include <variant>

#include "i18n/messages.h"
#include "scene/thing.h"
#include "storyboard/labels.h"
#include "storyboard/stop.h"

namespace lockstep::storyboard {
namespace {

/// Makes text so narrow that each label fits on one line of its box.
class CondensedMeasure final : public scene::TextMeasure {
 public:
  float width(std::string_view text, scene::FontSize size) const override {
    constexpr float kWidthShare = 0.25F;
    return kWidthShare * usual_.width(text, size);
  }
  float height(scene::FontSize size) const override { return usual_.height(size); }

 private:
  EstimatedMeasure usual_;
};

/// nullptr for an icon, and for a shape that is no text.
const scene::Text* readable_text(const scene::Shape& shape) {
  const auto* text = std::get_if<scene::Text>(&shape);
  return text != nullptr && text->size.font != scene::Font::kIcon ? text : nullptr;
}

/// Turns each sprite into a sentence or two.
class PictureNarrator {
  using Sprite = views::Sprite;
  using ThingKind = scene::ThingKind;
  using Words = std::vector<std::string>;

 public:
  PictureNarrator(const views::Picture& picture, i18n::Language language) : picture_(picture), language_(language) {}

  std::string narrate() {
    /// A kind of sprite, and the method that describes one.
    struct Reading {
      ThingKind kind;
      void (PictureNarrator::*add)(const NamedSprite&);
    };
    static constexpr Reading kReadingOrder[] = {
        {ThingKind::kSlider, &PictureNarrator::add_slider},
        {ThingKind::kCaption, &PictureNarrator::add_caption},
        {ThingKind::kLane, &PictureNarrator::add_lane},
        {ThingKind::kOverlap, &PictureNarrator::add_overlap},
        {ThingKind::kClient, &PictureNarrator::add_client},
        {ThingKind::kFoldedClients, &PictureNarrator::add_fold},
        {ThingKind::kClientChip, &PictureNarrator::add_details},
        {ThingKind::kSession, &PictureNarrator::add_session},
        {ThingKind::kLinkBand, &PictureNarrator::add_link},
        {ThingKind::kServer, &PictureNarrator::add_card},
        {ThingKind::kLeaderLink, &PictureNarrator::add_leader_link},
        {ThingKind::kZnode, &PictureNarrator::add_znode},
        {ThingKind::kWatch, &PictureNarrator::add_watch},
        {ThingKind::kSpentWatch, &PictureNarrator::add_spent_watch},
        {ThingKind::kModelLock, &PictureNarrator::add_card},
        {ThingKind::kZooKeeper, &PictureNarrator::add_zookeeper},
        {ThingKind::kCodePanel, &PictureNarrator::add_code},
        {ThingKind::kEventPanel, &PictureNarrator::add_code},
        {ThingKind::kResource, &PictureNarrator::add_resource},
        {ThingKind::kWrite, &PictureNarrator::add_write},
        {ThingKind::kLedgerRow, &PictureNarrator::add_write},
        {ThingKind::kGateway, &PictureNarrator::add_gateway},
        {ThingKind::kFence, &PictureNarrator::add_fence},
        {ThingKind::kHistory, &PictureNarrator::add_history},
        {ThingKind::kTaskPanel, &PictureNarrator::add_card},
        {ThingKind::kTableRow, &PictureNarrator::add_card},
        {ThingKind::kCount, &PictureNarrator::add_count},
        {ThingKind::kNote, &PictureNarrator::add_note},
        {ThingKind::kTurnControl, &PictureNarrator::add_button},
        {ThingKind::kDamage, &PictureNarrator::add_result},
        {ThingKind::kBenefit, &PictureNarrator::add_result},
    };
    std::vector<NamedSprite> unread;
    for (const Sprite& sprite : picture_.sprites) {
      if (!sprite.shapes.empty()) unread.push_back({&sprite, scene::thing_of(sprite.id), words_of(sprite)});
    }
    for (const Reading& reading : kReadingOrder) {
      const auto is_of_kind = [&](const NamedSprite& one) { return one.thing.kind == reading.kind; };
      for (const NamedSprite& sprite : unread) {
        if (is_of_kind(sprite)) (this->*reading.add)(sprite);
      }
      std::erase_if(unread, is_of_kind);
    }
    for (const NamedSprite& sprite : unread) add_label(sprite);
    return text_;
  }

 private:
  /// A sprite whose kind is known, with the texts on it.
  struct NamedSprite {
    const Sprite* sprite = nullptr;
    scene::Thing thing;
    Words words;

    std::span<const std::string> words_from(size_t first) const {
      return std::span(words).subspan(std::min(first, words.size()));
    }
  };

  static Words words_of(const Sprite& sprite) {
    Words words;
    for (const scene::Shape& shape : sprite.shapes) {
      const auto* text = readable_text(shape);
      if (text == nullptr) continue;
      const std::string& whole = text->whole.empty() ? text->text : text->whole;
      const size_t start = whole.find_first_not_of(' ');
      if (start != std::string::npos) words.push_back(whole.substr(start));
    }
    return words;
  }

  /// The texts on a disc in a client's color.
  static size_t count_badges(const Sprite& sprite) {
    return static_cast<size_t>(std::count_if(sprite.shapes.begin(), sprite.shapes.end(), [](const scene::Shape& shape) {
      const auto* text = readable_text(shape);
      return text != nullptr && text->ink.role == scene::Role::kOnIdentity;
    }));
  }

  static std::string joined(std::span<const std::string> words, const std::string& separator) {
    std::string all;
    for (const std::string& word : words) all.append(all.empty() ? "" : separator).append(word);
    return all;
  }

  template <class... Arguments>
  std::string tr(i18n::Key key, const Arguments&... arguments) const {
    return i18n::tr(language_, key, arguments...);
  }
  std::string listed(std::span<const std::string> words) const { return joined(words, tr("common.comma")); }
  std::string space() const { return language_ == i18n::Language::kZh ? "" : " "; }

  void say(const std::string& sentence) {
    if (sentence.empty()) return;
    text_ += (text_.empty() ? "" : space()) + sentence;
    if (!sentence.ends_with(tr("common.period"))) text_ += tr("common.period");
  }

  void add_slider(const NamedSprite& slider) {
    if (!slider.words.empty()) say(tr("alt.slider", slider.words.front()));
  }

  void add_overlap(const NamedSprite& /*overlap*/) { say(tr("alt.overlap")); }
  void add_leader_link(const NamedSprite& link) { say(tr("alt.leader_link", link.thing.id)); }
  void add_spent_watch(const NamedSprite& watch) { say(tr("alt.spent_watch", watch.thing.id)); }

  void add_caption(const NamedSprite& caption) { say(joined(caption.words, space())); }

  /// A lane has a bar in its client's color wherever the client holds the lock.
  void add_timeline() {
    Words clients;
    std::multimap<float, std::string> holds;
    for (const Sprite& lane : picture_.sprites) {
      const scene::Thing thing = scene::thing_of(lane.id);
      if (thing.kind != ThingKind::kLane || !thing.part.empty()) continue;
      const std::string& client = thing.id;
      clients.push_back(client);
      for (const scene::Shape& shape : lane.shapes) {
        const auto* bar = std::get_if<scene::Box>(&shape);
        if (bar != nullptr && bar->fill.role == scene::Role::kIdentity) holds.emplace(bar->rect.x, client);
      }
    }
    say(tr("alt.timeline", joined(clients, tr("common.list_separator"))));
    Words holders;
    for (const auto& [x, client] : holds) holders.push_back(client);
    if (!holders.empty()) say(tr("alt.timeline.holders", joined(holders, tr("alt.then"))));
  }

  void add_lane(const NamedSprite& lane) {
    if (lane.sprite == first_of(ThingKind::kLane)) add_timeline();
    std::multimap<float, std::string> by_time;
    for (const scene::Shape& shape : lane.sprite->shapes) {
      const auto* text = readable_text(shape);
      if (text != nullptr && text->rect.x >= lane.sprite->rect.right()) by_time.emplace(text->rect.x, text->text);
    }
    Words states;
    for (const auto& [x, state] : by_time) states.push_back(state);
    const i18n::Key words =
        lane.thing.part == "values" ? i18n::Key("alt.timeline.values") : i18n::Key("alt.timeline.lane");
    if (!states.empty()) say(tr(words, lane.words.front(), joined(states, tr("alt.then"))));
  }

  /// Its card has its name and perhaps its token on badges, what it says, and in amber why it does not run.
  void add_client(const NamedSprite& client) {
    const auto& card = std::get<scene::Box>(client.sprite->shapes.front());
    Words badges;
    Words faults;
    Words said;
    for (const scene::Shape& shape : client.sprite->shapes) {
      const scene::Text* text = readable_text(shape);
      if (text == nullptr) continue;
      const bool is_fault = card.stroke.style == scene::LineStyle::kDashed && text->ink.role == scene::Role::kWarn;
      (text->ink.role == scene::Role::kOnIdentity ? badges : is_fault ? faults : said).push_back(text->text);
    }
    const std::string& id = client.thing.id;
    const bool is_wrong = card.fill.role == scene::Role::kDangerWash;
    if (!said.empty()) {
      say(tr(is_wrong ? i18n::Key("alt.client.wrong") : i18n::Key("alt.client.says"),
             faults.empty() ? id : tr("common.with_note", id, listed(faults)), joined(said, space())));
    } else {
      say(faults.empty() ? tr("alt.client", id) : tr("alt.client.stopped", id, listed(faults)));
    }
    if (badges.size() > 1) say(tr("alt.details", id, badges.back()));
  }

  void add_details(const NamedSprite& details) {
    if (!details.words.empty()) say(tr("alt.details", details.thing.id, listed(details.words)));
  }

  void add_session(const NamedSprite& session) {
    if (is_timeline()) return say(listed(session.words));
    const std::string client = session.thing.id.substr(0, session.thing.id.find('#'));
    add_details({session.sprite,
                 {ThingKind::kClient, client},
                 session.words.empty() ? Words() : Words{joined(session.words, space())}});
  }

  void add_link(const NamedSprite& link) {
    const size_t arrow = link.thing.id.find('>');
    const std::string client = link.thing.id.substr(0, arrow);
    const std::string server = link.thing.id.substr(arrow + 1);
    const scene::Stroke& line = std::get<scene::Path>(link.sprite->shapes.front()).stroke;
    const bool is_open = line.ink.role == scene::Role::kIdentity;
    if (!link.words.empty()) {
      say(tr("alt.link.fault", client, listed(link.words)));
    } else if (picture_.find(scene::region_id(ThingKind::kServer, server)) != nullptr) {
      if (is_open) say(tr("alt.link", client, server));
    }
    if (link.words.empty() && line.style == scene::LineStyle::kDashed) say(tr("alt.link.closed", client));
  }

  void add_card(const NamedSprite& card) {
    if (card.words.size() < 2) return add_label(card);
    say(tr("alt.card", card.words.front(), listed(card.words_from(1))));
  }

  /// With its parent, if that is drawn, and the fields beside it.
  void add_znode(const NamedSprite& node) {
    if (node.words.empty()) return;
    if (const std::string lock = lock_of(*node.sprite); !lock.empty())
      return say(tr("alt.znode.lock", lock, listed(node.words)));
    Words details(node.words.begin() + 1, node.words.end());
    if (!details.empty() && count_badges(*node.sprite) > 0) details.front() = tr("picture.node.of", details.front());
    const std::string fields =
        scene::region_id(ThingKind::kField, views::pointer_of_znode(node.thing.id).substr(1)) + "/";
    for (const Sprite& field : picture_.sprites) {
      if (field.id.starts_with(fields)) details.push_back(listed(words_of(field)));
    }
    const std::string name = details.empty() ? node.words[0] : tr("common.with_note", node.words[0], listed(details));
    const std::string folder = node.thing.id.substr(0, node.thing.id.rfind('/'));
    say(picture_.find(scene::region_id(ThingKind::kZnode, folder)) != nullptr ? tr("alt.znode.child", folder, name)
                                                                              : tr("alt.znode", name));
  }

  /// The label of the znode that is nearest to the tip of an arrow.
  std::string znode_at(scene::Point tip) const {
    std::map<float, std::string> by_distance;
    for (const Sprite& node : picture_.sprites) {
      const Words words = scene::stands_for(node.id, ThingKind::kZnode) ? words_of(node) : Words();
      if (words.empty()) continue;
      const float across = std::max({0.0F, node.rect.x - tip.x, tip.x - node.rect.right()});
      const float down = std::max({0.0F, node.rect.y - tip.y, tip.y - node.rect.bottom()});
      const std::string lock = lock_of(node);
      by_distance[std::hypot(across, down)] = lock.empty() ? words[0] : tr("alt.znode.in", lock);
    }
    return by_distance.empty() ? "" : by_distance.begin()->second;
  }

  void add_watch(const NamedSprite& watch) {
    const scene::Shape& arrow = watch.sprite->shapes.front();
    std::string target;
    if (const auto* path = std::get_if<scene::Path>(&arrow)) target = znode_at(path->points.back());
    if (const auto* line = std::get_if<scene::Line>(&arrow)) target = znode_at(line->to);
    if (!target.empty()) say(tr("book.figure.watches", watch.thing.id, target));
  }

  void add_fold(const NamedSprite& fold) { say(tr("alt.fold", joined(fold.words, " "))); }
  void add_gateway(const NamedSprite& /*gateway*/) { say(tr("alt.gateway")); }

  void add_zookeeper(const NamedSprite& frame) {
    if (first_of(ThingKind::kModelLock) != nullptr) return say(tr("alt.model", listed(frame.words)));
    if (const std::string title = joined(words_of(*frame.sprite), " "); title != "ZooKeeper")
      say(tr("alt.zookeeper.stopped", title));
    if (first_of(ThingKind::kZnode) == nullptr) say(tr("alt.zookeeper.empty"));
  }

  void add_code(const NamedSprite& panel) {
    if (!panel.thing.part.empty()) return;  // Its title, or the background of changed lines.
    const ThingKind line_kind =
        panel.thing.kind == ThingKind::kCodePanel ? ThingKind::kCodeLine : ThingKind::kEventLine;
    const Sprite* marker = picture_.find(scene::region_id(line_kind, "current"));
    Words lines;
    std::string current;
    for (const Sprite& line : picture_.sprites) {
      if (!scene::stands_for(line.id, line_kind) || &line == marker) continue;
      lines.push_back(joined(words_of(line), " "));
      if (marker != nullptr && marker->rect == line.rect) current = lines.back();
    }
    const std::string code = joined(lines, " ");
    say(panel.words.empty() ? tr("alt.code", code) : tr("alt.code.thread", panel.words.front(), code));
    if (!current.empty()) say(tr("alt.code.current", current));
  }

  void add_resource(const NamedSprite& resource) {
    if (resource.words.size() < 2) return add_label(resource);
    const Words& words = resource.words;
    const auto is_number = [](const std::string& word) { return word.find_first_not_of("-0123456789") == word.npos; };
    const auto value = std::find_if(words.begin() + 1, words.end(), is_number);
    if (value == words.end()) return add_label(resource);
    Words details(words.begin() + 1, value);
    if (value + 1 != words.end()) details.push_back(joined(Words(value + 1, words.end()), " "));
    say(tr("alt.resource", words[0], details.empty() ? *value : tr("common.with_note", *value, listed(details))));
  }

  /// A comparison is two tokens and the sign between them.
  void add_fence(const NamedSprite& fence) {
    if (count_badges(*fence.sprite) == 2) {
      say(tr("alt.fence.compares", fence.words[0], fence.words[1], fence.words[2]));
    } else if (!fence.words.empty()) {
      say(tr("alt.fence", listed(fence.words)));
    }
  }

  /// Its first shape marks an overlap, if there is one.
  /// Below a count, it has only the turns at the lock, whose names come first.
  void add_history(const NamedSprite& strip) {
    if (!strip.thing.id.empty()) {
      const auto holders = std::span(strip.words).first(count_badges(*strip.sprite));
      return say(holders.empty() ? tr("alt.history") : tr("alt.timeline.holders", joined(holders, tr("alt.then"))));
    }
    const bool has_overlap = std::holds_alternative<scene::Box>(strip.sprite->shapes.front());
    say(tr(has_overlap ? i18n::Key("alt.history.overlap") : i18n::Key("alt.history")));
  }

  void add_write(const NamedSprite& write) { say(tr("alt.write", listed(write.words))); }
  void add_count(const NamedSprite& bar) { say(joined(bar.words, tr("common.colon"))); }
  void add_button(const NamedSprite& button) { say(tr("alt.button", listed(button.words))); }
  void add_result(const NamedSprite& result) { say(tr("alt.result", joined(result.words, space()))); }

  /// Its id begins with the pointer of the thing that it is attached to.
  void add_note(const NamedSprite& note) {
    std::string subject;
    size_t longest = 0;
    for (const Sprite& other : picture_.sprites) {
      const Words words = scene::stands_for(other.id, ThingKind::kNote) ? Words() : words_of(other);
      for (const std::string& pointer : other.pointers) {
        if (words.empty() || pointer.size() <= longest || !note.thing.id.starts_with(pointer)) continue;
        longest = pointer.size();
        subject = pointer.starts_with("/code/") ? words.back() : words.front();
      }
    }
    const std::string text = joined(note.words_from(count_badges(*note.sprite)), space());
    if (count_badges(*note.sprite) > 0) subject = note.words.front();
    say(subject.empty() ? tr("alt.note", text) : tr("alt.note.on", subject, text));
  }

  void add_label(const NamedSprite& label) {
    // These belong to a znode, a watch, the timeline or the code, which have their own sentences.
    for (const ThingKind part : {ThingKind::kField, ThingKind::kLockRow, ThingKind::kLegend, ThingKind::kTimeAxis,
                                 ThingKind::kCodeLine, ThingKind::kEventLine}) {
      if (label.thing.kind == part) return;
    }
    if (!label.words.empty()) say(tr("alt.label", listed(label.words)));
  }

  const Sprite* first_of(ThingKind kind) const {
    const auto found = std::find_if(picture_.sprites.begin(), picture_.sprites.end(),
                                    [&](const Sprite& one) { return scene::stands_for(one.id, kind); });
    return found == picture_.sprites.end() ? nullptr : &*found;
  }
  bool is_timeline() const { return first_of(ThingKind::kLane) != nullptr; }
  /// The name of the znode's row in a grid of locks; empty if it is in none.
  std::string lock_of(const Sprite& node) const {
    const std::string path = scene::thing_of(node.id).id;
    const Sprite* row = picture_.find(scene::region_id(ThingKind::kLockRow, path.substr(0, path.rfind('/'))));
    return row == nullptr ? "" : listed(words_of(*row));
  }

  const views::Picture& picture_;
  const i18n::Language language_;
  std::string text_;
};

}  // namespace

std::string alternative_text(const views::Picture& picture, i18n::Language language) {
  return PictureNarrator(picture, language).narrate();
}

std::string alternative_text(const std::function<views::Picture(const views::Look&)>& draw, i18n::Language language) {
  constexpr float kPx = 20;
  constexpr float kSideEm = 120;
  const CondensedMeasure measure;
  return alternative_text(draw({&measure, {kSideEm * kPx, kSideEm * kPx}, kPx, language}), language);
}

std::string Figure::alternative_text(i18n::Language language) const {
  return storyboard::alternative_text(still().draw, language);
}

}  // namespace lockstep::storyboard
