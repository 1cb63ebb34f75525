#include "scene/views/parts.h"

#include <algorithm>
#include <map>
#include <utility>

#include "trace/formats/text.h"
#include "trace/locks.h"

namespace lockstep::views {
namespace {

using scene::Role;

/// A client's state in its own words, and a shorter form for a narrow card.
struct CardWords {
  i18n::Key full = {};
  i18n::Key brief = {};
};

/// It is deleting its node without having held the lock.
bool is_giving_up(const Sheet& sheet, const std::string& client, const trace::ClientRow& row) {
  const auto last = [&](trace::EventKind kind) {
    return sheet.last_event(kind, [&](const trace::Event& event) { return event.lane == client; }).index;
  };
  if (row.belief != trace::Belief::kReleasing) return false;
  const std::vector<std::string_view> locks = trace::locks_of(row, {});
  if (locks.size() == 1) return last(trace::EventKind::kAcquired) <= last(trace::EventKind::kReleased);
  const auto got_last = [&](const trace::Event& event) {
    return event.lane == client && event.data.path == locks.back();
  };
  return sheet.last_event(trace::EventKind::kAcquired, got_last).index == trace::kNoEvent;
}

/// A client that is only waiting for the reply to its delete has nothing left to do.
bool shows_lock(const Sheet& sheet, const trace::ClientRow& row) {
  const bool is_releasing = row.belief == trace::Belief::kReleasing && sheet.moment.snapshot.znodes.count(row.node) > 0;
  return row.process != trace::Process::kCrashed && (row.belief == trace::Belief::kHolding || is_releasing);
}

CardWords card_words(const Sheet& sheet, const std::string& client, const trace::ClientRow& row) {
  using trace::Belief;
  if (row.process == trace::Process::kNotStarted || row.process == trace::Process::kCrashed) return {};
  if (is_giving_up(sheet, client, row)) return {"picture.client.gave_up", "picture.client.gave_up_brief"};
  const bool has_several = trace::locks_of(row, {}).size() > 1;
  if (has_several && row.belief == Belief::kHolding)
    return {"picture.client.holding_all", "picture.client.working_brief"};
  if (has_several && row.belief == Belief::kAcquiring) return {"picture.client.needs", "picture.client.needs_brief"};
  if (shows_lock(sheet, row)) return {"picture.client.holding", {}};
  switch (row.belief) {
    case Belief::kAcquiring:
    case Belief::kWaiting:
      if (row.process == trace::Process::kRunning && was_woken(sheet, client))
        return {"picture.client.woken", "picture.client.woken_brief"};
      if (row.belief == Belief::kWaiting) return {"picture.client.waiting", "picture.client.waiting_brief"};
      return {"picture.client.asking", {}};
    case Belief::kSuspended: return {"picture.client.unsure", "picture.client.unsure_brief"};
    case Belief::kLost: return {"picture.client.lost", "picture.client.lost_brief"};
    case Belief::kTimedOut:
    case Belief::kCancelled:
    case Belief::kFailed: return {"picture.client.gave_up", "picture.client.gave_up_brief"};
    case Belief::kReleasing:
    case Belief::kReleased:
    case Belief::kDone: return {"picture.client.done", "picture.client.done_brief"};
    default: return row.works ? CardWords{"picture.client.working", "picture.client.working_brief"} : CardWords{};
  }
}

i18n::Key stopped_word(trace::Process process) {
  if (process == trace::Process::kPaused) return "picture.paused";
  if (process == trace::Process::kHung) return "picture.hung";
  return process == trace::Process::kCrashed ? "picture.crashed" : i18n::Key();
}

/// The number at the end of a node's name, without leading zeros.
std::string node_number(const std::string& path) {
  int32_t number = 0;
  return zk::sequence_of(zk::name_in(path), number) ? std::to_string(number) : std::string();
}

/// What the client has read or is going to write.
std::string job_words(const Sheet& sheet, const std::string& client, const trace::ClientRow& row) {
  const auto& clients = sheet.scenario().clients;
  const auto number = static_cast<size_t>(sheet.identity(client));
  if (!row.works || number >= clients.size()) return {};
  const recipes::JobPlan& job = clients[number].job;
  if (job.sum == recipes::Sum::kByClient) {
    const trace::Event read = sheet.last_event(trace::EventKind::kResourceRead,
                                               [&](const trace::Event& event) { return event.data.peer == client; });
    return read.index == trace::kNoEvent ? "" : sheet.say("picture.has_read", read.data.value);
  }
  const auto next = static_cast<size_t>(row.writes_sent);
  return job.sum == recipes::Sum::kNone && next < job.writes.size() ? sheet.say("picture.to_write", job.writes[next])
                                                                    : "";
}

}  // namespace

bool was_woken(const Sheet& sheet, const std::string& client) {
  for (const auto& [id, watch] : sheet.moment.snapshot.watches) {
    if (client_of(watch.session) == client) return false;
  }
  const auto last = [&](trace::EventKind kind) {
    return sheet.last_event(kind, [&](const auto& event) { return event.data.peer == client || event.lane == client; })
        .index;
  };
  return last(trace::EventKind::kWatchFired) > last(trace::EventKind::kReleased);
}

std::vector<std::string> shown_clients(const Sheet& sheet) {
  std::vector<std::string> clients = sheet.shown.cast;
  std::erase_if(clients, [&](const std::string& id) { return !sheet.shown.has_client(id); });
  return clients;
}

std::vector<QueueNode> shown_queue(const Sheet& sheet) {
  const trace::Snapshot& snapshot = sheet.moment.snapshot;
  const std::string parent = sheet.moment.run.lock_path() + "/";
  const trace::Truth truth = trace::truth_of(snapshot, sheet.moment.run.lock_path());
  std::vector<QueueNode> nodes;
  for (const auto& [id, watch] : snapshot.watches) {
    const std::string& path = watch.path;
    const bool is_listed = std::any_of(nodes.begin(), nodes.end(), [&](const auto& one) { return one.path == path; });
    if (is_listed || !path.starts_with(parent) || snapshot.znodes.count(path) > 0) continue;
    const trace::Event created = sheet.last_event(trace::EventKind::kCommitted, [&](const trace::Event& event) {
      return event.data.what == "create" && event.data.path == path;
    });
    nodes.push_back({path, created.data.peer, false, true});
  }
  const bool is_handing_over = !nodes.empty();
  for (const std::string& name : truth.queue) {
    const std::string client = client_of(snapshot.znodes.at(parent + name).owner);
    const trace::ClientRow* row = trace::find(snapshot.clients, client);
    // The label waits for the client's own conclusion, which is a key event of its own.
    const bool knows =
        row != nullptr && row->belief != trace::Belief::kWaiting && row->belief != trace::Belief::kAcquiring;
    nodes.push_back(
        {parent + name, client, knows && trace::holds_in(truth, client), false, name == truth.queue.front()});
  }
  if (is_handing_over) {
    std::stable_sort(nodes.begin(), nodes.end(), [](const QueueNode& one, const QueueNode& other) {
      return trace::ShorterFirst()(node_number(one.path), node_number(other.path));
    });
  }
  std::erase_if(nodes, [&](const QueueNode& node) { return !sheet.shown.has_node(node.client); });
  return nodes;
}

void draw_lock(scene::Canvas& canvas, scene::Point center, float size, scene::Ink ink) {
  const float side = 0.26F * size;
  const float top = center.y - 0.48F * size;
  canvas.path(
      {{center.x - side, center.y}, {center.x - side, top}, {center.x + side, top}, {center.x + side, center.y}},
      {ink, 0.13F * size}, side);
  canvas.box({center.x - 0.42F * size, center.y - 0.1F * size, 0.84F * size, 0.62F * size}, 0.12F * size, ink);
}

void draw_name(const Sheet& sheet, scene::Canvas& canvas, scene::Point center, const std::string& client) {
  const float high = 1.8F * sheet.u;
  const float wide = std::max(high, sheet.width(client, sheet.bold) + 0.7F * sheet.u);
  const scene::Rect rect = {center.x - wide / 2, center.y - high / 2, wide, high};
  canvas.box(rect, high / 2, {Role::kIdentity, sheet.identity(client)});
  canvas.text(rect, client, centered(sheet.bold, {Role::kOnIdentity, sheet.identity(client)}));
}

scene::Rect draw_pill(const Sheet& sheet, scene::Canvas& canvas, scene::Point center, const std::string& text,
                      scene::Ink frame) {
  const float wide = sheet.width(text, sheet.small) + sheet.u;
  const float x = std::max(0.0F, std::min(center.x - wide / 2, sheet.look.size.w - wide));
  const scene::Rect rect = {x, center.y - 0.8F * sheet.u, wide, 1.6F * sheet.u};
  canvas.box(rect, rect.h / 2, ink_of(Role::kCard), {frame, 0.07F * sheet.u});
  canvas.text(rect, text, centered(sheet.small));
  return rect;
}

void add_card(Sheet& sheet, const std::string& client, scene::Rect rect) {
  const trace::ClientRow* row = trace::find(sheet.moment.snapshot.clients, client);
  if (row == nullptr) return;
  const float u = sheet.u;
  const int32_t identity = sheet.identity(client);
  const bool believes = shows_lock(sheet, *row) && !is_giving_up(sheet, client, *row);
  const bool is_wrong =
      trace::danger_of(sheet.moment.snapshot, sheet.moment.run.lock_path(), client) == trace::Danger::kDangerous;
  const CardWords words = card_words(sheet, client, *row);
  const std::vector<std::string_view> locks = trace::locks_of(*row, sheet.moment.run.lock_path());
  const std::string_view needed = zk::name_in(locks[std::min(static_cast<size_t>(row->locks_held), locks.size() - 1)]);
  const bool is_woken = words.full == "picture.client.woken";
  const bool roomy = rect.w >= 7.5F * u;
  const i18n::Key stopped = stopped_word(row->process);
  const std::string pointer = "/clients/" + client;
  const bool runs = row->process == trace::Process::kRunning;

  scene::Ink fill = believes ? scene::Ink{Role::kIdentityWash, identity} : ink_of(Role::kPanel);
  scene::Ink frame = {Role::kIdentity, identity};
  Role text = Role::kText;
  if (is_woken) fill = ink_of(Role::kWarnWash), frame = ink_of(text = Role::kWarn);
  if (is_wrong) fill = ink_of(Role::kDangerWash), frame = ink_of(text = Role::kDanger);
  if (!believes && !is_woken) text = Role::kTextDim;

  sheet.add(
      "client/" + client, rect, {pointer, pointer + "/belief", pointer + "/process", "/clients"},
      [&](scene::Canvas& canvas) {
        canvas.box(rect, 0.55F * u, fill,
                   {frame, (believes || is_woken ? 0.14F : 0.07F) * u,
                    runs ? scene::LineStyle::kSolid : scene::LineStyle::kDashed});
        const float name_x = roomy ? rect.x + 1.5F * u : rect.center().x;
        draw_name(sheet, canvas, {name_x, rect.y + 1.4F * u}, client);
        const scene::Rect line = {rect.x + 0.1F * u, rect.y + 2.6F * u, rect.w - 0.2F * u, 1.5F * u};
        const scene::Point lock = roomy ? scene::Point{rect.right() - 1.2F * u, rect.y + 1.4F * u} : line.center();
        if (roomy && !words.full.empty()) {
          const bool fits = sheet.width(sheet.say(words.full, needed), sheet.bold) <= line.w - 0.2F * u;
          canvas.text(line, sheet.say(fits || words.brief.empty() ? words.full : words.brief, needed),
                      centered(fits ? sheet.bold : sheet.small, ink_of(text)));
        }
        if (!stopped.empty()) {
          const scene::Rect beside = {rect.x + 2.8F * u, rect.y + 0.65F * u, rect.w - 4.6F * u, 1.5F * u};
          canvas.text(roomy ? beside : line, sheet.say(stopped),
                      {sheet.small, ink_of(Role::kWarn), roomy ? scene::Align::kLeft : scene::Align::kCenter});
        }
        if (believes && (roomy || runs)) draw_lock(canvas, lock, 1.3F * u, frame);
        // In a long queue, waiting is what nearly everyone does.
        const bool says_nothing = rect.w < 5 * u && words.full == "picture.client.waiting";
        if (!roomy && runs && !believes && !says_nothing && !words.brief.empty())
          canvas.text(line, sheet.say(words.brief, needed), centered(sheet.small, ink_of(text)));
      });
}

void add_chip(Sheet& sheet, const std::string& client, scene::Rect card) {
  const trace::ClientRow* row = trace::find(sheet.moment.snapshot.clients, client);
  if (row == nullptr) return;
  std::vector<std::string> pointers;
  std::string words;
  const auto append = [&](const char* field, const std::string& part) {
    const std::string pointer = "/clients/" + client + field;
    if (!sheet.shown.has(pointer) || part.empty()) return;
    pointers.push_back(pointer);
    words += (words.empty() ? "" : " · ") + part;
  };
  append("/works", job_words(sheet, client, *row));
  append("/token", row->token < 0 ? "" : sheet.say("picture.token", row->token));
  if (words.empty()) return;
  const scene::Rect rect = {card.x, card.bottom() + 0.5F * sheet.u, card.w, 1.6F * sheet.u};
  sheet.add("chip/client/" + client, rect, std::move(pointers), [&](scene::Canvas& canvas) {
    draw_pill(sheet, canvas, rect.center(), words, {Role::kIdentity, sheet.identity(client)});
  });
}

void add_node(Sheet& sheet, const QueueNode& node, scene::Rect rect) {
  const float u = sheet.u;
  const int32_t identity = sheet.identity(node.client);
  const std::string pointer = "/clients/" + node.client;
  std::vector<std::string> pointers = {pointer + "/node", pointer + "/place"};
  sheet.add("znode/" + node.path, rect, std::move(pointers), [&](scene::Canvas& canvas) {
    const scene::Ink frame = {Role::kIdentity, identity};
    canvas.box(
        rect, 0.45F * u, node.holds ? scene::Ink{Role::kIdentityWash, identity} : ink_of(Role::kCard),
        {frame, (node.holds ? 0.14F : 0.07F) * u, node.deleted ? scene::LineStyle::kDashed : scene::LineStyle::kSolid});
    const std::string name = trace::short_name(node.path);
    const std::string number = "#" + node_number(node.path);
    const std::string abridged = "lock-…" + node_number(node.path);
    const std::string_view fitting = canvas.first_fitting({name, abridged, number}, sheet.mono, rect.w - 0.45F * u);
    const bool has_owner_line = rect.h >= 3 * u && fitting != number;
    scene::TextStyle style = centered(sheet.mono, ink_of(node.deleted ? Role::kTextDim : Role::kText));
    style.struck = node.deleted;
    canvas.text(has_owner_line ? scene::Rect{rect.x, rect.y + 0.25F * u, rect.w, 1.4F * u} : rect, fitting, style);
    if (!has_owner_line) return;
    const i18n::Key role = node.deleted                  ? "picture.node.deleted"
                           : node.holds && node.is_first ? "picture.node.first"
                                                         : "picture.node.of";
    canvas.text({rect.x, rect.y + 1.65F * u, rect.w, 1.4F * u}, sheet.say(role, node.client),
                centered(sheet.small, node.holds ? ink_of(Role::kText) : frame));
  });
}

void add_zookeeper(Sheet& sheet, scene::Rect rect, std::vector<std::string> pointers) {
  const float u = sheet.u;
  sheet.add(kZooKeeperSprite, rect, std::move(pointers), [&](scene::Canvas& canvas) {
    canvas.box(rect, 0.6F * u, ink_of(Role::kPanel), {ink_of(Role::kLine), 0.06F * u});
    canvas.text({rect.x + 0.7F * u, rect.y + 0.3F * u, 6 * u, 1.6F * u}, "ZooKeeper",
                {sheet.bold, ink_of(Role::kTextDim)});
  });
}

void add_result(Sheet& sheet, const char* id, const std::string& text, Role role) {
  if (text.empty()) return;
  const Sprite* database = sheet.picture.find("resource/" + sheet.scenario().resource.id);
  const float room = sheet.look.size.w - 2 * sheet.u;
  const float wide = std::min(room, sheet.width(text, sheet.bold));
  const float middle = database != nullptr ? database->rect.center().x : sheet.look.size.w / 2;
  const float x = std::max(sheet.u, std::min(middle - wide / 2, sheet.u + room - wide));
  sheet.label(id, sheet.row(x, wide, 19.7F, 1.6F), text, {sheet.bold, ink_of(role)});
}

void add_controls(Sheet& sheet) {
  const float u = sheet.u;
  std::map<std::string, float> placed;  // by pointer: how many controls it has so far
  for (size_t index = 0; index < sheet.shown.controls.size(); ++index) {
    const Control& control = sheet.shown.controls[index];
    const auto owner = std::find_if(sheet.picture.sprites.begin(), sheet.picture.sprites.end(), [&](const Sprite& one) {
      return std::count(one.pointers.begin(), one.pointers.end(), control.on) > 0;
    });
    if (owner == sheet.picture.sprites.end()) continue;
    const float wide = sheet.width(control.label, sheet.bold) + 1.4F * u;
    const float x =
        std::max(0.2F * u, std::min(owner->rect.center().x - wide / 2, sheet.look.size.w - wide - 0.2F * u));
    // Below a client and its chip, below a node, and in the free corner above the database.
    const bool is_chip_row_used = sheet.picture.find("chip/" + owner->id) != nullptr;
    float top = owner->rect.bottom() + (is_chip_row_used ? 2.6F : 0.5F) * u;
    if (owner->id.starts_with("resource/")) top = sheet.y(sheet.shown.database_is_alone ? 5.2F : 0);
    const scene::Rect rect = {x, top + 2.5F * u * placed[control.on]++, wide, 2.1F * u};
    sheet.add("turn/" + std::to_string(index + 1), rect, {}, [&](scene::Canvas& canvas) {
      canvas.box(rect, 0.45F * u, ink_of(control.emphasized ? Role::kWarn : Role::kCard),
                 {ink_of(Role::kWarn), 0.08F * u});
      canvas.text(rect, control.label, centered(sheet.bold, ink_of(control.emphasized ? Role::kCard : Role::kWarn)));
    });
  }
}

}  // namespace lockstep::views
