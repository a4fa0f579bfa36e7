// forget_connections: connections die without a packet. The run carries out the request.
#pragma once

namespace wavetank::faults {

/// The name of the fault, and of the message that it posts to one node of each link. The head is the other NodeId.
inline constexpr const char* kForgetConnections = "forget_connections";

}  // namespace wavetank::faults
