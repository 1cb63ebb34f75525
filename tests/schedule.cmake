# Decides which tests run at the same time, and which start first. See "Scheduling" in docs/dev/testing.md.
# Both CMake and CTest read this file. tests/house/slots.json says how many slots there are.

# lockstep_assign(PROPERTY VALUE REGEX...): sets the property of the tests in `unassigned` that match, and removes them
# from that list. CTest would add a second RESOURCE_GROUPS to the first.
function(lockstep_assign property value)
  string(REPLACE ";" "|" regex "${ARGN}")
  set(matching "${unassigned}")
  list(FILTER matching INCLUDE REGEX "${regex}")
  if(matching)
    set_tests_properties(${matching} PROPERTIES ${property} ${value})
    list(REMOVE_ITEM unassigned ${matching})
    set(unassigned "${unassigned}" PARENT_SCOPE)
  endif()
endfunction()

# lockstep_schedule(NAMES TAGGED_LIVE): sets the slots and costs of these tests. The second list is part of the first.
function(lockstep_schedule names tagged_live)
  set(unassigned "${names}")
  # Real-time tests that are idle most of the time.
  lockstep_assign(RESOURCE_GROUPS timers:1 "^cli/live check: lessons " "^gui/the same path runs on real servers")
  # It depends on the timing of three servers and the client library, so no other busy real-time test runs beside it.
  lockstep_assign(RESOURCE_GROUPS timers:4 "^conformance/the simulated ensemble")
  # Exceptions to the folders below.
  lockstep_assign(RESOURCE_GROUPS cores:1 "^classroom/(option numbers|voting)$" "^examples/stock service/Compiles$")
  # Other real-time tests.
  lockstep_assign(RESOURCE_GROUPS timers:2
    "^(classroom|conformance|examples|live|machines|peers|redis|safety|watch)/"
    "^compat/(classroom|doctor|grade|grade_search|watch)$"
    "^docs/slow commands"
    "^grade/(CorrectLocks|CuratorWindow)"
    "^gui/(input method|sandbox/Live|window manager)"
    "^packaging/archive"
    "^reports/on (a )?real server"
    "^reviews/listings on real servers"
    "^windows/(Desktop|Download|Grade|Lessons|Servers|Smoke)")
  foreach(name IN LISTS unassigned)
    list(FIND tagged_live "${name}" index)
    if(index EQUAL -1)
      set_tests_properties("${name}" PROPERTIES RESOURCE_GROUPS cores:1)
    else()
      set_tests_properties("${name}" PROPERTIES RESOURCE_GROUPS timers:2)
    endif()
  endforeach()

  # CTest starts the longest tests first. It knows the times of earlier runs; a first run needs these rough seconds.
  set(unassigned "${names}")
  lockstep_assign(COST 1000 "^cli/live check: lessons ")
  lockstep_assign(COST 300 "^book/(Accessibility|Firefox|Layout|Links)" "^classroom/option numbers" "^web/"
                           "^grade/(Matrix|Repeats|exercise/.*(Stages|Run))" "^packaging/archive" "^windows/Course"
                           "^examples/stock service/(MariaDb|PostgreSql)")
  lockstep_assign(COST 150 "^gui/the same path runs on real servers" "^returning/")
  lockstep_assign(COST 50 "^book/Chromium" "^chaos/on real servers" "^classroom/thirty visitors"
                          "^conformance/the simulat"
                          "^grade/(AdapterGuesses|Starters|UnusualLocks)$" "^layout/(every stop|pages follow)")
  lockstep_assign(COST 30 "^docs/commands" "^explore/caching steps"
                          "^grade/(AdaptedLocks|BadPrograms|Batch|Causes|Search|TaughtBugs|Verdicts)"
                          "^gui/whatever is clicked")
  lockstep_assign(COST 15 "^chaos/" "^compat/(lesson|saved files)" "^determinism/" "^gui/every lesson is studied")
endfunction()
