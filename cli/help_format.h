// The flags `--help` and `--help-all`, and their layout.
#pragma once

namespace CLI {
class App;
}

namespace wavetank::cli {

/// Call it before commands are added to `app`, because they inherit the flags and the layout.
void use_help_format(CLI::App& app);

}  // namespace wavetank::cli
