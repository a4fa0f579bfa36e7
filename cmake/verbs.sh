# Verbs of ./dev that make packages, test the library from outside and build for 64-bit Arm; ./dev reads this file.

arm_packages=(mmdebstrap g++-aarch64-linux-gnu qemu-user-static)
# What the examples build on, and the frameworks whose macros the public headers must not disturb.
example_packages=(libraft-dev pkg-config libgoogle-glog-dev 'libcatch2-dev|catch2')
# What the self-contained program links in addition, and the tools that pack it.
standalone_packages=(libjansson-dev liblz4-dev liblzma-dev libsasl2-dev libsnappy-dev dpkg-dev python3-wheel)

this_release() (. /etc/os-release && echo "$VERSION_CODENAME")

# apt_sources TYPE RELEASE: lines for sources.list, with the mirrors that this machine uses.
apt_sources() {
  apt-get indextargets --format "$1"' $(SITE) $(RELEASE) $(COMPONENT)' 'Created-By: Packages' 'Component: main' |
    sed -nE "s/ $(this_release)(-updates|-security)? / $2\1 /p" | sort -u
}

# debian RELEASE TARGET OPTION…: runs mmdebstrap.
debian() {
  local sources
  mapfile -t sources < <(apt_sources deb "$1")
  mmdebstrap "${@:3}" "$1" "$2" "${sources[@]}"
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

# --- Packages ----------------------------------------------------------------------------------------------------

# fetch_sources FOLDER NAME=VERSION…: unpacks Debian source packages, without changing the machine's apt settings.
fetch_sources() (
  local folder=$1 download=$1.new source
  local apt=(apt-get -o "Dir::Etc::SourceList=$download/sources.list" -o Dir::Etc::SourceParts=-
    -o "Dir::State::Lists=$download/lists" -o "Dir::Cache=$download")
  rm -rf "$download" && mkdir -p "$download"/{lists/partial,unpacked} && cd "$download" || return 1
  apt_sources deb-src "$(this_release)" >sources.list
  "${apt[@]}" update && "${apt[@]}" source --download-only --only-source "${@:2}" || return 1
  for source in *.dsc; do dpkg-source --no-copy --extract "$source" "unpacked/${source%%_*}" || return 1; done
  mv unpacked "$folder" && rm -rf "$download"
)

# The sources must match the installed headers, so their folder is named after the versions.
configure_standalone() {
  local versions folder
  mapfile -t versions < <(dpkg-query -W -f '${source:Package}=${source:Version}\n' lib{fmt,muparser,simdjson,xxhash}-dev)
  folder=$PWD/build/sources-$(md5sum <<<"${versions[*]}" | cut -c 1-8)
  [[ -d $folder ]] || fetch_sources "$folder" "${versions[@]}" || return 1
  cmake -B build/release -D WAVETANK_LIBRARY_SOURCES="$folder"
}

pack_standalone() {
  step "fetching the sources of bundled libraries" configure_standalone || return 1
  compile release "the self-contained program" wavetank-standalone || return 1
  step "testing its catalogue" python3 tests/package/catalogue_test.py build/release/wavetank-standalone || return 1
  step "packing the tarball and the wheel" /usr/bin/python3 cmake/standalone/pack.py build/release build/package ||
    return 1
  [[ $(this_release) == bookworm ]] ||
    say "  They need this system's glibc. To build them for Debian 12 too: ./dev fresh 12 package"
}

# on_bare_system RELEASE HOOK…: runs mmdebstrap's hooks on a temporary system that has the packages in /try.
# A bare Debian 13 has no useradd.
on_bare_system() {
  debian "$1" - --variant=apt --format=null --customize-hook='mkdir "$1/try"' \
    --customize-hook="copy-in $(echo build/package/wavetank*) tests/package/use.sh tests/package/test.sh /try" \
    --customize-hook='copy-in tests/import/files examples/clients/java examples/clients/orders.jsonl /try' \
    --customize-hook='chmod -R a+rX "$1/try" && install -d -o 1000 "$1/user"' \
    --customize-hook='echo "user:*:1000:100::/user:/bin/bash" >>"$1/etc/passwd"' "${@:2}"
}

# use_hook PROGRAM DIGEST: the hook in which an ordinary user runs a scenario, verify and an import.
use_hook() { echo "--customize-hook=chroot \"\$1\" runuser --login user -c 'bash /try/use.sh $1 /try/files $2'"; }

# test_hook PROGRAM: the hook that follows `wavetank test --check`, and then tests the Java example.
test_hook() { echo "--customize-hook=bash tests/package/enter.sh \"\$1\" bash /try/test.sh $1"; }

# try_tarball RELEASE DIGEST: with nothing installed.
try_tarball() {
  on_bare_system "$1" \
    --customize-hook='chroot "$1" sh -ec "tar -xzf /try/*.tar.gz -C /usr/local --strip-components=1"' \
    "$(use_hook /usr/local/bin/wavetank "$2")" "$(test_hook /usr/local/bin/wavetank)"
}

# try_wheel RELEASE DIGEST: with only Python.
try_wheel() {
  on_bare_system "$1" \
    --customize-hook='chroot "$1" apt-get install --yes --no-install-recommends python3-venv' \
    --customize-hook='chroot "$1" runuser --login user -c "python3 -m venv venv && venv/bin/pip install --no-index /try/*.whl"' \
    "$(use_hook /user/venv/bin/wavetank "$2")" "$(test_hook /user/venv/bin/wavetank)"
}

# try_package DIGEST: the Debian package's program, and the Paxos example against its library.
try_package() {
  on_bare_system "$(this_release)" \
    --customize-hook='chroot "$1" sh -ec "apt-get install --yes --no-install-recommends /try/*.deb"' \
    "$(use_hook /usr/bin/wavetank "$1")" \
    --customize-hook='chroot "$1" apt-get install --yes --no-install-recommends g++ cmake make' \
    --customize-hook='chroot "$1" sh -ec "cd /tmp && cmake -S /usr/share/doc/wavetank/examples/paxos -B paxos &&
      cmake --build paxos && ctest --test-dir paxos --no-tests=error"'
}

try_packages() {
  local digest release status=0
  # shellcheck disable=SC2154 # real.sh sets real_packages
  need mmdebstrap "${real_packages[@]}" && build_client java || return
  digest=$(build/release/wavetank run smoke --seed 1 --failures '' | grep -oE '\b[0-9a-f]{32}\b') || return 1
  for release in $(printf '%s\n' "$(this_release)" trixie | uniq); do
    step "trying the tarball on a bare $release" try_tarball "$release" "$digest" || status=1
    step "trying the wheel on a bare $release" try_wheel "$release" "$digest" || status=1
  done
  step "trying the Debian package on a bare $(this_release)" try_package "$digest" || status=1
  return "$status"
}

# For arm64: the package and what it needs are unpacked, and only the program is run, by qemu. apt wants the
# package at one path inside and outside.
try_arm_package() {
  local root=build/arm64-try made=$PWD/$1
  rm -rf "$root"
  debian "$(this_release)" "$root" --variant=extract --architectures=arm64 --format=directory --include="$made" \
    --setup-hook="install -D '$made' \"\$1\"'$made'" || return 1
  qemu-aarch64-static -L "$root" "$root/usr/bin/wavetank" run smoke --failures '' || return 1
  rm -rf "$root"
}

package() {
  local try='' arm='' quick='' config=CPackConfig option made needs
  for option in "$@"; do
    case $option in
      --try) try=yes ;;
      --arm) arm=yes ;;
      --quick) quick=yes ;;
      *) usage; return 2 ;;
    esac
  done
  need "${packages[@]}" "${standalone_packages[@]}" file || return
  compile release "wavetank" wavetank || return 1
  if [[ -z $quick && -f build/release/CPackOptimized.cmake ]]; then
    config=CPackOptimized
    compile release "wavetank with profile-guided optimisation" wavetank-optimized || return 1
    # The whole catalogue, because a miscompiled function may belong to only a few scenarios.
    step "comparing its digests with the ordinary build's" same_digests build/release/profile scenarios/catalog -- \
      build/release/wavetank-optimized || return 1
  fi
  rm -rf build/package
  step "packing the Debian package" cpack --config "build/release/$config.cmake" -B build/package || return 1
  made=$(echo build/package/*.deb)
  pack_standalone || return 1
  [[ -z $try ]] || try_packages || return
  if [[ -n $arm ]]; then
    compile_arm || return 1
    # The same release has the same libraries for both.
    needs=$(dpkg-deb --field "$made" Depends)
    step "packing wavetank for arm64" cpack --config build/arm64/CPackConfig.cmake -B build/package \
      -D CPACK_DEBIAN_PACKAGE_DEPENDS="$needs" || return 1
    [[ -z $try ]] || step "unpacking it with what it needs" try_arm_package build/package/*_arm64.deb || return 1
  fi
  (cd build/package && sha256sum wavetank* >SHA256SUMS) && ls build/package/wavetank*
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
  debian "$(this_release)" build/arm64-system.new --variant=extract --architectures=arm64 --format=directory \
    --include="$wanted" && mv build/arm64-system.new build/arm64-system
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
