# shellcheck shell=bash disable=SC2154
# The record of a test run, in artifacts/runs/RUN. Sourced by deploy/test.sh, deploy/release.sh and .ci/run.
#
#   subject     the code, machine and settings that the run tests
#   times       the seconds and the name of each part that has ended
#   failed      exists from the first failure on
#   incomplete  exists if a program was missing, so that tests were skipped
#   passed      exists if all parts passed, with all their programs, on code that did not change meanwhile
#   PART/       a part's log, and the result and duration of each of its tests

records="$root/artifacts/runs"

# Prints Git's id for the files as they are, committed or not. Fails outside a clone.
working_tree() (
  cd "$root" || exit
  [ -e .git ] || exit
  index=$(git rev-parse --git-path index 2>/dev/null) || exit
  export GIT_INDEX_FILE="$work/index"
  cp "$index" "$GIT_INDEX_FILE" && git add --all && git write-tree
)

# Prints the subject of a run without special settings: default_subject TREE
default_subject() { echo "$1 on $(uname -n)"; }

# The settings can hold a password, so the record has only their checksum.
current_subject() {
  local tree settings
  tree=$(working_tree) || return
  default_subject "$tree"
  settings=$(env | grep -E '^NETWORK_TEST_(SEED|DAY|DATABASE|WRITE)=.' | sort)
  [ -z "$settings" ] || cksum <<<"$settings"
}

# Prints why the recorded run cannot be resumed, or nothing if it can.
obstacle_to_resuming() {
  if [ ! -e "$record/subject" ]; then
    echo "there is no run to resume"
  elif [ -e "$record/failed" ]; then
    echo "the last run had a failure"
  elif [ -z "$subject" ]; then
    echo "only a Git clone shows whether the code has changed"
  elif [ "$(<"$record/subject")" != "$subject" ]; then
    echo "the code or the settings have changed since the last run"
  fi
}

# Sets $record to a run's folder, and empties it unless the run is resumed: begin_record RUN true|false
begin_record() {
  local is_resumed=$2 obstacle
  record="$records/$1"
  subject=$(current_subject)
  if $is_resumed; then
    obstacle=$(obstacle_to_resuming)
    [ -n "$obstacle" ] || return 0
    echo "== all parts run, because $obstacle"
  fi
  rm -rf "$record" "$root/artifacts/trials.txt"
  mkdir -p "$record"
  echo "$subject" >"$record/subject"
}

record_failure() { touch "$record/failed"; }

# Forgets the subject once the code has changed, so that undoing the change does not bring the run back.
check_subject() {
  [ -e "$record/subject" ] || return 0
  [ "$(current_subject)" = "$subject" ] || rm "$record/subject"
}

# record_time SECONDS PART
record_time() {
  echo "$1 $2" >>"$record/times"
  check_subject
}

# Runs a part that is no test, such as a build: timed PART COMMAND…
timed() {
  local part=$1 began=$SECONDS
  shift
  "$@"
  record_time $((SECONDS - began)) "$part"
}

record_pass() {
  check_subject
  if [ -e "$record/subject" ] && [ -n "$subject" ] && [ ! -e "$record/incomplete" ]; then touch "$record/passed"; fi
}

# Succeeds if a run has passed on a commit, on this machine: has_passed RUN COMMIT
has_passed() {
  local tree
  tree=$(git -C "$root" rev-parse "$2^{tree}")
  [ -e "$records/$1/passed" ] && [ ! -e "$records/$1/failed" ] &&
    [ "$(cat "$records/$1/subject" 2>/dev/null)" = "$(default_subject "$tree")" ]
}

# Lists the parts of runs, the slowest first. A resumed run builds again, which adds to that part: list_parts FOLDER…
list_parts() {
  local folder
  for folder in "$@"; do cat "$folder/times" 2>/dev/null; done |
    awk '{ seconds = $1; $1 = ""; sum[$0] += seconds } END { for (part in sum) printf "%6d s%s\n", sum[part], part }' | sort -rn
}
