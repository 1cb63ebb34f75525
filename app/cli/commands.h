// What the commands do, once the command line has been understood. Each returns the exit code: 0 done and
// all held; 1 a claim failed, a property was violated or two traces disagree; 2 bad usage or bad input;
// 3 the environment lacks something. Machine output goes to stdout, messages to stderr.
#pragma once

#include <cstdint>
#include <functional>
#include <iosfwd>
#include <optional>
#include <string>
#include <vector>

#include "base/problem.h"
#include "course/study/cards_text.h"
#include "explore/search.h"
#include "scene/palette.h"
#include "scene/scene.h"
#include "trace/formats/text.h"

namespace lockstep {

enum ExitCode : int { kExitDone = 0, kExitFailed = 1, kExitInput = 2, kExitEnvironment = 3 };

/// The file name for standard input or output.
constexpr const char* kStandardStream = "-";

enum class Backend : uint8_t { kSimulated, kLive };
enum class Output : uint8_t { kText, kJson, kMermaid, kShiviz, kCsv };

/// Which real servers: some of our own, or somebody else's.
struct LiveTarget {
  std::optional<int> servers = {};  ///< not set: as many as the scenario has
  std::string connect = {};         ///< empty: our own
  std::string redis = {};           ///< masters of Redis that run already; empty: our own
  std::string auth_file = {};       ///< credentials for `connect` or `redis`
};

struct PlayCommand {
  std::string file = {};
  std::string variant = {};
  std::optional<uint64_t> seed = {};
  std::optional<int> tick_ms = {};  ///< another tick than the scenario's, which all its times then follow
  Backend backend = Backend::kSimulated;
  LiveTarget live = {};
  Output format = Output::kText;
  std::string from = {};  ///< of a diagram: the moment at which it begins, as DrawCommand::at; empty: the start
  std::string to = {};
  std::optional<int> every_ms = {};  ///< with kCsv: a row for each so many milliseconds; else one for each change
  std::string out = {};              ///< a file; empty or "-": stdout
  trace::Language language = trace::Language::kZh;
  bool brief = false;  ///< with kText: only key events
};

struct CheckCommand {
  std::vector<std::string> files = {};  ///< empty: all lessons
  trace::Language language = trace::Language::kZh;
  Backend backend = Backend::kSimulated;
  std::optional<int> jobs = {};  ///< live runs at a time; default: 1
  std::string out = {};          ///< a folder for the live traces; empty: they are not saved
};
int check_command(const CheckCommand& command);

struct ExploreCommand {
  std::string file = {};
  std::string variant = {};
  explore::Limits limits = {};
  explore::Links links = explore::Links::kAtomic;
  Output format = Output::kText;
  std::string out = {};  ///< where to leave the shortest story in which something breaks, as a trace; empty: it is told
  trace::Language language = trace::Language::kZh;
};

struct DraftCommand {
  std::string file = {};  ///< a trace; of anything else, its run
  std::string variant = {};
  std::string out = {};  ///< a lesson to write; empty: it is kept among the user's own lessons
};
/// Makes a lesson of what has happened.
int draft_command(const DraftCommand& command);

struct CompareCommand {
  std::string file = {};
  std::string variant = {};
  std::optional<int> tick_ms = {};
  LiveTarget live = {};
  std::string out = {};  ///< where to leave the recording of a live run; empty: nowhere
  trace::Language language = trace::Language::kZh;
};
/// Plays the file for real (or takes a recording of a live run), and says whether the simulator can produce it.
int compare_command(const CompareCommand& command);

struct DrawCommand {
  std::string file = {};
  std::string variant = {};
  std::string at = {};  ///< a step, counted from 1, "end", or seconds ("8.5s")
  std::string out = {};
  std::string chosen = {};  ///< a client's id
  scene::Size size = {1280, 800};
  float font_px = 0;  ///< 0: fitting the size
  scene::Theme theme = scene::Theme::kDark;
  trace::Language language = trace::Language::kZh;
  bool storyboard = false;  ///< `out` is then a folder
  std::optional<uint64_t> seed = {};  ///< of a checkpoint's storyboard
};
int draw_command(const DrawCommand& command);

struct RecordCommand {
  std::string file = {};
  std::string variant = {};
  std::string from = {};  ///< moments as DrawCommand::at; empty: the start and the end
  std::string to = {};
  std::string out = {};
  std::string chosen = {};  ///< a client's id
  double speed = 1;         ///< of the window's
  int fps = 0;              ///< 0: fitting the file
  scene::Size size = {1280, 800};
  float font_px = 0;
  scene::Theme theme = scene::Theme::kDark;
  trace::Language language = trace::Language::kZh;
  bool route = false;  ///< the lesson's route instead of one run
  bool storyboard = false;  ///< the run's automatic stops
};
/// A moving picture of what happens between two moments.
int record_command(const RecordCommand& command);

struct ProgressCommand {
  std::string export_to = {};    ///< a file
  std::string import_from = {};  ///< a file, whose progress is added to what there is
  bool reset = false;
  trace::Language language = trace::Language::kZh;
};
/// What the user has learnt so far, in a few lines; or what is to be done with it.
int progress_command(const ProgressCommand& command);

struct CardsCommand {
  course::CardsFormat format = course::CardsFormat::kMarkdown;
  std::string out = {};
  trace::Language language = trace::Language::kZh;
};
int cards_command(const CardsCommand& command);

struct HandoutCommand {
  std::vector<std::string> files = {};  ///< lessons, folders of them, lecture plans or checkpoints
  std::string out = {};
  bool answers = false;
  trace::Language language = trace::Language::kZh;
  bool answer_sheet = false;
  std::optional<uint64_t> seed = {};  ///< of checkpoints
};
/// Puts lessons on pages to print.
int handout_command(const HandoutCommand& command);

struct WatchCommand {
  std::string connect = {};             ///< "host:port,host:port/chroot"
  std::vector<std::string> paths = {};  ///< lock directories; none: says where there are some
  std::string auth_file = {};           ///< has "user:password"; empty: none is needed
  bool once = false;                    ///< one look, then it ends
  std::string out = {};                 ///< where what was seen is left, as a trace; empty: nowhere
  Output format = Output::kText;
  trace::Language language = trace::Language::kZh;
  std::optional<int> max_paths = {};  ///< where a search stops; not set: live::kPathsReadMax
};
/// Shows lock directories that others use, until it is interrupted. It only reads.
int watch_command(const WatchCommand& command);

struct JoinCommand {
  std::string connect = {};    ///< "host:port,host:port/chroot"
  std::string path = {};       ///< the directory in which to queue
  std::string name = {};       ///< by which the others know who it is
  std::string auth_file = {};  ///< as WatchCommand's
  bool terminal = false;       ///< no window, even if there is a display
  trace::Language language = trace::Language::kZh;
};
/// Queues with others, at somebody's keys, until he leaves.
int join_command(const JoinCommand& command);

struct ServersCommand {
  int count = 1;
  std::string bind = {};        ///< an address of this machine, for a class; empty: only this machine reaches them
  std::optional<int> web = {};  ///< a port for phones: the class plays one run, and everybody has a client in it
  bool stage = false;           ///< likewise, and the window shows it
  std::string scenario = {};    ///< a file, whose last client everybody is like; empty: the one for classes
  std::string out = {};         ///< where that run is left, as a trace; empty: nowhere
  trace::Language language = trace::Language::kZh;
};
/// Runs local servers until it is interrupted.
int servers_command(const ServersCommand& command);

/// What is wrong with an argument, or with the file that it names.
scenario::Problem bad_argument(const std::string& argument, const std::string& message);

/// Puts machine output into the file `path`; none or "-": onto stdout.
std::vector<scenario::Problem> put_out(const std::string& path, const std::function<void(std::ostream&)>& write);

/// Prints problems to stderr, and gives the exit code that they call for.
int complain(const std::vector<scenario::Problem>& problems);
/// Like complain(), but returns kExitDone if there is no problem.
int exit_code_for(const std::vector<scenario::Problem>& problems);
int exit_code_for(const std::optional<scenario::Problem>& problem);

/// Prints "lockstep: TEXT" to stderr.
void print_notice(const std::string& text);

/// The parts that a build can leave out.
enum class Part : uint8_t { kLive, kClassroom, kExport };
/// The error (exit code 3) for a command or option that needs an absent part.
scenario::Problem missing_part(const std::string& what, Part part);

}  // namespace lockstep
