#!/bin/sh
# A purge removes the settings. Data, backups and the secrets that they need always stay.
set -eu

remove_with_empty_folder() {
  rm -f "$1"
  [ ! -d "${1%/*}" ] || rmdir --ignore-fail-on-non-empty "${1%/*}"
}

# The next installation then enables the units anew, also if the archive was used in between.
if [ "$1" = remove ]; then
  deb-systemd-helper purge network-backend.service network-backend-backup.timer
fi

# After a return to the archive, these files belong to that installation.
if [ "$1" = purge ] && [ ! -f /etc/systemd/system/network-backend.service ]; then
  rm -f /etc/network-backend/saved-key
  remove_with_empty_folder /etc/network-backend/environment
  remove_with_empty_folder /etc/systemd/system/network-backend.service.d/sqlite.conf
  remove_with_empty_folder /etc/systemd/system/network-backend-backup.service.d/sqlite.conf
  remove_with_empty_folder /etc/systemd/system/network-backend-trial.service.d/sqlite.conf
  rm -rf /var/cache/network-backend-copy
  echo "The data and the backups stay in /var/lib/private/network-backend and /var/lib/private/network-backend-backups."
fi

if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
