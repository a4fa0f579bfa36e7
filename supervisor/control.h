// The channel on which the harness configures the virtual network: a system call that only the supervisor knows.
#pragma once

#include <arpa/inet.h>
#include <unistd.h>

#include <cstdint>
#include <string>

namespace wavetank::supervisor {

inline constexpr long kControlCall = 0x7774;
enum class Control : uint64_t { kAddAddress, kLimitLink };
inline constexpr uint64_t kUnlimited = ~uint64_t{0};

/// Gives an IPv4 address to the node in whose network namespace the calling thread is. Several nodes may have the same
/// address, which is then local to each. Fails outside the harness.
inline bool add_address(const std::string& address) {
  return ::syscall(kControlCall, Control::kAddAddress, ntohl(::inet_addr(address.c_str()))) == 0;
}

/// Limits one direction between two addresses. 0 drops every packet, and kUnlimited removes the limit.
inline bool limit_link(const std::string& from, const std::string& to, uint64_t bits_per_second) {
  return ::syscall(kControlCall, Control::kLimitLink, ntohl(::inet_addr(from.c_str())), ntohl(::inet_addr(to.c_str())),
                   bits_per_second) == 0;
}

}  // namespace wavetank::supervisor
