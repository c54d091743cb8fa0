#!/usr/bin/env bash
# Runs the linter and all tests. The last line is the total: "N passed, N failed".
#   bash deploy/test.sh          the run for every change: small sizes, 11 to 35 minutes on two cores
#   bash deploy/test.sh --long   full sizes, with new random seeds
# Tests of one project or class: dotnet test tests/unit --filter Activities
set -uo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/deploy/program.sh"
hangs_after=6m
case "${1:-}" in
  '') ;;
  --long) export NETWORK_TEST_LONG=1; hangs_after=60m ;;
  *) echo "bash deploy/test.sh [--long]" >&2; exit 2 ;;
esac
need_sdk

passed=0 failed=0 failures=''
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

has_postgres() { [ -n "${NETWORK_TEST_POSTGRES:-}" ] || compgen -G '/usr/lib/postgresql/*/bin/postgres' >/dev/null; }

# Debian packages that the tests use besides the SDK and PostgreSQL, with a file or program of each. Tests that need a missing one are skipped.
declare -A used=(
  [xfsprogs]=mkfs.xfs
  [chromium]=/usr/bin/chromium
  [libreoffice-writer-nogui]=soffice
  [poppler-utils]=pdftotext
  [khal]=/usr/bin/khal
  [python3-icalendar]=/usr/lib/python3/dist-packages/icalendar
  [newsboat]=/usr/bin/newsboat
  [npm]=npm
  [python3-feedparser]=/usr/lib/python3/dist-packages/feedparser
)
if [ -n "${NETWORK_TEST_LONG:-}" ]; then used+=([firefox-esr]=/usr/bin/firefox-esr [debootstrap]=debootstrap [systemd-container]=systemd-nspawn [postfix]=/usr/sbin/postfix); fi
has() { [ -e "${used[$1]}" ] || command -v "${used[$1]}" >/dev/null; }

# Installs programs without starting a server: the tests start private ones. Removes nothing that is there, such as another mail server.
install_packages() {
  if [ ! -e /etc/postgresql-common/createcluster.conf ]; then
    mkdir -p /etc/postgresql-common
    echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.conf
  fi
  case " $* " in *' postfix '*) echo 'postfix postfix/main_mailer_type select No configuration' | debconf-set-selections ;; esac
  DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends --no-remove -o Dpkg::Options::=--force-confold "$@"
}

