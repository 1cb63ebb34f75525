// The things that several views draw. They have the same sprite in each, so they move when the view changes.
#pragma once

#include <string>
#include <vector>

#include "scene/views/sheet.h"

namespace lockstep::views {

/// The width of the database's column on the stage, in multiples of the text size.
constexpr float kDatabaseEm = 10.5F;
constexpr float kCardEm = 4.4F;
constexpr const char* kZooKeeperSprite = "band/zookeeper";

struct QueueNode {
  std::string path;
  std::string client;
  bool holds = false;
  bool deleted = false;  ///< but a watch on it has not fired yet
  bool is_first = false;
};

/// The nodes of the lock's queue that are shown, in its order.
std::vector<QueueNode> shown_queue(const Sheet& sheet);
/// The shown clients, in the scenario's order.
std::vector<std::string> shown_clients(const Sheet& sheet);
/// The client that a session's id belongs to.
inline std::string client_of(const std::string& session) { return session.substr(0, session.rfind('#')); }
/// True from a notification until the client sets another watch or releases the lock.
bool was_woken(const Sheet& sheet, const std::string& client);

void draw_lock(scene::Canvas& canvas, scene::Point center, float size, scene::Ink ink);
/// A disc with the client's id.
void draw_name(const Sheet& sheet, scene::Canvas& canvas, scene::Point center, const std::string& client);
/// One line of text on a rounded plate; returns the plate.
scene::Rect draw_pill(const Sheet& sheet, scene::Canvas& canvas, scene::Point center, const std::string& text,
                      scene::Ink frame);

/// What a client thinks and what its process is doing.
void add_card(Sheet& sheet, const std::string& client, scene::Rect rect);
/// Below its card: what the step shows of the client's work and token.
void add_chip(Sheet& sheet, const std::string& client, scene::Rect card);
/// With a second line, for its owner, if `rect` is high enough.
void add_node(Sheet& sheet, const QueueNode& node, scene::Rect rect);
void add_zookeeper(Sheet& sheet, scene::Rect rect, std::vector<std::string> pointers);
/// The step's damage or benefit, below the database if there is one.
void add_result(Sheet& sheet, const char* id, const std::string& text, scene::Role role);
/// Each control goes next to the sprite that shows its pointer.
void add_controls(Sheet& sheet);

}  // namespace lockstep::views
