#!/usr/bin/env bash
# Restores a backup into an empty data folder and database.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/deploy/program.sh"

usage() {
  cat <<'TEXT'
bash deploy/restore.sh --from BACKUP --data FOLDER [--database "Host=…"] --real-server|--rehearsal|--planned-move
bash deploy/restore.sh --try --from BACKUPS --data FOLDER [--database "Host=…" --scratch-database NAME]

  --from      the folder of the backup, or a folder of backups for the newest whole one
  --data      the new data folder: empty, except for journal.key, keys.secret, operator.key, anchors.log and
              erased.log, which may be there
  --database  for a backup of PostgreSQL: an empty database, or the name of a new one; better in NETWORK_DATABASE

  --real-server
              the restored server sends e-mail and webhooks, so the old one must stay off. This is the default only
              in a data folder with a server's anchors.log.
  --rehearsal the restored server is offline at every start
  --replace-journal-key
              if journal.key is lost: makes a new one, or takes the one in the data folder. It can then no longer be
              proved that nobody changed the event log before.
  --planned-move
              if the old server has been stopped since before this backup: staff are told of no loss

  --try       only proves the backup, or the newest one in the folder: restores it beside the installation of --data
              and --database, verifies the copy, and removes it
  --scratch-database
              with --try on PostgreSQL: an empty database for the copy

Every file is compared with the manifest, and the event log is verified, before a server can start on it.
The next start begins a new epoch, so clients that follow changes have to resync. It also takes away again what
erased.log lists: put the newest one that you have into the data folder.
TEXT
}

from='' data='' action=--restore-from more=()
while [ $# -gt 0 ]; do
  case "$1" in
    --help) usage; exit 0 ;;
    --from | --data) need_value "$@"; declare "${1#--}=$2"; shift 2 ;;
    --database) need_value "$@"; export NETWORK_DATABASE=$2; shift 2 ;;
    --try) action=--try-restore; shift ;;
    --scratch-database) need_value "$@"; export NETWORK_SCRATCH_DATABASE=$2; shift 2 ;;
    --replace-journal-key | --planned-move | --real-server | --rehearsal) more+=("$1"); shift ;;
    *) refuse_option "$1" ;;
  esac
done
[ -n "$from" ] || { echo "--from is required: the folder of the backup." >&2; exit 2; }
[ -n "$data" ] || { echo "--data is required: the new data folder, or with --try that of the installation." >&2; exit 2; }

warn_of_owner "$data"
run_errand --data "$data" "$action" "$from" "${more[@]}"
