# The target wavetank-demo, with which `./dev demo` shows a report before the whole program is built.
#
# It links some of the program's own objects. Only Ninja can build these without the rest of their libraries.

# The sources of its modules that the demo does not need. module.cmake joins them into units of their own.
string(JOIN "|" wavetank_after_demo
       "^engine/(active_replicas|celery|kafka_|pulsar|spark|storm|zookeeper)"
       "^reports/(formats/|compare/|(page|json|verdict)/(sizing|tun|compare|verification)|(json/)?json_)"
       "^reports/(history/history_|text/(annotation|progress))")

function(wavetank_add_demo)
  # Compiling these few sources again is quicker than building the units that they belong to.
  set(sources cli/program/demo.cc cli/common/date.cc cli/common/output.cc cli/common/run_one.cc base/io/config/units.cc
              engine/registry/built_in.cc engine/registry/fidelity.cc engine/registry/key_tables.cc)
  foreach(name course_reductions draws fault_pairs smaller)
    list(APPEND sources harness/search/${name}.cc)
  endforeach()
  wavetank_write_unit(${PROJECT_BINARY_DIR}/joined/demo.cc ${sources})
  add_executable(wavetank-demo ${PROJECT_BINARY_DIR}/joined/demo.cc cli/common/build.cc)
  target_compile_options(wavetank-demo PRIVATE ${wavetank_cold_options})
  wavetank_compile(wavetank-demo REUSE_FROM env)

  foreach(module io io_records_text io_config_yaml io_secrets sim faults harness reports models oracle real_keys
                 kafka_adapter adapter advice flink_adapter)
    # By their paths, because $<TARGET_OBJECTS> would depend on the whole library.
    get_target_property(units ${module} SOURCES)
    string(REPLACE "${PROJECT_BINARY_DIR}/" "" units "${units}")
    list(FILTER units EXCLUDE REGEX "_rest/")
    list(TRANSFORM units REPLACE "^.+" "${PROJECT_BINARY_DIR}/CMakeFiles/${module}.dir/\\0.o")
    target_link_libraries(wavetank-demo ${units})
    get_target_property(libraries ${module} LINK_LIBRARIES)
    list(FILTER libraries EXCLUDE REGEX "^wavetank::")
    list(APPEND third_party ${libraries})
  endforeach()
  target_link_libraries(wavetank-demo env commit ${third_party})
  # Functions that the demo never calls may refer to the sources that it leaves out.
  target_link_options(wavetank-demo PRIVATE LINKER:--gc-sections)
endfunction()
