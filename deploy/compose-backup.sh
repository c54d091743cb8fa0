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
# Releases before 0.4.0 do not have it.
"${compose[@]}" cp silo-1:/home/app/data/erased.log backups/ || true
# Half a day short of 30, because the backup of the 30th night may end sooner than the one that it deletes.
find backups -name '2*.dump' -mmin +$((30 * 24 * 60 - 12 * 60)) -delete
