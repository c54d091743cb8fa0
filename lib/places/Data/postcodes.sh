#!/usr/bin/env bash
# Writes the postcodes into places.txt, from the files that GeoNames publishes for Norway and Svalbard (CC BY 4.0):
#
#   for country in NO SJ; do curl -O "https://download.geonames.org/export/zip/$country.zip" && unzip "$country.zip" "$country.txt"; done
#   bash postcodes.sh NO.txt SJ.txt
#
# A place gets the first and the last code of each of its series. A code outside every series leads to the nearest one, as a guess.
set -euo pipefail
places=$(dirname "${BASH_SOURCE[0]}")/places.txt
codes=$(mktemp)
trap 'rm -f "$codes" "$places.new"' EXIT
sort -t $'\t' -k 2,2 -u "$@" | sed 's/ I / i /; s/ På / på /' > "$codes"
awk -v OFS=';' '
  FNR == 1 { file++ }
  file < 3 && /^#/ { next }
  file == 1 { split($0, field, ";"); number = ++known[field[1]]; line[field[1], number] = FNR; north[FNR] = field[3]; east[FNR] = field[4]; next }
  file == 2 {
    split($0, field, "\t")
    best = 0
    for (number = 1; number <= known[field[3]]; number++) { # of several places with this name, the one that is there
      at = line[field[3], number]
      far = (north[at] - field[10]) ^ 2 + ((east[at] - field[11]) / 2) ^ 2
      if (!best || far < least) { best = at; least = far }
    }
    if (!best) { print "no place has the name " field[3] > "/dev/stderr"; last = 0; next }
    if (best == last) { sub(/-[0-9]+$/, "", series[best]); series[best] = series[best] "-" field[2] }
    else { series[best] = series[best] (series[best] == "" ? "" : " ") field[2] }
    last = best
    next
  }
  /^#/ { print; next }
  { split($0, field, ";"); print field[1], field[2], field[3], field[4] (series[FNR] == "" ? "" : ";" series[FNR]) }
' "$places" "$codes" "$places" > "$places.new"
mv "$places.new" "$places"
