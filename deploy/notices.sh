#!/usr/bin/env bash
# Writes the licence notices of the libraries and data in a built server: bash deploy/notices.sh DEPS_JSON FOLDER
# deploy/licences has the texts that packages name but do not contain, by SPDX id or by the name of the package.
set -euo pipefail
shopt -s nullglob nocaseglob
root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
dependencies=$1 to=$2
cache=$(DOTNET_CLI_UI_LANGUAGE=en dotnet nuget locals global-packages --list | sed -n 's/.*global-packages: //p')

# Prints an element of a package's manifest: element NAME FOLDER
element() { sed -nE "s|.*<$1( [^>]*)?>([^<]*)</$1>.*|\2|p" "$2"/*.nuspec </dev/null; }

# Copies the texts of a package, and prints its notice: add_package FOLDER
add_package() {
  local name licence text texts=()
  name=$(element id "$1")
  licence=$(element license "$1")
  for text in "$1"/licen[cs]e* "$1"/*notice* "$root/deploy/licences/"{"${licence##* OR }","$name"}.txt; do
    if [ -f "$text" ]; then texts+=("$text"); fi
  done
  if [ ${#texts[@]} -eq 0 ]; then
    echo "$1 has no licence text. Add it as deploy/licences/$licence.txt." >&2
    exit 1
  fi
  mkdir -p "$to/$name"
  install -m 644 "${texts[@]}" "$to/$name/"
  printf '\n%s %s\nLicence: %s\nAuthors: %s\n' "$name" "$(element version "$1")" "$licence" "$(element authors "$1")"
  element copyright "$1" | sed '/^Copyright/!s/^/Copyright /'
}

mkdir -p "$to"
{
  echo "The server contains the following data and libraries, which have licences of their own."
  echo "The folder of each library has its licence text and further notices."
  printf '\nPlaces and postcodes\n'
  sed -n '/^# Sources:/,$s/^# //p' "$root/lib/places/Data/places.txt"
  sed -n '/Source:/s/^# //p' "$root/lib/places/Data/names.txt"
  echo "Licences: https://creativecommons.org/licenses/by/4.0/ and https://data.norge.no/nlod/"
  printf '\nCompound words\n'
  echo "The search uses letter statistics from the word list Norsk Ordbank (Språkbanken), CC BY 4.0."
  sed -nE 's/^ *"path": "([^"]+)".*/\1/p' "$dependencies" | while read -r package; do
    add_package "${cache%/}/$package"
  done
} >"$to/NOTICES.txt"
