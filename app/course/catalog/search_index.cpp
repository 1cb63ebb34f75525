#include "course/catalog/search_index.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>
#include <tuple>

#include "base/utf8.h"
#include "course/lesson/letters.h"
#include "course/lesson/places.h"
#include "course/lesson/prose.h"

namespace lockstep::course {
namespace {

/// In bytes: how much of a line is kept before what was found in it, or more if its sentence begins there; and how much
/// at all.
constexpr size_t kBefore = 40;
constexpr size_t kSentence = 90;
constexpr size_t kExcerptMax = 300;

/// What stands between words: spaces, and the marks of sentences.
bool separates(std::string_view character) {
  if (character.size() == 1) return std::string_view(" \t\r\n,;!?\"()").find(character) != std::string_view::npos;
  const std::string_view block = character.substr(0, 2);
  return block == "\xE2\x80" || block == "\xE3\x80" || block == "\xEF\xBC";  // “”…—, 、。《》, ，！？（）
}

/// Whether a word may be found here: within Chinese anywhere, else only where one begins.
bool may_begin(const std::string& text, size_t at) {
  if (at == 0 || !is_word_letter(text[at]) || !is_word_letter(text[at - 1])) return true;
  const auto is_capital = [&](size_t i) { return lowered(text[i]) != text[i]; };
  return is_capital(at) && !is_capital(at - 1);  // NodeDeleted
}

/// Where a word in small letters begins; `small` is the text in such.
size_t find_word(const std::string& text, const std::string& small, const std::string& word, size_t from = 0) {
  size_t at = small.find(word, from);
  while (at != std::string::npos && !may_begin(text, at)) at = small.find(word, at + 1);
  return at;
}

std::string joined(const std::vector<std::string>& words) {
  std::string all;
  for (const std::string& word : words) all += (all.empty() ? "" : " ") + word;
  return all;
}

/// Where the sentence begins in which the place is.
size_t sentence_at(const std::string& text, size_t place) {
  size_t begin = 0;
  for (const std::string end : {"。", "！", "？", "；", ". ", "! ", "? "}) {
    const size_t at = place < end.size() ? std::string::npos : text.rfind(end, place - end.size());
    if (at != std::string::npos) begin = std::max(begin, at + end.size());
  }
  while (begin < place && text[begin] == ' ') ++begin;
  return begin;
}

/// The text from a little before the place on; no word is cut there, and no character anywhere.
std::string around(const std::string& text, size_t place) {
  const size_t sentence = sentence_at(text, place);
  const bool whole = place - sentence <= kSentence;
  size_t from = whole ? sentence : place - kBefore;
  const auto cuts = [&](size_t at) {
    return floor_character_boundary(text, at) != at || text[at] == ' ' ||
           (is_word_letter(text[at]) && is_word_letter(text[at - 1]));
  };
  while (!whole && from < place && cuts(from)) ++from;
  const size_t to = ceil_character_boundary(text, from + kExcerptMax);
  return (whole ? "" : "…") + text.substr(from, to - from) + (to < text.size() ? "…" : "");
}

}  // namespace

std::vector<std::string> typed_words(const std::string& typed) {
  std::vector<std::string> words;
  bool goes_on = false;
  bool was_wide = false;
  for (size_t at = 0; at < typed.size();) {
    const std::string character(character_at(typed, at).bytes);
    at += character.size();
    const bool wide = character.size() > 1;
    if (separates(character)) {
      goes_on = false;
      continue;
    }
    if (!goes_on || wide != was_wide) words.emplace_back();  // "GC停顿" are two
    words.back() += lowered(character);
    goes_on = true;
    was_wide = wide;
  }
  return words;
}

std::vector<std::pair<size_t, size_t>> places_of(const std::vector<std::string>& words, const std::string& text) {
  const std::string small = lowered(text);
  std::vector<std::pair<size_t, size_t>> places;
  for (const std::string& word : words) {
    for (size_t at = find_word(text, small, word); at != std::string::npos; at = find_word(text, small, word, at + 1))
      places.emplace_back(at, at + word.size());
  }
  std::sort(places.begin(), places.end());
  size_t end = 0;
  std::erase_if(places, [&](const std::pair<size_t, size_t>& place) {
    if (place.first < end) return true;
    end = place.second;
    return false;
  });
  return places;
}

// ---- What can be found ---------------------------------------------------------------------------

void SearchIndex::Item::call(const std::string& name, bool chinese) {
  titles.push_back({.text = name, .small = lowered(name), .chinese = chinese});
  wholes.push_back(joined(typed_words(name)));
}

void SearchIndex::Item::say(const Text& text, size_t beat) {
  for (const bool chinese : {true, false}) lines.push_back({.text = text.in(chinese), .chinese = chinese, .beat = beat});
}

void SearchIndex::Item::remove_markup() {
  for (Line& line : lines) {
    if (!line.small.empty()) continue;
    line.text = plain_text(line.text);
    line.small = lowered(line.text);
  }
}

bool SearchIndex::Item::shows(size_t number, bool chinese_shown) const {
  if (source == Source::kEntry) return number < 2;
  return number == (chinese_shown ? 0 : 1) || number >= 2;
}

SearchIndex::Item& SearchIndex::item(Source source, const std::string& id, const Text& title) {
  const Text plain = {plain_text(title.zh), plain_text(title.en)};
  items_.push_back({.source = source, .id = id, .title = plain});
  items_.back().call(plain.zh, true);
  items_.back().call(plain.en, false);
  items_.back().call(id, false);
  return items_.back();
}

void SearchIndex::add(const Lesson& lesson) {
  Item& item = this->item(Source::kLesson, lesson.id, lesson.title);
  for (const Text& objective : lesson.objectives) item.say(objective);
  for (size_t beat = 0; beat < lesson.beats.size(); ++beat) {
    item.say(lesson.beats[beat].text, beat);
    if (lesson.beats[beat].predict) item.say(lesson.beats[beat].predict->ask, beat);
  }
  const std::vector<StepPlace> steps = lesson.format == 1 ? run_steps(lesson, {}) : script_steps(lesson);
  item.say(lesson.summary, steps.empty() ? 0 : index_of(lesson.beats, step_at(lesson, steps.back()).id));
  for (const Claim& claim : lesson.claims) item.say(claim.text);
  for (const Variant& variant : lesson.variants) item.say(variant.title);
}

void SearchIndex::set_number(const std::string& lesson, const std::string& number) {
  for (Item& one : items_) {
    if (one.source == Source::kLesson && one.id == lesson) one.call(number, false);
  }
}

void SearchIndex::add(const Challenge& challenge) {
  item(Source::kChallenge, challenge.id, challenge.title).say(challenge.text);
}

void SearchIndex::add(const Shelf& shelf) {
  for (const Entry& entry : shelf.glossary.entries) {
    Item& item = this->item(Source::kEntry, entry.id, {entry.zh.front(), entry.en.front()});
    item.lessons = entry.lessons;
    for (const bool chinese : {true, false}) {
      for (const std::string& word : entry.words(chinese)) item.call(word, chinese);
    }
    std::string said = entry.pinyin;
    std::erase(said, ' ');
    if (!said.empty()) item.call(said, false);
    item.say(entry.text);
  }
  for (const Topic& topic : shelf.topics) {
    for (const Card& card : topic.cards) {
      Item& item = this->item(Source::kCard, card.id, card.ask);
      item.say(card.brief);
      item.say(card.full);
      for (const Point& point : card.points) item.say(point.text), item.say(point.probe);
      for (const WrongAnswer& wrong : card.wrong) item.say(wrong.said), item.say(wrong.but);
    }
  }
  for (const Note& note : shelf.notes) {
    for (const NoteClaim& claim : note.claims) item(Source::kClaim, claim.id, claim.says).say(claim.happens);
  }
  for (const Lesson& lesson : shelf.reviews) {  // Only what does not give the answer away.
    Item& item = this->item(Source::kReview, lesson.id, lesson.title);
    item.say(lesson.review->task);
    for (const Text& objective : lesson.objectives) item.say(objective);
    for (const std::string& line : lesson.review->code) item.lines.push_back({.text = line, .small = lowered(line)});
  }
  for (const Chapter& chapter : shelf.chapters) {
    Item& item = this->item(Source::kChapter, chapter.id, chapter.title);
    for (const bool chinese : {true, false}) {
      const std::vector<Block>& blocks = chapter.blocks(chinese);
      for (size_t i = 0; i < blocks.size(); ++i) {
        std::string text = blocks[i].text();
        std::replace(text.begin(), text.end(), '\n', ' ');
        item.lines.push_back({.text = text, .small = lowered(text), .chinese = chinese, .beat = i});
      }
    }
  }
}

// ---- Finding it ----------------------------------------------------------------------------------

size_t SearchIndex::count_in(const Line& line, const std::vector<std::string>& words) {
  return static_cast<size_t>(std::count_if(words.begin(), words.end(), [&](const std::string& word) {
    return find_word(line.text, line.small, word) != std::string::npos;
  }));
}

SearchIndex::Found SearchIndex::look(const Item& item, const std::vector<std::string>& words, bool chinese) {
  std::vector<std::string> wanted;  // no title has them
  std::vector<std::string> unseen;  // no title that is shown has them
  for (const std::string& word : words) {
    bool named = false;
    bool seen = false;
    for (size_t title = 0; title < item.titles.size(); ++title) {
      if (count_in(item.titles[title], {word}) == 0) continue;
      named = true;
      seen = seen || item.shows(title, chinese);
    }
    const auto has_word = [&](const Line& line) { return line.small.find(word) != std::string::npos; };
    // Stop at the first missing word, since a pasted log has thousands.
    if (!named && std::none_of(item.lines.begin(), item.lines.end(), has_word)) return {};
    if (!named) wanted.push_back(word);
    if (!seen) unseen.push_back(word);
  }
  const bool is_whole = std::find(item.wholes.begin(), item.wholes.end(), joined(words)) != item.wholes.end();
  Found found{.item = &item, .rank = is_whole ? 0 : wanted.empty() ? 1 : 2};
  // The line that tells why this was found: what one reads best, and of that the first that has most of the words.
  size_t most = 0;
  const auto read = [&](const std::vector<Line>& lines, bool language) {
    for (const Line& line : lines) {
      if (line.chinese != language || (found.line != nullptr && most == unseen.size())) continue;
      if (count_in(line, wanted) < wanted.size()) continue;
      const size_t count = count_in(line, unseen);
      if (found.line != nullptr && count <= most) continue;
      found.line = &line;
      most = count;
    }
  };
  read(item.lines, chinese);
  read(item.titles, !chinese);
  read(item.lines, !chinese);
  return found;
}

std::vector<Hit> SearchIndex::find(const std::string& typed, bool chinese) const {
  const std::vector<std::string> words = typed_words(typed);
  if (words.empty()) return {};
  std::vector<Found> all;
  std::array<int32_t, static_cast<size_t>(Source::kSources_)> best{};
  best.fill(INT32_MAX);
  const auto best_of = [&](const Found& found) -> int32_t& { return best[static_cast<size_t>(found.item->source)]; };
  for (Item& item : items_) {
    item.remove_markup();
    const Found found = look(item, words, chinese);
    if (found.line == nullptr) continue;
    all.push_back(found);
    best_of(found) = std::min(best_of(found), found.rank);
  }
  // For a glossary term, the lessons that teach it come before those that only mention it.
  std::vector<std::string> teaching;
  for (const Found& found : all) {
    if (found.rank == 0 && found.item->source == Source::kEntry) teaching = found.item->lessons;
  }
  const auto place_of = [&](const Found& found) {
    return found.rank < 2 ? teaching.begin() : std::find(teaching.begin(), teaching.end(), found.item->id);
  };
  std::stable_sort(all.begin(), all.end(), [&](const Found& one, const Found& other) {
    return std::tuple(best_of(one), one.item->source, one.rank, place_of(one)) <
           std::tuple(best_of(other), other.item->source, other.rank, place_of(other));
  });
  std::vector<Hit> hits;
  for (const Found& found : all) {
    const auto places = places_of(words, found.line->text);
    hits.push_back({.source = found.item->source,
                    .id = found.item->id,
                    .title = found.item->title,
                    .line = around(found.line->text, places.empty() ? 0 : places.front().first),
                    .beat = found.rank < 2 ? 0 : found.line->beat});
  }
  return hits;
}

}  // namespace lockstep::course
