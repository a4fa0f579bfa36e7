#!/usr/bin/env bash
# Runs a command as root in another system's folder: enter.sh FOLDER COMMAND…
# It changes the root with pivot_root, because the kernel refuses user namespaces to a process in a chroot.
# ENTER_MOUNT=OUTSIDE:INSIDE shares a folder; INSIDE is relative to FOLDER.
set -euo pipefail

# Downloads over HTTPS may pass through a proxy, which this machine trusts.
if [[ -d /usr/local/share/ca-certificates ]]; then cp -r --parents /usr/local/share/ca-certificates "$1"; fi
if [[ -x $1/usr/sbin/update-ca-certificates ]]; then chroot "$1" env -i PATH=/usr/sbin:/usr/bin update-ca-certificates; fi

# shellcheck disable=SC2016 # the inner shell expands them
exec unshare --mount --pid --fork -- bash -ec '
  mount --rbind "$0" "$0"
  cd "$0"
  mount --rbind /dev dev
  mount -t proc proc proc
  if [[ -n ${ENTER_MOUNT-} ]]; then mount --bind "${ENTER_MOUNT%:*}" "${ENTER_MOUNT##*:}"; fi
  pivot_root . mnt
  exec env -i PATH=/usr/local/bin:/usr/sbin:/usr/bin "$@"' "$@"
