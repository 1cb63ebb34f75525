# cmake --install and cpack -G DEB; see docs/installing.md.

# The same objects as build/lockstep, linked without the path of the checkout.
lockstep_source_folder(${CMAKE_CURRENT_BINARY_DIR}/no_source_folder.cpp "")
add_executable(lockstep_installed ${CMAKE_CURRENT_BINARY_DIR}/no_source_folder.cpp)
target_link_libraries(lockstep_installed PRIVATE lockstep_main)
target_link_options(lockstep_installed PRIVATE -static-libstdc++)  # The downloads run on systems with an older GCC.
set_target_properties(lockstep_installed PROPERTIES
  OUTPUT_NAME lockstep RUNTIME_OUTPUT_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR})
add_custom_command(TARGET lockstep_installed POST_BUILD
  COMMAND ${CMAKE_COMMAND} -E env LC_ALL=C ./lockstep generate man > lockstep.1
  COMMAND gzip -9nf lockstep.1
  COMMAND ./lockstep generate bash > lockstep.bash
  VERBATIM)

# The program looks for this folder relative to itself. With the prefix ~/.local, share/lockstep is the user's own data.
# The layout follows the checkout, so that the manual's links work.
set(course share/lockstep-course)
install(TARGETS lockstep_installed DESTINATION bin)
install(DIRECTORY ../assets ../docs ../lessons DESTINATION ${course} PATTERN i18n EXCLUDE PATTERN __pycache__ EXCLUDE)
install(DIRECTORY ../recipes/examples DESTINATION ${course}/recipes PATTERN __pycache__ EXCLUDE)
install(DIRECTORY ../tests/reports DESTINATION ${course}/tests FILES_MATCHING PATTERN *.json)
install(FILES ../README.md ../README.zh-CN.md ../CHANGELOG.md ../CONTRIBUTING.md ../LICENSE
  DESTINATION ${course})
file(CREATE_LINK ../../lockstep-course ${CMAKE_CURRENT_BINARY_DIR}/manual SYMBOLIC)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/manual DESTINATION share/doc/lockstep)
install(FILES ../LICENSE DESTINATION share/doc/lockstep RENAME copyright)
install(FILES lockstep.desktop DESTINATION share/applications)
install(FILES lockstep.svg DESTINATION share/icons/hicolor/scalable/apps)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/lockstep.1.gz DESTINATION share/man/man1)
install(FILES ${CMAKE_CURRENT_BINARY_DIR}/lockstep.bash DESTINATION share/bash-completion/completions RENAME lockstep)

set(CPACK_GENERATOR DEB)
set(CPACK_STRIP_FILES ON)
set(CPACK_PACKAGE_CONTACT "Lockstep maintainers")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "learn distributed locks by running them")
set(CPACK_PACKAGE_DESCRIPTION "An interactive course on ZooKeeper and Redis locks, in Chinese and English,
with simulated and real clients.")
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "fonts-noto-cjk, fonts-dejavu-core, fonts-font-awesome, libgl1, libgl1-mesa-dri")
if(LOCKSTEP_WITH_LIVE)
  string(APPEND CPACK_DEBIAN_PACKAGE_DEPENDS ", libzookeeper-java, default-jre-headless, redis-tools")
endif()
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS "default-jdk-headless, libcurator-recipes-java")
set(CPACK_DEBIAN_PACKAGE_SUGGESTS "python3-kazoo, ffmpeg")
include(CPack)
