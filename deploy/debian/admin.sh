#!/bin/bash
# The Debian package's command network-backend-admin.
set -euo pipefail
data=/var/lib/network-backend
backups=/var/lib/network-backend-backups
settings=/etc/network-backend/environment
database=/etc/network-backend/database
manual=/opt/network-backend/docs/operate
# shellcheck source=deploy/debian/encryption.sh
. /usr/lib/network-backend/encryption.sh

# The copies that the present keys.secret does not open, as the job last listed them.
needing_earlier=/var/cache/network-backend-copy/earlier-secret

# Where the service can read a backup that an earlier restore has set aside.
staged=$data/.set-aside

usage() {
  cat <<TEXT
network-backend-admin COMMAND [OPTION …]

  --sign-in-link         prints a link that signs the operator in once; asks for the key if operator.key is gone
  --restore-from BACKUP  stops the server, sets its data aside, restores the backup, starts the server, and prints the
                         way back; on a new machine, add --real-server or --rehearsal, or else --planned-move for the
                         last backup of a server that stays stopped
  --restored             starts the server once as restored, and so accepts the data of a snapshot or another tool
  --set-up-copy          asks for the keys.secret that you have saved, and starts the encrypted copy
  --decrypt FOLDER FILE  decrypts fetched backups with the keys.secret in FILE; a restore does that with the server's own
  --try-restore BACKUP   checks that the backup can be restored, while the server runs
  --backup-to FOLDER     makes a named backup, which you must delete yourself, in a new folder in $backups
  --record-copy          records that a job of your own has copied the backups to another machine
  --verify               checks the event log

BACKUP is a folder in $backups, or that folder itself for the newest backup.
The server's commands --prepare, --replace-journal-key, --move-to, --take-back, --count-centres, --choose-backup and
--version also work. They run with the user, data and secrets of the service.

To back up now:                                       systemctl start network-backend-backup
To copy now, and look for data that is kept too long: systemctl start network-backend-copy
TEXT
}

fail() { echo "$1" >&2; exit 1; }

as_service() { sh /opt/network-backend/as-service.sh "$@"; }

# Prints a setting that has no spaces. The file has systemd's syntax, so a shell must not run it: setting NAME [DEFAULT]
setting() {
  local value=''
  if [ -e "$settings" ]; then value=$(sed -nE "s/^\s*$1\s*=//p" "$settings" | tail -n 1 | tr -d "\"'[:space:]"); fi
  echo "${value:-${2:-}}"
}

local_address() {
  local scheme=http host
  [ -z "$(setting NETWORK_TLS_CERTIFICATE)" ] || scheme=https
  host=$(setting NETWORK_BIND 127.0.0.1)
  case "$host" in
    0.0.0.0) host=127.0.0.1 ;;
    ::) host='[::1]' ;;
    *:*) host="[$host]" ;;
  esac
  echo "$scheme://$host:$(setting NETWORK_PORT 8080)"
}

# The request stays on this machine, whose IP address is not in the server's certificate: request PATH [OPTION OF CURL …]
request() { curl --disable --silent --insecure --noproxy '*' --max-time 30 "$(local_address)$1" "${@:2}"; }

wait_until_ready() {
  local deadline=$((SECONDS + 120))
  until request /health/ready --fail --output /dev/null; do
    if [ "$SECONDS" -gt "$deadline" ] || ! systemctl is-active --quiet network-backend; then
      fail "The server does not answer at $(local_address). For the reason, run: journalctl -u network-backend"
    fi
    sleep 0.5
  done
}

print_sign_in_link() {
  local key response address
  local body='{ "label": "Sign-in link of network-backend-admin", "role": "operator", "purpose": "sign-in-link" }'
  wait_until_ready
  if [ -e "$data/operator.key" ]; then
    key=$(<"$data/operator.key")
  else
    read -rs -p "The operator's key: " key || true
    [ ! -t 0 ] || echo >&2
  fi
  [ -n "$key" ] || fail "A link needs the operator's key. If it is lost, see $manual/security.md"

  # Standard input keeps the key out of the process list.
  if ! response=$(request /v1/keys --fail-with-body --header @- --json "$body" <<<"Authorization: Bearer $key"); then
    [ ! -e "$data/operator.key" ] || echo "The key is from $data/operator.key. To enter another one, move that file away." >&2
    fail "The server made no link with this key: $response"
  fi
  address=$(setting NETWORK_PUBLIC_ADDRESS "$(local_address)")
  echo "${address%/}/logg-inn?kode=$(grep -o 'rbs_[^"]*' <<<"$response")"
}

