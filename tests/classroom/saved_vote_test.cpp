// A vote that continues after a restart, with files and ports that have changed in between.
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "classroom/voting/vote_session.h"
#include "scenario/reading.h"
#include "support/catch.h"

namespace lockstep::voting {
namespace {

/// Ann and Bob have voted on an open question, and the presenter has stopped.
struct StoppedVote {
  StoppedVote() {
    std::filesystem::create_directories(folder);
    const auto session = resume();
    link = session->link();
    VoteRoom& room = session->room();
    room.show(room.add({{"who", {"谁？", "Who?"}, {{{"甲", "A"}}, {{"乙", "B"}}}}, "L08"}, i18n::Language::kEn));
    room.open_round();
    ann = key_of(room.join("Ann"));
    bob = key_of(room.join("Bob"));
    REQUIRE(room.vote(ann, 1, 0).status == 200);
    REQUIRE(room.vote(bob, 1, 1).status == 200);
  }
  ~StoppedVote() {
    std::error_code ignored;
    std::filesystem::remove_all(folder, ignored);
  }

  static std::string key_of(const classroom::PhoneReply& reply) {
    return classroom::string_member(nlohmann::json::parse(reply.json), "key");
  }
  static std::string text_of(const std::string& file) { return scenario::read_file(file).value(); }
  static void write(const std::string& file, const std::string& text) { std::ofstream(file, std::ios::binary) << text; }
  static std::string rows_in(const std::string& file) {
    const auto records = read_log(text_of(file), file);
    REQUIRE(records.ok());
    const std::string csv = votes_csv(records.value(), CsvNames::kAnonymous);
    return csv.substr(csv.find('\n') + 1);
  }
  static std::string warning_of(const VoteSession& session) {
    REQUIRE(session.warnings().size() == 1);
    return session.warnings().front().en;
  }

  std::shared_ptr<VoteSession> resume() const {
    const auto session = VoteSession::open(options);
    REQUIRE(session.ok());
    return session.value();
  }
  uint16_t port() const { return static_cast<uint16_t>(std::stoi(link.substr(link.rfind(':') + 1))); }

