#!/bin/bash
# The job of network-backend-copy.service: compares this machine with NETWORK_COPY_TO, records which data is kept too long,
# and copies erased.log and the backups there. It takes no lock that a backup needs, so the receiver cannot delay one.
# The server's --plan-copy decides what is sent and deleted.
set -euo pipefail
export LC_ALL=C TZ=UTC
shopt -s nullglob
data=/var/lib/network-backend
backups=/var/lib/network-backend-backups
target=${NETWORK_COPY_TO:-}
target=${target%/}
# shellcheck source=deploy/debian/encryption.sh
. "${0%/*}/encryption.sh"

# The backups in other subfolders at the last listing. They still count while the receiver cannot be reached.
other_backups=$CACHE_DIRECTORY/other-backups
empty=$CACHE_DIRECTORY/empty
fetched=$CACHE_DIRECTORY/fetched
outgoing=$CACHE_DIRECTORY/outgoing
encrypted=$CACHE_DIRECTORY/encrypted

# The names of subfolders begin with a year, like those of the backups that an operator's own job has copied there.
only_subfolders=(--include='/[0-9][0-9][0-9][0-9]-*/' --exclude='/*')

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

# rsync's daemon would let anybody on the way read erased.log and plain backups. A folder here is no copy.
is_ssh_target() { [[ $target =~ ^[^-/:][^/]*:[^:] ]] && [[ $target != rsync://* ]] && ! [[ $target =~ ^[^[/]*:: ]]; }

# Prints the anchor of the last restore, or else the first; nothing before that is written.
first_anchor_of_chain() {
  [ ! -s "$data/anchors.log" ] || awk 'NR == 1 || $4 == "restored" { last = $0 } END { print last }' "$data/anchors.log"
}

# Prints the name of this server's subfolder, or nothing without $anchor. Settings and backups travel to other machines,
# so the name depends on the machine too.
own_subfolder() {
  local began digest
  [ -n "$anchor" ] || return 0
  began=$(cut -d ' ' -f 3 <<<"$anchor")
  digest=$(cat /etc/machine-id - <<<"$anchor" | sha256sum)
  echo "$(date -d "$began" +%FT%H-%M-%S)-$(uname -n | tr -cd 'A-Za-z0-9.-')-${digest:0:8}"
}

# Creates the target if it is missing. Prints "file SIZE DATE TIME PATH" for the files in its subfolders.
list_target() {
  transfer --dirs "$empty/" "$target/" || return
  transfer --list-only -8 --recursive "${only_subfolders[@]}" "$target/" | sed -n 's/^-[^ ]* */file /p'
}

# Prints "SECONDS<tab>PATH" for the folders in which restores and the manual's commands leave data.
find_set_aside_data() {
  local folder
  for folder in "$data"-before-restore-* "$data"/{.set-aside,before-restore} /root/data-[0-9]* /root/sqlite /root/drill; do
    if [[ $folder = "$data"-before-restore-* ]] || [ -e "$folder/network.db" ] || [ -d "$folder/backups" ]; then
      stat --printf '%Y\t%n\n' "$folder"
    fi
  done
}

# Once the subfolder exists, the copy goes on without the database.
has_centre() {
  local centres
  if grep -qF " $subfolder/" <<<"$listing"; then return 0; fi
  centres=$(as_service --count-centres) || fail "$centres"
  ! grep -qx 0 <<<"$centres"
}

# Prints "mine SUBFOLDER" for this machine's subfolders, which the file "machine" marks, and "signature SUBFOLDER LINE"
# for those that are signed. "erased SUBFOLDER LINE" follows for the lines of both kinds.
fetch_erasures() {
  local log folder
  head -n 1 "$data/anchors.log" | cat /etc/machine-id - <(uname -n) | sha256sum >"$outgoing/machine" || return
  transfer --recursive "${only_subfolders[@]}" --include={erased.log,machine,signature} --exclude='*' "$target/" "$fetched/" || return
  for log in "$fetched"/*/erased.log; do
    folder=${log%/*}
    [[ ${folder##*/} =~ ^[A-Za-z0-9.-]+$ ]] || continue
    if [ "$folder" = "$fetched/$subfolder" ] || cmp -s "$folder/machine" "$outgoing/machine"; then
      echo "mine ${folder##*/}"
    elif [ ! -f "$folder/signature" ]; then
      continue
    fi
    [ ! -f "$folder/signature" ] || prefix_lines "signature ${folder##*/}" "$folder/signature" || return
    prefix_lines "erased ${folder##*/}" "$log" || return
  done
}

# prefix_lines PREFIX FILE
prefix_lines() { awk -v prefix="$1" '{ print prefix " " $0 }' "$2"; }

# Prints what the server needs for its plan.
report() {
  printf '%s\n' "target $target" "subfolder $subfolder" "anchor $anchor" "key $key" "$listing" "$erasures"
  [ ! -f "$saved_key_file" ] || prefix_lines saved-key "$saved_key_file"
}

# Prints the plan's lines of one kind, without that word: orders KIND
orders() { sed -n "s/^$1 //p" <<<"$plan"; }

