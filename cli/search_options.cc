// What CLI11 is told of `wavetank explore`, `wavetank sweep` and `wavetank shrink`.
#include <CLI/CLI.hpp>

#include "cli/options.h"

namespace wavetank::cli {

void describe_explore(CLI::App& explore, Request& request, std::string& seed) {
  explore.add_option("--budget", request.explore.budget, "Wall time after which no further plan is run (2m)")
      ->type_name("TIME");
  explore
      .add_option("--runs", request.explore.most_runs,
                  "So many plans, in place of the time: then results repeat exactly")
      ->type_name("N");
  explore.add_option("--seed", seed, "The seed of all chance (1 unless told)")->type_name("S");
  explore.add_flag_callback(
      "--no-faults", [&request] { request.explore.faults = false; },
      "Injects nothing: what is violated then is a false alarm, or takes no fault");
  explore.add_option("-j,--jobs", request.jobs, "Runs at once (0, or not told: one for each processor)")
      ->type_name("N")
      ->check(CLI::Range(0u, 1024u).description(""));
  explore.add_flag("--shrink{60s}", request.shrink.budget, "Shrinks each failing plan, for at most so long (60s)")
      ->type_name("[=TIME]");
  explore.add_option("--max-fail", request.max_fail, "Stops after so many failing plans (50)")->type_name("N");
  explore
      .add_option("--failures", request.failures,
                  "Keeps each failing plan as a scenario file in this folder (wavetank-failures)")
      ->type_name("DIR");
  add_documents(explore, request, false);
  explore.footer(
      "The faults, and what is expected of recovery times, are not the scenario's own: plans are drawn from all kinds\n"
      "of faults, within what the engine promises to survive. Without a scenario each plan has a job by chance, too:\n"
      "any graph of sources, operators and sinks, with late records and settings of its own.\n"
      "\n"
      "Examples:\n"
      "  wavetank explore\n"
      "  wavetank explore --no-faults --runs 200\n"
      "  wavetank explore my-job.yaml --budget 10m --shrink --html exploration.html\n"
      "  wavetank explore smoke worker-crash-partition --runs 2000 --seed 7 --json results.json\n"
      "\n"
      "Exit codes:\n"
      "  0 everything held   1 violated or not converged   2 usage error or invalid scenario\n"
      "  3 wavetank itself failed, or the engine crashed   5 nothing ran   130 interrupted");
}

void describe_sweep(CLI::App& sweep, Request& request, std::string& seed) {
  sweep.add_option("PATH", request.paths, "One scenario: a file or a name of the built-in catalogue")
      ->required()
      ->type_name("");
  sweep
      .add_option("--fault", request.sweep.faults,
                  "A kind of fault, and how long it lasts (kill=1s); several make a column each")
      ->type_name("KIND[=TIME]")
      ->allow_extra_args(false);
  sweep
      .add_option(
          "--at", request.sweep.places,
          "every:event: each event of the engine but those of progress and of the books (unless told); every:message, "
          "every:disk: "
          "before each message between machines but records and heartbeats, or each disk operation but those on the "
          "input; or a glob: "
          "'checkpoint.*' of events, 'message:store.*', 'disk:sync'; several mean any of them")
      ->type_name("every:KIND|GLOB")
      ->allow_extra_args(false);
  sweep.add_option("--seed", seed, "The seed of all runs (1 unless told)")->type_name("S");
  sweep.add_option("-j,--jobs", request.jobs, "Runs at once (0, or not told: one for each processor)")
      ->type_name("N")
      ->check(CLI::Range(0u, 1024u).description(""));
  sweep.add_flag("--shrink{60s}", request.shrink.budget, "Shrinks what fails, for at most so long each (60s)")
      ->type_name("[=TIME]");
  sweep.add_option("--max-fail", request.max_fail, "Starts no further run after so many failing ones (50)")
      ->type_name("N");
  sweep
      .add_option("--failures", request.failures,
                  "Keeps each failing run as a scenario file in this folder (wavetank-failures; '' keeps none)")
      ->type_name("DIR");
  add_documents(sweep, request, false);
  sweep.footer(
      "Runs the scenario once without its faults, and then once for each event of that run: the fault strikes the "
      "node\n"
      "at which it happens, at that moment; or each message or disk operation, right before which it strikes.\n"
      "Any kind of fault will do that takes nodes or links and nothing else.\n"
      "\n"
      "Examples:\n"
      "  wavetank sweep smoke\n"
      "  wavetank sweep smoke --fault kill --fault power_off=5s --fault partition=3s\n"
      "  wavetank sweep my-job.yaml --at 'checkpoint.*' --at 'sink.*' --html sweep.html\n"
      "  wavetank sweep smoke --at every:disk --fault power_off\n"
      "\n"
      "Exit codes:\n"
      "  0 everything held   1 violated or not converged   2 usage error or invalid scenario\n"
      "  3 wavetank itself failed, or the engine crashed   130 interrupted");
}

void describe_shrink(CLI::App& shrink, Request& request, std::string& seed, std::string& probe) {
  shrink
      .add_option("PATH", request.paths, "Kept failures: files or folders; or scenarios that fail with the seed given")
      ->required()
      ->type_name("");
  shrink.add_option("--seed", seed, "The seed that fails (a kept failure's own, else 1, unless told)")->type_name("S");
  shrink.add_option("--budget", request.shrink.budget, "Wall time for each failure (60s)")->type_name("TIME");
  shrink
      .add_option("--runs", request.shrink.most_runs,
                  "At most so many runs, in place of the time: then results repeat exactly")
      ->type_name("N");
  shrink.add_option("-j,--jobs", request.jobs, "Runs at once (0, or not told: one for each processor)")
      ->type_name("N")
      ->check(CLI::Range(0u, 1024u).description(""));
  shrink.add_option("-o,--output", request.shrink.output, "Where what is left goes (NAME-shrunk.yaml beside it)")
      ->type_name("FILE");
  shrink
      .add_option("--failures", request.failures,
                  "The folder for what is left of a scenario that is no kept failure (wavetank-failures)")
      ->type_name("DIR");
  shrink.add_option("--probe", probe, "restore, or restore=all: as it was given to the run that failed")
      ->type_name("restore|restore=all");
  add_documents(shrink, request, false);
  shrink.footer(
      "Takes away faults, then makes what is left of them smaller, then the workload, the job and the cluster, as "
      "long\n"
      "as one of the same invariants is violated; a crash stays a crash. What it keeps, `wavetank run` shows again.\n"
      "\n"
      "Examples:\n"
      "  wavetank shrink wavetank-failures/smoke-seed-17.yaml\n"
      "  wavetank shrink wavetank-failures/ --budget 5m\n"
      "  wavetank shrink my-job.yaml --seed 42 --set engine.checkpoint.interval=2s -o small.yaml\n"
      "\n"
      "Exit codes:\n"
      "  0 shrunk as far as there was time   2 usage error or invalid scenario   3 wavetank itself failed\n"
      "  4 not deterministic   6 nothing fails   130 interrupted; what was found is kept");
}

}  // namespace wavetank::cli
