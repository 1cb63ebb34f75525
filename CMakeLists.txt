cmake_minimum_required(VERSION 4.4)
project(lockstep VERSION 0.6.0 LANGUAGES C CXX)

# The browser and Windows versions are built with Debian's cross compilers, which are older.
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 16 AND NOT CMAKE_CROSSCOMPILING)
  message(FATAL_ERROR "${CMAKE_CXX_COMPILER} is GCC ${CMAKE_CXX_COMPILER_VERSION}, but 16 is needed. "
                      "Put it first in PATH, or set CXX and CC.")
endif()

option(LOCKSTEP_TESTS "Build the tests, if Catch2 is there" ON)
option(LOCKSTEP_WERROR "Treat compiler warnings as errors (CI does)" OFF)
option(LOCKSTEP_SANITIZED "This build runs under a sanitizer" OFF)
option(LOCKSTEP_FUZZ "Define the libFuzzer targets in tests/fuzz (see the fuzz preset)" OFF)
option(LOCKSTEP_EXPORT "Build picture, video and handout export, if its libraries are found" ON)
option(LOCKSTEP_LIVE "Build runs on real servers, if their libraries are found" ON)
option(LOCKSTEP_CLASSROOM "Build the classroom, if its libraries are found (needs LOCKSTEP_LIVE)" ON)

if(NOT CMAKE_BUILD_TYPE)
  set(CMAKE_BUILD_TYPE Release CACHE STRING "" FORCE)
endif()
string(REPLACE -O3 -Og CMAKE_CXX_FLAGS_RELEASE "${CMAKE_CXX_FLAGS_RELEASE}")  # see cmake/optimization.cmake
include(cmake/ccache.cmake)
set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # There are none, and the scan would preprocess every file again.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
set(CMAKE_ARCHIVE_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib)

# What all of our own code is compiled with; generated and foreign code is not.
add_library(lockstep_house INTERFACE)
target_include_directories(lockstep_house INTERFACE
  ${CMAKE_SOURCE_DIR}        # "recipes/fair_lock.h"
  ${CMAKE_SOURCE_DIR}/app)   # "sim/world.h"
if(CMAKE_BUILD_TYPE STREQUAL Release AND NOT LOCKSTEP_WERROR)
  target_compile_options(lockstep_house INTERFACE -w)  # app/run would not show warnings, and finding them takes time.
else()
  target_compile_options(lockstep_house INTERFACE
    -Wall -Wextra -Wconversion -Wshadow
    -Wno-missing-field-initializers  # {.kind = k}: what is not named is empty, and meant to be
    # GCC wrongly reports uninitialized strings inside std::variant.
    $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>
    # It also reports each reference that comes from a lookup with a temporary key, such as member(object, "id").
    $<$<CXX_COMPILER_ID:GNU>:-Wno-dangling-reference>)
endif()
target_compile_options(lockstep_house INTERFACE
  # __FILE__ is the same in every checkout, so that they can share a compiler cache.
  -fmacro-prefix-map=${CMAKE_SOURCE_DIR}/=
  # With C++23's longer lifetimes, GCC 16.2 destroys the temporary of `for (x : a || f() ? b : c)` even if f() was not
  # called. The cross compilers do not have those lifetimes either.
  $<$<AND:$<CXX_COMPILER_ID:GNU>,$<VERSION_GREATER_EQUAL:$<CXX_COMPILER_VERSION>,16>>:-fno-range-for-ext-temps>
  # GCC compiles faster if it first collects garbage at 1 GB.
  $<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=524288>
  # With sanitizers GCC warns of paths that cannot be taken; the plain build is the one that holds.
  $<$<AND:$<BOOL:${LOCKSTEP_WERROR}>,$<NOT:$<BOOL:${LOCKSTEP_SANITIZED}>>>:-Werror>)
target_compile_definitions(lockstep_house INTERFACE LOCKSTEP_VERSION="${PROJECT_VERSION}")

# ---- Dependencies --------------------------------------------------------------------------------

include(cmake/find_library.cmake)
if(EMSCRIPTEN)
  include(cmake/web_libraries.cmake)
