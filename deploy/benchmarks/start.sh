# shellcheck shell=bash disable=SC2034,SC2154,SC2317
# The mode --start: how long people wait after a start. Sourced by deploy/bench.sh.

measure_start() {
  measure_first_response
  # Building the archives takes minutes. BUILT_PACKAGES names a folder that package.sh has filled instead.
  if [ -n "$tiny" ] && [ -z "${BUILT_PACKAGES:-}" ]; then
    measure_first_pages "$program"
    return
  fi
  unpack_archives
  compare_archives
  measure_first_pages "$work/compiled/NetworkBackend.Api.dll"
}

# The time until a new server responds, with the demo network: the median of five starts on each database.
measure_first_response() {
  local database each times
  for database in sqlite postgres; do
    times=()
    for each in $(seq "$turns"); do
      if [ "$database" = postgres ]; then sql -c "create database start$each"; start_server "$work/start-$database-$each" "$(connection "start$each")"; else start_server "$work/start-$database-$each"; fi
      times+=("$first_answer")
      stop_server
    done
    first_answer=$(printf '%s\n' "${times[@]}" | sort -n | median)
    row "first response of a new server, $database" "$first_answer ms" "budget: 3,000 ms" "$(ratio "$first_answer" 3000)"
  done
}

# The archive that is compiled ahead has the files that the Debian package installs.
unpack_archives() {
  local packages=${BUILT_PACKAGES:-$work/packages} archive
  [ -n "${BUILT_PACKAGES:-}" ] || bash "$root/deploy/package.sh" --to "$packages" >&2
  archive=$(compgen -G "$packages/*-linux-x64.tar.gz" | sort -V | tail -n 1)
  mkdir "$work/compiled" "$work/portable"
  tar -xzf "$archive" --strip-components 1 -C "$work/compiled"
  tar -xzf "${archive%-linux-x64.tar.gz}.tar.gz" --strip-components 1 -C "$work/portable"
}

# The start from the archive that is compiled ahead, compared with the portable one.
compare_archives() {
  local here there by
  first_response() (
    trap stop_server EXIT
    program="$work/$1/NetworkBackend.Api.dll" start_server "$(mktemp -d "$work/start.XXXXXX")"
    echo "$first_answer"
  )
  compiled() { first_response compiled; }
  portable() { first_response portable; }
  in_turn compiled portable
  row "first response from the archive for Linux x64, sqlite" "$here ms" "portable archive: $there ms" \
    "$(with_spread) × the time"
}

# Prints the id of a new activity of the centre whose leader prepare_letter signs in.
create_activity() {
  local day
  day=$(date -d '+30 days' +%F)
  curl -fsS -H "Authorization: Bearer $(cat "$folder/operator.key")" -H "Idempotency-Key: activity-$day" \
    -H 'Content-Type: application/json' -d @- "$address/v1/activities" <<JSON | grep -o 'act-[a-z0-9]*' | sed -n 1p
{ "owner": "kbt", "kind": "seminar", "title": "Fagdag", "summary": "En dag om recovery.", "format": "physical",
  "starts": "${day}T10:00", "ends": "${day}T15:00", "place": "Trondheim", "pools": { "physical": { "capacity": 40 } },
  "publish": true }
JSON
}

# Fills $folder with the demo network, a response, an activity and a leader's session, and lists the pages to time.
prepare_first_pages() {
  local suggestions=2 response activity
  start_server "$folder"
  prepare_letter response 3
  read -r response _ <"$folder.response"
  activity=$(create_activity)
  stop_server
  cat >"$folder.pages" <<PAGES
/ the front page
/sentre the centres
/tilbud the offerings
/nyheter the news
/sok?q=kaffe a search
/sentre/kbt a centre
/desk/kbt the desk's first page
/desk/kbt/saker the desk's news
/desk/kbt/aktiviteter/$activity an activity at the desk
$response a response at the desk
PAGES
}

# Starts the server without sending a request, which would do a part of the first visitor's work.
start_unvisited_server() {
  local log=$work/server-${folder##*/}.log pause
  : >"$log" # it has the lines of the last start
  sleep "$(scaled 10 0)" &
  pause=$!
  dotnet "$program" --bind "$host" --port "$port" --data "$folder" >"$log" 2>&1 &
  server_pid=$!
  wait "$pause"
  until grep -qs '^Demo network' "$log"; do
    kill -0 "$server_pid"
    sleep 0.05
  done
}

# Opens each page once, ten seconds after a start, and adds its milliseconds to the file of its number.
time_first_pages() {
  local cookie path number=0 status taken
  read -r _ cookie <"$folder.response"
  start_unvisited_server
  while read -r path _; do
    number=$((number + 1))
    read -r status taken < <(curl -s --compressed -o /dev/null -w '%{http_code} %{time_total}\n' -b "$cookie" "$address$path")
    [ "$status" = 200 ] || { echo "$path has the status $status." >&2; exit 1; }
    awk -v taken="$taken" 'BEGIN { printf "%d\n", 1000 * taken }' >>"$folder-$number.times"
  done <"$folder.pages"
  stop_server
}

# The first request for each of ten pages, as the median of the turns: measure_first_pages PROGRAM
measure_first_pages() {
  local program=$1 folder=$work/first-pages name number=0 here there reference
  prepare_first_pages
  [ -z "$against" ] || on_other prepare_first_pages
  for _ in $(seq "$turns"); do
    time_first_pages
    [ -z "$against" ] || on_other time_first_pages
  done
  while read -r _ name; do
    number=$((number + 1))
    here=$(sort -n "$folder-$number.times" | median)
    there=500 reference=budget
    [ -z "$against" ] || there=$(sort -n "$folder-other-$number.times" | median) reference='the other build'
    row "first request ten seconds after a start: $name" "$here ms" "$reference: $there ms" "$(ratio "$here" "$there")"
  done <"$folder.pages"
}
