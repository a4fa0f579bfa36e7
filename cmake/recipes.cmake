# Embeds the recipes of services, so that the program needs no file beside it.
file(GLOB recipe_files CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/real/recipes/*.yaml)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${recipe_files})
set(recipe_entries "")
foreach(path ${recipe_files})
  file(READ ${path} recipe_text)
  cmake_path(GET path STEM recipe_name)
  string(APPEND recipe_entries "{\"${recipe_name}\", R\"recipe(${recipe_text})recipe\"},\n")
endforeach()
file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/built_in_recipes.cc @ONLY CONTENT [[
#include <map>
#include <string>
namespace wavetank::real {
std::map<std::string, std::string> built_in_recipes() { return {@recipe_entries@}; }
}
]])
target_sources(${wavetank_prefix}real PRIVATE ${PROJECT_BINARY_DIR}/built_in_recipes.cc)