else()
  find_package(Threads REQUIRED)
  find_package(nlohmann_json REQUIRED)
  find_package(fmt REQUIRED)
  find_package(Freetype REQUIRED)
  lockstep_find(valijson REQUIRED PACKAGE valijson ValiJSON::valijson valijson HEADER_ONLY HEADERS valijson/schema.hpp)
  target_compile_definitions(lockstep_valijson INTERFACE VALIJSON_USE_EXCEPTIONS=1)  # else it aborts
  lockstep_find(cli11 REQUIRED PACKAGE CLI11 CLI11::CLI11 PKG_CONFIG CLI11 HEADER_ONLY HEADERS CLI/CLI.hpp)
  lockstep_find(utfcpp REQUIRED PACKAGE utf8cpp utf8cpp::utf8cpp utf8cpp HEADER_ONLY HEADERS utf8.h FOLDERS utf8cpp)
  # Its CMake package stops with an error unless md4c-html is installed too.
  lockstep_find(md4c REQUIRED PKG_CONFIG md4c LIBRARY md4c HEADERS md4c.h)
  lockstep_find(libzip REQUIRED PKG_CONFIG libzip LIBRARY zip HEADERS zip.h)
  lockstep_find(glfw REQUIRED PACKAGE glfw3 glfw PKG_CONFIG glfw3 LIBRARY glfw3 HEADERS GLFW/glfw3.h)
  include(cmake/glad.cmake)
  include(cmake/imgui.cmake)
  include(cmake/stb.cmake)
  if(NOT WIN32)
    lockstep_find(fontconfig REQUIRED PKG_CONFIG fontconfig LIBRARY fontconfig HEADERS fontconfig/fontconfig.h)
    lockstep_find(x11 REQUIRED PKG_CONFIG x11 LIBRARY X11 HEADERS X11/Xlib.h)
    set(desktop_libraries lockstep_fontconfig lockstep_x11)
  endif()
endif()

# lockstep_optional(PART VARIABLE...): sets LOCKSTEP_WITH_<PART> to 1 if its option and all variables are true, else to 0.
function(lockstep_optional part)
  foreach(needed LOCKSTEP_${part} ${ARGN})
    if(NOT ${needed})
      string(TOLOWER ${part} name)
      string(REGEX REPLACE "_FOUND$" "" what ${needed})
      if(DEFINED ${what}_NEEDS)
        set(what "${${what}_NEEDS}")
      endif()
      message(STATUS "${name}: off (needs ${what}; see app/packages)")
      set(LOCKSTEP_WITH_${part} 0 PARENT_SCOPE)
      return()
    endif()
  endforeach()
  set(LOCKSTEP_WITH_${part} 1 PARENT_SCOPE)
endfunction()

if(LOCKSTEP_EXPORT)
  lockstep_find(cairo PKG_CONFIG cairo pangocairo fontconfig HEADERS cairo.h)
  lockstep_find(gif PACKAGE GIF GIF::GIF HEADERS gif_lib.h)
endif()
lockstep_optional(EXPORT cairo_FOUND gif_FOUND)

if(LOCKSTEP_LIVE)
  find_package(SQLite3 QUIET)
  lockstep_find(zookeeper LIBRARY zookeeper_mt HEADERS zookeeper/zookeeper.h)  # It has no package files.
  target_compile_definitions(lockstep_zookeeper INTERFACE THREADED)  # else no synchronous calls
  if(zookeeper_FOUND)
    file(STRINGS ${ZOOKEEPER_ZOOKEEPER_H_FOLDER}/zookeeper/zookeeper.h newest_call REGEX zoo_acreate2_ttl)
    if(NOT newest_call)
      set(zookeeper_FOUND FALSE)
    endif()
  endif()
  set(LOCKSTEP_WITH_LIVE_NEEDS "live runs")
  set(zookeeper_NEEDS "ZooKeeper's C client, version 3.5.6 or newer")
  lockstep_find(asio PKG_CONFIG asio HEADER_ONLY HEADERS asio.hpp)
  lockstep_find(hiredis PACKAGE hiredis hiredis::hiredis PKG_CONFIG hiredis LIBRARY hiredis HEADERS hiredis/hiredis.h)
endif()
lockstep_optional(LIVE SQLite3_FOUND zookeeper_FOUND asio_FOUND hiredis_FOUND)

if(LOCKSTEP_CLASSROOM AND LOCKSTEP_WITH_LIVE)
  # Its types depend on the macros that it was compiled with, which only its package files know.
  lockstep_find(httplib PACKAGE httplib httplib::httplib PKG_CONFIG cpp-httplib HEADERS httplib.h)
  # Newer headers call OpenSSL, which its pkg-config file lists as a private dependency.
  get_target_property(httplib_macros lockstep_httplib INTERFACE_COMPILE_DEFINITIONS)
  if(httplib_macros MATCHES CPPHTTPLIB_OPENSSL_SUPPORT)
    lockstep_use_pkg_config(lockstep_httplib libcrypto)
  endif()
  lockstep_find(qrencode PKG_CONFIG libqrencode LIBRARY qrencode HEADERS qrencode.h)
endif()
lockstep_optional(CLASSROOM LOCKSTEP_WITH_LIVE httplib_FOUND qrencode_FOUND)

# ---- One library a folder ------------------------------------------------------------------------

target_link_libraries(lockstep_house INTERFACE nlohmann_json::nlohmann_json fmt::fmt)
target_compile_definitions(lockstep_house INTERFACE LOCKSTEP_WITH_LIVE=${LOCKSTEP_WITH_LIVE})
set(LOCKSTEP_WITH_WATCH ${LOCKSTEP_WITH_LIVE})
set(LOCKSTEP_WITH_GRADE ${LOCKSTEP_WITH_LIVE})
include(cmake/layers.cmake)
include(cmake/optimization.cmake)
# Only gui and the layers above it use these optional parts.
target_compile_definitions(lockstep_gui PUBLIC
  LOCKSTEP_WITH_EXPORT=${LOCKSTEP_WITH_EXPORT} LOCKSTEP_WITH_CLASSROOM=${LOCKSTEP_WITH_CLASSROOM})

