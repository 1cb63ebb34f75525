// Question templates: JSON with {placeholders}, whose values are drawn from a seed. See docs/dev/chapters.md.
#pragma once

#include <cstdint>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "base/place.h"
#include "base/problem.h"

namespace lockstep::course {

struct TemplateError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

struct QuestionTemplate {
  scenario::Place place;
  std::string id;
  nlohmann::json body;  ///< its "vary" includes the shared variables
};

/// The folder of an edition's templates, or of today's. See checkpoint_edition.h.
std::string checkpoints_folder(std::string_view edition = {});
/// `chapter` is an id.
scenario::Result<std::vector<QuestionTemplate>> load_templates(const std::string& chapter,
                                                               std::string_view edition = {});

/// The templates that a checkpoint asks, in order. At most one of them is marked "optional".
std::vector<const QuestionTemplate*> select_templates(const std::vector<QuestionTemplate>& all, uint64_t seed);

/// The body with every placeholder replaced, and with "clients" as the sorted list of their names. `alternative` is added to
/// the index drawn for the variable "case". Throws TemplateError or nlohmann::json::exception for a faulty template.
nlohmann::json fill_template(const QuestionTemplate& source, uint64_t seed, size_t alternative);

}  // namespace lockstep::course
