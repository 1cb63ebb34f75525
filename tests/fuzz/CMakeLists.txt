# NAME_fuzzer.cpp becomes the libFuzzer program fuzz_NAME. See README.md.

# The parsers of the live and classroom layers, so that the rest of those layers need not be compiled.
set(parsers classroom/doorkeeper live/system/address live/system/sockets live/zookeeper/election_greeting
            live/zookeeper/packet_decoder live/zookeeper/truth live/zookeeper/txnlog live/zookeeper/zookeeper_request
            live/zookeeper/greeting live/zookeeper/zookeeper_guard live/system/descriptor_io
            live/system/posix/descriptors)
list(TRANSFORM parsers REPLACE ".+" "${CMAKE_SOURCE_DIR}/app/\\0.cpp")
add_library(live_parsers STATIC ${parsers})
add_library(fuzzer_support STATIC bounded_run.cpp json_mutator.cpp)
foreach(library live_parsers fuzzer_support)
  target_link_libraries(${library} PUBLIC lockstep_play)
  target_precompile_headers(${library} REUSE_FROM lockstep_headers)
  set_target_properties(${library} PROPERTIES UNITY_BUILD OFF)
endforeach()

file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_fuzzer.cpp)
foreach(source IN LISTS sources)
  string(REPLACE _fuzzer.cpp "" name ${source})
  add_executable(fuzz_${name} ${source})
  target_link_libraries(fuzz_${name} PRIVATE live_parsers fuzzer_support)
  target_link_options(fuzz_${name} PRIVATE -fsanitize=fuzzer)
  target_precompile_headers(fuzz_${name} REUSE_FROM lockstep_headers)
endforeach()
target_sources(fuzz_frames PRIVATE fake_peer.cpp)
target_link_options(fuzz_frames PRIVATE LINKER:--wrap=connect,--wrap=send)
target_link_libraries(fuzz_trace PRIVATE lockstep_storyboard)
