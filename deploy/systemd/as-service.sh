#!/bin/sh
# Runs a command of the server with the user, data folder, database and secrets of network-backend.service: as-service.sh --verify
set -eu
data=/var/lib/network-backend
backups=/var/lib/network-backend-backups

fail() { echo "$1" >&2; exit 1; }

# The service has another working directory and its own /tmp, which is deleted afterwards. So a path must be resolved here.
# Prints a path in the service's two folders as the service sees it, or fails: own_path PATH
own_path() {
  resolved=$(realpath -m -- "$1")
  for folder in "$data" "$backups"; do
    parent=$(realpath -m "$folder")
    case "$resolved/" in "$parent"/*) echo "$folder${resolved#"$parent"}"; return ;; esac
  done
  return 1
}

# writable_path OPTION PATH
writable_path() {
  own_path "$2" || fail "$1: the service cannot write to '$2'. Name a folder in $backups, and copy it from there afterwards."
}

# readable_path OPTION PATH
readable_path() {
  [ -e "$2" ] || fail "$1: '$2' does not exist."
  if own_path "$2"; then return; fi
  resolved=$(realpath -- "$2")
  systemd-run --quiet --wait --collect -p DynamicUser=yes -p User=network-backend test -r "$resolved" ||
    fail "$1: the service cannot read '$2'. Copy it to $backups."
  echo "$resolved"
}

# Prints the function that checks an option's value, or nothing if the value is no path: path_check OPTION
path_check() {
  case "$1" in
    --backup-to | --move-to | --data) echo writable_path ;;
    --choose-backup | --restore-from | --try-restore) echo readable_path ;;
    --settings | --*-file | --tls-* | --issuers | --demo | --import-wordpress | --import-uploads)
      echo readable_path
      ;;
  esac
}

# Files that root has copied from another machine have the wrong owner, and systemd checks only the folder's.
take_over_copied_files() {
  for folder in "$data" "$backups"; do
    # A folder may be missing, and a running server may delete a file meanwhile.
    chown -R --reference="$folder/" "$folder/" 2>/dev/null || true
  done
}

# Moves each argument to the end of the list, with its path resolved.
previous=''
for argument; do
  shift
  option=$previous prefix='' value=$argument previous=''
  case "$argument" in
    --*=*) option=${argument%%=*} prefix="${argument%%=*}=" value=${argument#*=} ;;
    --*) previous=$argument ;;
  esac
  check=$(path_check "$option")
  if [ -n "$check" ]; then
    [ -n "$value" ] || fail "$option needs a path."
    value=$("$check" "$option" "$value")
  fi
  case "$option" in --choose-backup | --restore-from | --try-restore) take_over_copied_files ;; esac
  set -- "$@" "$prefix$value"
done

# shellcheck disable=SC2016 # The variables are set in the unit.
set -- /bin/sh -c '
  export NETWORK_DATA=/var/lib/network-backend
  if [ -n "${CREDENTIALS_DIRECTORY:-}" ]; then
    export NETWORK_DATABASE_FILE="$CREDENTIALS_DIRECTORY/database"
    export NETWORK_JOURNAL_KEY_FILE="$CREDENTIALS_DIRECTORY/journal.key" NETWORK_KEYS_SECRET_FILE="$CREDENTIALS_DIRECTORY/keys.secret"
  fi
  exec /usr/bin/dotnet /opt/network-backend/NetworkBackend.Api.dll "$@"' as-service "$@"

# An installation with SQLite has its secrets in the data folder.
if [ -e /etc/network-backend/database ]; then
  for file in database journal.key keys.secret; do
    set -- -p "LoadCredential=$file:/etc/network-backend/$file" "$@"
  done
fi

exec systemd-run --quiet --wait --pipe --collect -p DynamicUser=yes -p User=network-backend \
  -p 'StateDirectory=network-backend network-backend-backups' -p StateDirectoryMode=0700 -p UMask=0077 "$@"
