// What the `wavetank` program adds to the library.
#include "import/file_import.h"
#include "import/flink/secrets.h"
#include "program/commands.h"
#include "real/application/terms.h"
#include "real/spec/application.h"
#include "systems/built_in.h"
#include "systems/fidelity.h"
#include "systems/search/search_spaces.h"
#include "systems/traits.h"
#include "tuning/measure/metrics.h"

namespace wavetank::cli {

const Program& built_in_program() {
  scenarios::use_real_systems(imports::built_in_real_systems());
  static const Program kProgram{
      .systems = systems::built_in_systems(),
      .built_in = true,
      .commands = {import_command(), test_command(), tune_command(), compare_command(), verify_command()},
      .generate_scenario =
          [](uint64_t seed) {
            return systems::traits_of(scenarios::default_system(systems::built_in_systems())).generate_job(seed);
          },
      .search_space = systems::search_space_of,
      .explain =
          [](const std::string& term) {
            return term == "fidelity" ? systems::explain_fidelity()
                                      : tuning::explain_metric(term) + keys::explain_real_key(term) +
                                            real::explain_application(term) + real::explain_check_or_cause(term);
          },
      .redact = [](std::string_view text) { return imports::redact(text); },
      .describe_real = describe_real,
      .run_real = run_on_real_processes,
      .judge_record = judge_record_file,
      .application = &real::application_kind(),
  };
  return kProgram;
}

}  // namespace wavetank::cli
