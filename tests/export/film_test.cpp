// Moving pictures, as who opens the file will see them.
#include <gif_lib.h>

#include <cstdlib>
#include <filesystem>

#include "export/draw.h"
#include "export/film.h"
#include "export/pango_measure.h"
#include "export/pause_run.h"
#include "support/catch.h"

using namespace lockstep;

namespace {

struct Played {
  int pictures = 0;
  int hundredths = 0;      ///< how long it takes
  int64_t painted = 0;     ///< pixels that its pictures hold
  std::vector<int> shown;  ///< the last picture: red, green and blue of each pixel
};

/// Plays a GIF as a viewer does: each picture over the one before.
Played played_gif(const std::string& path) {
  Played played;
  GifFileType* gif = DGifOpenFileName(path.c_str(), nullptr);
  REQUIRE(gif != nullptr);
  REQUIRE(DGifSlurp(gif) == GIF_OK);
  played.pictures = gif->ImageCount;
  played.shown.resize(static_cast<size_t>(3 * gif->SWidth * gif->SHeight), -1);
  for (int i = 0; i < gif->ImageCount; ++i) {
    GraphicsControlBlock control;
    REQUIRE(DGifSavedExtensionToGCB(gif, i, &control) == GIF_OK);
    played.hundredths += control.DelayTime;
    const GifImageDesc& at = gif->SavedImages[i].ImageDesc;
    played.painted += at.Width * at.Height;
    for (int pixel = 0; pixel < at.Width * at.Height; ++pixel) {
      const int index = gif->SavedImages[i].RasterBits[pixel];
      if (index == control.TransparentColor) continue;
      const GifColorType& color = gif->SColorMap->Colors[index];
      const int place = (at.Top + pixel / at.Width) * gif->SWidth + at.Left + pixel % at.Width;
      int* shown = &played.shown[static_cast<size_t>(3 * place)];
      shown[0] = color.Red;
      shown[1] = color.Green;
      shown[2] = color.Blue;
    }
  }
  DGifCloseFile(gif, nullptr);
  return played;
}

class FilmFile {
 public:
  FilmFile() {
    char name[] = "/tmp/lockstep-film-XXXXXX";
    REQUIRE(mkdtemp(name) != nullptr);
    folder_ = name;
  }
  ~FilmFile() {
    std::error_code ignored;
    std::filesystem::remove_all(folder_, ignored);
  }
  std::string path() const { return folder_ + "/film.gif"; }
  bool is_empty() const { return std::filesystem::is_empty(folder_); }

 private:
  std::string folder_;
};

picture::FilmOptions small_film() {
  return {.picture = {.size = {640, 400}, .language = trace::Language::kEn}, .theme = scene::Theme::kLight, .fps = 10};
}

/// From the start until A's pause.
struct PauseFilm {
  const trace::Trace trace = play::play_to_end(export_tests::pause_scenario());
  const storyboard::RunLog log{trace};
  const std::vector<storyboard::Clip> clips = run_clips(log, {0, log.stops()[1]}, trace::Language::kEn);
};

}  // namespace

TEST_CASE("a GIF ends with the last moment, takes its time, and holds little but what changes") {
  const PauseFilm pause;
  picture::FilmOptions film = small_film();
  const FilmFile file;
  REQUIRE_FALSE(picture::record(pause.clips, film, file.path()));
  const Played played = played_gif(file.path());

  const picture::PangoMeasure measure;
  views::Look look = picture::look_for(film.picture, measure, false);
  look.shared = pause.clips.back().shared;
  const auto pixels =
      picture::pixels_of(views::flatten(pause.clips.back().still.draw(look)), scene::palette_of(scene::Theme::kLight));
  REQUIRE(pixels.ok());
  REQUIRE(pixels.value().size() / 4 == played.shown.size() / 3);
  int64_t off = 0;
  size_t exact = 0;
  for (size_t i = 0; i < played.shown.size() / 3; ++i) {
    int worst = 0;
    for (size_t part = 0; part < 3; ++part)  // A pixel begins with blue.
      worst = std::max(worst,
                       std::abs(played.shown[3 * i + part] - static_cast<uint8_t>(pixels.value()[4 * i + 2 - part])));
    off += worst;
    exact += worst == 0 ? 1 : 0;
  }
  const auto all = static_cast<int64_t>(played.shown.size() / 3);
  CHECK(static_cast<int64_t>(exact) > all * 9 / 10);  // Surfaces and letters have their very colours,
  CHECK(off < all);                                   // and their edges nearly.
  CHECK(played.hundredths > 200 + 100);               // The end stays for two seconds.
  CHECK(played.hundredths < 3000);
  CHECK(played.pictures > 10);
  CHECK(played.painted < all * played.pictures);
}

TEST_CASE("twice the speed takes half the time, but for the end") {
  const PauseFilm pause;
  picture::FilmOptions film = small_film();
  int64_t pictures = 0;
  film.go_on = [&](int64_t, int64_t all) {
    pictures = all;
    return false;
  };
  const FilmFile file;
  const auto at_speed = [&](double speed) {
    film.speed = speed;
    CHECK_FALSE(picture::record(pause.clips, film, file.path()));
    return pictures - 2 * film.fps;
  };
  CHECK(std::abs(at_speed(1) - 2 * at_speed(2)) <= 2 * std::ssize(pause.clips));
  CHECK(at_speed(1) > 10);
}

TEST_CASE("a film that is stopped leaves no file") {
  const PauseFilm pause;
  picture::FilmOptions film = small_film();
  int64_t told = 0;
  film.go_on = [&](int64_t done, int64_t all) {
    CHECK(all > 3);
    told = done;
    return done < 3;
  };
  const FilmFile file;
  CHECK_FALSE(picture::record(pause.clips, film, file.path()));
  CHECK(told == 3);
  CHECK(file.is_empty());
}
