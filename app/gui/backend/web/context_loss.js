// Recovers from the loss of the WebGL context, which a phone takes from a page in the background. A browser need not
// restore a context, so a new canvas replaces the old one. The application's state stays in memory throughout.

const REOPEN_ATTEMPTS_MAX = 10;
const REOPEN_INTERVAL_MS = 1000;
let contextLost = false;

function replaceCanvas(attempt) {
  if (document.hidden) return document.addEventListener("visibilitychange", () => replaceCanvas(1), { once: true });
  const lost = canvas;
  canvas = lost.cloneNode();
  lost.replaceWith(canvas);
  if (program.reopenCanvas()) {
    contextLost = false;
    watchContext();
    if (app !== null) listenToCanvas();
  } else if (attempt < REOPEN_ATTEMPTS_MAX) {
    setTimeout(replaceCanvas, REOPEN_INTERVAL_MS, attempt + 1);
  } else {
    stopWithError("webglcontextlost");
  }
}

function watchContext() {
  const recover = () => {
    contextLost = true;
    app?.saveSettings();
    replaceCanvas(1);
  };
  canvas.addEventListener("webglcontextlost", recover, { once: true });
}
