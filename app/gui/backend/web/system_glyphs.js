// Draws the characters that the page's own fonts lack with the fonts of the device. glyph_loader.cpp calls it.

let glyphSheet = null;

function rasterizeCharacter(character, font) {
  glyphSheet ??= document.createElement("canvas").getContext("2d", { willReadFrequently: true });
  glyphSheet.font = font;
  const box = glyphSheet.measureText(character);
  const left = -Math.ceil(box.actualBoundingBoxLeft) - 1;
  const top = Math.ceil(box.actualBoundingBoxAscent) + 1;
  const width = Math.max(1, Math.ceil(box.actualBoundingBoxRight) + 1 - left);
  const height = Math.max(1, Math.ceil(box.actualBoundingBoxDescent) + 1 + top);
  Object.assign(glyphSheet.canvas, { width, height }); // This clears the sheet and resets its font.
  glyphSheet.font = font;
  glyphSheet.fillText(character, -left, top);
  const coverage = glyphSheet.getImageData(0, 0, width, height).data.filter((_, index) => index % 4 === 3);
  return { left, top, width, height, advance: box.width, coverage };
}

/** Null for a character that is invisible by itself, or that the device has no font for. */
function systemGlyph(code, px, bold) {
  const character = String.fromCharCode(code);
  if (!/[\p{L}\p{N}\p{P}\p{S}\p{Zs}]/u.test(character)) return null;
  const font = `${bold ? "bold" : "normal"} ${px}px "Noto Sans CJK SC", "PingFang SC", "Microsoft YaHei", sans-serif`;
  const glyph = rasterizeCharacter(character, font);
  const unassigned = rasterizeCharacter("\u0378", font);
  return String(glyph.coverage) === String(unassigned.coverage) ? null : glyph;
}
