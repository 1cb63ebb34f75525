#include "classroom/saved_key.h"

#include <fmt/format.h>

#include <fstream>
#include <system_error>

#include "live/system/client_name.h"
#include "platform/output.h"
#include "platform/user.h"
#include "recipes/fields.h"

namespace lockstep::classroom {

SavedKey::SavedKey(const std::string& link, const std::string& name) {
  const std::string folder = user_folder();
  if (!folder.empty()) file_ = fmt::format("{}/class-keys/{:016x}", folder, hash_of(link + " " + live::id_of(name)));
}

std::string SavedKey::read() const {
  std::ifstream file(file_, std::ios::binary);
  std::string key;
  file >> key;
  return key;
}

void SavedKey::write(const std::string& key) const {
  std::error_code error;
  std::filesystem::create_directories(file_.parent_path(), error);
  if (!error) std::filesystem::permissions(file_.parent_path(), std::filesystem::perms::owner_all, error);
  if (error) return;
  // The student can take part without it, and the teacher can free the name.
  static_cast<void>(scenario::write_lasting_file(file_.string(), [&](std::ostream& out) { out << key; }));
}

void SavedKey::remove() const {
  std::error_code ignored;
  std::filesystem::remove(file_, ignored);
}

}  // namespace lockstep::classroom
