# A Multi-Paxos key-value store under test. This is a project of its own: copy the folder and build it anywhere.
cmake_minimum_required(VERSION 4.4)
project(paxos LANGUAGES CXX)

# Uses the installed package, or else builds Wavetank from the repository given with -DWAVETANK_GIT=URL.
if(WAVETANK_GIT)
  set(WAVETANK_TAG main CACHE STRING "The branch, tag or commit of Wavetank")
  include(FetchContent)
  FetchContent_Declare(wavetank GIT_REPOSITORY ${WAVETANK_GIT} GIT_TAG ${WAVETANK_TAG})
  FetchContent_MakeAvailable(wavetank)
else()
  find_package(wavetank 0.1 REQUIRED)
endif()

add_executable(paxos main.cc client.cc journal.cc replica.cc)
target_link_libraries(paxos PRIVATE wavetank::wavetank)

enable_testing()
wavetank_add_scenarios(paxos scenarios SEEDS 10)
