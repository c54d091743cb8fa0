#!/usr/bin/env bash
# Makes a backup while servers run.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/deploy/program.sh"

usage() {
  cat <<'TEXT'
bash deploy/backup.sh --to FOLDER [--keep NUMBER] [--data ./data] [--database "Host=…"] [--with-secrets]

  --to            the new folder of the backup; it must not exist
  --keep          for regular backups: FOLDER has all of them, and only this number stays
  --data          the data folder of the installation (default: ./data)
  --database      the PostgreSQL connection string, if it does not use SQLite; NETWORK_DATABASE keeps it secret
  --with-secrets  include journal.key and keys.secret; by default, store copies of them in another place

The folder appears when the backup is complete. A folder FOLDER.part-… is left over from an interrupted backup:
delete it (--keep does that). PostgreSQL needs pg_dump and pg_restore of the server's major version.
TEXT
}

to='' data=./data more=()
while [ $# -gt 0 ]; do
  case "$1" in
    --help) usage; exit 0 ;;
    --to | --data) need_value "$@"; declare "${1#--}=$2"; shift 2 ;;
    --database) need_value "$@"; export NETWORK_DATABASE=$2; shift 2 ;;
    --keep) need_value "$@"; more+=(--keep-backups "$2"); shift 2 ;;
    --with-secrets) more+=("$1"); shift ;;
    *) refuse_option "$1" ;;
  esac
done
[ -n "$to" ] || { echo "--to is required: the new folder of the backup." >&2; exit 2; }

# SQLite creates files beside the database even for reading.
[ -n "${NETWORK_DATABASE:-}" ] || warn_of_owner "$data"
run_errand --data "$data" --backup-to "$to" "${more[@]}"
