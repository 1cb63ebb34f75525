// Submissions in zips. A path may lead into a zip, as in "class.zip/week3/anna.zip".
#pragma once

#include <string>
#include <vector>

#include "archive/zip_reader.h"
#include "base/problem.h"

namespace lockstep::grade {

/// Returns `path` if it does not lead into a zip. Otherwise writes what it names below `scratch`, and returns that.
scenario::Result<std::string> unpack_input(const std::string& path, const std::string& scratch);

/// The relative paths of all files in the zip and in its nested zips.
scenario::Result<std::vector<std::string>> list_zip(const std::string& path);

using archive::is_zip_file;

}  // namespace lockstep::grade
