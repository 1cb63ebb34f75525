#include "course/assessment/question_template.h"

#include <algorithm>
#include <cctype>
#include <utility>

#include "course/assessment/checkpoint.h"
#include "i18n/messages.h"
#include "recipes/fields.h"
#include "scenario/plain_json.h"
#include "scenario/reading.h"

namespace lockstep::course {
namespace {

using nlohmann::json;
using scenario::Result;

template <class List>
void shuffle_by_seed(List& list, uint64_t seed) {
  for (size_t count = list.size(); count > 1; --count) {
    std::swap(list[count - 1], list[static_cast<size_t>(hash_combine(seed, count) % count)]);
  }
}

class TemplateFiller {
 public:
  TemplateFiller(const json& body, uint64_t seed, size_t alternative) {
    for (const auto& [name, rule] : body.at("vary").items())
      values_[name] = draw(rule, hash_combine(seed, hash_of(name)), name == "case" ? alternative : 0);
    for (int index = 0; index < body.at("clients").get<int>(); ++index) clients_.push_back(letter('A', index));
    std::vector<std::string> names = clients_;
    shuffle_by_seed(names, seed);
    for (size_t index = 0; index < names.size(); ++index) values_[letter('a', static_cast<int>(index))] = names[index];
  }

  const std::vector<std::string>& clients() const { return clients_; }

  /// `language` is "en" or "zh" inside a text, and otherwise empty.
  json fill(const json& value, const std::string& language = {}) const {
    if (value.is_string()) return fill_string(value.get_ref<const std::string&>(), language);
    if (value.is_array()) {
      json filled = json::array();
      for (const json& element : value) {
        json one = fill(element, language);
        if (one.is_array() && element.is_string()) {
          filled.insert(filled.end(), one.begin(), one.end());
        } else {
          filled.push_back(std::move(one));
        }
      }
      return filled;
    }
    if (!value.is_object()) return value;
    const bool is_text = value.contains("en") && value.contains("zh");
    if (is_text && !language.empty()) return fill(value.at(language), language);
    json filled = json::object();
    for (const auto& [key, member] : value.items())
      filled[fill_string(key, {}).get<std::string>()] = fill(member, is_text ? key : language);
    return filled;
  }

 private:
  static std::string letter(char first, int index) { return {static_cast<char>(first + index)}; }

  static json draw(const json& rule, uint64_t hash, size_t alternative) {
    if (rule.is_array() && !rule.empty())
      return rule.at((static_cast<size_t>(hash % rule.size()) + alternative) % rule.size());
    if (!rule.contains("shuffle")) return rule;
    json list = rule.at("shuffle");
    shuffle_by_seed(list, hash);
    return list;
  }

  /// A string that is one placeholder takes the type of its value, except in a text.
  json fill_string(const std::string& text, const std::string& language) const {
    std::string filled;
    size_t done = 0;
    for (size_t open = text.find('{'); open != std::string::npos; open = text.find('{', done)) {
      const size_t close = text.find('}', open);
      if (close == std::string::npos) reject(text);
      json value = evaluate(text.substr(open + 1, close - open - 1), language);
      if (open == 0 && close + 1 == text.size() && language.empty()) return value;
      filled += text.substr(done, open - done);
      filled += value.is_string() ? value.get<std::string>() : std::to_string(value.get<int64_t>());
      done = close + 1;
    }
    return filled + text.substr(done);
  }

  /// Operands joined by +, - and *, from left to right.
  json evaluate(const std::string& expression, const std::string& language) const {
    const size_t sign = expression.find_last_of("+-*");
    if (sign == std::string::npos) return operand(expression, language);
    const auto left = evaluate(expression.substr(0, sign), {}).get<int64_t>();
    const auto right = operand(expression.substr(sign + 1), {}).get<int64_t>();
    if (expression[sign] == '*') return left * right;
    return expression[sign] == '+' ? left + right : left - right;
  }

