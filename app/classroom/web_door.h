// The way into a class for phones: one page, and the few questions that it asks. Everybody who has the link can come in;
// a part of it cannot be guessed. phone_server.h serves these routes and limits their rate.
//
//   GET  /WORD             the page, which needs nothing from anywhere else
//   POST /WORD/take        {"name", "brings_process"}; the answer has "key", or "problem": "unreadable", "taken" or "full"
//   GET  /WORD/view        ?key&lang&seen: all that is to be shown, once it differs from the answer called `seen`, or
//                          after some seconds
//   POST /WORD/press       {"key", "action"}: 'q', 'r', 'f' or 'w', as in join_words.h
//   POST /WORD/vote        {"key", "option"}
//
// Who brings a process of his own (guest.h) comes by the same port, with a line before anything else:
//   {"key", "port": 0}     to the run, which speaks with his process; see workplace.h
//   {"key", "port": N}     to what his client reaches at this port of the class's machine: a server, or the resource
#pragma once

#include <cstdint>
#include <memory>
#include <string>

#include "base/problem.h"
#include "classroom/phone_server.h"
#include "classroom/seats.h"

namespace lockstep::live {

class WebDoor {
 public:
  /// Listens at `address`, an address of this machine, in threads of its own.
  static scenario::Result<std::unique_ptr<WebDoor>> open(std::shared_ptr<Seats> seats, const std::string& address,
                                                         uint16_t port);
  ~WebDoor() = default;

  /// "http://192.168.1.5:8080/k7fq3m"
  const std::string& link() const { return server_->link(); }

 private:
  WebDoor() = default;

  std::unique_ptr<classroom::PhoneServer> server_;
};

}  // namespace lockstep::live
