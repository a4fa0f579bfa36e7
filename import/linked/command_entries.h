// The options of a command line, or of a variable such as JAVA_OPTS, as keys of their own.
#pragma once

#include <vector>

#include "import/linked/file_entries.h"

namespace wavetank::imports {

/// An entry for each option and each positional argument, named as in "args[--topic]", "args[-Dname]" and "args[2]".
/// `owner` has the name and the place of the whole command. The script after `sh -c` is split too.
std::vector<FileEntry> entries_of_command(const FileEntry& owner, const Command& words);

}  // namespace wavetank::imports
