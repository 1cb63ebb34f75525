#include "base/highlight.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

namespace lockstep::base {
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
  bool is_shell = false;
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
               " and as begin bigint by commit committed conflict create default delete do exists for from in insert"
               " integer interval into is isolation join key level limit local locked not nothing null on or order"
               " primary read returning rollback select set skip table text unique update values where ",
               true,
               false},
    CodeSyntax{"lua",
               "--",
               {{{"--[[", "]]", CodeKind::kComment}, {"[[", "]]"}}},
               " and break do else elseif end false for function if in local nil not or repeat return then true until"
               " while "},
    CodeSyntax{"sh",
               "#",
               {{{"'", "'"}, {"`", "`"}}},
               " case do done elif else esac exit export fi for if in local return then until while ",
               false,
               true,
               true},
};

/// nullptr for an unknown language.
const CodeSyntax* code_syntax_of(std::string_view language) {
  if (language == "py") language = "python";
  for (const CodeSyntax& syntax : kCodeSyntaxes) {
    if (syntax.language == language) return &syntax;
  }
  return nullptr;
}

bool is_code_digit(char c) { return c >= '0' && c <= '9'; }
bool is_code_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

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

/// The name or number that `code` starts with. In a shell, an option, path or variable is one word.
std::string_view first_code_word(std::string_view code, const CodeSyntax& syntax) {
  size_t at = 0;
  for (; at < code.size(); ++at) {
    const char c = code[at];
    const bool is_decimal_point =
        c == '.' && is_code_digit(code.front()) && at + 1 < code.size() && is_code_digit(code[at + 1]);
    const bool joins = syntax.is_shell && std::string_view("-./$#{").contains(c);
    if (!is_code_letter(c) && !is_code_digit(c) && !is_decimal_point && !joins) break;
  }
  return code.substr(0, at);
}

std::string_view without_end_spaces(std::string_view code) { return code.substr(0, code.find_last_not_of(' ') + 1); }

/// Whether a shell takes the word that follows `before` as a command.
bool expects_command(std::string_view before) {
  before = without_end_spaces(before);
  if (before.ends_with("\\\n") || before.ends_with("((")) return false;
  return before.empty() || std::string_view("\n(|&;").contains(before.back());
}

/// The length and kind of the token that starts at `at`.
std::pair<size_t, CodeKind> next_code_token(std::string_view all, size_t at, const CodeSyntax& syntax) {
  const std::string_view code = all.substr(at);
  for (const CodeBlockRule& block : syntax.blocks) {
    if (!code.starts_with(block.open)) continue;
    const size_t close = code.find(block.close, block.open.size());
    return {close == std::string_view::npos ? code.size() : close + block.close.size(), block.kind};
  }
  if (code.starts_with(syntax.line_comment)) return {std::min(code.find('\n'), code.size()), CodeKind::kComment};
  if (code.front() == '"' || code.front() == '\'') return {string_literal_length(code, syntax), CodeKind::kString};
  const std::string_view word = first_code_word(code, syntax);
  if (word.empty()) return {1, CodeKind::kPlain};
  if (is_code_digit(word.front())) return {word.size(), CodeKind::kNumber};
  if (is_code_keyword(std::string(word), syntax)) return {word.size(), CodeKind::kKeyword};
  const std::string_view rest = code.substr(word.size());
  const bool is_call = syntax.is_shell ? is_code_letter(word.front()) && !rest.starts_with('=') &&
                                             !rest.starts_with(')') && expects_command(all.substr(0, at))
                                       : rest.starts_with('(');
  return {word.size(), is_call ? CodeKind::kCall : CodeKind::kPlain};
}

/// A line without its indentation, the contents of its strings and its comment.
struct BareCodeLine {
  std::string code;
  std::string_view comment_marker;
};

BareCodeLine bare_code_line(std::string_view line) {
  BareCodeLine bare;
  line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
  while (!line.empty() && bare.comment_marker.empty()) {
    const bool starts_word = bare.code.empty() || bare.code.back() == ' ';
    for (const std::string_view marker : {"//", "/*", "-- ", "# "}) {
      if (starts_word && line.starts_with(marker)) bare.comment_marker = marker;
    }
    if (bare.comment_marker.empty()) bare.code += line.front();
    const bool is_string = line.front() == '"' || line.front() == '\'';
    line.remove_prefix(is_string ? string_literal_length(line, kCodeSyntaxes.front()) : 1);
  }
  bare.code.resize(without_end_spaces(bare.code).size());
  return bare;
}

/// Java, unless the line has a sign of another language.
std::string_view guess_code_language(std::string_view line) {
  const BareCodeLine bare = bare_code_line(line);
  const std::string& code = bare.code;
  const std::string first(first_code_word(code, kCodeSyntaxes.front()));
  const auto starts_with_one_of = [&](std::string_view words) { return words.contains(" " + first + " "); };
  const bool is_upper_case = std::none_of(first.begin(), first.end(), [](char c) { return c >= 'a' && c <= 'z'; });
  if (bare.comment_marker == "//") return "java";
  if (is_upper_case && is_code_keyword(first, *code_syntax_of("sql"))) return "sql";
  const bool has_option = (" " + code).contains(" --") && !code.ends_with(';');
  if (has_option || code.contains('$') || code.contains("; then") || code.contains("; do") || code.ends_with('\\') ||
      code == "fi" || code == "done")
    return "sh";
  if (bare.comment_marker == "-- " || starts_with_one_of(" local function elseif ") || code.contains(" then") ||
      code.ends_with(" do") || (" " + code).ends_with(" end"))
    return "lua";
  if (bare.comment_marker == "# " || starts_with_one_of(" def from pass raise with ") ||
      (code.ends_with(':') && !starts_with_one_of(" case default ")))
    return "python";
  return "java";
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

void append_highlighted(std::vector<CodeLine>& lines, std::string_view code, std::string_view language) {
  const CodeSyntax* syntax = code_syntax_of(language);
  if (syntax == nullptr) return append_code(lines, code, CodeKind::kPlain);
  for (size_t at = 0; at < code.size();) {
    const auto [length, kind] = next_code_token(code, at, *syntax);
    append_code(lines, code.substr(at, length), kind);
    at += length;
  }
}

}  // namespace

std::vector<CodeLine> highlight(std::string_view code, std::string_view language) {
  if (code.ends_with('\n')) code.remove_suffix(1);
  std::vector<CodeLine> lines(1);
  while (language == kAnyLanguage && !code.empty()) {
    const std::string_view line = code.substr(0, code.find('\n'));
    append_highlighted(lines, line, guess_code_language(line));
    if (line.size() < code.size()) lines.emplace_back();
    code.remove_prefix(std::min(line.size() + 1, code.size()));
  }
  append_highlighted(lines, code, language);
  return lines;
}

}  // namespace lockstep::base
