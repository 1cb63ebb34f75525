#include "course/lesson/prose.h"

#include <md4c.h>

#include <algorithm>
#include <string_view>

#include "base/utf8.h"
#include "course/lesson/letters.h"
#include "i18n/messages.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

/// What md4c's callbacks build. They are given it as a void*.
struct Building {
  struct List {
    bool numbered = false;
    unsigned number = 1;
  };

  std::vector<Paragraph> paragraphs;
  std::vector<List> lists;
  std::string marker;  // of the item that begins, until its first paragraph takes it
  bool open = false;   // a paragraph that takes text
  int strong = 0;
  int emphasis = 0;
  int code = 0;
  std::string unknown;  // the first markup that is not in our part

  void begin(bool code_block) {
    paragraphs.push_back({{}, static_cast<int32_t>(lists.size()), marker, code_block});
    marker.clear();
    open = true;
  }
  void add(std::string_view text) {
    if (!open) begin(false);  // An item of a tight list has no paragraph of its own.
    std::vector<Span>& spans = paragraphs.back().spans;
    const bool in_code = code > 0 || paragraphs.back().code_block;
    const Span style{std::string(text), strong > 0, emphasis > 0, in_code};
    if (!spans.empty() && spans.back().strong == style.strong && spans.back().emphasis == style.emphasis &&
        spans.back().code == style.code) {
      spans.back().text += style.text;
    } else {
      spans.push_back(style);
    }
  }
  void refuse(const std::string& what) {
    if (unknown.empty()) unknown = what;
  }
};

void enter_list_item(Building& building) {
  Building::List& list = building.lists.back();
  building.marker = list.numbered ? std::to_string(list.number++) + "." : "\u2022";
  building.open = false;
}

int enter_block(MD_BLOCKTYPE type, void* detail, void* user) {
  auto& building = *static_cast<Building*>(user);
  switch (type) {
    case MD_BLOCK_DOC: break;
    case MD_BLOCK_P: building.begin(false); break;
    case MD_BLOCK_CODE: building.begin(true); break;
    case MD_BLOCK_UL:
      building.lists.push_back({});
      building.open = false;
      break;
    case MD_BLOCK_OL:
      building.lists.push_back({true, static_cast<MD_BLOCK_OL_DETAIL*>(detail)->start});
      // A sentence that begins with a number, "90. The rest", was hardly meant as one.
      if (building.lists.back().number != 1) building.refuse(i18n::diagnostic("error.markup.list_start"));
      building.open = false;
      break;
    case MD_BLOCK_LI: enter_list_item(building); break;
    case MD_BLOCK_H: building.refuse(i18n::diagnostic("error.markup.heading")); break;
    case MD_BLOCK_QUOTE: building.refuse(i18n::diagnostic("error.markup.quote")); break;
    case MD_BLOCK_HR: building.refuse(i18n::diagnostic("error.markup.rule")); break;
    default: building.refuse(i18n::diagnostic("error.markup.table")); break;
  }
  return 0;
}

int leave_block(MD_BLOCKTYPE type, void*, void* user) {
  auto& building = *static_cast<Building*>(user);
  if (type == MD_BLOCK_UL || type == MD_BLOCK_OL) building.lists.pop_back();
  if (type == MD_BLOCK_CODE && building.open && !building.paragraphs.back().spans.empty()) {
    std::string& text = building.paragraphs.back().spans.back().text;
    if (!text.empty() && text.back() == '\n') text.pop_back();
  }
  building.open = false;
  return 0;
}

int change_span(Building& building, MD_SPANTYPE type, int by) {
  switch (type) {
    case MD_SPAN_EM: building.emphasis += by; break;
    case MD_SPAN_STRONG: building.strong += by; break;
    case MD_SPAN_CODE: building.code += by; break;
    default: building.refuse(i18n::diagnostic("error.markup.link")); break;
  }
  return 0;
}
int enter_span(MD_SPANTYPE type, void*, void* user) { return change_span(*static_cast<Building*>(user), type, 1); }
int leave_span(MD_SPANTYPE type, void*, void* user) { return change_span(*static_cast<Building*>(user), type, -1); }

