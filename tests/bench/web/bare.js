// The URL fragment holds the characters to make glyphs for.
loadProgram().then(() =>
  requestAnimationFrame(() => {
    Object.assign(document.getElementById("canvas"), { width: innerWidth, height: innerHeight });
    program.draw(innerWidth, innerHeight, decodeURIComponent(location.hash.slice(1)));
    performance.mark("first frame");
  }),
);
