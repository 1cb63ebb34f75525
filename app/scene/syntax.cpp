#include "scene/syntax.h"

#include <algorithm>
#include <string>

namespace lockstep::scene {

Role code_role(base::CodeKind kind) {
  switch (kind) {
    case base::CodeKind::kKeyword: return Role::kKeyword;
    case base::CodeKind::kString:
    case base::CodeKind::kNumber: return Role::kLiteral;
    case base::CodeKind::kComment: return Role::kTextDim;
    case base::CodeKind::kCall: return Role::kCall;
    case base::CodeKind::kPlain: break;
  }
  return Role::kText;
}

std::vector<CodeSpan> code_spans(std::string_view line) {
  std::string one_line(line);
  std::replace(one_line.begin(), one_line.end(), '\n', ' ');
  const std::vector<base::CodeLine> lines = base::highlight(one_line, base::kAnyLanguage);
  std::vector<CodeSpan> spans;
  size_t begin = 0;
  for (const base::CodeSpan& span : lines.front()) {
    spans.push_back({begin, span.text.size(), code_role(span.kind)});
    begin += span.text.size();
  }
  return spans;
}

}  // namespace lockstep::scene
