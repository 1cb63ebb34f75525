#include "course/catalog/highlight.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

namespace lockstep::course {
namespace {

/// A comment or string that can span lines.
struct CodeBlockRule {
  std::string_view open;
  std::string_view close;
  CodeKind kind = CodeKind::kString;
};

struct CodeSyntax {
  std::string_view language;
  std::string_view line_comment;
  std::array<CodeBlockRule, 2> blocks;
  std::string_view keywords;  // each between two spaces
  bool ignores_case = false;
  bool has_escapes = true;
};

constexpr std::array kCodeSyntaxes = {
    CodeSyntax{"java",
               "//",
               {{{"/*", "*/", CodeKind::kComment}, {R"(""")", R"(""")"}}},
               " abstract assert boolean break byte case catch char class continue default do double else enum extends"
               " false final finally float for if implements import instanceof int interface long new null package"
               " private protected public record return short static super switch synchronized this throw throws true"
               " try var void volatile while "},
    CodeSyntax{"python",
               "#",
               {{{"'''", "'''"}, {R"(""")", R"(""")"}}},
               " False None True and as assert async await break class continue def del elif else except finally for"
               " from global if import in is lambda nonlocal not or pass raise return try while with yield "},
    CodeSyntax{"sql",
               "--",
               {{{"/*", "*/", CodeKind::kComment}, {"'", "'"}}},
               " and as begin bigint by commit conflict create default delete do exists for from in insert integer into"
               " is join key limit not nothing null on or order primary returning rollback select set table text unique"
               " update values where ",
               true,
               false},
    CodeSyntax{"lua",
               "--",
               {{{"--[[", "]]", CodeKind::kComment}, {"[[", "]]"}}},
               " and break do else elseif end false for function if in local nil not or repeat return then true until"
               " while "},
};

bool is_code_keyword(std::string word, const CodeSyntax& syntax) {
  if (syntax.ignores_case) {
    for (char& c : word) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  }
  return syntax.keywords.contains(" " + word + " ");
}

/// An unterminated string ends with its line.
size_t string_literal_length(std::string_view code, const CodeSyntax& syntax) {
  size_t at = 1;
  while (at < code.size() && code[at] != code.front() && code[at] != '\n') {
    at += syntax.has_escapes && code[at] == '\\' ? 2U : 1U;
  }
  return std::min(at + 1, code.size());
}

/// The length and kind of the token that `code` starts with.
std::pair<size_t, CodeKind> next_code_token(std::string_view code, const CodeSyntax& syntax) {
  for (const CodeBlockRule& block : syntax.blocks) {
    if (!code.starts_with(block.open)) continue;
    const size_t close = code.find(block.close, block.open.size());
    return {close == std::string_view::npos ? code.size() : close + block.close.size(), block.kind};
  }
  if (code.starts_with(syntax.line_comment)) return {std::min(code.find('\n'), code.size()), CodeKind::kComment};
  if (code.front() == '"' || code.front() == '\'') return {string_literal_length(code, syntax), CodeKind::kString};
  const auto in_word = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  const std::string word(code.begin(), std::find_if_not(code.begin(), code.end(), in_word));
  if (word.empty()) return {1, CodeKind::kPlain};
  if (word.front() >= '0' && word.front() <= '9') return {word.size(), CodeKind::kNumber};
  return {word.size(), is_code_keyword(word, syntax) ? CodeKind::kKeyword : CodeKind::kPlain};
}

void append_code(std::vector<CodeLine>& lines, std::string_view text, CodeKind kind) {
  for (const char c : text) {
    CodeLine& line = lines.back();
    if (c == '\n') {
      lines.emplace_back();
    } else if (!line.empty() && line.back().kind == kind) {
      line.back().text += c;
    } else {
      line.push_back({std::string(1, c), kind});
    }
  }
}

}  // namespace

std::vector<CodeLine> highlight(std::string_view code, std::string_view language) {
  if (language == "py") language = "python";
  if (code.ends_with('\n')) code.remove_suffix(1);
  std::vector<CodeLine> lines(1);
  for (const CodeSyntax& syntax : kCodeSyntaxes) {
    while (syntax.language == language && !code.empty()) {
      const auto [length, kind] = next_code_token(code, syntax);
      append_code(lines, code.substr(0, length), kind);
      code.remove_prefix(length);
    }
  }
  append_code(lines, code, CodeKind::kPlain);
  return lines;
}

}  // namespace lockstep::course
