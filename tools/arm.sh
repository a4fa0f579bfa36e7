# `./dev arm`: builds the program for 64-bit Arm, and compares its digests under QEMU.
# shellcheck disable=SC2154 # ./dev and the other files of tools/ set the shared variables

arm_packages=(mmdebstrap qemu-user-static)
arm_gcc_version=15 # conda-forge has no later cross compiler

# The libraries to build with, as an arm64 system has them. They are only unpacked: this machine stays as it is.
arm_libraries() {
  local wanted link
  wanted=$(offered_packages "${packages[@]}" | grep -E '^lib|-dev$' | paste -sd ,)
  rm -rf build/arm64-system build/arm64-system.new
  debian "$(this_release)" build/arm64-system.new --variant=extract --architectures=arm64 --format=directory \
    --include="$wanted" || return 1
  # Absolute links, such as libm.so, would lead out of this folder, and the linker would take the static library.
  find build/arm64-system.new/usr/lib -name '*.so' -lname '/*' | while read -r link; do
    ln -sfr "build/arm64-system.new$(readlink "$link")" "$link" || exit 1
  done || return 1
  mv build/arm64-system.new build/arm64-system
}

compile_arm() {
  need "${packages[@]}" "${arm_packages[@]}" || return
  [[ -d build/arm64-system ]] || step "fetching libraries for arm64" arm_libraries || return 1
  install_gcc "$toolchain/gcc-arm64" linux-aarch64 "$arm_gcc_version" || return 1
  # Debian's is too old.
  cp --remove-destination "$("$toolchain/gcc-arm64/bin/aarch64-conda-linux-gnu-g++" -print-file-name=libstdc++.so.6)" \
    build/arm64-system/usr/lib/aarch64-linux-gnu || return 1
  if [[ ! -f build/arm64/build.ninja ]]; then
    step "configuring arm64" cmake -G Ninja -B build/arm64 --toolchain tools/cmake/arm64.cmake -D WAVETANK_JOIN=ON ||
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
    --all) scenarios=(build/release/catalog) ;;
    -*) usage; return 2 ;;
  esac
  compile_arm && compile release "wavetank" wavetank || return 1
  say "  $(basename -as .yaml "${scenarios[@]}" | paste -sd ' ')"
  step "comparing their digests with arm64" same_on_arm "${scenarios[@]}"
}
