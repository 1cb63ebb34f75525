// Starts the application and draws a frame whenever one is due.

const canvas = document.getElementById("canvas");
let app = null; // browser_app.cpp
let input = null; // browser_input.h
const loop = { requested: false, timer: null, stopped: false, lastTime: null, frames: 0, link: null };

/** Canvas pixels per CSS pixel. Beyond 2, text would exceed the largest font size. */
function pixelRatio() {
  return Math.min(devicePixelRatio, 2);
}

function pixelSize({ innerWidth, innerHeight }) {
  return [innerWidth, innerHeight].map((length) => Math.max(1, Math.round(length * pixelRatio())));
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
    try {
      drawFrame();
    } catch (error) {
      stopWithError(error);
    }
  });
}

function drawFrame() {
  const [width, height] = pixelSize(window);
  if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
  app.resize(width, height, pixelRatio());
  const now = performance.now();
  const wait = app.frame(input, (now - (loop.lastTime ?? now)) / 1000);
  loop.lastTime = now;
  if (++loop.frames === 1) performance.mark("first frame");
  mirrorStatus(app.status());
  if (wait === 0) requestFrame();
  if (wait > 0) loop.timer = setTimeout(requestFrame, wait * 1000);
}

function mirrorStatus(status) {
  if (document.title !== status.title) document.title = status.title;
  if (chinese !== status.chinese) {
    chinese = status.chinese;
    updateTexts();
  }
  if (loop.link !== status.link) {
    loop.link = status.link;
    try {
      history.replaceState(null, "", location.href.split("#")[0] + (status.link && `#${status.link}`));
    } catch {
      // Sandboxed frames may not change their address, and browsers limit how often a page may.
    }
  }
  placeInputMethod(status);
  updatePresenter(status);
}

function followLink(url) {
  const invalid = MESSAGE("web.link.invalid");
  const problem = app.follow(new URL(url).hash.slice(1));
  if (problem) showMessage(invalid, problem);
  else if (shownMessage?.[0].en === invalid.en) hideMessage();
  loop.link = null;
}

/** Moving to another monitor changes the ratio without a resize event. */
function watchPixelRatio() {
  matchMedia(`(resolution: ${devicePixelRatio}dppx)`).addEventListener("change", watchPixelRatio, { once: true });
  requestFrame();
}

async function start() {
  updateTexts();
  if (!globalThis.WebAssembly?.Tag || !globalThis.DecompressionStream) return showMessage(MESSAGE("web.unsupported"));
  await loadProgram({ preRun: [({ ENV }) => Object.assign(ENV, { HOME, LANG: navigator.language })] });
  if (!program.openCanvas()) return showMessage(MESSAGE("web.unsupported"));
  mountFiles();
  input = new program.Input();
  app = new program.App(innerWidth, innerHeight);
  followLink(location.href);
  listenToPointer();
  listenToKeyboard();
  listenToFiles();
  listenToPresenter();
  listen(window, "hashchange", (event) => followLink(event.newURL));
  addEventListener("resize", requestFrame);
  addEventListener("pagehide", () => app.saveSettings());
  addEventListener("beforeunload", (event) => app.status().unsaved && event.preventDefault());
  canvas.addEventListener("webglcontextlost", (event) => stopWithError(event.type));
  watchPixelRatio();
}

start().catch(stopWithError);
