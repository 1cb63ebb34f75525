// The hidden commands `lockstep client` and `lockstep resource`.
#pragma once

#include <string>
#include <vector>

namespace lockstep::live {

/// A live run starts this process and configures it through standard input. It returns an exit code.
int resource_main();

/// The same for a client, which is a real Curator client if the command is not empty. The command is never part of a
/// ClientOrder, because a class's guests receive their orders from another machine.
int run_client(const std::vector<std::string>& curator_command);

}  // namespace lockstep::live
