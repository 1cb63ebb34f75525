#include "course/assessment/hand_in_search.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "course/assessment/bare_text.h"
#include "course/assessment/hand_in_text.h"
#include "course/assessment/pasted_json.h"
#include "i18n/messages.h"
#include "platform/text_decoding.h"

namespace lockstep::assessment {
namespace {

enum class PastedForm : uint8_t {
  kText,      ///< from Copy as text
  kJson,      ///< the content of its file
  kMailPart,  ///< an attachment or body in base64, which hides the markers of any hand-in in it
};

/// Offsets are those of a BareText.
struct HandInMarker {
  size_t begin = 0;
  size_t end = 0;
  bool opens = false;  ///< It is the one that Lockstep writes first.
};

struct PastedHandIn {
  size_t offset = 0;  ///< in the file's text
  PastedForm form = PastedForm::kText;
  std::optional<std::string> json;  ///< nullopt if it is damaged
  size_t last_offset = 0;           ///< of its second marker, if it is damaged and has one
};

/// The first and last line of the text form. Base32 has no digit 1, so its data cannot contain them.
constexpr std::string_view kTextOpening = "BEGINLOCKSTEP1";
constexpr std::string_view kTextClosing = "ENDLOCKSTEP1";
/// Two keys of the JSON. Lockstep sorts the keys, but another program may have changed their order.
constexpr std::string_view kJsonOpening = "ASSIGNMENT";
constexpr std::string_view kJsonClosing = "LOCKSTEPHANDIN";
constexpr std::string_view kBase64MailHeader = "CONTENTTRANSFERENCODINGBASE64";

/// Whether a colon follows the word, with something between them that can be a closing quote.
bool is_json_key(const BareText& bare, const HandInMarker& word) {
  std::string after(bare.gap_before(word.end));
  std::erase(after, '\0');
  const size_t colon = after.find(':');
  return colon != std::string::npos && after.find_first_not_of(' ') < colon;
}

/// The markers of one form, in order.
std::vector<HandInMarker> find_markers(const BareText& bare, PastedForm form) {
  const bool is_text = form == PastedForm::kText;
  const std::string_view opening = is_text ? kTextOpening : kJsonOpening;
  const std::string_view closing = is_text ? kTextClosing : kJsonClosing;
  const std::string_view characters = bare.characters();
  std::vector<HandInMarker> markers;
  for (const std::string_view name : {opening, closing}) {
    for (size_t at = characters.find(name); at != std::string_view::npos; at = characters.find(name, at + 1)) {
      const HandInMarker marker = {at, at + name.size(), name == opening};
      if (is_text || is_json_key(bare, marker)) markers.push_back(marker);
    }
  }
  std::sort(markers.begin(), markers.end(),
            [](const HandInMarker& one, const HandInMarker& other) { return one.begin < other.begin; });
  return markers;
}

bool starts_pair(const std::vector<HandInMarker>& markers, size_t index) {
  return index + 1 < markers.size() && markers[index + 1].opens != markers[index].opens;
}

/// The hand-in that starts with this marker. It can be read only together with the next one.
PastedHandIn read_at_marker(const BareText& bare, PastedForm form, const std::vector<HandInMarker>& markers,
                            size_t index) {
  const HandInMarker& marker = markers[index];
  const bool is_pair = starts_pair(markers, index);
  PastedHandIn pasted = {bare.offset_of(marker.begin), form};
  if (form == PastedForm::kText) {
    if (is_pair && marker.opens)
      pasted.json = json_of_hand_in_text(bare.words_between(marker.end, markers[index + 1].begin));
    return pasted;
  }
  const size_t after_previous = index == 0 ? 0 : bare.offset_of(markers[index - 1].begin);
  const size_t brace = bare.text().substr(after_previous, pasted.offset - after_previous).rfind('{');
  if (brace == std::string_view::npos) return pasted;
  const size_t begin = after_previous + brace;
  const size_t end = index + 2 < markers.size() ? bare.offset_of(markers[index + 2].begin) : bare.text().size();
  if (is_pair) pasted.json = repaired_json(bare.text().substr(begin, end - begin));
  // The line to report is that of the hand-in's own brace, if it has one.
  const bool is_own_brace = !bare.text().substr(begin, pasted.offset - begin).contains('}');
  if (is_own_brace) pasted.offset = begin;
  return pasted;
}

/// Whether the next marker belongs to the same unreadable hand-in, so that one message covers both.
bool is_damaged_pair(const BareText& bare, PastedForm form, const std::vector<HandInMarker>& markers, size_t index) {
  if (!starts_pair(markers, index)) return false;
  if (markers[index].opens) return true;
  const size_t begin = bare.offset_of(markers[index].begin);
  const std::string_view between = bare.text().substr(begin, bare.offset_of(markers[index + 1].begin) - begin);
  return form == PastedForm::kJson && between.find_first_of("{}") == std::string_view::npos;
}

std::vector<PastedHandIn> find_pasted(std::string_view text) {
  const BareText bare(text);
  std::vector<PastedHandIn> found;
  for (const PastedForm form : {PastedForm::kText, PastedForm::kJson}) {
    const std::vector<HandInMarker> markers = find_markers(bare, form);
    for (size_t index = 0; index < markers.size(); ++index) {
      found.push_back(read_at_marker(bare, form, markers, index));
      if (found.back().json) {
        ++index;
      } else if (is_damaged_pair(bare, form, markers, index)) {
        ++index;
        found.back().last_offset = bare.offset_of(markers[index].begin);
      }
    }
  }
  for (size_t at = bare.characters().find(kBase64MailHeader); at != std::string_view::npos;
       at = bare.characters().find(kBase64MailHeader, at + 1))
    found.push_back({bare.offset_of(at), PastedForm::kMailPart});
  std::stable_sort(found.begin(), found.end(),
                   [](const PastedHandIn& one, const PastedHandIn& other) { return one.offset < other.offset; });
  return found;
}

size_t count_line_ends(std::string_view text, size_t begin, size_t end) {
  const std::string_view part = text.substr(begin, std::max(begin, end) - begin);
  return static_cast<size_t>(std::count(part.begin(), part.end(), '\n'));
}

std::string why_unread(const PastedHandIn& pasted, size_t line, size_t last_line) {
  if (pasted.form == PastedForm::kMailPart) return i18n::diagnostic("gradebook.mail_part");
  std::string message = pasted.form == PastedForm::kText ? i18n::diagnostic("gradebook.damaged_text")
                                                         : i18n::diagnostic("gradebook.damaged_json");
  // One hand-in that lacks its end and one that lacks its start look like a single damaged one.
  if (last_line > line) message += i18n::diagnostic("gradebook.damaged_until", last_line);
  return message;
}

}  // namespace

scenario::Result<std::vector<FoundHandIn>> find_hand_ins(std::string_view bytes, const std::string& file) {
  // The student's name selects the checkpoint's questions, so it is never read in a guessed encoding.
  const std::string text = platform::decode_text(bytes, platform::LegacyText::kNone);
  auto saved = parse_hand_in(text, file);
  if (saved) return std::vector<FoundHandIn>{{file, std::move(saved)}};

  const std::vector<PastedHandIn> pasted = find_pasted(text);
  if (pasted.empty()) return saved.problems();
  std::vector<FoundHandIn> found;
  size_t line = 1;
  size_t counted = 0;
  for (const PastedHandIn& one : pasted) {
    line += count_line_ends(text, counted, one.offset);
    counted = one.offset;
    const std::string place = file + ":" + std::to_string(line);
    if (one.json) {
      found.push_back({place, parse_hand_in(*one.json, place)});
    } else {
      const size_t last_line = line + count_line_ends(text, one.offset, one.last_offset);
      found.push_back({place, scenario::Problem{place, "", why_unread(one, line, last_line)}});
    }
  }
  // If the file is one faulty JSON document, its own error says more.
  const bool is_one_document =
      pasted.size() == 1 && pasted.front().form == PastedForm::kJson && text[text.find_first_not_of(" \t\r\n")] == '{';
  if (is_one_document && !found.front().work) return saved.problems();
  return found;
}

}  // namespace lockstep::assessment
