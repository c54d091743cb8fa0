#!/usr/bin/env bash
# Builds the container image of a release, network-backend:{version}, for the local Docker or Podman, or as an archive.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
. "$root/deploy/program.sh"

usage() {
  cat <<'TEXT'
bash deploy/image.sh [--archive network-backend.tar] [--base image]

  --archive  write the image to this file, for docker load or podman load, instead of the local Docker or Podman.
             A name that ends in .gz gives a compressed file, which Podman 4.3 loads only after gunzip
  --base     another base image with the ASP.NET Core 10 runtime, e.g. a copy in your own registry

Needs access to the registry of the base image. How to run the image: docs/operate/containers.md
TEXT
}

archive='' base=''
while [ $# -gt 0 ]; do
  case "$1" in
    --help) usage; exit 0 ;;
    --archive) archive=${2:?--archive takes a file}; shift 2 ;;
    --base) base=${2:?--base takes an image}; shift 2 ;;
    *) usage >&2; exit 2 ;;
  esac
done

need_sdk

# The archive appears completely or not at all.
if [ -n "$archive" ]; then
  mkdir -p "$(dirname "$archive")"
  archive="$(cd "$(dirname "$archive")" && pwd)/$(basename "$archive")"
  part=$(mktemp -d "$archive.XXXXXX")
  trap 'rm -rf "$part"' EXIT
fi

if ! log=$(dotnet publish "$root/api/api.csproj" -c Release -r linux-x64 --self-contained false -p:PublishReadyToRun=true -p:WithNotices=true -t:PublishContainer \
  ${base:+"-p:ContainerBaseImage=$base"} ${archive:+"-p:ContainerArchiveOutputPath=$part/image.tar"} -nodeReuse:false -v quiet --nologo 2>&1); then
  # Without the stack trace of a registry that cannot be reached.
  printf '%s\n' "$log" | grep 'error' | grep -Ev 'error [A-Z0-9]+: ( |-|The "CreateNewImage")' | sed 's/.*error [A-Z0-9]*: //; s/ \[[^]]*\]$//' | sort -u >&2
  echo "The image could not be built. If the registry cannot be reached, use another one with --base." >&2
  exit 1
fi
if [ -n "$archive" ]; then
  # The SDK writes an uncompressed archive, whatever its name.
  case "$archive" in *.gz) gzip -1n "$part/image.tar" && mv "$part/image.tar.gz" "$archive" ;; *) mv "$part/image.tar" "$archive" ;; esac
fi
echo "Image             network-backend:$(dotnet msbuild "$root/api/api.csproj" -getProperty:ContainerImageTag)${archive:+ in $archive}"
