#!/usr/bin/env bash
# Saves everything that a server stores about a centre, as the files that a centre gets when it asks. Needs only curl.
set -euo pipefail

usage() {
  cat <<'TEXT'
bash export-centre.sh --centre ID --to FOLDER [--url http://127.0.0.1:8080] [--key-file ./data/operator.key]

  --centre    the centre's id, as in its URL /sentre/{id}
  --to        the new folder for the files
  --url       the URL of the server
  --key-file  a file with the key of an operator, or of a leader of the centre

Lists are JSON: profile, opening hours, colleagues, news, activities, offerings, visits, sources, consultations, webhooks and the
history. The folders news, activities, consultations and pages have each whole text, and pictures and files what belongs to them.
Names of participants are not included: they belong to the participants. It names what is missing, and then ends with 1.
TEXT
}

centre='' to='' url=http://127.0.0.1:8080 key=./data/operator.key
while [ $# -gt 0 ]; do
  case "$1" in
    --help) usage; exit 0 ;;
    --centre | --to | --url | --key-file)
      if [ -z "${2:-}" ]; then echo "$1 needs a value; --help says which." >&2; exit 2; fi
      case "$1" in --centre) centre=$2 ;; --to) to=$2 ;; --url) url=${2%/} ;; --key-file) key=$2 ;; esac
      shift 2 ;;
    *) echo "Unknown option '$1'; --help lists all options." >&2; exit 2 ;;
  esac
done
[[ "$centre" =~ ^[a-z0-9-]+$ ]] || { echo "--centre is required: the id of the centre." >&2; exit 2; }
[ -n "$to" ] || { echo "--to is required: the new folder for the files." >&2; exit 2; }
[ -r "$key" ] || { echo "'$key' cannot be read: name the file with an operator's key with --key-file." >&2; exit 2; }
umask 077
mkdir "$to" || exit 1

# Saves a resource: save FILE PATH. Prints its status. The key is not among curl's arguments, which everybody on the machine can see.
save() {
  printf 'header = "Authorization: Bearer %s"\n' "$(cat "$key")" | curl -sS --retry 20 -K - -o "$1" -w '%{http_code}' "$url$2"
}

missing=0

# Saves one thing: one FILE PATH. Prints what is missing, except with --if-any if there is none.
one() {
  local status
  mkdir -p "$(dirname "$to/$1")"
  status=$(save "$to/$1" "$2") || true
  if [ "$status" != 200 ]; then
    rm -f "$to/$1"
    if [ "$status" = 404 ] && [ "${3:-}" = --if-any ]; then return; fi
    echo "Missing           $url$2 returned $status" >&2
    missing=$((missing + 1))
  fi
}

# Prints the values of a field that begin so, each once: values FIELD BEGINNING FILE…
values() {
  local field=$1 begin=$2
  shift 2
  cat "$@" 2>/dev/null | grep -o "\"$field\":\"${begin}[^\"]*\"" | cut -d '"' -f 4 | sort -u || true
}

# Saves a list, page by page, or a single resource: fetch NAME PATH
fetch() {
  local name=$1 next=$2 page=0 file status
  while [ -n "$next" ]; do
    page=$((page + 1))
    file="$to/$name$([ "$page" = 1 ] || echo "-$page").json"
    status=$(save "$file" "$next")
    case "$status" in
      200) ;;
      404) if [ "$name" != profile ]; then rm -f "$file"; return; fi ;;&
      *)
        echo "$url$next returned $status: $(cat "$file" 2>/dev/null)" >&2
        rm -rf "$to"
        exit 1 ;;
    esac
    next=$(grep -o '"next":"[^"]*"}$' "$file" | cut -d '"' -f 4 || true)
  done
}

fetch profile "/v1/centres/$centre"
fetch hours "/v1/centres/$centre/hours"
fetch colleagues "/v1/centres/$centre/staff"
fetch news "/v1/updates?owner=$centre&limit=100"
fetch activities "/v1/activities?centre=$centre&limit=100"
fetch offerings "/v1/offerings?centre=$centre&limit=100"
fetch sources "/v1/centres/$centre/sources"
fetch consultations "/v1/consultations?centre=$centre&limit=100"
fetch webhooks "/v1/webhooks?organisation=$centre"
fetch history "/v1/audit?organisation=$centre&limit=100"

# Visits are read by year. They can be counted for the year in which they are typed, and for the year before.
for year in $(values at '' "$to"/history*.json | awk -F - '{ print $1 - 1; print $1 }' | sort -u); do
  fetch "visits-$year" "/v1/centres/$centre/visits?year=$year"
done

# Lists have the beginning of each text only.
for id in $(values id upd- "$to"/news*.json); do one "news/$id.json" "/v1/updates/$id"; done
for id in $(values id act- "$to"/activities*.json); do
  one "activities/$id.json" "/v1/activities/$id"
  for part in minutes groupwork evaluation evaluation/results; do
    one "activities/$id-${part//\//-}.json" "/v1/activities/$id/$part" --if-any
  done
done
for id in $(values id con- "$to"/consultations*.json); do
  one "consultations/$id.json" "/v1/consultations/$id"
  one "consultations/$id-response.json" "/v1/consultations/$id/response" --if-any
  sections=$(grep -o '"number":[0-9]*' "$to/consultations/$id-response.json" 2>/dev/null | cut -d : -f 2 || true)
  for section in $sections; do
    one "consultations/$id-section-$section.json" "/v1/consultations/$id/response/sections/$section"
  done
done

# Pages of all centres are in one list.
fetch pages "/v1/pages?limit=100"
for id in $(values id '' "$to"/pages*.json); do
  one "pages/$id.json" "/v1/pages/$id"
  grep -q "\"centre\":\"$centre\"" "$to/pages/$id.json" 2>/dev/null || rm -f "$to/pages/$id.json"
done
rm -f "$to"/pages*.json

for id in $(grep -rho '"pic-[a-z0-9-]*"' "$to" --include='*.json' | tr -d '"' | sort -u); do
  one "pictures/$id.json" "/v1/pictures/$id"
  for path in $(values url /pictures/ "$to/pictures/$id.json"); do one "pictures/$id.jpg" "$path"; done
done
for id in $(grep -rho '"fil-[a-z0-9-]*"' "$to" --include='*.json' | tr -d '"' | sort -u); do
  one "files/$id.json" "/v1/files/$id"
  for path in $(values versionUrl /filer/ "$to/files/$id.json"); do
    name=${path##*/}
    one "files/$id-${name%%\?*}" "$path"
  done
done
echo "Saved             $(find "$to" -type f | wc -l) files in $to"
if [ "$missing" -gt 0 ]; then
  echo "Not saved         $missing, named above" >&2
  exit 1
fi
