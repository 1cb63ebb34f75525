# Runs what the course recommends. See "Statements" in docs/dev/testing.md.
if(LOCKSTEP_SANITIZED)
  return()
endif()
file(GLOB scripts RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *_test.py)
foreach(script IN LISTS scripts)
  string(REGEX REPLACE "_test[.]py$" "" name ${script})
  lockstep_python_test(advice/${name} ${script})
endforeach()
