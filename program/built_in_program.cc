// What the `wavetank` program adds to the library.
#include "import/secrets.h"
#include "program/commands.h"
#include "systems/barrier/search/job_generator.h"
#include "systems/built_in.h"
#include "systems/fidelity.h"
#include "tuning/figures.h"

namespace wavetank::cli {

const Program& built_in_program() {
  static const Program kProgram{
      .systems = systems::built_in_systems(),
      .built_in = true,
      .commands = {import_command(), tune_command(), compare_command(), verify_command()},
      .generate_scenario = [](uint64_t seed) { return barrier::generate_job(seed); },
      .explain =
          [](const std::string& term) {
            return term == "fidelity" ? systems::explain_fidelity() : tuning::explain_metric(term);
          },
      .redact = [](std::string_view text) { return flink::redact(text); },
  };
  return kProgram;
}

}  // namespace wavetank::cli
