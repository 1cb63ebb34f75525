// A user's file or folder, prepared for grading. The user's files are only read.
#pragma once

#include <atomic>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "grade/adapt/inventory.h"
#include "grade/adapt/plan.h"
#include "grade/adapt/source_files.h"
#include "grade/report.h"
#include "live/external/toolchain.h"

namespace lockstep::grade::adapt {

class Submission {
 public:
  /// Works in the temporary `folder`. Setting `cancel` stops a compiler that is running.
  Submission(const std::string& folder, const std::atomic<bool>& cancel);

  /// Compiles the input without running it, and returns the command of one client.
  scenario::Result<live::CommandLine> build(const std::string& input, const LockSelection& selection,
                                            const std::string& class_path);
  /// Where a client of that command was in the user's code. Safe to call from several threads.
  std::vector<SourceLocation> locate(const CaseResult& result) const;

  /// Calls the lock class of a program that locks only once; empty if there is none.
  const live::CommandLine& inner_command() const { return inner_command_; }
  const std::string& inner_class() const { return inner_class_; }
  /// Likewise for a program that does not lock with a timeout, if its class can.
  const live::CommandLine& timed_command() const { return timed_command_; }
  /// Likewise for any program, to share its lock object between threads.
  const live::CommandLine& class_command() const { return class_command_; }
  /// Of the class that is called, also if it is inside a program. Empty without one.
  const Adaptation& called_class() const { return class_command_.empty() ? adaptation_ : inner_adaptation_; }
  /// The lines whose waits and clocks keep their real speed, because they could not be rewritten: "ZkLock.java:42".
  const Words& unrouted_lines() const { return unrouted_lines_; }
  /// What Lockstep has assumed in order to call the lock, apart from a client, an address and a path. If the lock
  /// did not connect, that includes the assumption that it needs no client.
  Words guesses(bool connected) const;
  /// Drafts an adapter in the folder, unless it has one. Its path is empty if none would help, or it cannot be written.
  AdapterFile write_adapter(const std::string& folder) const;
  /// Copies of the program may use the same file or port.
  bool may_share() const { return may_share_; }
  /// The user's own error.
  bool does_not_compile() const { return does_not_compile_; }
  const Adaptation& adaptation() const { return adaptation_; }
  const std::vector<Candidate>& candidates() const { return candidates_; }
  const Words& compiler_output() const { return output_; }

 private:
  std::vector<scenario::Problem> find_sources();
  /// Names a zip's files by their place in it, not in the scratch folder.
  std::string shown(std::string text) const;
  scenario::Problem compile_error();
  scenario::Result<live::CommandLine> build_java(const std::string& class_path);
  scenario::Result<live::CommandLine> build_python();
  /// Runs a program that speaks the protocol as it is, if a tool or library is too old for the adapter.
  scenario::Result<live::CommandLine> build_unadapted(const scenario::Problem& otherwise);
  scenario::Result<Plan> select();
  /// Returns the plan's command, and prepares that of its inner class.
  live::CommandLine make_commands(const Plan& plan, const std::function<live::CommandLine(const Plan&)>& command_of);
  /// The file whose syntax error explains why there is no plan, if there is one.
  std::optional<size_t> broken_file(const scenario::Result<Plan>& plan) const;
  std::string resource_folders(size_t file) const;
  /// Decodes the sources that the inspector asks for. Returns whether it has written the inventory.
  bool await_inventory(live::ExternalProgram& inspector);
  /// Returns whether the tool has succeeded, once it has ended.
  bool await(live::ExternalProgram& tool);
  void keep_output(const live::ExternalProgram& tool);
  bool run(const live::CommandLine& command);

  std::string work_;
  const std::atomic<bool>& cancel_;
  live::Toolchain toolchain_;
  std::string input_;
  LockSelection selection_;
  SourceFiles sources_;
  Inventory inventory_;
  Adaptation adaptation_;
  std::vector<Candidate> candidates_;
  Words output_;
  live::CommandLine inner_command_;
  std::string inner_class_;
  live::CommandLine timed_command_;
  live::CommandLine class_command_;
  Adaptation inner_adaptation_;
  Words unrouted_lines_;
  std::string origin_;   // The input, or the sources that it names if it is an adapter.
  std::string adapter_;  // The input's text, if it is one.
  std::optional<Plan> draft_;
  bool may_need_adapter_ = false;  // Not if a library is missing, for example.
  bool does_not_compile_ = false;
  bool may_share_ = true;
};

}  // namespace lockstep::grade::adapt
