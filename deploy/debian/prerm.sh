#!/bin/sh
# Stops the server before its files are removed. In an upgrade, the new package's preinst does that.
set -eu

if [ "$1" = remove ] && [ -d /run/systemd/system ]; then
  deb-systemd-invoke stop network-backend-backup.timer network-backend-backup.service network-backend.service
fi
