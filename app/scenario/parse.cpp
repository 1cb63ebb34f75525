#include <charconv>
#include <cmath>
#include <iterator>
#include <limits>
#include <vector>

#include <nlohmann/json.hpp>

#include "i18n/messages.h"
#include "scenario/reading.h"
#include "scenario/syntax.h"

namespace lockstep::scenario {
namespace {

using nlohmann::json;

// A parsed value takes many times the memory of its text, so the size limit alone is not enough.
constexpr size_t kJsonValuesMax = 4'000'000;
constexpr size_t kJsonElementsMax = 100'000;

/// Iterates over text and counts what has been taken, so that a complaint can say where.
class CountingIterator {
 public:
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = const char&;

  CountingIterator(const char* at, size_t* taken) : at_(at), taken_(taken) {}
  reference operator*() const { return *at_; }
  CountingIterator& operator++() {
    ++at_;
    ++*taken_;
    return *this;
  }
  CountingIterator operator++(int) {
    CountingIterator before = *this;
    ++*this;
    return before;
  }
  bool operator==(const CountingIterator& other) const { return at_ == other.at_; }
  bool operator!=(const CountingIterator& other) const { return at_ != other.at_; }

 private:
  const char* at_;
  size_t* taken_;
};

/// Builds the value while it is being read, and refuses what a plain parser would let pass: depth
/// without bound, a key twice in one object, integers that no int64 holds.
class Builder : public nlohmann::json_sax<json> {
 public:
  bool null() override { return add(nullptr); }
  bool boolean(bool value) override { return add(value); }
  bool number_integer(number_integer_t value) override { return add(value); }
  bool number_unsigned(number_unsigned_t value) override {
    if (value > static_cast<uint64_t>(std::numeric_limits<int64_t>::max())) {
      return refuse(i18n::diagnostic("error.json.integer_too_large", value, std::numeric_limits<int64_t>::max()));
    }
    return add(static_cast<int64_t>(value));
  }
  /// 6.0 and 6e3 are integers, as in JSON Schema.
  bool number_float(number_float_t value, const string_t& text) override {
    constexpr double kExactBelow = 0x1p53;
    if (std::abs(value) < kExactBelow && value == std::trunc(value)) return add(static_cast<int64_t>(value));
    int64_t whole = 0;  // A session id or seed can have more digits than a double keeps.
    const auto [rest, error] = std::from_chars(text.data(), text.data() + text.size(), whole);
    const bool only_zeros = text.find_first_not_of(".0", static_cast<size_t>(rest - text.data())) == string_t::npos;
    return error == std::errc() && only_zeros ? add(whole) : add(value);
  }
  bool string(string_t& value) override { return is_plain(value) && add(std::move(value)); }
  bool binary(binary_t&) override { return refuse(i18n::diagnostic("error.json.binary")); }

  bool start_object(size_t) override { return open(json::object()); }
  bool start_array(size_t) override { return open(json::array()); }
  bool end_object() override { return close(); }
  bool end_array() override { return close(); }

  bool key(string_t& name) override {
    if (!is_plain(name)) return false;
    if (open_.back()->contains(name)) {
      return refuse(i18n::diagnostic("error.json.duplicate_key", name));
    }
    key_ = std::move(name);
    return true;
  }

  bool parse_error(size_t, const std::string&, const json::exception& error) override {
    said_ = error.what();
    return false;
  }

  json& root() { return root_; }
  const std::string& why() const { return why_; }    ///< refused by us
  const std::string& said() const { return said_; }  ///< refused by the parser

 private:
  json* place(json value) {
    if (open_.empty()) {
      root_ = std::move(value);
      return &root_;
    }
    json& parent = *open_.back();
    if (parent.is_array()) {
      parent.push_back(std::move(value));
      return &parent.back();
    }
    return &(parent[key_] = std::move(value));
  }
  bool count_value() {
    if (++values_ > kJsonValuesMax) return refuse(i18n::diagnostic("error.json.too_many_values", kJsonValuesMax));
    const bool full = !open_.empty() && open_.back()->is_array() && open_.back()->size() >= kJsonElementsMax;
    return !full || refuse(i18n::diagnostic("error.json.too_many_elements", kJsonElementsMax));
  }
  bool add(json value) {
    if (!count_value()) return false;
    place(std::move(value));
    return true;
  }
  bool open(json value) {
    if (open_.size() >= static_cast<size_t>(kJsonDepthMax)) {
      return refuse(i18n::diagnostic("error.json.too_deep", kJsonDepthMax));
    }
    if (!count_value()) return false;
    open_.push_back(place(std::move(value)));
    return true;
  }
  bool close() {
    open_.pop_back();
    return true;
  }
  /// Control characters, escaped or not, would end up in pictures, terminals and names of nodes.
  bool is_plain(const std::string& text) {
    for (const char c : text) {
      const auto byte = static_cast<unsigned char>(c);
      if ((byte >= 0x20 && byte != 0x7f) || c == '\n' || c == '\t') continue;
      return refuse(i18n::diagnostic("error.json.control_character", byte));
    }
    return true;
  }
  bool refuse(std::string why) {
    why_ = std::move(why);
    return false;
  }

  json root_;
  // What is open, outermost first. Only the innermost grows, so that these pointers stay good.
  std::vector<json*> open_;
  size_t values_ = 0;
  std::string key_;
  std::string why_;
  std::string said_;
};

}  // namespace

Result<json> parse_json(const std::string& text, const std::string& file) {
  if (text.size() > kJsonBytesMax) {
    return Problem{file, "", i18n::diagnostic("error.json.too_large", kJsonBytesMax >> 20)};
  }
  Builder builder;
  size_t taken = 0;
  const char* begin = text.data();
  const bool whole =
      json::sax_parse(CountingIterator(begin, &taken), CountingIterator(begin + text.size(), &taken), &builder);
  if (whole) return std::move(builder.root());
  if (!builder.why().empty()) return Problem{file, "", line_and_column(text, taken) + ": " + builder.why()};
  return Problem{file, "", explain({.text = text, .taken = taken, .said = builder.said()})};
}

Result<json> read_json_file(const std::string& path, const std::string& name) {
  const Result<std::string> text = read_file(path);
  if (!text) return text.problems();
  return parse_json(text.value(), name.empty() ? path : name);
}

}  // namespace lockstep::scenario
