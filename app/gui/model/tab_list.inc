// The tabs, in display order. Each line declares Tab::ENUMERATOR and the factory, and registers the tab.
// Only the first tab of a group is in the strip, and a row of buttons below it leads to the others.
// LOCKSTEP_TAB(enumerator, unique number, factory, title, id for drive scripts, the first tab of its group)
LOCKSTEP_TAB(kLesson, 0, lesson_tab, "gui.lesson", "tab/lesson", kLesson)
LOCKSTEP_TAB(kInspect, 2, inspect_tab, "gui.inspect", "tab/inspect", kInspect)
LOCKSTEP_TAB(kTranscript, 4, events_tab, "gui.transcript", "tab/text", kTranscript)
LOCKSTEP_TAB(kSummary, 8, summary_tab, "gui.run_summary", "tab/summary", kTranscript)
LOCKSTEP_TAB(kHistory, 5, history_tab, "gui.history", "tab/history", kTranscript)
LOCKSTEP_TAB(kCode, 1, code_tab, "gui.code", "tab/code", kCode)
LOCKSTEP_TAB(kMetrics, 7, metrics_tab, "gui.metrics", "tab/metrics", kMetrics)
LOCKSTEP_TAB(kWhy, 3, why_tab, "gui.why", "tab/why", kWhy)
LOCKSTEP_TAB(kExplore, 6, explore_tab, "gui.explore", "tab/explore", kWhy)
