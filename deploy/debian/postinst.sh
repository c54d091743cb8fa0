#!/bin/sh
# Configures and starts the server. Systemd creates the folders for data and backups, and sets their owner.
set -eu
version=@VERSION@
settings=/etc/network-backend

create_settings() {
  [ -d "$settings" ] || mkdir -m 700 "$settings"
  [ -e "$settings/environment" ] || install -m 600 /usr/share/network-backend/environment "$settings/environment"
}

select_database() {
  for unit in network-backend.service network-backend-backup.service network-backend-trial.service; do
    if [ -e "$settings/database" ]; then
      rm -f "/etc/systemd/system/$unit.d/sqlite.conf"
    else
      install -D -m 644 /opt/network-backend/sqlite.conf "/etc/systemd/system/$unit.d/sqlite.conf"
    fi
  done
}

# A unit that the operator has disabled stays disabled.
enable_units() {
  for unit in network-backend.service network-backend-backup.timer; do
    if deb-systemd-helper --quiet was-enabled "$unit"; then
      deb-systemd-helper enable "$unit"
    else
      deb-systemd-helper update-state "$unit"
    fi
  done
}

# Succeeds on a machine that was given backups, and where no server has run. A start would begin another event log.
awaits_restore() { [ -d /var/lib/network-backend-backups ] && [ ! -e /var/lib/network-backend/network.lock ]; }

start_units() { deb-systemd-invoke start network-backend.service network-backend-backup.timer; }

if [ "$1" = configure ]; then
  create_settings
  select_database
  enable_units
fi

[ -d /run/systemd/system ] || exit 0
if [ "$1" = triggered ]; then
  # The runtime has changed. A stopped server stays stopped.
  deb-systemd-invoke try-restart network-backend.service
  exit 0
fi

systemctl daemon-reload
if [ "$1" = configure ] && dpkg --compare-versions "$version" lt "${2:-}"; then
  echo "This package is older than $2, so the server is stopped. Restore the backup from before the upgrade:"
  echo "    network-backend-admin --restore-from /var/lib/network-backend-backups/NAME"
elif awaits_restore; then
  echo "This machine has backups and no data, so the server is stopped. Restore the newest backup:"
  echo "    network-backend-admin --restore-from /var/lib/network-backend-backups --real-server"
  echo "For a rehearsal, write --rehearsal instead of --real-server."
else
  start_units
fi
