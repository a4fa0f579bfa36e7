# `./dev examples`: builds and tests the library's examples outside the checkout.
# shellcheck disable=SC2154 # ./dev and the other files of tools/ set the shared variables

# What the examples build on, and the frameworks whose macros the public headers must not disturb.
example_packages=(libraft-dev pkg-config libgoogle-glog-dev 'libcatch2-dev|catch2')

examples() {
  local projects=(python3 tests/library/projects.py)
  [[ $# == 0 || $* == --full ]] || { usage; return 2; }
  need "${packages[@]}" "${example_packages[@]}" || return
  compile release "wavetank" wavetank || return 1
  pkg-config --exact-version=0.15.0 raft || say "  Skipping the libraft example: it needs libraft 0.15.0 (Debian 12)."
  if [[ $# == 0 ]]; then
    step "examples and tutorial, against the installed library" "${projects[@]}" installed build/release
    return
  fi
  need git || return
  package --quick || return 1
  local status=0
  step "examples and tutorial, against the Debian package" "${projects[@]}" deb build/package/*.deb || status=1
  # This builds the latest commit, without uncommitted changes.
  step "examples, with FetchContent" "${projects[@]}" git "file://$PWD" "$(git rev-parse HEAD)" || status=1
  return "$status"
}
