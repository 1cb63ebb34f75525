// A text reduced to what chat programs, mail programs and their exports do not change.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep::assessment {

/// The ASCII letters and digits of a text, in upper case, except those in escapes such as \n and &quot;. It refers to the
/// text, which must outlive it. Arguments are indices into characters().
class BareText {
 public:
  explicit BareText(std::string_view text);

  std::string_view text() const { return text_; }
  std::string_view characters() const { return characters_; }
  /// Where a character is in the text. For the end of characters(), this is the end of the text.
  size_t offset_of(size_t index) const { return offsets_[index]; }
  /// What the text has between a character and the previous one, which must exist.
  std::string_view gap_before(size_t index) const;
  /// The runs of characters that are adjacent in the text.
  std::vector<std::string_view> words_between(size_t begin, size_t end) const;

 private:
  std::string_view text_;
  std::string characters_;
  std::vector<uint32_t> offsets_;
};

}  // namespace lockstep::assessment
