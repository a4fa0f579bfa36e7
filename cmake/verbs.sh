# Verbs of ./dev that make Debian packages, test the library from outside and build for 64-bit Arm; ./dev reads this file.

arm_packages=(mmdebstrap g++-aarch64-linux-gnu qemu-user-static)
# What the examples build on, and the frameworks whose macros the public headers must not disturb.
example_packages=(libraft-dev pkg-config libgoogle-glog-dev 'libcatch2-dev|catch2')

# debian TARGET OPTION…: mmdebstrap with this machine's release of Debian, from where its apt gets it.
debian() {
  local target=$1 release sources
  shift
  release=$(. /etc/os-release && echo "$VERSION_CODENAME")
  mapfile -t sources < <(apt-get indextargets --format 'deb $(SITE) $(RELEASE) $(COMPONENT)' 'Created-By: Packages' |
    grep -E " $release(-updates|-security)? ")
  mmdebstrap "$@" "$release" "$target" "${sources[@]}"
}

# --- Comparing builds --------------------------------------------------------------------------------------------

# digests_of RESULTS COMMAND…: SCENARIO SEED DIGEST PAYLOAD_DIGEST of each run, a line each, and the exit code.
digests_of() {
  local results=$1 status=0
  shift
  rm -f "$results"
  "$@" --digest-payloads --failures '' --json "$results" >&2 || status=$?
  python3 -c 'import json, sys
for run in json.load(open(sys.argv[1]))["runs"]:
    print(run["scenario"], run["seed"], run["digest"], run["payload_digest"])' "$results" || return 1
  echo "exit code $status"
}

# same_digests FOLDER SCENARIO… -- PROGRAM…: the program gives the digests of the release build. FOLDER gets both lists.
same_digests() {
  local folder=$1 scenarios=()
  shift
  while [[ $1 != -- ]]; do scenarios+=("$1") && shift; done
  shift
  digests_of "$folder/release.json" build/release/wavetank run "${scenarios[@]}" >"$folder/release.digests" || return 1
  digests_of "$folder/other.json" "$@" run "${scenarios[@]}" >"$folder/other.digests" || return 1
  diff "$folder/release.digests" "$folder/other.digests"
}

# So many scenarios of the catalogue, others for each commit.
some_scenarios() {
  local commit scenario
  commit=$(git rev-parse HEAD 2>/dev/null)
  for scenario in scenarios/catalog/*/*/*.yaml; do echo "$(md5sum <<<"$commit $scenario") $scenario"; done |
    sort | head -n "$1" | awk '{print $3}'
}

# --- Debian packages ---------------------------------------------------------------------------------------------

# Installs a package on a temporary bare system, runs the program, and builds the Paxos example against the library.
try_package() {
  debian - --variant=apt --format=null \
    --customize-hook="upload $1 /wavetank.deb" \
    --customize-hook='chroot "$1" apt-get install --yes --no-install-recommends /wavetank.deb' \
    --customize-hook='chroot "$1" sh -ec "cd /tmp && wavetank --version && wavetank run smoke"' \
    --customize-hook='chroot "$1" apt-get install --yes --no-install-recommends g++ cmake make' \
    --customize-hook='chroot "$1" sh -ec "cd /tmp && cmake -S /usr/share/doc/wavetank/examples/paxos -B paxos &&
      cmake --build paxos && ctest --test-dir paxos --no-tests=error"'
}

# The same for arm64: the package and what it needs are unpacked, and only the program is run, by qemu. apt wants the
# package at one path inside and outside.
try_arm_package() {
  local root=build/arm64-try made=$PWD/$1
  rm -rf "$root"
  debian "$root" --variant=extract --architectures=arm64 --format=directory --include="$made" \
    --setup-hook="install -D '$made' \"\$1\"'$made'" || return 1
  qemu-aarch64-static -L "$root" "$root/usr/bin/wavetank" run smoke --failures '' || return 1
  rm -rf "$root"
}

package() {
  local try='' arm='' quick='' config=CPackConfig option made needs scenarios
  for option in "$@"; do
    case $option in
      --try) try=yes ;;
      --arm) arm=yes ;;
      --quick) quick=yes ;;
      *) usage; return 2 ;;
    esac
  done
  need "${packages[@]}" dpkg-dev || return
  compile release "wavetank" wavetank || return 1
  if [[ -z $quick && -f build/release/CPackOptimized.cmake ]]; then
    config=CPackOptimized
    compile release "wavetank with profile-guided optimisation" wavetank-optimized || return 1
    mapfile -t scenarios < <(some_scenarios 60)
    step "comparing its digests with the ordinary build's" same_digests build/release/profile "${scenarios[@]}" -- \
      build/release/wavetank-optimized || return 1
  fi
  rm -rf build/package
  step "packing wavetank" cpack --config "build/release/$config.cmake" -B build/package || return 1
  made=$(echo build/package/*.deb)
  if [[ -n $try ]]; then
    need mmdebstrap || return
    step "installing it on a bare system" try_package "$made" || return 1
  fi
  if [[ -n $arm ]]; then
    compile_arm || return 1
    # The same release has the same libraries for both.
    needs=$(dpkg-deb --field "$made" Depends)
    step "packing wavetank for arm64" cpack --config build/arm64/CPackConfig.cmake -B build/package \
      -D CPACK_DEBIAN_PACKAGE_DEPENDS="$needs" || return 1
    [[ -z $try ]] || step "unpacking it with what it needs" try_arm_package build/package/*_arm64.deb || return 1
  fi
  ls build/package/*.deb
}

# --- The library, from outside -----------------------------------------------------------------------------------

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

# --- 64-bit Arm --------------------------------------------------------------------------------------------------

# The libraries to build with, as an arm64 system has them. They are only unpacked: this machine stays as it is.
arm_libraries() {
  local wanted
  wanted=$(offered_packages "${packages[@]}" | grep -E '^lib|-dev$' | paste -sd ,)
  rm -rf build/arm64-system build/arm64-system.new
  debian build/arm64-system.new --variant=extract --architectures=arm64 --format=directory --include="$wanted" &&
    mv build/arm64-system.new build/arm64-system
}

compile_arm() {
  need "${packages[@]}" "${arm_packages[@]}" || return
  [[ -d build/arm64-system ]] || step "fetching libraries for arm64" arm_libraries || return 1
  if [[ ! -f build/arm64/build.ninja ]]; then
    step "configuring arm64" cmake -G Ninja -B build/arm64 --toolchain cmake/arm64.cmake -D WAVETANK_JOIN=ON ||
      return 1
  fi
  step "building wavetank, arm64" cmake --build build/arm64 -j "$cores" --target wavetank
}

same_on_arm() {
  same_digests build/arm64 "$@" -- qemu-aarch64-static -L build/arm64-system build/arm64/wavetank
}

arm() {
  local scenarios=("$@")
  case ${1-} in
    '') mapfile -t scenarios < <(some_scenarios 6) ;;
    --all) scenarios=(scenarios/catalog) ;;
    -*) usage; return 2 ;;
  esac
  compile_arm && compile release "wavetank" wavetank || return 1
  say "  $(basename -as .yaml "${scenarios[@]}" | paste -sd ' ')"
  step "comparing their digests with arm64" same_on_arm "${scenarios[@]}"
}
