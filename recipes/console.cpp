#include "recipes/console.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "recipes/bug.h"
#include "recipes/passwords.h"
#include "recipes/paths.h"

namespace lockstep::recipes {
namespace {

constexpr size_t kCommandsMax = 90;

/// The words of a command: letters such as "-s" apart from the others.
struct Words {
  std::string flags;
  int32_t version = -1;
  std::vector<std::string> rest;
  bool ok = true;
};

std::vector<std::string> split(std::string_view text, char at) {
  std::vector<std::string> parts;
  while (!text.empty()) {
    const size_t end = std::min(text.find(at), text.size());
    if (end > 0) parts.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return parts;
}

Words words_in(std::string_view command) {
  Words words;
  const std::vector<std::string> all = split(command, ' ');
  for (size_t i = 0; i < all.size(); ++i) {
    const std::string& word = all[i];
    if (word == "-v") {
      const std::string& number = i + 1 < all.size() ? all[++i] : word;
      const auto [end, error] = std::from_chars(number.data(), number.data() + number.size(), words.version);
      words.ok = words.ok && error == std::errc() && end == number.data() + number.size();
    } else if (word.size() == 2 && word[0] == '-' && words.rest.size() == 1) {
      words.flags += word[1];
    } else {
      words.rest.push_back(word);
    }
  }
  return words;
}

std::optional<int32_t> perms_of(std::string_view letters) {
  constexpr std::string_view kLetters = "rwcda";  // in the order of their bits
  int32_t perms = 0;
  for (const char letter : letters) {
    const size_t bit = kLetters.find(letter);
    if (bit == std::string_view::npos) return std::nullopt;
    perms |= 1 << bit;
  }
  return perms;
}

/// "auth::cdrwa", "digest:user:HASH:r"
std::optional<std::vector<zk::Acl>> acl_of(std::string_view text) {
  const size_t first = text.find(':');
  const size_t last = text.rfind(':');
  if (first == std::string_view::npos || first == last) return std::nullopt;
  const std::optional<int32_t> perms = perms_of(text.substr(last + 1));
  if (!perms) return std::nullopt;
  return std::vector<zk::Acl>{{.perms = *perms,
                               .id = {.scheme = std::string(text.substr(0, first)),
                                      .id = std::string(text.substr(first + 1, last - first - 1))}}};
}

/// What zkCli.sh allows of each command: how many words behind it, and which letters.
struct Form {
  std::string_view name;
  zk::Op op;
  size_t least;
  size_t most;
  std::string_view flags;
  std::string_view needs;  ///< the least, in words
};
constexpr Form kForms[] = {
    {"create", zk::Op::kCreate, 1, 3, "sec", "a path"},
    {"delete", zk::Op::kDelete, 1, 1, "", "a path"},
    {"get", zk::Op::kGetData, 1, 1, "w", "a path"},
    {"set", zk::Op::kSetData, 2, 2, "", "a path and data"},
    {"stat", zk::Op::kExists, 1, 1, "w", "a path"},
    {"ls", zk::Op::kGetChildren, 1, 1, "w", "a path"},
    {"sync", zk::Op::kSync, 1, 1, "", "a path"},
    {"check", zk::Op::kCheck, 1, 1, "", "a path"},
    {"getAcl", zk::Op::kGetAcl, 1, 1, "", "a path"},
    {"setAcl", zk::Op::kSetAcl, 2, 2, "", "a path and an ACL"},
    {"addauth", zk::Op::kAddAuth, 2, 2, "", "digest and USER:PASSWORD"},
};

constexpr std::string_view kQuit = "quit";

bool has(const Words& words, char flag) { return words.flags.find(flag) != std::string::npos; }

zk::CreateMode mode_of(const Words& words) {
  const bool sequential = has(words, 's');
  if (has(words, 'c')) return zk::CreateMode::kContainer;
  if (has(words, 'e')) return sequential ? zk::CreateMode::kEphemeralSequential : zk::CreateMode::kEphemeral;
  return sequential ? zk::CreateMode::kPersistentSequential : zk::CreateMode::kPersistent;
}

std::string in_quotes(std::string_view text) { return "\"" + std::string(text) + "\""; }

/// "create, delete, ..., quit"
std::string known_commands() {
  std::string names;
  for (const Form& form : kForms) names += std::string(form.name) + ", ";
  return names + std::string(kQuit);
}

/// What the letters and the number of words have against them; empty: nothing.
std::string misfit_of(const Form& form, const Words& words) {
  const std::string name(form.name);
  for (const char flag : words.flags) {
    if (form.flags.find(flag) != std::string_view::npos) continue;
    std::string known;
    for (const char letter : form.flags) known += std::string(known.empty() ? "" : ", ") + "-" + letter;
    return std::string("-") + flag + " is not an option of " + name +
           (known.empty() ? "" : "; valid options: " + known);
  }
  if (has(words, 'c') && words.flags != "c") return "a container (-c) can be neither ephemeral nor sequential";
  if (!words.ok) return "-v must be followed by the expected version number";
  const size_t count = words.rest.size() - 1;
  const bool would_quote_password = count > form.most && form.op == zk::Op::kAddAuth;
  if (count < form.least || would_quote_password) return name + " must be followed by " + std::string(form.needs);
  if (count > form.most) return in_quotes(words.rest[form.most + 1]) + " is an unexpected argument for " + name;
  return {};
}

/// One command, or a part of a multi. Without a request `fault` says why.
std::optional<zk::Request> single_request(std::string_view command, std::string& fault) {
  const Words words = words_in(command);
  const auto refuse = [&](std::string why) {
    fault = std::move(why);
    return std::nullopt;
  };
  if (words.rest.empty()) return refuse("the command is empty");
  const auto form = std::find_if(std::begin(kForms), std::end(kForms),
                                 [&](const Form& one) { return one.name == words.rest.front(); });
  if (form == std::end(kForms))
    return refuse(in_quotes(words.rest.front()) + " is not one of the supported commands: " + known_commands());
  if (std::string misfit = misfit_of(*form, words); !misfit.empty()) return refuse(std::move(misfit));
  if (form->op == zk::Op::kAddAuth)
    return zk::Request{.op = form->op, .acl = {{.id = {.scheme = words.rest[1], .id = words.rest[2]}}}};
  zk::Request request = {.op = form->op, .path = words.rest[1], .version = words.version, .watch = has(words, 'w')};
  if (!zk::is_valid_path(request.path))
    return refuse(in_quotes(request.path) +
                  " is not a valid path; it must start with / and have no trailing /, as in /locks/x");
  if (form->op == zk::Op::kCreate) request.mode = mode_of(words);
  const size_t count = words.rest.size() - 1;
  const size_t acl_at = form->op == zk::Op::kSetAcl ? 2 : 3;
  if (count >= 2 && form->op != zk::Op::kSetAcl) request.data = words.rest[2];
  if (count >= acl_at) {
    const auto acl = acl_of(words.rest[acl_at]);
    if (!acl)
      return refuse(
          in_quotes(words.rest[acl_at]) +
          " is not a valid ACL; expected SCHEME:ID:PERMS with permissions from cdrwa, such as world:anyone:r");
    request.acl = *acl;
  }
  return request;
}

bool fits_into_multi(zk::Op op) {
  return op == zk::Op::kCreate || op == zk::Op::kDelete || op == zk::Op::kSetData || op == zk::Op::kCheck;
}

std::optional<zk::Request> parse(std::string_view command, std::string& fault) {
  const std::vector<std::string> parts = split(command, ';');
  if (parts.size() <= 1) {
    auto request = single_request(command, fault);
    if (!request || request->op != zk::Op::kCheck) return request;
    fault = "check is only valid inside a multi, as in check -v 0 /a; set /b 5";
    return std::nullopt;
  }
  zk::Request multi = {.op = zk::Op::kMulti};
  for (const std::string& part : parts) {
    auto request = single_request(part, fault);
    if (!request) return std::nullopt;
    if (!fits_into_multi(request->op)) {
      fault = "a multi can only contain create, delete, set and check;" +
              masked_command(part.front() == ' ' ? part : " " + part) + " is not allowed";
      return std::nullopt;
    }
    multi.ops.push_back(std::move(*request));
  }
  return multi;
}

bool quits(std::string_view command) {
  const Words words = words_in(command);
  return words.rest.size() == 1 && words.rest.front() == kQuit && words.flags.empty();
}

}  // namespace

std::optional<zk::Request> request_of(std::string_view command) {
  std::string fault;
  return parse(command, fault);
}

std::string fault_of(std::string_view command) {
  std::string fault;
  if (!quits(command)) parse(command, fault);
  return fault;
}

std::string printed(const zk::Reply& reply) {
  constexpr size_t kNamesMax = 10;
  constexpr size_t kBytesMax = 60;
  if (reply.error != zk::Error::kOk) return {};
  std::vector<std::string> names(reply.children.begin(), reply.children.end());
  std::sort(names.begin(), names.end());
  std::string text;
  for (size_t i = 0; i < std::min(names.size(), kNamesMax); ++i) text += (i == 0 ? "" : ", ") + names[i];
  if (names.size() > kNamesMax) text += ", ...";
  if (!names.empty()) return " [" + text + "]";
  if (reply.data.empty() || reply.data.size() > kBytesMax) return {};
  return " \"" + reply.data + "\"";
}

void Console::handle(const Input& input, TimeUs now, Outputs& out) {
  if (ended()) return;
  if (std::holds_alternative<Start>(input) && state_ == State::kIdle)
    state_ = options_.commands.empty() ? State::kEnded : State::kCommand;
  if (std::holds_alternative<Command>(input)) state_ = State::kEnded;
  if (const auto* change = std::get_if<SessionChanged>(&input)) on_session(change->state, now, out);
  if (const auto* arrived = std::get_if<ReplyArrived>(&input)) on_reply(arrived->reply, now, out);
  if (std::holds_alternative<DeadlinePassed>(input) && state_ == State::kRest) state_ = State::kCommand;
  if (!std::holds_alternative<NextLine>(input)) return;
  require(ready(), "a console was advanced while blocked; check ready() first");
  if (quits(options_.commands[next_])) {
    out.push_back(CloseSession{});
    state_ = State::kEnded;
    return;
  }
  const auto request = request_of(options_.commands[next_]);
  require(request.has_value(), "a console was given an invalid command");
  out.push_back(SendRequest{*request});
  state_ = State::kAsked;
}

void Console::on_session(zk::SessionState state, TimeUs now, Outputs& out) {
  connected_ = state == zk::SessionState::kConnected;
  if (state != zk::SessionState::kExpired) return;
  out.push_back(OpenSession{});
  if (state_ == State::kAsked) go_on(now, out);
}

void Console::on_reply(const zk::Reply& reply, TimeUs now, Outputs& out) {
  if (state_ != State::kAsked) return;  // It was asked in a session that is over.
  const std::optional<zk::Request> asked = request_of(options_.commands[next_]);
  if (reply.error == zk::Error::kOk && asked && asked->op == zk::Op::kCreate) created_ = reply.path;
  go_on(now, out);
}

void Console::go_on(TimeUs now, Outputs& out) {
  ++next_;
  state_ = next_ < options_.commands.size() ? State::kRest : State::kEnded;
  if (state_ == State::kRest) out.push_back(SetDeadline{DeadlineId::kRetry, now + options_.rest_us});
}

int Console::line() const {
  return state_ == State::kIdle || state_ == State::kEnded ? 0 : static_cast<int>(next_) + 1;
}

Belief Console::belief() const {
  if (state_ == State::kIdle) return Belief::kIdle;
  return ended() ? Belief::kDone : Belief::kWorking;
}

std::string_view Console::line_id(int number) {
  static const auto kIds = [] {
    std::array<std::string, kCommandsMax + 1> ids;
    for (size_t i = 1; i < ids.size(); ++i) ids[i] = std::to_string(i);
    return ids;
  }();
  return number >= 0 && number < static_cast<int>(kIds.size()) ? kIds[static_cast<size_t>(number)] : std::string_view();
}

Listing Console::listing() const {
  Listing listing;
  for (size_t i = 0; i < options_.commands.size(); ++i) {
    const int number = static_cast<int>(i) + 1;
    const std::string shown = masked_command(options_.commands[i]);
    listing.push_back({number, std::string(line_id(number)), shown, shown, false});
  }
  return listing;
}

}  // namespace lockstep::recipes
