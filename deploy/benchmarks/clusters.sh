# shellcheck shell=bash disable=SC2034,SC2154,SC2317
# Several servers at once, a distant database, and the mode --silos. Sourced by deploy/bench.sh.
# Each process has a loopback address of its own, so that all can use the same ports.

# Runs a function for the server at 127.0.0.HOST, whose keys are in a folder: at HOST FOLDER FUNCTION …
at() {
  local host=127.0.0.$1 address=http://127.0.0.$1:$port folder=$work/$2
  "${@:3}"
}

stop_background() {
  {
    kill -KILL "${background_pids[@]}"
    wait "${background_pids[@]}" || true
  } 2>/dev/null
  background_pids=()
}

# Starts the relay that delays PostgreSQL's responses, at first by nothing. It has the port of the baseline.
start_relay() {
  exec {relay}> >(DOTNET_ThreadPool_UnfairSemaphoreSpinLimit=0 DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS=1 \
    exec dotnet "$bench_program" distance "$baseline_port" "$pg_port" 0 >&2)
  background_pids+=($!)
  until "$pg/pg_isready" -q -h 127.0.0.1 -p "$baseline_port" -U postgres; do
    kill -0 $!
    sleep 0.05
  done
}
set_delay() { echo "$1" >&"$relay"; }
distant() { pg_port=$baseline_port connection "$1"; }

# The first write and the first page compile so much that a gateway would give up on them under load.
first_requests() { # address, key file
  # A repeated write gets 409 while the first one still runs, and --retry alone stops at that.
  local retries=(--retry 30 --retry-delay 1 --retry-all-errors)
  curl -fsS "${retries[@]}" -o /dev/null "$1/v1/updates" -H "Authorization: Bearer $(cat "$2")" \
    -H "Idempotency-Key: first-$RANDOM" -H 'Content-Type: application/json' \
    -d '{"owner":"kbt","publish":true,"texts":[{"language":"nb","title":"Benk","body":"Tekst fra benken."}]}'
  curl -fsS "${retries[@]}" -o /dev/null "$1/sok?q=kaffe"
}

# Starts a cluster on a copy of a stopped server's database: start_cluster NAME FIRST-HOST SILOS GATEWAYS
# The gateways have the first addresses.
start_cluster() {
  local database=$1_$2 first_silo=$(($2 + $4)) host silos=''
  sql -c "create database $database template $1"
  for host in $(seq -f '127.0.0.%g' "$first_silo" $((first_silo + $3 - 1))); do
    dotnet "$program" --role silo --advertise "$host" --bind "$host" --port "$port" --data "$work/$1-$host" --offline \
      --database "$(distant "$database")" --journal-key-file "$work/$1/journal.key" \
      --keys-secret-file "$work/$1/keys.secret" >>"$work/server.log" 2>&1 &
    background_pids+=($!)
    until_ready "http://$host:$port/health/ready"
    silos+=${silos:+,}$host:30000
  done
  for host in $(seq -f '127.0.0.%g' "$2" $((first_silo - 1))); do
    dotnet "$program" --role api --silos "$silos" --bind "$host" --port "$port" \
      --reads-per-minute 0 --writes-per-minute 0 >>"$work/server.log" 2>&1 &
    background_pids+=($!)
    until_ready "http://$host:$port/v1/feeds/all"
    first_requests "http://$host:$port" "$work/$1/operator.key"
  done
}

# Starts three silos, and one as their reference: start_clusters NAME GATEWAYS-OF-THE-THREE
# Sets three_silos and one_silo to their first hosts. In a tiny run, one silo stands for all.
start_clusters() {
  three_silos=20
  one_silo=$(scaled 10 "$three_silos")
  start_cluster "$1" "$three_silos" "$(scaled 3 1)" "$2"
  [ -n "$tiny" ] || start_cluster "$1" "$one_silo" 1 1
}

# Three silos compared with one. The distance makes waiting for the lock decide, and not the processor.
measure_silos() {
  local delay
  delay=$(scaled 50 1)
  start_server "$work/silos" "$(new_database postgres silos)"
  stop_server
  start_relay
  start_clusters silos 1
  set_delay "$delay"
  published() { publish "$(scaled 32 1)" "$seconds" | cut -f 1; }
  on_one() { at "$one_silo" silos published; }
  on_three() { at "$three_silos" silos published; }
  warm_up on_one on_three
  take_turns on_three on_one
  compared_row on_three on_one "updates published a second on three silos, $delay ms to the database" "on one silo"
  stop_background
}
