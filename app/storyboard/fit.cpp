#include "storyboard/fit.h"

#include "storyboard/labels.h"

namespace lockstep::storyboard {

float usual_px(const views::Shown& shown, const Room& room) {
  return views::fitting_px(shown, {room.measure, room.size, room.px, room.language, room.captioned});
}

Fitted fit_picture(const Still& still, const Room& room) {
  views::Look look = {room.measure, room.size, usual_px(still.shown, room), room.language, room.captioned};
  if (0.86F * look.px < room.least_px) look.least_px = room.least_px;
  return {legible_picture(still.draw, look), look};
}

}  // namespace lockstep::storyboard
