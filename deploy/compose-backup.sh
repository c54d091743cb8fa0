#!/usr/bin/env bash
# Backs up the cluster of deploy/compose.yaml into the folder backups, also while it runs: deploy/README.md
#   bash deploy/compose-backup.sh
# The image has no pg_dump, so the server's own backup cannot do this. All sizes are in KiB.
set -euo pipefail
shopt -s nullglob
cd "$(dirname "${BASH_SOURCE[0]}")/.."
compose=(docker compose -f deploy/compose.yaml)

free_space() { df -Pk backups | awk 'NR == 2 { print $4 }'; }
size_of() { du -ck /dev/null "$@" | awk 'END { print $1 }'; }

# What stays free for the database, which usually shares the disk: a twentieth, and at most 500 MB.
reserve() { df -Pk backups | awk 'NR == 2 { print ($2 / 20 < 488281 ? int($2 / 20) : 488281) }'; }

# NETWORK_KEEP_BACKUPS in the operator's settings, or 30.
nights_to_keep() {
  local chosen=''
  if [ -e deploy/secrets/environment ]; then
    chosen=$(sed -nE "s/^NETWORK_KEEP_BACKUPS=[\"']?([1-9][0-9]*).*/\1/p" deploy/secrets/environment | tail -n 1)
  fi
  echo "${chosen:-30}"
}

# Stores a value where the server's own backup does, for /drift and the alerts: report NAME VALUE
report() {
  "${compose[@]}" exec -T database psql --quiet --username postgres --dbname network --command \
    "INSERT INTO installation (name, value) VALUES ('$1', '$2') ON CONFLICT (name) DO UPDATE SET value = excluded.value" </dev/null ||
    echo "The value of '$1' could not be reported to /drift." >&2
}

# Deletes the oldest dumps if that makes room for one that is a tenth larger than the newest. The newest always stays.
make_room() {
  local dumps=(backups/2*.dump) older lacking dump
  ((${#dumps[@]} > 1)) || return 0
  older=("${dumps[@]:0:${#dumps[@]}-1}")
  lacking=$(($(size_of "${dumps[-1]}") * 11 / 10 + $(reserve) - $(free_space)))
  (($(size_of "${older[@]}") >= lacking)) || return 0
  for dump in "${older[@]}"; do
    ((lacking > 0)) || break
    lacking=$((lacking - $(size_of "$dump")))
    rm "$dump"
    echo "Deleted the backup $dump early, to make room for the new one." >&2
  done
}

# Fails before the dump takes the reserve: write_dump FILE
write_dump() {
  local room=$(($(free_space) - $(reserve)))
  ((room > 0)) || return 1
  "${compose[@]}" exec -T database pg_dump --username postgres --format custom network </dev/null |
    head -c "${room}K" >backups/part || return 1
  (($(stat -c %s backups/part) < room * 1024)) || return 1
  sync backups/part && mv backups/part "$1"
}

# Either silo can have lines that the other has not copied yet. Releases before 0.4.0 do not have the file.
join_erasures() {
  local silo
  for silo in silo-1 silo-2; do
    if "${compose[@]}" cp "$silo:/home/app/data/erased.log" backups/part; then
      touch backups/erased.log
      LC_ALL=C sort -u -o backups/part backups/part backups/erased.log
      mv backups/part backups/erased.log
    fi
  done
}

# Warns unless the dumps of all kept nights fit, with two to spare, so that the warning comes in time.
forecast() {
  local dumps=(backups/2*.dump) to_come lacking
  ((${#dumps[@]} > 0)) || return 0
  to_come=$((nights > ${#dumps[@]} ? nights - ${#dumps[@]} : 0))
  lacking=$(((to_come + 2) * $(size_of "${dumps[-1]}") + $(reserve) - $(free_space)))
  if ((lacking > 0)); then
    echo "The disk lacks $(((lacking * 1024 + 999999) / 1000000)) MB for the coming backups: make room, or keep fewer." >&2
  fi
  report backup-shortfall $((lacking > 0 ? lacking * 1024 : 0))
}

umask 077
mkdir -p backups
exec {lock}<backups
flock --nonblock "$lock" || { echo "Another backup is being made: wait until it is complete." >&2; exit 1; }
# The trap does not run after kill -9 or a power cut.
rm -f backups/part
trap 'rm -f backups/part' EXIT

nights=$(nights_to_keep)
began=$(date -u +%FT%TZ)
make_room
if ! write_dump "backups/$(date +%F-%H%M%S).dump"; then
  rm -f backups/part
  echo "No backup was made. Check that the database runs, and that the disk has room: $(($(free_space) / 1024)) MiB are free." >&2
  forecast
  exit 1
fi
join_erasures
# Half a day less, because the backup of the last night may end sooner than the one that it deletes.
find backups/ -name '2*.dump' -mmin +$((nights * 24 * 60 - 12 * 60)) -delete
report backup "$began"
forecast
