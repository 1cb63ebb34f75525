// The user's code as tokens, so that a word in a comment is not taken for code.
#pragma once

#include "grade/adapt/inventory.h"

namespace lockstep::grade::adapt {

/// Of the file and those that it uses: identifiers, punctuation and string literals, without comments, "this." and
/// "self.". A literal is a double quote followed by its text.
Words tokens_of(const Inventory& inventory, size_t file);

/// How many arguments each `new` of this class has.
std::vector<size_t> argument_counts_of_new(const Words& tokens, const std::string& class_name);

enum class Backend : uint8_t { kUnknown, kZookeeper, kRedis, kDatabase };

/// What the code talks to. ZooKeeper wins, since a lock may guard a database.
Backend backend_of(const Words& tokens);

/// Whether the code names a way to open a file or a port, through which its copies could disturb each other.
bool uses_files_or_ports(const Words& tokens);

}  // namespace lockstep::grade::adapt