# Prints a backup's path as the service sees it, or fails: checked_backup PATH
checked_backup() {
  local path parent
  [ -d "$1" ] || fail "There is no folder '$1'. The backups are in $backups."
  path=$(realpath "$1")
  parent=$(realpath "$backups")
  [[ "$path/" = "$parent"/* ]] || fail "The service reads backups only in $backups. Copy '$1' there."
  echo "$backups${path#"$parent"}"
}

# Backups that stay encrypted count as damaged, so a restore passes them over.
decrypt_fetched_backups() { [ ! -d "$backups" ] || decrypt_backups "$backups" "$secret_file" || true; }

decrypt() {
  [[ -d ${1:-} && -f ${2:-} ]] || fail "--decrypt needs a folder with backups, and a file with their keys.secret."
  decrypt_backups "$1" "$2"
}

# A copy that nobody can open is worse than a plain one, so the secret must come from outside this machine.
set_up_copy() {
  local secret='' key earlier_key
  ! is_rehearsal || fail "This is a rehearsal, which is never copied. To make it the real server, see $manual/backup.md#restore-the-copy"
  [ -n "$(setting NETWORK_COPY_TO)" ] || fail "First set NETWORK_COPY_TO in $settings. See $manual/backup.md#copies-on-another-machine"
  wait_until_ready
  echo "The copy is encrypted, and only keys.secret opens it. Save $secret_file away from this machine, if you have not."
  read -rs -p "Paste keys.secret from where you have saved it: " secret || true
  [ ! -t 0 ] || echo >&2
  key=$(derive_key_id <"$secret_file")
  [ "$(derive_key_id <<<"$secret")" = "$key" ] || fail "That is not this server's keys.secret. Nothing was changed. Save $secret_file, and try again."
  earlier_key=$(first_line "$saved_key_file")
  echo "$key" >"$saved_key_file"

  # The backups from before a replacement need the old secret, which may be lost.
  [ "${earlier_key:-$key}" = "$key" ] || systemctl start network-backend-backup
  systemctl restart network-backend-copy || fail "The secret is right, but the copy failed. For the reason, run: journalctl -u network-backend-copy"
  echo "The secret is right. Backups are encrypted before they leave this machine."
  if [ -s "$needing_earlier" ]; then
    echo "Keep the old keys.secret too. These copies need it:"
    cat "$needing_earlier"
  fi
}

# The setting is gone after this one start, also if it fails.
start_as_restored() (
  drop_in=/run/systemd/system/network-backend.service.d/zz-restored.conf
  trap 'rm -f "$drop_in"; systemctl daemon-reload' EXIT
  trap 'exit 1' HUP INT TERM
  mkdir -p "${drop_in%/*}"
  printf '[Service]\nEnvironment=NETWORK_RESTORED=true\n' >"$drop_in"
  systemctl daemon-reload

  # A snapshot may have brought back a secret that the operator has since replaced, and no longer has.
  [ ! -s "$needing_earlier" ] || rm -f "$saved_key_file"
  systemctl stop --quiet network-backend-copy.service
  systemctl restart network-backend
  wait_until_ready
  echo "The server has started as restored. Make a new backup: systemctl start network-backend-backup"
)

# Succeeds for the folder in which a restore has set data aside: is_set_aside PATH
is_set_aside() { [ -d "$1" ] && [[ $(realpath "$1") = "$(realpath "${data%/*}")/${data##*/}"-before-restore-* ]]; }

# Makes a set-aside backup readable for the service, outside the folder in which backups are chosen: stage_backup ASIDE
stage_backup() {
  local files
  [ -e "$1/manifest.json" ] || fail "'$1' has no backup, only the replaced files. To put them back by hand, see $manual/backup.md#other-backup-tools"
  mapfile -t files < <(find "$1/" -maxdepth 1 -type f)
  mkdir -m 700 "$staged"

  # Links need no room, but cannot cross file systems.
  cp -l -t "$staged" "${files[@]}" 2>/dev/null || cp -t "$staged" "${files[@]}"
}

first_line() { [ ! -f "$1" ] || head -n 1 "$1"; }

# An event log keeps its first anchor for life, also through restores and new keys: shares_first_anchor BACKUP
shares_first_anchor() { [ "$(first_line "$1/anchors.log")" = "$(first_line "$data/anchors.log")" ]; }

is_of_another_installation() {
  # A server writes its first anchor after a minute, or when it stops.
  [ -s "$data/anchors.log" ] || systemctl is-active --quiet network-backend || return 1
  [ -s "$1/anchors.log" ] && ! shares_first_anchor "$1"
}

# After anchors.log was removed, only the secrets show that a backup is this server's own: shares_secrets BACKUP
shares_secrets() { as_service --verify && as_service --try-restore "$1"; } >/dev/null 2>&1

is_rehearsal() { [ -e "$data/rehearsal.log" ]; }

# Decides whether the restore is a move from another machine, and fails if that would replace a network in use.
# Sets $is_move, and $is_unused for a move to a server without a centre.
plan_restore() {
  local is_foreign=false centres
  is_move=false is_unused=false
  if is_rehearsal; then
    is_move=true is_unused=true
    return
  fi
  if is_of_another_installation "$backup"; then is_foreign=true; fi
  if ! $is_foreign && [ -s "$backup/anchors.log" ]; then return; fi

  # The number is unknown if the database is damaged, or is a new one on PostgreSQL.
  centres=$(as_service --count-centres 2>/dev/null) || centres=unknown
  if [ "$centres" = 0 ]; then
    is_move=true is_unused=true
  elif $is_foreign; then
    [ "$centres" = unknown ] || shares_secrets "$backup" || refuse_move "$backup"
    # Also with the same secrets, the backup's anchors replace the present ones.
    is_move=true
  fi
}

# Succeeds if the restore replaces the data of the real server, whose database may be damaged or new.
is_real_server() {
  if $is_unused; then return 1; fi
  if ! $is_move && [ -s "$data/anchors.log" ]; then return 0; fi
  [[ $(as_service --count-centres 2>/dev/null) =~ ^[1-9] ]]
}

# Adds --real-server to $options on the real server, and fails if another installation is not told what it becomes:
# decide_purpose BACKUP
decide_purpose() {
  if [[ ${options[*]} = *--rehearsal* ]]; then
    ! is_real_server || fail "This is the real server, and a rehearsal would replace its data. See $manual/backup.md#look-into-a-backup"
  elif [[ ${options[*]} = *--real-server* || ${options[*]} = *--planned-move* ]]; then
    return 0
  elif is_real_server; then
    options+=(--real-server)
  else
    fail "This installation is empty or a rehearsal, so say what it becomes. Nothing was changed.
The real server, which sends e-mail and webhooks. The old one must stay off:
    network-backend-admin --restore-from $1 --real-server
A rehearsal, which stays offline:
    network-backend-admin --restore-from $1 --rehearsal"
  fi
}

refuse_move() {
  echo "The backup $1 belongs to another installation, and this server already has a centre." >&2
  echo "Nothing was changed. Restore it on a newly installed machine, or name one of this server's own backups." >&2
  fail "If you have overwritten journal.key and keys.secret, put this server's own back before it restarts."
}

# Applies an action of find to the files that a restore replaces: with_data FOLDER ACTION …
with_data() { find "$1/" -mindepth 1 -maxdepth 1 ! -name '*.log' ! -name '*.key' ! -name keys.secret ! -name "${staged##*/}" "${@:2}"; }

move_data() { with_data "$1" -exec mv -t "$2" {} +; }

# The replaced installation's logs say nothing about the backup: set_own_logs_aside ASIDE BACKUP
set_own_logs_aside() {
  local first_erasure
  if [ -e "$data/anchors.log" ]; then mv "$data/anchors.log" "$1/" || return; fi

  # The old server's erased.log continues the backup's. Without that file, the restore warns that erased data is back.
  [ -e "$data/erased.log" ] || return 0
  first_erasure=$(first_line "$2/erased.log")

  # An empty pattern matches every line, so an empty file is always set aside. The new server made one for itself.
  grep -qF -- "$first_erasure" "$data/erased.log" || mv "$data/erased.log" "$1/"
}

# The way back must leave room for the restore itself: has_room_for_way_back BACKUP
has_room_for_way_back() {
  local needed free
  needed=$(du -ck --apparent-size "$data"/network.db* "$1/" | tail -n 1 | cut -f 1)
  free=$(df -k --output=avail "$data/" | tail -n 1)
  [ "$free" -gt $((needed + needed / 10)) ]
}

# Makes the set-aside folder a backup of the present SQLite data. If it fails, the folder stays empty: back_up_into ASIDE
back_up_into() {
  local made=$data/before-restore status=0
  rm -rf "$made" "$made".*
  as_service --backup-to "$made" >/dev/null && mv -t "$1" "$made"/* || status=$?
  rm -rf "$made" "$made".*
  [ "$status" = 0 ] || find "$1" -mindepth 1 -delete
  return "$status"
}

# Prints how to undo the restore, as far as that is possible: prepare_way_back ASIDE BACKUP
prepare_way_back() {
  if $is_unused; then return 0; fi
  if [ -e "$database" ]; then
    # A new machine has only the SQLite file that the package began with.
    [ -e "$data/network.db" ] || echo "To undo this restore, return to the old database: $manual/postgresql.md#undo-a-restore"
  elif [ ! -e "$data/network.db" ]; then
    return 0
  elif ! has_room_for_way_back "$2"; then
    echo "The disk has no room for a backup of the replaced data, so no command undoes this restore. Its files are in $1/files."
  elif back_up_into "$1"; then
    echo "To undo this restore, run: network-backend-admin --restore-from $1"
  else
    echo "The backup of the replaced data failed, so no command undoes this restore. Its files are in $1/files."
  fi
}

# If it fails, the data folder has nothing of the backup: replace_data FOLDER BACKUP [OPTION …]
replace_data() {
  if ! move_data "$data" "$1"; then
    # A move to another, full disk leaves partial copies, which must not replace their originals.
    with_data "$data" -printf "$1/%f\0" | xargs -0 rm -rf
    return 1
  fi
  if $is_move; then set_own_logs_aside "$1" "$2" || return; fi

  # The runbook moves the anchors of a machine that has gone back away, and the present ones contradict its data.
  if [ "$2" = "$staged" ] && [ ! -s "$2/anchors.log" ] && [ -e "$data/anchors.log" ]; then mv "$data/anchors.log" "$1/" || return; fi
  if ! as_service --restore-from "${@:2}"; then
    with_data "$data" -exec rm -rf {} +
    return 1
  fi
}

# The key that the new server made for itself opens nothing after a move: set_stale_operator_key_aside ASIDE
set_stale_operator_key_aside() {
  local status
  [ -e "$data/operator.key" ] || return 0
  status=$(request /v1/status --output /dev/null --write-out '%{http_code}' --header @- <<<"Authorization: Bearer $(<"$data/operator.key")")
  [ "$status" = 401 ] || return 0
  if [ -d "$1" ]; then mv "$data/operator.key" "$1/"; else rm "$data/operator.key"; fi
}

# Without them, systemd ends the command without a message.
require_postgres_secrets() {
  local secret
  for secret in "${database%/*}"/{journal.key,keys.secret}; do
    [ -e "$secret" ] || fail "$secret is missing. On PostgreSQL, the secrets are there: $manual/backup.md#restore-on-another-machine"
  done
}

# The package chose SQLite if it was installed before PostgreSQL was set up. Its secrets are of no use now: select_postgres ASIDE
select_postgres() {
  local secret
  rm -f /etc/systemd/system/network-backend{,-backup,-trial}.service.d/sqlite.conf
  systemctl daemon-reload
  [ -e "$1/network.db" ] || return 0
  for secret in "$data"/{journal.key,keys.secret}; do
    if [ -e "$secret" ]; then mv "$secret" "$1/"; fi
  done
}

# On PostgreSQL, the folder usually has nothing worth keeping, and the restore has named the database: report_set_aside ASIDE
report_set_aside() {
  if [ -e "$database" ]; then
    rm -f "$1"/files/{network.lock,copy.json}
    rmdir --ignore-fail-on-non-empty "$1/files" "$1"
  fi
  [ ! -d "$1" ] || echo "Delete $1 within 30 days, because erasures do not reach it."
}

restore() {
  local backup=${1:-} options=("${@:2}") option is_move is_unused aside way_back unit running=()
  local units=(network-backend.service network-backend-backup.timer)
  is_set_aside "$backup" || backup=$(checked_backup "$backup")
  # With an option such as --help, the server would report success and restore nothing.
  for option in "${options[@]}"; do
    case "$option" in
      --replace-journal-key | --real-server | --rehearsal) ;;
      --planned-move) [ -e "$backup/manifest.json" ] || fail "--planned-move needs the path of the old server's last backup." ;;
      *) fail "A restore takes one backup, and no option but --real-server, --rehearsal, --planned-move or --replace-journal-key." ;;
    esac
  done
  [ -d "$data" ] || fail "$data is missing. See $manual/backup.md#restore-on-another-machine"
  if [ -e "$database" ]; then require_postgres_secrets; fi
  exec 9>/run/network-backend-restore.lock
  flock --nonblock 9 || fail "Another restore is running."
  rm -rf "$staged"
  if is_set_aside "$backup"; then
    trap 'rm -rf "$staged"' EXIT
    stage_backup "$backup"
    backup=$staged
  fi
  decrypt_fetched_backups
  backup=$(as_service --choose-backup "$backup")
  plan_restore
  decide_purpose "$1"
  echo "Restoring the backup ${backup/#"$staged"/$1}"
  for unit in "${units[@]}"; do
    if systemctl is-active --quiet "$unit"; then running+=("$unit"); fi
  done
  aside=$(mktemp -d "$data-before-restore-$(date +%F).XXXX")
  [ -e "$database" ] || echo "Moving the present data to $aside"

  # The restore is a unit of its own, and would go on after Ctrl-C or a lost connection.
  trap '' INT HUP PIPE
  systemctl stop "${units[@]}" network-backend-{backup,copy,trial}.service
  way_back=$(prepare_way_back "$aside" "$backup")
  mkdir "$aside/files"
  if ! replace_data "$aside/files" "$backup" "${options[@]}"; then
    find "$aside/files" -mindepth 1 -maxdepth 1 -exec mv -t "$data" {} +
    rmdir "$aside/files"
    rmdir --ignore-fail-on-non-empty "$aside"
    for unit in "${running[@]}"; do systemctl start "$unit" || true; done
    echo "The restore failed, and the data is back in place." >&2
    [ ! -d "$aside" ] || echo "A backup of it stays in $aside. Delete that folder within 30 days." >&2
    if $is_move || [ ! -e "$data/anchors.log" ]; then
      echo "A backup of another machine needs its journal.key, keys.secret and newest erased.log: $manual/backup.md#restore-on-another-machine" >&2
    fi
    exit 1
  fi
  if [ -e "$database" ]; then select_postgres "$aside/files"; fi
  systemctl start "${units[@]}"
  echo "The backup is restored."
  report_set_aside "$aside"
  [ -z "$way_back" ] || echo "$way_back"

  # Only the server's start notices a wrong keys.secret.
  trap - INT HUP PIPE
  wait_until_ready
  set_stale_operator_key_aside "$aside/files"
  if is_rehearsal; then echo "The rehearsal is running, offline."; else echo "The server is running."; fi
  if $is_move; then echo "Sign in with the passkey or operator key that you had when the backup was made."; fi
}

# The settings' scratch database counts unless another is given. A connection string would show in the process list.
try_restore() {
  local backup scratch options=("${@:2}")
  backup=$(checked_backup "${1:-}")
  scratch=$(setting NETWORK_SCRATCH_DATABASE)
  if [ -n "$scratch" ] && [[ $scratch != *=* && ${options[*]} != *--scratch-database* ]]; then
    options+=(--scratch-database "$scratch")
  fi
  decrypt_fetched_backups
  as_service --try-restore "$backup" "${options[@]}"
}

if [ "${1:---help}" = --help ]; then usage; exit 0; fi
[ "$EUID" = 0 ] || fail "Run this as root."
case "$1" in
  --sign-in-link) print_sign_in_link ;;
  --restore-from) restore "${@:2}" ;;
  --restored) start_as_restored ;;
  --set-up-copy) set_up_copy ;;
  --decrypt) decrypt "${@:2}" ;;
  --try-restore) try_restore "${@:2}" ;;
  --choose-backup)
    backup=$(checked_backup "${2:-}")
    decrypt_fetched_backups
    as_service "$1" "$backup" "${@:3}"
    ;;
  --verify | --backup-to | --record-copy | --count-centres | --prepare | --replace-journal-key | --move-to | --take-back | --version)
    as_service "$@"
    ;;
  # Any other option would start a second server.
  *) echo "Unknown command '$1'; --help lists all commands." >&2; exit 2 ;;
esac
