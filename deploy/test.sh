#!/usr/bin/env bash
# Runs the tests. The last line is the total: "N passed, N failed".
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/deploy/program.sh"
. "$root/deploy/cluster/postgres.sh"
. "$root/deploy/testing/programs.sh"
. "$root/deploy/testing/building.sh"
. "$root/deploy/testing/audit.sh"
. "$root/deploy/testing/record.sh"
. "$root/deploy/testing/results.sh"
. "$root/deploy/testing/choosing.sh"

usage() {
  cat <<'TEXT'
bash deploy/test.sh [--rest | --long | --soak | --packages] [--resume | --only NAME]

  no option   the quick unit tests, news, responses and activities over HTTP, who sees what, storage and kill -9 on
              SQLite and PostgreSQL, and a joint update across two silos; for every change. With CI=true, the linter too
  --rest      the linter, the format, the type checks and the other short tests. bash .ci/run runs both
  --long      what those leave out: slower scenarios, faults, clusters, every release's data, random tests with new
              seeds, the other database, three other days, and the audit of dependencies
  --soak      the same with many more repetitions, and the slower scenarios on the other days too
  --packages  the packages, Debian, proxies, WebKit and the benchmarks
  --resume    goes on after an interruption. After a failure or a change, all parts run
  --only      builds what has changed, without the linter, and runs one class, method or folder of tests, with its
              slower scenarios: TellingTheOrganisers, TellingTheOrganisers.every, Activities, or unit/Activities

As root, it installs the Debian packages that the chosen tests need. More: tests/README.md
TEXT
}

size=usual only='' resume=false
while [ $# -gt 0 ]; do
  case "$1" in
    --help) usage; exit 0 ;;
    --only) need_value "$@"; only=$2; shift 2 ;;
    --resume) resume=true; shift ;;
    --rest | --long | --soak | --packages)
      [ "$size" = usual ] || { echo "Choose one of --rest, --long, --soak and --packages." >&2; exit 2; }
      size=${1#--}
      shift
      ;;
    *) refuse_option "$1" ;;
  esac
done
if $resume && [ -n "$only" ]; then echo "Choose one of --resume and --only." >&2; exit 2; fi
need_sdk
export "${short_lived[@]}"

# Succeeds if a program can run from a folder, as the tests' stand-ins must. Docker mounts /dev/shm with noexec.
can_execute_in() {
  local probe code
  probe=$(mktemp "$1/network-probe.XXXXXX") || return
  echo '#!/bin/sh' >"$probe"
  chmod +x "$probe"
  "$probe"
  code=$?
  rm -f "$probe"
  return "$code"
} 2>/dev/null

# Temporary files and databases are in memory if there is room: most are deleted within a second.
make_temporary_folder() {
  local needed_kb=$1 parent=${TMPDIR:-/tmp} free_kb
  free_kb=$(df --output=avail -k /dev/shm 2>/dev/null | tail -n 1)
  if [ "${free_kb:-0}" -gt "$needed_kb" ] && can_execute_in /dev/shm; then parent=/dev/shm; fi
  temporary=$(mktemp -d "$parent/network-tests.XXXXXX")
  chmod 755 "$temporary" # PostgreSQL runs as another user
}

# Prints the filter that plain "dotnet test" has for a project: usual_filter PROJECT
usual_filter() {
  sed -n "s/.*== '$1'\">\(.*\)<.*/\1/p" "$root/tests/Directory.Build.targets" | sed 's/&amp;/\&/g'
}

# The traits are Size, which a test declares, and VariesBy, which tests/shared/Running/DerivedTraits.cs finds.
short='Size!=long&Size!=packages'
long_forms='(Size=long|VariesBy=trials)&Size!=packages'

# The folders of tests/integration with calendars, opening hours or deadlines. Desk means every folder of that name.
dated_areas=(integration/{Activities,Consultations,Organisations/OpeningHours,Delivery/Notifications,Demo,Site} Desk)

run_usual() {
  begin_installing postgresql
  build_usual
  timed installing finish_installing
  start_tests unit unit "$(usual_filter unit)" "xUnit.MaxParallelThreads=$(nproc)"
  start_tests integration integration "$(usual_filter integration)"
  finish_tests
  echo "== --rest runs the linter and the other short tests, and --long the long ones"
}

run_rest() {
  begin_installing "${programs_of_rest[@]}"
  build with NetworkBackend.sln
  timed format check_format
  timed installing finish_installing
  run_tests system system "$short"
  start_tests 'other unit' unit "$short&Size=rest" "xUnit.MaxParallelThreads=$(nproc)"
  start_tests 'other integration' integration "$short&Size=rest" "$many_threads"
  finish_tests
}

