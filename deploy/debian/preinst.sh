#!/bin/sh
# Runs before dpkg unpacks the package, so the old release is still in place. If this fails, it stays.
set -eu
version=@VERSION@
program=/opt/network-backend
backups=/var/lib/network-backend-backups

# Units in /etc would hide the package's, and dpkg would mix its files with those of an unpacked archive.
refuse_installation_by_hand() {
  aside=/opt/network-backend-by-hand units='' paths=''
  for unit in network-backend.service network-backend-backup.service network-backend-backup.timer; do
    if [ -f "/etc/systemd/system/$unit" ]; then
      units="$units $unit"
      paths="$paths /etc/systemd/system/$unit"
    fi
  done
  if [ -e "$program/NetworkBackend.Api.dll" ]; then paths="$paths $program"; fi
  [ -n "$paths" ] || return 0

  echo "This server was installed by hand. Run these commands, and install the package again. Data and settings stay in place."
  echo
  if [ -n "$units" ]; then
    echo "    systemctl stop network-backend &&"
    if [ -e "$program/NetworkBackend.Api.dll" ]; then
      echo "    sh $program/as-service.sh --backup-to $backups/before-package-\$(date +%Y%m%d%H%M%S) &&"
    fi
    echo "    systemctl disable --now$units &&"
  fi
  echo "    mkdir -p $aside &&"
  echo "    mv -t $aside$paths &&"
  echo "    systemctl daemon-reload"
  echo
  exit 1
} >&2

list_backups() { printf '%s\n' "$backups"/*Z; }

# A backup that is under way is stopped too, because it would lack the last writes.
stop_all() { systemctl stop network-backend-backup.timer network-backend-backup.service network-backend.service; }

# The operator's copy to another machine may fail or take hours, and the site is down meanwhile. The next night makes it.
back_up_without_copying() (
  drop_in=/run/systemd/system/network-backend-backup.service.d/zz-upgrade.conf
  trap 'rm -f "$drop_in"; systemctl daemon-reload' EXIT
  trap 'exit 1' HUP INT TERM
  mkdir -p "${drop_in%/*}" &&
    printf '[Service]\nExecStartPost=\n' >"$drop_in" &&
    systemctl daemon-reload &&
    systemctl start network-backend-backup.service
)

stop_and_back_up() {
  running=''
  for unit in network-backend.service network-backend-backup.timer; do
    if systemctl is-active --quiet "$unit"; then running="$running $unit"; fi
  done
  stop_all
  earlier=$(list_backups)
  if ! back_up_without_copying; then
    for unit in $running; do systemctl start "$unit"; done
    echo "The backup failed, so the old release stays. For the reason, run: journalctl -u network-backend-backup" >&2
    exit 1
  fi
  if made=$(list_backups | grep -vxF "$earlier"); then
    # The nightly job keeps a backup with this file for seven nights. The old release could not read it in the manifest.
    install -m 600 /dev/null "$made/before-upgrade" || echo "Later backups may replace this one early." >&2
  else
    made='see journalctl -u network-backend-backup'
  fi
  echo "Backup from before the upgrade: $made"
}

if [ "$1" = install ]; then
  refuse_installation_by_hand
elif [ "$1" = upgrade ] && [ -d /run/systemd/system ]; then
  # Builds between two releases share a version, so the same version counts as newer.
  if dpkg --compare-versions "$version" ge "$2"; then
    stop_and_back_up
  else
    stop_all
  fi
fi
