#!/usr/bin/env bash
# Measures the budgets of tests/bench/README.md, each as a ratio to a reference in the same run, and prints a table.
# shellcheck disable=SC2317 # Measurements are called by their names.
set -Eeuo pipefail
shopt -s inherit_errexit
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/deploy/program.sh"
. "$root/deploy/benchmarks/measuring.sh"
. "$root/deploy/benchmarks/clusters.sh"
. "$root/deploy/benchmarks/mix.sh"
. "$root/deploy/benchmarks/responses.sh"
. "$root/deploy/benchmarks/start.sh"
. "$root/deploy/benchmarks/sweep.sh"
. "$root/deploy/benchmarks/upgrade.sh"

usage() {
  cat <<'TEXT'
bash deploy/bench.sh [MODE …] [--updates N] [--seconds 4] [--turns 5] [--warm-up 120] [--against PROGRAM]
                     [--mix-on sqlite|years|postgres|cluster] [--sweep-on sqlite|postgres] [--seed 1] [--tiny]

Modes; without one, the first five run:
  --appends        durable appends to the event log
  --start          the time until a new server responds, also from each archive of a release; and the first request
                   for ten pages, ten seconds after starting the archive for Linux x64
  --posts          publishing updates over HTTP
  --registrations  registering for large activities, and the opening of registration
  --pages          cached feeds and pages of the site, among 100,000 updates
  --mix            readers beside 5 writes a second: on SQLite, also after five years, at ten times the size and with
                   partners' selections; on PostgreSQL, with 0, 2 and 10 ms to it; and in clusters of up to three silos
                   and two gateways
  --sweep          every operation of the API, every kind of page and the main writes, uncached, at the usual size and
                   with ten times the history; then memory and idle use. artifacts/sweep.tsv gets all figures
  --silos          publishing on three silos and on one, with 50 ms to the database
  --deep           long feeds, with 1,000,000 updates
  --responses      the lead's page of a letter with 70 suggestions, and large joint responses
  --offerings      the week of one town among the offerings of the whole country
  --selections     selections of news among 100,000 updates and among 10,000
  --files          files in the database and in backups
  --search         searching 1,000,000 documents
  --sources        polling ten thousand sources
  --streams        the cost and delay of streams with 5,000 readers, among 100,000 updates
  --webhooks       delivering to ten thousand webhooks, some of them down
  --costs          the cost of one operation of each kind
  --upgrade        a whole rebuild with 20,000 updates; with --against, also the upgrade from that build

Options:
  --updates  another number of updates or documents
  --seconds  the length of each measurement; 3 for the mix
  --turns    how often a measurement and its reference alternate
  --warm-up  the most seconds of load before a server is measured; it ends earlier when the rate is level
  --against  NetworkBackend.Api.dll of another build, as a further reference for --posts, --mix, --responses,
             --sweep, --start and --upgrade. For --start, unpack that build's archive for Linux x64
  --mix-on   runs only this part of --mix; can be repeated
  --sweep-on the database of --sweep
  --seed     another number gives --sweep other data
  --tiny     sizes that only show that the modes run; the figures mean nothing
TEXT
}

# Succeeds if one of these modes was chosen.
wants() {
  local mode
  for mode in "$@"; do [[ " ${modes[*]} " != *" $mode "* ]] || return 0; done
  return 1
}

# Prints the size for this run: scaled FULL TINY
scaled() { if [ -n "$tiny" ]; then echo "$2"; else echo "$1"; fi; }

