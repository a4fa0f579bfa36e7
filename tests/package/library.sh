#!/usr/bin/env bash
# Builds and tests the Paxos example against the installed Debian package, on a system that has no other library.
# /try has tools/toolchain.sh and .python-version, which supply the compiler and CMake.
set -euxo pipefail

step() { "${@:2}"; }
need_packages() { DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends "$@"; }

need_packages binutils libc6-dev make
cd /try
# shellcheck source=/dev/null
. ./toolchain.sh
with_toolchain
cmake -S /usr/share/doc/wavetank/examples/paxos -B paxos
cmake --build paxos
ctest --test-dir paxos --no-tests=error
