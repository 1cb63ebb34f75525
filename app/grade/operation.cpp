#include "grade/operation.h"

#include <algorithm>
#include <utility>

namespace lockstep::grade {

Operation operation_of(std::string_view what) {
  constexpr std::pair<std::string_view, Operation> kOperations[] = {
      {"create", Operation::kCreate},           {"delete", Operation::kDelete},
      {"exists", Operation::kExists},           {"getData", Operation::kGetData},
      {"getChildren", Operation::kGetChildren}, {"addWatch", Operation::kAddWatch},
      {"setWatches", Operation::kSetWatches},   {"closeSession", Operation::kCloseSession},
  };
  const std::string_view first_word = what.substr(0, what.find(' '));
  for (const auto& [word, operation] : kOperations) {
    if (word == first_word) return operation;
  }
  return Operation::kOther;
}

bool is_request_for(std::string_view what, std::initializer_list<Operation> operations) {
  const bool is_reply = what.contains(' ');
  return !is_reply && std::find(operations.begin(), operations.end(), operation_of(what)) != operations.end();
}

bool is_success_of(std::string_view what, Operation operation) {
  return what.ends_with(" ok") && operation_of(what) == operation;
}

}  // namespace lockstep::grade
