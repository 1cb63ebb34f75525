// The ZooKeeper operations that the grader's rules tell apart. A relayed packet describes itself as text.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string_view>

namespace lockstep::grade {

/// Unlike zk::Op, it has requests that the simulator's clients never send.
enum class Operation : uint8_t {
  kOther,
  kCreate,
  kDelete,
  kExists,
  kGetData,
  kGetChildren,
  kAddWatch,
  kSetWatches,
  kCloseSession
};

/// Of a request or of its reply: "delete" or "delete NoNode".
Operation operation_of(std::string_view what);
/// Whether it is a request for one of these. A reply is not.
bool is_request_for(std::string_view what, std::initializer_list<Operation> operations);
/// Whether it is a reply that reports success.
bool is_success_of(std::string_view what, Operation operation);

}  // namespace lockstep::grade
