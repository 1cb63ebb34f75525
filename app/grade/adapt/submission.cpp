#include "grade/adapt/submission.h"

#include <algorithm>
#include <filesystem>
#include <ostream>

#include "grade/adapt/adapter_source.h"
#include "grade/adapt/libraries.h"
#include "grade/adapt/locate.h"
#include "grade/adapt/tokens.h"
#include "grade/zipped_input.h"
#include "i18n/messages.h"
#include "live/system/child_locale.h"
#include "live/system/environment.h"
#include "live/system/monotonic.h"
#include "live/zookeeper/installation.h"
#include "platform/data_folder.h"
#include "platform/output.h"
#include "platform/setup_problem.h"
#include "platform/system.h"
#include "platform/text_decoding.h"

namespace lockstep::grade::adapt {
namespace {

constexpr TimeUs kToolPatience = 180 * kSecond;

/// Prepare.java ends such an error with a mark, the ASCII character, and the character that was typed.
void explain_full_width(std::string& line) {
  constexpr std::string_view kMark = "lockstep-full-width ";
  const size_t at = line.find(kMark);
  if (at == std::string::npos || line.ends_with(kMark)) return;
  const std::string characters = line.substr(at + kMark.size());
  line.replace(at, line.size(), i18n::diagnostic("error.json.full_width", characters.substr(1), characters.front()));
}

std::string read_source(const std::string& path) { return platform::decode_text(read_text(path)); }

std::string adapter_file(const std::string& name) {
  return live::path_for_java(platform::data_folder()) + "/assets/adapters/" + name;
}

/// Python's other ZooKeeper clients, whose connections cannot be redirected.
std::string other_python_client(const Inventory& inventory, size_t file) {
  for (const size_t used : inventory.closure(file)) {
    for (const std::string& name : inventory.files[used].imports) {
      std::string package = split(name, '.').front();
      const bool local = std::any_of(inventory.files.begin(), inventory.files.end(), [&](const SourceFile& one) {
        const std::string path = std::filesystem::path(one.path).generic_string();
        return path.ends_with("/" + package + ".py") || path.ends_with("/" + package + "/__init__.py");
      });
      if (!local && contains({"zookeeper", "aiozk", "zoonado", "txzookeeper", "zc"}, package)) return package;
    }
  }
  return {};
}

}  // namespace

Submission::Submission(const std::string& folder, const std::atomic<bool>& cancel)
    : work_(folder + "/adapter"), cancel_(cancel), toolchain_(folder, cancel) {}

scenario::Result<live::CommandLine> Submission::build(const std::string& input, const LockSelection& selection,
                                                      const std::string& class_path) {
  input_ = input;
  selection_ = selection;
  if (auto problems = find_sources(); !problems.empty()) return problems;
  std::error_code error;
  for (const std::string& entry : split(class_path, platform::kPathListSeparator)) {
    if (entry.empty() || std::filesystem::exists(entry.substr(0, entry.find('*')) + (entry == "*" ? "." : ""), error))
      continue;
    return scenario::Problem{"--classpath", "", i18n::diagnostic("adapt.no_jar", entry)};
  }
  std::filesystem::create_directories(work_ + "/probes", error);  // write_file() reports a failure.
  const auto write = [&](std::ostream& out) { out << join(sources_.paths, "\n") << "\n"; };
  if (const auto problem = scenario::write_file(work_ + "/inputs", write)) return *problem;
  auto command = sources_.java ? build_java(class_path) : build_python();
  for (std::string& line : output_) line = shown(line);
  for (i18n::Text& note : adaptation_.notes) note = {shown(note.zh), shown(note.en)};
  adaptation_.file = shown(adaptation_.file);
  if (command) return command;
  std::vector<scenario::Problem> problems = command.problems();
  for (scenario::Problem& problem : problems) problem.file = shown(problem.file);
  return problems;
}

std::vector<scenario::Problem> Submission::find_sources() {
  origin_ = input_;
  if (const auto own = find_source_files(input_); own && !own.value().is_folder) {
    const std::string text = read_source(input_);
    if (const std::string named = adapted_sources(text); !named.empty()) {
      adapter_ = text;
      origin_ = (std::filesystem::path(input_).parent_path() / named).string();
    }
  }
  const auto place = unpack_input(origin_, work_ + "/unpacked");
  if (!place) return place.problems();
  const auto found = find_source_files(place.value());
  if (!found) return {{origin_, "", found.problems().front().message}};
  sources_ = found.value();
  if (adapter_.empty()) return {};
  // With a placeholder, even a lock that works alone could fail through no fault of its own.
  for (const std::string& line : marked_lines(adapter_)) {
    if (passes_placeholder(line))
      return {{input_, "", i18n::diagnostic("adapt.adapter.placeholder", line.substr(0, line.find(':')))}};
  }
  if (sources_.java != input_.ends_with(".java"))
    return {{input_, "", i18n::diagnostic("adapt.adapter.other_language", origin_)}};
  const std::string own = find_source_files(input_).value().paths.front();
  std::erase(sources_.paths, own);
  sources_.paths.insert(sources_.paths.begin(), own);
  sources_.is_folder = false;
  if (selection_.class_name.empty()) selection_.class_name = kAdapterClass;
  return {};
}

std::string Submission::shown(std::string text) const {
  const std::string scratch = std::filesystem::path(work_ + "/unpacked").lexically_normal().string();
  const bool is_file = origin_.ends_with(".java") || origin_.ends_with(".py");
  const std::string place = is_file ? std::filesystem::path(origin_).parent_path().string() : origin_;
  if (const size_t at = text.find(scratch); at != std::string::npos) text.replace(at, scratch.size(), place);
  return text;
}

scenario::Problem Submission::compile_error() {
  // An adapter that still has marked lines is Lockstep's draft.
  does_not_compile_ = marked_lines(adapter_).empty();
  return live::Toolchain::compile_problem(input_, sources_.java);
}

Words Submission::guesses(bool connected) const {
  if (!adapter_.empty()) {
    Words numbers;
    for (const std::string& line : marked_lines(adapter_)) numbers.push_back(line.substr(0, line.find(':')));
    return numbers.empty() ? numbers : Words{i18n::diagnostic("adapt.guess.lines", join(numbers, ", "))};
  }
  Words all;
  if (!draft_ || adaptation_.class_name.empty()) return all;
  for (const PlanStep& step : draft_->calls) {
    for (const std::string& guess : step.guesses()) {
      if (!contains(all, shown_code(guess))) all.push_back(shown_code(guess));
    }
  }
  if (!connected && !supplies_connection(join(draft_->steps, " ")))
    all.push_back(i18n::diagnostic("adapt.guess.no_client"));
  return all;
}

AdapterFile Submission::write_adapter(const std::string& folder) const {
  if (!adapter_.empty())
    return marked_lines(adapter_).empty() ? AdapterFile()
                                          : AdapterFile{.path = input_, .marked_lines = marked_lines(adapter_)};
  if (!draft_ || !may_need_adapter_) return {};
  std::error_code error;
  const std::string sources = std::filesystem::absolute(origin_, error).lexically_normal().generic_string();
  std::string path = (std::filesystem::path(folder) / adapter_file_name(inventory_, *draft_)).string();
  if (const std::string old = read_source(path); adapted_sources(old) == sources)
    return {.path = path, .marked_lines = marked_lines(old)};
  path = scenario::free_name(path);
  std::filesystem::create_directories(folder, error);
  const std::string text = adapter_source(inventory_, *draft_, sources, sources_.folder);
  if (scenario::write_file(path, [&](std::ostream& out) { out << text; })) return {};
  return {.path = path, .marked_lines = marked_lines(text), .is_new = true};
}

scenario::Result<live::CommandLine> Submission::build_java(const std::string& class_path) {
  const auto java = live::Toolchain::java_launcher();
  if (!java) return java.problems();
  const auto installed = live::Toolchain::class_path(false);
  if (!installed) return installed.problems();
  if (!live::fits_class_path(work_)) return live::environment(work_, i18n::diagnostic("toolchain.folder_name"));
  // Debian's server needs Log4j 1, so the many tutorials that log with it can have it too.
  const std::string jars =
      expand_class_path(live::join_class_path({class_path, installed.value(), live::packaged_jar("log4j-1.2")}));
  live::CommandLine command = java.value();
  std::erase_if(command, [](const std::string& word) { return word.starts_with("-Xmx"); });
  command.insert(command.end(), {adapter_file("java/Prepare.java"), work_, adapter_file("java"),
                                 live::join_class_path({jars, utility_jars()})});
  live::ExternalProgram compiler;
  if (auto problems = compiler.start(command); !problems.empty()) return problems;
  if (!await_inventory(compiler))
    return build_unadapted(platform::setup_problem(input_, i18n::diagnostic("adapt.no_inspector")));

  const auto plan = select();
  const std::optional<size_t> broken = broken_file(plan);
  if (!plan && !broken) return plan.problems();
  const size_t file = broken ? *broken : plan.value().file;
  Words indexes;
  for (const size_t used : inventory_.closure(file)) indexes.push_back(std::to_string(used));
  compiler.write_line(join(indexes, " "));
  const bool compiled = await(compiler);
  Words annotations;
  Words missing;
  for (const Words& repair : read_records(work_ + "/repairs")) {
    if (repair.front() == "imports")
      adaptation_.notes.push_back(i18n::both("adapt.note.imports", shown_code(repair.back())));
    if (repair.front() == "annotation") annotations.push_back(repair.back());
    if (repair.front() == "missing") missing.push_back(repair.back());
  }
  if (!missing.empty()) {
    const auto is_curator = [](const std::string& name) { return name.starts_with("org.apache.curator"); };
    const auto curator = live::Toolchain::class_path(std::all_of(missing.begin(), missing.end(), is_curator));
    output_.clear();
    return curator ? std::vector{missing_java_imports(input_, missing)} : curator.problems();
  }
  if (!annotations.empty())
    adaptation_.notes.push_back(i18n::both("adapt.note.annotations", shown_code(join(annotations, ", "))));
  if (compiler.ending() == "exit code 3") {
    const std::string jar = read_text(work_ + "/client-jar");
    return build_unadapted(live::environment(input_, i18n::diagnostic("adapt.no_java_redirect", jar)));
  }
  if (!compiled || !plan) return compile_error();
  for (const Words& place : read_records(work_ + "/unrouted")) unrouted_lines_.push_back(shown_code(place.front()));

  Words imports;
  for (const size_t used : inventory_.closure(file))
    imports.insert(imports.end(), inventory_.files[used].imports.begin(), inventory_.files[used].imports.end());
  const std::string utilities = utility_jars(&imports);
  return make_commands(plan.value(), [&](const Plan& made) {
    live::CommandLine words = java.value();
    words.insert(
        words.end(),
        {"-Dzookeeper.clientCnxnSocket=org.apache.zookeeper.RelaySocket", "-Dlockstep.probes=" + work_ + "/probes",
         "-cp",
         live::join_class_path({work_ + "/runner", work_ + "/classes", jars, utilities, resource_folders(file)})});
    if (!made.steps.empty()) words.emplace_back("lockstep.Runner");
    words.push_back(made.type->name);
    words.insert(words.end(), made.steps.begin(), made.steps.end());
    if (!made.steps.empty() && contains(made.type->flags, "bean")) words.emplace_back("bean");
    return words;
  });
}

live::CommandLine Submission::make_commands(const Plan& plan,
                                            const std::function<live::CommandLine(const Plan&)>& command_of) {
  if (const std::optional<Plan> inner = plan_inner_class(inventory_, input_, sources_.is_folder, plan)) {
    inner_command_ = command_of(*inner);
    inner_class_ = inner->adaptation.class_name;
  }
  const std::optional<Plan> timed = plan_inner_class(inventory_, input_, sources_.is_folder, plan, "try-lock");
  if (timed && std::any_of(timed->calls.begin(), timed->calls.end(),
                           [](const PlanStep& step) { return step.is(StepKind::kTry); })) {
    timed_command_ = command_of(*timed);
    inner_class_ = timed->adaptation.class_name;
  }
  if (const std::optional<Plan> inner = plan_inner_class(inventory_, input_, sources_.is_folder, plan, "two-threads")) {
    class_command_ = command_of(*inner);
    inner_adaptation_ = inner->adaptation;
    inner_class_ = inner->adaptation.class_name;
  }
  may_need_adapter_ = true;
  may_share_ = uses_files_or_ports(tokens_of(inventory_, plan.file));
  return command_of(plan);
}

scenario::Result<live::CommandLine> Submission::build_unadapted(const scenario::Problem& otherwise) {
  const bool speaks_protocol =
      !sources_.is_folder && adaptation_.class_name.empty() && read_text(input_).contains("lockstep:");
  if (!speaks_protocol || cancel_) return otherwise;
  auto command = toolchain_.build(input_);
  output_ = toolchain_.output();
  does_not_compile_ = !command && !output_.empty();
  return command;
}

scenario::Result<live::CommandLine> Submission::build_python() {
  const auto found = toolchain_.find_python(false);
  if (!found) return found.problems();
  const std::string& python = found.value();
  const live::CommandLine inspect = {python, "-B",           "-X", "utf8", adapter_file("python/lockstep_inspect.py"),
                                     work_,  sources_.folder};
  live::ExternalProgram inspector;
  if (auto problems = inspector.start(inspect); !problems.empty()) return problems;
  if (!await_inventory(inspector))
    return build_unadapted(platform::setup_problem(input_, i18n::diagnostic("adapt.no_inspector")));
  const auto plan = select();
  if (const std::optional<size_t> broken = broken_file(plan)) {
    constexpr const char* kShowSyntaxError =
        "import sys; sys.tracebacklimit = 0; compile(open(sys.argv[1], encoding='utf-8').read(), sys.argv[2], 'exec')";
    run({python, "-I", "-X", "utf8", "-c", kShowSyntaxError, work_ + "/source-" + std::to_string(*broken),
         inventory_.files[*broken].path});
    return compile_error();
  }
  if (!plan) return plan.problems();
  const Plan& made = plan.value();
  const bool needs_redirect = !made.speaks_protocol && (!made.steps.empty() || inventory_.mentions(made.file, "kazoo"));
  if (const std::string other = other_python_client(inventory_, made.file);
      !other.empty() && !made.speaks_protocol && !inventory_.mentions(made.file, "LOCKSTEP_CONNECT")) {
    return scenario::Problem{input_, "", i18n::diagnostic("adapt.other_client", other)};
  }
  const bool redirects = !(needs_redirect || inventory_.mentions(made.file, "kazoo")) ||
                         run({python, "-B", adapter_file("python/lockstep_probe.py")});
  if (!redirects) {
    if (const auto kazoo = toolchain_.find_python(true); !kazoo) {
      output_.clear();
      return kazoo.problems();
    }
    if (needs_redirect) return live::environment(input_, i18n::diagnostic("adapt.no_python_redirect"));
  }
  if (const Words& missing = inventory_.files[made.file].missing_imports; !made.steps.empty() && !missing.empty()) {
    return live::environment(input_, i18n::diagnostic("adapt.missing_module", join(missing, ", "), python));
  }
  const auto command_of = [&](const Plan& one) {
    live::CommandLine words = {
        python, "-B", adapter_file("python/lockstep_run.py"), work_, sources_.folder, inventory_.files[one.file].path};
    if (!one.steps.empty()) words.push_back(contains(one.type->flags, "module") ? "" : one.type->simple_name());
    words.insert(words.end(), one.steps.begin(), one.steps.end());
    return words;
  };
  return redirects ? make_commands(made, command_of) : command_of(made);
}

scenario::Result<Plan> Submission::select() {
  inventory_ = read_inventory(work_, sources_.java);
  auto plan = make_plan(inventory_, input_, sources_.is_folder, selection_, candidates_, &draft_);
  may_need_adapter_ = !plan && candidates_.empty();
  if (plan && draft_) draft_->steps = plan.value().steps;
  if (!plan) return plan;
  adaptation_ = plan.value().adaptation;
  // The lock may know a helper only by its interface.
  for (const Class& type : inventory_.classes) {
    if (contains(plan.value().steps, "begin " + type.name))
      inventory_.files[plan.value().file].uses.push_back(type.file);
  }
  return plan;
}

std::optional<size_t> Submission::broken_file(const scenario::Result<Plan>& plan) const {
  for (size_t file = 0; file < inventory_.files.size(); ++file) {
    const bool matters = plan ? file == plan.value().file : candidates_.empty();
    if (matters && contains(inventory_.files[file].flags, "broken")) return file;
  }
  return std::nullopt;
}

/// Where a build would take properties files from: Maven's folder, and the sources' own.
std::string Submission::resource_folders(size_t file) const {
  const std::vector<size_t> used = inventory_.closure(file);
  const std::filesystem::path root = inventory_.files[adapter_.empty() || used.size() < 2 ? file : used[1]].root;
  std::string folders;
  for (const std::filesystem::path& folder : {root.parent_path() / "resources", root}) {
    if (folder.string().contains(platform::kPathListSeparator)) continue;
    folders = live::join_class_path({folders, live::path_for_java(folder.string())});
  }
  return folders;
}

bool Submission::await_inventory(live::ExternalProgram& inspector) {
  const TimeUs until = live::monotonic_us() + kToolPatience;
  while (inspector.running() && !inspector.flooded() && !cancel_ && live::monotonic_us() < until) {
    live::sleep_us(2 * kMillisecond);
    const Words lines = inspector.poll();
    if (contains(lines, "inspected")) return true;
    if (!contains(lines, "decode")) continue;
    const auto write = [&](std::ostream& out) { out << read_source(read_text(work_ + "/wanted")); };
    if (const auto problem = scenario::write_file(work_ + "/decoded", write)) {
      output_ = {scenario::describe(*problem)};
      return false;
    }
    inspector.write_line("decoded");
  }
  keep_output(inspector);
  return false;
}

bool Submission::await(live::ExternalProgram& tool) {
  tool.wait(kToolPatience, cancel_);
  output_.clear();
  if (!tool.succeeded()) keep_output(tool);
  return tool.succeeded();
}

void Submission::keep_output(const live::ExternalProgram& tool) {
  output_ = tool.output();
  std::erase(output_, "decode");
  std::erase(output_, "inspected");
  std::for_each(output_.begin(), output_.end(), explain_full_width);
}

bool Submission::run(const live::CommandLine& command) {
  live::ExternalProgram tool;
  const auto problems = tool.start(command);
  if (!problems.empty()) output_ = {scenario::describe(problems.front())};
  return problems.empty() && await(tool);
}

std::vector<SourceLocation> Submission::locate(const CaseResult& result) const {
  if (result.client.empty()) return {};
  auto locations = locate_in_log(inventory_, work_ + "/probes/" + std::to_string(result.suspect.port), result);
  for (SourceLocation& location : locations) {
    for (SourceFrame& frame : location.frames) frame.file = shown(frame.file);
  }
  return locations;
}

}  // namespace lockstep::grade::adapt
