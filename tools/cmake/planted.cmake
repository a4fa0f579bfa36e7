# The planted defects. Each is a patch to one .cc, and becomes the program wavetank-NAME.
#
# The patched object is linked before the libraries, so its definitions replace the original ones. In a joined unit the
# compiler may have inlined those into other sources. The program therefore also links a second build of that unit, in
# which every function can be replaced (-fPIC, semantic interposition). All defects in one unit share that build.
file(GLOB patches CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/planted/*.patch)
# Those of the detection measurement are built only by name.
file(GLOB unseen CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/detection/defects/*.patch)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${patches})
find_program(WAVETANK_GOLD ld.gold)  # links in a third of the time, and there are hundreds of these programs

# wavetank_replaceable(UNIT VARIABLE): sets VARIABLE to the object library with the second build of a joined unit.
function(wavetank_replaceable unit variable)
  string(REGEX REPLACE "^.*/joined/(.*)/(.*)\\.cc$" "replaceable-\\1-\\2" target ${unit})
  set(${variable} ${target} PARENT_SCOPE)
  if(TARGET ${target})
    return()
  endif()
  add_library(${target} OBJECT EXCLUDE_FROM_ALL ${unit})
  target_link_libraries(${target} main)
  # The first build has the warnings.
  target_compile_options(${target} PRIVATE ${wavetank_cold_options} -fPIC -fsemantic-interposition -w)
  wavetank_compile(${target} REUSE_FROM replaceable_headers)
endfunction()

# A precompiled header is valid only with the same -fPIC.
add_library(replaceable_headers OBJECT EXCLUDE_FROM_ALL ${PROJECT_BINARY_DIR}/where.cc)
target_link_libraries(replaceable_headers env)
target_compile_options(replaceable_headers PRIVATE -Og -fPIC -fsemantic-interposition)
wavetank_compile(replaceable_headers PRIVATE ${wavetank_precompiled_headers})

add_custom_target(planted)
foreach(patch ${patches} ${unseen})
  get_filename_component(name ${patch} NAME_WE)
  file(STRINGS ${patch} source REGEX "^\\+\\+\\+ b/" LIMIT_COUNT 1)
  string(REGEX REPLACE "^\\+\\+\\+ b/([^ \t]+).*$" "\\1" source "${source}")
  set(folder ${PROJECT_BINARY_DIR}/planted/${name})
  add_custom_command(
    OUTPUT ${folder}/${source}
    COMMAND ${CMAKE_COMMAND} -E rm -rf ${folder}
    COMMAND ${CMAKE_COMMAND} -E copy ${PROJECT_SOURCE_DIR}/${source} ${folder}/${source}
    COMMAND patch --quiet --force -p1 -d ${folder} -i ${patch}
    DEPENDS ${patch} ${PROJECT_SOURCE_DIR}/${source}
    COMMENT "Planting ${name} into ${source}"
    VERBATIM)
  add_executable(wavetank-${name} EXCLUDE_FROM_ALL ${folder}/${source})
  get_property(unit GLOBAL PROPERTY wavetank_unit_of_${source})
  if(unit)
    wavetank_replaceable(${unit} replaceable)
    target_link_libraries(wavetank-${name} $<TARGET_OBJECTS:${replaceable}>)
    add_dependencies(wavetank-${name} ${replaceable})
    target_link_options(wavetank-${name} PRIVATE LINKER:--allow-multiple-definition)
  endif()
  target_link_libraries(wavetank-${name} main)
  if(WAVETANK_JOIN AND source MATCHES "^engine/[^/]+/model/")
    wavetank_compile(wavetank-${name} REUSE_FROM models)
  else()
    wavetank_compile(wavetank-${name} REUSE_FROM env)
  endif()
  target_compile_options(wavetank-${name} PRIVATE ${wavetank_cold_options})  # optimising would outlast its run
  if(WAVETANK_GOLD)
    target_link_options(wavetank-${name} PRIVATE -fuse-ld=gold)
  endif()
  if(patch IN_LIST patches)
    add_dependencies(planted wavetank-${name})
  endif()
endforeach()
