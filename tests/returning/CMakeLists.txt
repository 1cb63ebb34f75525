# Each *_test.py starts the real program, stops it and starts it again. libfaketime cannot be loaded beside a sanitizer.
if(LOCKSTEP_SANITIZED)
  return()
endif()
file(GLOB scripts RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} CONFIGURE_DEPENDS *_test.py)
list(REMOVE_ITEM scripts browser_test.py)
foreach(script IN LISTS scripts)
  string(REGEX REPLACE "_test[.]py$" "" name ${script})
  lockstep_python_test(returning/${name} ${script})
endforeach()
set_tests_properties(returning/activities returning/journey returning/lecture returning/live_path returning/projector
                     PROPERTIES LABELS slow)
lockstep_python_test("returning/one journey" journey_test.py -k from_a_fresh_profile -k resume_file)
lockstep_python_test("returning/one lecture" lecture_test.py -k from_the_title_to_the_homework)

# This one uses build-web/lockstep.html.
lockstep_python_test(web/Returning browser_test.py)
set_tests_properties(web/Returning PROPERTIES LABELS slow)