# Sets $plan, or else $problem. Without either, there is nothing to copy yet.
make_plan() {
  local output
  if ! is_ssh_target; then
    problem="NETWORK_COPY_TO must be a folder that SSH reaches, such as backup@nas.example.org:network-backend."
  elif ! listing=$(list_target); then
    problem="$target cannot be reached or written. Root must log in there without a password, rsync must be installed, and the folder above must exist."
  elif [ -z "$subfolder" ] || [ -e "$data/restored.due" ] || ! has_centre; then
    echo "$target can be reached. Nothing is copied until the server has run for a minute with a centre."
  elif ! erasures=$(fetch_erasures); then
    problem="erased.log could not be fetched from $target, so nothing was copied."
  elif ! key=$(derive_key_id <"$secret_file"); then
    problem="$secret_file cannot be read, so nothing was copied."
  elif output=$(report | as_service --plan-copy "$backups"); then
    plan=$output is_planned=true
    sed -E '/^(erased|signature|refuse|send|encrypt|delete|kept|earlier-secret|intact) |^$/d' <<<"$plan"
    orders kept >"$other_backups"
    orders earlier-secret >"$CACHE_DIRECTORY/earlier-secret"
    problem=$(orders refuse)
  else
    problem="The server could not compare this machine with $target, so nothing was copied. $output"
  fi
}

# The server stops serving before it takes the erasures that it lacks.
wait_until_erasures_are_taken() {
  local deadline=$((SECONDS + 60))
  while [ -e "$data/missing-erasures.log" ] && [ "$SECONDS" -lt "$deadline" ] && systemctl is-active --quiet network-backend; do
    sleep 0.5
  done
}

# The next run completes an interrupted file. The nightly job may delete an old backup meanwhile, which gives 24.
# Sends the files that standard input names: send_files FOLDER
send_files() {
  transfer --files-from=- --ignore-missing-args --times --partial "$1/" "$target/$subfolder/backups/" || [ $? = 24 ] ||
    fail "The backups could not be copied to $target. Check the free space there."
}

# A full disk would stop the server's writes: has_room_for FILE
has_room_for() {
  local needed free
  needed=$(du -k --apparent-size "$1" | cut -f 1)
  free=$(df -k --output=avail "$CACHE_DIRECTORY" | tail -n 1)
  [ "$free" -gt $((needed + needed / 10)) ]
}

# Only one encrypted file is here at a time. It stays until it is sent, because age never gives the same bytes twice.
# send_encrypted /BACKUP/FILE
send_encrypted() {
  local original=$backups$1 name=$1.$key.age
  [ -e "$original" ] || return 0
  if [ "$encrypted$name" -ot "$original" ] || [ "$encrypted$name" -nt "$original" ]; then
    rm -rf "$encrypted"
    mkdir -p "$encrypted${name%/*}"
    has_room_for "$original" || fail "$CACHE_DIRECTORY has no room for the encrypted $original. Free some space there."
    run_age --encrypt "$secret_file" "$original" "$encrypted$name" || fail "$original could not be encrypted."
  fi
  send_files "$encrypted" <<<"$name"
}

# Keeps the plan's order, and sends neighbouring plain files over one connection.
send_backups() {
  local step steps plain=''
  mapfile -t steps < <(grep -E '^(send|encrypt) ' <<<"$plan")
  for step in "${steps[@]}"; do
    if [[ $step = send* ]]; then
      plain+=${step#send }$'\n'
    else
      [ -z "$plain" ] || send_files "$backups" <<<"$plain"
      plain=''
      send_encrypted "${step#encrypt }"
    fi
  done
  [ -z "$plain" ] || send_files "$backups" <<<"$plain"
  rm -rf "$encrypted"
}

delete_expired_backups() {
  [ -n "$(orders delete)" ] || return 0
  orders delete | transfer --recursive --delete --include-from=- --exclude='*' "$empty/" "$target/$subfolder/backups/"
}

copy() {
  # Without --times, the file's time shows other servers that this subfolder is in use.
  orders erased >"$outgoing/erased.log"
  orders signature >"$outgoing/signature"
  transfer --dirs "$outgoing/" "$target/$subfolder/"
  send_backups
  if [ -z "$(orders intact)" ]; then
    echo "Copied erased.log to $target/$subfolder. There is no intact backup to copy."
    return
  fi
  echo "Copied the backups and erased.log to $target/$subfolder"

  # Last, so that a full receiver keeps what it has.
  delete_expired_backups
  as_service --record-copy
}

problem='' is_planned=false
anchor=$(first_anchor_of_chain)
subfolder=$(own_subfolder)
rm -rf "$fetched"
mkdir -p "$empty" "$outgoing"
touch "$other_backups"
if [ -e "$data/rehearsal.log" ]; then
  echo "This is a rehearsal, so nothing is copied."
  target=''
fi
if [ -n "$target" ]; then make_plan; else : >"$other_backups"; fi
if $is_planned || [ -z "$problem" ]; then systemctl stop --no-block network-backend-hold.service; fi
wait_until_erasures_are_taken

# A database that is down must not stop the copy.
record_status=0
find_set_aside_data | cat - "$other_backups" | as_service --record-kept-data "$backups" || record_status=$?
[ -z "$problem" ] || fail "$problem"
if $is_planned; then copy; fi
exit "$record_status"
