#if LOCKSTEP_WITH_CLASSROOM
#include "gui/teaching/vote/vote_csv.h"

#include <ostream>

#include "gui/teaching/jobs/title_in_file_name.h"
#include "platform/output.h"
#include "platform/places.h"

namespace lockstep::gui {

scenario::Result<std::string> save_votes_csv(const voting::LogRecords& records, const std::string& name,
                                             voting::CsvNames names) {
  const char* const ending = names == voting::CsvNames::kAnonymous ? "-anonymous.csv" : ".csv";
  const std::string title = title_in_file_name(records.lecture);
  const std::string stem = title.empty() ? name : name + "-" + title;
  const std::string path = scenario::free_name(picture::folder_of(picture::Place::kDocuments) + "/" + stem + ending);
  const auto write = [&](std::ostream& out) { out << voting::kByteOrderMark << voting::votes_csv(records, names); };
  if (const auto problem = scenario::write_file(path, write)) return *problem;
  return path;
}

}  // namespace lockstep::gui
#endif
