#!/bin/sh
# Prepares a GitHub runner for `wavetank test`. Copy this file to wavetank/set-up.sh in your repository, and keep
# Wavetank's tarball in tools/. It assumes that the runner has Java 17, Maven and iproute2.
set -eu
sudo tar -xzf tools/wavetank-*-linux-x86_64.tar.gz -C /usr/local --strip-components=1
# A test runs its processes in user namespaces, which Ubuntu 24.04 restricts.
sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
wavetank test --install-kafka
# For a Flink job, and for each service with a recipe, add a line such as these:
# wavetank test --install-flink 1.20
# wavetank test --install-recipe rabbitmq

# Build your application and download its dependencies here, because it has no network during a test.

wavetank test --check "${SCENARIO:-wavetank-test.yaml}"
