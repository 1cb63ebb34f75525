#include "scenario/schema.h"

#include <algorithm>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <utility>

#include <nlohmann/json.hpp>
#include <valijson/schema.hpp>
#include <valijson/schema_parser.hpp>
#include <valijson/validator.hpp>

#include "base/utf8.h"
#include "i18n/messages.h"
#include "scenario/json_adapter.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"
#include "scenario/unchecked_reading.h"

namespace lockstep::scenario {
namespace {

using nlohmann::json;
using Documents = std::map<std::string, json>;  // schema files by name

/// A schema within its document, which its local references mean.
struct Node {
  const json* schema = nullptr;
  const json* document = nullptr;
};

/// Takes out what depends on a sibling ("if" and "then"): editors understand it, and check_options says it better.
void drop_conditions(json& schema) {
  if (schema.is_object()) {
    schema.erase("if");
    schema.erase("then");
  }
  for (json& child : schema) {
    if (child.is_structured()) drop_conditions(child);
  }
}

/// Loads a schema file and every file that it refers to.
std::vector<Problem> load(const std::string& name, Documents& documents) {
  if (documents.count(name) > 0) return {};
  const Result<json> parsed = read_json_file(data_folder() + "/assets/" + name);
  if (!parsed) return parsed.problems();
  json& document = documents.emplace(name, parsed.value()).first->second;
  drop_conditions(document);
  const json flat = document.flatten();
  for (const auto& [pointer, value] : flat.items()) {
    if (pointer.size() < 5 || pointer.substr(pointer.size() - 5) != "/$ref") continue;
    const std::string target = value.get<std::string>();
    const std::string file = target.substr(0, target.find('#'));
    if (file.empty()) continue;
    std::vector<Problem> problems = load(file, documents);
    if (!problems.empty()) return problems;
  }
  return {};
}

/// Follows $ref until there is none.
Node resolve(Node node, const Documents& documents) {
  while (node.schema->is_object() && node.schema->contains("$ref")) {
    const auto target = node.schema->at("$ref").get<std::string>();
    const size_t hash = target.find('#');
    const std::string file = target.substr(0, hash);
    if (!file.empty()) node.document = &documents.at(file);
    node.schema =
        hash == std::string::npos ? node.document : &node.document->at(json::json_pointer(target.substr(hash + 1)));
  }
  return node;
}

/// Of alternatives, the one that an object is meant to fit: the one for objects.
Node alternative_for_objects(const Node& node, const Documents& documents) {
  if (!node.schema->contains("anyOf")) return node;
  for (const json& one : node.schema->at("anyOf")) {
    const Node alternative = resolve({&one, node.document}, documents);
    if (alternative.schema->value("type", "") == "object") return alternative;
  }
  return node;
}

/// The schema of a member or element; no schema if there is none.
Node step_into(const Node& parent, const std::string& step, const Documents& documents) {
  const Node node = alternative_for_objects(parent, documents);
  const json& schema = *node.schema;
  const auto child = [&](const json& found) { return resolve({&found, node.document}, documents); };
  if (schema.contains("properties") && schema.at("properties").contains(step)) {
    return child(schema.at("properties").at(step));
  }
  if (schema.contains("additionalProperties") && schema.at("additionalProperties").is_object()) {
    return child(schema.at("additionalProperties"));
  }
  if (schema.contains("items")) return child(schema.at("items"));
  return {};
}

std::string shown(const json& value) {
  if (value.is_object()) return i18n::diagnostic("error.schema.object");
  if (value.is_array()) return i18n::diagnostic("error.schema.array");
  constexpr size_t kValueMax = 40;
  std::string text = value.dump();
  if (text.size() <= kValueMax) return text;
  return text.substr(0, floor_character_boundary(text, kValueMax)) + "...";
}

std::string with_article(const std::string& type) {
  if (type == "object") return i18n::diagnostic("error.schema.object");
  if (type == "array") return i18n::diagnostic("error.schema.array");
  if (type == "integer") return i18n::diagnostic("error.schema.integer");
  if (type == "string") return i18n::diagnostic("error.schema.string");
  if (type == "number") return i18n::diagnostic("error.schema.number");
  if (type == "boolean") return i18n::diagnostic("error.schema.boolean");
  return i18n::diagnostic("error.schema.type", type);
}

std::vector<std::string> strings_in(const json& array) {
  std::vector<std::string> strings;
  for (const json& value : array) strings.push_back(value.is_string() ? value.get<std::string>() : value.dump());
  return strings;
}

/// What a schema asks for, as a noun phrase.
std::string expected(const json& schema) {
  if (schema.contains("description")) return i18n::translate_external(schema.at("description").get<std::string>());
  if (schema.contains("enum")) {
    std::string choices = one_of(strings_in(schema.at("enum")));
    if (!schema.at("enum").front().is_string()) std::erase(choices, '"');
    return choices;
  }
  std::string text = i18n::diagnostic("error.schema.other");
  if (schema.contains("type")) {
    const json& type = schema.at("type");
    text.clear();
    for (const std::string& name : strings_in(type.is_array() ? type : json::array({type}))) {
      text += (text.empty() ? "" : i18n::diagnostic("common.list_or")) + with_article(name);
    }
  }
  if (schema.contains("minLength")) text = i18n::diagnostic("error.schema.not_empty", text);
  const bool low = schema.contains("minimum");
  const bool high = schema.contains("maximum");
  if (low && high)
    return i18n::diagnostic("error.schema.range", text, schema.at("minimum").dump(), schema.at("maximum").dump());
  if (low) return i18n::diagnostic("error.schema.minimum", text, schema.at("minimum").dump());
  if (high) return i18n::diagnostic("error.schema.maximum", text, schema.at("maximum").dump());
  return text;
}

/// The members that a schema knows; empty if it takes any.
std::vector<std::string> known_members(const json& schema) {
  std::vector<std::string> known;
  if (schema.value("additionalProperties", json(true)) != json(false)) return known;
  const json properties = schema.value("properties", json::object());
  for (const auto& [name, ignored] : properties.items()) known.push_back(name);
  return known;
}

/// One complaint a fault: a misspelt key is not also a missing one, and of many strangers the first is told.
std::vector<Problem> explain_object(const json& value, const json& schema, const Place& place) {
  std::vector<Problem> problems;
  const std::vector<std::string> known = known_members(schema);
  std::set<std::string> misspelt;
  std::vector<std::string> strangers;
  for (const auto& [name, ignored] : value.items()) {
    if (known.empty() || std::find(known.begin(), known.end(), name) != known.end()) continue;
    const std::string meant = nearest(name, known);
    if (meant.empty()) strangers.push_back(name);
    if (meant.empty() || !misspelt.insert(meant).second) continue;
    problems.push_back(place.at(name).problem(i18n::diagnostic("error.schema.misspelled_key", meant)));
  }
  if (!strangers.empty()) {
    const size_t more = strangers.size() - 1;
    const std::string others = more == 0 ? "" : i18n::diagnostic("error.schema.more_keys", more);
    problems.push_back(
        place.at(strangers.front()).problem(i18n::diagnostic("error.schema.unknown_key", others, one_of(known))));
  }
  for (const std::string& name : strings_in(schema.value("required", json::array()))) {
    if (value.contains(name) || misspelt.count(name) > 0) continue;
    const std::string what = schema.at("properties").at(name).value("description", "");
    problems.push_back(place.problem(
        i18n::diagnostic("error.schema.missing_key", name,
                         what.empty() ? "" : i18n::diagnostic("common.colon") + i18n::translate_external(what))));
  }
  return problems;
}

/// Whether a string spells the number or the Boolean that the schema asks for.
bool is_wrongly_quoted(const json& value, const json& schema) {
  if (!value.is_string()) return false;
  const json bare = try_parse_json(value.get<std::string>());
  const json listed = schema.value("enum", json::array({schema.value("const", json())})).front();
  const json type = schema.value("type", json(listed.type_name()));
  return bare.is_number() ? type == "integer" || type == "number" : bare.is_boolean() && type == "boolean";
}

/// Says what is wrong with `value` itself; what is wrong within it is reported at its own place.
std::vector<Problem> explain(const json& value, const json& schema, const Place& place) {
  std::vector<Problem> problems;
  const json type = schema.value("type", json());
  if (value.is_object() && type == "object") problems = explain_object(value, schema, place);
  const size_t most = schema.value("maxItems", SIZE_MAX);
  if (value.is_array() && value.size() > most) {
    problems.push_back(place.problem(i18n::diagnostic("error.schema.too_many_elements", value.size(), most)));
  }
  const size_t most_members = schema.value("maxProperties", SIZE_MAX);
  if (value.is_object() && value.size() > most_members) {
    problems.push_back(place.problem(i18n::diagnostic("error.schema.too_many_members", value.size(), most_members)));
  }
  if (problems.empty()) {
    problems.push_back(place.problem(i18n::diagnostic(
        "error.value.unexpected",
        value.is_array() && value.empty() ? i18n::diagnostic("error.schema.empty") : shown(value), expected(schema))));
    if (is_wrongly_quoted(value, schema)) problems.back().message += i18n::diagnostic("error.schema.quoted");
  }
  return problems;
}

/// The steps of a place as valijson tells it: "<root>", "[clients]", "[0]".
std::vector<std::string> steps_of(const std::vector<std::string>& context) {
  std::vector<std::string> steps;
  for (size_t i = 1; i < context.size(); ++i) {
    steps.push_back(context[i].substr(1, context[i].size() - 2));
  }
  return steps;
}

/// True for what valijson says about a value only because something within it is wrong.
bool is_echo(const std::string& description) {
  return description.rfind("Failed to validate against schema associated", 0) == 0 ||
         description.rfind("Failed to validate item #", 0) == 0 ||
         description.rfind("Failed to validate against additional properties", 0) == 0;
}

std::vector<Problem> explain_all(const valijson::ValidationResults& results, const json& value, const Node& root,
                                 const Documents& documents, const Place& place) {
  std::vector<Problem> problems;
  std::set<std::vector<std::string>> seen;
  for (const valijson::ValidationResults::Error& error : results) {
    const std::vector<std::string> steps = steps_of(error.context);
    if (is_echo(error.description) || !seen.insert(steps).second) continue;
    const json* at = &value;
    Node node = root;
    Place there = place;
    for (const std::string& step : steps) {
      at = at->is_array() ? &at->at(std::stoul(step)) : &at->at(step);
      if (node.schema != nullptr) node = step_into(node, step, documents);
      there = there.at(step);
    }
    if (node.schema == nullptr) {
      problems.push_back(there.problem(error.description));
      continue;
    }
    // What is wrong within an object that may stand there is told at its own place.
    const bool alternative = at->is_object() && node.schema->contains("anyOf");
    const json& schema = *(alternative ? alternative_for_objects(node, documents) : node).schema;
    std::vector<Problem> own = alternative ? explain_object(*at, schema, there) : explain(*at, schema, there);
    if (own.empty() && at->empty()) own = explain(*at, *node.schema, there);
    append_problems(problems, own);
  }
  return problems;
}

/// One definition of a document as a document of its own, so that what refers to its neighbours still finds them.
json definition_of(const json& document, const std::string& name) {
  json definition = document.at("definitions").at(name);
  definition["definitions"] = document.at("definitions");
  return definition;
}

/// A schema as it is asked for: a file, or one definition in it.
struct Prepared {
  Documents documents;
  json document;
  valijson::Schema schema;
};

std::vector<Problem> prepare(const std::string& file, const std::string& definition, Prepared& prepared) {
  std::vector<Problem> problems = load(file, prepared.documents);
  if (!problems.empty()) return problems;
  const json& whole = prepared.documents.at(file);
  prepared.document = definition.empty() ? whole : definition_of(whole, definition);
  const auto fetch = [&](const std::string& uri) -> const json* {
    const auto found = prepared.documents.find(uri);
    return found == prepared.documents.end() ? nullptr : &found->second;
  };
  valijson::SchemaParser parser;
  parser.populateSchema(valijson::adapters::NlohmannJsonAdapter(prepared.document), prepared.schema, fetch,
                        [](const json*) {});
  return {};
}

}  // namespace

std::vector<Problem> check_against_schema(const json& value, const std::string& schema_file, const Place& place,
                                          const std::string& definition) {
  if (UncheckedReading::is_active()) return {};
  static std::mutex caches;
  const std::lock_guard lock(caches);
  // A lesson is checked some ten times, once for each of its variants: preparing takes far longer than checking.
  static std::map<std::pair<std::string, std::string>, std::unique_ptr<Prepared>> known;
  std::unique_ptr<Prepared>& prepared = known[{schema_file, definition}];
  std::vector<Problem> problems;
  valijson::ValidationResults results;
  try {  // valijson throws for a schema that it cannot use.
    if (prepared == nullptr) {
      auto fresh = std::make_unique<Prepared>();
      problems = prepare(schema_file, definition, *fresh);
      if (!problems.empty()) return problems;
      prepared = std::move(fresh);
    }
    static valijson::Validator validator;  // It keeps the compiled regular expressions.
    if (validator.validate(prepared->schema, valijson::adapters::NlohmannJsonAdapter(value), &results)) return {};
    const Node root = resolve({&prepared->document, &prepared->document}, prepared->documents);
    problems = explain_all(results, value, root, prepared->documents, place);
  } catch (const std::exception& error) {
    return {{"assets/" + schema_file, "", i18n::diagnostic("error.schema.unusable", error.what())}};
  }
  if (problems.empty()) problems.push_back(place.problem(i18n::diagnostic("error.schema.mismatch", schema_file)));
  return problems;
}

}  // namespace lockstep::scenario
