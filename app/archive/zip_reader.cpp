#include "archive/zip_reader.h"

#include <zip.h>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <memory>
#include <optional>
#include <utility>

#include "archive/entry_names.h"
#include "i18n/messages.h"
#include "scenario/reading.h"

namespace lockstep::archive {
namespace {

// For a zip together with the zips in it.
constexpr uint64_t kZipBytesMax = 256U << 20;
constexpr int64_t kZipEntriesMax = 10'000;
constexpr int kZipDepthMax = 3;

struct CloseZip {
  void operator()(zip_t* zip) const { zip_discard(zip); }
  void operator()(zip_file_t* file) const { zip_fclose(file); }
};
using OpenZip = std::unique_ptr<zip_t, CloseZip>;

/// Null if the bytes are not a zip. They must outlive the result.
OpenZip open_in_memory(const std::string& bytes) {
  zip_source_t* source = zip_source_buffer_create(bytes.data(), bytes.size(), 0, nullptr);
  OpenZip zip(zip_open_from_source(source, ZIP_RDONLY, nullptr));
  if (!zip) zip_source_free(source);
  return zip;
}

class ZipReader {
 public:
  ZipReader(std::string path, uint64_t file_bytes_max) : path_(std::move(path)), file_bytes_max_(file_bytes_max) {}

  scenario::Result<std::vector<ZipFile>> read() {
    if (const auto readable = scenario::open_input(path_); !readable) return readable.problems();
    std::error_code error;
    if (std::filesystem::file_size(path_, error) > kZipBytesMax && !error) return too_large("");
    if (auto failure = add_files(OpenZip(zip_open(path_.c_str(), ZIP_RDONLY, nullptr)), "", 1)) return *failure;
    return std::move(files_);
  }

 private:
  struct Entry {
    std::string name;
    uint64_t index = 0;
    uint64_t size = 0;  ///< as declared
  };

  scenario::Problem problem(const std::string& name, std::string message) const {
    return {name.empty() ? path_ : path_ + "/" + name, "", std::move(message)};
  }

  scenario::Problem too_large(const std::string& name) const {
    return problem(name, i18n::diagnostic("error.zip.too_large", kZipBytesMax >> 20));
  }

  uint64_t size_limit(const Entry& entry) const {
    return has_zip_extension(entry.name) ? kZipBytesMax : file_bytes_max_;
  }

  /// Counts the whole zip against the limits before anything is unpacked, so a limit never cuts a zip short.
  scenario::Result<std::vector<Entry>> reserve_entries(zip_t* zip, const std::string& name) {
    const std::vector<std::string> names = entry_names(zip);
    const int64_t count = std::ssize(names) - std::count(names.begin(), names.end(), "");
    if (count > entries_left_) return problem(name, i18n::diagnostic("error.zip.too_many_entries", kZipEntriesMax));
    const std::string prefix = name.empty() ? "" : name + "/";
    std::vector<Entry> entries;
    uint64_t bytes = 0;
    for (size_t i = 0; i < names.size(); ++i) {
      if (names[i].empty()) continue;
      zip_stat_t info;
      if (zip_stat_index(zip, i, 0, &info) != 0) return problem(name, i18n::diagnostic("error.zip.damaged"));
      entries.push_back({prefix + names[i], i, info.size});
      bytes += entries.back().name.size() + (info.size <= size_limit(entries.back()) ? info.size : 0);
      if (bytes > bytes_left_) return too_large(name);
      if (info.encryption_method != ZIP_EM_NONE) return problem(name, i18n::diagnostic("error.zip.encrypted"));
      if (info.size <= size_limit(entries.back()) && zip_compression_method_supported(info.comp_method, 0) == 0)
        return problem(name, i18n::diagnostic("error.zip.method"));
    }
    if (entries.empty()) return problem(name, i18n::diagnostic("error.zip.empty"));
    entries_left_ -= count;
    bytes_left_ -= bytes;
    std::stable_sort(entries.begin(), entries.end(),
                     [](const Entry& one, const Entry& other) { return one.name < other.name; });
    return entries;
  }

  scenario::Result<std::string> unpack(zip_t* zip, const Entry& entry) const {
    if (entry.size > size_limit(entry))
      return problem(entry.name, i18n::diagnostic("error.file.too_large", size_limit(entry) >> 20));
    const std::unique_ptr<zip_file_t, CloseZip> file(zip_fopen_index(zip, entry.index, 0));
    std::string bytes(entry.size, '\0');
    char surplus = 0;  // Reading past the end verifies the checksum and the declared size.
    if (!file || zip_fread(file.get(), bytes.data(), entry.size) != static_cast<int64_t>(entry.size) ||
        zip_fread(file.get(), &surplus, 1) != 0)
      return problem(entry.name, i18n::diagnostic("error.zip.damaged_entry"));
    return bytes;
  }

  /// `name` is empty for the outermost zip.
  std::optional<scenario::Problem> add_files(const OpenZip& zip, const std::string& name, int depth) {
    if (!zip) return problem(name, i18n::diagnostic("error.zip.damaged"));
    if (depth > kZipDepthMax) return problem(name, i18n::diagnostic("error.zip.too_deep", kZipDepthMax));
    const auto entries = reserve_entries(zip.get(), name);
    if (!entries) return entries.problems().front();
    for (const Entry& entry : entries.value()) {
      auto content = unpack(zip.get(), entry);
      if (!content || !has_zip_extension(entry.name)) {
        files_.push_back({entry.name, std::move(content)});
      } else if (auto failure = add_files(open_in_memory(content.value()), entry.name, depth + 1)) {
        files_.push_back({entry.name, std::move(*failure)});
      }
    }
    return std::nullopt;
  }

  std::string path_;
  uint64_t file_bytes_max_;
  uint64_t bytes_left_ = kZipBytesMax;
  int64_t entries_left_ = kZipEntriesMax;
  std::vector<ZipFile> files_;
};

}  // namespace

bool has_zip_extension(std::string_view name) {
  constexpr std::string_view kExtension = ".zip";
  return name.size() >= kExtension.size() &&
         std::equal(kExtension.rbegin(), kExtension.rend(), name.rbegin(),
                    [](char lower, char any) { return lower == std::tolower(static_cast<unsigned char>(any)); });
}

bool is_zip_file(const std::string& path) {
  std::error_code error;
  return has_zip_extension(path) && std::filesystem::is_regular_file(path, error);
}

scenario::Result<std::vector<ZipFile>> read_zip(const std::string& path, uint64_t file_bytes_max) {
  return ZipReader(path, file_bytes_max).read();
}

}  // namespace lockstep::archive
