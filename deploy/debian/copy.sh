#!/bin/bash
# The hourly job of network-backend-copy.service: records which data is kept too long, and copies erased.log and the
# backups to NETWORK_COPY_TO. It takes no lock that a backup needs, so the receiver cannot delay one.
set -euo pipefail
export LC_ALL=C TZ=UTC
shopt -s nullglob
data=/var/lib/network-backend
backups=/var/lib/network-backend-backups
target=${NETWORK_COPY_TO:-}
target=${target%/}

# The other subfolders at the last listing. They still count while the receiver cannot be reached.
known_subfolders=$CACHE_DIRECTORY/other-subfolders

# Only these files leave the machine, so a secret stays here under any name, also inside a backup.
backup_files=(manifest.json order before-upgrade network.db database.dump files.copy anchors.log erased.log)

fail() { echo "$1" >&2; exit 1; }

# The command is a unit of its own, so its output is repeated for this unit's log.
as_service() {
  local output status=0
  output=$(sh /opt/network-backend/as-service.sh "$@" 2>&1) || status=$?
  [ -z "$output" ] || echo "$output"
  return "$status"
}

# Runs rsync, and gives up on a silent receiver. What it creates there, only the receiving user can read.
transfer() {
  rsync --rsh='ssh -o BatchMode=yes -o ConnectTimeout=30' --timeout=300 --no-human-readable --chmod=D700,F600 "$@"
}

