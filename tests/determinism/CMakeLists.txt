# The same scenario gives the same trace, byte for byte: in a second run, and when compiled without optimization
# by another compiler with another standard library.
if(LOCKSTEP_SANITIZED)
  return()
endif()

# lockstep_single_unit(FILE FOLDER...): writes a source file that includes all sources under these folders.
function(lockstep_single_unit file)
  list(TRANSFORM ARGN REPLACE "(.+)" "${CMAKE_SOURCE_DIR}/\\1/*.cpp" OUTPUT_VARIABLE patterns)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${patterns})
  lockstep_select_platform(sources)
  list(TRANSFORM sources REPLACE "(.+)" "#include \"\\1\"\n")
  string(CONCAT content ${sources})
  file(CONFIGURE OUTPUT ${file} CONTENT "${content}" @ONLY)
endfunction()

set(lessons ${CMAKE_SOURCE_DIR}/lessons)

add_executable(play_all play_all.cpp)
target_link_libraries(play_all PRIVATE lockstep_play)
target_precompile_headers(play_all REUSE_FROM tests_headers)

# lockstep_same_runs(NAME FIRST SECOND): the test determinism/NAME.
function(lockstep_same_runs name first second)
  lockstep_test("determinism/${name}"
    ${CMAKE_COMMAND} -DFIRST=${first} -DSECOND=${second} -DLESSONS=${lessons}
    -P ${CMAKE_CURRENT_SOURCE_DIR}/compare.cmake)
  set_tests_properties("determinism/${name}" PROPERTIES TIMEOUT ${test_timeout_seconds})
endfunction()

lockstep_same_runs("two runs" $<TARGET_FILE:play_all> $<TARGET_FILE:play_all>)

# clang with libc++ stands for the browser and Windows. c++2b is clang 14's name for C++23.
if(no_libcxx)
  lockstep_skip_suites(determinism/clang NEEDS clang libc++-dev libc++abi-dev)
  return()
endif()
set(clang ${PORTABLE_CLANG} -std=c++2b -stdlib=libc++ -I${CMAKE_SOURCE_DIR} -I${CMAKE_SOURCE_DIR}/app
          -DLOCKSTEP_VERSION="${PROJECT_VERSION}"
          -DFMT_HEADER_ONLY)  # The packaged libfmt needs libstdc++.

set(core ${CMAKE_CURRENT_BINARY_DIR}/core.cpp)
lockstep_single_unit(${core} recipes app/i18n app/base app/platform app/scenario app/migration app/trace app/sim
                     app/explore app/play tests/determinism)
set(binary ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/play_all_clang)
# The dependency file describes the last source, so the core comes last.
add_custom_command(
  OUTPUT ${binary}
  COMMAND ${clang} -MD -MF ${core}.d -MT ${binary} ${message_catalogs} ${source_folder} ${core} -o ${binary}
  DEPENDS ${message_catalogs} ${source_folder} ${core}
  DEPFILE ${core}.d
  COMMENT "Compiling the core with clang and libc++"
  VERBATIM)
add_custom_target(play_all_clang ALL DEPENDS ${binary})
lockstep_same_runs("clang and libc++" $<TARGET_FILE:play_all> ${binary})

# lockstep_portable(NAME FOLDERS FOLDER... [FLAGS FLAG...]): the target portable_NAME, which checks that these folders
# compile with them too. That takes a fraction of the time of a browser build.
function(lockstep_portable name)
  cmake_parse_arguments(checked "" "" "FOLDERS;FLAGS" ${ARGN})
  set(unit ${CMAKE_CURRENT_BINARY_DIR}/portable_${name}.cpp)
  lockstep_single_unit(${unit} ${checked_FOLDERS})
  add_custom_command(
    OUTPUT ${unit}.checked
    COMMAND ${clang} ${checked_FLAGS} -fsyntax-only -MD -MF ${unit}.d -MT ${unit}.checked ${unit}
    COMMAND ${CMAKE_COMMAND} -E touch ${unit}.checked
    DEPENDS ${unit}
    DEPFILE ${unit}.d
    COMMENT "Checking that the ${name} compiles with clang and libc++"
    COMMAND_EXPAND_LISTS VERBATIM)
  add_custom_target(portable_${name} ALL DEPENDS ${unit}.checked)
endfunction()

lockstep_portable(core FOLDERS app/compare app/course app/scene app/storyboard)

set(window_folders details interview model player sandbox shell study teaching widgets)
list(TRANSFORM window_folders PREPEND app/gui/)
lockstep_portable(window FOLDERS ${window_folders}
  FLAGS -DLOCKSTEP_WITH_CLASSROOM=0 -DLOCKSTEP_WITH_EXPORT=0 -DLOCKSTEP_WITH_LIVE=0 -DGLFW_INCLUDE_NONE
        $<LIST:TRANSFORM,$<TARGET_PROPERTY:lockstep_gui,INCLUDE_DIRECTORIES>,PREPEND,-idirafter>)
add_dependencies(portable_window lockstep_glad)
