#!/usr/bin/env bash
# Backs up the installation of deploy/compose.yaml into the folder backups, also while it runs, and deletes backups after 30 nights.
#   bash deploy/compose-backup.sh
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
compose=(docker compose -f deploy/compose.yaml)

umask 077
mkdir -p backups
"${compose[@]}" exec -T database pg_dump --username postgres --format custom network >backups/part
mv backups/part "backups/$(date +%F-%H%M%S).dump"
# Either silo can have lines that the other has not copied yet. Releases before 0.4.0 do not have the file.
for silo in silo-1 silo-2; do
  if "${compose[@]}" cp "$silo:/home/app/data/erased.log" backups/part; then
    touch backups/erased.log
    LC_ALL=C sort -u -o backups/part backups/part backups/erased.log
    mv backups/part backups/erased.log
  fi
done
# Half a day short of 30, because the backup of the 30th night may end sooner than the one that it deletes.
find backups -name '2*.dump' -mmin +$((30 * 24 * 60 - 12 * 60)) -delete
