#include "classroom/class_run.h"

#include <nlohmann/json.hpp>
#include <utility>

#include "classroom/classroom.h"
#include "i18n/messages.h"
#include "scenario/reading.h"

namespace lockstep::live {
namespace {

constexpr TimeUs kLongestClass = 24 * 3600 * kSecond;

using scenario::Result;
using scenario::Scenario;

/// Nobody is there yet but the teacher, and nothing happens by itself.
Result<Scenario> class_scenario(const ClassOptions& options) {
  const std::string file = options.file.empty() ? scenario::data_folder() + "/assets/class.json" : options.file;
  const auto text = scenario::read_file(file);
  if (!text) return text.problems();
  const auto json = scenario::parse_json(text.value(), file);
  if (!json) return json.problems();
  Result<Scenario> scenario = scenario::scenario_from_json(json.value(), file, "");
  if (!scenario) return scenario.problems();
  Scenario& all = scenario.value();
  if (scenario::uses_redis(all)) {
    return scenario::Problem{file, "/clients", i18n::diagnostic("error.class.redis")};
  }
  all.clients.erase(all.clients.begin(), all.clients.end() - 1);
  all.clients.front().id = i18n::tr(options.language, "class.teacher");
  all.steps.clear();
  all.time_max_us = kLongestClass;
  return scenario;
}

}  // namespace

scenario::Result<std::unique_ptr<ClassRun>> ClassRun::open(const ClassOptions& options) {
  std::unique_ptr<ClassRun> run(new ClassRun);
  const auto network = network_of(options.address);
  if (!network) return network.problems();
  run->network_ = network.value();
  auto scenario = class_scenario(options);
  if (!scenario) return scenario.problems();
  run->scenario_ = std::move(scenario.value());
  run->seats_ = std::make_shared<Seats>(run->scenario_.clients.front().id, run->scenario_.lock_path);
  run->seats_->reserve(std::string(scenario::kAllLinks));
  run->seats_->reserve(run->scenario_.resource.id);
  for (const scenario::ServerSpec& server : run->scenario_.servers) run->seats_->reserve(server.id);
  for (int i = 1; i <= options.servers; ++i) run->seats_->reserve("zk" + std::to_string(i));
  auto door = WebDoor::open(run->seats_, options.address, options.port);
  if (!door) return door.problems();
  run->door_ = std::move(door.value());
  LiveOptions live = {.servers = options.servers, .program = options.program, .seats = run->seats_};
  live.on_trace = [recording = run->recording_](const trace::Trace& grown) { recording->append(grown); };
  run->run_ = std::make_unique<LiveRun>(run->scenario_, std::move(live));
  if (options.recording.empty()) return run;
  if (auto problem = run->recording_->open(options.recording, run->run_->trace(), options.on_warning)) return *problem;
  return run;
}

}  // namespace lockstep::live