# The backups are not encrypted, so they must travel by SSH, and not to rsync's daemon. A folder here is no copy.
is_ssh_target() { [[ $target =~ ^[^-/:][^/]*:[^:] ]] && [[ $target != rsync://* ]] && ! [[ $target =~ ^[^[/]*:: ]]; }

# Prints the name of this server's subfolder, or nothing before its first anchor. Settings and backups travel to other
# machines, so the name depends on the machine, and on the anchor of the last restore.
own_subfolder() {
  local anchor began digest
  [ -s "$data/anchors.log" ] || return 0
  anchor=$(awk 'NR == 1 || $4 == "restored" { last = $0 } END { print last }' "$data/anchors.log")
  began=$(cut -d ' ' -f 3 <<<"$anchor")
  digest=$(cat /etc/machine-id - <<<"$anchor" | sha256sum)
  echo "$(date -d "$began" +%FT%H-%M-%S)-$(uname -n | tr -cd 'A-Za-z0-9.-')-${digest:0:8}"
}

# Creates the target if it is missing. Prints "SIZE DATE TIME PATH" for the logs in its subfolders, whose names begin
# with a year. That includes the backups that an operator's own job has copied there.
list_target() {
  local empty=$CACHE_DIRECTORY/empty
  mkdir -p "$empty"
  transfer --dirs "$empty/" "$target/" || return
  transfer --list-only --recursive --include='/[0-9][0-9][0-9][0-9]-*/' --exclude='/*' --include='*/' \
    --include=anchors.log --include=erased.log --exclude='*' "$target/" | sed -n 's/^-[^ ]* *//p'
}

# Prints "SECONDS<tab>PATH" for each other subfolder, with the time of its newest file. The subfolder of a server that
# still runs is thus never old, and a rehearsal machine does not ask for it to be deleted.
find_other_subfolders() {
  local changed name
  awk -v own="$subfolder" '
    NF >= 4 { split($4, path, "/"); time = $2 " " $3; if (path[1] != own && time > newest[path[1]]) newest[path[1]] = time }
    END { for (name in newest) if (name != own) print newest[name] "\t" name }' <<<"$listing" |
    while IFS=$'\t' read -r changed name; do printf '%s\t%s\n' "$(date -d "$changed" +%s)" "$target/$name"; done
}

# Prints "SECONDS<tab>PATH" for the folders in which restores and the manual's commands leave data.
find_set_aside_data() {
  local folder
  for folder in "$data"-before-restore-* "$data"/{.set-aside,before-restore} /root/data-[0-9]* /root/sqlite /root/drill; do
    if [[ $folder = "$data"-before-restore-* ]] || [ -e "$folder/network.db" ]; then stat --printf '%Y\t%n\n' "$folder"; fi
  done
}

# A machine that went back to a snapshot keeps its subfolder, which has the only record of the later erasures.
refuse_shorter_erasure_log() {
  local copied present=0
  copied=$(awk -v file="$subfolder/erased.log" '$4 == file { print $1 }' <<<"$listing")
  [ ! -e "$data/erased.log" ] || present=$(stat -c %s "$data/erased.log")
  [ "${copied:-0}" -le "$present" ] ||
    fail "$target/$subfolder/erased.log is longer than the one in $data, so nothing was copied. Fetch that file, and see /opt/network-backend/docs/operate/backup.md#other-backup-tools"
}

# Once the subfolder exists, the copy goes on without the database.
has_centre() {
  local centres
  if grep -qF " $subfolder/" <<<"$listing"; then return 0; fi
  centres=$(as_service --count-centres) || fail "$centres"
  ! grep -qx 0 <<<"$centres"
}

# Deletes last, so that a full receiver keeps what it has. The next run completes an interrupted file: mirror [OPTION …]
mirror() {
  local status=0
  transfer "$@" --recursive --times --partial --prune-empty-dirs --delete-after --delete-excluded --exclude='*.part-*/' \
    --include='*/' "${backup_files[@]/#/--include=}" --exclude='*' "$backups/" "$target/$subfolder/backups/" || status=$?

  # With 24, the nightly job has deleted an old backup meanwhile.
  [ "$status" = 0 ] || [ "$status" = 24 ]
}

# Succeeds if a backup's files, except its secrets, match its manifest: is_intact FOLDER
is_intact() (
  cd "$1" && sed -nE 's/^ *"([a-z.]+[.](db|dump|copy|log))": "([0-9a-f]{64})",?$/\3  \1/p' manifest.json | sha256sum --check --status
)

# Prints the folders whose copy would change.
list_changed_folders() { mirror --dry-run -8 --out-format='%o %n' | sed -nE 's|^[^ ]+ (.*)/[^/]+$|\1|p' | sort -u; }

# A backup that is damaged here must not replace its whole copy.
mirror_intact_backups() {
  local changed name pattern filters=()
  changed=$(list_changed_folders) || return
  while IFS= read -r name; do
    if [ -z "$name" ] || [ ! -e "$backups/$name/manifest.json" ] || is_intact "$backups/$name"; then continue; fi
    echo "$backups/$name is damaged, and is not copied."
    # shellcheck disable=SC2001 # The replacement uses the match.
    pattern=$(sed 's/[][*?\\]/\\&/g' <<<"$name")
    filters+=(--filter="protect /$pattern/***" --filter="hide /$pattern/***")
  done <<<"$changed"
  mirror "${filters[@]}"
}

copy() {
  local complete=("$backups"/*/manifest.json)
  if [ -z "$subfolder" ] || [ -e "$data/restored.due" ] || ! has_centre; then
    echo "$target can be reached. Nothing is copied until the server has run for a minute with a centre."
    return
  fi
  refuse_shorter_erasure_log

  # Without --times, the file's time shows other servers that this subfolder is in use.
  transfer --dirs --include=/erased.log --exclude='*' "$data/" "$target/$subfolder/"

  # An empty folder may be a lost disk, and must not empty the copy.
  if [ ${#complete[@]} = 0 ]; then
    echo "Copied erased.log to $target/$subfolder. There is no backup to copy yet."
    return
  fi
  mirror_intact_backups || fail "The backups could not be copied to $target. Check the free space there."
  echo "Copied the backups and erased.log to $target/$subfolder"
  as_service --record-copy
}

problem=''
subfolder=$(own_subfolder)
if [ -z "$target" ]; then
  : >"$known_subfolders"
elif ! is_ssh_target; then
  problem="NETWORK_COPY_TO must be a folder that SSH reaches, such as backup@nas.example.org:network-backend."
elif listing=$(list_target); then
  find_other_subfolders >"$known_subfolders"
else
  problem="$target cannot be reached or written. Root must log in there without a password, rsync must be installed, and the folder above must exist."
fi

# A database that is down must not stop the copy.
record_status=0
touch "$known_subfolders"
find_set_aside_data | cat - "$known_subfolders" | as_service --record-kept-data "$backups" || record_status=$?
[ -z "$problem" ] || fail "$problem"
[ -z "$target" ] || copy
exit "$record_status"
