# Embeds text files in a module, so that the program needs no file beside it.

# wavetank_embed(MODULE NAME GLOB FILENAME|STEM): defines the function wavetank::MODULE::NAME(). It returns the text of
# each file that matches GLOB, by the file's name with or without its extension.
function(wavetank_embed module name glob key_part)
  file(GLOB paths CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${glob})
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${paths})
  set(entries "")
  foreach(path ${paths})
    file(READ ${path} text)
    cmake_path(GET path ${key_part} key)
    string(APPEND entries "{\"${key}\", R\"embedded(${text})embedded\"},\n")
  endforeach()
  file(CONFIGURE OUTPUT ${PROJECT_BINARY_DIR}/${name}.cc @ONLY CONTENT [[
#include <map>
#include <string>
namespace wavetank::@module@ {
std::map<std::string, std::string> @name@() { return {@entries@}; }
}
]])
  target_sources(${wavetank_prefix}${module} PRIVATE ${PROJECT_BINARY_DIR}/${name}.cc)
endfunction()
