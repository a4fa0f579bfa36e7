// The adapter reads the facts, because only it knows the requests.
#include "tester/judge/client_facts.h"

#include "tester/judge/review.h"

namespace wavetank::tester {

std::vector<harness::ClientFact> client_facts(const Record& record, const Activity& activity) {
  return review_of(record).client_facts(record, activity);
}

std::vector<harness::ClientFact> lasting_facts(const Record& record) {
  // An activity that has seen no request has no times.
  return client_facts(record, Activity(record.header));
}

}  // namespace wavetank::tester
