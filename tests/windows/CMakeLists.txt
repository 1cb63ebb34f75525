# These use the zip in build-windows, which `tests/run --all` builds.
if(NOT LOCKSTEP_WITH_LIVE OR LOCKSTEP_SANITIZED)
  return()
endif()

lockstep_python_test(windows/Smoke smoke_test.py)
lockstep_python_test(windows/Course course_test.py)
lockstep_python_test(windows/Desktop desktop_test.py)
foreach(part Servers Lessons Grade Download)
  lockstep_python_test(windows/${part} live_test.py ${part})
endforeach()

get_property(tests DIRECTORY PROPERTY TESTS)
# Wine makes processes slow to start, and live runs go by the clock.
set_tests_properties(${tests} PROPERTIES LABELS slow TIMEOUT 7200 RUN_SERIAL ON)
set_tests_properties(windows/Course PROPERTIES RUN_SERIAL OFF)  # It has no live run.
set_property(TEST ${tests} APPEND PROPERTY ENVIRONMENT
             LOCKSTEP_WINDOWS_ZIP=${CMAKE_SOURCE_DIR}/build-windows/lockstep-${PROJECT_VERSION}-windows-x86_64.zip)
