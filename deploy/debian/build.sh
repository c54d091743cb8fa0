#!/usr/bin/env bash
# Makes the Debian package from the unpacked archive for Linux x64. Called by deploy/package.sh: build.sh FOLDER VERSION TO
set -euo pipefail
umask 022
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
folder=$1 version=$2 to=$3
tree=$(mktemp -d)
trap 'rm -rf "$tree"' EXIT

add_program() {
  local program="$tree/opt/network-backend"
  mkdir "$tree/opt"
  cp -rL "$folder" "$program"
  # NuGet marks libraries as executable, and the builder's umask may hide files from the service.
  find "$tree" -type d -exec chmod 755 {} +
  find "$program" -type f -exec chmod 644 {} +
  find "$program" -type f \( -name '*.sh' -o -name network-backend -o -name NetworkBackend.Api \) -exec chmod 755 {} +

  install -D -m 644 -t "$tree/usr/lib/systemd/system" "$program"/*.service "$program"/*.timer
  install -D -m 755 "$here/admin.sh" "$tree/usr/bin/network-backend-admin"
  install -D -m 644 "$here/environment" "$tree/usr/share/network-backend/environment"
}

# These timers run while the server does. An operator enables nothing, and an earlier package removes them again.
add_chores() {
  local units="$tree/usr/lib/systemd/system" timer
  install -D -m 755 "$here/copy.sh" "$tree/usr/lib/network-backend/copy"
  install -m 644 -t "$tree/usr/lib/network-backend" "$here/encryption.sh"
  install -m 644 -t "$units" "$here"/*.service "$here"/*.timer
  install -D -m 644 -t "$units/network-backend.service.d" "$here/hold.conf"
  mkdir "$units/network-backend.service.wants" "$units/multi-user.target.wants"
  ln -s ../network-backend-hold.service "$units/multi-user.target.wants/"
  for timer in "$here"/*.timer; do ln -s "../${timer##*/}" "$units/network-backend.service.wants/"; done
}

add_documents() {
  local documents="$tree/usr/share/doc/network-backend"
  install -D -m 644 "$folder/LICENSE" "$documents/copyright"
  printf '\nThe bundled libraries and data have their licences in /opt/network-backend/licences.\n' >>"$documents/copyright"
  gzip -9n >"$documents/changelog.gz" <<TEXT
network-backend ($version) stable; urgency=medium

  * The release notes are in /opt/network-backend/docs/releases.md.

 -- $(sed -n 's/^Maintainer: //p' "$here/control")  $(date -R)
TEXT
  install -D -m 644 "$here/lintian-overrides" "$tree/usr/share/lintian/overrides/network-backend"
}

add_control_files() {
  local script size
  size=$(du -sk "$tree" | cut -f 1)
  mkdir "$tree/DEBIAN"
  sed -e "s/@VERSION@/$version/" -e "s/@SIZE@/$size/" "$here/control" >"$tree/DEBIAN/control"
  for script in preinst postinst prerm postrm; do
    sed "s/@VERSION@/$version/" "$here/$script.sh" >"$tree/DEBIAN/$script"
    chmod 755 "$tree/DEBIAN/$script"
  done
  install -m 644 "$here/triggers" "$tree/DEBIAN/triggers"
  (cd "$tree" && find opt usr -type f -exec md5sum {} + >DEBIAN/md5sums)
}

add_program
add_chores
add_documents
add_control_files
dpkg-deb --root-owner-group --build "$tree" "$to/network-backend_${version}_amd64.deb" >/dev/null
