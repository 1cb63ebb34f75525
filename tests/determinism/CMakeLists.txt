# The same scenario gives the same trace, byte for byte: in a second run, and when compiled without optimization
# by another compiler with another standard library.
if(LOCKSTEP_SANITIZED)
  return()
endif()

# lockstep_whole_folders(VARIABLE FOLDER...): one source file for each of these folders and their subfolders.
function(lockstep_whole_folders variable)
  list(TRANSFORM ARGN REPLACE "(.+)" "${CMAKE_SOURCE_DIR}/\\1/*.cpp" OUTPUT_VARIABLE patterns)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${patterns})
  lockstep_select_platform(sources)
  set(units)
  foreach(source IN LISTS sources)
    cmake_path(RELATIVE_PATH source BASE_DIRECTORY ${CMAKE_SOURCE_DIR})
    cmake_path(GET source PARENT_PATH unit)
    string(REPLACE / _ unit ${unit})
    string(APPEND content_${unit} "#include \"${source}\"\n")
    list(APPEND units ${unit})
  endforeach()
  list(REMOVE_DUPLICATES units)
  foreach(unit IN LISTS units)
    file(CONFIGURE OUTPUT whole/${unit}.cpp CONTENT "${content_${unit}}" @ONLY)
  endforeach()
  list(TRANSFORM units REPLACE "(.+)" "${CMAKE_CURRENT_BINARY_DIR}/whole/\\1.cpp")
  set(${variable} ${units} PARENT_SCOPE)
endfunction()

lockstep_whole_folders(played recipes app/i18n app/base app/platform app/scenario app/trace app/sim app/explore app/play)
list(APPEND played ${CMAKE_CURRENT_SOURCE_DIR}/play_all.cpp ${message_catalogs} ${source_folder})
set(lessons ${CMAKE_SOURCE_DIR}/lessons)

add_executable(play_all play_all.cpp)
target_link_libraries(play_all PRIVATE lockstep_play)
target_precompile_headers(play_all REUSE_FROM tests_headers)

# lockstep_same_runs(NAME FIRST SECOND): the test determinism/NAME.
function(lockstep_same_runs name first second)
  add_test(NAME "determinism/${name}"
    COMMAND ${CMAKE_COMMAND} -DFIRST=${first} -DSECOND=${second} -DLESSONS=${lessons}
            -P ${CMAKE_CURRENT_SOURCE_DIR}/compare.cmake)
  set_tests_properties("determinism/${name}" PROPERTIES TIMEOUT 300)
endfunction()

lockstep_same_runs("two runs" $<TARGET_FILE:play_all> $<TARGET_FILE:play_all>)

# clang with libc++ stands for the browser and Windows.
if(no_libcxx)
  lockstep_skip_suites(determinism/clang house/portable_core NEEDS clang libc++-dev libc++abi-dev)
  return()
endif()
set(clang ${PORTABLE_CLANG} -std=c++20 -stdlib=libc++ -I${CMAKE_SOURCE_DIR} -I${CMAKE_SOURCE_DIR}/app
          -DLOCKSTEP_VERSION="${PROJECT_VERSION}")
set(header ${CMAKE_CURRENT_BINARY_DIR}/clang/headers.h)
list(APPEND lockstep_precompiled_headers <nlohmann/json.hpp>)
list(TRANSFORM lockstep_precompiled_headers REPLACE "(.+)" "#include \\1\n" OUTPUT_VARIABLE includes)
string(CONCAT includes "#define FMT_HEADER_ONLY\n" ${includes})  # The packaged libfmt needs libstdc++.
file(CONFIGURE OUTPUT ${header} CONTENT "${includes}" @ONLY)
add_custom_command(
  OUTPUT ${header}.pch
  COMMAND ${clang} -fpch-instantiate-templates -MD -MF ${header}.d -x c++-header ${header} -o ${header}.pch
  DEPFILE ${header}.d
  VERBATIM)
list(APPEND clang -include-pch ${header}.pch)

set(objects)
foreach(source IN LISTS played)
  get_filename_component(name ${source} NAME_WE)
  set(object ${CMAKE_CURRENT_BINARY_DIR}/clang/${name}.o)
  add_custom_command(
    OUTPUT ${object}
    COMMAND ${clang} -MD -MF ${object}.d -MT ${object} -c ${source} -o ${object}
    DEPENDS ${source} ${header}.pch
    DEPFILE ${object}.d
    COMMENT "Compiling ${name} with clang and libc++"
    VERBATIM)
  list(APPEND objects ${object})
endforeach()
set(binary ${CMAKE_RUNTIME_OUTPUT_DIRECTORY}/play_all_clang)
add_custom_command(
  OUTPUT ${binary}
  COMMAND ${PORTABLE_CLANG} -stdlib=libc++ ${objects} -o ${binary}
  DEPENDS ${objects}
  VERBATIM)
add_custom_target(play_all_clang ALL DEPENDS ${binary})
lockstep_same_runs("clang and libc++" $<TARGET_FILE:play_all> ${binary})

# The rest of the core must compile with them too.
lockstep_whole_folders(rest app/compare app/course app/scene)
add_test(NAME house/portable_core COMMAND ${clang} -fsyntax-only ${rest})
set_tests_properties(house/portable_core PROPERTIES TIMEOUT 600)
