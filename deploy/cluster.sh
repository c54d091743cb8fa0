#!/usr/bin/env bash
# Builds the server if needed, and runs a cluster on this machine: PostgreSQL, three silos and two gateways.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/deploy/program.sh"
. "$root/deploy/cluster/ports.sh"
. "$root/deploy/cluster/postgres.sh"
. "$root/deploy/cluster/processes.sh"

usage() {
  cat <<'TEXT'
bash deploy/cluster.sh [--port 8090] [--data ./data-cluster] [--database "Host=…"] [--empty] [--dashboard] [--help]

Runs three silos, two gateways and a private PostgreSQL on 127.0.0.1, until Ctrl-C.

  --port       the port of the first gateway (default: 8090; 0 for any); the other processes take the next free ones
  --data       the folder of the database, the secrets and the logs (default: ./data-cluster)
  --database   a PostgreSQL connection string, to use that database instead; NETWORK_DATABASE keeps it secret
  --empty      do not load the demo network
  --dashboard  give operators Orleans' dashboard, linked from /drift

It needs PostgreSQL 15 or later, and finds its programs by itself; POSTGRES_BIN names another folder with them.
Other options reach all servers as variables, e.g. NETWORK_LOG_LEVEL=information: docs/reference/configuration.md
Every user of this machine can reach the silos' ports, which have no authentication. Use it to try, not for real data.
TEXT
}

refuse() { echo "$1" >&2; exit 1; }

port=8090 data=./data-cluster database=${NETWORK_DATABASE:-} empty=() dashboard=()
while [ $# -gt 0 ]; do
  case "$1" in
    --help) usage; exit 0 ;;
    --port=* | --data=* | --database=*) set -- "${1%%=*}" "${1#*=}" "${@:2}" ;;
    --port | --data | --database) need_value "$@"; declare "${1#--}=$2"; shift 2 ;;
    --empty) empty=("$1"); shift ;;
    --dashboard) dashboard=("$1"); shift ;;
    *) refuse_option "$1" ;;
  esac
done
if ! [[ $port =~ ^(0|[1-9][0-9]{3,4})$ ]] || ((port > 65000 || (port > 0 && port < 1024))); then
  echo "--port must be a number from 1024 to 65000, or 0 for any free port, not '$port'." >&2
  exit 2
fi

# The environment may describe a real server. Its place and role are not those of this cluster, and its secrets belong to its database.
unset NETWORK_{DATABASE,DATABASE_FILE,DATA,PORT,BIND,ROLE,ADVERTISE,SILOS,SETTINGS,TLS_CERTIFICATE,TLS_KEY,PUBLIC_ADDRESS}
[ -n "$database" ] || unset NETWORK_{JOURNAL_KEY,KEYS_SECRET}{,_FILE}

# The first silo uses the data folder itself, so that the secrets are where run.sh and backup.sh have them. Everything else is in its folder "cluster".
data=$(realpath -m -- "$data")
home="$data/cluster"

check_folder() {
  if [ -e "$data" ] && [ ! -d "$data" ]; then
    refuse "'$data' is not a folder: choose one with --data."
  elif [ -d "$data" ] && [ ! -O "$data" ] && { [ -e "$home" ] || [ ! -w "$data" ]; }; then
    refuse "'$data' belongs to $(stat -c %U "$data"): run this as that user, or choose another folder with --data."
  elif [ -e "$data/network.db" ]; then
    refuse "'$data' has the SQLite database of deploy/run.sh, which a cluster cannot use: choose another folder with --data."
  elif [ -n "$database" ] && [ -d "$home/postgres" ]; then
    refuse "'$data' has a cluster with its own PostgreSQL: leave out --database and NETWORK_DATABASE, or choose another folder with --data."
  elif [ -z "$database" ] && [ -e "$data/journal.key" ] && [ ! -d "$home/postgres" ]; then
    refuse "'$data' has the secrets of another database: name that with --database, or choose another folder with --data."
  fi
}

# Only this script holds the first lock, on descriptor 8. All that it starts inherit the second one, on 9, and may outlive it by some seconds.
lock_folder() {
  if ! (umask 077 && mkdir -p "$home" && touch "$home/script.lock" "$home/processes.lock") 2>/dev/null; then
    refuse "The data folder '$data' is not writable: choose another with --data."
  fi
  exec 8<"$home/script.lock" 9<"$home/processes.lock"
  flock -w 1 8 || refuse "Another cluster runs on '$data': stop it with Ctrl-C, or choose another folder with --data."
  if flock -n 9; then return; fi
  echo "Waiting for the processes of the last start to end …"
  local second
  for ((second = 0; second < 30; second++)); do
    if flock -w 1 9; then return; fi
  done
  refuse "Processes of an earlier cluster still use '$data': end them; 'fuser -v \"$home/processes.lock\"' lists them."
}

