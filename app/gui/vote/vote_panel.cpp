// Beside a presented stage: the QR code, the number of votes, the result, and the teacher's buttons.
#if LOCKSTEP_WITH_CLASSROOM
#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>

#include "gui/panels/panel.h"
#include "gui/vote/qr_view.h"
#include "gui/vote/vote_commands.h"
#include "gui/vote/vote_status.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"

namespace lockstep::gui {
namespace {

size_t vote_total(const std::vector<size_t>& counts) {
  return std::accumulate(counts.begin(), counts.end(), size_t{0});
}

void draw_share(const Ui& ui, const scene::Rect& rect, size_t part, size_t whole, scene::Role role) {
  const float share = whole == 0 ? 0 : static_cast<float>(part) / static_cast<float>(whole);
  ImDrawList& list = *ImGui::GetWindowDrawList();
  list.AddRectFilled(top_left(rect), bottom_right(rect), ui.color(scene::Role::kLine));
  list.AddRectFilled(top_left(rect), {rect.x + std::round(share * rect.w), rect.bottom()}, ui.color(role));
}

/// Draws one frame of the panel. Its cursor starts at the top of `room`.
class VoteView {
 public:
  VoteView(const Frame& frame, scene::Rect room)
      : frame_(frame), status_(frame.model<VoteStatus>()), ui_(frame.ui), room_(room) {
    ui_.px = presenter_small_px(ui_.px);
  }

  void draw(const live::QrCode& code) {
    switch (status_.phase) {
      case VotePhase::kNotStarted: return draw_start();
      case VotePhase::kConfirmingEnd: return draw_confirmation();
      case VotePhase::kEnded: return draw_ended();
      case VotePhase::kRunning: break;
    }
    const voting::Tally& tally = status_.tally;
    const bool has_round = status_.on_question && !tally.rounds.empty();
    const float note = status_.unsaved || status_.is_private ? ui_.line_height() : 0;
    const float footer = frame_.ui.line_height() + note + ui_.em(status_.can_vote ? 3.4f : 5.6f);
    // In a wide panel, the count and the buttons are at the right.
    const bool is_wide = frame_.view.presents_picture();
    const float height = is_wide ? room_.h : std::max(ui_.em(4), room_.h - footer);
    const float column = std::round(0.43f * room_.w);
    const scene::Rect beside = {room_.right() - column, room_.y, column, room_.h};
    if (is_wide) room_.w -= column + ui_.em(0.8f);
    if (has_round && !tally.open) {
      draw_result(height);
    } else {
      draw_invitation(code, height);
    }
    std::optional<Scroll> scroll;
    if (is_wide) {
      scroll.emplace("vote controls", room_ = beside, 0.0f);
    } else {
      ImGui::SetCursorScreenPos({room_.x, room_.y + height});
    }
    draw_count(has_round);
    if (status_.unsaved) {
      paragraph(ui_, frame_.word("vote.unsaved"), {.level = Level::kSmall, .ink = {.role = scene::Role::kDanger}});
    } else if (status_.is_private) {
      paragraph(ui_, frame_.word("vote.private"), kSmallDim);
    }
    draw_buttons(has_round);
  }

 private:
  void add(ButtonRow& row, ButtonSpec spec, const AnyCommand& command) const {
    spec.key = frame_.key_of(command);
    if (row.add(spec)) frame_.ask(command);
  }

  void add_exports(ButtonRow& row) const {
    add(row, {.id = "vote/export", .text = frame_.words("vote.export"), .tight = true}, cmd::ExportVotes{});
    add(row, {.id = "vote/export-anonymous", .text = frame_.words("vote.export_anonymous"), .tight = true},
        cmd::ExportVotes{.anonymous = true});
  }

