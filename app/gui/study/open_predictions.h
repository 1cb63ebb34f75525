// The answers to predictions whose verdict the learner has not seen yet.
#pragma once

namespace lockstep::gui {

/// A lesson's part of the resume file is this and the lesson's key in the progress. It maps step ids to options.
inline constexpr const char* kOpenPredictionsPrefix = "predictions/";

}  // namespace lockstep::gui