run_long() {
  local activities others='FullyQualifiedName!~Tests.Cluster.&FullyQualifiedName!~Tests.Faults.&FullyQualifiedName!~Tests.Releases.'
  begin_installing "${programs_of_long[@]}"
  build without NetworkBackend.sln
  timed 'machine code' compile_to_machine_code
  timed audit audit
  timed 'building the last release' build_for_rolling_upgrade
  timed installing finish_installing

  # The order shows failures early. The unit tests try many new random inputs in a few minutes, and the short runs cover
  # least of faults and clusters.
  run_tests unit unit "$long_forms"
  run_tests faults system "$long_forms&FullyQualifiedName~Tests.Faults." "$few_threads"
  run_tests clusters system "$long_forms&FullyQualifiedName~Tests.Cluster." "$few_threads"
  activities=$(filter_for integration/Activities)
  run_tests 'integration of activities' integration "$long_forms&$activities" "$many_threads"
  run_tests 'other integration' integration "$long_forms&$(negate "$activities")" "$many_threads"
  # The releases' data is read one release at a time, so that part begins together with the others.
  start_tests releases system "$long_forms&FullyQualifiedName~Tests.Releases."
  start_tests 'other system' system "$long_forms&$others" "xUnit.MaxParallelThreads=$(nproc)"
  finish_tests
  run_on_postgres
  run_on 'at Christmas' 2026-12-24T15:00:00Z
  run_on 'while the clocks go back' 2026-10-25T00:58:00Z
  run_on 'a year ahead' "$(date -u -d '+1 year' +%F)T09:00:00Z"
}

# Runs the tests that the short runs have run only on SQLite.
run_on_postgres() {
  local project
  for project in integration system; do
    NETWORK_TEST_SECOND_DATABASE=1 NETWORK_TEST_LONG='' NETWORK_TEST_SOAK='' \
      start_tests "$project on PostgreSQL" "$project" "$short&VariesBy=database&VariesBy!=trials"
  done
  finish_tests
}

# Runs the dated areas' tests that read the clock, at their usual size, beginning at an instant: run_on PART INSTANT
run_on() {
  local area areas filter
  areas=$(for area in "${dated_areas[@]}"; do filter_for "$area"; done | paste -sd '|')
  filter="($areas)&VariesBy=date"
  [ "$size" = soak ] || filter+="&$short"
  NETWORK_TEST_DAY=$2 NETWORK_TEST_LONG='' NETWORK_TEST_SOAK='' \
    start_tests "$1 (NETWORK_TEST_DAY=$2)" integration "$filter" "$many_threads"
  finish_tests
}

run_packages() {
  begin_installing "${programs_of_packages[@]}"
  build without NetworkBackend.sln
  timed 'machine code' compile_to_machine_code
  timed 'building the last release' build_previous_release
  timed installing finish_installing
  run_tests packages system 'Size=packages' "$few_threads"
}

run_only() {
  local project projects filter
  projects=$(projects_with "$only") || exit 2
  filter=$(filter_for "$only")
  [ "$size" = packages ] || filter+='&Size!=packages'
  for project in $projects; do build_tests "$project"; done
  if [ "$size" = packages ]; then
    build_previous_release
  elif [[ $only =~ UpgradingOneByOne|Cluster|system/?$ ]]; then
    build_for_rolling_upgrade
  fi
  for project in $projects; do run_tests "$project" "$project" "$filter"; done
  [ $((passed + failed)) != 0 ] || fail "no test of $only ran: check the name, or add --packages for the tests of packages"
}

# Integration tests often wait, so three run on each core. A long system test keeps several servers busy.
many_threads="xUnit.MaxParallelThreads=$(($(nproc) * 3))"
few_threads="xUnit.MaxParallelThreads=$(($(nproc) + 1))"

hangs_after=10m needed_kb=2000000
case "$size" in
  long) export NETWORK_TEST_TRAITS=1 NETWORK_TEST_LONG=1; hangs_after=30m needed_kb=8000000 ;;
  soak) export NETWORK_TEST_TRAITS=1 NETWORK_TEST_LONG=1 NETWORK_TEST_SOAK=1; hangs_after=60m needed_kb=8000000 ;;
  packages) hangs_after=30m needed_kb=8000000 ;;
esac
work=$(mktemp -d)
make_temporary_folder "$needed_kb"
trap 'stop_tests; rm -rf "$work" "$temporary"' EXIT
trap 'exit 130' INT # also if the program that gets Ctrl-C exits with an error of its own

if [ -n "$only" ]; then
  record=$work
  rm -f "$root/artifacts/trials.txt"
  run_only
else
  begin_record "$size" "$resume"
  case "$size" in
    usual) run_usual ;;
    rest) run_rest ;;
    long | soak) run_long ;;
    packages) run_packages ;;
  esac
  if [ "${CI:-}" = true ] && [ -n "$missing" ]; then fail "CI needs all programs, but lacks:$missing"; fi
fi
report
