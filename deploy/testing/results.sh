# shellcheck shell=bash disable=SC2154
# Runs test projects, and reports what passed, failed and was skipped. Sourced by deploy/test.sh.

passed=0 failed=0 failures='' warnings='' skipped='' slowest='' runs=0
running=() result_files=()

fail() { failed=$((failed + 1)); failures+="== $1"$'\n'; }
warn() { warnings+="== warning: $1"$'\n'; }
skip() { skipped+="== skipped: $1"$'\n'; }

# Starts a test project in the background: start_tests LABEL PROJECT FILTER [SETTING…]
start_tests() {
  local label=$1 project=$2 filter=$3 results="$work/run-$((++runs))" options=()
  shift 3
  mkdir "$results"
  echo "$label" >"$results/label"
  touch "$results/progress"
  [ -z "$filter" ] || options+=(--filter "$filter")
  [ -n "$only" ] || options+=(--blame-hang --blame-hang-timeout "$hangs_after" --blame-hang-dump-type none)
  (
    began=$SECONDS
    # Most methods of a test run are called too seldom to repay being compiled a second time.
    export DOTNET_TC_CallCountThreshold=0x400
    TEST_PROGRESS_FILE="$results/progress" TMPDIR=$temporary \
      dotnet test "$root/tests/$project/$output/NetworkBackend.Tests.${project^}.dll" --nologo "${options[@]}" \
      --results-directory "$results" --logger 'console;verbosity=minimal' --logger 'trx;LogFileName=results.trx' \
      -- RunConfiguration.CollectSourceInformation=false "$@" >"$results/log" 2>&1
    echo "$? $((SECONDS - began))" >"$results/end"
  ) &
  running+=("$! $results")
}

# Waits for the projects that were started, and adds their results to the total.
finish_tests() {
  local run shown=$SECONDS
  for run in "${running[@]}"; do
    while kill -0 "${run%% *}" 2>/dev/null; do
      sleep 0.5
      if [ $((SECONDS - shown)) -ge 30 ]; then
        show_progress
        shown=$SECONDS
      fi
    done
    wait "${run%% *}"
    count_tests "${run#* }"
  done
  running=()
}

# Prints how many tests each running project has finished.
show_progress() {
  local run results
  for run in "${running[@]}"; do
    results=${run#* }
    [ -e "$results/end" ] || echo "   $(<"$results/label"): $(wc -l <"$results/progress") tests done"
  done
}

# count_tests RESULTS
count_tests() {
  local results=$1 label code took these_failed these_passed
  read -r label <"$results/label"
  read -r code took <"$results/end"
  read -r these_failed these_passed < <(sed -n 's/^\(Passed\|Failed\)! .*Failed: *\([0-9]*\), Passed: *\([0-9]*\),.*/\2 \3/p' "$results/log" |
    awk '{ f += $1; p += $2 } END { print f + 0, p + 0 }')
  # An aborted run may have no failed test, only an exit code.
  if [ "$code" != 0 ] && [ "$these_failed" = 0 ]; then these_failed=1; fi
  failed=$((failed + these_failed)) passed=$((passed + these_passed))
  echo "== $label: $these_passed passed, $these_failed failed in $took s"
  if [ "$code" != 0 ]; then
    failures+="== $label: exit code $code"$'\n'"$(list_failures "$results")"$'\n'
  elif [ "$these_passed" = 0 ] && [ -z "$only" ]; then
    fail "$label: no test ran"
  fi
  [ -e "$results/results.trx" ] || return 0
  mkdir -p "$root/artifacts/results"
  slowest+="The slowest tests of $label:"$'\n'"$(list_slowest "$results/results.trx")"$'\n'
  result_files+=("$results/results.trx")
  cp "$results/results.trx" "$root/artifacts/results/$(tr ' ' - <<<"${label%% (*}").trx"
}

# Lists the slowest tests, in seconds: list_slowest TRX
list_slowest() {
  grep -o '<UnitTestResult [^>]*' "$1" | sed -n 's/.* testName="\([^"]*\)".* duration="\([0-9]*\):\([0-9]*\):\([0-9]*\)\..*/\2 \3 \4 \1/p' |
    sed 's/&quot;/"/g; s/NetworkBackend\.Tests\.//' | awk '{ printf "%6d s %s\n", $1 * 3600 + $2 * 60 + $3, substr($0, length($1 $2 $3) + 4) }' |
    sort -rn | head -n 5 | cut -c1-200
}

# Counts skipped tests by their reason: list_skipped TRX…
list_skipped() {
  awk '/<UnitTestResult / { is_skipped = /outcome="NotExecuted"/ }
    is_skipped && sub(/.*<Message>/, "") { sub(/<\/Message>.*/, ""); count[$0]++; is_skipped = 0 }
    END { for (reason in count) print count[reason] (count[reason] == 1 ? " test" : " tests") ", because " reason }' /dev/null "$@" | sort
}

# Lists failed tests with their message, their servers' warnings and their line, and the running ones if a run was aborted: list_failures RESULTS
# A message can quote random input with control characters, which grep would take for a binary file.
list_failures() {
  awk '/^ *Failed .* \[.*\]$/ { sub(/^ *Failed /, ""); print; left = 8 }
    /^ *Stack Trace:/ { says = 0; at = 1 }
    /^Warnings of its servers:/ { left = 21 }
    says && left-- > 0 { print "   " $0 }
    says && left == -1 { print "   (the message is cut here)" }
    at && /\/tests\/.*:line [0-9]+$/ { sub(/^.* in /, "    at "); print; at = 0 }
    /^ *Error Message:/ { says = 1 }' "$1/log" | cut -c1-400 | tr -d '\0' | grep --text . || tail -n 10 "$1/log"
  if grep -q -e 'Test Run Aborted' -e 'test run was aborted' "$1/log"; then
    grep -A 2 'test run was aborted' "$1/log" | cut -c1-300
    find "$1" -name 'Sequence*.xml' -exec grep -hoE '<Test [^>]*Completed="False"' {} + | sed -n 's/.*Name="\([^"]*\)".*/still ran: \1/p' | sort -u
  fi
}

# Prints the last lines, and fails if a test did.
report() {
  local trials="$root/artifacts/trials.txt" line
  # The long tests are also run for their figures, such as the pauses of a failover.
  if [ -f "$trials" ] && [ -n "${NETWORK_TEST_LONG:-}" ]; then sort -u "$trials" | sed '1i == trials'; fi
  if [ -n "$slowest" ]; then
    printf '%s' "$slowest" >>"$trials"
    echo "== seeds, figures and the slowest tests are in artifacts/trials.txt"
  fi
  while read -r line; do skip "$line"; done < <(list_skipped "${result_files[@]}")
  printf '%s' "$failures" "$warnings" "$skipped"
  echo "$passed passed, $failed failed"
  [ "$failed" = 0 ]
}
