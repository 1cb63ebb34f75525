// Turns a finger into a tap, a swipe that scrolls (swipe.h), or a drag. The browser keeps pinch zoom.

const TAP_SLOP = 8; // CSS pixels that a finger may move in a tap
const FLING_WINDOW_MS = 100; // the last part of a swipe, which gives its speed
const FLING_DECAY_MS = 325;
const FLING_SPEED_MIN = 0.05; // canvas pixels per millisecond

const touchOnly = matchMedia("(hover: none) and (pointer: coarse)");
let touched = false; // A tablet with a trackpad is not touch-only, and still has an on-screen keyboard.
let swipe = null;
let finger = null; // the touch in progress
let fling = null; // the scrolling that goes on after a swipe

/** In whole canvas pixels, because scroll positions are. */
function touchPoint(event) {
  const [x, y] = canvasPoint(event).map(Math.round);
  return { x, y, time: event.timeStamp };
}

function beginTouch(event) {
  const point = touchPoint(event);
  // A touch that stops a fling is not a tap.
  finger = { start: point, recent: [point], gesture: null, mayTap: fling === null };
  fling = null;
  touched = true;
}

function moveTouch(event) {
  const point = touchPoint(event);
  const { start } = finger;
  if (finger.gesture === null) {
    const [dx, dy] = [point.x - start.x, point.y - start.y];
    if (Math.hypot(dx, dy) < TAP_SLOP * pixelRatio()) return;
    finger.gesture = swipe.begin(start.x, start.y, dx, dy) ? "scroll" : "drag";
    if (finger.gesture === "drag") {
      input.move(start.x, start.y);
      input.button(0, true);
    }
  }
  const last = finger.recent.at(-1);
  if (finger.gesture === "scroll") swipe.move(point.x - last.x, point.y - last.y);
  else input.move(point.x, point.y);
  finger.recent = [...finger.recent.filter(({ time }) => point.time - time < FLING_WINDOW_MS), point];
}

function startFling(recent, releaseTime) {
  const [first, last] = [recent[0], recent.at(-1)];
  if (last.time <= first.time || releaseTime - last.time > FLING_WINDOW_MS) return;
  const speed = (axis) => (last[axis] - first[axis]) / (releaseTime - first.time);
  fling = { vx: speed("x"), vy: speed("y"), time: performance.now() };
}

function endTouch(event) {
  const { start, recent, gesture, mayTap } = finger;
  const lifted = event.type === "pointerup";
  finger = null;
  if (gesture === "scroll" && lifted) startFling(recent, event.timeStamp);
  const taps = gesture === null && lifted && mayTap;
  if (taps) {
    input.move(start.x, start.y);
    input.button(0, true);
    input.button(0, false);
  }
  // Nothing stays hovered, and a drag ends away from everything, so that it clicks nothing.
  input.leave();
  if (gesture === "drag") input.button(0, false);
  if (taps) handleInputNow();
}

/** Call before each frame. */
function advanceFling(now) {
  if (fling === null) return;
  const decay = Math.exp((fling.time - now) / FLING_DECAY_MS);
  const distance = (speed) => Math.round(speed * FLING_DECAY_MS * (1 - decay));
  const moves = swipe.move(distance(fling.vx), distance(fling.vy));
  fling = { vx: fling.vx * decay, vy: fling.vy * decay, time: now };
  if (!moves || Math.hypot(fling.vx, fling.vy) < FLING_SPEED_MIN) fling = null;
  requestFrame();
}

function listenToTouch() {
  swipe = new program.Swipe();
  input.touchOnly(touchOnly.matches);
  listen(touchOnly, "change", () => input.touchOnly(touchOnly.matches));
}

function listenToFingers() {
  // The click that follows a tap would land in a dialog that the tap has opened.
  listen(canvas, "touchend", (event) => document.querySelector("dialog[open]") && event.preventDefault());
  const handlers = { pointerdown: beginTouch, pointermove: moveTouch, pointerup: endTouch, pointercancel: endTouch };
  for (const [type, handler] of Object.entries(handlers)) {
    listen(canvas, type, (event) => {
      if (isFinger(event) && event.isPrimary && (finger !== null || type === "pointerdown")) handler(event);
    });
  }
}
