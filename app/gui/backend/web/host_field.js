// On a touch screen, a real HTML field lies over the active text field (gui/backend/host_field.h). On-screen keyboards
// compose, correct and delete words by editing a field's value, so that value is the text.

const [lineField, areaField] = ["field", "area"].map((id) => document.getElementById(id));
let field = lineField; // the one in use
const FIELD_FONT_PX_MIN = 16; // iOS zooms in on a field with smaller text.
let drawnField = null; // in the current frame
let editedField = null; // its id, and the text that the application last got

/** Returns the text as the user has edited it, or null if the application should edit it itself. */
function editField(drawn) {
  if (!touched && !touchOnly.matches) return null;
  field = drawn.multiline ? areaField : lineField;
  (drawn.multiline ? lineField : areaField).hidden = true;
  const replaced = drawn.id !== editedField?.id || drawn.text !== editedField.text;
  if (replaced) field.value = drawn.text;
  drawnField = { ...drawn, replaced };
  editedField = { id: drawn.id, text: field.value };
  return field.value;
}

/** Call after each frame. */
function placeField() {
  if (drawnField === null) {
    if (document.activeElement === field) keyboard.focus();
    field.hidden = true;
    editedField = null;
    return;
  }
  const { x, y, width, height, px, color, hint, selected, numeric, replaced } = drawnField;
  drawnField = null;
  const ratio = pixelRatio();
  Object.assign(field, { hidden: false, placeholder: hint, ariaLabel: hint || "Lockstep" });
  field.inputMode = numeric ? "numeric" : "text";
  Object.assign(field.style, {
    left: `${x / ratio}px`,
    top: `${y / ratio + canvas.offsetTop}px`,
    width: `${width / ratio}px`,
    height: `${height / ratio}px`,
    fontSize: `${Math.max(FIELD_FONT_PX_MIN, px / ratio)}px`,
    color,
  });
  if (replaced) field.focus();
  if (replaced && selected) field.select();
}

/** True if the key is left to the field. The application keeps its shortcuts, and the keys that leave a field. */
function editsField({ key, ctrlKey, metaKey, altKey }) {
  if (field.hidden) return false;
  const onEmptyLastLine = field.selectionStart === field.value.length && /(^|\n)$/.test(field.value);
  const breaksLine = key === "Enter" && !ctrlKey && !metaKey && !onEmptyLastLine;
  if (field === areaField && (breaksLine || key.startsWith("Arrow"))) return true;
  if (/^(Enter|Escape|Tab|ArrowUp|ArrowDown|Page.*|F\d+)$/.test(key)) return false;
  if ((ctrlKey || metaKey) && !altKey && /^[^acvxyz]$/i.test(key)) return false;
  field.focus();
  return true;
}

function listenToField() {
  for (const one of [lineField, areaField]) one.addEventListener("input", requestFrame);
}
