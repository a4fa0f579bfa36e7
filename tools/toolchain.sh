# Provides the compiler, CMake, Python and Java where those on the PATH are too old, as Debian's are.
# shellcheck disable=SC2154 # ./dev and the other files of tools/ set the shared variables

gcc_version=16
cmake_version=4.4
java_version=25
python_version=$(<.python-version) # pulsar-client has no build for a later one

toolchain=$PWD/build/toolchain
PATH=$toolchain/bin:$PATH

# is_at_least WANTED FOUND
is_at_least() { printf '%s\n' "$1" "$2" | sort --version-sort --check=quiet; }

# from_conda_forge FOLDER ARGUMENT…: creates an environment with these packages, unless it exists.
from_conda_forge() {
  [[ -d $1/bin ]] && return
  command -v micromamba >/dev/null ||
    stop "micromamba is missing, with which ./dev would install ${1##*/}. See docs/install.md."
  need_packages ca-certificates &&
    step "installing ${1##*/}" micromamba create -y -p "$1" --override-channels -c conda-forge "${@:2}"
}

# from_pypi REQUIREMENT…: installs these packages unless they are there, and sets `installed` to their folder.
from_pypi() {
  local name=${1%%[=[]*}
  installed=$PWD/build/python/$name-$(cksum <<<"$(python3 --version) $*" | cut -d ' ' -f 1)
  [[ -d $installed ]] || step "installing $name" python3 -m pip install --target "$installed" "$@"
}

# with_python_library REQUIREMENT…
with_python_library() {
  local installed
  from_pypi "$@" && export PYTHONPATH=$installed${PYTHONPATH:+:$PYTHONPATH}
}

# install_gcc FOLDER PLATFORM VERSION: without conda-forge's C library, because the system's libraries are linked.
install_gcc() {
  from_conda_forge "$1" --no-deps {gcc_impl,gxx_impl,libgcc-devel,libstdcxx-devel}_"$2=$3" {binutils,ld}_impl_"$2" \
    {libgcc,libstdcxx}="$gcc_version"
}

# The wrappers do not name this checkout, so that a compiler cache takes them for the same compiler in another one.
with_gcc() {
  local platform=linux-64 folder=$toolchain/gcc pair
  is_at_least "$gcc_version" "$(g++ -dumpversion 2>/dev/null)" && return
  [[ $HOSTTYPE == x86_64 ]] || platform=linux-$HOSTTYPE
  install_gcc "$folder" "$platform" "$gcc_version" || return
  for pair in gcc:gcc cc:gcc g++:g++ c++:g++; do
    cat >"$toolchain/bin/${pair%:*}" <<END
#!/bin/sh
gcc=\${0%/bin/*}/gcc
exec "\$gcc/bin/$HOSTTYPE-conda-linux-gnu-${pair#*:}" --sysroot=/ "-Wl,-rpath,\$gcc/lib" "\$@"
END
    chmod +x "$toolchain/bin/${pair%:*}"
  done
  ln -sf "$folder/bin/$HOSTTYPE-conda-linux-gnu-gcc-ar" "$toolchain/bin/gcc-ar"
}

# The interpreter's own folder goes on the PATH, because pyenv would choose another one outside the checkout.
with_python() {
  if ! is_at_least "$python_version" "$(python3 -c 'import platform; print(platform.python_version())' 2>/dev/null)"; then
    from_conda_forge "$toolchain/python" "python=$python_version" pip || return
    ln -sf "$toolchain/python/bin/python3" "$toolchain/bin" && hash -r
    # It would trust only its own list of authorities, and so no proxy that this system trusts.
    python3 -m pip config --quiet --site set global.cert /etc/ssl/certs/ca-certificates.crt || return
  fi
  PATH=$(dirname "$(python3 -c 'import sys; print(sys.executable)')"):$PATH
}

# From PyPI, because CMake also looks for libraries beside itself, where conda-forge's would be.
with_cmake() {
  local installed
  is_at_least "$cmake_version" "$(cmake --version 2>/dev/null | awk 'NR == 1 {print $3}')" && return
  from_pypi "cmake==$cmake_version.*" && ln -sf "$installed"/cmake/data/bin/{cmake,ctest,cpack} "$toolchain/bin"
}

with_toolchain() {
  mkdir -p "$toolchain/bin" && with_gcc && with_python && with_cmake && hash -r
}

# install_java FOLDER VERSION: with the system's trusted certificates for Java, if it has them.
install_java() {
  local trusted=/etc/ssl/certs/java/cacerts
  from_conda_forge "$1" "openjdk=$2" || return
  [[ ! -s $trusted ]] || ln -sf "$trusted" "$1/lib/jvm/lib/security/cacerts"
}

with_java() {
  is_at_least "$java_version" "$(javac --version 2>/dev/null | cut -d ' ' -f 2)" && return
  install_java "$toolchain/java" "$java_version" || return
  export JAVA_HOME=$toolchain/java/lib/jvm
  PATH=$JAVA_HOME/bin:$PATH
}
