#include "scene/icons.h"

#include "scene/canvas.h"
#include "scene/toys.h"
#include "support/catch.h"

namespace lockstep::scene {

TEST_CASE("an icon fits a square of its size, and is not part of a region's text") {
  const toys::PlainMeasure measure;
  Canvas canvas({100, 20}, measure);
  canvas.open("client/A", {0, 0, 100, 20});
  CHECK(canvas.text({0, 0, 20, 20}, text_of(Glyph::kLock), {{Font::kIcon, 20}}) == 20);
  canvas.text({20, 0, 80, 20}, "holds", {});
  canvas.close();
  CHECK(text_in(canvas.take(), "client/A") == "holds");
}

}  // namespace lockstep::scene
