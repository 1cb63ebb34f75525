#include "gui/model/interventions.h"

#include <algorithm>

#include "gui/model/tape.h"
#include "i18n/messages.h"
#include "scenario/actions.h"
#include "trace/faults.h"

namespace lockstep::gui {
namespace {

using scenario::ActionInfo;
using scene::ThingKind;
using trace::Snapshot;

Offer offer_of(const OfferInput& input, const scenario::Intervention& fault, i18n::Key what) {
  return {.name = scenario::name_of(fault),
          .id = std::string(scenario::info_of(fault.action).word),
          .what = what,
          .possible = is_listed(input.possible, fault),
          .fault = fault};
}

/// The action, or its reverse if only that is possible. `label` selects one of their labels.
Offer offer(const OfferInput& input, scenario::Action action, const std::string& target, i18n::Key ActionInfo::*label) {
  const ActionInfo& info = scenario::info_of(action);
  Offer forward = offer_of(input, {action, target, {}}, info.*label);
  if (forward.possible || !info.reverse) return forward;
  Offer back = offer_of(input, {*info.reverse, target, {}}, scenario::info_of(*info.reverse).*label);
  return back.possible ? back : forward;
}

std::string server_of(const OfferInput& input, const std::string& client) {
  const trace::ClientRow* row = trace::find(input.snapshot.clients, client);
  if (row != nullptr && !row->server.empty()) return row->server;
  const trace::SessionRow* session = row == nullptr ? nullptr : trace::find(input.snapshot.sessions, row->session);
  if (session != nullptr && !session->server.empty()) return session->server;
  return input.scenario.servers.empty() ? std::string() : input.scenario.servers.front().id;
}

/// A button cuts the client off from its server. The other actions on links apply to its writes.
Offer for_button(const OfferInput& input, scenario::Action action, const std::string& client) {
  const ActionInfo& info = scenario::info_of(action);
  std::string target = client;
  if (action == scenario::Action::kCut) {
    target = scenario::two_way_link(client, server_of(input, client));
  } else if (info.target == scenario::TargetKind::kLink) {
    target = scenario::one_way_link(client, input.scenario.resource.id);
  }
  Offer one = offer(input, action, target, &ActionInfo::label);
  one.key = info.button.key;
  one.tip = info.button.tip;
  return one;
}

/// Those of the table's actions that have this label.
std::vector<Offer> offers_labelled(const OfferInput& input, const std::string& target, i18n::Key ActionInfo::*label) {
  std::vector<Offer> offers;
  for (const ActionInfo& info : scenario::action_table()) {
    if (!(info.*label).empty() && !scenario::is_reverse(info.action))
      offers.push_back(offer(input, info.action, target, label));
  }
  return offers;
}

std::vector<Offer> for_link(const OfferInput& input, const std::string& link) {
  std::vector<Offer> offers = offers_labelled(input, link, &ActionInfo::link_label);
  std::reverse(offers.begin(), offers.end());  // The mildest comes first.
  return offers;
}

/// Of a pair of servers, the link's name as interventions know it: in the scenario's order.
std::string between(const OfferInput& input, const std::string& a, const std::string& b) {
  for (const scenario::ServerSpec& server : input.scenario.servers) {
    if (server.id == a) return scenario::two_way_link(a, b);
    if (server.id == b) return scenario::two_way_link(b, a);
  }
  return scenario::two_way_link(a, b);
}

std::vector<Offer> for_server(const OfferInput& input, const std::string& server) {
  std::vector<Offer> offers = offers_labelled(input, server, &ActionInfo::server_label);
  if (input.scenario.servers.size() < 2) return offers;
  offers.push_back(offer(input, scenario::Action::kPartition, server, &ActionInfo::label));
  for (const scenario::ServerSpec& other : input.scenario.servers) {
    if (other.id == server) continue;
    Offer one = offer(input, scenario::Action::kCut, between(input, server, other.id), &ActionInfo::label);
    one.what = one.fault.action == scenario::Action::kCut ? i18n::Key("gui.cut_peer") : i18n::Key("gui.heal_peer");
    one.about = other.id;
    one.id += " " + other.id;
    offers.push_back(std::move(one));
  }
  offers.push_back(offer_of(input, scenario::heal_all(), "gui.heal_all"));
  offers.back().id = offers.back().name;
  return offers;
}

std::vector<Offer> for_session(const OfferInput& input, const std::string& client) {
  return {for_button(input, scenario::Action::kExpire, client), for_button(input, scenario::Action::kRelease, client)};
}

std::vector<Offer> for_resource(const OfferInput& input, const std::string& resource) {
  using trace::RegisterRule;
  const auto rule = [&](RegisterRule value, i18n::Key what) {
    Offer one = offer_of(input, trace::rule_change(resource, value), what);
    one.id += " " + one.fault.argument;
    return one;
  };
  return {rule(RegisterRule::kNone, "gui.rule_none"), rule(RegisterRule::kGreater, "gui.rule_greater"),
          rule(RegisterRule::kGreaterOrEqual, "gui.rule_greater_or_equal"),
          rule(RegisterRule::kClaimed, "gui.rule_claimed")};
}

}  // namespace

std::string text_of(const Offer& offer, trace::Language language) {
  return offer.about.empty() ? std::string(i18n::message(language, offer.what))
                             : i18n::tr(language, offer.what, offer.about);
}

std::vector<Offer> offers_for_client(const OfferInput& input, const std::string& client) {
  std::vector<Offer> offers;
  for (const scenario::Action action : scenario::button_actions()) offers.push_back(for_button(input, action, client));
  return offers;
}

std::vector<Offer> offers_for_region(const OfferInput& input, std::string_view region) {
  const scene::Thing thing = scene::thing_of(region);
  switch (thing.kind) {
    case ThingKind::kClient: return offers_for_client(input, thing.id);
    case ThingKind::kServer: return for_server(input, thing.id);
    case ThingKind::kLink: return for_link(input, thing.id);
    case ThingKind::kMessage: {
      const trace::MessageRow* message = trace::find(input.snapshot.messages, thing.id);
      return message == nullptr ? std::vector<Offer>() : for_link(input, message->link);
    }
    case ThingKind::kSession:
    case ThingKind::kZnode: {
      const std::string client = owner_of(input.snapshot, thing);
      return client.empty() ? std::vector<Offer>() : for_session(input, client);
    }
    case ThingKind::kResource: return for_resource(input, thing.id);
    default: return {};
  }
}

std::string client_of_region(const Snapshot& snapshot, std::string_view region) {
  return owner_of(snapshot, scene::thing_of(region));
}

std::string owner_of(const Snapshot& snapshot, const scene::Thing& thing) {
  if (thing.kind == ThingKind::kClient || thing.kind == ThingKind::kLane)
    return trace::find(snapshot.clients, thing.id) != nullptr ? thing.id : std::string();
  std::string session = thing.kind == ThingKind::kSession ? thing.id : std::string();
  if (thing.kind == ThingKind::kZnode) {
    const trace::ZnodeRow* node = trace::find(snapshot.znodes, thing.id);
    if (node != nullptr) session = node->owner;
  }
  const trace::SessionRow* row = trace::find(snapshot.sessions, session);
  return row == nullptr ? std::string() : row->client;
}

std::string other_rule(const OfferInput& input) { return fencing_switch(input).argument; }

bool has_fencing(const OfferInput& input) {
  const trace::ResourceRow* resource = trace::find(input.snapshot.resources, input.scenario.resource.id);
  return resource != nullptr && resource->rule != trace::RegisterRule::kNone;
}

scenario::Intervention fencing_switch(const OfferInput& input) {
  return trace::rule_change(input.scenario.resource.id,
                            has_fencing(input) ? trace::RegisterRule::kNone : trace::RegisterRule::kGreaterOrEqual);
}

}  // namespace lockstep::gui
