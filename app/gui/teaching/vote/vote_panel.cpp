// Beside a slide: the QR code and the number of votes, and the teacher's buttons if they were asked for.
#if LOCKSTEP_WITH_CLASSROOM
#include <algorithm>
#include <cmath>
#include <numeric>
#include <optional>

#include "gui/model/commands/vote_commands.h"
#include "gui/model/panel.h"
#include "gui/teaching/vote/qr_view.h"
#include "gui/teaching/vote/vote_status.h"
#include "gui/widgets/button_row.h"
#include "gui/widgets/flow.h"
#include "gui/widgets/pane.h"
#include "platform/system.h"

namespace lockstep::gui {
namespace {

size_t vote_total(const std::vector<size_t>& counts) {
  return std::accumulate(counts.begin(), counts.end(), size_t{0});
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
    const float note = ui_.line_height() * (status_.unsaved || status_.is_private ? 1.0f
                                            : status_.is_silent                   ? 4.0f
                                                                                  : 0.0f);
    const float buttons = status_.has_buttons ? ui_.em(status_.can_vote ? 2.6f : 4.8f) : 0;
    const float footer = frame_.ui.line_height() + note + ui_.em(0.8f) + buttons;
    // In a wide panel, the count and the buttons are at the right.
    const bool is_wide = room_.w > 1.2f * room_.h;
    const float height =
        is_wide ? room_.h
                : std::clamp(room_.h - footer, ui_.em(4), std::max(ui_.em(4), room_.w + 2 * frame_.ui.line_height()));
    constexpr float kColumnShare = 0.36F;
    constexpr float kColumnShareWithButtons = 0.43F;
    const float column = std::round((status_.has_buttons ? kColumnShareWithButtons : kColumnShare) * room_.w);
    const scene::Rect beside = {room_.right() - column, room_.y, column, room_.h};
    if (is_wide) room_.w -= column + ui_.em(0.8f);
    if (frame_.view.presents_text_slide()) room_.y += std::round(std::max(0.0f, room_.h - height - footer) / 2);
    draw_invitation(code, height);
    std::optional<Scroll> scroll;
    if (is_wide) {
      scroll.emplace("vote controls", room_ = beside, 0.0f);
    } else {
      ImGui::SetCursorScreenPos({room_.x, room_.y + height});
    }
    draw_count();
    if (status_.unsaved) {
      paragraph(ui_, frame_.word("vote.unsaved"), small_text(scene::Role::kDanger));
    } else if (status_.is_private) {
      paragraph(ui_, frame_.word("vote.private"), kSmallDim);
    } else if (status_.is_silent) {
      paragraph(ui_, platform::kIsWindows ? frame_.word("vote.silent_windows") : frame_.word("vote.silent"),
                small_text(scene::Role::kWarn));
    }
    if (status_.has_buttons) draw_buttons();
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
                    .note = status_.adapters[i],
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
    const Ui& ui = frame_.view.screen.kind == screen::Kind::kDetailsSlide ? ui_ : frame_.ui;
    const float indent = link_is_beside ? qr_side(code, height) : 0;
    std::vector<std::string> lines = {status_.link};
    const size_t slash = status_.link.rfind('/');
    if (ui.width(status_.link, kStrongText) > room_.w - indent)
      lines = {status_.link.substr(0, slash), status_.link.substr(slash)};
    const float line_height = ui.line_height();
    const float link_height = line_height * static_cast<float>(lines.size());
    const float side = link_is_beside ? indent : qr_side(code, std::min(room_.w, height - link_height));
    draw_qr_code(ui_, code, {link_is_beside ? room_.x : std::round(room_.center().x - side / 2), room_.y}, side);
    touch(ui_, {.id = "vote/code", .rect = {room_.x, room_.y, room_.w, side}, .text = status_.link});
    const float y = room_.y + (link_is_beside ? std::round((side - link_height) / 2) : side);
    draw_text_lines(ui, lines, {room_.x + indent, y, room_.w - indent, line_height}, kStrongText,
                    scene::Align::kCenter);
  }

  void draw_count() const {
    const voting::Tally& tally = status_.tally;
    if (tally.open) {  // The bar comes first, because a large class's count wraps as it grows.
      const auto votes = static_cast<float>(vote_total(tally.rounds.back()));
      progress_bar(ui_, votes / std::max(1.0f, static_cast<float>(tally.participants)));
    }
    paragraph(frame_.ui, vote_summary(frame_), kStrongText);
    gap(ui_, tally.open ? 0.4f : 0.8f);
  }

  void draw_buttons() const {
    ButtonRow buttons(ui_, {});
    add_exports(buttons);
    add(buttons, {.id = "vote/end", .text = frame_.words("vote.end"), .tight = true}, cmd::EndVoting{});
  }

  const Frame& frame_;
  const VoteStatus& status_;
  Ui ui_;  ///< with the smaller text
  scene::Rect room_;
};

void draw_vote_panel(const Frame& frame, scene::Rect rect) {
  const Pane pane(frame.ui, {.id = "vote", .rect = rect});
  draw_edge(frame.ui, rect, Edge::kLeft);
  if (rect.y > 0) draw_edge(frame.ui, rect, Edge::kTop);
  const scene::Rect room = rect.inset(frame.ui.em(frame.view.votes_below_picture() ? 0.3f : 0.5f));
  const Scroll scroll("vote content", room, 0);
  VoteView(frame, room).draw(qr_code_of(frame.model<VoteStatus>().link));
}

}  // namespace

std::string vote_summary(const Frame& frame) {
  if (!frame.view.presenter.has_voters) return {};
  const auto& status = frame.model<VoteStatus>();
  const voting::Tally& tally = status.tally;
  if (!status.on_question || tally.rounds.empty())
    return i18n::tr(frame.ui.language, "vote.joined", tally.participants);
  const std::string count =
      i18n::tr(frame.ui.language, "gui.class_voted", vote_total(tally.rounds.back()), tally.participants);
  const bool repeats = tally.rounds.size() > 1;
  return repeats ? i18n::tr(frame.ui.language, "vote.round", tally.rounds.size(), count) : count;
}

std::optional<ButtonSpec> vote_button(const Frame& frame) {
  const auto& status = frame.model<VoteStatus>();
  if (!status.can_vote) return std::nullopt;
  if (status.tally.open) return ButtonSpec{.id = "vote/close", .text = frame.words("vote.close"), .primary = true};
  if (!status.tally.rounds.empty()) return ButtonSpec{.id = "vote/again", .text = frame.words("vote.again")};
  return ButtonSpec{.id = "vote/open", .text = frame.words("vote.open"), .primary = true};
}

std::unique_ptr<Panel> vote_panel() { return make_panel("vote", Place::kVote, draw_vote_panel); }

}  // namespace lockstep::gui
#endif
