# Debian's libraft-dev under test. This is a project of its own: copy the folder and build it anywhere.
cmake_minimum_required(VERSION 4.4)
project(libraft-sim LANGUAGES CXX)

# Uses the installed package, or else builds Wavetank from the repository given with -DWAVETANK_GIT=URL.
if(WAVETANK_GIT)
  set(WAVETANK_TAG main CACHE STRING "The branch, tag or commit of Wavetank")
  include(FetchContent)
  FetchContent_Declare(wavetank GIT_REPOSITORY ${WAVETANK_GIT} GIT_TAG ${WAVETANK_TAG})
  FetchContent_MakeAvailable(wavetank)
else()
  find_package(wavetank 0.1 REQUIRED)
endif()

find_package(PkgConfig REQUIRED)
pkg_check_modules(raft REQUIRED IMPORTED_TARGET raft=0.15.0)  # Debian 12; later versions have other structs

add_executable(libraft-sim main.cc client.cc heap.cc journal.cc server.cc simulated_io.cc wire.cc)
target_link_libraries(libraft-sim PRIVATE wavetank::wavetank PkgConfig::raft)

enable_testing()
wavetank_add_scenarios(libraft-sim scenarios SEEDS 6 OPTIONS --check-determinism 1)
