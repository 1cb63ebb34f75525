# Programs that measure; tests/bench/run builds and runs them, the default build leaves them out.
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/tests/bench)
add_compile_options(-O2)

add_library(bench_shared STATIC measure.cpp queues.cpp)
target_link_libraries(bench_shared PUBLIC lockstep_play lockstep_cli11 PRIVATE lockstep_utfcpp)
target_include_directories(bench_shared PUBLIC ${CMAKE_SOURCE_DIR}/tests)  # "bench/measure.h"

add_executable(bench_sim bench_sim.cpp)
target_link_libraries(bench_sim PRIVATE bench_shared)

add_executable(bench_web bench_web.cpp)
target_link_libraries(bench_web PRIVATE bench_shared)

add_executable(bench_seek bench_seek.cpp)
target_link_libraries(bench_seek PRIVATE bench_shared)

add_executable(bench_window bench_window.cpp)
target_link_libraries(bench_window PRIVATE bench_shared lockstep_gui lockstep_imgui)

add_executable(bench_sandbox bench_sandbox.cpp)
target_link_libraries(bench_sandbox PRIVATE bench_shared lockstep_gui lockstep_imgui)

add_executable(bench_start bench_start.cpp)
target_link_libraries(bench_start PRIVATE bench_shared lockstep_gui lockstep_imgui)

add_executable(bench_search bench_search.cpp)
target_link_libraries(bench_search PRIVATE bench_shared lockstep_course)

add_executable(bench_explore bench_explore.cpp explored_lessons.cpp)
target_link_libraries(bench_explore PRIVATE bench_shared lockstep_course)
target_compile_definitions(bench_explore PRIVATE ZKLOCK_MODEL="${CMAKE_CURRENT_SOURCE_DIR}/zklock.pml"
                                                 LOCKSTEP_BINARY="$<TARGET_FILE:lockstep>")
add_dependencies(bench_explore lockstep)

# These get the same copy of each template as the program.
foreach(name sim seek window sandbox start search explore)
  target_link_libraries(bench_${name} PRIVATE lockstep_optimized)
endforeach()

if(TARGET lockstep_contenders)
  add_executable(bench_live bench_live.cpp)
  target_link_libraries(bench_live PRIVATE bench_shared lockstep_contenders)

  add_executable(bench_grade bench_grade.cpp)
  target_link_libraries(bench_grade PRIVATE bench_shared lockstep_grade)
endif()

if(LOCKSTEP_WITH_CLASSROOM)
  add_executable(bench_classroom bench_classroom.cpp)
  target_link_libraries(bench_classroom PRIVATE lockstep_house lockstep_httplib Threads::Threads)
  add_dependencies(bench_classroom lockstep)
endif()
add_custom_target(bench_voting)  # a script that runs the program
add_dependencies(bench_voting lockstep)

add_custom_target(bench_export)  # likewise
add_dependencies(bench_export lockstep)

add_custom_target(bench_commands)  # likewise
add_dependencies(bench_commands lockstep)

add_custom_target(bench_features)  # likewise
add_dependencies(bench_features lockstep)

add_custom_target(bench_build)  # a script that builds in a temporary folder
