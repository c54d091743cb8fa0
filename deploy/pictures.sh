#!/usr/bin/env bash
# Retakes the pictures of the README and the manual in docs/pictures, from a fresh English demo on a Tuesday morning.
# Needs Node.js and Debian's chromium, fonts-inter and pngquant. BUILT_PROGRAM names an existing debug build to use.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)

if ! command -v chromium >/dev/null || ! command -v pngquant >/dev/null || [ -z "$(fc-list Inter)" ]; then
  echo "This needs: apt-get install chromium fonts-inter pngquant" >&2
  exit 1
fi

work=$(mktemp -d)
server=''
clean_up() {
  if [ -n "$server" ] && kill "$server" 2>/dev/null; then wait "$server" || true; fi
  rm -rf "$work"
}
trap clean_up EXIT

# Only a debug build lets its clock be set.
if [ -z "${BUILT_PROGRAM:-}" ]; then dotnet build "$root/api" -p:RunAnalyzers=false; fi
program=${BUILT_PROGRAM:-$root/api/bin/Debug/net10.0/NetworkBackend.Api.dll}
npm install --silent --prefix "$work" playwright-core@1.66.1

touch "$work/log"
NETWORK_CLOCK_STARTS=2027-01-12T10:30+01:00 dotnet "$program" --port 0 --data "$work/data" --offline --sign-in-link >"$work/log" 2>&1 &
server=$!
until link=$(grep -o 'http[^ ]*/demo?sprak=en[^ ]*' "$work/log"); do
  if ! kill -0 "$server" 2>/dev/null; then cat "$work/log" >&2; exit 1; fi
  sleep 1
done

NODE_PATH="$work/node_modules" node "$root/deploy/pictures.cjs" "$(command -v chromium)" "$link" "$work"
for picture in "$work"/*.png; do
  pngquant --force --strip --output "$root/docs/pictures/$(basename "$picture")" "$picture"
done
