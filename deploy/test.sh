#!/usr/bin/env bash
# Runs the tests. The last line is the total: "N passed, N failed".
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/deploy/program.sh"
. "$root/deploy/cluster/postgres.sh"
. "$root/deploy/testing/programs.sh"
. "$root/deploy/testing/building.sh"
. "$root/deploy/testing/audit.sh"
. "$root/deploy/testing/results.sh"
. "$root/deploy/testing/choosing.sh"

usage() {
  cat <<'TEXT'
bash deploy/test.sh [--rest | --long | --soak] [--only NAME]

  no option  the quick unit tests, news, responses and activities over HTTP, who sees what, storage and kill -9 on
             SQLite and PostgreSQL, and a joint update across two silos; for every change. With CI=true, the linter too
  --rest     the linter and the other short tests: slower scenarios, sweeps, the remaining cases on PostgreSQL,
             browsers, other programs, the clients, earlier releases, the code's format, and the audit of dependencies
  --long     the linter, every scenario with new random seeds, the scripts for benchmarks and releases, and the areas
             that depend on dates on three other days
  --soak     the same with about six times as many repetitions
  --only     builds what has changed, without the linter, and runs one class, method or folder of tests:
             TellingTheOrganisers, TellingTheOrganisers.every, Activities, or unit/Activities

As root, it installs the Debian packages that the chosen tests need. More: docs/contributing.md#tests
TEXT
}

size=usual only=''
while [ $# -gt 0 ]; do
  case "$1" in
    --help) usage; exit 0 ;;
    --only) need_value "$@"; only=$2; shift 2 ;;
    --rest | --long | --soak)
      [ "$size" = usual ] || { echo "Choose one of --rest, --long and --soak." >&2; exit 2; }
      size=${1#--}
      shift
      ;;
    *) refuse_option "$1" ;;
  esac
done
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

# The short tests that those filters leave out.
unit_of_rest='Size!=long&Size=rest'
system_of_rest='Size!=long'
integration_of_rest='Size!=long&(Size=rest|Database=either)'

# The folders of tests/integration with calendars, opening hours or deadlines. Desk means every folder of that name.
dated_areas=(integration/{Activities,Consultations,Organisations/OpeningHours,Delivery/Notifications,Demo,Site} Desk)

run_usual() {
  begin_installing postgresql
  build_usual
  finish_installing
  start_tests unit unit "$(usual_filter unit)" "xUnit.MaxParallelThreads=$(nproc)"
  start_tests integration integration "$(usual_filter integration)"
  finish_tests
  echo "== --rest runs the linter and the other short tests, and --long the long ones"
}

run_rest() {
  begin_installing postgresql "${packages_of_rest[@]}" TypeScript
  build_all
  compile_to_machine_code
  finish_installing
  start_tests system system "$system_of_rest"
  check_format
  audit warn
  finish_tests

  start_tests 'other unit' unit "$unit_of_rest" "xUnit.MaxParallelThreads=$(nproc)"
  # These often wait, so three run on each core.
  start_tests 'other integration' integration "$integration_of_rest" "xUnit.MaxParallelThreads=$(($(nproc) * 3))"
  finish_tests
  if [ "${CI:-}" = true ] && [ -n "$missing" ]; then fail "CI needs all programs, but lacks:$missing"; fi
}

run_long() {
  begin_installing postgresql "${packages_of_rest[@]}" "${packages_of_long[@]}" TypeScript CSharp
  build_all
  compile_to_machine_code
  check_format
  audit fail
  build_previous_release
  finish_installing

  # The order shows failures early. The unit tests try many new random inputs in a few minutes, and the short runs cover
  # least of faults and clusters.
  start_tests unit unit ''
  finish_tests
  run_system faults 'FullyQualifiedName~Tests.Faults.'
  run_system clusters 'FullyQualifiedName~Tests.Cluster.'
  start_tests integration integration ''
  finish_tests
  run_system system 'FullyQualifiedName!~Tests.Cluster.&FullyQualifiedName!~Tests.Faults.'
  run_on 'at Christmas' 2026-12-24T15:00:00Z
  run_on 'while the clocks go back' 2026-10-25T00:58:00Z
  run_on 'a year ahead' "$(date -u -d '+1 year' +%F)T09:00:00Z"
}

# Runs long system tests: run_system LABEL FILTER
# Each keeps several servers busy, so fewer run at once than xunit.runner.json allows.
run_system() {
  start_tests "$1" system "$2" "xUnit.MaxParallelThreads=$(($(nproc) + 1))"
  finish_tests
}

# Runs the tests of the dated areas at their usual size, beginning at an instant: run_on LABEL INSTANT
run_on() {
  local area filter
  filter=$(for area in "${dated_areas[@]}"; do filter_for "$area"; done | paste -sd '|')
  NETWORK_TEST_DAY=$2 NETWORK_TEST_LONG='' NETWORK_TEST_SOAK='' \
    start_tests "integration $1 (NETWORK_TEST_DAY=$2)" integration "($filter)&Size!=long"
  finish_tests
}

run_only() {
  local project projects filter
  projects=$(projects_with "$only") || exit 2
  filter=$(filter_for "$only")
  [ -n "${NETWORK_TEST_LONG:-}" ] || filter+='&Size!=long'
  for project in $projects; do build_tests "$project"; done
  if [ -n "${NETWORK_TEST_LONG:-}" ] && [[ $only =~ UpgradingOneByOne|Cluster|system/?$ ]]; then build_previous_release; fi
  for project in $projects; do
    start_tests "$project" "$project" "$filter"
    finish_tests
  done
  [ $((passed + failed)) != 0 ] || fail "no test of $only ran: check the name, or add --long for tests that are marked as long"
}

case "$size" in
  long) export NETWORK_TEST_LONG=1; hangs_after=30m ;;
  soak) export NETWORK_TEST_LONG=1 NETWORK_TEST_SOAK=1; hangs_after=60m ;;
  rest) export NETWORK_TEST_REST=1; hangs_after=10m ;;
  *) hangs_after=10m ;;
esac
work=$(mktemp -d)
if [ -n "${NETWORK_TEST_LONG:-}" ]; then make_temporary_folder 8000000; else make_temporary_folder 2000000; fi
trap 'rm -rf "$work" "$temporary"' EXIT
rm -f "$root/artifacts/trials.txt"

case "${only:+only}$size" in
  only*) run_only ;;
  usual) run_usual ;;
  rest) run_rest ;;
  long | soak) run_long ;;
esac
report
