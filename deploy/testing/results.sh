# shellcheck shell=bash disable=SC2154
# Runs test projects, and reports what passed, failed and was skipped. Sourced by deploy/test.sh.

passed=0 failed=0 failures='' skipped=''
result_files=()
declare -A running=() began_at=() # by the folder of a part's results: its process, and when it began

fail() { failed=$((failed + 1)); failures+="== $1"$'\n'; record_failure; }
skip() { skipped+="== skipped: $1"$'\n'; }

# Starts a part in the background, unless the resumed run has finished it: start_tests PART PROJECT FILTER [SETTING…]
start_tests() {
  local part=$1 project=$2 filter=$3 results options=()
  shift 3
  results="$record/$(tr ' ' - <<<"${part%% (*}")"
  if [ -e "$results/end" ]; then
    count_tests "$results" ', before the interruption'
    return
  fi
  rm -rf "$results"
  mkdir "$results"
  echo "$part" >"$results/label"
  touch "$results/progress"
  [ -n "$only" ] || options+=(--blame-hang --blame-hang-timeout "$hangs_after" --blame-hang-dump-type none)
  # Most methods of a test run are called too seldom to repay being compiled a second time.
  DOTNET_TC_CallCountThreshold=0x400 TEST_PROGRESS_FILE="$results/progress" TMPDIR=$temporary \
    dotnet test "$root/tests/$project/$output/NetworkBackend.Tests.${project^}.dll" --nologo --filter "$filter" "${options[@]}" \
    --results-directory "$results" --logger 'console;verbosity=minimal' --logger 'trx;LogFileName=results.trx' \
    -- RunConfiguration.CollectSourceInformation=false "$@" >"$results/log" 2>&1 &
  running[$results]=$!
  began_at[$results]=$SECONDS
}

# Waits for the parts that were started, and adds their results to the total.
finish_tests() {
  local results shown=$SECONDS
  while [ ${#running[@]} != 0 ]; do
    sleep 0.5
    for results in "${!running[@]}"; do
      # An interruption later on must not hide this failure from --resume.
      if grep -q '^failed' "$results/progress"; then record_failure; fi
      kill -0 "${running[$results]}" 2>/dev/null || end_part "$results"
    done
    if [ $((SECONDS - shown)) -ge 30 ]; then
      show_progress
      shown=$SECONDS
    fi
  done
}

# Runs one part alone: run_tests PART PROJECT FILTER [SETTING…]
run_tests() {
  start_tests "$@"
  finish_tests
}

# end_part RESULTS
end_part() {
  local results=$1 code took=$((SECONDS - began_at[$1]))
  wait "${running[$results]}"
  code=$?
  unset 'running[$results]'
  record_time "$took" "$(<"$results/label")"
  echo "$code $took" >"$results/end"
  count_tests "$results"
}

# Ends a process and all that it has started. Those in the background do not get Ctrl-C: stop_process ID
stop_process() {
  local children child
  children=$(cat /proc/"$1"/task/*/children 2>/dev/null)
  kill -KILL "$1" 2>/dev/null
  # A shell is a guard, which cleans up after the process that started it.
  for child in $children; do
    [ "$(cat "/proc/$child/comm" 2>/dev/null)" = sh ] || stop_process "$child"
  done
}

stop_tests() {
  local process
  for process in "${running[@]}"; do
    disown "$process"
    stop_process "$process"
  done
}

# Prints how many tests each running part has finished, and names those that have failed.
show_progress() {
  local results
  for results in "${!running[@]}"; do
    echo "   $(<"$results/label"): $(wc -l <"$results/progress") tests done"
    grep '^failed' "$results/progress" | head -n 3 | sed 's/^/      /'
  done
}

# count_tests RESULTS [REMARK]
count_tests() {
  local results=$1 label code took these_failed these_passed
  read -r label <"$results/label"
  read -r code took <"$results/end"
  read -r these_failed these_passed < <(sed -n 's/^\(Passed\|Failed\)! .*Failed: *\([0-9]*\), Passed: *\([0-9]*\),.*/\2 \3/p' "$results/log" |
    awk '{ f += $1; p += $2 } END { print f + 0, p + 0 }')
  # An aborted run may have no failed test, only an exit code.
  if [ "$code" != 0 ] && [ "$these_failed" = 0 ]; then these_failed=1; fi
  failed=$((failed + these_failed)) passed=$((passed + these_passed))
  echo "== $label: $these_passed passed, $these_failed failed in $took s${2:-}"
  if [ "$code" != 0 ]; then
    failures+="== $label: exit code $code"$'\n'"$(list_failures "$results")"$'\n'
    record_failure
  elif [ "$these_passed" = 0 ] && [ -z "$only" ]; then
    fail "$label: no test ran"
  fi
  if [ -e "$results/results.trx" ]; then result_files+=("$results/results.trx"); fi
}

# Lists the slowest tests, in seconds: list_slowest_tests TRX…
list_slowest_tests() {
  grep -ho '<UnitTestResult [^>]*' /dev/null "$@" | sed -n 's/.* testName="\([^"]*\)".* duration="\([0-9]*\):\([0-9]*\):\([0-9]*\)\..*/\2 \3 \4 \1/p' |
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
  if [ -z "$only" ]; then
    list_slowest_tests "${result_files[@]}" | sed '1i == the slowest tests'
    list_parts "$record" | sed '1i == the parts, the slowest first'
  fi
  if [ "$failed" = 0 ]; then record_pass; fi
  while read -r line; do skip "$line"; done < <(list_skipped "${result_files[@]}")
  printf '%s' "$failures" "$skipped"
  echo "$passed passed, $failed failed"
  [ "$failed" = 0 ]
}