# Builds in the background, so that a signal is handled at once. The compiler's server outlives the build, and must not inherit a lock.
build() {
  # shellcheck disable=SC2016 # the inner shell expands it
  root=$root setsid bash -euo pipefail -c '. "$root/deploy/program.sh"; build_program' 8<&- 9<&- &
  await_job || exit 1
}

# Starts a silo or a gateway, or the database: start NAME [OPTION…]
start() {
  local name=$1 options=(--port "${ports[$1]}" "${dashboard[@]}" "${@:2}")
  case "$name" in
    postgres) start_postgres; return ;;
    gateway-*)
      launch "$name" TERM dotnet "$program" "${options[@]}" --role api \
        --silos "127.0.0.1:${ports[silo-1-gateways]},127.0.0.1:${ports[silo-2-gateways]},127.0.0.1:${ports[silo-3-gateways]}"
      return
      ;;
    silo-1) options+=(--data "$data" "${empty[@]}") ;;
    silo-*)
      options+=(--data "$home/$name" --empty)
      [ -n "${NETWORK_JOURNAL_KEY:-}${NETWORK_JOURNAL_KEY_FILE:-}" ] || options+=(--journal-key-file "$data/journal.key")
      [ -n "${NETWORK_KEYS_SECRET:-}${NETWORK_KEYS_SECRET_FILE:-}" ] || options+=(--keys-secret-file "$data/keys.secret")
      ;;
  esac
  NETWORK_DATABASE=$database launch "$name" TERM dotnet "$program" "${options[@]}" --role silo \
    --advertise 127.0.0.1 --silo-port "${ports[$name-silos]}" --gateway-port "${ports[$name-gateways]}"
}

is_ready() {
  case "$1" in
    postgres) postgres_is_ready ;;
    silo-*) grep -qs '^Demo network' "$home/$1.out" ;;
    gateway-*) grep -qs '^Gateway to' "$home/$1.out" ;;
  esac
}

describe() {
  local name code site="http://localhost:${ports[gateway-1]}"
  code=$(sed -n 's/^Sign in .*kode=\([^ ]*\).*/\1/p' "$home/silo-1.out")
  echo
  for name in gateway-1 gateway-2; do printf '%-17s %-25s process %s\n' "$name" "http://localhost:${ports[$name]}" "${pids[$name]}"; done
  for name in silo-1 silo-2 silo-3; do printf '%-17s %-25s process %s\n' "$name" "127.0.0.1:${ports[$name-silos]}" "${pids[$name]}"; done
  if [ -n "${pids[postgres]:-}" ]; then printf '%-17s %-25s process %s\n' postgres "127.0.0.1:${ports[postgres]}" "${pids[postgres]}"; fi
  echo
  grep -E "^(Database|Operator's key|Demo network)" "$home/silo-1.out"
  sed -n "s|^In English .*/logg-inn|Example centres   $site/logg-inn|p" "$home/silo-1.out"
  cat <<TEXT
Logs              $home/*.log
Sign in           $site/logg-inn?kode=$code
                  This link works once, within a day.

Sign in, and watch the silos at $site/drift. Then, in another terminal:

TEXT
  printf '  %-22s %s\n' \
    "kill -9 ${pids[silo-2]}" "ends silo-2; the others take over, and the site goes on" \
    "kill -STOP ${pids[silo-3]}" "makes silo-3 hang; it is declared dead, and ends itself after kill -CONT ${pids[silo-3]}" \
    "kill -USR1 $$" "starts every process again that has ended"
  printf '\nThe cluster is running. Ctrl-C stops it.\n'
}

check_folder
need_tools
[ -n "$database" ] || find_postgres
need_sdk
stop_on_signals
lock_folder
has_lock=yes
check_port "$port"
build
umask 077
program=$(realpath -- "$program")
choose_ports "$port" gateway-{1,2} silo-{1,2,3}-silos silo-{1,2,3}-gateways silo-{1,2,3} postgres

if [ -z "$database" ]; then
  echo "Starting PostgreSQL …"
  prepare_postgres
  database=$(cat "$home/database")
  start postgres
  await postgres
fi

# The first silo starts alone, because it creates the secrets and loads the demo network.
echo "Starting the first silo …"
start silo-1 --sign-in-link
await silo-1
echo "Starting the other silos …"
for name in silo-2 silo-3; do start "$name"; done
await silo-2 silo-3
echo "Starting the gateways …"
for name in gateway-1 gateway-2; do start "$name"; done
await gateway-1 gateway-2
describe
watch_processes
