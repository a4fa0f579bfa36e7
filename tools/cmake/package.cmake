# A Debian package of what is installed: cpack, or `./dev package`, which also tries it on a bare system.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME wavetank)
set(CPACK_PACKAGE_VENDOR "The Wavetank developers")
set(CPACK_PACKAGE_CONTACT "The Wavetank developers <nobody@wavetank.invalid>")
set(CPACK_PACKAGE_DESCRIPTION_SUMMARY "deterministic fault-injection simulator for stream processing")
set(CPACK_PACKAGE_DESCRIPTION
    "Wavetank runs real Kafka applications under crashes, partitions and delays, to
find the records that they lose or duplicate. It also runs models of Flink,
Kafka Streams, Spark and other systems, to predict their recovery at production
size, and checks the output of a real pipeline against its input.
The package includes a C++ library that runs other systems in the simulator.")
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION devel)
set(CPACK_DEBIAN_COMPRESSION_TYPE xz)
set(CPACK_DEBIAN_PACKAGE_CONTROL_STRICT_PERMISSION ON)
set(CPACK_INSTALL_DEFAULT_DIRECTORY_PERMISSIONS OWNER_READ OWNER_WRITE OWNER_EXECUTE GROUP_READ GROUP_EXECUTE
                                                WORLD_READ WORLD_EXECUTE)

# What find_package(wavetank) looks for, what its static libraries are linked with, and what is loaded at run time.
string(JOIN ", " CPACK_DEBIAN_PACKAGE_DEPENDS
       "libboost1.81-dev | libboost1.83-dev | libboost1.88-dev | libboost1.90-dev" libfmt-dev
       libmuparser-dev libpugixml-dev librapidcheck-dev libsimdjson-dev libsqlite3-dev libssl-dev libxxhash-dev
       libyaml-cpp-dev libyaml-dev libzstd-dev nlohmann-json3-dev zlib1g-dev "libcurl4 | libcurl4t64" libpq5)
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS iproute2)  # for real runs
set(CPACK_DEBIAN_PACKAGE_SUGGESTS graphviz)

# dpkg-shlibdeps finds the packages that the program needs, but only on a machine of the program's own kind. Elsewhere
# cpack -D CPACK_DEBIAN_PACKAGE_DEPENDS=… must say them.
if(CMAKE_CROSSCOMPILING)
  set(CPACK_DEBIAN_PACKAGE_ARCHITECTURE arm64)
else()
  set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
endif()

# Debian's own libstdc++ is too old for the program.
execute_process(COMMAND ${CMAKE_CXX_COMPILER} -print-file-name=libstdc++.so.6 OUTPUT_VARIABLE standard_library
                OUTPUT_STRIP_TRAILING_WHITESPACE)
install(CODE "execute_process(COMMAND_ERROR_IS_FATAL ANY COMMAND \"${CMAKE_STRIP}\" \"${standard_library}\"
                              -o \"${PROJECT_BINARY_DIR}/package/libstdc++.so.6\")" COMPONENT debian EXCLUDE_FROM_ALL)
install(FILES ${PROJECT_BINARY_DIR}/package/libstdc++.so.6 DESTINATION ${CMAKE_INSTALL_LIBDIR}/wavetank
        COMPONENT debian EXCLUDE_FROM_ALL)

# Debian looks for the licence in a file of this name. It includes those of the header-only and static libraries.
set(copyright ${PROJECT_BINARY_DIR}/copyright)
configure_file(LICENSE ${copyright} COPYONLY)
foreach(library libcli11-dev librapidcheck-dev libxxhash-dev nlohmann-json3-dev)
  if(EXISTS /usr/share/doc/${library}/copyright)
    file(READ /usr/share/doc/${library}/copyright text)
    file(APPEND ${copyright} "\n\nParts of ${library}, under these terms:\n\n${text}")
  endif()
endforeach()
file(APPEND ${copyright} "\n\nlibstdc++.so.6 is from GCC ${CMAKE_CXX_COMPILER_VERSION}, whose source is at https://gcc.gnu.org. "
                         "Its terms are\n/usr/share/common-licenses/GPL-3, with the GCC Runtime Library Exception 3.1.\n")
install(FILES ${copyright} DESTINATION ${CMAKE_INSTALL_DOCDIR} COMPONENT debian EXCLUDE_FROM_ALL)
install(FILES cli/common/completion/_wavetank DESTINATION ${CMAKE_INSTALL_DATADIR}/zsh/vendor-completions COMPONENT debian
        EXCLUDE_FROM_ALL)
set(CPACK_INSTALL_CMAKE_PROJECTS "${PROJECT_BINARY_DIR};wavetank;ALL;/;${PROJECT_BINARY_DIR};wavetank;debian;/")
include(CPack)
