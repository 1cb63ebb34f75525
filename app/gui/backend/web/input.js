// Sends mouse, keyboard, input method, clipboard and file events to browser_input.h.

// An invisible text field has the focus, because a canvas receives neither composed text nor paste events.
const keyboard = document.getElementById("keyboard");

/** Listens for an event that needs a new frame. */
function listen(target, type, handler) {
  const listener = (event) => {
    handler(event);
    requestFrame();
  };
  target.addEventListener(type, listener, { passive: false });
}

function sendModifiers(event) {
  input.modifiers(event.ctrlKey || event.metaKey, event.shiftKey);
}

function canvasPoint({ clientX, clientY }) {
  return [clientX * pixelRatio(), (clientY - canvas.offsetTop) * pixelRatio()];
}

function sendPosition(event) {
  sendModifiers(event);
  input.move(...canvasPoint(event));
}

/** touch.js handles these. */
function isFinger({ pointerType }) {
  return pointerType === "touch";
}

function listenToPointer() {
  let held = 0;
  // A second button that is pressed during a drag arrives as a move.
  const sendPointer = (event) => {
    if (!event.isPrimary || isFinger(event)) return;
    sendPosition(event);
    for (const button of [0, 1, 2]) {
      if ((held ^ event.buttons) & (1 << button)) input.button(button, Boolean(event.buttons & (1 << button)));
    }
    held = event.buttons;
  };
  listen(canvas, "pointerdown", (event) => {
    canvas.setPointerCapture(event.pointerId);
    // Losing the focus commits the word that is being composed, which must arrive before the click.
    if (keyboard.value) keyboard.blur();
    if (field.hidden) keyboard.focus();
  });
  for (const type of ["pointerdown", "pointermove", "pointerup", "pointercancel"]) listen(canvas, type, sendPointer);
  listen(canvas, "pointerleave", (event) => isFinger(event) || input.leave());
  for (const type of ["mousedown", "contextmenu"]) listen(canvas, type, (event) => event.preventDefault());
  listen(canvas, "wheel", (event) => {
    event.preventDefault();
    sendPosition(event);
    const unitsPerNotch = [100, 3, 1][event.deltaMode]; // pixels, lines, pages
    input.wheel(-event.deltaX / unitsPerNotch, -event.deltaY / unitsPerNotch);
  });
}

/** Letters follow their labels, or their US positions in a non-Latin layout. */
function keyName({ key, code }) {
  if (key.length === 1 && key > "~") return code.startsWith("Key") ? code[3].toLowerCase() : "";
  return { " ": "space", "+": "equal" }[key] ?? key.replace("Arrow", "").toLowerCase();
}

/**
 * The page starts without the focus, so that a screen reader reads the offer of the text version and the first Tab
 * goes to it. Tab leads on to the application, and so does any key that the offer has no use for.
 */
function movesPageFocus(event) {
  if (event.view !== window || event.target === keyboard || event.target === field) return false;
  const onControl = event.target !== document.body;
  if (["Tab", "Shift"].includes(event.key) || (onControl && ["Enter", " "].includes(event.key))) return true;
  if (!["Control", "Alt", "Meta", "Insert", "CapsLock"].includes(event.key)) keyboard.focus();
  return false;
}

function sendKey(event) {
  const IME_KEY_CODE = 229;
  if (event.isComposing || event.keyCode === IME_KEY_CODE || document.querySelector("dialog[open]")) return;
  if (movesPageFocus(event) || editsField(event)) return;
  sendModifiers(event);
  if (event.key === "Escape" && shownMessage) return hideMessage();
  const printable = [...event.key].length === 1;
  // AltGr, and Option on a Mac, type characters.
  const alternate = event.getModifierState("AltGraph") || (event.altKey && navigator.platform.startsWith("Mac"));
  const ctrl = (event.ctrlKey || event.metaKey) && !alternate;
  const name = keyName(event);
  const belongsToBrowser = ctrl ? /^([ijklqrtvw1-9=-]|equal|tab|page.*|f\d+|insert)$/ : /^(f11|f12|insert|dead)$/;
  if (belongsToBrowser.test(name) || (event.altKey && !alternate)) return;
  if (!(ctrl && name === "0")) event.preventDefault(); // Ctrl+0 also resets the browser's zoom.
  const shift = event.shiftKey && (!printable || /^([a-z]|space)$/.test(name));
  input.press(`${ctrl ? "ctrl+" : ""}${shift ? "shift+" : ""}${name}`);
  if (printable && !ctrl) input.type(event.key);
}

function listenToKeyboard() {
  const commit = () => {
    input.type(keyboard.value);
    keyboard.value = "";
    keyboard.classList.remove("composing");
  };
  listen(window, "keydown", sendKey);
  listen(window, "keyup", sendModifiers);
  listen(window, "blur", () => input.modifiers(false, false));
  listen(keyboard, "compositionstart", () => keyboard.classList.add("composing"));
  listen(keyboard, "compositionend", commit);
  listen(keyboard, "input", (event) => event.isComposing || commit());
  listen(window, "paste", (event) => {
    if (event.target === field) return;
    event.preventDefault();
    input.paste(event.clipboardData.getData("text"));
  });
}

/** Outside text fields the input method is off, so that letters remain shortcuts. */
function placeInputMethod({ typing, caretX, caretY }) {
  keyboard.readOnly = !typing || !field.hidden;
  if (keyboard.readOnly) return;
  Object.assign(keyboard.style, { left: `${caretX}px`, top: `${caretY + canvas.offsetTop}px` });
  keyboard.focus();
}

function listenToFiles() {
  const openLast = async ([...files]) => {
    const path = files.length > 0 && (await uploadFile(files.at(-1)));
    if (path) input.drop(path);
    requestFrame();
  };
  listen(document.getElementById("chooser"), "change", ({ target }) => {
    openLast(target.files);
    target.value = ""; // Choosing the same file again must count as a change.
  });
  addEventListener("dragover", (event) => event.preventDefault());
  listen(window, "drop", (event) => {
    event.preventDefault();
    openLast(event.dataTransfer.files);
  });
}
