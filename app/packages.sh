# Installs the packages of app/packages with apt. Sourced by setup.sh.

# The packages of these kinds are left out where a system does not have them. The others are needed.
optional_kinds=(live tests slowtests webtests windowstests release)
# The optional packages that could not be installed, so that apt does not run for them at every start.
left_out_file=$root/build/packages-left-out

has_apt() { command -v dpkg-query >/dev/null && command -v apt-get >/dev/null; }

# listed KIND...: the packages of these kinds, one a line.
listed() {
  local kinds=" $* " kind package
  while read -r kind package _; do
    if [[ $package && $kinds == *" $kind "* ]]; then echo "$package"; fi
  done <"$root/app/packages"
}

# minimum PACKAGE: its oldest version that works; empty if any does.
minimum() { sed -n "s/^minimum  *$1  *\([^ ]*\).*/\1/p" "$root/app/packages"; }

# is_too_old PACKAGE VERSION
is_too_old() {
  local oldest
  oldest=$(minimum "$1")
  [[ $oldest ]] && dpkg --compare-versions "${2#*:}" lt "$oldest"
}

# installed: all listed packages that are installed, sorted.
installed() {
  dpkg-query -W -f '${db:Status-Status} ${Package}\n' \
    $(listed $(grep -o '^[a-z]\+' "$root/app/packages")) 2>/dev/null |
    sed -n 's/^installed //p' | sort -u || true
}

# outdated: the installed packages that are too old.
outdated() {
  local status package version
  while read -r status package version; do
    if [[ $status == installed ]] && is_too_old "$package" "$version"; then echo "$package"; fi
  done < <(dpkg-query -W -f '${db:Status-Status} ${Package} ${Version}\n' $(listed minimum) 2>/dev/null)
}

# missing KIND...: the packages of these kinds that the system does not have in a usable version.
missing() {
  local package
  for package in $(comm -23 <(listed "$@" | sort -u) <(comm -23 <(installed) <(outdated | sort))); do
    is_supplied_otherwise "$package" || echo "$package"
  done
}

# provided: the virtual packages that the installed ones provide, one a line.
provided() {
  dpkg-query -W -f '${db:Status-Status} ${Provides}\n' 2>/dev/null |
    sed -n '/^installed ./{s/^installed //; s/ ([^)]*)//g; s/, /\n/g; p}' || true
}

# is_new_enough PACKAGE COMMAND...: whether the command prints a version that the package may have.
is_new_enough() {
  [[ $("${@:2}" 2>/dev/null) =~ [0-9]+(\.[0-9]+)+ ]] && ! is_too_old "$1" "${BASH_REMATCH[0]}"
}

# is_supplied_otherwise PACKAGE
is_supplied_otherwise() {
  case $1 in
    cmake) is_new_enough cmake cmake --version ;;
    g++) is_new_enough g++ ${CXX:-c++} -dumpfullversion -dumpversion ;;
    npm) command -v npm >/dev/null ;;  # Debian's npm conflicts with another Node.js, which brings its own.
    python3-glad) python3 -c 'import glad.generator' 2>/dev/null ;;  # pip install glad2
    *) is_among "$1" "$(provided)" ;;
  esac
}

# obstacle PACKAGE: why apt cannot install it; empty if it can.
obstacle() {
  local version plan
  version=$(LC_ALL=C apt-cache policy "$1" 2>/dev/null | sed -n 's/^ *Candidate: \([^(].*\)/\1/p') || true
  if [[ $version ]] && is_too_old "$1" "$version"; then
    echo "$1 is version $version, but $(minimum "$1") is needed"
  elif [[ -z $version ]] && ! plan=$(LC_ALL=C apt-get -s install --no-install-recommends "$1" 2>/dev/null); then
    echo "$1 does not exist here"  # A virtual package with a single provider would have been resolved.
  elif [[ $version${plan-} == *snap* ]]; then
    echo "$1 is a snap here"
  fi
}

# apt ARGUMENT...: apt-get as root, without questions; its output is shown as it comes on a
# terminal, else only when it fails.
apt() {
  local as_root=() log
  if ! is_root; then as_root=(sudo); fi
  local command=("${as_root[@]}" env DEBIAN_FRONTEND=noninteractive apt-get -q -y
    -o DPkg::Lock::Timeout=600 "$@")
  if [[ -t 2 ]]; then
    "${command[@]}" </dev/null >&2
  else
    log=$("${command[@]}" </dev/null 2>&1) || {
      printf '%s\n' "$log" >&2
      return 1
    }
  fi
}

