// RunSecrets: the secrets of all versions that a run involves.
#pragma once

#include <vector>

#include "real/record/secrets.h"
#include "real/run/experiment.h"

namespace wavetank::real {

/// The methods are those of Secrets.
class RunSecrets {
 public:
  explicit RunSecrets(const Experiment& experiment) {
    for (const scenarios::Scenario& version : experiment.versions()) versions_.emplace_back(version);
  }

  Error hidden(Error error) const {
    for (const Secrets& secrets : versions_) error = secrets.hidden(error);
    return error;
  }
  template <class Observed>
  void hide(Observed& observed) const {
    for (const Secrets& secrets : versions_) secrets.hide(observed);
  }

 private:
  std::vector<Secrets> versions_;
};

}  // namespace wavetank::real
