#!/usr/bin/env bash
# Builds the server if needed, and starts gateway and silo in one process.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/deploy/program.sh"

usage() {
  cat <<'TEXT'
bash deploy/run.sh [--port 8080] [--data ./data] [--database "Host=…"] [--empty] [--sandbox] [--help]

  --port      the port on 127.0.0.1 (default: 8080)
  --data      the folder of the SQLite file and the secrets (default: ./data)
  --database  a PostgreSQL connection string, to use PostgreSQL instead of SQLite; NETWORK_DATABASE keeps it secret
  --empty     do not load the demo network
  --demo-language nb
              load the demo in Norwegian instead of English
  --sandbox   a place to try beside the real server: port 8081, the folder ./sandbox, and no calls to other machines

All other options: docs/reference/configuration.md
TEXT
}

for argument in "$@"; do
  if [ "$argument" = --help ]; then usage; exit 0; fi
done

# Checks the port before the build, which may take minutes. The server checks it again. Maintenance commands need no port and can run beside a server.
port=${NETWORK_PORT:-8080} bind=${NETWORK_BIND:-127.0.0.1} data=${NETWORK_DATA:-./data} before='' starts=yes link=--sign-in-link
database=${NETWORK_DATABASE:-}${NETWORK_DATABASE_FILE:-}
case " $* " in
  *' --sandbox '* | *' --sandbox=true '*) port=8081 data=./sandbox database='' ;;
  *) if [ "${NETWORK_SANDBOX:-}" = true ] && [ -z "${NETWORK_DATA:-}" ]; then port=${NETWORK_PORT:-8081} data=./sandbox; fi ;;
esac
for argument in "$@"; do
  case "$before$argument" in
    --port=*) port=${argument#--port=} ;;
    --bind=*) bind=${argument#--bind=} ;;
    --data=*) data=${argument#--data=} ;;
    --sign-in-link | --sign-in-link=*) link='' ;; # the server refuses an option that is given twice
    --database*) database=given ;;
    --verify* | --prepare* | --backup-to* | --restore-from* | --try-restore* | --move-to* | --take-back* | --record-* | --count-centres* | --choose-backup*) starts='' ;;
  esac
  case "$argument" in --port | --bind | --data) before="$argument=" ;; *) before= ;; esac
done
case "$bind" in 0.0.0.0 | ::) bind=127.0.0.1 ;; esac # all addresses include this one
if [ -n "$starts" ] && (exec 3<>"/dev/tcp/$bind/$port") 2>/dev/null; then
  echo "Port $port on $bind is in use by another process: stop it, or choose another port with --port." >&2
  exit 1
fi

# A new SQLite database there would mix with the cluster's secrets and anchors.
if [ -z "$database" ] && [ -d "$data/cluster" ] && [ ! -e "$data/network.db" ]; then
  echo "'$data' is the data folder of a cluster: start it with deploy/cluster.sh, or choose another folder with --data." >&2
  exit 1
fi

need_sdk
build_program

exec dotnet "$program" ${starts:+$link} "$@"
