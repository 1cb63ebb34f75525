#include "course/lesson/prose.h"

#include <algorithm>
#include <string_view>
#include <utility>

#include "base/utf8.h"
#include "course/catalog/article.h"
#include "course/lesson/letters.h"
#include "i18n/messages.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

/// The first characters, none of them cut.
std::string beginning_of(const std::string& text) { return text.substr(0, ceil_character_boundary(text, 30)); }

bool contains_chinese(std::string_view text) {
  for (size_t at = 0; at < text.size();) {
    const uint32_t code = gui::next_code(text, at);
    if (code >= 0x4000 && code <= 0x9FFF) return true;
  }
  return false;
}

}  // namespace

std::vector<Paragraph> paragraphs_of(const std::string& markdown) {
  Article article = parse_article(markdown, Dialect::kProse);
  std::vector<Paragraph> paragraphs;
  for (Block& block : article.blocks) {
    Paragraph& paragraph = paragraphs.emplace_back(std::move(block.cells.front()));
    if (!paragraph.code_block || paragraph.spans.empty()) continue;
    std::string& code = paragraph.spans.back().text;
    if (code.ends_with('\n')) code.pop_back();
  }
  return paragraphs;
}

std::string plain_text(const std::string& markdown) {
  std::string plain;
  for (const Paragraph& paragraph : paragraphs_of(markdown)) {
    // The items of a list may have no punctuation of their own.
    if (!plain.empty()) plain += paragraph.depth > 0 ? " · " : " ";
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
  const Article article = parse_article(markdown, Dialect::kProse);
  if (!article.error.empty()) return article.error;
  for (const Block& block : article.blocks) {
    for (const Span& span : block.cells.front().spans) {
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
