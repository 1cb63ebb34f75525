// Keeps a participant's key on their computer, so that `join` can take the same name after it was killed.
#pragma once

#include <filesystem>
#include <string>

namespace lockstep::classroom {

/// The key for one name in one class. Without a usable data folder, nothing is kept.
class SavedKey {
 public:
  SavedKey(const std::string& link, const std::string& name);

  /// Empty if there is none.
  std::string read() const;
  void write(const std::string& key) const;
  void remove() const;

 private:
  std::filesystem::path file_;
};

}  // namespace lockstep::classroom
