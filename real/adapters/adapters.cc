// The only place that knows all adapters, and chooses among them.
#include "real/kafka/operations.h"

namespace wavetank::real {

Operation operation_of(const Exchange& exchange) { return kafka_operation(exchange.api); }

}  // namespace wavetank::real
