#!/bin/sh
# Stops the server before its files are removed. In an upgrade, the new package's preinst does that.
set -eu
[ -d /run/systemd/system ] || exit 0

# An earlier package does not know these units. The timers start again with the server.
if [ "$1" = remove ] || [ "$1" = upgrade ]; then
  systemctl stop network-backend-copy.timer network-backend-trial.timer network-backend-copy.service network-backend-trial.service
fi

if [ "$1" = remove ]; then
  deb-systemd-invoke stop network-backend-backup.timer network-backend-backup.service network-backend.service
fi
