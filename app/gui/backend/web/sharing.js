// Takes text out of the page. If the browser refuses, a dialog shows the text, which the user can always select.

let handInSent = false;

/** `onCopy` is called if the user copies all of the text. */
function showText(text, onCopy) {
  const dialog = document.getElementById("copy");
  dialog.querySelector("p").textContent = translate(MESSAGE("web.clipboard_blocked"));
  const area = Object.assign(dialog.querySelector("textarea"), { value: text });
  area.oncopy = () => {
    if (area.value.slice(area.selectionStart, area.selectionEnd).trim() === area.value.trim()) onCopy?.();
  };
  if (!dialog.open) dialog.showModal();
  area.focus();
  area.select();
  area.scrollTop = 0;
}

/** Pages served over plain HTTP have only this older interface. */
function copyByCommand(text) {
  let filled = false;
  const fill = (event) => {
    event.clipboardData.setData("text/plain", text);
    event.preventDefault();
    filled = true;
  };
  document.addEventListener("copy", fill);
  const allowed = document.execCommand("copy");
  document.removeEventListener("copy", fill);
  return allowed && filled;
}

/** Resolves to whether the text is on the clipboard. If not, the user may still copy it by hand. */
async function copyText(text, onCopyByHand) {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    if (copyByCommand(text)) return true;
    showText(text, onCopyByHand);
    return false;
  }
}

function noteHandInSent() {
  handInSent = true;
  requestFrame();
}

/** See Host::take_hand_in_sent. */
function takeHandInSent() {
  const sent = handInSent;
  handInSent = false;
  return sent;
}

async function copyHandIn(text, confirmation = MESSAGE("web.hand_in_copied")) {
  handInSent = false;
  if (!(await copyText(text, noteHandInSent))) return;
  noteHandInSent();
  showMessage(confirmation);
  canvas.addEventListener("pointerdown", () => shownMessage?.[0] === confirmation && hideMessage(), { once: true });
}

/** The file is plain text, because browsers refuse to share JSON. */
async function shareHandIn(name, text) {
  const files = [new File([text], name, { type: "text/plain" })];
  handInSent = false;
  try {
    await navigator.share(navigator.canShare?.({ files }) ? { files } : { text });
    noteHandInSent();
  } catch (error) {
    const canceled = error.name === "AbortError";
    if (!canceled) await copyHandIn(text, MESSAGE("web.sharing_blocked"));
  }
}
