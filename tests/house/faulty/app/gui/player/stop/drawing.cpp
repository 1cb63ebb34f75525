void draw(const Frame& frame) {
  const auto* lesson = frame.document.session();  // breach: session
  view_.screen.kind = screen::Kind::kStop;        // breach: screen
  frame.view.tools.open = false;                  // breach: view
  OpenMenu& menu = frame.view.menu;               // breach: view
  view_.playback.playing = false;                 // breach: playback
  view_.playback.until.reset();                   // breach: playback
  const Playback& playback = frame.view.playback;
  const Presenter& presenter = frame.view.presenter;
  if (frame.view.page == Page::kNone) frame.redraw_in(0);
}
