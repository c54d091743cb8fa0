#!/usr/bin/env bash
# Creates the secrets that Compose and Kubernetes provide as files, in deploy/secrets. Existing files stay unchanged.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

usage() {
  cat <<'TEXT'
bash deploy/secrets.sh [--host database] [--ssl-mode VerifyFull]

  --host      the host name of PostgreSQL for the silos (default: database, as in deploy/compose.yaml)
  --ssl-mode  VerifyFull checks its certificate, and is the default for a remote host. Also VerifyCA, Require, Disable
              or Prefer, which checks nothing, and is the default for a host name without a dot

Creates journal.key, keys.secret, database-password, database (the connection string with that password) and
grafana-password in deploy/secrets. Store a copy of the first two, away from the database.
TEXT
}

host=database ssl_mode=''
while [ $# -gt 0 ]; do
  case "$1" in
    --help) usage; exit 0 ;;
    --host) host=${2:?--host takes a name}; shift 2 ;;
    --ssl-mode) ssl_mode=${2:?--ssl-mode takes a mode}; shift 2 ;;
    *) usage >&2; exit 2 ;;
  esac
done
case "$ssl_mode" in
  VerifyFull | VerifyCA | Require | Prefer | Disable | '') ;;
  *) usage >&2; exit 2 ;;
esac

# Only the owner can enter the folder. The files are readable for all, because each container mounts the ones it needs as its own user.
folder="$root/deploy/secrets"
mkdir -p "$folder"
chmod 700 "$folder"

# Writes the output of a command to a file, unless the file exists. The file appears completely or not at all: keep NAME COMMAND…
keep() {
  local name=$1 part
  shift
  if [ -e "$folder/$name" ]; then echo "Exists          deploy/secrets/$name"; return; fi
  part=$(mktemp "$folder/.$name.XXXXXX")
  "$@" >"$part"
  chmod 444 "$part"
  sync "$part"
  mv -n "$part" "$folder/$name"
  echo "Created         deploy/secrets/$name"
}
random() { od -An -N32 -tx1 /dev/urandom | tr -d ' \n'; }
connection() { echo "Host=$host;Database=network;Username=network;Password=$(cat "$folder/database-password");GSS Encryption Mode=Disable${ssl_mode:+;SSL Mode=$ssl_mode}"; }

keep journal.key random
keep keys.secret random
keep database-password random
keep grafana-password random
keep database connection