set(message_catalogs ${CMAKE_BINARY_DIR}/message_catalogs.cpp)
add_custom_command(OUTPUT ${message_catalogs}
  COMMAND ${CMAKE_COMMAND} -DCATALOGS=${CMAKE_SOURCE_DIR}/assets/i18n -DOUTPUT=${message_catalogs}
          -P ${CMAKE_SOURCE_DIR}/cmake/messages.cmake
  DEPENDS assets/i18n/en.json assets/i18n/zh.json cmake/messages.cmake
  VERBATIM)
target_sources(lockstep_i18n PRIVATE ${message_catalogs})

# lockstep_source_folder(FILE FOLDER): defines platform::kSourceFolder in an object file of its own.
function(lockstep_source_folder file folder)
  file(CONFIGURE OUTPUT ${file} @ONLY CONTENT
       "namespace lockstep::platform { extern const char kSourceFolder[] = R\"path(@folder@)path\"; }\n")
  set_source_files_properties(${file} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()
set(source_folder ${CMAKE_BINARY_DIR}/source_folder.cpp)
if(WIN32)  # The checkout is on another system.
  lockstep_source_folder(${source_folder} "")
else()
  lockstep_source_folder(${source_folder} ${CMAKE_SOURCE_DIR})
endif()
target_sources(lockstep_platform PRIVATE ${source_folder})
if(WIN32)  # See app/platform/windows/utf8_paths.cpp.
  set(codecvt_do_in _ZNKSt7codecvtIwciE5do_inERiPKcS3_RS3_PwS5_RS5_)
  target_link_options(lockstep_platform INTERFACE LINKER:--wrap=${codecvt_do_in},--undefined=__wrap_${codecvt_do_in})
endif()

# Only the code that a profile shows to be hot is optimized; see "Build" in docs/dev/architecture.md.
foreach(layer sim recipes explore base)
  lockstep_optimize(${layer})
endforeach()
lockstep_optimize(trace EXCEPT "formats/|metrics/|json_|summary/.*_text|summary/harm_words|summary/masters")
lockstep_optimize(play EXCEPT "breaker/|counterexample/|worst_case/|retelling|fault_script")
lockstep_optimize(scenario ONLY "parse|plain_json")
lockstep_optimize(course ONLY "search/ranking")

lockstep_split(scene "views" "timeline" "motion|flex")
lockstep_split(gui "backend|widgets|model|automation" "player|sandbox" "study|interview|teaching")

lockstep_uses(recipes lockstep_utfcpp)
lockstep_uses(base lockstep_utfcpp)
lockstep_uses(scenario lockstep_valijson)
lockstep_uses(archive lockstep_libzip)
lockstep_uses(explore Threads::Threads)
lockstep_uses(course lockstep_md4c)
lockstep_uses(export lockstep_cairo lockstep_gif)
lockstep_uses(gui lockstep_imgui lockstep_stb lockstep_glad lockstep_glfw ${desktop_libraries} Threads::Threads
              ${CMAKE_DL_LIBS})
set_source_files_properties(app/gui/backend/input_method_x11.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
target_compile_definitions(lockstep_glad INTERFACE GLFW_INCLUDE_NONE)  # OpenGL: glad's headers only

lockstep_uses(live lockstep_zookeeper lockstep_hiredis SQLite3::SQLite3 Threads::Threads)
lockstep_uses(watch lockstep_zookeeper)
lockstep_uses(classroom lockstep_httplib lockstep_qrencode)
if(LOCKSTEP_WITH_LIVE)
  target_link_libraries(lockstep_live PUBLIC lockstep_asio)
endif()

# ---- The program ---------------------------------------------------------------------------------

if(EMSCRIPTEN)
  add_subdirectory(packaging/web)
  return()
endif()

target_link_libraries(lockstep_cli PUBLIC lockstep_cli11)
add_library(lockstep_main OBJECT app/main.cpp)
target_link_libraries(lockstep_main INTERFACE lockstep_optimized)
target_link_libraries(lockstep_main PUBLIC lockstep_cli)
target_precompile_headers(lockstep_main REUSE_FROM lockstep_headers)
add_executable(lockstep)
target_link_libraries(lockstep PRIVATE lockstep_main)
if(LOCKSTEP_SANITIZED)
  target_sources(lockstep PRIVATE cmake/keep_loaded.cpp)
elseif(WIN32)  # See packaging/windows/make_zip.
  include(packaging/windows/resources.cmake)
else()
  add_subdirectory(packaging)
endif()

if(LOCKSTEP_FUZZ)
  add_subdirectory(tests/fuzz)
endif()

if(LOCKSTEP_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