is_root() { [[ $(id -u) == 0 ]]; }
can_be_root() { is_root || { command -v sudo >/dev/null && sudo true; }; }

# Without package lists, every package would seem not to exist.
has_lists() { [[ $(apt-get indextargets 2>/dev/null) ]]; }

# is_among WORD LIST: the list has one word a line.
is_among() { grep -qxF -- "$1" <<<"$2"; }

# needed KIND...: the packages of these kinds that cannot be left out. CI leaves out none.
needed() {
  local kind
  for kind; do
    if [[ ${LOCKSTEP_NO_SKIPS:-0} != 0 || " ${optional_kinds[*]} " != *" $kind "* ]]; then listed "$kind"; fi
  done
}

leave_out() { if writable; then printf '%s\n' "$@" >>"$left_out_file"; fi; }

# require_tools: without apt, the user installs the libraries, and CMake checks them.
require_tools() {
  local tool lacking=()
  for tool in cmake ninja flock "${CXX:-c++}"; do
    command -v "${tool%% *}" >/dev/null || lacking+=("$tool")
  done
  ((${#lacking[@]} == 0)) ||
    cannot_build "it has no apt, and lacks ${lacking[*]}. $own_libraries"
}

# installable NEEDED WANTED: the wanted packages that apt has. Exits if it lacks a needed one.
installable() {
  local package reason fatal= harmless= absent=()
  for package in $2; do
    reason=$(obstacle "$package")
    if [[ -z $reason ]]; then
      echo "$package"
    elif is_among "$package" "$1"; then
      fatal+="${fatal:+; }$reason"
    else
      harmless+="${harmless:+; }$reason"
      absent+=("$package")
    fi
  done
  [[ -z $fatal ]] || cannot_build "$fatal. $requirements"
  if [[ $harmless ]]; then
    say "going on without optional packages: $harmless"
    leave_out "${absent[@]}"
  fi
}

# install_each NEEDED PACKAGES: one optional package that fails must not keep the others out.
install_each() {
  local package first=()
  for package in $2; do
    if is_among "$package" "$1"; then first+=("$package"); fi
  done
  if ((${#first[@]})); then apt install --no-install-recommends "${first[@]}" || return 0; fi
  for package in $2; do
    is_among "$package" "$1" || apt install --no-install-recommends "$package" || true
  done
}

# install_available NEEDED WANTED: clears `is_online` if the package lists cannot be updated.
install_available() {
  local packages
  # By default, apt only warns about a server that it cannot reach.
  if ! apt -o APT::Update::Error-Mode=any update; then
    is_online=
    has_lists || return 0
    say "could not update the package lists; using the existing ones"
  fi
  packages=$(installable "$1" "$2")
  [[ $packages ]] || return 0
  say "installing packages:" $packages
  if ! apt install --no-install-recommends $packages && [[ $is_online ]]; then install_each "$1" "$packages"; fi
}

# still_wanted NEEDED KIND...: the missing packages, without those that have been left out before.
still_wanted() {
  local left_out package
  left_out=$(cat "$left_out_file" 2>/dev/null) || true
  for package in $(missing "${@:2}"); do
    if is_among "$package" "$1" || ! is_among "$package" "$left_out"; then echo "$package"; fi
  done
}

# install KIND...: what is missing of these kinds. Exits if a needed package cannot be installed.
install() {
  if ! has_apt; then
    require_tools
    return
  fi
  local required wanted package remedy is_online=1
  required=$(needed "$@")
  wanted=$(still_wanted "$required" "$@")
  [[ $wanted ]] || return 0
  if can_be_root; then
    install_available "$required" "$wanted"
  elif has_lists; then
    installable "$required" "$wanted" >/dev/null
  fi
  wanted=$(still_wanted "$required" "$@")
  [[ $wanted ]] || return 0
  remedy="run as root: apt-get update && apt-get install --no-install-recommends ${wanted//$'\n'/ }"
  if [[ -z $is_online ]]; then remedy="check the network and apt's sources, and try again"; fi
  for package in $wanted; do
    is_among "$package" "$required" || continue
    say "required packages could not be installed; $remedy"
    fail "otherwise, $way_in"
  done
  say "going on without optional packages, so live runs or some tests may not work; to get them, $remedy"
  if [[ $is_online ]]; then leave_out $wanted; fi
}
