# Creates bare Debian systems for `./dev package` and `./dev arm`.
# shellcheck disable=SC1091,SC2016 # os-release is not in the tree, and apt expands the variables of its format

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
