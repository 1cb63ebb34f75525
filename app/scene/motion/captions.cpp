// What a key event is called.
#include <algorithm>

#include "scene/motion/key_events.h"
#include "scene/views/sheet.h"
#include "trace/formats/sentences.h"
#include "trace/locks.h"

namespace lockstep::motion {
namespace {

constexpr size_t kNamedClientsMax = 3;

std::string client_names(const std::vector<std::string>& clients, i18n::Language language) {
  if (clients.size() > kNamedClientsMax) return i18n::tr(language, "motion.clients", clients.size());
  std::string names = clients.front();
  for (size_t i = 1; i + 1 < clients.size(); ++i) names += i18n::tr(language, "common.list_separator") + clients[i];
  return clients.size() == 1 ? names : i18n::tr(language, "motion.and", names, clients.back());
}

/// Takes the clients' names, their number, the value, the other party and the node. Empty: the trace's own sentence.
i18n::Key caption_key(const KeyEvent& key, const views::Shown& shown) {
  const trace::Event& event = key.events.back();
  if (!key.words.empty()) return key.words;
  switch (key.what) {
    case Happening::kList: return "motion.list";
    case Happening::kHeartbeat: return "motion.heartbeat";
    case Happening::kRead: return reads_token(event, shown) ? i18n::Key("motion.read_token") : i18n::Key("motion.read");
    case Happening::kCreate: return "motion.create";
    case Happening::kWatch: return "motion.watch";
    case Happening::kNotify: return "motion.notify";
    case Happening::kSilence: return "motion.silence";
    case Happening::kDelete: return "motion.delete";
    case Happening::kLose: return "motion.lose";
    case Happening::kAcquire: return "motion.acquire";
    case Happening::kSend: return "motion.send";
    case Happening::kSessionEnd:
      return event.kind == trace::EventKind::kSessionExpired ? i18n::Key("motion.expire") : i18n::Key("motion.close");
    case Happening::kWrite:
      if (event.kind == trace::EventKind::kWriteAccepted && event.data.what.ends_with(trace::kAgain))
        return "motion.accept_again";
      if (event.kind == trace::EventKind::kWriteAccepted && event.data.what == "add") return "motion.accept_change";
      return event.kind == trace::EventKind::kWriteAccepted ? i18n::Key("motion.accept") : i18n::Key("motion.reject");
    default: break;
  }
  return {};
}

}  // namespace

bool reads_token(const trace::Event& read, const views::Shown& shown) {
  return shown.has("/resources/" + read.lane + "/token_max") && read.data.token >= 0;
}

std::string waiters_caption(const trace::Trace& run, const views::Shown& shown, TimeUs after_us,
                            i18n::Language language) {
  std::vector<std::string> waiters;
  for (const auto& [id, row] : run.last().clients) {
    if (shown.has_client(id) && row.belief == trace::Belief::kWaiting && row.process != trace::Process::kCrashed)
      waiters.push_back(id);
  }
  if (waiters.empty()) return {};
  return i18n::tr(language, "motion.still_waiting", client_names(waiters, language),
                  views::seconds_text(after_us, language));
}

std::string caption_of(const KeyEvent& key, const views::Shown& shown, i18n::Language language) {
  const trace::Event& event = key.events.back();
  if (caption_key(key, shown).empty()) return trace::sentence(event, language);
  if (event.data.what == recipes::kOneOfSeveral)
    return i18n::tr(language, "motion.acquire_named", key.clients.front(), zk::name_in(event.data.path));
  if (key.what == Happening::kDelete && shown.has_lock_grid)
    return i18n::tr(language, "motion.delete_named", key.clients.front(), zk::name_in(zk::parent_of(event.data.path)));
  const bool counts_servers = key.what == Happening::kServer && key.clients.size() > kNamedClientsMax;
  const std::string names =
      counts_servers ? i18n::tr(language, "motion.servers", key.clients.size()) : client_names(key.clients, language);
  const bool is_database = event.lane == "db";
  const bool at_resource = key.what == Happening::kRead || key.what == Happening::kWrite;
  const std::string party = !at_resource  ? event.data.peer
                            : is_database ? i18n::tr(language, "motion.database")
                                          : i18n::tr(language, "motion.resource", shown.resource_label);
  std::string caption = i18n::tr(language, caption_key(key, shown), names, key.clients.size(), event.data.value, party,
                                 event.data.path.empty() ? "" : trace::short_name(event.data.path));
  // Chinese has a space after a Latin name, but not after a Chinese word.
  if (language == i18n::Language::kZh && key.clients.size() > kNamedClientsMax && caption.starts_with(names + " "))
    caption.erase(names.size(), 1);
  return caption;
}

}  // namespace lockstep::motion
