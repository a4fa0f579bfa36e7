# The target wavetank-optimized: the program for the package, with profile-guided and link-time optimisation.
#
# The busy units (module.cmake) are compiled twice more: with counters for a training run, and then with its profile.
# Those objects are linked before the ordinary libraries, which supply all other code and are installed unchanged.
add_library(exit_with_profile OBJECT EXCLUDE_FROM_ALL tools/cmake/training/exit_with_profile.cc)  # also for clang-tidy
file(REMOVE ${PROJECT_BINARY_DIR}/CPackOptimized.cmake)
if(NOT CMAKE_CXX_COMPILER_ID STREQUAL "GNU" OR NOT CMAKE_BUILD_TYPE STREQUAL "Release" OR CMAKE_CROSSCOMPILING)
  return()
endif()

set(profile ${PROJECT_BINARY_DIR}/profile)
get_property(busy_modules GLOBAL PROPERTY wavetank_busy_modules)
# The training does not reach the supervisor, and link-time optimisation does not see the symbols of its assembly code.
list(REMOVE_ITEM busy_modules supervisor)

# wavetank_second_build(NAME OPTION...): the program wavetank-NAME, whose busy units are compiled with the options.
function(wavetank_second_build name)
  add_executable(wavetank-${name} EXCLUDE_FROM_ALL)
  foreach(module ${busy_modules})
    get_target_property(units ${module} WAVETANK_BUSY)
    get_target_property(headers ${module} PRECOMPILE_HEADERS_REUSE_FROM)
    if(NOT headers)
      set(headers ${module})
    endif()
    add_library(${module}-${name} OBJECT EXCLUDE_FROM_ALL ${units})
    get_target_property(libraries ${module} LINK_LIBRARIES)
    target_link_libraries(${module}-${name} PRIVATE ${module} ${libraries})
    wavetank_compile(${module}-${name} REUSE_FROM ${headers})
    # -dumpdir gives a unit the same profile file in both builds. The first build of each unit has the warnings.
    target_compile_options(${module}-${name} PRIVATE ${ARGN} "SHELL:-dumpdir ${profile}/${module}-" -w)
    # At link time, the mod/ref analysis of g++ 12 can conclude that std::map::at does not read its key, and the
    # caller then never stores it. Both builds go without the analysis, so that the profile matches the code.
    target_compile_options(${module}-${name} PRIVATE -fno-ipa-modref)
    # ccache would not see the profile.
    set_target_properties(${module}-${name} PROPERTIES CXX_COMPILER_LAUNCHER "" EXPORT_COMPILE_COMMANDS OFF)
    target_sources(wavetank-${name} PRIVATE $<TARGET_OBJECTS:${module}-${name}>)
  endforeach()
  target_link_libraries(wavetank-${name} main)
endfunction()

wavetank_second_build(instrumented -fprofile-generate)
target_sources(wavetank-instrumented PRIVATE $<TARGET_OBJECTS:exit_with_profile>)
target_link_options(wavetank-instrumented PRIVATE -fprofile-generate LINKER:--wrap=_exit)

add_custom_command(
  OUTPUT ${profile}/trained
  COMMAND ${CMAKE_COMMAND} -E rm -rf ${profile}
  COMMAND ${CMAKE_COMMAND} -E make_directory ${profile}/work
  COMMAND ${CMAKE_COMMAND} -E chdir ${profile}/work bash ${PROJECT_SOURCE_DIR}/tools/cmake/training/train.sh
          $<TARGET_FILE:wavetank-instrumented> ${PROJECT_SOURCE_DIR}
  COMMAND ${CMAKE_COMMAND} -E touch ${profile}/trained
  DEPENDS wavetank-instrumented tools/cmake/training/train.sh
  COMMENT "Recording a profile"
  VERBATIM)
add_custom_target(profile DEPENDS ${profile}/trained)

# Partial training: code that the training does not reach is optimised as usual, and not for size.
# Correction: GCC 16 can read a branch's counter as that of its other edge, and would stop at the negative count that
# results. Counts only guide the optimiser.
wavetank_second_build(optimized -fprofile-use -fprofile-partial-training -fprofile-correction -flto)
target_link_options(wavetank-optimized PRIVATE -flto=auto ${wavetank_determinism_options} -w -s)
set_target_properties(wavetank-optimized PROPERTIES BUILD_RPATH "$<TARGET_PROPERTY:wavetank,INSTALL_RPATH>")
foreach(module ${busy_modules})
  add_dependencies(${module}-optimized profile)
endforeach()

# With this configuration, cpack installs the optimised program last, over the ordinary one.
install(PROGRAMS $<TARGET_FILE:wavetank-optimized> TYPE BIN RENAME wavetank COMPONENT optimized EXCLUDE_FROM_ALL)
file(WRITE ${PROJECT_BINARY_DIR}/CPackOptimized.cmake "include(\"${PROJECT_BINARY_DIR}/CPackConfig.cmake\")
list(APPEND CPACK_INSTALL_CMAKE_PROJECTS \"${PROJECT_BINARY_DIR}\" wavetank optimized /)
")
