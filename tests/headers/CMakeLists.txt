# The declarations of the released headers must stay usable; see README.md.
if(LOCKSTEP_SANITIZED)
  return()
endif()

execute_process(COMMAND /usr/bin/python3 -c "import clang.cindex; clang.cindex.Index.create()"
                RESULT_VARIABLE no_libclang OUTPUT_QUIET ERROR_QUIET)
if(no_libclang)
  lockstep_skip_suites(headers NEEDS python3-clang)
  return()
endif()

lockstep_python_test("headers/the check can fail" checker_test.py)
set_tests_properties("headers/the check can fail" PROPERTIES LABELS slow)
if(LOCKSTEP_WITH_CLASSROOM AND LOCKSTEP_WITH_EXPORT)
  lockstep_python_test(headers/linux released_test.py linux --libraries ${CMAKE_ARCHIVE_OUTPUT_DIRECTORY})
  lockstep_python_test(headers/windows released_test.py windows)
  lockstep_python_test(headers/web released_test.py web)
  # These need MinGW and Emscripten, which `tests/run --all` and `.ci/run` install.
  set_tests_properties(headers/windows headers/web PROPERTIES LABELS slow)
else()
  lockstep_skip_suites(headers/released NEEDS "LOCKSTEP_CLASSROOM, LOCKSTEP_EXPORT and their packages in app/packages")
endif()