  std::string folder = (std::filesystem::temp_directory_path() / classroom::new_participant_key()).string();
  VoteOptions options = {.log = folder + "/votes.jsonl", .saved = folder + "/voting.json"};
  std::string link;
  std::string ann;
  std::string bob;
  std::string both_rows = "L08,1,Who?,1,1,1,A,\r\nL08,1,Who?,1,2,2,B,\r\n";
};

}  // namespace

TEST_CASE_METHOD(StoppedVote, "a vote continues in a log that was cut off at any byte") {
  const std::string whole = text_of(options.log);
  std::vector<i18n::Text> warnings;
  const SavedRoom saved = read_saved_room(options.saved, warnings).value_or(SavedRoom{});
  for (size_t size = whole.find('\n'); size <= whole.size(); ++size) {
    INFO(size);
    write(options.log, whole.substr(0, size));
    VoteRoom room(folder + "/unused.jsonl");
    REQUIRE(room.restore(saved));
    const size_t bobs = size + 1 >= whole.size() ? 1 : 0;
    CHECK(room.tally().rounds.at(0).at(1) == bobs);
    CHECK(room.vote(ann, 1, 0).status == 200);
    CHECK(room.vote(bob, 1, 1).status == 200);
    CHECK(rows_in(options.log) == both_rows);
  }
}

TEST_CASE_METHOD(StoppedVote, "a resumed vote leaves a damaged log, or another lecture's, as it is") {
  std::string other = text_of(options.log);
  const std::string word = GENERATE("Ann", "question", "lockstep_votes");
  other.replace(other.find(word), word.size(), "other");
  write(options.log, other);
  const auto session = resume();
  CHECK(session->link() == link);
  CHECK(warning_of(*session).contains("votes-2.jsonl"));
  CHECK(session->room().vote(bob, 1, 0).status == 200);
  CHECK(rows_in(folder + "/votes-2.jsonl") == "L08,1,Who?,1,2,1,A,\r\n");
  CHECK(text_of(options.log) == other);
}

TEST_CASE_METHOD(StoppedVote, "a resumed vote whose log was deleted starts it again") {
  std::filesystem::remove(options.log);
  const auto session = resume();
  CHECK(warning_of(*session).contains("is missing"));
  CHECK(session->room().vote(bob, 1, 0).status == 200);
  CHECK(rows_in(options.log) == "L08,1,Who?,1,2,1,A,\r\n");
}

TEST_CASE_METHOD(StoppedVote, "a log that is ahead of the saved vote keeps its numbers") {
  const std::string earlier = text_of(options.saved);
  {
    const auto session = resume();
    VoteRoom& room = session->room();
    room.show(room.add({{.ask = {"", "Why?"}, .options = {{.text = {"", "C"}}}}, "L08"}, i18n::Language::kEn));
    room.open_round();
    REQUIRE(room.vote(key_of(room.join("Cy")), 2, 0).status == 200);
  }
  write(options.saved, earlier);
  const auto session = resume();
  VoteRoom& room = session->room();
  CHECK(room.vote(key_of(room.join("Dee")), 1, 0).status == 200);
  CHECK(room.vote(key_of(room.join("Cy")), 1, 1).status == 200);
  CHECK(room.add({{.ask = {"", "When?"}, .options = {{.text = {"", "D"}}}}, "L08"}, i18n::Language::kEn) == 2);
  CHECK(rows_in(options.log) == both_rows + "L08,1,Who?,1,3,2,B,\r\nL08,1,Who?,1,4,1,A,\r\nL08,2,Why?,1,3,1,C,\r\n");
}

TEST_CASE_METHOD(StoppedVote, "when the port is taken, participants keep their votes by joining the new link") {
  const auto other = VoteSession::open({.port = port(), .log = folder + "/other.jsonl"});
  REQUIRE(other.ok());
  CHECK_FALSE(VoteSession::open({.port = port(), .log = options.log, .saved = options.saved}).ok());
  CHECK_FALSE(VoteSession::open({.address = "gone", .log = options.log, .saved = options.saved}).ok());
  const auto session = resume();
  CHECK(session->link() != link);
  CHECK(warning_of(*session).contains("is in use"));
  CHECK(key_of(session->room().join("Ann")) == ann);
  CHECK(session->room().join("Ann").status == 409);
  CHECK(session->room().tally() == Tally{.participants = 2, .open = true, .rounds = {{1, 1}}});
}

TEST_CASE_METHOD(StoppedVote, "a damaged saved vote is kept, and so is its log") {
  const char* change =
      GENERATE(R"({"shown": 7})", R"({"word": "(("})", R"({"voters": 1})", R"({"lockstep_voting": 2})");
  nlohmann::json saved = nlohmann::json::parse(text_of(options.saved));
  saved.update(nlohmann::json::parse(change));
  write(options.saved, saved.dump());
  const auto session = resume();
  CHECK(warning_of(*session).contains("cannot be read"));
  CHECK(session->log_path() == folder + "/votes-2.jsonl");
  CHECK(text_of(options.saved + ".damaged") == saved.dump());
  CHECK(rows_in(options.log) == both_rows);
}

TEST_CASE_METHOD(StoppedVote, "a vote that was ended does not continue") {
  resume()->room().end();
  const auto session = resume();
  CHECK(session->link() != link);
  CHECK_FALSE(session->room().has_participant(ann));
  CHECK(rows_in(options.log) == both_rows);
}

TEST_CASE_METHOD(StoppedVote, "two votes that were given one free name write separate logs") {
  VoteRoom first(folder + "/shared.jsonl");
  VoteRoom second(folder + "/shared.jsonl");
  for (VoteRoom* room : {&first, &second})
    room->add({{.ask = {"", "Why?"}, .options = {{.text = {"", "C"}}}}, "L08"}, i18n::Language::kEn);
  CHECK(second.log_path() == folder + "/shared-2.jsonl");
  CHECK(text_of(first.log_path()) == text_of(second.log_path()));
}

}  // namespace lockstep::voting
