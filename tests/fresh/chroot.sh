# The Debian chroot of the scripts in this folder. Source it after app/setup.sh.

usage_error() {
  say "$1; see tests/fresh/${0##*/} --help"
  exit 2
}

# read_options ARGUMENT...: sets chroot, mirror and suite, and leaves what follows the Debian version in `rest`.
read_options() {
  chroot=
  mirror=
  suite=
  while [[ -z $suite ]]; do
    case ${1-} in
      --root | --mirror)
        [[ ${2-} ]] || usage_error "$1 needs a value"
        if [[ $1 == --root ]]; then chroot=$(readlink -m -- "$2"); else mirror=$2; fi
        shift
        ;;
      -h | --help)
        sed -n '2,/^source/{/^#/s/^# \{0,1\}//p}' "$0"
        exit
        ;;
      12) suite=bookworm ;;
      13) suite=trixie ;;
      *) usage_error "expected Debian version 12 or 13, got '${1-}'" ;;
    esac
    shift
  done
  rest=("$@")
}

# Private namespaces ensure that no mount or process outlives the command.
isolated() { unshare --mount --propagation private --pid --fork --kill-child --mount-proc "$@"; }

# in_chroot COMMAND...: runs it as root in the chroot's /lockstep.
in_chroot() {
  isolated bash -ec '
    mount --bind "$0" "$0"
    mount -t proc proc "$0/proc"
    mount -t sysfs -o ro sysfs "$0/sys"
    mount --rbind /dev "$0/dev"
    # The shell stays as process 1 to reap orphans.
    chroot "$0" env -i -C /lockstep HOME=/root LANG=C.UTF-8 PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin "$@" || exit
  ' "$chroot" "$@"
}

# open_chroot MARKER SETUP: reuses the chroot if it has the file MARKER. Otherwise creates a minimal Debian and
# calls the function SETUP.
open_chroot() {
  local marker=$1 setup=$2
  ((EUID == 0)) || fail "a chroot needs root; run this script with sudo"
  command -v debootstrap >/dev/null || fail "debootstrap is missing; run: apt-get install debootstrap"
  if [[ -z $chroot ]]; then
    chroot=$(mktemp -d)
    trap 'rm -rf --one-file-system -- "$chroot"' EXIT
    chmod 755 "$chroot"
  fi
  if [[ -e $chroot/$marker ]]; then return; fi
  [[ -z $(ls -A -- "$chroot" 2>/dev/null) ]] ||
    usage_error "$chroot is neither empty nor a $suite chroot made by this script"
  say "bootstrapping Debian $suite in $chroot"
  isolated debootstrap --variant=minbase "$suite" "$chroot" ${mirror:+"$mirror"} >&2
  cp /etc/hosts "$chroot/etc/hosts"
  # Packages ask this program before they start a service. It records the request and denies it.
  printf '#!/bin/sh\necho "$*" >>/service-requests\nexit 101\n' >"$chroot/usr/sbin/policy-rc.d"
  chmod +x "$chroot/usr/sbin/policy-rc.d"
  mkdir "$chroot/lockstep"
  "$setup"
  touch "$chroot/$marker"
}

install_in_chroot() {
  in_chroot env DEBIAN_FRONTEND=noninteractive apt-get -q -y --no-install-recommends install "$@" >&2
}