modes=() updates='' seconds='' turns='' warming=120 mix_on='' sweep_on=sqlite seed=1 against='' tiny=''
while [ $# -gt 0 ]; do
  case "$1" in
    --help) usage; exit 0 ;;
    --updates) need_value "$@"; updates=$2; shift 2 ;;
    --seconds) need_value "$@"; seconds=$2; shift 2 ;;
    --turns) need_value "$@"; turns=$2; shift 2 ;;
    --warm-up) need_value "$@"; warming=$2; shift 2 ;;
    --against) need_value "$@"; against=$2; shift 2 ;;
    --mix-on)
      need_value "$@"
      [[ $2 =~ ^(sqlite|years|postgres|cluster)$ ]] || refuse_option "$1 $2"
      mix_on+=" $2"
      shift 2 ;;
    --sweep-on)
      need_value "$@"
      [[ $2 =~ ^(sqlite|postgres)$ ]] || refuse_option "$1 $2"
      sweep_on=$2
      shift 2 ;;
    --seed) need_value "$@"; seed=$2; shift 2 ;;
    --tiny) tiny=yes; shift ;;
    --appends | --start | --posts | --registrations | --pages | --mix | --silos | --deep | --responses | --offerings | --files | \
      --selections | --search | --sources | --streams | --webhooks | --costs | --sweep | --upgrade)
      wants "${1#--}" || modes+=("${1#--}"); shift ;;
    *) refuse_option "$1" ;;
  esac
