# Wavetank: one static library per module, the library for other projects, the command-line program and the tests.
cmake_minimum_required(VERSION 4.4)
project(wavetank VERSION 0.7.0 LANGUAGES CXX)

option(WAVETANK_BUILD_PROGRAM "Build the wavetank program and its built-in systems" ${PROJECT_IS_TOP_LEVEL})
option(WAVETANK_BUILD_TESTS "Build the tests (needs GoogleTest; top level only)" ${PROJECT_IS_TOP_LEVEL})
option(WAVETANK_BUILD_BENCHMARKS "Build the benchmarks (needs Google Benchmark; top level only)" ${PROJECT_IS_TOP_LEVEL})
option(WAVETANK_INSTALL "Generate install rules" ${PROJECT_IS_TOP_LEVEL})

include(GNUInstallDirs)
include(tools/cmake/compiler.cmake)
include(tools/cmake/joined.cmake)
include(tools/cmake/demo.cmake)
include(tools/cmake/module.cmake)
include(tools/cmake/modules.cmake)
include(tools/cmake/add_scenarios.cmake)

if(WAVETANK_INSTALL)
  include(tools/cmake/install_library.cmake)
  if(WAVETANK_BUILD_PROGRAM)
    include(tools/cmake/install.cmake)
    if(PROJECT_IS_TOP_LEVEL)
      include(tools/cmake/optimized.cmake)
      include(tools/cmake/standalone.cmake)
      include(tools/cmake/package.cmake)
    endif()
  endif()
endif()

if(WAVETANK_BUILD_TESTS OR WAVETANK_BUILD_BENCHMARKS)
  if(NOT PROJECT_IS_TOP_LEVEL OR NOT WAVETANK_BUILD_PROGRAM)
    message(FATAL_ERROR "Wavetank's tests and benchmarks need a top-level build with WAVETANK_BUILD_PROGRAM=ON. "
                        "Set WAVETANK_BUILD_TESTS=OFF and WAVETANK_BUILD_BENCHMARKS=OFF.")
  endif()
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/where.cc CONTENT "// Written by CMakeLists.txt.
#include \"tests/where.h\"
const char* const wavetank::kSourceFolder = \"@PROJECT_SOURCE_DIR@\";
const char* const wavetank::kBuildFolder = \"@PROJECT_BINARY_DIR@\";
" @ONLY)
  add_library(where STATIC ${PROJECT_BINARY_DIR}/where.cc)
  wavetank_compile(where)
endif()
if(WAVETANK_BUILD_TESTS)
  enable_testing()
  include(tools/cmake/tests.cmake)
endif()
if(WAVETANK_BUILD_BENCHMARKS)
  include(tools/cmake/benchmarks.cmake)
endif()
