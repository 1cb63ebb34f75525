# What app/run and tests/run share: install what is missing, build. To be sourced.
# Everything said here goes to stderr, since stdout belongs to the program that is started.

set -euo pipefail

say() { printf 'lockstep: %s\n' "$*" >&2; }
fail() {
  say "$@"
  exit 3
}

# Before anything that needs Linux's tools or a newer Bash than macOS has.
downloads='under "Downloads" in README.md'
case $(uname -s) in
  Linux) ;;
  Darwin) fail "there is no desktop version for macOS, so open lockstep.html in a browser; get it as described $downloads" ;;
  *) fail "Lockstep builds only on Linux, so use the Windows zip or lockstep.html; get them as described $downloads" ;;
esac

root=$(dirname -- "$(dirname -- "$(readlink -f -- "${BASH_SOURCE[0]}")")")
way_in="use the Linux archive, or open lockstep.html in a browser; get them as described $downloads"
requirements='See "Requirements" in docs/installing.md'
own_libraries='To install the tools and libraries yourself, see "Build on another Linux system" in docs/installing.md'

# cannot_build REASON...: exits with the one message for a system that lacks what a build needs.
cannot_build() {
  say "this system cannot build Lockstep: $*"
  fail "instead, $way_in"
}

source "$root/app/build_progress.sh"
source "$root/app/packages.sh"

# unpack KIND: extracts each package of this kind into build/KIND/PACKAGE. None of its scripts runs, so no service
# starts. The tests of a package that cannot be downloaded are skipped.
unpack() {
  local package folder versioned log
  for package in $(listed "$1"); do
    folder=$root/build/$1/$package
    if [[ -d $folder ]]; then continue; fi
    say "unpacking $package"
    # A package such as postgresql only depends on the one with the files, such as postgresql-15.
    versioned=$(apt-cache depends "$package" 2>/dev/null | grep -om1 "$package-[0-9]\+\$" || true)
    mkdir -p "$folder.part"
    if log=$(cd "$folder.part" && { apt-get -q download "${versioned:-$package}" && dpkg-deb -x ./*.deb files; } 2>&1); then
      mv "$folder.part/files" "$folder"
    else
      say "could not unpack $package; run apt-get update and try again: $log"
    fi
    rm -rf "$folder.part"
  done
}

# writable: whether there can be a build at all.
writable() { mkdir -p "$root/build" && : >>"$root/build/.lock"; } 2>/dev/null

# lock: one build at a time. Held until `unlock` or the end of the process.
lock() {
  writable || fail "cannot write to $root/build"
  exec 9>>"$root/build/.lock"
  flock -n 9 && return
  say "another build is running; waiting for it"
  flock 9
}
unlock() { exec 9>&-; }

# build_failed LOG: shows the log from its first failure on, and exits.
build_failed() {
  { sed -n '/^FAILED/,$p' "$1" | grep . || cat "$1"; } >&2
  fail "the build failed; the full log is in $1"
}

# logged LOG COMMAND...: runs it, and shows its output only when it fails.
logged() { "${@:2}" </dev/null &>"$1" || build_failed "$1"; }

# configure FOLDER CMAKE_ARGUMENT...: nothing has been compiled if this fails.
configure() {
  local log=$1/configure.log
  mkdir -p "$1"
  rm -f "$1/CMakeCache.txt" "$1/configured_for"  # Not --fresh, which would also delete the object files.
  if ! cmake -S "$root" "${@:2}" </dev/null &>"$log"; then
    { sed -n '/^CMake Error/,/^$/p' "$log" | grep . || cat "$log"; } >&2
    cannot_build "CMake reports the error above; its full log is in $log. $own_libraries"
  fi
}

# parts_off FOLDER: the optional parts that its last configuration left out, each with its reason.
parts_off() { sed -n 's/^-- \(.*: off (.*\)$/\1/p' "$1/configure.log" 2>/dev/null || true; }

# may_find_more FOLDER: without dpkg, only configuring again shows whether a missing library has been installed.
may_find_more() { ! has_apt && grep -qsE '^-- (.*: off \(|tests: skipping )' "$1/configure.log"; }

# run_ninja FOLDER TARGET...: builds, and shows the progress.
run_ninja() {
  local folder=$1 plan
  shift
  plan=$(planned_steps "$folder" "$@")
  # Ninja's default of two more jobs than cores needs more memory, and is no faster.
  NINJA_STATUS='[%f/%t] ' ninja -C "$folder" -j "$(nproc)" "$@" </dev/null 2>&1 |
    show_progress "$plan" >"$folder/build.log" || build_failed "$folder/build.log"
}

# prepare PRESET FOLDER: configures when needed.
prepare() {
  local preset=$1 folder=$root/$2 werror=-DLOCKSTEP_WERROR=${LOCKSTEP_WERROR:-OFF} facts before part
  # Afresh when packages came or went, since they decide which optional parts there are, and when the
  # tree was moved or copied. (A changed CMakeLists.txt is ninja's affair.)
  facts=$(echo "$root $werror" && installed)
  if [[ ! -e $folder/build.ninja || $facts != "$(cat "$folder/configured_for" 2>/dev/null)" ]] ||
    may_find_more "$folder"; then
    before=$(parts_off "$folder")
    configure "$folder" --preset "$preset" "$werror"
    printf '%s\n' "$facts" >"$folder/configured_for"
    if [[ $preset == release ]]; then
      comm -13 <(sort <<<"$before") <(parts_off "$folder" | sort) | while read -r part; do say "$part"; done
    fi
  fi
}

# build PRESET FOLDER TARGET...: configures when needed, builds.
build() {
  prepare "$1" "$2"
  run_ninja "$root/$2" "${@:3}"
}
