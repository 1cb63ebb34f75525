// A film as a GIF. Each picture holds only what has changed since the one before, and one that changes nothing lets that one
// stay longer. All share one palette.
#include <gif_lib.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <fstream>
#include <limits>
#include <unordered_map>
#include <utility>

#include "export/reel.h"
#include "i18n/messages.h"

namespace lockstep::picture {
namespace {

using scenario::Problem;

constexpr int kColors = 255;  // and one more, which paints nothing
constexpr GifByteType kUnchanged = 255;

/// A pixel as pixels_of() gives it: blue in the lowest byte, then green and red.
uint32_t pixel_at(const char* pixels, size_t number) {
  uint32_t pixel = 0;
  std::memcpy(&pixel, pixels + 4 * number, sizeof pixel);
  return pixel;
}

/// Pixels are compared in blocks of this many, since most of a picture stays as it was.
constexpr int kBlockPixels = 32;

bool is_same_block(const char* one, const char* other, size_t first) {
  return std::memcmp(one + 4 * first, other + 4 * first, 4 * size_t{kBlockPixels}) == 0;
}

int distance(uint32_t one, uint32_t other) {
  const int red = static_cast<uint8_t>(one >> 16) - static_cast<uint8_t>(other >> 16);
  const int green = static_cast<uint8_t>(one >> 8) - static_cast<uint8_t>(other >> 8);
  const int blue = static_cast<uint8_t>(one) - static_cast<uint8_t>(other);
  // An eye tells greens apart best, and blues worst.
  return 3 * red * red + 6 * green * green + blue * blue;
}

/// The colours of surfaces and letters are few and must be exact; what lies between them, at the edges of letters, is
/// spread over what is left.
std::vector<uint32_t> palette_from(const std::vector<std::string>& samples) {
  std::unordered_map<uint32_t, int64_t> counts;
  for (const std::string& sample : samples) {
    const char* pixels = sample.data();
    const size_t size = sample.size() / 4;
    for (size_t first = 0, end = 0; first < size; first = end) {
      const uint32_t color = pixel_at(pixels, first);
      while (end < size && pixel_at(pixels, end) == color) ++end;
      counts[color] += static_cast<int64_t>(end - first);
    }
  }
  std::vector<std::pair<int64_t, uint32_t>> ranked;  // negative counts, so that the most frequent come first
  for (const auto& [color, count] : counts) ranked.emplace_back(-count, color);
  std::sort(ranked.begin(), ranked.end());
  constexpr size_t kExact = 48;
  std::vector<uint32_t> palette;
  for (int apart = 6400; apart > 0; apart /= 4) {
    for (const auto& [count, color] : ranked) {
      if (palette.size() == kColors) return palette;
      const bool is_new = std::all_of(palette.begin(), palette.end(), [&, now = color](uint32_t known) {
        return distance(known, now) >= (palette.size() < kExact ? 1 : apart);
      });
      if (is_new) palette.push_back(color);
    }
  }
  return palette;
}

class GifReel final : public Reel {
 public:
  GifReel(const std::string& path, const ReelFormat& format, const std::vector<std::string>& samples)
      : path_(path), format_(format), palette_(palette_from(samples)), file_(path, std::ios::binary) {
    int error = 0;
    gif_ = EGifOpen(&file_, write, &error);
    if (gif_ == nullptr) return;
    std::array<GifColorType, 256> colors = {};
    for (size_t i = 0; i < palette_.size(); ++i) {
      const uint32_t color = palette_[i];
      colors[i] = {static_cast<GifByteType>(color >> 16), static_cast<GifByteType>(color >> 8),
                   static_cast<GifByteType>(color)};
    }
    ColorMapObject* map = GifMakeMapObject(256, colors.data());
    EGifSetGifVersion(gif_, true);
    works_ = EGifPutScreenDesc(gif_, format.width, format.height, 8, 0, map) == GIF_OK && repeat_for_ever();
    GifFreeMapObject(map);
  }
  ~GifReel() override { close(); }

  bool add(const std::string& pixels) override {
    const Area changed = shown_.empty() ? Area{0, 0, format_.width, format_.height} : changed_in(pixels);
    if (changed.right > changed.left) {
      if (!put()) return false;
      area_ = changed;
      began_ = pictures_;
      next_ = indices_of(pixels, changed);
      shown_ = pixels;
    }
    ++pictures_;
    return works_;
  }

  std::optional<Problem> finish() override {
    put();
    close();
    file_.close();
    if (works_ && file_) return std::nullopt;
    return Problem{path_, "", i18n::diagnostic("error.export.write_failed"), scenario::ProblemKind::kEnvironment};
  }

 private:
  struct Area {
    int left = 0;
    int top = 0;
    int right = 0;
    int bottom = 0;
  };

  static int write(GifFileType* gif, const GifByteType* bytes, int count) {
    auto& file = *static_cast<std::ofstream*>(gif->UserData);
    file.write(reinterpret_cast<const char*>(bytes), count);
    return file ? count : 0;
  }

  /// The extension that browsers and viewers know by the name of the first that had it.
  bool repeat_for_ever() {
    const GifByteType forever[] = {1, 0, 0};
    return EGifPutExtensionLeader(gif_, APPLICATION_EXT_FUNC_CODE) == GIF_OK &&
           EGifPutExtensionBlock(gif_, 11, "NETSCAPE2.0") == GIF_OK &&
           EGifPutExtensionBlock(gif_, sizeof forever, forever) == GIF_OK && EGifPutExtensionTrailer(gif_) == GIF_OK;
  }

