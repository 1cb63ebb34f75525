// Presenter mode: full screen, and a pop-up window for the speaker notes.

let wasPresenting = false;
let notesWindow = null;

function enterFullScreen() {
  // If the browser refuses, the presentation fills the tab.
  if (!document.fullscreenElement) document.documentElement.requestFullscreen?.().catch(() => {});
}

function openNotes() {
  const popup = open("", "", "popup,width=720,height=820");
  if (!popup) {
    showMessage(MESSAGE("web.popup_blocked"));
    return null;
  }
  popup.document.title = translate(MESSAGE("gui.speaker_notes"));
  const sheet = popup.document.body.appendChild(popup.document.createElement("canvas"));
  sheet.style.cssText = "position: fixed; inset: 0; width: 100%; height: 100%";
  listen(popup, "keydown", sendKey);
  popup.addEventListener("resize", requestFrame);
  return popup;
}

function drawImage(target, image) {
  if (target.width !== image.width) target.width = image.width;
  if (target.height !== image.height) target.height = image.height;
  target.getContext("2d").putImageData(image, 0, 0);
}

function updatePresenter({ presenting, notes }) {
  if (presenting && !wasPresenting) enterFullScreen();
  if (!presenting && wasPresenting && document.fullscreenElement) document.exitFullscreen();
  wasPresenting = presenting;

  if (notes) notesWindow ??= openNotes();
  if (notes && notesWindow && !notesWindow.closed) {
    const sheet = notesWindow.document.querySelector("canvas");
    drawImage(sheet, app.drawNotes(...pixelSize(sheet)));
  } else {
    app.closeNotes();
    notesWindow?.close();
    notesWindow = null;
  }
}

function listenToPresenter() {
  // The browser keeps the Esc that ends full screen to itself. Opening a pop-up ends full screen too.
  listen(document, "fullscreenchange", () => document.fullscreenElement || notesWindow || app.stopPresenting());
  addEventListener("pagehide", () => notesWindow?.close());
}