# Installs all missing packages at once, or one by one if that fails. Fails without PostgreSQL.
install() {
  local package log missing=()
  if ! has_postgres; then missing+=(postgresql); fi
  for package in "${!used[@]}"; do
    if ! has "$package" && { [ "$package" != xfsprogs ] || [ -e /dev/loop-control ]; }; then missing+=("$package"); fi
  done
  if [ ${#missing[@]} != 0 ] && [ "$(id -u)" = 0 ] && command -v apt-get >/dev/null; then
    log=$(apt-get update -qq 2>&1 && install_packages "${missing[@]}" 2>&1) || for package in "${missing[@]}"; do
      log=$(install_packages "$package" 2>&1) || tail -n 1 <<<"$log"
    done
  fi
  for package in "${missing[@]}"; do
    if [ "$package" != postgresql ] && ! has "$package"; then echo "$package is not installed: tests that need it are skipped"; fi
  done
  bash "$root/tests/system/Clients/install.sh" >/dev/null 2>&1 || echo "openapi-typescript or Kiota could not be installed: some clients of the API are not tested"
  has_postgres
}

# The tests start the server hundreds of times, so it is compiled to machine code once, if that compiler is available.
build() {
  local runtime
  runtime=$(runtime_identifier)
  export ReadyToRunFor=$runtime
  if ! dotnet restore "$root/NetworkBackend.sln" -v quiet --nologo; then
    unset ReadyToRunFor
    echo "== the compiler for machine code could not be restored, which makes the tests slower"
  fi
  dotnet build "$root/NetworkBackend.sln" -v quiet --nologo || return
  [ -z "${ReadyToRunFor:-}" ] || dotnet publish "$root/api/api.csproj" --no-build -c Debug -v quiet --nologo -r "$runtime" --self-contained false \
    -p:AppendRuntimeIdentifierToOutputPath=false -o "$root/api/bin/Debug/net10.0" || echo "== the server is compiled at each start, which makes the tests slower"
  unset ReadyToRunFor
  share_machine_code
}

# The tests themselves load many of the same libraries.
share_machine_code() {
  local project file copy
  for project in unit integration system; do
    for file in "$root"/api/bin/Debug/net10.0/*.dll; do
      copy="$root/tests/$project/bin/Debug/net10.0/${file##*/}"
      if [ -e "$copy" ] && ! cmp -s "$file" "$copy"; then cp "$file" "$copy"; fi
    done
  done
}

# Builds the last release from the commit in its golden files, for the upgrade test. Sets NETWORK_TEST_PREVIOUS, or NETWORK_TEST_NO_PREVIOUS with the reason.
build_previous() {
  local named commit
  [ -z "${NETWORK_TEST_PREVIOUS:-}" ] || return 0
  named=$(find "$root/tests/Releases" -mindepth 2 -maxdepth 2 -name commit | sort -V | tail -n 1)
  [ -n "$named" ] || { export NETWORK_TEST_NO_PREVIOUS="there is no release yet"; return 0; }
  read -r commit <"$named"
  if ! command -v git >/dev/null; then
    export NETWORK_TEST_NO_PREVIOUS="git is not installed"
  elif ! git -C "$root" cat-file -e "$commit" 2>/dev/null; then
    export NETWORK_TEST_NO_PREVIOUS="this repository does not have $commit, the commit of the last release"
  elif ! { mkdir -p "$work/previous" && git -C "$root" archive "$commit" | tar -x -C "$work/previous" \
    && dotnet build "$work/previous/api/api.csproj" -c Release -p:Engine=Orleans -p:RunAnalyzers=false -nodeReuse:false -v quiet --nologo >"$work/previous.log" 2>&1; }; then
    grep -E 'error' "$work/previous.log" | sort -u | head -n 5
    export NETWORK_TEST_NO_PREVIOUS="$commit could not be built"
  else
    # Releases up to 0.2.0 have the name of their engine in the path.
    NETWORK_TEST_PREVIOUS=$(dirname "$(find "$work/previous/api/bin" -path '*/Release/net10.0/NetworkBackend.Api.dll' | head -n 1)")
    export NETWORK_TEST_PREVIOUS
  fi
}

# Checks all dependencies, including transitive ones, for known vulnerabilities, once a day. Reports if no list of vulnerabilities is available.
# It restores a copy of the project files: restoring the projects themselves with other sources would compile everything again.
audit() {
  local found sources report copy="$work/audit"
  report="$root/artifacts/audit-$(date +%F)-$(cat "$root"/*.props "$root"/*/*.csproj "$root"/*/*/*.csproj | sha256sum | cut -c1-16).txt"
  if [ -s "$report" ]; then cat "$report"; return; fi
  sources=$(dotnet nuget list source --format short | sed -n 's/^E \(http.*\)/\1/p' | awk '{ printf "<add key=\"package source %d\" value=\"%s\" />", NR, $0 }')
  [ -n "$sources" ] || { echo "== dependencies not audited: no package source is online"; return; }
  printf '<configuration><packageSources>%s</packageSources><auditSources>%s</auditSources></configuration>' "$sources" "$sources" >"$work/audit.config"
  mkdir "$copy"
  (cd "$root" && find . \( -name bin -o -name obj -o -name artifacts -o -name node_modules \) -prune -o \
    -type f \( -name '*.csproj' -o -name '*.sln' -o -name 'Directory.*' -o -name global.json \) -print0 | tar -c --null -T - | tar -x -C "$copy")
  if ! found=$(dotnet restore "$copy/NetworkBackend.sln" --configfile "$work/audit.config" -p:NuGetAudit=true -p:NuGetAuditMode=all -p:NuGetAuditLevel=low -p:TreatWarningsAsErrors=false --nologo 2>&1); then
    echo "== dependencies not audited: the restore for it failed"
    return
  fi
  found=$(grep -oE 'NU190[0-5]: .*' <<<"$found" | sed 's/ \[[^]]*\]$//' | sort -u)
  if grep -q 'NU190[1-4]' <<<"$found"; then
    failed=$((failed + 1))
    failures+=$(printf '\n== vulnerable dependencies\n%s' "$found")
  else
    mkdir -p "$root/artifacts" && rm -f "$root"/artifacts/audit-*
    echo "== ${found:-no known vulnerability in the dependencies}" | tee "$report"
  fi
}

# Lists the slowest tests, in seconds: list_slowest RESULTS
list_slowest() {
  find "$1" -name '*.trx' -exec grep -ho '<UnitTestResult [^>]*' {} + | sed -n 's/.* testName="\([^"]*\)".* duration="\([0-9]*\):\([0-9]*\):\([0-9]*\)\..*/\2 \3 \4 \1/p; s/&quot;/"/g' \
    | awk '{ print $1 * 3600 + $2 * 60 + $3, substr($0, length($1 $2 $3) + 4) }' | sort -rn | head -n 10 | cut -c1-200
}

# Lists failed tests with their messages, and the running ones if a run was aborted: list_failures LOG RESULTS
list_failures() {
  awk '/^ *Failed .* \[.*\]$/ { sub(/^ *Failed /, ""); print; left = 8 } /^ *Stack Trace:/ { says = 0; at = 1 } says && left-- > 0 { print "   " $0 }
    at && /\/tests\/.*:line [0-9]+$/ { sub(/^.* in /, "    at "); print; at = 0 } /^ *Error Message:/ { says = 1 }' "$1" | cut -c1-300
  if grep -q -e 'Test Run Aborted' -e 'test run was aborted' "$1"; then
    grep -A 2 'test run was aborted' "$1" | cut -c1-300
    find "$2" -name 'Sequence*.xml' -exec grep -hoE '<Test [^>]*Completed="False"' {} + | sed -n 's/.*Name="\([^"]*\)".*/still ran: \1/p'
  fi
}

# Tests that are marked as long run only with --long.
which=()
[ -n "${NETWORK_TEST_LONG:-}" ] || which=(--filter 'Size!=long')

# Runs one test project, and writes its output to files: run_tests unit
run_tests() {
  local project=$1 began=$SECONDS settings=()
  # At full size, each system test keeps several servers busy. So fewer run at once than xunit.runner.json allows.
  if [ -n "${NETWORK_TEST_LONG:-}" ] && [ "$project" = system ]; then settings=(-- "xUnit.MaxParallelThreads=$(($(nproc) + 1))"); fi
  dotnet test "$root/tests/$project" --no-build --nologo "${which[@]}" --results-directory "$work/$project" --blame-hang --blame-hang-timeout "$hangs_after" --blame-hang-dump-type none \
    --logger "console;verbosity=minimal" --logger trx "${settings[@]}" >"$work/$project.log" 2>&1
  echo "$? $((SECONDS - began))" >"$work/$project.end"
}

# Adds the result of a project that has run to the total: count_tests unit
count_tests() {
  local project=$1 code took here
  local log="$work/$project.log" results="$work/$project"
  read -r code took <"$work/$project.end"
  here=$(sed -n 's/^\(Passed\|Failed\)! .*Failed: *\([0-9]*\), Passed: *\([0-9]*\),.*/\2 \3/p' "$log" | awk '{ f += $1; p += $2 } END { print f + 0, p + 0 }')
  failed=$((failed + ${here% *})) passed=$((passed + ${here#* }))
  # An aborted run may have no failed test, only an exit code.
  if [ "$code" != 0 ] && [ "${here% *}" = 0 ]; then failed=$((failed + 1)); fi
  if [ "$code" = 0 ] && [ "${here#* }" = 0 ]; then echo "== $project: no test ran"; failed=$((failed + 1)); fi
  if [ "$code" != 0 ]; then failures+=$(printf '\n== %s: exit code %s\n%s' "$project" "$code" "$(list_failures "$log" "$results")"); fi
  printf '== %s: %s passed, %s failed in %s s; the slowest took\n%s\n' "$project" "${here#* }" "${here% *}" "$took" "$(list_slowest "$results")"
}

install >"$work/installed" 2>&1 &
installer=$!
rm -f "$root/artifacts/trials.txt"
# Profile-guided optimisation does not pay off for compilers, analyzers and servers that run for seconds.
export DOTNET_TieredPGO=0
# Tests keep little in memory. Garbage collection after each 64 MB, and not in the background, saves a sixth of their time.
export DOTNET_GCgen0size=0x4000000 DOTNET_gcConcurrent=0
audit
echo "== building"
began=$SECONDS
if ! build >"$work/build.log" 2>&1; then
  grep -E 'error' "$work/build.log" | sort -u | head -n 20
  echo "== the build failed"
  echo "0 passed, 1 failed"
  exit 1
fi
grep '^== ' "$work/build.log"
echo "== built with the linter in $((SECONDS - began)) s"

# Temporary files are in memory if there is enough: most are deleted within a second.
if [ "$(df --output=avail -k /dev/shm 2>/dev/null | tail -n 1)" -gt 8000000 ] 2>/dev/null; then
  TMPDIR=$(mktemp -d /dev/shm/network-tests.XXXXXX)
  export TMPDIR
  chmod 755 "$TMPDIR"
  trap 'rm -rf "$work" "$TMPDIR"' EXIT
fi
run_tests unit
count_tests unit
databases="SQLite and PostgreSQL"
wait "$installer" || databases="SQLite only: PostgreSQL could not be installed"
cat "$work/installed"
if [ -n "${NETWORK_TEST_LONG:-}" ]; then
  echo "== building the previous release"
  build_previous
fi
# Both wait for processes and deadlines a third of their time, so they run side by side. With full sizes, that would leave some of them too little.
run_tests integration &
integration=$!
[ -z "${NETWORK_TEST_LONG:-}" ] || wait "$integration"
run_tests system
wait "$integration"
count_tests integration
count_tests system

if [ -f "$root/artifacts/trials.txt" ]; then echo "== trials"; sort "$root/artifacts/trials.txt"; fi
if [ -n "$failures" ]; then printf '%s\n' "${failures#$'\n'}"; fi
echo "== ran on $databases"
echo "$passed passed, $failed failed"
[ "$failed" = 0 ]
