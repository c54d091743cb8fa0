# shellcheck shell=bash disable=SC2034,SC2154,SC2317
# Measures the lead's page of a joint text, also in Chromium, and single calls to its grain. Sourced by deploy/bench.sh.

# Writes a letter with open suggestions on the running server: prepare_letter NAME PAGES [COMMENTS] [SECTIONS]
prepare_letter() { bench letter "$address" "$folder/operator.key" "$2" "${4:-1}" "$suggestions" "${3:-0}" >"$folder.$1"; }

# Prints the mean time of a letter's page in milliseconds, and fails unless it has every suggestion: view_letter NAME
view_letter() {
  local path cookie until=$((SECONDS + seconds))
  read -r path cookie <"$folder.$1"
  while curl -fs -o "$work/letter.html" -w '%{time_total}\n' -b "$cookie" "$address$path" && ((SECONDS < until)); do
    continue
  done | awk '{ sum += $1 } END { printf "%.1f\n", 1000 * sum / NR }'
  [ "$(grep -o 'value="godta"' "$work/letter.html" | wc -l)" = "$suggestions" ]
}

measure_letter() { # sqlite or postgres
  local folder=$work/letters-$1 suggestions comments what
  comments=$(scaled 200 4)
  suggestions=$(scaled 70 2)
  what="milliseconds for the page of 30 pages with $suggestions suggestions, $1"
  short_letter() { view_letter short; }
  long_letter() { view_letter long; }
  discussed_letter() { view_letter discussed; }
  letters_a_minute() { long_letter | awk '{ print 60000 / $1 }'; }
  long_letter_of_other() { on_other long_letter; }

  start_server "$folder" "$(new_database "$1" letters)"
  prepare_letter short 3
  prepare_letter long 30
  warm_up letters_a_minute
  take_turns long_letter short_letter
  compared_row long_letter short_letter "$what" '3 pages'
  prepare_letter discussed 30 "$comments"
  discussed_letter >/dev/null
  take_turns discussed_letter long_letter
  compared_row discussed_letter long_letter "$what, and $comments comments on $((comments / 4)) versions" 'no comments'
  if [ -n "$against" ]; then
    start_other "$(new_database "$1" other_letters)"
    on_other prepare_letter long 30
    long_letter_of_other >/dev/null
    take_turns long_letter long_letter_of_other
    compared_row long_letter long_letter_of_other "$what" 'the other build'
    stop_baseline
  fi
  stop_server
}

# Prints the milliseconds until the next suggestion is in view, in a new letter: time_answers in-place|whole-load
time_answers() {
  local path cookie
  prepare_letter answered "$(scaled 60 1)" 0 "$(scaled 30 1)"
  read -r path cookie <"$folder.answered"
  NODE_PATH="$work/node_modules" node "$root/deploy/benchmarks/answering.cjs" "$(command -v chromium)" \
    "$address$path" "$cookie" "$1" "$(scaled 5 1)"
}

measure_answers() {
  local folder=$work/answers suggestions what measurements=(in_place whole_load)
  suggestions=$(scaled 70 2)
  what="milliseconds until the next of $suggestions suggestions in 60 pages and 30 sections is in view, Chromium at 390 px"
  in_place() { time_answers in-place; }
  whole_load() { time_answers whole-load; }
  whole_load_of_other() { on_other whole_load; }
  letters_a_minute() { view_letter warming | awk '{ print 60000 / $1 }'; }
  letters_a_minute_of_other() { on_other letters_a_minute; }

  npm install --silent --prefix "$work" playwright-core@1.66.1 >&2
  start_server "$folder"
  prepare_letter warming 30
  warm_up letters_a_minute
  if [ -n "$against" ]; then
    start_other
    on_other prepare_letter warming 30
    warm_up letters_a_minute_of_other
    measurements+=(whole_load_of_other)
  fi
  take_turns "${measurements[@]}"
  compared_row in_place whole_load "$what" 'a whole load'
  if [ -n "$against" ]; then
    compared_row in_place whole_load_of_other "$what" "the other build's whole load"
    stop_baseline
  fi
  stop_server
}

measure_responses() {
  if ! command -v chromium >/dev/null || ! command -v npm >/dev/null; then
    echo "This needs: apt-get install chromium npm" >&2
    exit 1
  fi
  measure_answers
  measure_letter sqlite
  measure_letter postgres
  on_both responses
}