/// Between two Chinese characters a line break of the source is nothing; elsewhere it is a space.
bool ends_in_cjk(const Building& building) {
  if (!building.open || building.paragraphs.back().spans.empty()) return false;
  const std::string& text = building.paragraphs.back().spans.back().text;
  return last_character(text).bytes.size() == 3;
}

int take_text(MD_TEXTTYPE type, const MD_CHAR* text, MD_SIZE size, void* user) {
  auto& building = *static_cast<Building*>(user);
  switch (type) {
    case MD_TEXT_BR: building.add("\n"); break;
    case MD_TEXT_SOFTBR: building.add(ends_in_cjk(building) ? "" : " "); break;
    case MD_TEXT_NULLCHAR: building.refuse(i18n::diagnostic("error.markup.null")); break;
    case MD_TEXT_ENTITY: building.refuse(i18n::diagnostic("error.markup.entity")); break;
    default: building.add(std::string_view(text, size)); break;
  }
  return 0;
}

/// The first characters, none of them cut.
std::string beginning_of(const std::string& text) { return text.substr(0, ceil_character_boundary(text, 30)); }

bool contains_chinese(std::string_view text) {
  for (size_t at = 0; at < text.size();) {
    const uint32_t code = gui::next_code(text, at);
    if (code >= 0x4000 && code <= 0x9FFF) return true;
  }
  return false;
}

Building build(const std::string& markdown) {
  Building building;
  MD_PARSER parser = {};
  parser.flags = MD_FLAG_NOHTML | MD_FLAG_NOINDENTEDCODEBLOCKS;
  parser.enter_block = enter_block;
  parser.leave_block = leave_block;
  parser.enter_span = enter_span;
  parser.leave_span = leave_span;
  parser.text = take_text;
  if (md_parse(markdown.data(), static_cast<MD_SIZE>(markdown.size()), &parser, &building) != 0) {
    building.refuse(i18n::diagnostic("error.markup.invalid"));
  }
  return building;
}

}  // namespace

std::vector<Paragraph> paragraphs_of(const std::string& markdown) { return build(markdown).paragraphs; }

std::string plain_text(const std::string& markdown) {
  std::string plain;
  for (const Paragraph& paragraph : paragraphs_of(markdown)) {
    if (!plain.empty()) plain += ' ';
    for (const Span& span : paragraph.spans) plain += span.text;
  }
  std::replace(plain.begin(), plain.end(), '\n', ' ');
  return plain;
}

scenario::Text without_backticks(scenario::Text text) {
  std::erase(text.zh, '`');
  std::erase(text.en, '`');
  return text;
}

std::optional<std::string> markup_problem(const std::string& markdown) {
  const Building building = build(markdown);
  if (!building.unknown.empty()) return i18n::diagnostic("error.markup.unsupported", building.unknown);
  for (const Paragraph& paragraph : building.paragraphs) {
    for (const Span& span : paragraph.spans) {
      if (span.code) continue;
      // Marks that show as themselves were meant as markup: CommonMark takes no "**" between a
      // punctuation mark and a letter, which happens easily in Chinese.
      for (const char* mark : {"**", "`"}) {
        if (span.text.find(mark) == std::string::npos) continue;
        return i18n::diagnostic("error.markup.unclosed", mark, beginning_of(span.text));
      }
    }
  }
  return {};
}

std::vector<scenario::Problem> markup_problems(const scenario::Text& text, const scenario::Place& place) {
  std::vector<scenario::Problem> problems;
  if (const auto wrong = markup_problem(text.zh)) problems.push_back(place.at("zh").problem(*wrong));
  if (const auto wrong = markup_problem(text.en)) problems.push_back(place.at("en").problem(*wrong));
  if (contains_chinese(text.en))
    problems.push_back(place.at("en").problem(i18n::diagnostic("error.markup.not_english")));
  return problems;
}

scenario::Text prose_from_json(const nlohmann::json& value, const scenario::Place& place,
                               std::vector<scenario::Problem>& problems) {
  scenario::Text text = scenario::text_from_json(value);
  append_problems(problems, markup_problems(text, place));
  return text;
}

}  // namespace lockstep::course
