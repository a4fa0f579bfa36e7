// The program `wavetank`, whose real runs take place in memory and in virtual time. It starts no command.
#include "program/commands.h"
#include "program/real_runs.h"
#include "tests/stand_in/programs.h"

namespace wavetank::real::stand_in {
namespace {

/// The sandbox only supplies a folder and a process, with which the world's pending callbacks end.
Result<Bytes> in_memory(const WorldOrder& order, const WorldWork& work) {
  VirtualLoop loop;
  MemoryNetwork network(loop);
  Kafka kafka(loop);
  Programs programs(network, kafka);
  const auto inside = [&](const Sandbox& sandbox) {
    return work({Sandbox{sandbox.folder}, loop, network, network, programs, *access_to(kafka, order.kafka)});
  };
  return in_sandbox(inside, {order.sandbox.folder, false, order.sandbox.stop});
}

}  // namespace
}  // namespace wavetank::real::stand_in

int main(int argc, char** argv) {
  using namespace wavetank;
  cli::use_real_options({.kafka = {.version = "stand-in"},
                         .platforms = {real::stand_in::in_memory, real::stand_in::in_memory},
                         .combinations = false});
  return cli::run_program(cli::built_in_program(), argc, argv);
}