  Area changed_in(const std::string& pixels) const {
    Area area = {format_.width, format_.height, 0, 0};
    const size_t row_bytes = 4 * static_cast<size_t>(format_.width);
    for (int y = 0; y < format_.height; ++y) {
      const char* row = pixels.data() + static_cast<size_t>(y) * row_bytes;
      const char* before = shown_.data() + static_cast<size_t>(y) * row_bytes;
      if (std::memcmp(row, before, row_bytes) == 0) continue;
      int left = 0;
      int right = format_.width;
      while (left + kBlockPixels <= right && is_same_block(row, before, static_cast<size_t>(left)))
        left += kBlockPixels;
      while (right >= kBlockPixels && is_same_block(row, before, static_cast<size_t>(right - kBlockPixels)))
        right -= kBlockPixels;
      while (pixel_at(row, static_cast<size_t>(left)) == pixel_at(before, static_cast<size_t>(left))) ++left;
      while (pixel_at(row, static_cast<size_t>(right - 1)) == pixel_at(before, static_cast<size_t>(right - 1))) --right;
      area = {std::min(area.left, left), std::min(area.top, y), std::max(area.right, right), y + 1};
    }
    return area;
  }

  std::vector<GifByteType> indices_of(const std::string& pixels, const Area& area) {
    const auto width = static_cast<size_t>(area.right - area.left);
    std::vector<GifByteType> indices(width * static_cast<size_t>(area.bottom - area.top), kUnchanged);
    GifByteType* row = indices.data();
    const char* now = pixels.data();
    const char* before = shown_.empty() ? nullptr : shown_.data();
    uint32_t color = pixel_at(now, 0);  // Most pixels have the color of the one before.
    GifByteType index = nearest(color);
    for (int y = area.top; y < area.bottom; ++y, row += width) {
      const auto start = static_cast<size_t>(y) * static_cast<size_t>(format_.width) + static_cast<size_t>(area.left);
      for (size_t block = 0; block < width; block += kBlockPixels) {
        const size_t end = std::min(block + kBlockPixels, width);
        if (before != nullptr && end == block + kBlockPixels && is_same_block(now, before, start + block)) continue;
        for (size_t x = block; x < end; ++x) {
          const uint32_t pixel = pixel_at(now, start + x);
          if (before != nullptr && pixel_at(before, start + x) == pixel) continue;
          if (pixel != color) index = nearest(pixel);
          color = pixel;
          row[x] = index;
        }
      }
    }
    return indices;
  }

  GifByteType nearest(uint32_t pixel) {
    const auto [known, is_new] = nearest_.try_emplace(pixel, GifByteType{0});
    if (!is_new) return known->second;
    int least = std::numeric_limits<int>::max();
    for (size_t index = 0; index < palette_.size(); ++index) {
      const int apart = distance(palette_[index], pixel);
      if (apart >= least) continue;
      least = apart;
      known->second = static_cast<GifByteType>(index);
    }
    return known->second;
  }

  /// Writes the picture that waits, now that it is known how long it stays.
  bool put() {
    if (next_.empty() || !works_) return works_;
    const auto hundredths = [&](int64_t pictures) { return pictures * 100 / format_.fps; };
    const GraphicsControlBlock control = {.DisposalMode = DISPOSE_DO_NOT,
                                          .UserInputFlag = false,
                                          .DelayTime = static_cast<int>(hundredths(pictures_) - hundredths(began_)),
                                          .TransparentColor = kUnchanged};
    GifByteType extension[4];
    EGifGCBToExtension(&control, extension);
    const int width = area_.right - area_.left;
    works_ = EGifPutExtension(gif_, GRAPHICS_EXT_FUNC_CODE, sizeof extension, extension) == GIF_OK &&
             EGifPutImageDesc(gif_, area_.left, area_.top, width, area_.bottom - area_.top, false, nullptr) == GIF_OK;
    for (size_t at = 0; works_ && at < next_.size(); at += static_cast<size_t>(width))
      works_ = EGifPutLine(gif_, next_.data() + at, width) == GIF_OK;
    next_.clear();
    return works_;
  }

  void close() {
    if (gif_ != nullptr && EGifCloseFile(std::exchange(gif_, nullptr), nullptr) != GIF_OK) works_ = false;
  }

  const std::string path_;
  const ReelFormat format_;
  const std::vector<uint32_t> palette_;
  std::unordered_map<uint32_t, GifByteType> nearest_;
  std::ofstream file_;
  GifFileType* gif_ = nullptr;
  bool works_ = false;
  std::string shown_;              // the pixels of the picture before
  std::vector<GifByteType> next_;  // what the newest picture changes, not written yet
  Area area_;                      // where
  int64_t began_ = 0;              // its number
  int64_t pictures_ = 0;
};

}  // namespace

std::unique_ptr<Reel> gif_reel(const std::string& path, const ReelFormat& format,
                               const std::vector<std::string>& samples) {
  return std::make_unique<GifReel>(path, format, samples);
}

}  // namespace lockstep::picture
