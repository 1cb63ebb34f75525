# How a release build is optimized. Most code runs rarely, and is compiled as quickly as possible. lockstep_optimize
# marks the rest, through the target property LOCKSTEP_HOT.

if(CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # -O2 takes half as long again to compile, and the hot code spends much of its time in the C and C++ libraries.
  set(hot_flags -O1 -fno-plt)
  # -Og compiles faster than -O0, because it emits fewer functions. These passes of it gain little.
  set(cold_flags -fno-cprop-registers -fno-dce -fno-forward-propagate -fno-guess-branch-probability -fno-ipa-reference
                 -fno-reorder-blocks -fno-shrink-wrap -fno-thread-jumps -fno-tree-ccp -fno-tree-copy-prop
                 -fno-tree-fre -fno-tree-slsr)
else()
  set(hot_flags -O2)
  set(cold_flags)
endif()
set(is_hot $<BOOL:$<TARGET_PROPERTY:LOCKSTEP_HOT>>)
target_compile_options(lockstep_house INTERFACE
  "$<$<AND:$<CONFIG:Release>,${is_hot}>:${hot_flags}>"
  "$<$<AND:$<CONFIG:Release>,$<NOT:${is_hot}>>:${cold_flags}>")

# A precompiled header fits only one optimization level.
lockstep_precompile(lockstep_hot_headers)
set_target_properties(lockstep_hot_headers PROPERTIES LOCKSTEP_HOT ON)

# The linker keeps the first copy of each template. A program that links this target first gets the optimized copies.
add_library(lockstep_optimized INTERFACE)

# lockstep_optimize(NAME [ONLY REGEX | EXCEPT REGEX]): optimizes a layer, or only some of its files. REGEX matches the
# start of a path within the layer. Those files become a unit of their own, which parses the headers again.
function(lockstep_optimize name)
  cmake_parse_arguments(files "" "ONLY;EXCEPT" "" ${ARGN})
  set(layer lockstep_${name})
  set(hot_target ${layer})
  if(files_ONLY OR files_EXCEPT)
    get_target_property(cold_sources ${layer} SOURCES)
    set(hot_sources ${cold_sources})
    if(files_ONLY)
      list(FILTER hot_sources INCLUDE REGEX "/app/${name}/(${files_ONLY})")
    else()
      list(FILTER hot_sources EXCLUDE REGEX "/app/${name}/(${files_EXCEPT})")
    endif()
    list(REMOVE_ITEM cold_sources ${hot_sources})

    set(hot_target ${layer}_hot)
    add_library(${hot_target} OBJECT ${hot_sources})
    target_link_libraries(${hot_target} PRIVATE lockstep_house)
    set_target_properties(${hot_target} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
    set_target_properties(${layer} PROPERTIES SOURCES "$<TARGET_OBJECTS:${hot_target}>;${cold_sources}")
  endif()
  set_target_properties(${hot_target} PROPERTIES LOCKSTEP_HOT ON PRECOMPILE_HEADERS_REUSE_FROM lockstep_hot_headers)
  add_dependencies(${hot_target} lockstep_hot_headers)
  target_link_libraries(lockstep_optimized INTERFACE $<TARGET_OBJECTS:${hot_target}> ${layer})
  set_property(GLOBAL APPEND PROPERTY LOCKSTEP_OPTIMIZED_OBJECTS $<TARGET_OBJECTS:${hot_target}>)
endfunction()
