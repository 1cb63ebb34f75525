# Read by CTest when it starts: turns the Catch2 tags of the test cases of `folder` into test properties.
# `binary` called with `list_names` names them.
if(NOT EXISTS "${binary}")
  return()
endif()
include(${CMAKE_CURRENT_LIST_DIR}/schedule.cmake)

foreach(tag live slow soak)
  execute_process(COMMAND "${binary}" [${tag}] ${list_names} OUTPUT_VARIABLE names ERROR_QUIET)
  string(REGEX MATCHALL "[^\n]+" names "${names}")
  list(TRANSFORM names PREPEND "${folder}/" OUTPUT_VARIABLE tagged_${tag})
endforeach()

lockstep_schedule("${tests_${folder}_TESTS}" "${tagged_live}")
foreach(name IN LISTS tagged_slow)
  set_tests_properties("${name}" PROPERTIES LABELS slow TIMEOUT 3600)
endforeach()
foreach(name IN LISTS tagged_soak)
  set_tests_properties("${name}" PROPERTIES LABELS "slow;soak" TIMEOUT 3600)
endforeach()
