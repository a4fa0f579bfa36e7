// Only our own processes count, because a container cannot tell which share of the machine's idle time is its own.
#include "real/host/load.h"

#include <unistd.h>

#include <cstdlib>
#include <utility>

#include "real/host/sandbox.h"

namespace wavetank::real {

double LoadMeter::cores_in_use(Time now) {
  uint64_t ticks = 0;
  for (const ProcessEntry& each : descendants_of(::getpid())) ticks += each.cpu_ticks;
  const uint64_t before = std::exchange(ticks_, ticks);
  const double seconds = static_cast<double>((now - std::exchange(measured_, now)).ns) / 1e9;
  return ticks > before ? static_cast<double>(ticks - before) / static_cast<double>(::sysconf(_SC_CLK_TCK)) / seconds
                        : 0;
}

uint64_t available_memory() {
  constexpr std::string_view kKey = "MemAvailable:";
  const std::string text = contents_of("/proc/meminfo");
  const size_t at = text.find(kKey);
  return at == std::string::npos ? UINT64_MAX : std::strtoull(&text[at + kKey.size()], nullptr, 10) * 1024;
}

}  // namespace wavetank::real
