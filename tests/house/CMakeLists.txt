# Checks of the house itself. They say nothing about a sanitized build that they don't say about this.
if(LOCKSTEP_SANITIZED)
  return()
endif()

lockstep_test("house/layers, portability, names"
  /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/house.py ${CMAKE_SOURCE_DIR})
lockstep_test("house/each check can fail"
  /usr/bin/python3 -B ${CMAKE_CURRENT_SOURCE_DIR}/house_test.py)
lockstep_python_test("house/build progress" build_progress_test.py)
lockstep_python_test("house/setup scripts" setup_scripts_test.py)
set_tests_properties("house/setup scripts" PROPERTIES LABELS slow)
lockstep_python_test("house/first and second start" setup_scripts_test.py -k second_start -k named_headings)
lockstep_python_test("house/skipped suites are reported" skip_test.py)
lockstep_test("house/glad"
  ${CMAKE_COMMAND} -DSOURCE=${CMAKE_SOURCE_DIR} -DBINARY=${CMAKE_CURRENT_BINARY_DIR}/glad
          -P ${CMAKE_CURRENT_SOURCE_DIR}/glad_test.cmake)
set_tests_properties("house/glad" PROPERTIES TIMEOUT 120)
