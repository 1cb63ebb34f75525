// What a key event is called.
#include <algorithm>

#include "scene/motion/key_events.h"
#include "scene/views/sheet.h"
#include "trace/formats/captions.h"

namespace lockstep::motion {
namespace {

constexpr size_t kNamedClientsMax = 3;

/// Tells apart the writes that have a usual caption of their own.
enum class WriteForm : uint8_t {
  kOther,
  kRepeated,
  kDeduction,
  kRaise,
};

WriteForm write_form(const KeyEvent& key) {
  const trace::Event& event = key.events.back();
  if (key.what != Happening::kWrite || !key.words.empty() || event.kind != trace::EventKind::kWriteAccepted)
    return WriteForm::kOther;
  if (event.data.what.ends_with(trace::kAgain)) return WriteForm::kRepeated;
  if (event.data.what != "add") return WriteForm::kOther;
  return event.data.value < 0 ? WriteForm::kDeduction : WriteForm::kRaise;
}

i18n::Key write_key(const KeyEvent& key, const views::VisibleItems& shown) {
  switch (write_form(key)) {
    case WriteForm::kRepeated: return "motion.accept_again";
    case WriteForm::kDeduction: return "motion.deduct";
    case WriteForm::kRaise:
      return shown.resource_label.empty() ? "motion.accept_change_plainly" : "motion.accept_change";
    case WriteForm::kOther: break;
  }
  const trace::Event& event = key.events.back();
  const bool is_accepted = event.kind == trace::EventKind::kWriteAccepted;
  if (shown.has_gateway) return is_accepted ? "motion.accept_by_gateway" : "motion.reject_by_gateway";
  if (event.lane != "db") return is_accepted ? "motion.accept_elsewhere" : "motion.reject_elsewhere";
  return is_accepted ? i18n::Key("motion.accept") : i18n::Key("motion.reject");
}

/// Where the run only models another system, its sessions and nodes are not mentioned. Empty: the usual caption.
i18n::Key model_caption_key(const KeyEvent& key, const views::VisibleItems& shown) {
  if (!shown.terms) return {};
  const trace::EventKind kind = key.events.back().kind;
  if (kind == trace::EventKind::kWriteRefused && !shown.terms->failure.empty()) return "motion.model.write_fails";
  if (key.what == Happening::kSilence) return "motion.model.silence";
  if (kind == trace::EventKind::kSessionExpired) return "motion.model.expire";
  if (key.what != Happening::kAcquire) return {};
  // Beside servers, the holder's card has the lock's name.
  return shown.has_servers() ? i18n::Key("motion.model.acquire") : i18n::Key("motion.acquire_plainly");
}

/// Takes the clients' names, their number, the value, the other party and the node. Empty: the trace's own sentence.
i18n::Key caption_key(const KeyEvent& key, const views::VisibleItems& shown) {
  const trace::Event& event = key.events.back();
  if (shown.asks && key.topic == Topic::kHang) return "motion.hang_plainly";
  if (shown.asks && key.topic == Topic::kStuck) return "motion.wait_plainly";
  if (const i18n::Key words = model_caption_key(key, shown); !words.empty()) return words;
  if (!key.words.empty()) return key.words;
  // Their number would answer the question of how many will be woken.
  if (key.what == Happening::kWatch && key.clients.size() > kNamedClientsMax) return "motion.watch_all";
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
    case Happening::kSend: return event.data.value < 0 ? "motion.send_request" : "motion.send";
    case Happening::kSessionEnd:
      return event.kind == trace::EventKind::kSessionExpired ? i18n::Key("motion.expire") : i18n::Key("motion.close");
    case Happening::kWrite: return write_key(key, shown);
    default: break;
  }
  return {};
}

/// As the picture calls it.
std::string party_name(const std::string& id, const views::VisibleItems& shown, i18n::Language language) {
  if (id == "db" && shown.terms && !shown.terms->store.empty()) {
    // The Chinese captions expect a Chinese name here, which needs no space after it.
    const bool is_latin = static_cast<unsigned char>(shown.terms->store.back()) < 0x80;
    return shown.terms->store + (language == i18n::Language::kZh && is_latin ? " " : "");
  }
  if (id == "db") return i18n::tr(language, "motion.database");
  if (id == "zk1" && shown.terms) return shown.terms->service;
  if (shown.has("/resources/" + id)) return i18n::tr(language, "motion.resource", shown.resource_label);
  return id == "zk1" && !shown.has_servers() ? "ZooKeeper" : id;
}

std::string subject_of(const KeyEvent& key, const views::VisibleItems& shown, i18n::Language language) {
  std::vector<std::string> names =
      key.what == Happening::kFault ? scenario::members_of(key.clients.front()) : key.clients;
  if (key.what == Happening::kServer && names.size() > kNamedClientsMax)
    return i18n::tr(language, "motion.servers", names.size());
  if (key.what == Happening::kServer) std::sort(names.begin(), names.end());
  if (key.what == Happening::kFault && names.size() > kNamedClientsMax) return key.clients.front();
  return party_name(client_names(names, language), shown, language);
}

std::string object_of(const KeyEvent& key, const views::VisibleItems& shown, i18n::Language language) {
  const trace::Event& event = key.events.back();
  if (key.topic == Topic::kLogEntry) return scene::short_zxid(event.data.zxid);
  if (write_form(key) == WriteForm::kRaise) return shown.resource_label;
  if (key.what == Happening::kAcquire && shown.terms) return shown.terms->lock;
  return party_name(key.what == Happening::kRead || key.what == Happening::kWrite ? event.lane : event.data.peer, shown,
                    language);
}

/// Adds what a live run has done to a process, such as "(SIGSTOP, pid 4242)".
std::string with_signal(const std::string& caption, const KeyEvent& key, i18n::Language language) {
  if (key.signal.empty()) return caption;
  std::string note(key.signal);
  if (key.pid != 0 && key.clients.size() == 1)
    note += i18n::tr(language, "common.comma") + "pid " + std::to_string(key.pid);
  return i18n::tr(language, "common.with_note", caption, note);
}

}  // namespace

