# `./dev setup` as an ordinary user whose sudo runs commands without a password, but asks for one with -v.
# sudo, apt and dpkg are stand-ins, so nothing is installed.
# shellcheck disable=SC2016 # the stand-ins expand their own variables
set -eu
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT
cp -r dev tools .python-version "$tree"
mkdir "$tree/bin"

stand_in() { printf '#!/bin/sh\n%s\n' "$(cat)" >"$tree/bin/$1" && chmod +x "$tree/bin/$1"; }
stand_in dpkg-query <<<'exit 1'
stand_in apt-cache <<<'for name in "$@"; do printf "%s:\n  Candidate: 1\n" "$name"; done'
stand_in apt-get <<<'echo "${AS_ROOT-user} $*" >>apt.log'
stand_in sudo <<'END'
if [ "$1" = -v ] || [ -n "${SUDO_REFUSES-}" ]; then echo "sudo: a password is required" >&2; exit 1; fi
exec env AS_ROOT=root "$@"
END

# bash takes EUID from its environment.
setup() { env EUID=1000 PATH="$tree/bin:$PATH" "$@" "$tree/dev" setup 2>&1; }

if setup SUDO_REFUSES=yes >"$tree/log"; then echo "it went on although sudo refused"; exit 1; fi
grep 'sudo refused' "$tree/log"
setup
grep '^root install --yes .* ninja-build ' "$tree/apt.log"
