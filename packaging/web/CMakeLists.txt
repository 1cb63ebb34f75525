# Builds lockstep.html and the extra files of a hosted copy.
# The compiler flags and libraries are in cmake/web_libraries.cmake.

set(root ${CMAKE_SOURCE_DIR})
set(backend ${root}/app/gui/backend/web)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
# Debian's Emscripten needs Debian's Node.js modules, which another vendor's Node.js does not find.
set(CMAKE_CXX_LINKER_LAUNCHER ${CMAKE_COMMAND} -E env NODE_PATH=/usr/share/nodejs)
# Higher levels add a slow Binaryen pass. Function names would be most of the module.
add_link_options(-O1 -Wl,--strip-all)
add_link_options(--bind --no-entry -sMODULARIZE -sEXPORT_NAME=createProgram -sENVIRONMENT=web -sWASM_BIGINT
                 -sMIN_WEBGL_VERSION=2 -sMAX_WEBGL_VERSION=2 -sALLOW_MEMORY_GROWTH -sINITIAL_MEMORY=128MB
                 -sTOTAL_STACK=8MB -sDYNAMIC_EXECUTION=0 -sFORCE_FILESYSTEM -sEXPORTED_RUNTIME_METHODS=FS)

file(GLOB_RECURSE course CONFIGURE_DEPENDS ${root}/lessons/*.json ${root}/lessons/*.en.md ${root}/lessons/*.zh.md
     ${root}/assets/editions/*.json ${root}/assets/migration/*.json)
file(GLOB data CONFIGURE_DEPENDS LIST_DIRECTORIES false ${root}/assets/*.json ${root}/assets/templates/*.json
     ${root}/recipes/examples/* ${root}/tests/reports/*.json)
file(GLOB_RECURSE code ${root}/app/*.cpp ${root}/app/*.h ${root}/recipes/*.cpp ${root}/recipes/*.h)
set(catalogs ${root}/assets/i18n/en.json ${root}/assets/i18n/zh.json)

set(fonts ${CMAKE_CURRENT_BINARY_DIR}/fonts)
add_custom_command(OUTPUT ${fonts}.stamp
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/subset_fonts.py ${fonts} ${course} ${data} ${catalogs} ${code}
  DEPENDS subset_fonts.py ${course} ${data} ${catalogs} ${code}
  COMMENT "Subsetting the fonts" VERBATIM)
add_custom_target(web_fonts DEPENDS ${fonts}.stamp)

# lockstep_page(NAME [SCRIPTS_FIRST] [FONTS FOLDER] SCRIPTS FILE... [DATA FILE...]): the target NAME_page, which packs
# the executable NAME into NAME.html.
function(lockstep_page name)
  cmake_parse_arguments(page "SCRIPTS_FIRST" "FONTS" "SCRIPTS;DATA" ${ARGN})
  set(tools ${CMAKE_CURRENT_FUNCTION_LIST_DIR})
  set(output ${CMAKE_BINARY_DIR}/${name}.html)
  list(PREPEND page_SCRIPTS ${backend}/loader.js)
  if(page_SCRIPTS_FIRST)
    set(order --scripts-first)
  endif()
  add_custom_command(OUTPUT ${output}
    COMMAND /usr/bin/python3 ${tools}/make_page.py ${output} $<TARGET_FILE:${name}> ${order}
            --scripts ${page_SCRIPTS} --data ${page_DATA} --fonts ${page_FONTS}
    DEPENDS ${name} web_fonts ${fonts}.stamp ${tools}/make_page.py ${tools}/page.html ${page_SCRIPTS} ${page_DATA}
    COMMENT "Packing ${name}.html" VERBATIM)
  add_custom_target(${name}_page ALL DEPENDS ${output})
endfunction()

# The layout of a picture is the part of the export layer that needs no Cairo.
add_executable(lockstep ${root}/app/export/picture.cpp)
# Only JavaScript calls into the gui layer, so the linker would take nothing from its archive.
get_property(optimized_objects GLOBAL PROPERTY LOCKSTEP_OPTIMIZED_OBJECTS)
target_link_libraries(lockstep PRIVATE ${optimized_objects} $<TARGET_OBJECTS:lockstep_gui> lockstep_gui)
target_link_options(lockstep PRIVATE -sEXPORTED_RUNTIME_METHODS=FS,ENV -Wl,--compress-relocations)
lockstep_page(lockstep SCRIPTS_FIRST FONTS ${fonts} DATA ${course} ${data}
              SCRIPTS ${backend}/compiler.js ${backend}/messages.js ${root}/app/platform/web/files.js
                      ${backend}/input.js ${backend}/touch.js ${backend}/history.js ${backend}/text_version.js
                      ${backend}/host_field.js ${backend}/sharing.js ${backend}/context_loss.js
                      ${backend}/system_glyphs.js ${backend}/presenter.js ${backend}/offline.js ${backend}/page.js)

set(hosted_files lockstep-worker.js lockstep.webmanifest lockstep-icon-180.png lockstep-icon-192.png
                 lockstep-icon-512.png lockstep-icon-maskable.png)
list(TRANSFORM hosted_files PREPEND ${CMAKE_BINARY_DIR}/)
add_custom_command(OUTPUT ${hosted_files}
  COMMAND /usr/bin/python3 ${CMAKE_CURRENT_SOURCE_DIR}/make_hosted_files.py ${CMAKE_BINARY_DIR}
  DEPENDS make_hosted_files.py lockstep-worker.js ${root}/packaging/lockstep.svg
  COMMENT "Writing the service worker, the manifest and the icons" VERBATIM)
add_custom_target(web_hosted_files DEPENDS ${hosted_files})
add_dependencies(lockstep_page web_hosted_files)

add_subdirectory(${root}/tests/bench/web bench EXCLUDE_FROM_ALL)