  /// An integer, or a variable with members and indexes: "case.text", "n.0".
  json operand(const std::string& name, const std::string& language) const {
    if (!name.empty() && std::isdigit(static_cast<unsigned char>(name.front())) != 0)
      return scenario::parse_trusted_json(name);
    std::string pointer = "/" + name;
    std::replace(pointer.begin(), pointer.end(), '.', '/');
    const json::json_pointer path(pointer);
    if (!values_.contains(path)) reject(name);
    return fill(values_.at(path), language);
  }

  [[noreturn]] static void reject(const std::string& text) {
    throw TemplateError(i18n::diagnostic("error.checkpoint.placeholder", text));
  }

  json values_ = json::object();
  std::vector<std::string> clients_;
};

Result<QuestionTemplate> borrowed_template(const json& entry, std::string_view edition, const scenario::Place& place) {
  const Result<std::vector<QuestionTemplate>> others = load_templates(entry.at("from").get<std::string>(), edition);
  if (!others) return others.problems();
  const auto id = entry.at("id").get<std::string>();
  for (QuestionTemplate other : others.value()) {
    if (other.id != id) continue;
    other.body.update(entry);
    return other;
  }
  return place.problem(i18n::diagnostic("error.checkpoint.template", id));
}

}  // namespace

std::string checkpoints_folder(std::string_view edition) {
  if (edition.empty()) return scenario::data_folder() + "/lessons/checkpoints";
  return scenario::data_folder() + "/assets/editions/" + std::string(edition);
}

Result<std::vector<QuestionTemplate>> load_templates(const std::string& chapter, std::string_view edition) {
  const std::string path = checkpoints_folder(edition) + "/" + chapter + ".json";
  const Result<json> shared = scenario::read_json_file(checkpoints_folder(edition) + "/shared.json");
  if (!shared) return shared.problems();
  Result<json> file = scenario::read_json_file(path);
  if (!file) return file.problems();
  std::vector<QuestionTemplate> templates;
  try {
    for (json& body : file.value().at("questions")) {
      const scenario::Place place = scenario::Place{path, "/questions"}.at(templates.size());
      if (body.contains("from")) {
        Result<QuestionTemplate> borrowed = borrowed_template(body, edition, place);
        if (!borrowed) return borrowed.problems();
        templates.push_back(std::move(borrowed.value()));
        continue;
      }
      for (const auto& [name, rule] : shared.value().at("vary").items()) body["vary"].emplace(name, rule);
      auto id = body.at("id").get<std::string>();
      templates.push_back({place, std::move(id), std::move(body)});
    }
  } catch (const json::exception& error) {
    return scenario::Problem{path, "", i18n::diagnostic("error.checkpoint.template", error.what())};
  }
  return templates;
}

std::vector<const QuestionTemplate*> select_templates(const std::vector<QuestionTemplate>& all, uint64_t seed) {
  std::vector<const QuestionTemplate*> selected;
  selected.reserve(all.size());
  for (const QuestionTemplate& one : all) selected.push_back(&one);
  shuffle_by_seed(selected, seed);
  const auto is_optional = [](const QuestionTemplate* one) {
    return one->body.contains("optional") && one->body.at("optional") == true;
  };
  const auto first = std::find_if(selected.begin(), selected.end(), is_optional);
  if (first != selected.end()) selected.erase(std::remove_if(first + 1, selected.end(), is_optional), selected.end());
  selected.resize(std::min(selected.size(), kQuestionsPerCheckpoint));
  return selected;
}

json fill_template(const QuestionTemplate& source, uint64_t seed, size_t alternative) {
  const TemplateFiller filler(source.body, hash_combine(seed, hash_of(source.id)), alternative);
  json filled = json::object();
  for (const auto& [key, member] : source.body.items()) {
    if (key != "vary") filled[key] = filler.fill(member);
  }
  filled["clients"] = filler.clients();
  return filled;
}

}  // namespace lockstep::course