  void draw_start() const {
    paragraph(ui_, frame_.word("vote.title"), kTitleText);
    paragraph(ui_, frame_.word("vote.choose_address"), kDimText);
    for (size_t i = 0; i < status_.addresses.size(); ++i) {
      const std::string& address = status_.addresses[i];
      const bool is_next = i != status_.address && i == (status_.address + 1) % status_.addresses.size();
      if (row(ui_, {.id = "vote/address/" + address,
                    .text = address.starts_with("127.") ? frame_.words("vote.this_computer") : address,
                    .on = i == status_.address,
                    .key = is_next ? frame_.key_of(cmd::NextVoteAddress{}) : ""}))
        frame_.ask(cmd::SelectVoteAddress{i});
    }
    gap(ui_, 0.5f);
    ButtonRow buttons(ui_, {});
    add(buttons, {.id = "vote/start", .text = frame_.words("vote.start"), .primary = true}, cmd::Vote{});
    add(buttons, {.id = "vote/cancel", .text = frame_.words("vote.cancel")}, cmd::ToggleVotePanel{});
  }

  void draw_confirmation() const {
    paragraph(ui_, frame_.word("vote.confirm_end"));
    gap(ui_, 0.5f);
    ButtonRow buttons(ui_, {});
    add(buttons, {.id = "vote/end-sure", .text = frame_.words("gui.class_end_sure"), .primary = true},
        cmd::EndVoting{});
    add(buttons, {.id = "vote/cancel", .text = frame_.words("vote.cancel")}, cmd::ToggleVotePanel{});
  }

  void draw_ended() const {
    paragraph(ui_, frame_.word("vote.ended"), kTitleText);
    gap(ui_, 0.5f);
    ButtonRow buttons(ui_, {});
    add_exports(buttons);
  }

  void draw_invitation(const live::QrCode& code, float height) const {
    const bool link_is_beside = frame_.view.votes_below_picture();
    const float indent = link_is_beside ? qr_side(code, height) : 0;
    std::vector<std::string> lines = {status_.link};
    const size_t slash = status_.link.rfind('/');
    if (ui_.width(status_.link, kStrongText) > room_.w - indent)
      lines = {status_.link.substr(0, slash), status_.link.substr(slash)};
    const float line_height = ui_.line_height();
    const float link_height = line_height * static_cast<float>(lines.size());
    const float side = link_is_beside ? indent : qr_side(code, std::min(room_.w, height - link_height));
    draw_qr_code(ui_, code, {link_is_beside ? room_.x : std::round(room_.center().x - side / 2), room_.y}, side);
    touch(ui_, {.id = "vote/code", .rect = {room_.x, room_.y, room_.w, side}, .text = status_.link});
    float y = room_.y + (link_is_beside ? std::round((side - link_height) / 2) : side);
    for (const std::string& line : lines) {
      ui_.text(line, {room_.x + indent, y, room_.w - indent, line_height}, kStrongText, scene::Align::kCenter);
      y += line_height;
    }
  }

