# shellcheck shell=bash disable=SC2034,SC2154
# Warms up, measures in turns, and prints rows. Sourced by deploy/bench.sh.
# A measurement is a function that runs for $seconds, and prints one figure.

# Runs wrk, and fails with its report if a request did. A cold server can need longer than wrk's own limit of two seconds.
checked_wrk() {
  if ! wrk --timeout 30s "$@" >"$work/wrk" 2>&1 || grep -qE "${failed_requests:-Non-2xx|Socket errors}" "$work/wrk"; then
    echo "Requests failed: wrk $*" >&2
    cat "$work/wrk" >&2
    return 1
  fi
  cat "$work/wrk"
}
wrk_rate() { checked_wrk -t2 -c32 -d"${seconds}s" "$@" | awk '/Requests\/sec/ { print $2 }'; }
median() { sed -n "$(((turns + 1) / 2))p"; }
row() { printf '| %s | %s | %s | %s |\n' "$1" "$2" "$3" "$4"; }
ratio() { awk -v a="$1" -v b="$2" 'BEGIN { printf "%.2f", (b > 0 ? a / b : 0) }'; }

# Prints the id and the processor time of each thread that compiles for a server, in hundredths of a second.
compiler_times() {
  local pid
  for pid in $server_pid $baseline_pid "${background_pids[@]}"; do
    cat "/proc/$pid"/task/*/stat 2>/dev/null || true # threads come and go
  done | awk '/\(\.NET Tiered/ { id = $1; sub(/.*\) /, ""); print id, $12 + $13 }'
}

compiled_since() { # an earlier result of compiler_times
  compiler_times | awk 'NR == FNR { before[$1] = $2; next } { time += $2 - before[$1] } END { print time + 0 }' \
    <(echo "$1") -
}

# Succeeds if the last two rates of each measurement are at most 5 % above the best two before them.
are_level() {
  local measurement
  for measurement in "$@"; do
    awk '{ rate[NR] = $1 }
      NR >= 4 && rate[NR - 3] + rate[NR - 2] > best { best = rate[NR - 3] + rate[NR - 2] }
      END { exit !(NR >= 4 && rate[NR - 1] + rate[NR] <= 1.05 * best) }' "$work/$measurement.rates" || return 1
  done
}

# Repeats measurements until their rates are level. A rate also stands still between two stages of compilation, so the
# compilers must use less than a tenth of a core as well. Servers that warm up together compile while others have load.
warm_up() {
  [ -z "$tiny" ] && [ "$warming" != 0 ] || return 0
  local seconds=2 begun=$SECONDS measurement before compiled quiet_runs=0 state='not level (raise --warm-up)'
  rm -f "$work"/*.rates
  while ((SECONDS - begun < warming * $#)); do
    for measurement in "$@"; do
      before=$(compiler_times)
      "$measurement" >>"$work/$measurement.rates" || true # a cold server may refuse requests
      compiled=$(compiled_since "$before")
      quiet_runs=$((compiled <= 10 * seconds ? quiet_runs + 1 : 0))
    done
    if ((quiet_runs >= 3)) && are_level "$@"; then
      state=level
      break
    fi
  done
  for measurement in "$@"; do
    echo "$measurement is $state after $((SECONDS - begun)) s: $(cut -d . -f 1 "$work/$measurement.rates" | xargs)" >&2
  done
}

# Runs measurements in rotation, so that other load on the machine affects all of them.
take_turns() {
  local measurement result
  rm -f "$work"/*.turns
  for _ in $(seq "$turns"); do
    for measurement in "$@"; do
      result=$("$measurement")
      echo "${result:?$measurement gave no figure}" >>"$work/$measurement.turns"
    done
  done
}

# Compares two measurements of the last turns. Sets here, there and by (their ratio) to the turn with the median ratio.
compare() {
  paste "$work/$1.turns" "$work/$2.turns" | awk '{ print $1, $2, ($2 > 0 ? $1 / $2 : 0) }' | sort -g -k 3 >"$work/pairs"
  read -r here there by < <(median <"$work/pairs")
}

in_turn() {
  take_turns "$1" "$2"
  compare "$1" "$2"
}

# Prints the ratio of the last comparison, with those of its lowest and highest turn: with_spread [DECIMALS]
with_spread() {
  awk -v by="$by" -v number="%.${1:-2}f" \
    'NR == 1 { low = $3 } { high = $3 } END { printf number " (" number " to " number ")", by, low, high }' "$work/pairs"
}

# Prints the row for two measurements of the last turns: compared_row MEASUREMENT REFERENCE WHAT NAME-OF-REFERENCE
compared_row() {
  local here there by
  compare "$1" "$2"
  row "$3" "${here%.*}" "$4: ${there%.*}" "$(with_spread 2)"
}
