#include "trace/pack.h"

#include <cstring>

namespace lockstep::trace {
namespace {

/// Shorter strings cost no more than a reference to them.
constexpr size_t kReferredSizeMin = 4;

}  // namespace

// ---- Packer ------------------------------------------------------------------------------------

void Packer::clear() {
  size_ = 0;
  strings_ = 0;
}

void Packer::put_string(std::string_view text) {
  if (text.size() > kShortTextMax || room_.size() - size_ <= kShortTextMax) return put_long_string(text);
  uint8_t* const at = room_.data() + size_;
  size_ += 1 + text.size();
  *at = static_cast<uint8_t>(text.size() << 1);
  copy_text(text, reinterpret_cast<char*>(at + 1));
}

void Packer::put_long_string(std::string_view text) {
  make_room(text.size() + 2 * kNumberBytesMax);
  uint8_t* const begin = room_.data();
  uint8_t* at = begin + size_;
  // The lowest bit tells a reference (offset and size of the characters) from the characters themselves.
  const bool worth_it = text.size() >= kReferredSizeMin;
  for (size_t i = 0; worth_it && i < strings_; ++i) {
    const Literal literal = literals_[i];
    if (literal.size == text.size() && begin[literal.offset] == static_cast<uint8_t>(text[0]) &&
        std::memcmp(begin + literal.offset, text.data(), text.size()) == 0) {
      at = write_number(uint64_t{literal.offset} << 1 | 1, at);
      size_ = static_cast<size_t>(write_number(text.size(), at) - begin);
      return;
    }
  }
  at = write_number(uint64_t{text.size()} << 1, at);
  const auto offset = static_cast<size_t>(at - begin);
  if (worth_it && strings_ < literals_.size()) {
    literals_[strings_++] = {static_cast<uint32_t>(offset), static_cast<uint32_t>(text.size())};
  }
  size_ = offset + text.size();
  copy_text(text, reinterpret_cast<char*>(at));
}

// ---- Unpacker ----------------------------------------------------------------------------------

uint64_t Unpacker::long_number() {
  uint64_t value = 0;
  for (unsigned shift = 0; shift < 64; shift += 7) {
    require(at_ != end_, "packed data ends early: the record is truncated or has different fields");
    const uint8_t byte = *at_++;
    value |= uint64_t{byte & 0x7fu} << shift;
    if (byte < 0x80) return value;
  }
  bug("unterminated packed number: wrong read offset");
}

std::string_view Unpacker::string() {
  const uint64_t head = number();
  const bool refers = head & 1;
  const uint64_t size = refers ? number() : head >> 1;
  const auto available = static_cast<uint64_t>(refers ? end_ - base_ : end_ - at_);
  const uint64_t offset = refers ? head >> 1 : 0;
  require(size <= available && offset <= available - size, "packed string is out of bounds");
  const uint8_t* first = refers ? base_ + offset : at_;
  if (!refers) at_ += size;
  return {reinterpret_cast<const char*>(first), static_cast<size_t>(size)};
}

void Unpacker::skip(uint64_t bytes) {
  require(bytes <= static_cast<uint64_t>(end_ - at_), "packed data ends early: cannot skip a section");
  at_ += bytes;
}

void Unpacker::shorten(uint64_t bytes) {
  require(bytes <= static_cast<uint64_t>(end_ - at_), "packed data ends early: a section is missing");
  end_ = at_ + bytes;
}

}  // namespace lockstep::trace