  /// One bar for each option, numbered as on the slide. A thin bar below it shows the previous round.
  void draw_result(float height) const {
    const std::vector<std::vector<size_t>>& rounds = status_.tally.rounds;
    const std::vector<size_t>& counts = rounds.back();
    const std::vector<size_t>* before = rounds.size() > 1 ? &rounds[rounds.size() - 2] : nullptr;
    ui_.text(frame_.word(before != nullptr ? "vote.result_compared" : "vote.result"),
             {room_.x, room_.y, room_.w, ui_.line_height()}, kHeadingText);
    const float pitch =
        std::floor(std::min(ui_.em(3.4f), (height - ui_.line_height()) / static_cast<float>(counts.size())));
    const Ui& ui = pitch >= frame_.ui.line_height() ? frame_.ui : ui_;
    const float label = ui.em(2);
    const std::string widest = std::to_string(status_.tally.participants);
    const float figure = ui.width(before != nullptr ? widest + " → " + widest : widest, kStrongText) + ui.em(0.6f);
    for (size_t i = 0; i < counts.size(); ++i) {
      const scene::Rect line = {room_.x, room_.y + ui_.line_height() + static_cast<float>(i) * pitch, room_.w, pitch};
      const bool right = status_.tally.answer == i && frame_.view.presenter.slide() == Slide::kAnswer;
      const Style style = {.font = scene::Font::kBold, .ink = {.role = right ? scene::Role::kOk : scene::Role::kText}};
      const std::string number = std::to_string(i + 1);
      const std::string count =
          (before != nullptr ? std::to_string((*before)[i]) + " → " : "") + std::to_string(counts[i]);
      ui.text(number + (right ? " ✓" : ""), {line.x, line.y, label, pitch}, style);
      ui.text(count, {line.right() - figure, line.y, figure, pitch}, style, scene::Align::kRight);
      const scene::Rect bar = {line.x + label, line.y + std::round(0.22f * pitch), line.w - label - figure,
                               std::round(0.5f * pitch)};
      draw_share(ui, bar, counts[i], vote_total(counts), right ? scene::Role::kOk : scene::Role::kAccent);
      if (before != nullptr) {
        draw_share(ui, {bar.x, bar.bottom() + 2, bar.w, std::round(0.12f * pitch)}, (*before)[i], vote_total(*before),
                   scene::Role::kTextDim);
      }
      touch(ui, {.id = "vote/bar/" + number, .rect = line, .text = count});
    }
  }

  void draw_count(bool has_round) const {
    const voting::Tally& tally = status_.tally;
    const size_t votes = has_round ? vote_total(tally.rounds.back()) : 0;
    paragraph(frame_.ui,
              has_round ? i18n::tr(ui_.language, "gui.class_voted", votes, tally.participants)
                        : i18n::tr(ui_.language, "vote.joined", tally.participants),
              kStrongText);
    const scene::Rect progress = {room_.x, ImGui::GetCursorScreenPos().y, room_.w, ui_.em(0.4f)};
    if (tally.open) draw_share(ui_, progress, votes, tally.participants, scene::Role::kAccent);
    gap(ui_, 0.8f);
  }

  void draw_buttons(bool has_round) const {
    ButtonRow buttons(ui_, {});
    if (!status_.can_vote) {
      add_exports(buttons);
      add(buttons, {.id = "vote/end", .text = frame_.words("vote.end"), .tight = true}, cmd::EndVoting{});
    } else if (status_.tally.open) {
      add(buttons, {.id = "vote/close", .text = frame_.words("vote.close"), .primary = true}, cmd::Vote{});
    } else if (has_round) {
      add(buttons, {.id = "vote/again", .text = frame_.words("vote.again")}, cmd::Vote{});
    } else {
      add(buttons, {.id = "vote/open", .text = frame_.words("vote.open"), .primary = true}, cmd::Vote{});
    }
  }

  const Frame& frame_;
  const VoteStatus& status_;
  Ui ui_;  ///< with the smaller text
  scene::Rect room_;
};

class VotePanel final : public Panel {
 public:
  const char* id() const override { return "vote"; }
  Place place() const override { return Place::kVote; }

  void draw(const Frame& frame, scene::Rect rect) override {
    const std::string& link = frame.model<VoteStatus>().link;
    if (link != link_) code_ = live::qr_code(link_ = link);
    const Pane pane(frame.ui, {.id = "vote", .rect = rect});
    draw_edge(frame.ui, rect, Edge::kLeft);
    if (frame.view.presents_picture()) draw_edge(frame.ui, rect, Edge::kTop);
    const scene::Rect room = rect.inset(frame.ui.em(frame.view.votes_below_picture() ? 0.3f : 0.5f));
    const Scroll scroll("vote content", room, 0);
    VoteView(frame, room).draw(code_);
  }

 private:
  std::string link_;
  live::QrCode code_;
};

}  // namespace

std::unique_ptr<Panel> vote_panel() { return std::make_unique<VotePanel>(); }

}  // namespace lockstep::gui
#endif
