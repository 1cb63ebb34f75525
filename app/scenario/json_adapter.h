// valijson's adapter for nlohmann::json, made to compile with GCC 16's library.
#pragma once

#include <nlohmann/json.hpp>

namespace valijson::adapters {
class NlohmannJsonArray;
class NlohmannJsonObject;
}  // namespace valijson::adapters

// std::optional asks whether these classes convert to JSON, before valijson 1.0 has defined their iterators. An empty
// serializer answers "no" without looking at them.
template <>
struct nlohmann::adl_serializer<valijson::adapters::NlohmannJsonArray> {};
template <>
struct nlohmann::adl_serializer<valijson::adapters::NlohmannJsonObject> {};

#include <valijson/adapters/nlohmann_json_adapter.hpp>
