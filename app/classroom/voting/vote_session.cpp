#include "classroom/voting/vote_session.h"

#include <array>
#include <ctime>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <utility>

#include "classroom/classroom.h"
#include "i18n/messages.h"
#include "platform/output.h"
#include "platform/system.h"

namespace lockstep::voting {
namespace {

class VoteActivity final : public classroom::PhoneActivity {
 public:
  explicit VoteActivity(VoteRoom& room) : room_(room) {}

  bool has_participant(const std::string& key) const override { return room_.has_participant(key); }
  void end() override { room_.suspend(); }
  classroom::PhoneReply view(const classroom::ViewRequest& request) override { return room_.view(request); }

  classroom::PhoneReply take(const nlohmann::json& body) override {
    if (body.value("brings_process", nlohmann::json()) == true) return classroom::refusal(409, "browser_only");
    return room_.join(classroom::string_member(body, "name"));
  }

  classroom::PhoneReply press(const nlohmann::json& /*body*/) override {
    return classroom::refusal(404, "this class has no lock queue");
  }

  classroom::PhoneReply vote(const nlohmann::json& body) override {
    const std::optional<size_t> round = classroom::index_member(body, "round");
    const std::optional<size_t> option = classroom::index_member(body, "option");
    if (!round || !option) return classroom::refusal(400, R"("round" and "option": expected numbers)");
    return room_.vote(classroom::string_member(body, "key"), *round, *option);
  }

 private:
  VoteRoom& room_;
};

}  // namespace

std::string dated_votes_name() {
  const std::tm parts = platform::local_time(std::time(nullptr));
  std::array<char, 32> text = {};
  std::strftime(text.data(), text.size(), "votes-%Y-%m-%d-%H%M%S", &parts);
  return text.data();
}

std::string default_log_path(const std::string& folder) {
  std::error_code error;
  const std::filesystem::path votes =
      folder.empty() ? std::filesystem::temp_directory_path(error) : std::filesystem::path(folder) / "votes";
  std::filesystem::create_directories(votes, error);
  return (votes / (dated_votes_name() + ".jsonl")).generic_string();
}

scenario::Result<std::shared_ptr<VoteSession>> VoteSession::open(const VoteOptions& options) {
  if (const auto network = live::network_of(options.address); !network) return network.problems();
  if (auto problem = scenario::output_problem(options.log)) return *problem;
  std::error_code error;
  std::vector<i18n::Text> warnings;
  const std::optional<SavedRoom> saved = read_saved_room(options.saved, warnings);
  const bool is_free = saved && !std::filesystem::exists(saved->log, error) && !scenario::output_problem(saved->log);
  const std::string& log = is_free ? saved->log : options.log;
  auto session =
      std::make_shared<VoteSession>(std::filesystem::is_regular_file(log, error) ? scenario::free_name(log) : log);
  session->warnings_ = std::move(warnings);
  session->options_ = options;
  VoteRoom& room = session->room_;
  if (saved && !room.restore(*saved))
    session->warnings_.push_back(i18n::both("vote.resume.new_log", saved->log, room.log_path()));
  session->log_path_ = room.log_path();

  const std::string word = saved ? saved->link.word : "";
  const bool has_old_port = saved && options.port == 0 && !session->listen(saved->link.port, word);
  if (auto problem = has_old_port ? std::nullopt : session->listen(options.port, word)) return *problem;
  const SavedLink link = {options.address, session->server_->port(), session->server_->word(), options.from_window};
  if (saved && (link.address != saved->link.address || link.port != saved->link.port)) {
    room.expect_rejoins();
    const bool port_was_taken = options.port == 0 && !has_old_port;
    session->warnings_.push_back(port_was_taken ? i18n::both("vote.resume.port_taken", saved->link.port)
                                                : i18n::both("vote.resume.new_link"));
  }
  room.save_in(options.saved, link);
  return session;
}

std::optional<scenario::Problem> VoteSession::listen(uint16_t port, const std::string& word) {
  auto server = classroom::PhoneServer::open(
      std::make_unique<VoteActivity>(room_),
      {.address = options_.address, .port = port, .mode = "vote", .participants_max = kVotersMax, .word = word});
  if (!server) return server.problems().front();
  server_ = std::move(server.value());
  link_ = server_->link();
  return std::nullopt;
}

scenario::Result<std::shared_ptr<VoteSession>> VoteSession::start_afresh() {
  if (server_ != nullptr) options_.port = server_->port();
  room_.end();
  server_.reset();
  return open(options_);
}

}  // namespace lockstep::voting
