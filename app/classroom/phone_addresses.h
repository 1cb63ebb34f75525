// The addresses at which phones may reach this computer.
#pragma once

#include <string>
#include <vector>

namespace lockstep::live {

struct PhoneAddress {
  std::string address;
  std::string adapter;  ///< its name
};

/// The likeliest first: those whose adapter has a gateway. Loopback is left out.
std::vector<PhoneAddress> phone_addresses();

}  // namespace lockstep::live
