// Starts the application and draws a frame whenever one is due.

let canvas = document.getElementById("canvas");
let app = null; // browser_app.cpp
let input = null; // browser_input.h
const loop = { requested: false, timer: null, stopped: false, lastTime: null, frames: 0 };

/** Canvas pixels per CSS pixel. More than 2 would cost much memory and drawing time for little gain. */
function pixelRatio() {
  return Math.min(devicePixelRatio, 2);
}

function pixelSize({ clientWidth, clientHeight }) {
  return [clientWidth, clientHeight].map((length) => Math.max(1, Math.round(length * pixelRatio())));
}

function encodePng(image) {
  const sheet = document.createElement("canvas");
  drawImage(sheet, image);
  return decodeBase64(sheet.toDataURL("image/png").split(",")[1]);
}

function stopWithError(error) {
  loop.stopped = true;
  console.error(error);
  showMessage(MESSAGE("web.stopped"), error);
}

function requestFrame() {
  if (loop.requested || loop.stopped) return;
  clearTimeout(loop.timer);
  loop.timer = null;
  loop.requested = true;
  requestAnimationFrame(() => {
    loop.requested = false;
    tryFrame();
  });
}

/** Returns whether it could draw. */
function tryFrame() {
  if (loop.stopped || contextLost) return false;
  try {
    drawFrame();
  } catch (error) {
    stopWithError(error);
  }
  return !loop.stopped;
}

/**
 * Handles the queued input at once, and draws its result. iOS opens the keyboard, the clipboard and the share sheet
 * only inside the handler of a tap.
 */
function handleInputNow() {
  while (input.pending() && tryFrame());
  tryFrame();
}

/** Returns what App.frame() does. */
function paint(source) {
  const [width, height] = pixelSize(canvas);
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  source.resize(width, height, pixelRatio());
  const now = performance.now();
  advanceFling(now);
  const wait = source.frame(input, (now - (loop.lastTime ?? now)) / 1000);
  if (loop.lastTime === null) performance.mark("first frame");
  loop.lastTime = now;
  return wait;
}

/** Resolves when the browser has shown the frame. */
async function previewHome(starting) {
  starting.previewHome();
  paint(starting);
  await new Promise((resume) => requestAnimationFrame(() => setTimeout(resume)));
}

function drawFrame() {
  const wait = paint(app);
  if (++loop.frames === 1) {
    performance.mark("ready");
    setTimeout(readAhead);
  }
  mirrorStatus(app.status());
  if (wait === 0) requestFrame();
  clearTimeout(loop.timer);
  if (wait > 0 && !loop.requested) loop.timer = setTimeout(requestFrame, wait * 1000);
}

/** Reads the rest of the course in slices, so that input is handled between them. */
function readAhead() {
  try {
    if (loop.stopped) return;
    if (app.readAhead()) setTimeout(readAhead);
    else if (app.hasNotice()) requestFrame();
  } catch (error) {
    stopWithError(error);
  }
}

function mirrorStatus(status) {
  if (document.title !== status.title) document.title = status.title;
  if (chinese !== status.chinese) {
    chinese = status.chinese;
    updateTexts();
    offerTextVersion(address.link ?? "");
  }
  mirrorAddress(status);
  placeField();
  placeInputMethod(status);
  updatePresenter(status);
}

/** Moving to another monitor changes the ratio without a resize event. */
function watchPixelRatio() {
  matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener("change", watchPixelRatio, { once: true });
  requestFrame();
}

function listenToCanvas() {
  listenToPointer();
  listenToFingers();
  listen(canvas, "click", () => wasPresenting && enterFullScreen());
  new ResizeObserver(requestFrame).observe(canvas);
  requestFrame();
}

async function start() {
  updateTexts();
  listenToOffer();
  if (!globalThis.WebAssembly?.Tag || !globalThis.DecompressionStream) return reportUnsupported();
  await loadProgram({ preRun: [({ ENV }) => Object.assign(ENV, { HOME, LANG: navigator.language })] }, startInParallel);
  if (!program.openCanvas()) return reportUnsupported();
  watchContext();
  mountFiles();
  input = new program.Input();
  const starting = new program.App(innerWidth, innerHeight);
  if (!location.hash && !document.hidden) await previewHome(starting);
  starting.resume();
  app = starting;
  followLink(false);
  listenToCanvas();
  listenToTouch();
  listenToField();
  listenToKeyboard();
  listenToFiles();
  listenToPresenter();
  listenToHistory();
  addEventListener("pagehide", () => app.saveSettings());
  addEventListener("beforeunload", (event) => app.status().unsaved && event.preventDefault());
  watchPixelRatio();
}

start().catch(stopWithError);
