# Gives lockstep.exe its manifest, icon and version.

set(icon ${CMAKE_BINARY_DIR}/lockstep.ico)
set(draw_icon)
set(icon_pictures)
foreach(size 16 24 32 48 64 256)
  list(APPEND draw_icon COMMAND rsvg-convert -w ${size} -h ${size} -o icon-${size}.png
                                ${CMAKE_SOURCE_DIR}/packaging/lockstep.svg)
  list(APPEND icon_pictures icon-${size}.png)
endforeach()
add_custom_command(OUTPUT ${icon} ${draw_icon} COMMAND icotool --create --output ${icon} ${icon_pictures}
                   DEPENDS packaging/lockstep.svg VERBATIM)

set(resources ${CMAKE_BINARY_DIR}/lockstep.rc)
configure_file(${CMAKE_CURRENT_LIST_DIR}/lockstep.rc.in ${resources} @ONLY)
set_source_files_properties(${resources} PROPERTIES OBJECT_DEPENDS "${icon};${CMAKE_CURRENT_LIST_DIR}/lockstep.manifest")
target_sources(lockstep PRIVATE ${resources})
