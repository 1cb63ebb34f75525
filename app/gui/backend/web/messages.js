// Text outside the canvas. The build replaces each MESSAGE with its translations from the catalogs.

let chinese = navigator.language.startsWith("zh");
let shownMessage = null;

function translate(message, ...values) {
  return message[chinese ? "zh" : "en"].replace(/\{(\d)\}/g, (_, number) => values[number]);
}

function updateTexts() {
  document.documentElement.lang = chinese ? "zh-CN" : "en";
  for (const button of document.querySelectorAll("button")) button.textContent = translate(MESSAGE("web.close"));
  document.getElementById("banner").hidden = !shownMessage;
  document.getElementById("message").textContent = shownMessage ? translate(...shownMessage) : "";
}

/** The message stays until the user closes it. */
function showMessage(message, ...values) {
  shownMessage = [message, ...values];
  updateTexts();
}

function hideMessage() {
  shownMessage = null;
  updateTexts();
}

function showLicenses() {
  document.getElementById("licenses").showModal();
}

document.querySelector("#banner button").addEventListener("click", hideMessage);