done
[ ${#modes[@]} -gt 0 ] || modes=(appends start posts registrations pages)
export BENCH_TINY=$tiny
mix_seconds=${seconds:-$(scaled 3 1)}
seconds=${seconds:-$(scaled 4 1)}
turns=${turns:-$(scaled 5 1)}
[ -z "$against" ] || [ -f "$against" ] || { echo "--against names no file: $against" >&2; exit 2; }

need_sdk
missing=()
! wants posts pages mix silos || command -v wrk >/dev/null || missing+=(wrk)
compgen -G '/usr/lib/postgresql/*/bin/pgbench' >/dev/null || missing+=(postgresql)
if [ ${#missing[@]} -gt 0 ]; then
  [ "$(id -u)" = 0 ] || { echo "This needs ${missing[*]}; install them as root." >&2; exit 1; }
  DEBIAN_FRONTEND=noninteractive sh -c "apt-get update -qq && apt-get install -y -qq --no-install-recommends ${missing[*]}" >/dev/null
fi
pg=$(dirname "$(compgen -G '/usr/lib/postgresql/*/bin/pgbench' | sort | tail -n 1)")

work=$(mktemp -d)
chmod 755 "$work"
server_pid='' baseline_pid='' host=127.0.0.1 background_pids=()
as_postgres() { if [ "$(id -u)" = 0 ]; then setpriv --reuid postgres --regid postgres --clear-groups "$@"; else "$@"; fi; }
finish() {
  local status=$? log
  for log in "$work/pg/log" "$work/baseline.log" "$work"/server*.log; do
    if [ "$status" != 0 ] && [ -s "$log" ]; then echo "The end of ${log#"$work"/}:" && tail -n 10 "$log"; fi >&2
  done
  [ -z "$server_pid" ] || kill "$server_pid" 2>/dev/null || true
  [ -z "$baseline_pid" ] || kill "$baseline_pid" 2>/dev/null || true
  [ ${#background_pids[@]} = 0 ] || kill -KILL "${background_pids[@]}" 2>/dev/null || true
  [ ! -f "$work/pg/postmaster.pid" ] || as_postgres "$pg/pg_ctl" -D "$work/pg" -m immediate stop >/dev/null 2>&1 || true
  wait 2>/dev/null || true
  rm -rf "$work"
}
trap finish EXIT
trap 'echo "The writer or the relay has ended." >&2; exit 1' PIPE
trap 'echo "bench.sh: line $LINENO ended with status $?: $BASH_COMMAND" >&2' ERR

# BUILT_BENCH names an existing build to use instead.
bench_program=${BUILT_BENCH:-$root/tests/bench/bin/Release/net10.0/NetworkBackend.Bench.dll}
if [ -z "${BUILT_BENCH:-}" ]; then
  echo "Building …" >&2
  dotnet build "$root/tests/bench/bench.csproj" -c Release -p:RunAnalyzers=false -v quiet --nologo >&2
fi
! wants start posts pages mix silos responses streams costs sweep upgrade || build_program >&2
bench() { dotnet "$bench_program" "$@"; }

free_port() { python3 -c 'import socket; s = socket.socket(); s.bind(("127.0.0.1", 0)); print(s.getsockname()[1])' 2>/dev/null || shuf -i 20000-40000 -n 1; }
# BENCH_PORTS names three ports to use instead, where other programs may take a free one meanwhile.
read -r pg_port port baseline_port <<<"${BENCH_PORTS:-$(free_port) $(free_port) $(free_port)}"
address="http://127.0.0.1:$port"

install -d -o "$(as_postgres id -u)" "$work/pg"
as_postgres "$pg/initdb" -D "$work/pg" -A trust -U postgres -E UTF8 --locale=C --no-sync >/dev/null
echo 'max_connections = 300' >>"$work/pg/postgresql.conf" # several clusters share it
as_postgres "$pg/pg_ctl" -D "$work/pg" -w -o "-p $pg_port -c listen_addresses=127.0.0.1 -c unix_socket_directories=$work/pg" -l "$work/pg/log" start >/dev/null
sql() { "$pg/psql" -q -h 127.0.0.1 -p "$pg_port" -U postgres "$@"; }
connection() { echo "Host=127.0.0.1;Port=$pg_port;Username=postgres;Database=$1"; }

until_ready() { # URL of the process that was started last
  local until=$((SECONDS + 180))
  until curl -fs -o /dev/null "$1"; do
    kill -0 $! 2>/dev/null || { echo "The process for $1 has ended." >&2; exit 1; }
    [ $SECONDS -le $until ] || { echo "$1 does not answer." >&2; exit 1; }
    sleep 0.05
  done
}
start_server() { # folder, database or nothing
  local begun; begun=$(date +%s%N)
  NETWORK_READS_PER_MINUTE=0 NETWORK_WRITES_PER_MINUTE=0 dotnet "$program" \
    --bind "$host" --port "$port" --data "$1" ${2:+--database "$2"} >"$work/server-${1##*/}.log" 2>&1 &
  server_pid=$!
  until_ready "$address/v1/feeds/all"
  first_answer=$(( ($(date +%s%N) - begun) / 1000000 ))
  until_ready "$address/health/ready" # an empty database is filled while requests are answered
}
stop_server() { kill "$server_pid"; wait "$server_pid" || true; server_pid=''; }
start_baseline() { # arguments of the program, which responds at /ready
  dotnet "$bench_program" "$@" >"$work/baseline.log" 2>&1 &
  baseline_pid=$!
  until_ready "http://127.0.0.1:$baseline_port/ready"
}
# Runs a function on the build of --against, which has the port of the baseline.
on_other() { program=$against port=$baseline_port address="http://127.0.0.1:$baseline_port" folder="$folder-other" "$@"; }
start_other() { # database or nothing
  local server_pid
  on_other start_server "$folder-other" "$@"
  baseline_pid=$server_pid
}
stop_baseline() { kill "$baseline_pid"; wait "$baseline_pid" 2>/dev/null || true; baseline_pid=''; }

# Runs a measurement of tests/bench on each database: on_both NAME [ARGUMENT …]
on_both() {
  local name=$1
  shift
  sql -c "create database $name"
  bench "$name" "$work/$name" sqlite "$@"
  bench "$name" "$work/$name-postgres" "$(connection "$name")" "$@"
}

# Makes a database with the demo network and a long feed: fill NAME UPDATES
fill() {
  sql -c "create database $1"
  start_server "$work/$1" "$(connection "$1")"
  stop_server
  bench fill "$work/$1" "$(connection "$1")" "$2"
}

measure_registrations() { on_both registrations; }
measure_offerings() { on_both offerings; }
measure_selections() {
  local number=${updates:-$(scaled 100000 500)}
  sql -c 'create database few' -c 'create database many'
  bench selections "$work/selections" sqlite sqlite "$number"
  bench selections "$work/selections-postgres" "$(connection few)" "$(connection many)" "$number"
}
measure_files() { on_both files; }
measure_deep() { on_both long "${updates:-$(scaled 1000000 200)}" "$turns"; }
measure_search() {
  on_both search "${updates:-$(scaled 1000000 100)}" "$root/tests/shared/Shared/Search/Corpus/queries.txt" "$turns"
}
measure_sources() { on_both sources "$(scaled 10000 1)"; }
measure_webhooks() { on_both webhooks "$(scaled 10000 3)"; }

measure_costs() {
  sql -c 'create database costs'
  start_server "$work/costs" "$(connection costs)"
  bench costs "$address" "$work/costs/operator.key" "$server_pid" "$(connection costs)" "$(scaled 2000 4)"
  stop_server
}

measure_streams() {
  # Each reader uses a file descriptor in both processes.
  [ -n "$tiny" ] || ulimit -n 16384 || { echo "This needs 16,384 open files for a process (ulimit -n)." >&2; exit 1; }
  local centres
  centres=$(scaled 1000 5)
  fill streams "${updates:-$(scaled 100000 10)}"
  start_server "$work/streams" "$(connection streams)"
  bench load "$address" "$work/streams/operator.key" "$centres" 0 "$centres" 1 >/dev/null
  stop_server
  start_server "$work/streams" "$(connection streams)"
  start_baseline bare-streams "$baseline_port"
  bench streams "$address" "$work/streams/operator.key" "$server_pid" "http://127.0.0.1:$baseline_port" "$baseline_pid" "$(scaled 5000 6)"
  stop_baseline
  stop_server
}

# The reference for publishing and the event store: single rows of the same size, inserted durably.
sql -c 'create database plain'
sql -d plain -c 'create table plain (id bigserial primary key, stream text, payload text, hash bytea)'
cat >"$work/insert.sql" <<'SQL'
insert into plain (stream, payload, hash) values ('bench/b:00000000000000000000000000000000', '{"at":"2026-01-01T00:00:00Z","of":"upd-0123456789abcdef0123"}', decode(repeat('ab', 32), 'hex'));
SQL
inserts() { "$pg/pgbench" -h 127.0.0.1 -p "$pg_port" -U postgres -n -c 32 -j 2 -T "$seconds" -f "$work/insert.sql" plain | awk '/^tps/ { print $3 }'; }
commit() { "$pg/pgbench" -h 127.0.0.1 -p "$pg_port" -U postgres -n -c 1 -T "$seconds" -f "$work/insert.sql" plain | awk '/^latency average/ { print $4 }'; }

# Publishing over HTTP, on both databases. The JIT recompiles the server's code during the first minute.
publish() { # callers, seconds; prints updates a second, the median and the 99th percentile in ms
  KEY=$(cat "$folder/operator.key") checked_wrk -t"$(($1 > 1 ? 2 : 1))" -c"$1" -d"$2s" -s "$root/deploy/publish.lua" "$address" | tail -n 1
}
new_database() { # sqlite or postgres, name; prints the connection string, if there is one
  if [ "$1" = postgres ]; then sql -c "create database $2" && connection "$2"; fi
}
measure_posts() {
  local database folder here there by median last
  posted() { publish 32 "$seconds" | tee "$work/posted" | cut -f 1; }
  posted_by_other() { on_other posted; }
  for database in sqlite postgres; do
    folder=$work/posts-$database
    start_server "$folder" "$(new_database "$database" posts)"
    if [ -z "$against" ]; then
      warm_up posted
    else
      start_other "$(new_database "$database" other)"
      # Together, so that both have published for equally long, and neither has been idle.
      warm_up posted posted_by_other
      in_turn posted posted_by_other
      row "updates published a second against another build, $database" "$here" "the other build: $there" "$(with_spread)"
      stop_baseline
    fi
    in_turn posted inserts
    read -r median last < <(cut -f 2,3 "$work/posted")
    row "updates written and published a second, 32 callers, $database" "$here (median $median ms, 99th $last ms)" "pgbench inserts: ${there%.*}" "$(with_spread 3)"
    alone() { publish 1 "$seconds" | cut -f 2; }
    in_turn alone commit
    row "one caller publishes an update, $database" "$here ms" "one plain commit: $there ms" "$(with_spread) × the time"
    stop_server
  done
}

# The event store compared with pgbench, with 32 clients.
measure_appends() {
  local inserted
  sql -c 'create database store'
  inserted=$(inserts)
  bench appends "$work/store" "$(connection store)" "$seconds" >"$work/appends"
  figure() { awk -F'\t' -v what="$1" '$1 == what { print $2 }' "$work/appends"; }
  row "durable appends a second, many streams, 32 callers" "$(figure 'many streams, 32 callers')" "pgbench inserts, 32 clients: ${inserted%.*}" "$(ratio "$(figure 'many streams, 32 callers')" "$inserted")"
  row "durable appends a second, one busy stream, 32 callers" "$(figure 'one busy stream, 32 waiting')" "one commit at a time: $(figure 'one commit at a time')" "$(ratio "$(figure 'one busy stream, 32 waiting')" "$(figure 'one commit at a time')")"
  row "append to a stream of 100,000 events" "$(figure 'stream of 100000 events')" "to one of 100: $(figure 'stream of 100 events')" "$(ratio "$(figure 'stream of 100 events')" "$(figure 'stream of 100000 events')") × the time"
}

# A long feed: the first page compared with a late page, and the cached page compared with bare Kestrel.
measure_pages() {
  local entries=${updates:-$(scaled 100000 300)} page="$address/v1/feeds/topics/hope?limit=20" tag first_cold deep here there by
  fill pages "$entries"
  start_server "$work/pages" "$(connection pages)"
  curl -fsS -o /dev/null -D "$work/head" "$page"
  tag=$(sed -n 's/^ETag: *\(.*\)\r$/\1/Ip' "$work/head")
  start_baseline baseline "$baseline_port" "$page"
  hot() { wrk_rate "$page"; }
  bare() { wrk_rate "http://127.0.0.1:$baseline_port/"; }
  warm_up hot
  warm_up bare
  in_turn hot bare
  row "cached feed page of 20, requests a second" "$here" "bare Kestrel, same bytes: $there" "$(with_spread)"
  same() { wrk_rate -H "If-None-Match: $tag" "$page"; }
  bare_same() { wrk_rate -H "If-None-Match: $tag" "http://127.0.0.1:$baseline_port/"; }
  warm_up same
  warm_up bare_same
  in_turn same bare_same
  row "conditional GET, 304" "$here" "bare Kestrel, empty 304: $there" "$(with_spread)"
  stop_baseline

  # The front page of the site compared with bare Kestrel returning the same bytes.
  start_baseline baseline "$baseline_port" "$address/"
  front() { wrk_rate "$address/"; }
  warm_up front
  warm_up bare
  in_turn front bare
  row "front page of the site, requests a second" "$here" "bare Kestrel, same bytes: $there" "$(with_spread)"
  stop_baseline

  # Requests with If-Position are answered from the database: an early page compared with one near the end.
  first_cold=$(bench deep "$page" 6)
  deep=$(bench deep "$first_cold" "$((entries / 20 - 10))")
  near() { wrk_rate -H 'If-Position: 0' "$first_cold"; }
  far() { wrk_rate -H 'If-Position: 0' "$deep"; }
  warm_up near
  in_turn near far
  row "page near the end of a feed of $entries entries, requests a second" "$there" "uncached seventh page: $here" "$(with_spread) × the time"
  ps -o rss= -p "$server_pid" | awk '{ printf "| memory of the server after this | %d MB | budget: 400 MB | %.2f |\n", $1 / 1024, $1 / 1024 / 400 }'
  stop_server
}

# The costs have other columns than the rest, and so a table of their own.
heading=''
for mode in "${modes[@]}"; do
  columns='| what | result | reference | ratio |'
  [ "$mode" != costs ] || columns='| one time | server, ms | PostgreSQL, ms | rows added | rows changed | log, bytes | growth, bytes | response, bytes |'
  if [ "$columns" != "$heading" ]; then
    [ -z "$heading" ] || echo
    heading=$columns
    echo "$heading"
    tr -cd '|\n' <<<"$heading" | sed 's/|/|---/g; s/---$//'
  fi
  "measure_$mode"
done
echo
echo "$(nproc) cores, $(uname -srm), .NET $(dotnet --version), PostgreSQL $("$pg/postgres" --version | awk '{ print $3 }')."