bool reads_token(const trace::Event& read, const views::VisibleItems& shown) {
  return !shown.is_steady && shown.has("/resources/" + read.lane + "/token_max") && read.data.token >= 0;
}

std::string waiters_caption(const trace::Trace& run, const views::VisibleItems& shown, TimeUs after_us,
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

std::string caption_of(const KeyEvent& key, const views::VisibleItems& shown, i18n::Language language) {
  const trace::Event& event = key.events.back();
  if (caption_key(key, shown).empty()) {
    std::string sentence = trace::sentence(event, language);
    const std::string speaker = i18n::tr(language, "motion.speaker", event.lane);
    if (sentence.starts_with(speaker)) sentence.erase(0, speaker.size());
    return sentence;
  }
  if (!key.lock.empty()) {
    return i18n::tr(language, key.what == Happening::kDelete ? "motion.delete_named" : "motion.acquire_named",
                    key.clients.front(), key.lock);
  }
  const i18n::Key words = caption_key(key, shown);
  const std::string value = std::to_string(event.data.value);
  const std::string caption =
      i18n::tr(language, words, subject_of(key, shown, language), key.clients.size(),
               write_form(key) == WriteForm::kDeduction ? value.substr(1) : value, object_of(key, shown, language),
               event.data.path.empty() ? "" : trace::short_name(event.data.path));
  return with_signal(language == i18n::Language::kZh ? trace::without_inner_spaces(caption) : caption, key, language);
}

std::string flying_caption(const KeyEvent& key, const views::VisibleItems& shown, i18n::Language language) {
  const trace::Event& event = key.events.back();
  KeyEvent request = {key.what, key.events, key.clients, "motion.send_request"};
  switch (key.what) {
    case Happening::kList:
    case Happening::kHeartbeat:
    case Happening::kDetail:
    case Happening::kRead:
    case Happening::kNotify:
    case Happening::kSend: return caption_of(key, shown, language);
    case Happening::kServer: return i18n::tr(language, "motion.send_request", event.data.peer);
    case Happening::kWatch: request.words = "motion.asks.watch"; break;
    case Happening::kDelete: request.words = "motion.asks.delete"; break;
    case Happening::kCreate:
      if (event.kind == trace::EventKind::kCommitted) request.words = "motion.asks.create";
      break;
    case Happening::kWrite:
      if (event.kind != trace::EventKind::kResourceRead) request.words = "motion.asks.write";
      break;
    default: break;
  }
  // Their number could answer the question of how many will be woken.
  return key.clients.size() > kNamedClientsMax ? "" : caption_of(request, shown, language);
}

}  // namespace lockstep::motion
