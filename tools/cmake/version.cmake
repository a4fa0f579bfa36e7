# What the program says of itself: version, commit, kind of build, and where its catalogue is from where it stands.

# The commit is looked up in every build and written into one small file of its own, which changes only when it does.
add_custom_target(
  ${wavetank_prefix}look_up_commit
  COMMAND ${CMAKE_COMMAND} -D SOURCE=${PROJECT_SOURCE_DIR} -D OUTPUT=${PROJECT_BINARY_DIR}/commit.cc
          -P ${PROJECT_SOURCE_DIR}/tools/cmake/write_commit.cmake
  BYPRODUCTS ${PROJECT_BINARY_DIR}/commit.cc
  COMMENT "Looking up the commit"
  VERBATIM)
add_library(${wavetank_prefix}commit STATIC ${PROJECT_BINARY_DIR}/commit.cc)
target_compile_features(${wavetank_prefix}commit PRIVATE cxx_std_23)
set_target_properties(${wavetank_prefix}commit PROPERTIES EXPORT_NAME commit)
add_dependencies(${wavetank_prefix}commit ${wavetank_prefix}look_up_commit)
target_link_libraries(${wavetank_prefix}cli PRIVATE ${wavetank_prefix}commit)

# Relative to the program's folder, so that an installation can be moved as a whole.
file(RELATIVE_PATH installed_catalog ${CMAKE_INSTALL_FULL_BINDIR} ${CMAKE_INSTALL_FULL_DATADIR}/wavetank/catalog)
set_source_files_properties(
  cli/common/build.cc PROPERTIES COMPILE_DEFINITIONS
  "WAVETANK_VERSION=\"${PROJECT_VERSION}\";WAVETANK_BUILD_TYPE=\"${CMAKE_BUILD_TYPE}\";WAVETANK_INSTALLED_CATALOG=\"${installed_catalog}\"")
